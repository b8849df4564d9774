"""Authorities and certificates for servers on this machine."""

import subprocess

NEW_KEY = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "2"]


class Authority:
    def __init__(self, folder, name, *options):
        self.folder = folder
        self.file, self.key = folder / f"{name}.pem", folder / f"{name}.key"
        # Newer versions of Python reject an authority without a key usage.
        self.run("-subj", f"/CN={name}", "-keyout", self.key, "-out", self.file, "-addext", "keyUsage=keyCertSign",
                 *options)

    def issue(self, host, common_name="server"):
        """@param host such as IP:127.0.0.1
        @returns the files of the certificate and its key"""
        stem = f"{self.file.stem}-{common_name}-{host.replace(':', '-')}"
        file, key = (self.folder / f"{stem}.{x}" for x in ("pem", "key"))
        self.run("-subj", f"/CN={common_name}", "-CA", self.file, "-CAkey", self.key, "-keyout", key, "-out", file,
                 "-addext", f"subjectAltName={host}", "-addext", "basicConstraints=CA:FALSE")
        return file, key

    @staticmethod
    def run(*options):
        subprocess.run([*NEW_KEY, *options], check=True, capture_output=True, timeout=120)
