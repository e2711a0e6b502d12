"""Makes gdb print an orrery::Message as its value. gdb loads this file with the installed library."""

import re
from typing import Any

import gdb


class MessagePrinter:
    def __init__(self, message: Any) -> None:
        self.body = message["body_"]

    def to_string(self) -> str:
        if int(self.body) == 0:
            return "no message"
        # The descriptor is the variable type_record<T>, so its symbol names the type. The value follows the body.
        symbol = gdb.execute(f"info symbol {int(self.body['type'])}", to_string=True)
        named = re.search(r"type_record<(.*)> in section", symbol or "")
        try:
            kind = gdb.lookup_type(named[1] if named else "")
        except gdb.error:
            return "a message whose type has no debug information"
        return f"{kind} {(self.body + 1).cast(kind.pointer()).dereference().format_string(static_members=False)}"


class FieldsPrinter:
    """Leaves out the static members that ORRERY_DESCRIBE adds."""

    def __init__(self, value: Any) -> None:
        self.value = value

    def children(self) -> list[tuple[str, Any]]:
        return [(field.name, self.value[field]) for field in self.value.type.fields() if hasattr(field, "bitpos")]


def printer_for(value: Any) -> Any:
    kind = value.type.strip_typedefs()
    if kind.tag == "orrery::Message":
        return MessagePrinter(value)
    if kind.code == gdb.TYPE_CODE_STRUCT and "member_names" in kind.keys():
        return FieldsPrinter(value)
    return None


(gdb.current_objfile() or gdb).pretty_printers.append(printer_for)
