"""A minimal JSON web framework for the Python examples. It starts faster than Flask, and every crash is a restart."""

import json
import socketserver
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler
from typing import Any


def serve(routes: dict[str, Callable[..., Any]], unavailable: type[Exception]) -> None:
    """Serves port 8000. The route "PUT /users" is called with the rest of the path and the members of the body.

    A route that raises `unavailable` is answered with status 503.
    """

    class Handler(BaseHTTPRequestHandler):
        wbufsize = -1  # send the headers and the body together

        def respond(self) -> None:
            _, resource, *arguments = self.path.split("/")
            request = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "{}")
            try:
                status, result = 200, routes[f"{self.command} /{resource}"](*arguments, **request)
            except unavailable as error:
                status, result = 503, {"error": str(error)}
            body = json.dumps(result).encode()
            self.send_response(status)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        do_GET = do_POST = do_PUT = respond

    class Server(socketserver.ThreadingTCPServer):
        allow_reuse_address = True

        def handle_error(self, request: Any, client_address: Any) -> None:
            try:
                raise
            except (ConnectionError, json.JSONDecodeError):
                pass  # the client gave up, perhaps in the middle of its request

    Server(("", 8000), Handler).serve_forever()
