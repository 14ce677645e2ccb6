//! One county starts alone, and its exported site outlives its node.

use std::collections::BTreeMap;
use std::fs;
use std::net::TcpStream;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::UNIX_EPOCH;

use crate::assets::{DRAFT, wait_known, write_asset};
use crate::host::list_files;
use crate::prerequisites::python;
use crate::town::{Node, Running, Town, free_port, wait_for};

/// Founds a network of one without an address, and publishes a use and the starter content.
fn lone_county(town: &Town) -> Node {
    let node = town.visitor("uelzen");
    let found =
        "init --found --county uelzen --contact digital@uelzen.example --proxy none -y --sheet";
    let sheet = node.sheet();
    let words: Vec<_> = found.split(' ').chain([sheet.as_str()]).collect();
    node.run(&words).ok();
    node.listen();
    node.publish_mirror("tevis", "TEVIS 3.php");
    let details = [
        "--stage=operation",
        "--task=terminvergabe",
        "--cost-year=4200",
    ];
    node.run(&[&["adopt", "tevis", "-y"], &details[..]].concat())
        .ok();
    let published = node.line("publish --starter -y").ok();
    let said = published.stdout + &published.stderr;
    assert!(
        !said.contains("other node") && said.lines().count() < 80,
        "{said}"
    );
    node
}

pub(crate) fn export(node: &Node, site: &Path) -> BTreeMap<PathBuf, String> {
    node.run(&["export", "site", site.to_str().unwrap()]).ok();
    let read = |path: PathBuf| {
        let text = String::from_utf8_lossy(&fs::read(site.join(&path)).unwrap()).into_owned();
        (path, text)
    };
    list_files(site).into_iter().map(read).collect()
}

