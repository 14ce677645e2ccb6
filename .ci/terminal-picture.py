#!/usr/bin/env python3
"""Runs a short session on the demo's network, and draws its output as docs/pictures/terminal-*.svg."""

import contextlib
import os
import pty
import re
import subprocess
import tempfile
from html import escape
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
KREISNETZ = "cargo run --quiet --package kreisnetz-testnet -- exec loerrach --".split()
RUN = "heidehelfer/heidehelfer.sh suche Ebstorf"
SESSIONS = {
    "en": ("C.UTF-8", ["kreisnetz search volunteers --limit 2", "kreisnetz download uelzen/heidehelfer --to heidehelfer", RUN]),
    "de": ("de_DE.UTF-8", ["kreisnetz suchen Ehrenamt --limit 2", "kreisnetz herunterladen uelzen/heidehelfer --to heidehelfer", RUN]),
}
COLUMNS = 96
CELL_WIDTH, LINE_HEIGHT, MARGIN = 8.5, 20, 20
# The ANSI codes for bold, faint and the colours, as CSS.
STYLES = {
    "1": "font-weight:bold", "2": "fill-opacity:.7", "31": "fill:#ff8b85", "32": "fill:#7ee2a0",
    "33": "fill:#f2cc60", "34": "fill:#8cb8ff", "35": "fill:#d2a8ff", "36": "fill:#76dbe6",
}


def output_of(command, locale, folder):
    """Runs a command on a pseudo-terminal, because kreisnetz prints another format into a pipe."""
    program, *arguments = command.split()
    words = (KREISNETZ if program == "kreisnetz" else [program]) + arguments
    variables = dict(os.environ, LC_ALL=locale, COLUMNS=str(COLUMNS), TERM="xterm-256color", PAGER="cat")
    variables.pop("NO_COLOR", None)

    reader, writer = pty.openpty()
    process = subprocess.Popen(words, cwd=folder, env=variables, stdin=subprocess.DEVNULL, stdout=writer)
    os.close(writer)
    output = b""
    # Linux reports the end of a terminal's output as an error.
    with contextlib.suppress(OSError):
        while chunk := os.read(reader, 4096):
            output += chunk
    os.close(reader)
    if process.wait() != 0:
        raise SystemExit(f"failed: {command}")
    return output.decode().splitlines()


def spans(line):
    styles = []
    parts = re.split(r"\x1b\[([0-9;]*)m", line)
    for codes, text in zip(["0", *parts[1::2]], parts[::2]):
        for code in codes.split(";"):
            styles = [] if code in ("", "0") else [*styles, STYLES[code]]
        if text:
            yield f'<tspan style="{";".join(styles)}">{escape(text)}</tspan>'


def draw(lines):
    width = round(COLUMNS * CELL_WIDTH) + 2 * MARGIN
    height = len(lines) * LINE_HEIGHT + 2 * MARGIN
    yield f'<svg xmlns="http://www.w3.org/2000/svg" width="{width}" height="{height}" viewBox="0 0 {width} {height}">'
    yield f'<rect width="{width}" height="{height}" rx="8" fill="#1b2433"/>'
    yield '<g font-family="DejaVu Sans Mono, Menlo, Consolas, monospace" font-size="14" fill="#f4f6f9">'
    for row, line in enumerate(lines, start=1):
        yield f'<text x="{MARGIN}" y="{MARGIN + row * LINE_HEIGHT - 5}" xml:space="preserve">{"".join(spans(line))}</text>'
    yield "</g></svg>\n"


for language, (locale, commands) in SESSIONS.items():
    lines = []
    # Cargo finds the workspace only from a folder inside it.
    with tempfile.TemporaryDirectory(dir=ROOT) as folder:
        for command in commands:
            lines += ["", f"\x1b[32m$\x1b[0m \x1b[1m{command}", *output_of(command, locale, folder)]
    (ROOT / f"docs/pictures/terminal-{language}.svg").write_text("\n".join(draw(lines[1:])))
