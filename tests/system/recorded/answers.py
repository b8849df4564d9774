"""The answers to all steps, which are compared with the OpenAPI document at the end."""

from tests.harness.openapi import Exchange

ANSWERS = []


def keep(request, status, content_type, text):
    if status:  # 0 means that there was no answer
        ANSWERS.append(Exchange(request["method"], request["path"], status, content_type, text))
