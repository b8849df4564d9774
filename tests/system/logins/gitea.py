"""A provider with the defaults of Gitea: anybody signs up, chooses a name and an address, and creates organisations."""

from tests.system.logins.provider import CLIENT, Provider


class Gitea(Provider):
    """Users are known by their `sub`, which is a number."""

    def __init__(self):
        super().__init__()
        self.accounts = {}

    def sign_up(self, name, email=None, organisations=()):
        """@returns the user"""
        user = str(len(self.accounts) + 1)
        self.accounts[user] = {"preferred_username": name, "email": email or f"{name}@example.org",
                               "groups": [group for x in organisations for group in (x, f"{x}:owners")]}
        return user

    def rename(self, user, name):
        self.accounts[user]["preferred_username"] = name

    def claims(self, user, **changes):
        """Of an ID token. Only its nonce shows what it is, and no address has been checked."""
        return super().claims(user, aud=[CLIENT], sub=user, email_verified=True, **self.accounts[user], **changes)
