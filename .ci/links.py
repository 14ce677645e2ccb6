#!/usr/bin/env python3
"""Checks that the files and headings which the documents cite exist.

In Markdown, it checks relative links with their anchors, and paths that begin with a top-level folder of the repository.
In code and messages, it checks the paths of documents in docs/. It does not fetch web addresses.
"""

import os
import re
import subprocess
import sys
from collections import Counter
from fnmatch import filter as matching
from functools import cache
from pathlib import Path
from urllib.parse import unquote

# Example content and test data describe other people's files.
EXEMPT = re.compile(r"^testnet/(content/.+/|launcher/showcase/)|(^|/)tests(/|\.rs$)|\.snap$")
# Files that a document tells its reader to create.
TO_CREATE = {".github/workflows/kreisnetz.yml", "packaging/maintainers"}
FENCED = re.compile(r"^ *(`{3,}).*?^ *\1", re.MULTILINE | re.DOTALL)
INLINE_CODE = re.compile(r"(`+).+?\1", re.DOTALL)
LINK = re.compile(r'(?:\]\(|^\[[^]^]+\]: +|\b(?:href|src|srcset)=")([^\s)"]+)', re.MULTILINE)
DOCUMENT = re.compile(r"(?:(?<![\w/.-])|(?<=kreisnetz/))(docs/[\w/-]+\.md(?:#[\w-]+)?)")


def git(*arguments):
    return subprocess.check_output(["git", *arguments], encoding="utf-8").split("\0")[:-1]


os.chdir(Path(__file__).resolve().parent.parent)
# Ignored files do not count, because a fresh clone lacks them.
FILES = sorted(filter(os.path.exists, git("ls-files", "-z", "--cached", "--others", "--exclude-standard")))
PATHS = {*FILES, *(str(folder) for file in FILES for folder in Path(file).parents)}
TOP_FOLDERS = "|".join({re.escape(file.split("/")[0]) for file in FILES if "/" in file})
PATH = re.compile(rf"(?<![\w/.-])((?:{TOP_FOLDERS})/(?:[\w./*@-]|\{{[\w,./-]+\}})*)")


def blank(pattern, text):
    """Removes the matches of a pattern, but keeps the line numbers."""
    return pattern.sub(lambda found: "\n" * found[0].count("\n"), text)


@cache
def anchors(document):
    """Returns the anchors that GitHub derives from the headings of a document."""
    text = blank(FENCED, Path(document).read_text(encoding="utf-8"))
    found = set(re.findall(r'<a (?:id|name)="([^"]+)"', text))
    seen = Counter()
    for heading in re.findall(r"^#+ +(.*\S)", text, re.MULTILINE):
        anchor = re.sub(r"\]\([^)]*\)|[^\w -]", "", heading.lower()).replace(" ", "-")
        found.add(f"{anchor}-{seen[anchor]}" if seen[anchor] else anchor)
        seen[anchor] += 1
    return found


def link_exists(link, document=""):
    """Resolves a link relative to `document`, or else to the repository."""
    if re.match(r"[a-z]+:", link):
        return True
    path, _, anchor = unquote(link).partition("#")
    target = os.path.normpath(Path(document).parent / path) if path else document
    if target not in PATHS:
        return False
    return not anchor or not target.endswith(".md") or anchor in anchors(target)


def path_exists(path):
    """Accepts the shell's `*` and `{a,b}`."""
    if choice := re.search(r"\{(.*?)\}", path):
        return all(path_exists(path.replace(choice[0], word, 1)) for word in choice[1].split(","))
    path = path.rstrip("./")
    return path in PATHS or path in TO_CREATE or bool(matching(PATHS, path))


def broken_in_markdown(file, text):
    for link in LINK.finditer(blank(INLINE_CODE, blank(FENCED, text))):
        if not link_exists(link[1], file):
            yield link
    # The changelog names files that have since been moved or deleted.
    if file != "CHANGELOG.md":
        yield from (path for path in PATH.finditer(blank(LINK, text)) if not path_exists(path[1]))


def broken_in_code(text):
    text, _, _unit_tests = text.partition("\nmod tests {")
    return (link for link in DOCUMENT.finditer(text) if not link_exists(link[1]))


def main():
    citing = git("grep", "-zIl", "--untracked", "docs/")
    problems = []
    for file in FILES:
        is_markdown = file.endswith(".md")
        if EXEMPT.search(file) or not (is_markdown or file in citing):
            continue
        text = Path(file).read_text(encoding="utf-8")
        for found in broken_in_markdown(file, text) if is_markdown else broken_in_code(text):
            line = found.string.count("\n", 0, found.start()) + 1
            problems.append(f"{file}:{line}: {found[1]} does not exist")
    if problems:
        sys.exit("\n".join(problems))


main()
