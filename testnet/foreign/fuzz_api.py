"""Runs schemathesis against a node's control socket and the OpenAPI document that it serves.

Usage: fuzz_api.py SOCKET PEER_ADDRESS [OPTION OF `st run`]...

Started by testnet/e2e/tests/it/openapi.rs, which publishes the entries named below. Changes the node's catalog.
"""

import asyncio
import hashlib
import json
import sys
import threading
from pathlib import Path

import requests
import schemathesis
from schemathesis.cli import schemathesis as cli

# Prefixes of the reasons (`message_key` without "error-" and "usage-") for which a request that matches the schema may get status 400.
BEYOND_SCHEMA = (
    # The outcome depends on the catalogs or the charter.
    "ambiguous", "charter_", "compare_kinds", "compare_same", "not_adoptable", "other_county", "own_entry",
    "document", "paper_kind", "stage", "vouch_",
    # One field or request requires or excludes another.
     "missing_input", "product_", "recall_",
    # Grammars and limits that the schema only approximates.
    "address", "amount", "query_bytes", "query_filters", "query_words", "reference", "slug",
)
# Flags of the fields whose valid values form an open set or depend on another field.
OPEN_FIELDS = ("--kind", "--land", "--licence", "--where", "--since")

# In seconds, like `request-timeout` in schemathesis.toml. The default of 10 is too short for a busy machine.
TIMEOUT = 400

succeeded = set()


def bridge(path):
    """Forwards a loopback port to the Unix socket, because schemathesis speaks only TCP. Returns the URL."""

    async def copy(reader, writer):
        try:
            while data := await reader.read(65536):
                writer.write(data)
                await writer.drain()
        except ConnectionError:
            pass
        writer.close()

    async def forward(reader, writer):
        node_reader, node_writer = await asyncio.open_unix_connection(path)
        await asyncio.gather(copy(reader, node_writer), copy(node_reader, writer))

    loop = asyncio.new_event_loop()
    server = loop.run_until_complete(asyncio.start_server(forward, "127.0.0.1"))
    threading.Thread(target=loop.run_forever, daemon=True).start()
    return f"http://127.0.0.1:{server.sockets[0].getsockname()[1]}"


def valid_requests(url, peer):
    """Returns requests that must succeed, for operations where generated data rarely does."""
    entry = requests.get(f"{url}/v1/entries/uelzen/kuubu").json()["data"]
    charter = requests.get(f"{url}/v1/charter?contents=true").json()["data"]["contents"]
    kuubu = {"county": "uelzen", "slug": "kuubu"}
    requests.post(f"{url}/v1/fetch", json={"ref": "uelzen/kuubu"}).raise_for_status()
    manifest = hashlib.sha256(requests.get(f"{url}/v1/entries/uelzen/kuubu/manifest").content).hexdigest()
    return {
        "GET /v1/bytes/{digest}": {"path_parameters": {"digest": entry["digest"]}},
        "GET /v1/compare": {"query": {"ref": ["uelzen/kuubu", "uelzen/software"]}},
        "GET /v1/entries/{county}/{slug}/content": {"path_parameters": kuubu},
        "GET /v1/entries/{county}/{slug}/files/{path}": {"path_parameters": kuubu | {"path": "daten/eins.txt"}},
        "POST /v1/adopt": {"body": {"ref": "uelzen/software", "stage": "interest", "cost_year": "1200"}},
        "POST /v1/charter/file": {"body": {"examine": charter}},
        "POST /v1/fetch": {"body": {"ref": "uelzen/kuubu"}},
        "POST /v1/folders": {"body": {"folder": "/srv/kuubu", "ref": "uelzen/kuubu", "manifest": manifest}},
        "POST /v1/folders/manifest": {"body": {"manifest": manifest}},
        "POST /v1/import": {"body": requests.get(f"{url}/v1/export").content},
        "POST /v1/draft": {"body": {"slug": "county"}},
        "POST /v1/latest": {"body": {"slug": "leitfaden@1.0", "dry_run": True}},
        "POST /v1/peers/dial": {"body": {"address": peer}},
        "POST /v1/recall": {"body": {"slugs": ["landraeume"], "all": True, "reason": "Die Anmeldung lässt sich umgehen."}},
        "POST /v1/trust": {"body": {"county": "uelzen", "rule": "block", "dry_run": True}},
        "POST /v1/vouch": {"body": {"county": "uelzen"}},
        "POST /v1/withdraw": {"body": {"slugs": ["landraeume"], "reason": "mistake"}},
    }


def has_float(value):
    """JSON Schema counts 1.0 as an integer, but the node does not."""
    return any(map(has_float, value.values())) if isinstance(value, dict) else isinstance(value, float)


@schemathesis.check
def usage_error_is_explained(ctx, response, case):
    if response.status_code == 400 and case.meta and case.meta.generation.mode.is_positive and not has_float(case.body):
        error = response.json()["error"]
        reason = error["message_key"].removeprefix("error-").removeprefix("usage-")
        assert reason.startswith(BEYOND_SCHEMA) or error["args"].get("flag", "").startswith(OPEN_FIELDS), (
            f"the schema allows a request that the node rejects: {reason}"
        )


@schemathesis.deserializer("application/jsonl")
def parse_lines(ctx, response):
    return [json.loads(line) for line in response.content.splitlines()]


@schemathesis.hook
def after_call(ctx, case, response):
    if response.status_code < 300:
        succeeded.add(case.operation.label)


def main(socket, peer, *options):
    url = bridge(socket)
    document = f"{url}/v1/openapi.json"
    schema = schemathesis.openapi.from_url(document, timeout=TIMEOUT)
    schema.validate()
    for label, request in valid_requests(url, peer).items():
        response = schema.find_operation_by_label(label).Case(**request).call_and_validate(timeout=TIMEOUT)
        assert response.status_code == 200, f"{label}: {response.text}"

    config = str(Path(__file__).with_name("schemathesis.toml"))
    try:
        cli(["--config-file", config, "run", document, *options])
    except SystemExit as end:
        if end.code:
            raise

    # An operation that only ever failed has not had its response schema checked.
    labels = {result.ok().label for result in schema.get_all_operations()}
    unchecked = labels - succeeded - {"GET /v1/openapi.json"}
    assert not unchecked, f"never succeeded; add an example to the schema or to valid_requests: {sorted(unchecked)}"


main(*sys.argv[1:])