/// Asserts that every page is dated, and that each of its links names a file of the site.
fn assert_self_contained(site: &Path, files: &BTreeMap<PathBuf, String>) {
    for (path, page) in files
        .iter()
        .filter(|(path, _)| path.ends_with("index.html"))
    {
        assert!(
            page.contains("Auszug vom") && !page.contains("<form"),
            "{path:?}"
        );
        let targets = ["href=\"", "src=\""].map(|marker| page.split(marker).skip(1));
        for rest in targets.into_iter().flatten() {
            let link = rest.split(['"', '#']).next().unwrap();
            if !link.is_empty() && !link.starts_with("https://") && !link.starts_with("mailto:") {
                let target = site.join(path).with_file_name(link).canonicalize();
                assert!(
                    target.is_ok_and(|file| file.is_file() && file.starts_with(site)),
                    "{path:?}: {link}"
                );
            }
        }
    }
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn lone_county_gets_starter_content_and_a_site() {
    let mut town = Town::unfounded(0);
    let node = lone_county(&town);
    let again = node.data("publish --starter -y");
    assert_eq!(again["changes"], serde_json::json!([]));
    let awido = node.line("show awido --all").ok().stdout;
    assert!(
        awido.contains("Landkreis Gifhorn") && awido.contains("mampfes"),
        "{awido}"
    );

    let site = town.folder().canonicalize().unwrap().join("www/katalog");
    let files = export(&node, &site);
    assert_self_contained(&site, &files);
    let page = |path: &str| &files[Path::new(path)];
    assert!(page("tasks/terminvergabe/index.html").contains("4.200"));
    assert!(page("tasks/abfallkalender/index.html").contains("Müllmax"));
    assert!(
        page("entries/index.html").contains("TEVIS")
            && page("entries/index.html").contains("Piveau")
    );
    assert!(page("join/index.html").contains("mailto:digital@uelzen.example"));
    assert!(page("tasks/gis.atom").contains("Masterportal"));
    for (path, text) in &files {
        assert!(
            !text.contains(node.home.to_str().unwrap()) && !text.contains("127.0.0.1"),
            "{path:?}"
        );
        assert!(!path.to_str().unwrap().contains(".php"), "{path:?}");
        assert_eq!(
            site.join(path).metadata().unwrap().permissions().mode() & 0o777,
            0o644
        );
    }

    // Being alone is no fault, also after a month.
    town.nodes.push(node);
    town.advance_days(40);
    town.nodes[0].start();
    wait_for("the renewed catalog", || {
        town.nodes[0].line("status").code == 0
    });
    town.nodes[0].line("sync").ok();
}

#[test]
fn export_removes_what_is_gone_and_status_asks_for_it() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let site = town.folder().join("site");
    write_asset(node, 4, 100);
    node.publish_service("bus", "Rufbus von Frau Muster");
    node.publish();
    fs::create_dir_all(site.join("entries")).unwrap();
    fs::write(site.join("index.html"), "foreign").unwrap();
    node.run(&["export", "site", site.to_str().unwrap(), "--json"])
        .fails(5, "exists");
    fs::rename(site.join("index.html"), site.join("entries/foreign.html")).unwrap();
    let running = fs::File::open(site.join(".exported")).unwrap();
    running.lock().unwrap();
    assert_ne!(
        node.run(&["export", "site", site.to_str().unwrap()]).code,
        0
    );
    running.unlock().unwrap();
    let mentions =
        |files: &BTreeMap<_, String>, text| files.values().any(|content| content.contains(text));
    assert!(mentions(&export(node, &site), "Frau Muster"));
    assert!(!is_outdated(node));

    node.withdraw("bus", "personal-data");
    assert!(is_outdated(node));
    let files = export(node, &site);
    assert!(!mentions(&files, "Frau Muster") && !is_outdated(node));
    assert!(!site.join("entries/uelzen/bus").exists() && !mentions(&files, "uelzen/bus/"));
    assert!(files.contains_key(Path::new("entries/uelzen/kuubu/files.zip")));

    node.line("recall kuubu --all --reason Lücke --yes").ok();
    assert!(is_outdated(node));
    let files = export(node, &site);
    assert!(mentions(&files, "Lücke") && !is_outdated(node));
    assert!(!files.contains_key(Path::new("entries/uelzen/kuubu/files.zip")));
    assert_eq!(files[Path::new("entries/foreign.html")], "foreign");
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn site_offers_the_free_files_of_a_county_that_is_off() {
    let mut town = Town::founded(3);
    town.nodes
        .iter()
        .for_each(|node| node.set("assets.keep_copies", "false"));
    town.nodes[1].set("web.offer_files", "true");
    town.nodes[0].variables.extend(
        [
            ("PUBLIC", "https://uelzen.example/katalog/"),
            ("PUBLIC_LISTEN", &format!("127.0.0.1:{}", free_port())),
            ("LEGAL_NOTICE", "https://uelzen.example/impressum"),
            ("PRIVACY_STATEMENT", "https://uelzen.example/datenschutz"),
        ]
        .map(|(name, value)| (format!("KREISNETZ_WEB__{name}"), value.to_owned())),
    );
    town.nodes.iter_mut().for_each(Node::start);
    town.nodes.iter().for_each(Node::wait_ready);
    let site = town.folder().canonicalize().unwrap().join("site");
    let [uelzen, offering, other] = &mut town.nodes[..] else {
        unreachable!()
    };
    write_asset(uelzen, 4, 100);
    for name in ["seite.html", "bild.svg", "a.php.txt"] {
        fs::write(
            uelzen.home.join("drafts/kuubu/daten").join(name),
            "<script>",
        )
        .unwrap();
    }
    uelzen.write_draft(
        "eigen",
        &DRAFT
            .replace("CC0-1.0", "proprietär")
            .replace("title = \"kuubu", "title = \"Eigen"),
    );
    fs::create_dir_all(uelzen.home.join("drafts/eigen/daten")).unwrap();
    fs::write(
        uelzen.home.join("drafts/eigen/daten/programm.php"),
        "unfrei",
    )
    .unwrap();
    uelzen.publish();
    wait_known(&[offering, other]);
    // What the staff have downloaded must not show.
    let downloads = site.with_file_name("downloads");
    for (node, reference) in [(&*offering, "uelzen/eigen"), (&*other, "uelzen/kuubu")] {
        node.run(&[
            "download",
            reference,
            "--to",
            downloads.join(node.slug).to_str().unwrap(),
        ])
        .ok();
    }
    let one = Path::new("entries/uelzen/kuubu/files/daten/eins.txt");
    wait_for("the files in advance", || {
        export(offering, &site).contains_key(one)
    });
    uelzen.stop();

    let files = export(offering, &site);
    assert_self_contained(&site, &files);
    assert_eq!(files[one], "1");
    let scripts = files
        .iter()
        .filter(|(_, content)| content.contains("<script>"));
    let extensions: Vec<_> = scripts
        .map(|(path, _)| path.to_str().unwrap().split_once('.').unwrap().1)
        .collect();
    assert_eq!(extensions, ["txt", "zip"]);
    assert!(!files.values().any(|content| content.contains("unfrei")));

    let files = export(other, &site);
    assert!(!files.contains_key(one));
    let page = &files[Path::new("entries/uelzen/kuubu/index.html")];
    assert!(
        page.contains("https://uelzen.example/katalog/entries/uelzen/kuubu#files"),
        "{page}"
    );
}

fn serve(mut command: Command, port: u16) -> Running {
    let server = Running(
        command
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .unwrap(),
    );
    wait_for("the web server", || {
        TcpStream::connect(("127.0.0.1", port)).is_ok()
    });
    server
}

#[test]
#[ignore = "needs Python"]
fn sync_names_the_catalogs_that_a_site_omits() {
    let mut town = Town::started(2);
    town.nodes[0].publish_service("bus", "Rufbus");
    town.nodes[1].publish_service("laden", "Dorfladen");
    town.nodes[0].wait_title("luechow-dannenberg/laden", "Dorfladen");
    let site = town.folder().join("www");
    export(&town.nodes[0], &site);

    let port = free_port();
    let mut server = Command::new(python());
    server
        .args([
            "-m",
            "http.server",
            "--bind",
            "127.0.0.1",
            &port.to_string(),
        ])
        .current_dir(town.folder());
    let _server = serve(server, port);
    let reader = town.visitor("reader");
    let saver = town.visitor("saver");
    for visitor in [&reader, &saver] {
        visitor
            .line(&format!("connect http://127.0.0.1:{port}/www/"))
            .ok();
    }
    crate::releases::release(&town.nodes[1], "1.0").ok();
    let invitation = crate::connecting::invitation(&town.nodes[1]);
    saver.run(&["connect", &invitation]).ok();
    crate::software::download(&saver, "luechow-dannenberg/leitfaden");
    saver.set("network.site", &format!("http://127.0.0.1:{port}/www/"));

    town.nodes[0]
        .line("trust luechow-dannenberg/laden --block --yes")
        .ok();
    export(&town.nodes[0], &site);
    for node in &mut town.nodes {
        node.stop();
    }
    let synced = reader.line("sync");
    assert!(
        synced.stderr.contains("delivered them: luechow-dannenberg"),
        "{synced:?}"
    );
    assert_eq!(synced.code, 0);

    // A recall of the saved files could be in the omitted catalog.
    let synced = saver.line("sync");
    assert_eq!(synced.code, 3, "{synced:?}");
}

#[test]
#[ignore = "needs Python, nginx and wget"]
fn any_web_server_serves_a_site_that_others_can_connect_to() {
    let town = Town::unfounded(0);
    let node = lone_county(&town);
    let root = town.folder().join("www");
    let site = root.join("a/katalog");
    export(&node, &site);
    let ports = [free_port(), free_port()];
    let mut simple = Command::new(python());
    simple
        .args([
            "-m",
            "http.server",
            "--bind",
            "127.0.0.1",
            &ports[0].to_string(),
        ])
        .current_dir(&root);
    let buffers = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"]
        .map(|name| format!("{name}_temp_path {name};"));
    let config = format!(
        "daemon off; master_process off; pid nginx.pid; events {{}} http {{ access_log off; {} \
         server {{ listen 127.0.0.1:{}; root www; \
         rewrite ^/alt/(.*)$ /a/katalog/$1 permanent; \
         location = /kurz {{ return 302 /a/katalog/; }} }} }}",
        buffers.concat(),
        ports[1],
    );
    fs::write(town.folder().join("nginx.conf"), config).unwrap();
    let mut nginx = Command::new("nginx");
    nginx
        .args(["-e", "stderr", "-c", "nginx.conf", "-p"])
        .arg(town.folder());
    let _servers = [serve(simple, ports[0]), serve(nginx, ports[1])];
    let urls = ports.map(|port| format!("http://127.0.0.1:{port}/a/katalog/"));
    for url in &urls {
        let mut wget = Command::new("wget");
        wget.args([
            "--recursive",
            "--level=inf",
            "--no-parent",
            "--no-proxy",
            "--no-verbose",
            "-e",
            "robots=off",
            url,
        ]);
        let crawled = wget.current_dir(town.folder()).output().unwrap();
        let log = String::from_utf8_lossy(&crawled.stderr);
        assert!(
            crawled.status.success() && log.contains("catalogs.bin"),
            "{log}"
        );
    }

    let reader = town.visitor("reader");
    let bundle = site.join("catalogs.bin");
    let intact = fs::read(&bundle).unwrap();
    for position in [40, intact.len() / 2, intact.len() - 1] {
        let mut changed = intact.clone();
        changed[position] ^= 1;
        fs::write(&bundle, changed).unwrap();
        reader
            .run(&["connect", &urls[0], "--json"])
            .fails(20, "hash_mismatch");
        assert!(!reader.home.exists());
    }
    fs::write(&bundle, intact).unwrap();
    let short = urls[1].replace("a/katalog/", "kurz");
    town.visitor("guest").run(&["connect", &short]).ok();
    let moved = urls[1].replace("a/katalog", "alt");
    let connected = reader.run(&["connect", &format!("{moved}index.html")]).ok();
    assert!(
        connected.stderr.contains("was signed on 20"),
        "{connected:?}"
    );
    assert!(
        connected.stdout.contains("Check digits"),
        "{}",
        connected.stdout
    );
    assert_eq!(reader.search("tevis").len(), 1);

    node.publish_service("bus", "Rufbus");
    export(&node, &site);
    let synced = reader.line("sync --json").ok().json();
    assert_eq!(
        (&synced["data"]["updated"], &synced["warnings"][0]["slug"]),
        (&1.into(), &"from_site".into())
    );
    assert_eq!(reader.title("uelzen/bus").unwrap(), "Rufbus");

    // No node has the files, but the site has.
    write_asset(&node, 4, 100);
    node.publish();
    export(&node, &site);
    reader.line("sync").ok();
    let page = "entries/uelzen/kuubu/index.html";
    let refused = reader.line("download uelzen/kuubu");
    assert!(refused.stderr.contains(&(moved + page)), "{refused:?}");
    let page = fs::read_to_string(site.join(page)).unwrap();
    assert!(page.contains("kuubu/files.zip"));

    fs::remove_file(&bundle).unwrap();
    let refused = reader.line("sync");
    assert!(refused.stderr.contains("status 404"), "{refused:?}");

    let other = Town::founded(1);
    other.nodes[0].publish_service("bus", "Fremder Rufbus");
    export(&other.nodes[0], &site);
    assert_ne!(reader.line("sync").code, 0);
}

#[test]
fn export_uses_the_settings_that_it_checked() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    node.publish_service("bus", "Rufbus");
    let url = "https://uelzen.example/impressum";
    node.set("web.legal_notice", url);

    let files = export(node, &town.folder().join("site"));
    assert!(files[Path::new("index.html")].contains(url));
}

