#!/usr/bin/env python3
"""Checks that the top-level folders are layers; see ARCHITECTURE.md."""

import json
import subprocess
import sys
from pathlib import Path

# A crate may depend on its own layer and on those before it.
LAYERS = ["crates", "protocol", "node", "testnet"]
# Tests may also use these crates of the last layer.
FIXTURES = {"testkit", "testworld", "workspace-hack"}

ROOT = Path(__file__).resolve().parent.parent


def read_crates():
    """Maps each crate's folder to its dependencies in this repository, as pairs of a folder and `is_for_tests`."""
    command = ["cargo", "metadata", "--locked", "--no-deps", "--format-version=1"]
    crates = {}
    for package in json.loads(subprocess.check_output(command, cwd=ROOT))["packages"]:
        folder = Path(package["manifest_path"]).parent.relative_to(ROOT)
        crates[folder] = [
            (Path(dependency["path"]).relative_to(ROOT), dependency["kind"] == "dev")
            for dependency in package["dependencies"]
            if "path" in dependency
        ]
    return crates


def layer(folder):
    return LAYERS.index(folder.parts[0])


def needs_application(crates, folder, visited=()):
    built_with_it = [used for used, is_for_tests in crates[folder] if not is_for_tests and used not in visited]
    visited = (*visited, folder)
    return folder.parts[0] == "node" or any(needs_application(crates, used, visited) for used in built_with_it)


def problems(crates):
    for folder, dependencies in crates.items():
        if len(folder.parts) != 2 or folder.parts[0] not in LAYERS:
            yield f"{folder} must lie directly in one of these folders: {', '.join(LAYERS)}"
            continue
        for used, is_for_tests in dependencies:
            if layer(used) <= layer(folder):
                continue
            if not is_for_tests or used.name not in FIXTURES:
                yield f"{folder} must not depend on {used}, which is in a higher layer"
            elif folder.parts[0] != "node" and needs_application(crates, used):
                yield f"the tests of {folder} must not use {used}, which depends on node/"


if found := list(problems(read_crates())):
    sys.exit("\n".join(found))
