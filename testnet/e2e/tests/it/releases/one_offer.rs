//! For random histories, every command and page that names an offer names the same one.

use rand_chacha::ChaCha8Rng;
use rand_chacha::rand_core::{Rng, SeedableRng};

use super::*;

const STEPS: usize = 14;

/// A maker with a public page, and a user with staff pages.
struct Stage {
    town: Town,
    public: u16,
    staff: u16,
    /// The versions so far. Each is also the text of its release.
    versions: Vec<String>,
    /// What the maker's last preview has named.
    previewed: Option<String>,
    played: Vec<String>,
}

impl Stage {
    fn new() -> Self {
        let mut town = Town::founded(2);
        let [public, staff] = [free_port(), free_port()];
        for (key, value) in [
            ("web.public", "https://uelzen.example/"),
            ("web.public_listen", &format!("127.0.0.1:{public}")),
            ("web.legal_notice", "https://uelzen.example/impressum"),
            ("web.privacy_statement", "https://uelzen.example/daten"),
        ] {
            town.nodes[0].set(key, value);
        }
        town.nodes[1].set("web.enabled", "true");
        town.nodes[1].set("web.listen", &format!("127.0.0.1:{staff}"));
        start(&mut town.nodes);

        let mut stage = Self {
            town,
            public,
            staff,
            versions: Vec::new(),
            previewed: None,
            played: Vec::new(),
        };
        stage.publish("5.0".to_owned());
        stage
    }

    fn publish(&mut self, version: String) {
        let flags = format!("--version {version} --json");
        let output = share(&self.town.nodes[0], &version, &flags).ok();
        self.note(&format!("publish {version}"), &output);
        self.versions.push(version);
    }

    /// Runs a command of the maker. Many are impossible in a given state, and change nothing.
    fn sign(&mut self, line: &str) {
        let output = run_line(&self.town.nodes[0], &format!("{line} --json"));
        self.note(line, &output);
    }

    fn note(&mut self, line: &str, output: &CommandOutput) {
        self.played.push(line.to_owned());
        if output.code == 0
            && let Some(offer) = output.json()["data"]["offers"].get(0)
        {
            self.previewed = offer["after"]["version"].as_str().map(str::to_owned);
        }
        settle(&self.town);
    }

    fn play(&mut self, random: &mut ChaCha8Rng) {
        let step = self.played.len();
        let mut below = |limit: usize| random.next_u32() as usize % limit;
        let known = format!("leitfaden@{}", self.versions[below(self.versions.len())]);
        let last = format!("leitfaden@{}", self.versions.last().unwrap());
        let either = [&known, &last][below(2)];
        match below(12) {
            0 | 1 => self.publish(format!("5.{step}")),
            2 => self.publish(format!("4.{step}")),
            3 => self.publish(format!("6.{step}-rc1")),
            4 => self.sign(&format!("edit {known} --latest")),
            5 | 6 => self.sign(&format!("recall {either} --reason Fehler{step}")),
            7 | 8 => self.sign("recall leitfaden --all-clear Fehlalarm"),
            9 => self.sign(&format!("withdraw {either} --reason mistake")),
            10 => self.sign(&format!("withdraw {either} --reason legal")),
            _ => {
                self.played.push("resolve".to_owned());
                run_line(&self.town.nodes[1], "resolve uelzen/leitfaden --keep");
            }
        }
    }

    #[track_caller]
    fn agree(&self, who: &str, answer: Option<&str>, expected: Option<&str>) {
        assert_eq!(answer, expected, "{who}, after {:?}", self.played);
    }

    /// Returns the text behind the page's link to the file. A link must not lead to a refusal.
    fn linked_text(&self, port: u16) -> Option<String> {
        let file = format!("/entries/{GUIDE}/files/leitfaden.txt");
        let is_linked = get(port, &format!("/entries/{GUIDE}"), &[])
            .2
            .contains(&file);
        let (status, _, text) = get(port, &file, &[]);
        assert_eq!(is_linked, status == 200, "a page, after {:?}", self.played);
        is_linked.then_some(text)
    }

    fn check(&self) {
        let offer = self.previewed.as_deref();
        for node in &self.town.nodes {
            let shown = shown(node);
            let mut releases = shown["releases"].as_array().unwrap().iter();
            let listed = releases.find(|release| release["state"] == "offered");
            let version = listed.and_then(|release| release["version"].as_str());
            self.agree("show", version, offer);
        }
        self.agree(
            "the public page",
            self.linked_text(self.public).as_deref(),
            offer,
        );

        let user = &self.town.nodes[1];
        let inbox = data(user, "inbox");
        let warnings = inbox["items"].as_array().unwrap().iter();
        let warnings: Vec<_> = warnings.filter_map(|item| item.get("unresolved")).collect();
        let mut warned = warnings
            .iter()
            .flat_map(|open| open["releases"].as_array().unwrap());
        let is_warned = warned.any(|release| release["version"].as_str() == offer);
        let offer = if is_warned { None } else { offer };
        for warning in warnings {
            self.agree("a warning", warning["offered"]["version"].as_str(), offer);
        }
        self.agree(
            "the staff page",
            self.linked_text(self.staff).as_deref(),
            offer,
        );

        let adopted = user.line("adopt uelzen/leitfaden --dry-run --json").json();
        self.agree("adopt", adopted["data"]["version"].as_str(), offer);

        let folder = tempfile::tempdir().unwrap();
        let output = user.run(&["download", GUIDE, "--to", folder.path().to_str().unwrap()]);
        let saved = fs::read_to_string(folder.path().join("leitfaden.txt")).ok();
        self.agree("download", saved.as_deref(), offer);
        assert_eq!(output.code == 0, saved.is_some(), "{output:?}");
        assert!(
            saved.is_some() || output.stderr.contains(GUIDE),
            "{output:?}"
        );
    }
}

fn play(seed: u64) {
    let mut random = ChaCha8Rng::seed_from_u64(seed);
    let mut stage = Stage::new();
    for _ in 0..STEPS {
        stage.check();
        stage.play(&mut random);
    }
    stage.check();
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn all_outputs_name_the_same_offer() {
    for seed in 0..6 {
        play(seed);
    }
}
