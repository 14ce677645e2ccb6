"""Imitates the two endpoints of GitLab's API that the manual's script uses."""

import json
import re
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread
from urllib.parse import parse_qs, urlsplit

# One is on the first page of the list, and one on the last.
DESCRIBED = {"stadt/baumkataster": "Baumkataster", "land/gruppe/hundesteuer": "Hundesteuer"}
FIRST, LAST = DESCRIBED
PROJECTS = [FIRST, *(f"leer/projekt-{number}" for number in range(120)), LAST]
PUBLICCODE = """publiccodeYmlVersion: "0.4"
name: {name}
url: https://gitlab.example.org/{path}
description:
  de:
    shortDescription: {name} für Kommunen.
"""


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        url = urlsplit(self.path)
        query = parse_qs(url.query)
        file = re.fullmatch(r"/api/v4/projects/(\d+)/repository/files/publiccode\.yml/raw", url.path)
        status, body = 404, "{}"
        if url.path == "/api/v4/projects":
            size, page = int(query["per_page"][0]), int(query["page"][0])
            projects = [{"id": number, "path_with_namespace": path} for number, path in enumerate(PROJECTS)]
            status, body = 200, json.dumps(projects[(page - 1) * size:page * size])
        elif file and (path := PROJECTS[int(file[1])]) in DESCRIBED:
            status, body = 200, PUBLICCODE.format(name=DESCRIBED[path], path=path)
        self.send_response(status)
        self.end_headers()
        self.wfile.write(body.encode())

    def log_message(self, *_):
        pass


@contextmanager
def serve():
    with HTTPServer(("127.0.0.1", 0), Handler) as server:
        Thread(target=server.serve_forever).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()
