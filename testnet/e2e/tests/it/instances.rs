//! Several nodes on one machine. `packaging/trial` covers their units.

use std::process::Command;

use crate::prerequisites::require_root;
use crate::town::{CommandOutput, NOBODY, PROGRAM, Running, Tmpfs, Town, wait_for, wrap_command};

#[test]
#[ignore = "needs root and namespaces"]
fn status_command_reports_healthy_and_broken_instances() {
    require_root();
    let mut town = Town::founded(1);
    town.nodes[0].chown_to(NOBODY);
    let script = "set -e; for f in /run /var/lib /etc; do mount -t tmpfs -o mode=755 tmpfs $f; done; \
                  for n in faulty missing running stopped; do mkdir -p /etc/kreisnetz/instances/$n; done; \
                  for n in faulty running stopped; do cp -a \"$0\" /var/lib/kreisnetz@$n; done; \
                  install -d -o 65534 -g 65534 -m 750 /run/kreisnetz@running; \
                  mkdir /etc/kreisnetz/instances/faulty/config.toml; echo; exec sleep infinity";
    let machine = Tmpfs::unshare(&["--mount", "sh", "-c", script], &town.nodes[0].home);
    let holder = machine.pid().to_string();
    let command_as = |user: u32, line: &str| {
        let mut call = Command::new(PROGRAM);
        call.args(line.split(' ')).args(["--lang", "en"]);
        call.env("KREISNETZ_TESTNET_RESERVE", "off");
        let prefix = format!("nsenter --mount --target {holder} -S {user} -G {user}");
        wrap_command(&prefix.split(' ').collect::<Vec<_>>(), &call)
    };
    let command = |line: &str| command_as(0, line);
    let run = |line: &str| CommandOutput::from(command(line).output().unwrap());
    let node = Running(command_as(NOBODY, "--home @running run").spawn().unwrap());
    wait_for("the node", || {
        run("--home @running status --json").json()["source"] == "node"
    });

    let status = |name: &str| run(&format!("--home @{name} status --json --timeout 0"));
    status("faulty").fails(13, "config_invalid");
    status("missing").fails(4, "not_found");
    assert!(status("running").json()["data"]["uptime_s"].is_u64());
    assert_eq!(status("stopped").code, 11);

    let mut stop = Command::new("kill");
    let stopped = stop.args(["-STOP", &node.0.id().to_string()]).status();
    assert!(stopped.unwrap().success());
    for (name, expected) in [
        ("running", "2 \"kreisnetz@running\" - no answer within 1 s"),
        ("stopped", "2 \"kreisnetz@stopped\""),
    ] {
        let line = format!("--home @{name} status --format checkmk --timeout 1s");
        let checkmk = run(&line).ok();
        assert!(checkmk.stdout.contains(expected), "{checkmk:?}");
    }
}
