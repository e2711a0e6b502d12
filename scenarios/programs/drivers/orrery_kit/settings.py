"""The kit's settings. They are environment variables, so that one scenario option reaches all of its jobs."""

import dataclasses
import importlib
import os
import sys

from orrery_kit.driver import Driver


@dataclasses.dataclass(frozen=True)
class Settings:
    driver: type[Driver]
    servers: list[str]
    workloads: list[str]
    clients: int  # for each workload
    rate: float  # operations per second of each client
    seconds: float  # of load
    timeout: float  # of one operation or connection attempt, in seconds
    patience: float  # how long each step of the setup and of the final checks is retried, in seconds


def names(variable: str) -> list[str]:
    found = os.environ.get(variable, "").replace(",", " ").split()
    if not found:
        sys.exit(f'{variable} is not set; add it to "environment" in the scenario')
    return found


def number(variable: str, default: float) -> float:
    text = os.environ.get(variable, str(default))
    if not text.replace(".", "", 1).isdecimal() or float(text) <= 0:
        sys.exit(f'{variable}: expected a number above 0, found "{text}"')
    return float(text)


def driver_class(module_name: str) -> type[Driver]:
    """The last subclass of Driver that the module defines."""
    members = vars(importlib.import_module(module_name)).values()
    found = [each for each in members if isinstance(each, type) and issubclass(each, Driver) and each is not Driver]
    if not found:
        sys.exit(f"KIT_DRIVER: expected a subclass of Driver in the module {module_name}")
    return found[-1]


def read_settings() -> Settings:
    return Settings(
        driver=driver_class(names("KIT_DRIVER")[0]),
        servers=names("KIT_SERVERS"),
        workloads=names("KIT_WORKLOADS"),
        clients=max(1, int(number("KIT_CLIENTS", 3))),
        rate=number("KIT_RATE", 5),
        seconds=number("KIT_SECONDS", 30),
        timeout=number("KIT_TIMEOUT", 2),
        patience=number("KIT_PATIENCE", 60),
    )