#[test]
fn unchanged_files_keep_their_time() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    let site = town.folder().join("site");
    node.publish_service("bus", "Rufbus");
    let before = export(node, &site);
    for path in before.keys() {
        let file = fs::File::open(site.join(path)).unwrap();
        file.set_modified(UNIX_EPOCH).unwrap();
    }

    node.publish_service("bus", "Rufbux");
    let mut after = export(node, &site);
    after.remove(Path::new(".exported"));
    for (path, content) in &after {
        let modified = site.join(path).metadata().unwrap().modified().unwrap();
        assert_eq!(
            modified == UNIX_EPOCH,
            before.get(path) == Some(content),
            "{path:?}"
        );
    }
    assert!(after[Path::new("entries/uelzen/bus/index.html")].contains("Rufbux"));
}

#[test]
fn feed_links_to_the_public_address() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    node.publish_service("bus", "Rufbus");
    for key in ["web.legal_notice", "web.privacy_statement", "web.public"] {
        node.set(key, "https://kreis.example/katalog/");
    }

    let site = town.folder().canonicalize().unwrap().join("site");
    let files = export(node, &site);
    assert_self_contained(&site, &files);
    let feed = &files[Path::new("entries.atom")];
    let link = r#"href="https://kreis.example/katalog/entries/uelzen/bus""#;
    assert!(feed.contains(link), "{feed}");
}

