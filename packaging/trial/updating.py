"""Keeps a program in a folder of `www-data` up to date, as "A folder of the web server" describes."""

from county import founder
from shell import expect, sh, type_in

SOURCE = "/srv/celle/program"


def example_program() -> list[str]:
    """Creates the checkout, and returns its four tags."""
    sh(f"mkdir {SOURCE}; cd {SOURCE}; git init -q; echo 'port = 80' >config.ini")
    tags = ["1.0", "1.1", "1.2", "1.3"]
    for tag in tags:
        sh(f"""
            cd {SOURCE}; mkdir new-{tag}; echo {tag} | tee VERSION >new-{tag}/index.php; git add .
            git -c user.name=IT -c user.email=it@celle.example commit -qm {tag}; git tag {tag}
        """)
    return tags


def as_root(command: str) -> str:
    return str(type_in(f"sudo su - --session-command '{command}'"))


def release(tag: str, flags: str) -> None:
    sh(f"git -C {SOURCE} checkout -q {tag}")
    answers = f"--title Program --summary Beispiel --version {tag} --licence none {flags}"
    sh(f"{founder('celle')} publish {SOURCE} {answers}")
    expect(tag, "kreisnetz show celle/program --versions")


def follow_releases(folder: str, tags: list[str], settings: str, flags: str = "") -> None:
    """Adopts the first of four tags, edits `settings`, updates twice, goes back, and follows a recall to the last."""
    first, second, third, fix = tags
    release(first, flags)
    as_root(f"kreisnetz adopt celle/program --stage operation --to {folder}")
    as_root(f"chown -R www-data: {folder}")
    sh(f"echo '; ours' >>{folder}/{settings}; chmod 600 {folder}/{settings}")

    for tag in second, third:
        release(tag, flags)
        as_root(f"kreisnetz update {folder}")
    as_root(f"kreisnetz update {folder} --version {second}")
    assert not sh("kreisnetz update -q | grep program", exits=None)

    release(fix, flags)
    sh(f"{founder('celle')} recall program --before {fix} --reason Unsicher")
    expect("Unsicher", "kreisnetz inbox")
    assert f"update {folder}" in as_root("kreisnetz inbox")
    as_root(f"kreisnetz update {folder}")

    assert not sh(f"kreisnetz update -q | grep {folder}", exits=None)
    assert not sh(f"find {folder} ! -user www-data")
    assert sh(f"stat -c %a {folder}/{settings}; tail -n 1 {folder}/{settings}") == "600\n; ours"
    sh(f"rm -rf {folder}.new; kreisnetz download celle/program --to {folder}.new")
    assert sh(f"diff -rq {folder} {folder}.new", exits=(1,)).count("\n") == 0
