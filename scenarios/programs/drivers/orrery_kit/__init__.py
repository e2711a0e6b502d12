"""The driver kit: workloads, retries and histories for testing a database through its own client library.

A driver is a module with one subclass of `Driver`. The manual's page "Test a database" explains the rest.
"""

from orrery_kit.driver import Compacted, Driver, FencingToken, Rejected, Step, Unavailable, WatchEvent

__all__ = ["Compacted", "Driver", "FencingToken", "Rejected", "Step", "Unavailable", "WatchEvent"]
