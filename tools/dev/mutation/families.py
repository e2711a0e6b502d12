"""The families of algorithms: which test programs try each, and what of their build is compiled first."""

from dataclasses import dataclass


@dataclass(frozen=True)
class Tests:
    """The C++ tests in a directory below tests/."""

    name: str  # of their program in tests/meson.build
    directory: str

    @property
    def program(self) -> str:
        return f"tests/{self.name}_tests"


@dataclass(frozen=True)
class Family:
    name: str
    tests: tuple[Tests, ...]

    @property
    def folder(self) -> str:
        return f"algorithms/{self.name}"


def of_algorithms(program: str, *names: str) -> tuple[Tests, ...]:
    return tuple(Tests(program, f"algorithms/{name}") for name in names)


FAMILIES = {family.name: family for family in (
    Family("raft", (*of_algorithms("algorithm", "raft"), Tests("simulator", "sim/scenario"))),
    Family("locking", of_algorithms("algorithm", "locking")),
    Family("failover", of_algorithms("component_system", "failover")),
    Family("membership", of_algorithms("component_system", "membership")),
    Family("store", of_algorithms("algorithm", "store")),
    Family("placement", of_algorithms("algorithm", "placement")),
    Family("kv", of_algorithms("algorithm", "kv", "raft", "store")),
    Family("hashing", (*of_algorithms("algorithm", "hashing", "placement", "store"),
                       *of_algorithms("component_system", "cluster/balancing"))),
    Family("cluster", of_algorithms("component_system", "cluster")),
)}
