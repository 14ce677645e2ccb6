//! A node among the web servers, proxies and slow links of a data centre.

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::os::unix::process::CommandExt;
use std::process::{Child, Command};
use std::sync::mpsc;
use std::thread;

use rustix::process::{Pid, Signal, kill_process};

use crate::charter::start;
use crate::compromised_keys::wait_version;
use crate::durability::{is_intact, publish, write};
use crate::firewalls::town;
use crate::portals::restart_with_web;
use crate::software::{assert_refused, assert_says, checkout, download, run};
use crate::town::{Node, Running, STALL_TIMEOUT, Town, free_port, wait_for, wait_until};

/// Reads the head of a request or a response.
fn head(stream: impl Read) -> String {
    let lines = BufReader::new(stream).lines().map_while(Result::ok);
    let lines: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
    lines.join("\n")
}

/// Whether `node` has a part of a file of each of the `sizes`.
fn have_begun(node: &Node, sizes: [usize; 2]) -> bool {
    let partial = fs::read_dir(node.home.join("blobs/partial")).unwrap();
    let names: Vec<_> = partial.flatten().map(|file| file.file_name()).collect();
    sizes.iter().all(|bytes| {
        let mut names = names.iter();
        names.any(|name| name.to_str().unwrap().contains(&format!("-{bytes}")))
    })
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn small_files_pass_the_copies_of_large_ones() {
    const LARGE: [usize; 2] = [16_000_000, 16_000_001];
    const SMALL: [usize; 2] = [50_000, 50_001];
    let mut town = town(4, &[0]);
    start(&mut town.nodes);
    town.nodes.iter().for_each(|node| drop(node.publish()));
    let [hub, user, large, small] = &mut town.nodes[..] else {
        unreachable!()
    };
    wait_for("the keeper's entry", || {
        hub.title(&format!("{}/node", user.slug)).is_some()
    });
    user.stop();
    publish(hub, "kuubu", LARGE[0]);
    publish(large, "kuubu", LARGE[1]);
    wait_for("the hub's copy", || is_intact(hub, LARGE[1]));

    // Only the user's node copies over the slow link.
    large.stop();
    small.stop();
    small.set("assets.keep_copies", "false");
    hub.stop();
    hub.set("assets.upload_rate", "64KiB");
    for node in [&mut *hub, &mut *user, &mut *small] {
        node.start();
        node.wait_ready();
    }
    wait_for("both copies to begin", || have_begun(user, LARGE));

    publish(small, "wanted", SMALL[0]);
    publish(small, "copied", SMALL[1]);
    wait_for("the hub's copies", || {
        SMALL.iter().all(|bytes| is_intact(hub, *bytes))
    });
    let wanted = format!("{}/wanted", small.slug);
    wait_version(user, &wanted, "2.1.0");
    download(user, &wanted);
    wait_for("the small copy", || is_intact(user, SMALL[1]));
    assert!(!LARGE.iter().any(|bytes| is_intact(user, *bytes)));
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn small_copy_passes_larger_ones_of_the_same_publisher() {
    const LARGE: [usize; 2] = [16_000_000, 8_000_000];
    let mut town = Town::founded(2);
    town.nodes[0].set("assets.upload_rate", "64KiB");
    start(&mut town.nodes);
    let [author, keeper] = &town.nodes[..] else {
        unreachable!()
    };
    publish(author, "large", LARGE[0]);
    publish(author, "medium", LARGE[1]);
    wait_for("both copies to begin", || have_begun(keeper, LARGE));

    write(author, "small", 50_000);
    // With the whole folder of drafts, the command would wait for the large files too.
    let draft = author.draft("small");
    author
        .run(&["publish", &draft, "--yes", "--wait", "1"])
        .ok();
    assert!(is_intact(keeper, 50_000));
    assert!(!LARGE.iter().any(|bytes| is_intact(keeper, *bytes)));
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn small_download_passes_two_large_ones() {
    const LARGE: [usize; 2] = [16_000_000, 16_000_001];
    let mut town = Town::founded(2);
    town.nodes[0].set("assets.upload_rate", "64KiB");
    town.nodes[1].set("assets.keep_copies", "false");
    start(&mut town.nodes);
    let [publisher, user] = &town.nodes[..] else {
        unreachable!()
    };
    for (slug, bytes) in [("one", LARGE[0]), ("two", LARGE[1]), ("small", 50_000)] {
        publish(publisher, slug, bytes);
    }
    wait_version(user, "uelzen/small", "2.1.0");

    let _large = ["one", "two"].map(|slug| {
        let mut command = user.command(&["download", &format!("uelzen/{slug}"), "--to"]);
        Running(command.arg(town.folder().join(slug)).spawn().unwrap())
    });
    wait_for("both downloads to begin", || have_begun(user, LARGE));
    download(user, "uelzen/small");
    assert!(!LARGE.iter().any(|bytes| is_intact(user, *bytes)));
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn handover_takes_turns_with_two_downloads() {
    // They end within a holder's turn, so they give up a stream only to somebody who waits for it.
    const LARGE: [usize; 2] = [1_900_000, 1_900_001];
    let mut town = Town::founded(2);
    town.nodes[0].set("assets.upload_rate", "64KiB");
    town.nodes[1].set("assets.keep_copies", "false");
    start(&mut town.nodes);
    let [keeper, author] = &town.nodes[..] else {
        unreachable!()
    };
    for (slug, bytes) in [("one", LARGE[0]), ("two", LARGE[1])] {
        publish(keeper, slug, bytes);
    }
    wait_version(author, "uelzen/two", "2.1.0");

    let _large = ["one", "two"].map(|slug| {
        let mut command = author.command(&["download", &format!("uelzen/{slug}"), "--to"]);
        Running(command.arg(town.folder().join(slug)).spawn().unwrap())
    });
    wait_for("both downloads to begin", || have_begun(author, LARGE));
    write(author, "small", 1_000);
    author.publish_with(&["--yes", "--wait", "1"]).ok();
    assert!(is_intact(keeper, 1_000));
    assert!(!LARGE.iter().any(|bytes| is_intact(author, *bytes)));
}

#[test]
fn downloads_that_take_turns_are_never_refused() {
    const SIZES: [usize; 4] = [900_000, 900_001, 900_002, 900_003];
    let mut town = Town::founded(2);
    town.nodes[0].set("assets.upload_rate", "256KiB");
    town.nodes[1].set("assets.keep_copies", "false");
    town.nodes[1].set("log.level", "debug");
    town.nodes.iter_mut().for_each(Node::spawn);
    town.nodes.iter().for_each(Node::wait_ready);
    let [publisher, user] = &town.nodes[..] else {
        unreachable!()
    };
    for bytes in SIZES {
        publish(publisher, &format!("p{bytes}"), bytes);
    }
    wait_version(user, &format!("uelzen/p{}", SIZES[3]), "2.1.0");

    std::thread::scope(|scope| {
        for bytes in SIZES {
            scope.spawn(move || download(user, &format!("uelzen/p{bytes}")));
        }
    });
    assert!(SIZES.iter().all(|bytes| is_intact(user, *bytes)));
    assert!(!user.log().contains("holder is busy"), "{}", user.log());
}

#[test]
fn node_that_keeps_no_copies_drops_them() {
    let mut town = Town::started(2);
    let [publisher, keeper] = &mut town.nodes[..] else {
        unreachable!()
    };
    let [copied, adopted, own] = [1_000, 1_001, 1_002];
    publish(publisher, "copied", copied);
    publish(publisher, "adopted", adopted);
    publish(keeper, "own", own);
    wait_for("the copies", || {
        is_intact(keeper, copied) && is_intact(keeper, adopted)
    });
    keeper.line("adopt uelzen/adopted --yes").ok();

    keeper.stop();
    keeper.set("assets.keep_copies", "false");
    keeper.start();
    wait_for("the copy to go", || !is_intact(keeper, copied));
    assert!(is_intact(keeper, adopted) && is_intact(keeper, own));
}

#[test]
fn archive_states_its_length_and_can_be_read_as_it_arrives() {
    let mut town = Town::started(1);
    let source = checkout(&town);
    let node = &mut town.nodes[0];
    let line =
        "publish . --title App --summary Programm --licence none --allow-secret template.env --yes";
    run(node, &source, line).ok();
    let port = restart_with_web(node);

    let mut stream = TcpStream::connect(("127.0.0.1", port)).unwrap();
    let request = "GET /entries/uelzen/app/files.zip HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
    stream.write_all(request.as_bytes()).unwrap();
    let mut response = Vec::new();
    stream.read_to_end(&mut response).unwrap();
    let end = memchr::memmem::find(&response, b"\r\n\r\n").unwrap();
    let mut archive = &response[end + 4..];

    let head = head(&response[..]);
    assert!(head.contains("x-accel-buffering: no"), "{head}");
    let length = format!("content-length: {}\n", archive.len());
    assert!(head.contains(&length), "{head}");

    let listed = zip::ZipArchive::new(std::io::Cursor::new(archive)).unwrap();
    let mut streamed = 0;
    while let Some(mut file) = zip::read::read_zipfile_from_stream(&mut archive).unwrap() {
        // This verifies the checksum.
        file.read_to_end(&mut Vec::new()).unwrap();
        streamed += 1;
    }
    assert!(streamed > 3 && streamed == listed.len());
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn slow_download_does_not_hold_up_a_stop() {
    let mut town = Town::started(1);
    let node = &mut town.nodes[0];
    publish(node, "gross", 24 << 20);
    let port = restart_with_web(node);
    let mut stream = TcpStream::connect(("127.0.0.1", port)).unwrap();
    let request = "GET /entries/uelzen/gross/files.zip HTTP/1.1\r\nHost: localhost\r\n\r\n";
    stream.write_all(request.as_bytes()).unwrap();
    assert!(head(&stream).starts_with("HTTP/1.1 200"));

    assert_eq!(node.stop(), 0);
    let mut rest = Vec::new();
    let _ = stream.read_to_end(&mut rest);
    assert!(rest.len() < 20 << 20);
}

#[test]
fn plain_http_goes_through_the_proxy_that_curl_takes() {
    let town = Town::founded(1);
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let proxy = format!("http://{}", listener.local_addr().unwrap());
    let (sender, requests) = mpsc::channel();
    thread::spawn(move || {
        for mut client in listener.incoming().flatten() {
            let _ = sender.send(head(&client));
            let _ = client.write_all(b"HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n");
        }
    });
    let closed = format!("http://127.0.0.1:{}", free_port());
    let asked = |url: &str, variables: [(&str, &str); 2]| {
        let variables = [&variables[..], &[("KREISNETZ_PROXY__URL", "env")]].concat();
        town.nodes[0].run_with(&["import", url, "--dry-run"], &variables);
        let request = requests.try_iter().last().unwrap_or_default();
        request.lines().next().unwrap_or_default().to_owned()
    };

    let url = "http://kreis.invalid/catalogs.bin";
    assert_eq!(
        asked(url, [("http_proxy", &proxy), ("https_proxy", &closed)]),
        "GET http://kreis.invalid/catalogs.bin HTTP/1.1"
    );
    let url = "https://kreis.invalid/catalogs.bin";
    assert_eq!(
        asked(url, [("https_proxy", &proxy), ("HTTPS_PROXY", &closed)]),
        "CONNECT kreis.invalid:443 HTTP/1.1"
    );
}

#[test]
fn settings_that_cannot_work_are_refused_but_stop_no_node() {
    let mut town = Town::founded(1);
    let node = &mut town.nodes[0];
    let valid = r#"["*.intern.example", ".a.example", "nas", "10.0.0.0/8", "::1", "*"]"#;
    node.set("proxy.except", valid);
    for (key, value) in [
        ("proxy.except", "www.intern.example:443"),
        ("proxy.except", "https://www.intern.example"),
        ("proxy.except", "10.*"),
        ("proxy.except", "192.168."),
        ("proxy.except", "a.example;b.example"),
        ("proxy.except", "<local>"),
        ("mail.from", "digital@landkreis-lüneburg.example"),
    ] {
        assert_refused(&node.run(&["config", "set", key, value]), &[key]);
    }

    node.line("config unset proxy.except").ok();
    let path = node.home.join("config.toml");
    let mut settings: toml_edit::DocumentMut = fs::read_to_string(&path).unwrap().parse().unwrap();
    settings["proxy"]["except"] = toml_edit::value(toml_edit::Array::from_iter(["10.*"]));
    settings["mail"]["from"] = toml_edit::value("kreisnetz@localhost");
    fs::write(&path, settings.to_string()).unwrap();
    node.start();
    assert_says(&node.line("status"), &["proxy.except", "mail.from"]);
}

#[test]
fn mistyped_flag_is_unknown_to_monitoring() {
    let town = Town::founded(1);
    for line in [
        "status --format nagios --wiat",
        "status --fromat=nagios",
        "status --format Nagios",
    ] {
        let output = town.nodes[0].line(line);
        assert_eq!(output.code, 3, "{output:?}");
        assert!(output.stdout.starts_with("KREISNETZ UNKNOWN: "));
    }
    assert_eq!(town.nodes[0].line("search nagios --wiat").code, 2);
    assert_eq!(town.nodes[0].line("serach checkmk --json").code, 2);
}

/// Apache's children outlive a parent that is killed.
struct Apache(Child);

impl Drop for Apache {
    fn drop(&mut self) {
        let _ = kill_process(Pid::from_child(&self.0), Signal::TERM);
        let _ = self.0.wait();
    }
}

/// Starts Apache with Debian's defaults and our file, on loopback and without TLS.
fn start_apache(town: &Town, port: u16, node: u16) -> Apache {
    let modules = "mpm_event authz_core authz_host authz_user authn_core authn_file auth_basic \
                   alias headers proxy proxy_http";
    let mut config = String::new();
    for name in modules.split(' ') {
        config += &format!("LoadModule {name}_module /usr/lib/apache2/modules/mod_{name}.so\n");
    }
    config += &format!(
        "ServerName localhost\nPidFile apache.pid\nErrorLog apache.log\nDefaultRuntimeDir .\n\
         User #65534\nGroup #65534\nListen 127.0.0.1:{port}\n\
         ThreadLimit 64\nThreadsPerChild 25\nMaxRequestWorkers 150\nMaxSpareThreads 75\n"
    );
    for line in include_str!("../../../../config/apache.conf").lines() {
        if !line.trim().starts_with("SSL") && !line.starts_with("Listen") {
            let line = line.replace("*:443", &format!("*:{port}"));
            config += &(line.replace(":4481", &format!(":{node}")) + "\n");
        }
    }
    fs::write(town.folder().join("apache.conf"), config).unwrap();

    let mut command = Command::new("apache2");
    command.args(["-DFOREGROUND", "-f", "apache.conf", "-d"]);
    // It ends its whole process group.
    let mut apache = Apache(command.arg(town.folder()).process_group(0).spawn().unwrap());
    wait_for("Apache", || {
        assert!(apache.0.try_wait().unwrap().is_none(), "Apache has stopped");
        TcpStream::connect(("127.0.0.1", port)).is_ok()
    });
    apache
}

#[test]
#[ignore = "needs apache2"]
fn apache_holds_the_requests_of_all_counties() {
    // Each has a long poll and an upload.
    const REQUESTS: usize = 2 * 400;
    let files = rustix::process::Resource::Nofile;
    let mut limit = rustix::process::getrlimit(files);
    limit.current = limit.maximum;
    rustix::process::setrlimit(files, limit).unwrap();

    let town = Town::unfounded(0);
    let node = TcpListener::bind("127.0.0.1:0").unwrap();
    let port = free_port();
    let _apache = start_apache(&town, port, node.local_addr().unwrap().port());
    node.set_nonblocking(true).unwrap();

    let mut clients = Vec::new();
    let mut held = Vec::new();
    while clients.len() < REQUESTS {
        for _ in 0..50 {
            let address = ([127, 0, 0, 1], port).into();
            let mut client = TcpStream::connect_timeout(&address, STALL_TIMEOUT).unwrap();
            let request =
                "POST /kreisnetz/1/0/down?at=0 HTTP/1.1\r\nHost: a\r\nContent-Length: 0\r\n\r\n";
            client.write_all(request.as_bytes()).unwrap();
            clients.push(client);
        }
        let count = || {
            held.extend(node.incoming().map_while(Result::ok));
            held.len()
        };
        wait_until("the requests", count, |count| *count == clients.len());
    }
    // Apache would also get to the next request by giving up on an earlier one.
    for mut client in clients {
        client.set_nonblocking(true).unwrap();
        assert!(client.read(&mut [0]).is_err());
    }
}
