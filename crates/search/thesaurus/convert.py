#!/usr/bin/env python3
"""Reads OpenThesaurus in its text format and writes groups.txt; see README.md."""

import re
import sys
import unicodedata

UNWANTED = re.compile(r"\b(derb|vulg|abwertend|fig|veraltet|ironisch|scherzhaft|lat)\b")


def fold(word):
    """Mirrors src/analysis/fold.rs."""
    letters = unicodedata.normalize("NFKD", word.lower().replace("ß", "ss"))
    plain = "".join(letter for letter in letters if not unicodedata.combining(letter))
    return re.sub(r"(?<![aeiouq])([aou])e", r"\1", plain)


groups = set()
for line in sys.stdin:
    if line.startswith("#"):
        continue
    terms = (term for term in line.split(";") if not UNWANTED.search(term))
    words = (fold(re.sub(r"\(.*?\)|-", "", term).strip()) for term in terms)
    words = sorted({word for word in words if re.fullmatch("[a-z]{3,24}", word)})
    if len(words) > 1:
        groups.add(f";{';'.join(words)};")
print("\n".join(sorted(groups)))
