//! Joining from a machine that never runs a node, as docs/manual.md describes it.

use std::fs;
use std::process::Stdio;

use crate::connecting::invitation;
use crate::recipes::Recipe;
use crate::terminal::Terminal;
use crate::town::{CommandOutput, Node, Town, wait_for};

/// Extracts the argument of `vouch` from the e-mail.
fn vouch_argument(mail: &str) -> &str {
    let (_, command) = mail.split_once("kreisnetz vouch '").unwrap();
    command.split_once('\'').unwrap().0
}

fn vouch(members: &[Node], mail: &str) {
    let argument = vouch_argument(mail);
    let truncated = &argument[..argument.len() - 2];
    let refused = members[0].run(&["vouch", truncated, "--yes", "--json"]);
    assert_eq!(refused.json()["error"]["slug"], "import_invalid");
    for member in members {
        member.run(&["vouch", argument, "--yes"]).ok();
    }
    for member in members {
        member.wait("status", |status| status["members"]["admitted"] == 4);
    }
}

#[test]
fn new_county_can_join_without_a_server() {
    let mut town = Town::started(3);
    for node in &town.nodes {
        node.publish();
    }
    // The newcomer may complete its sync with either of the nodes that keep running.
    for node in &town.nodes[..2] {
        for county in &town.nodes {
            let profile = format!("{}/county", county.slug);
            wait_for("the profile", || node.title(&profile).is_some());
        }
    }
    let invitation = invitation(&town.nodes[0]);
    // Coesfeld learns about the newcomer only from the e-mail.
    town.nodes[2].stop();
    let outside = Town::unfounded(4);
    let newcomer = &outside.nodes[3];
    let unconnected = newcomer.line("init");
    assert!(
        unconnected.stderr.contains("init INVITATION"),
        "{unconnected:?}"
    );

    let mut results = Vec::new();
    let recipe = Recipe::load("docs/manual.md", "Joining a network");
    recipe.replace("INVITATION", &invitation).run(|_, words| {
        let arguments = words[1..].iter().map(String::as_str);
        let arguments: Vec<_> = arguments.chain(["--yes", "--json"]).collect();
        results.push(init(newcomer, &arguments).ok().json());
    });
    let [result] = &results[..] else {
        panic!("joining takes one command");
    };
    let members = result["data"]["application"]["members"].as_array().unwrap();
    let notified: Vec<_> = members
        .iter()
        .map(|member| member["notified"] == true)
        .collect();
    assert_eq!(notified, [false, true, true], "{result}");

    let digits = result["data"]["check_digits"].as_str().unwrap();
    let mail = fs::read_to_string(newcomer.home.join("buergschaft.txt")).unwrap();
    assert!(
        mail.contains(digits) && mail.contains("digital@coesfeld.example"),
        "{mail}"
    );
    wait_for("the request", || {
        let inbox = town.nodes[0].line("inbox --json").ok().json();
        let item = &inbox["data"]["items"][0];
        item["what"] == "vouch_request" && item["check_digits"] == digits
    });
    town.nodes[2].start();
    town.nodes[2].wait_ready();
    town.nodes.rotate_right(1);
    vouch(&town.nodes, &mail);

    // Without a timeout, the command gives up if its peers are slow.
    newcomer.line("sync --timeout 400s").ok();
    for member in &town.nodes {
        member.wait_title("loerrach/county", "Landkreis Lörrach");
    }
    let inbox = town.nodes[1].data("inbox");
    assert_eq!(inbox["unread"], 0);
    assert!(newcomer.title("uelzen/county").is_some());
}

/// Runs `init` with flags in place of the answers.
fn init(node: &Node, more: &[&str]) -> CommandOutput {
    let sheet = node.sheet();
    let words = [
        "init",
        "--county",
        node.slug,
        "--contact=it@kreis.example",
        "--sheet",
        &sheet,
    ];
    node.run(&[&words, more].concat())
}

