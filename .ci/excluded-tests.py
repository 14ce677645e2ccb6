#!/usr/bin/env python3
"""Prints the ignored tests that cannot run here, one full name per line.

Usage: cargo test --workspace --tests -- --list --ignored | excluded-tests.py [MISSING]...

An ignored test runs if its reason begins with "slow" or "needs", and mentions nothing that is MISSING.
Fails if an ignored test has no reason, or if a test skips itself at run time.
"""

import re
import subprocess
import sys
from pathlib import Path

IGNORED = re.compile(r'#\[ignore\s*=\s*"([^"]*)"\s*\](?:\s*#\[[^\n]*\])*\s*(?:async\s+)?fn\s+(\w+)')
SELF_SKIP = re.compile(r'"(SKIPPED|skipped:)')


def reasons():
    """Maps the function name of each ignored test to its reasons; names can repeat across modules."""
    found = {}
    files = ["git", "ls-files", "--cached", "--others", "--exclude-standard", "*.rs"]
    for path in map(Path, subprocess.check_output(files, text=True).splitlines()):
        source = path.read_text(encoding="utf-8") if path.exists() else ""
        if SELF_SKIP.search(source):
            sys.exit(f'{path}: a test skips itself; mark it #[ignore = "needs ..."] and let it fail')
        for reason, name in IGNORED.findall(source):
            found.setdefault(name, []).append(reason)
    return found


def main(missing):
    known = reasons()
    for line in sys.stdin:
        test = line.strip().removesuffix(": test")
        if test == line.strip():
            continue
        for reason in known.get(test.rpartition("::")[2]) or sys.exit(f"{test}: #[ignore] has no reason"):
            if not reason.startswith(("needs ", "slow")) or any(word.lower() in reason.lower() for word in missing):
                print(f"not run: {test} ({reason})", file=sys.stderr)
                print(test)


main(sys.argv[1:])