fn is_outdated(node: &Node) -> bool {
    node.failing_checks().contains(&"site_outdated".to_owned())
}

#[test]
fn each_exported_folder_is_checked_until_it_is_forgotten() {
    let town = Town::started(1);
    let node = &town.nodes[0];
    let [site, trial] = ["www", "probe"].map(|name| town.folder().join(name));
    node.publish_service("bus", "Rufbus");
    export(node, &site);

    node.withdraw("bus", "personal-data");
    export(node, &trial);
    assert!(is_outdated(node));
    let status = node.line("status").stdout;
    assert!(
        status.contains("/www") && !status.contains("/probe"),
        "{status}"
    );

    fs::remove_dir_all(&site).unwrap();
    assert!(is_outdated(node), "a copy may have been uploaded");
    let forget = format!("export site {}/ --forget", site.display());
    node.line(&forget).ok();
    assert!(!is_outdated(node));
    assert_ne!(node.line(&forget).code, 0);
}

#[test]
fn plain_withdrawal_outdates_a_site_after_two_days() {
    let mut town = Town::founded(1);
    let site = town.folder().join("www");
    town.nodes[0].publish_service("bus", "Rufbus");
    export(&town.nodes[0], &site);

    town.advance_days(5);
    town.nodes[0].withdraw("bus", "mistake");
    town.advance_days(1);
    town.nodes[0].publish_service("taxi", "Sammeltaxi");
    assert!(!is_outdated(&town.nodes[0]));

    town.advance_days(1);
    assert!(is_outdated(&town.nodes[0]));
    export(&town.nodes[0], &site);
    assert!(!is_outdated(&town.nodes[0]));
}

