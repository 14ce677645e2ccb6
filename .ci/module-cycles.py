#!/usr/bin/env python3
"""Finds dependency cycles between modules.

Usage: module-cycles.py FOLDER...   (source folders of crates, each with a lib.rs or main.rs)

A module and its submodules count as one. Dependencies among sibling modules must not form a cycle. Tests are exempt
and may use anything. Exits with 1 and prints each cycle with the files that cause it.
"""
import graphlib
import re
import sys
from pathlib import Path

NOISE = re.compile(r'//[^\n]*|/\*.*?\*/|r(#*)".*?"\1|"(?:\\.|[^"\\])*"|\'(?:\\.|[^\'\\])\'', re.S)
TEST_ITEM = re.compile(r'#\[cfg\((?:test|all\(test\b[^\]]*)\)\]\s*(?:#\[[^\]]*\]\s*)*')
PATH = re.compile(r'\b(?:crate|super|self)(?:::\w+)+')
USE = re.compile(r'\b(pub(?:\([^)]*\))?\s+)?use\s+([^;]+);')


def without_tests(text):
    """Strips comments, strings and test-only items."""
    text = NOISE.sub(' ', text)
    out, at = [], 0
    while found := TEST_ITEM.search(text, at):
        out.append(text[at:found.start()])
        depth, end = 0, found.end()
        while end < len(text):
            c = text[end]
            if c in '{([':
                depth += 1
            elif c in '})]':
                depth -= 1
                if depth == 0 and c == '}':
                    end += 1
                    break
            elif c == ';' and depth == 0:
                end += 1
                break
            end += 1
        at = end
    out.append(text[at:])
    return ''.join(out)


def leaves(tree):
    """`a::{b, c::{self, d as e}}` as (`a::b`, `b`), (`a::c`, `c`), (`a::c::d`, `e`)."""
    tree = tree.strip()
    brace = tree.find('{')
    if brace < 0:
        path, _, alias = (part.strip() for part in tree.partition(' as '))
        parts = [part.strip() for part in path.split('::') if part.strip()]
        if parts and parts[-1] == 'self' and len(parts) > 1:
            parts.pop()
        if parts:
            yield parts, alias or parts[-1]
        return
    prefix, inner = tree[:brace], tree[brace + 1:tree.rindex('}')]
    depth, start = 0, 0
    for at, c in enumerate(inner + ','):
        depth += (c == '{') - (c == '}')
        if c == ',' and depth == 0:
            if inner[start:at].strip():
                yield from leaves(prefix + inner[start:at].strip())
            start = at + 1


class Crate:
    def __init__(self, folder):
        self.files = {}
        for file in sorted(folder.rglob('*.rs')):
            parts = file.relative_to(folder).with_suffix('').parts
            if parts[0] == 'bin' or 'tests' in parts or parts[-1].startswith('test'):
                continue
            module = () if parts in (('lib',), ('main',)) else parts
            if parts == ('main',) and (folder / 'lib.rs').exists():
                continue
            self.files[module] = (file, without_tests(file.read_text()))
        # What a module re-exports, and from where.
        self.exports = {module: {} for module in self.files}
        for module, (_, text) in self.files.items():
            for public, tree in USE.findall(text):
                for path, name in leaves(tree):
                    if public and name != '*':
                        self.exports[module][name] = path

    def resolve(self, module, path, seen=()):
        """The module that defines what `path` names in `module`, if it is one of this crate."""
        path = list(path)
        if path[0] == 'crate':
            at, path = (), path[1:]
        elif path[0] in ('self', 'super'):
            at = module
            while path and path[0] in ('self', 'super'):
                at = at[:-1] if path[0] == 'super' else at
                path = path[1:]
        elif module + (path[0],) in self.files:
            at = module
        else:
            return None
        while path and at + (path[0],) in self.files:
            at, path = at + (path[0],), path[1:]
        if path and path[0] in self.exports.get(at, {}) and (at, path[0]) not in seen:
            further = self.resolve(at, self.exports[at][path[0]], (*seen, (at, path[0])))
            if further is not None:
                return further
        return at

    def dependencies(self):
        for module, (file, text) in self.files.items():
            paths = [path for _, tree in USE.findall(text) for path, _ in leaves(tree)]
            paths += [found.split('::') for found in PATH.findall(USE.sub(' ', text))]
            for path in paths:
                target = self.resolve(module, path)
                if target is not None and target != module:
                    yield module, target, file

    def circles(self):
        levels = {}
        for user, used, file in self.dependencies():
            common = 0
            while common < min(len(user), len(used)) and user[common] == used[common]:
                common += 1
            if common < len(user) and common < len(used):
                level = levels.setdefault(user[:common], {})
                level.setdefault(user[common], {}).setdefault(used[common], set()).add(file)
        for parent, graph in sorted(levels.items()):
            while True:
                try:
                    graphlib.TopologicalSorter(graph).prepare()
                    break
                except graphlib.CycleError as error:
                    circle = error.args[1][::-1]
                    steps = list(zip(circle, circle[1:]))
                    yield parent, circle, [graph[a][b] for a, b in steps]
                    # The edge with the fewest files is the most likely culprit. Removing it reveals further cycles.
                    a, b = min(steps, key=lambda step: len(graph[step[0]][step[1]]))
                    del graph[a][b]


def main():
    found = 0
    for folder in map(Path, sys.argv[1:]):
        for parent, circle, files in Crate(folder).circles():
            found += 1
            print(f"{folder}: {' → '.join('::'.join((*parent, name)) for name in circle)}")
            for name, step in zip(circle, files):
                print(f"    {name}: {', '.join(str(file.relative_to(folder)) for file in sorted(step)[:6])}{' …' if len(step) > 6 else ''}")
    if found:
        sys.exit(f'{found} circles')


if __name__ == '__main__':
    main()
