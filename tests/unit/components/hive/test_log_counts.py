"""How often a log says something."""

from __future__ import annotations

import pytest

from bdops.components.hive.log_lines import LOG_RULES
from bdops.logs.matcher import explain

ERROR = [
    "2026-01-12T10:52:10,393 ERROR [Thread-63] transport.TSaslTransport: SASL negotiation failure",
    "javax.security.sasl.SaslException: no login",
    "\tat org.apache.thrift.transport.TSaslServerTransport.open(TSaslServerTransport.java:44)",
    "Caused by: org.ietf.jgss.GSSException: Failure unspecified at GSS-API level (Mechanism level: Checksum failed)",
    "\t... 9 more",
    "Caused by: sun.security.krb5.KrbCryptoException: Checksum failed",
]


@pytest.mark.parametrize("times", [1, 3])
@pytest.mark.parametrize("error", [ERROR, ERROR[1:], ERROR[3::2], ERROR[-1:]])
def test_an_error_counts_once_though_its_causes_repeat_it(error: list[str], times: int) -> None:
    assert [n for rule, n, _ in explain(error * times, LOG_RULES) if "keytab" in rule.meaning] == [times]
