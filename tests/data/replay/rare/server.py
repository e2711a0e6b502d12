"""A service with four bugs that show in few seeds. FIXED=1 fixes them."""

import os
import pathlib
import threading
import time

from web import serve

FIXED = "FIXED" in os.environ
state = {"count": 0, "status": 0}


def read(name):
    return pathlib.Path(name).read_text() if os.path.exists(name) else "0"


def replace(name, value):
    pathlib.Path("new").write_text(str(value))
    os.rename("new", name)


def count(value):
    state["count"] = state["count"] + 1 if FIXED else int(value)
    return True


def status(version):
    state["status"] = max(state["status"], int(version)) if FIXED else int(version)
    return True


def settings(value):
    with open("next" if FIXED else "settings", "w", encoding="utf-8") as file:
        time.sleep(0.008)
        file.write(value)
    if FIXED:
        os.rename("next", "settings")
    return True


def ticket():
    state["ticket"] = state.get("ticket", int(read("ticket"))) + 1
    if FIXED:
        replace("ticket", state["ticket"])
    else:
        threading.Timer(0.008, replace, ["ticket", state["ticket"]]).start()
    return state["ticket"]


state["settings"] = read("settings")
serve({"GET /state": state.get, "PUT /count": count, "PUT /status": status, "PUT /settings": settings,
       "POST /ticket": ticket}, OSError)
