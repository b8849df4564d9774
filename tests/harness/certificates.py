"""Authorities and certificates for servers on this machine."""

import subprocess


def make_certificate(name, file, key, *options, days=2):
    """It is self-signed unless the options of `openssl req` name an authority."""
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes",
                    "-days", str(days), "-subj", f"/CN={name}", "-out", file, "-keyout", key, *options],
                   check=True, capture_output=True, timeout=120)


class Authority:
    def __init__(self, folder, name, *options):
        self.folder = folder
        self.file, self.key = folder / f"{name}.pem", folder / f"{name}.key"
        # Newer versions of Python reject an authority without a key usage.
        make_certificate(name, self.file, self.key, "-addext", "keyUsage=keyCertSign", *options)

    def issue(self, host, common_name="server", options=()):
        """@param host such as IP:127.0.0.1
        @returns the files of the certificate and its key"""
        stem = f"{self.file.stem}-{common_name}-{host.replace(':', '-')}"
        file, key = (self.folder / f"{stem}.{x}" for x in ("pem", "key"))
        make_certificate(common_name, file, key, "-CA", self.file, "-CAkey", self.key,
                         "-addext", f"subjectAltName={host}", "-addext", "basicConstraints=CA:FALSE", *options)
        return file, key

    def issue_expired(self, host):
        """Like `issue`. Signed in a second step, because `openssl req` refuses a lifetime of 0 days."""
        unsigned, file, key = (self.folder / f"expired.{x}" for x in ("in", "pem", "key"))
        make_certificate("server", unsigned, key, "-addext", f"subjectAltName={host}",
                         "-addext", "basicConstraints=CA:FALSE", "-addext", "authorityKeyIdentifier=none")
        subprocess.run(["openssl", "x509", "-in", unsigned, "-out", file, "-CA", self.file, "-CAkey", self.key,
                        "-days", "0"], check=True, capture_output=True, timeout=120)
        return file, key
