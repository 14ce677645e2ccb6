"""Extracts the commands of the pages for administrators and the two guides."""

import re
from dataclasses import dataclass, field
from pathlib import Path

from shell import ADMIN, type_in

REPOSITORY = Path(__file__).parents[2]
# The recall that "finding" deals with is made in "publishing".
PAGES = ["manual", "recovery", "trustees", "publishing", "finding"]
# These run after all other sections.
LAST = {"Leaving", "Removing"}
PARTS = re.compile(
    r"^#+ (?P<heading>[^\n]+)|^ *```(?P<language>\w*)\n(?P<block>.*?)```|`(?P<inline>[^`]+)`", re.MULTILINE | re.DOTALL
)
PLACEHOLDERS = {
    "REF REF": "coesfeld/heidehelfer celle/heidehelfer", "REF…": "coesfeld/heidehelfer", "REF": "coesfeld/heidehelfer",
    "COMMAND": "search", "COUNTY": "coesfeld", "LOGIN": ADMIN, "WORD": "ehrenamt", "WORDS": "ehrenamt",
}
# Sections that are not about the package. The process tests in testnet/e2e cover them.
ELSEWHERE = {"Without a server", "Publishing from a script"}


@dataclass
class Section:
    heading: str
    # Commands that have not been run yet.
    commands: list = field(default_factory=list)
    # Lines with the prompt of a county, without that prompt. The process tests in testnet/e2e run them.
    recipe: list = field(default_factory=list)

    def run(self, until=None, **placeholders):
        """Types the remaining commands, up to and including the first that contains `until`."""
        output = ""
        while self.commands:
            command = self.commands.pop(0)
            for name, value in (PLACEHOLDERS | placeholders).items():
                command = re.sub(rf"\b{name}(?!\w)", value, command)
            output += type_in(command)
            if until and until in command:
                return output
        assert not until, f"the section has no command with {until!r}"
        return output


def outline(page):
    """Returns the levels of a page's headings and its code blocks, which do not depend on the language."""
    parts = PARTS.finditer((REPOSITORY / f"docs/{page}.md").read_text())
    return [part["block"] or part[0].split()[0] for part in parts if not part["inline"]]


def sections():
    text = "".join((REPOSITORY / f"docs/{page}.md").read_text() for page in PAGES)
    parts = list(PARTS.finditer(text))
    blocks = "".join(part["block"] or "" for part in parts)
    found = []
    for part in parts:
        inline = " ".join((part["inline"] or "").split())
        if part["heading"]:
            found.append(Section(part["heading"]))
        elif part["language"] == "console":
            found[-1].recipe += re.findall(r"\$ (.*)", part["block"])
        elif part["language"] == "":
            lines = re.sub(r"\\\n *| +# .*", "", part["block"]).splitlines()
            found[-1].commands += filter(None, map(str.strip, lines))
        # Without sudo, a sentence may just be naming a command that a block shows in full.
        elif inline.startswith("sudo ") or re.match("(kreisnetz|systemctl|journalctl) ", inline) and inline not in blocks:
            found[-1].commands.append(inline)
    found.sort(key=lambda section: section.heading in LAST)
    return [section for section in found if section.heading not in ELSEWHERE]
