"""Authorities and certificates for servers on this machine."""

import subprocess

NEW_KEY = ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "2"]


class Authority:
    def __init__(self, folder, name):
        self.folder = folder
        self.file, self.key = folder / f"{name}.pem", folder / f"{name}.key"
        # Newer versions of Python reject an authority without a key usage.
        self.run("-subj", f"/CN={name}", "-keyout", self.key, "-out", self.file, "-addext", "keyUsage=keyCertSign")

    def issue(self, host):
        """@param host such as IP:127.0.0.1
        @returns the files of the certificate and its key"""
        file, key = (self.folder / f"{self.file.stem}-{host.replace(':', '-')}.{x}" for x in ("pem", "key"))
        self.run("-subj", "/CN=server", "-CA", self.file, "-CAkey", self.key, "-keyout", key, "-out", file,
                 "-addext", f"subjectAltName={host}", "-addext", "basicConstraints=CA:FALSE")
        return file, key

    @staticmethod
    def run(*options):
        subprocess.run([*NEW_KEY, *options], check=True, capture_output=True, timeout=120)
