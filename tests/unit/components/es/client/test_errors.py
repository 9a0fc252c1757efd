"""Authorization errors: their reasons are reported, and credentials are not."""

from __future__ import annotations

from typing import Any

import pytest

from bdops.components.es.client.errors import BY_KEY, JsonResponse, authorization_error, error_reason


@pytest.mark.parametrize("key", ["message", "Message"])
@pytest.mark.parametrize(
    "message",
    [
        "Authorization header requires 'Credential' parameter. Authorization=Basic b3BzOnNlY3JldA==",
        "'b3BzOnNlY3JldA==' not a valid key=value pair (missing equal-sign) in Authorization header: 'Basic b3BzOn'.",
    ],
)
def test_a_password_that_the_service_echoes_is_not_shown(key: str, message: str) -> None:
    """AWS echoes the header that it cannot read.

    https://github.com/elastic/elasticsearch/issues/39065
    """
    response = JsonResponse(status=403, body={key: message})
    refused = authorization_error(response, "the user ops", "es1")
    assert "b3BzOn" not in f"{refused.message} {refused.hint} {error_reason(response)}"
    assert "the request signature is missing" in refused.message


UNSUCCESSFUL = "additional_unsuccessful_credentials"


@pytest.mark.parametrize("body", [{"message": {"a": 1}}, {"Message": ["a"]}, {"error": {UNSUCCESSFUL: ["a"]}}])
def test_a_malformed_refusal_is_still_a_refusal(body: dict[str, Any]) -> None:
    assert authorization_error(JsonResponse(status=401, body=body), BY_KEY, "es1").message


def test_an_expired_key_is_reported_as_expired() -> None:
    """Elasticsearch says so, and it was reason as a wrong one. Beside https://github.com/elastic/beats/issues/15403"""
    error = {"type": "security_exception", "additional_unsuccessful_credentials": "API key: api key is expired"}
    response = JsonResponse(status=401, body={"error": error})
    assert "the API key: api key is expired" in authorization_error(response, BY_KEY, "es1").message


def test_a_failed_key_lookup_points_to_the_security_index() -> None:
    """A new key would need the same unavailable index."""
    reason = "API key: apikey authentication for id a encountered a failure"
    refused = authorization_error(JsonResponse(status=401, body={"error": {UNSUCCESSFUL: reason}}), BY_KEY, "es1")
    assert "`.security` index may lack a primary" in (refused.hint or "")
