"""The one redactor. Everything that bdops prints, sends or records passes through it (docs/security.md)."""

from bdops.core.redaction.data import redact_config, redact_data, redact_setting
from bdops.core.redaction.known import remember_secret
from bdops.core.redaction.names import HIDDEN, is_secret_name, may_name_secret
from bdops.core.redaction.text import Verbatim, may_have_secret, redact, redact_as_in

__all__ = [
    "HIDDEN",
    "Verbatim",
    "is_secret_name",
    "may_have_secret",
    "may_name_secret",
    "redact",
    "redact_as_in",
    "redact_config",
    "redact_data",
    "redact_setting",
    "remember_secret",
]
