"""Runs commands as root, or types them at the terminal of the administrator."""

import re
import subprocess
import time

import pexpect

ADMIN = "anna"
STICKS = ["/media/it", "/media/security", "/media/head", "/media/safe"]
ANSWERS = {
    r"County \(name or AGS\):": "Uelzen",
    r"Role mailbox:": "it@kreis.example",
    r"none: no proxy\):": "",
    **{rf"Root key of officer {number} of 3 to \(.*\):": STICKS[number - 1] for number in (1, 2, 3)},
    r"another building\):": STICKS[3],
    r"only you see the screen\.": "",
    r"\[[yY]/[nN]\]": "y",
    r"[Nn]ew password:": "geheim",
}
SHOWS_PASSPHRASE = r"This passphrase opens (.*?)\. Write.*?\n  (.*?)\r.*it disappears\."
ASKS_PASSPHRASE = r"Passphrase of (\S+) \(not shown\):"

# What the officers wrote down, by key file.
passphrases = {}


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
        "runuser", ["-u", ADMIN, "--", "bash", "-o", "pipefail", "-c", command], encoding="utf-8", timeout=600, dimensions=(500, 500),
        env={"PATH": "/usr/bin:/usr/sbin", "TERM": "dumb", "LANG": "C.UTF-8", "PAGER": "cat"},
    )
    patterns = [pexpect.EOF, SHOWS_PASSPHRASE, ASKS_PASSPHRASE, *ANSWERS]
    output = ""
    while (pattern := patterns[child.expect(patterns)]) is not pexpect.EOF:
        output += child.before + child.after
        if pattern == SHOWS_PASSPHRASE:
            passphrases.update(dict.fromkeys(child.match[1].split(", "), child.match[2]))
        child.sendline(passphrases[child.match[1]] if pattern == ASKS_PASSPHRASE else ANSWERS.get(pattern, ""))
    output += child.before
    code = child.wait()
    warnings = 1 if "nagios" in command else 3 if re.search("kreisnetz (status|doctor)", command) else 0
    assert code in (0, warnings), f"{command}\nexit code {code}\n{output}"
    return output