#[test]
fn mistyped_folder_does_not_forget_the_site_of_an_earlier_release() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    let record = node.home.join("site.txt");
    fs::write(&record, "").unwrap();

    assert_ne!(node.line("export site vertippt --forget").code, 0);
    assert!(record.exists());
    node.line("export site --forget").ok();
    assert!(!record.exists());
}

#[test]
fn site_lists_its_questions_and_keeps_the_name_of_a_package() {
    let town = Town::founded(1);
    let node = &town.nodes[0];
    node.write_draft(
        "frage",
        "kind = 'request'\ntitle = 'Wer hilft?'\ntasks = ['rufbus']",
    );
    node.publish();
    crate::software::sh(town.folder(), "echo x > a; tar czf app-1.0.0.tar.gz a");
    let line = "publish app-1.0.0.tar.gz --title Wattkarte --summary Programm --licence MIT --yes";
    crate::software::run(node, town.folder(), line).ok();

    let files = export(node, &town.folder().join("www"));
    let questions = &files[Path::new("questions/index.html")];
    assert!(questions.contains("Wer hilft?") && !questions.contains("Wattkarte"));
    let package = Path::new("entries/uelzen/wattkarte/files/app-1.0.0.tar.gz");
    assert!(files.contains_key(package), "{:?}", files.keys());
}

#[test]
fn adoption_stands_in_full_on_the_page_of_what_it_adopts() {
    let town = Town::started(2);
    let [uelzen, other] = &town.nodes[..] else {
        unreachable!()
    };
    write_asset(uelzen, 4, 100);
    uelzen.publish();
    wait_known(&[other]);
    let note = format!("{} Der letzte Satz.", "Es läuft gut. ".repeat(100));
    let adopt = ["adopt", "uelzen/kuubu", "--stage=operation", "-y", "--note"];
    other.run(&[&adopt[..], &[&note]].concat()).ok();

    let site = town.folder().canonicalize().unwrap().join("www");
    let files = export(other, &site);
    assert_self_contained(&site, &files);
    assert!(files[Path::new("entries/uelzen/kuubu/index.html")].contains("Der letzte Satz."));
    let has_own_page = |files: &BTreeMap<PathBuf, String>| {
        let mut own = files
            .iter()
            .filter(|(path, _)| path.starts_with(Path::new("entries").join(other.slug)));
        own.any(|(_, text)| text.contains("Der letzte Satz."))
    };
    assert!(!has_own_page(&files));

    uelzen.line("withdraw kuubu --reason mistake -y").ok();
    wait_for("the adoption's own page", || {
        has_own_page(&export(other, &site))
    });
}
