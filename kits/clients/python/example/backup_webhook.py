"""A kopf webhook that validates Backups."""

from typing import Any

import kopf


@kopf.on.validate("example.com", "v1", "backups", id="schedule")
def validate_schedule(spec: kopf.Spec, **_: Any) -> None:
    if spec["schedule"] == "* * * * *":
        raise kopf.AdmissionError("a backup every minute is too frequent")