/// Returns the lines that have check digits, up to the e-mail.
fn digit_rows(output: CommandOutput) -> Vec<String> {
    let digits = regex::Regex::new("[0-9]{4}( [0-9]{4}){7}").unwrap();
    let text = output.ok().stdout;
    let lines = text.lines().take_while(|line| !line.starts_with("An:"));
    lines
        .filter(|line| digits.is_match(line))
        .map(str::to_owned)
        .collect()
}

#[test]
fn newcomer_and_voucher_see_the_same_rows() {
    let town = Town::started(1);
    let uelzen = &town.nodes[0];
    let celle = town.visitor("celle");

    for language in ["--lang=en", "--lang=de"] {
        let mut rows = digit_rows(init(&celle, &[&invitation(uelzen), language]));
        assert_eq!(rows.len(), 3, "{rows:?}");
        // The charter's digits also come before the keys, when a forged invitation has cost nothing.
        let early = rows.remove(0);
        let (_, digits) = early.split_once(": ").unwrap();
        assert!(rows[1].ends_with(digits), "{early}: {rows:?}");
        assert_eq!(digit_rows(celle.run(&["trust", "self", language])), rows);

        let mail = fs::read_to_string(celle.home.join("buergschaft.txt")).unwrap();
        let plan = uelzen.run(&["vouch", vouch_argument(&mail), "--dry-run", language]);
        assert_eq!(digit_rows(plan), rows);
    }
}

fn assert_next(output: CommandOutput, command: &str) {
    let text = output.ok().stdout;
    let (_, next) = text.split_once("Next: kreisnetz ").unwrap();
    let (next, rest) = next.split_once('\n').unwrap();
    assert!(next.ends_with(command) && !next.contains('·'), "{text}");
    assert!(rest.is_empty() || rest.contains("recovery sheet"), "{text}");
}

#[test]
fn init_ends_with_one_next_command() {
    let town = Town::started(1);
    let founder = town.visitor("stade");
    assert_next(init(&founder, &["--found", "--yes"]), "publish konzept.pdf");

    let celle = town.visitor("celle");
    celle.run(&["connect", &invitation(&town.nodes[0])]).ok();
    assert_next(init(&celle, &[]), "init --yes");
    assert_eq!(celle.title("celle/county"), None);
    assert_next(celle.line("init --yes"), "status");
    assert_eq!(celle.title("celle/county").unwrap(), "Landkreis Celle");
    assert_next(celle.line("init"), "status");
}

#[test]
fn founder_answers_with_enter_and_gets_an_invitation() {
    let town = Town::unfounded(0);
    let stade = town.visitor("stade");
    let host = format!("localhost:{}", stade.port);
    // Enter takes the starter content, but neither signs nor discards it.
    let answers = format!("Stade\nit@stade.example\n{host}\n\n\n\ny\n");
    let founded = stade
        .converse(&["init", "--found", "--sheet", &stade.sheet()], &answers)
        .ok();

    assert!(founded.stdout.contains(&invitation(&stade)), "{founded:?}");
    assert!(founded.stderr.contains("from public lists"), "{founded:?}");
    assert_eq!(stade.title("stade/county").unwrap(), "Landkreis Stade");
    for word in ["12D3", "revision", "signature", " head"] {
        assert!(!founded.stderr.contains(word), "{founded:?}");
    }
}

#[test]
fn founder_who_declined_resumes_with_the_starter_content() {
    let town = Town::unfounded(0);
    let stade = town.visitor("stade");
    let init = ["init", "--found", "--sheet", &stade.sheet()];
    let declined = stade.converse(&init, "Stade\nit@stade.example\n\n\n\nn\n");
    assert!(declined.stdout.contains(" init --found\n"), "{declined:?}");

    let resumed = stade.converse(&init[..2], "\ny\n").ok();
    assert!(resumed.stderr.contains("from public lists"), "{resumed:?}");
}

#[test]
fn unwritable_sheet_is_refused_before_any_question() {
    let town = Town::unfounded(0);
    let words = ["init", "--found", "--sheet", "/no/such/folder/blatt.html"];
    let refused = town.visitor("stade").converse(&words, "");
    assert!(refused.stderr.starts_with("error: "), "{refused:?}");
    assert!(refused.stderr.contains("/no/such/folder"), "{refused:?}");
}

