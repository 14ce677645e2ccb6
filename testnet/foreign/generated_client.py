#!/usr/bin/env python3
"""Generates a client with openapi-python-client in the current folder, and calls a node with it.

Usage: generated_client.py CONTROL_SOCKET
"""

import json
import subprocess
import sys
from pathlib import Path

import httpx

http = httpx.Client(transport=httpx.HTTPTransport(uds=sys.argv[1]), base_url="http://node", timeout=None)
Path("openapi.json").write_bytes(http.get("/v1/openapi.json").content)
# The generator knows only JSON, text and plain bytes.
raw = ["application/cbor", "application/jsonl"]
config = {"post_hooks": [], "content_type_overrides": dict.fromkeys(raw, "application/octet-stream")}
Path("config.json").write_text(json.dumps(config))
options = "--path openapi.json --config config.json --meta none --output-path client --fail-on-warning".split()
subprocess.run([sys.executable, "-m", "openapi_python_client", "generate", *options], check=True, stdout=sys.stderr)

sys.path.insert(0, ".")
from client import Client
from client.api.default import compare, search, show, status, tasks

client = Client(base_url="http://node").set_httpx_client(http)
assert status.sync(client=client).data.state == "ready"
assert [hit.title for hit in search.sync(client=client, q="LandRäume").data.items][0] == "LandRäume"
assert show.sync("uelzen", "saal", client=client).data.title == "Saal"
assert compare.sync(client=client, ref=["uelzen/saal", "uelzen/landraeume"]).data.rows
assert tasks.sync(client=client).data.items
