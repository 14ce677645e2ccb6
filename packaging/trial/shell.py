"""Runs commands as root, or types them at the terminal of the administrator."""

import re
import subprocess
import time

import pexpect

ADMIN = "anna"
ASKS_COUNTY = r"County \(name or AGS\):"
ASKS_HOST = r"if others cannot reach it\):"
ANSWERS = {
    ASKS_COUNTY: "Uelzen",
    r"(Title|Version|for none) \[[^]]*\]:|Enter for none:|Your choice \[1\]:": "",
    r"Your choice \(required\):": "1",
    r"Role mailbox:": "it@kreis.example",
    ASKS_HOST: "",
    r"or have set one already\):": "",
    r"or type none\):": "none",
    r"\[[yY]/[nN][^]]*\]": "y",
    r"[Nn]ew password:": "geheim",
}
SHOWS_KEY = r"(?P<key>(?:[0-9A-Z]{5} ){7}[0-9A-Z]{5}).*to hide the key\."
ASKS_KEY = r"\(8 groups\):"

# What the administrator wrote down.
sheet = {}
# The questions that she has answered.
prompts = []


def sh(script, exits=(0,)):
    done = subprocess.run(["bash", "-ec", script], text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
    assert exits is None or done.returncode in exits, f"{script}\nexit code {done.returncode}\n{done.stdout}"
    return done.stdout.strip()


def expect(text, script, seconds=30):
    """Repeats a script until its output contains the text."""
    end = time.monotonic() + seconds
    while text not in (output := sh(script, exits=None)):
        assert time.monotonic() < end, f"{script}\ndid not print {text!r}:\n{output[-3000:]}"
        time.sleep(0.5)


def type_in(command):
    print(f"  $ {command}")
    child = pexpect.spawn(
        "runuser", ["-u", ADMIN, "--", "bash", "-o", "pipefail", "-c", command], encoding="utf-8", timeout=120, dimensions=(500, 500),
        env={"PATH": "/usr/bin:/usr/sbin", "TERM": "dumb", "LANG": "C.UTF-8", "PAGER": "cat"},
    )
    patterns = [pexpect.EOF, SHOWS_KEY, ASKS_KEY, *ANSWERS]
    output = ""
    while (pattern := patterns[child.expect(patterns)]) is not pexpect.EOF:
        output += child.before + child.after
        answer = ANSWERS.get(pattern, "")
        if pattern == SHOWS_KEY:
            sheet["key"] = child.match["key"]
        elif pattern == ASKS_KEY:
            answer = sheet["key"]
        prompts.append(child.after)
        child.sendline(answer)
    output += child.before
    code = child.wait()
    warnings = 1 if "nagios" in command else 3 if re.search(r"kreisnetz (--home \S+ )?(status|doctor)", command) else 0
    assert code in (0, warnings), f"{command}\nexit code {code}\n{output}"
    return output