#[test]
fn setting_from_before_init_is_kept() {
    let town = Town::unfounded(0);
    let stade = town.visitor("stade");
    let proxy = "http://proxy.intern:3128";
    stade.set("proxy.url", proxy);
    init(&stade, &["--found"]).ok();
    let later = stade.line("config set backup.keep 9").ok();
    assert!(later.stdout.contains("restart"), "{later:?}");
    assert_eq!(stade.line("config get proxy.url").ok().stdout.trim(), proxy);
}

#[test]
fn doctor_tests_an_invitation_before_init() {
    let town = Town::started(1);
    let celle = town.visitor("celle");
    let words = [
        "doctor",
        "--pre",
        &invitation(&town.nodes[0]),
        "--proxy",
        "none",
    ];
    let checked = celle.run(&words).ok().stdout;
    assert!(
        checked.contains(&town.nodes[0].port.to_string()),
        "{checked}"
    );
}

#[test]
fn init_stores_nothing_until_the_network_answers() {
    let mut town = Town::started(1);
    let invitation = invitation(&town.nodes[0]);
    let celle = town.visitor("celle");
    init(&celle, &[&invitation, "--dry-run"]).ok();
    town.nodes[0].stop();
    let refused = init(&celle, &[&invitation, "--json"]).fails(32, "timeout");
    assert!(
        refused.to_string().contains("config set proxy.url"),
        "{refused}"
    );
    assert!(!celle.home.exists() && !fs::exists(celle.sheet()).unwrap());

    town.nodes[0].start();
    town.nodes[0].wait_ready();
    let join = || init(&celle, &[&invitation, "--json"]).ok().json();
    let first = join();
    assert_eq!(join()["data"]["publisher"], first["data"]["publisher"]);
}

#[test]
fn damaged_invitation_is_refused_before_any_question() {
    let town = Town::unfounded(0);
    let refused = town
        .visitor("celle")
        .converse(&["init", "kreisnetz:/ip4/127.0.0.1/tcp/1,ab"], "");
    assert!(
        refused.stderr.starts_with("error: the invitation"),
        "{refused:?}"
    );
}

#[test]
fn joining_can_be_repeated_after_ctrl_c() {
    let town = Town::started(1);
    let invitation = invitation(&town.nodes[0]);
    let celle = town.visitor("celle");
    let command = celle.command(&[
        "init",
        &invitation,
        "--county=celle",
        "--contact=it@kreis.example",
    ]);
    let (mut terminal, mut child) = Terminal::spawn(&command, Stdio::null(), Stdio::null());
    terminal.read_until("Written down?");
    terminal.send_ctrl_c();
    assert!(!child.wait().unwrap().success());

    init(&celle, &[&invitation]).ok();
}

#[test]
fn invited_member_is_sent_to_recover() {
    let town = Town::started(1);
    let new_machine = Node::new("uelzen", town.folder().join("new"));
    let refused = init(&new_machine, &[&invitation(&town.nodes[0]), "--json"]);
    let refused = refused.fails(5, "already_initialised");
    assert!(
        refused.to_string().contains("kreisnetz recover"),
        "{refused}"
    );
}

#[test]
fn refused_init_keeps_the_charter() {
    let town = Town::unfounded(0);
    let [uelzen, celle] = ["uelzen", "celle"].map(|county| town.visitor(county));
    init(&uelzen, &["--found"]).ok();
    let founded = digit_rows(init(&celle, &["--found"]));
    let bundle = town.folder().join("all.bundle").display().to_string();
    uelzen.publish_service("bus", "Rufbus");
    uelzen.run(&["export", "bundle", "-o", &bundle]).ok();

    let refused = celle.run(&["init", &bundle, "--county=stade", "--yes", "--json"]);
    refused.fails(5, "already_initialised");
    assert_eq!(digit_rows(celle.line("trust self")), founded);

    celle.run(&["init", &bundle, "--yes"]).ok();
    assert_eq!(celle.title("uelzen/bus").unwrap(), "Rufbus");
}
