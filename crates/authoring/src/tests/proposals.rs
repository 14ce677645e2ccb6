//! Proposals, from the saved form to the signed entry.

use crate::desk::{Action, Desk, Edit, LogEvent, Preview, Proposal, State, User, Values, field_of};
use kreisnetz_home::config::Config;
use kreisnetz_query::{Context, HomeView, QueryView};
use tokio::runtime::Runtime;

use super::*;
use crate::proposals::{ProposalDesk, Proposals, ReceivedFile};

const GUIDE: &[(&str, &str)] = &[
    ("title.de", "Termine"),
    ("summary.de", "Termine der Zulassungsstelle selbst buchen."),
    (
        "description.de",
        "Die Wartezeit sank von vierzig auf zwölf Minuten, seit die Zulassungsstelle ihre Termine \
         im Internet vergibt. Der Leitfaden beschreibt die Umstellung Schritt für Schritt.",
    ),
    ("topics[0]", "mobility"),
    ("type", "guide"),
    ("state", "operation"),
    ("licence", "CC0-1.0"),
    ("version", "1.0"),
    ("operating_models[0]", "saas"),
    ("privacy", "none"),
    ("maintenance.type", "internal"),
    ("files[0].path", "leitfaden.pdf"),
    ("files[0].role", "main"),
];

/// A test county that is edited through the web interface.
pub(super) struct Office {
    pub(super) node: TestNode,
    proposals: Proposals,
    pub(super) runtime: Runtime,
    four_eyes: bool,
}

pub(super) fn offices<const N: usize>(counties: [&str; N]) -> [Office; N] {
    network(counties).map(Office::new)
}

fn change(slug: &str) -> Action {
    Action::Change { slug: slug.into() }
}

fn new(kind: &str) -> Action {
    Action::New { kind: kind.into() }
}

/// Simulates a user who enters `changes` into the form of a proposal. Returns the posted form.
fn typed(shown: &Proposal, changes: &[(&str, &str)]) -> Edit {
    let mut values = shown.values.clone();
    values.extend(
        changes
            .iter()
            .map(|(name, value)| ((*name).into(), (*value).into())),
    );
    Edit {
        id: shown.summary.id.clone(),
        action: shown.summary.action.clone(),
        kind: shown.summary.kind.clone(),
        seen: shown.seen.clone(),
        fields: values.keys().map(|name| field_of(name).into()).collect(),
        values,
    }
}

/// Returns the names of the invalid form inputs.
fn errors(preview: &Preview) -> Vec<String> {
    let problems = preview.problems.iter();
    let errors = problems.filter(|problem| problem.level == kreisnetz_api::ProblemLevel::Error);
    let failure = preview.failure.iter().map(|(input, _)| input);
    let inputs = errors.map(|problem| &problem.key).chain(failure);
    inputs
        .map(|input| input.clone().unwrap_or_default())
        .collect()
}

#[track_caller]
fn assert_fails<T: std::fmt::Debug>(result: Result<T, Failure>, detail: &str) {
    assert_eq!(result.unwrap_err().context()["detail"], detail);
}

impl Office {
    pub(super) fn new(node: TestNode) -> Self {
        let office = Self {
            proposals: Proposals::new(node.home().root(), node.blobs.clone()),
            node,
            runtime: Runtime::new().unwrap(),
            four_eyes: false,
        };
        office.publish_drafts();
        office
    }

    fn home(&self) -> Home {
        self.node.home()
    }

    /// Runs `kreisnetz publish` on the folder of drafts.
    fn publish_drafts(&self) {
        self.runtime
            .block_on(self.node.authoring.publish(self.node.request()))
            .unwrap();
    }

    /// Returns the size of each published file of an entry.
    fn files(&self, slug: &str) -> Vec<String> {
        let files = self
            .node
            .authoring
            .sources
            .published_files(Some(&own_entry(&self.node, slug)));
        files
            .iter()
            .map(|file| format!("{} {}", file.path(), file.size()))
            .collect::<Vec<_>>()
    }

    fn send_to(&self, other: &Self) {
        self.runtime.block_on(self.node.replicate_to(&other.node));
    }

    /// Runs `work` as a web request by `user`. Users whose names begin with `chef` are approvers.
    fn request<T>(
        &self,
        user: &str,
        files: &[(&str, &str)],
        work: impl FnOnce(&dyn Desk) -> T,
    ) -> T {
        let mut uploads: Vec<ReceivedFile> = Vec::new();
        for (name, content) in files {
            let mut file = self.proposals.receive(name, &uploads).unwrap();
            file.write(content.as_bytes()).unwrap();
            uploads.push(file);
        }
        work(&ProposalDesk {
            proposals: &self.proposals,
            authoring: &self.node.authoring,
            context: &Context {
                catalogs: &QueryView::from_node(&self.node.store_view, clock().now()),
                home: &HomeView::new(&self.home(), &Config::default()),
                node: None,
            },
            runtime: self.runtime.handle().clone(),
            user: User {
                name: user.to_owned(),
                is_approver: user.to_lowercase().starts_with("chef"),
                four_eyes: self.four_eyes,
            },
            uploads: &uploads,
        })
    }

    pub(super) fn by<T>(&self, user: &str, work: impl FnOnce(&dyn Desk) -> T) -> T {
        self.request(user, &[], work)
    }

    /// Saves a new proposal as an approver, and returns its id and its preview.
    pub(super) fn propose(
        &self,
        action: &Action,
        values: &[(&str, &str)],
        files: &[(&str, &str)],
    ) -> (String, Preview) {
        self.request("chef", files, |desk| {
            let saved = desk.save(&typed(&desk.start(action).unwrap(), values));
            let id = saved.unwrap().summary.id;
            let preview = desk.preview(&id).unwrap();
            (id, preview)
        })
    }

    #[track_caller]
    pub(super) fn publish(
        &self,
        action: &Action,
        values: &[(&str, &str)],
        files: &[(&str, &str)],
    ) -> Preview {
        let (id, preview) = self.propose(action, values, files);
        assert!(preview.digest.is_some(), "{preview:#?}");
        let digest = preview.digest.as_deref().unwrap();
        self.by("chef", |desk| desk.approve(&id, digest)).unwrap();
        preview
    }

    fn publish_guide(&self) -> Preview {
        self.publish(&new("asset"), GUIDE, &[("leitfaden.pdf", "%PDF 1")])
    }

    fn values(&self, slug: &str) -> Values {
        self.by("chef", |desk| desk.start(&change(slug)))
            .unwrap()
            .values
    }

    /// Returns the software version that the county has privately recorded.
    fn version_in_use(&self) -> Option<String> {
        let view = self.node.authoring.sources.view();
        let (_, adoption) = view.derived.adoptions_by(view.own()).next().unwrap();
        view.derived.versions.of(adoption).name
    }
}

#[test]
fn entry_lifecycle_can_be_managed_through_proposals() {
    let [office] = offices(["uelzen"]);
    let (_, incomplete) = office.propose(&new("asset"), &GUIDE[1..], &[]);
    let mut inputs = errors(&incomplete);
    inputs.sort();
    assert_eq!(inputs, ["files[0].path", "title"]);
    let created = office.publish_guide();
    assert_eq!(created.changes[0].reference, "uelzen/termine");
    assert_eq!(office.files("termine"), ["leitfaden.pdf 6"]);

    let release = [
        ("version", "2.0"),
        ("files[1].path", "anhang.txt"),
        ("files[1].role", "documentation"),
    ];
    let released = office.publish(
        &change("termine"),
        &release,
        &[("anhang.txt", "Anhang"), ("leitfaden.pdf", "%PDF 1")],
    );
    let files = released.changes[0]
        .files
        .iter()
        .map(|file| (file.op, file.path.as_str()));
    assert_eq!(files.collect::<Vec<_>>(), [(Operation::Add, "anhang.txt")]);
    office.publish(&change("termine"), &[], &[("leitfaden.pdf", "%PDF 22")]);
    let removal = [("files[1].path", ""), ("files[1].role", "")];
    office.publish(&change("termine"), &removal, &[]);
    assert_eq!(office.files("termine"), ["leitfaden.pdf 7"]);

    let slug = || "termine".to_owned();
    let recall = Action::Recall { slug: slug() };
    let (_, named) = office.propose(&recall, &[("reason", "Fragen Sie Frau Schulze.")], &[]);
    assert_eq!(errors(&named), ["reason"]);
    let reason = [
        ("reason", "Die Fristen stimmen nicht."),
        ("versions", "1.0, 2.0"),
    ];
    let recalled = office.publish(&recall, &reason, &[]);
    assert_eq!(recalled.changes[0].values_after["versions"], "1.0\n2.0");
    let all_clear = [("all_clear", "Die Fristen stimmen doch.")];
    office.publish(&Action::AllClear { slug: slug() }, &all_clear, &[]);

    let (pending, _) = office.propose(&change("termine"), &[("version", "3.0")], &[]);
    office.publish(
        &Action::Withdraw { slug: slug() },
        &[("reason", "mistake")],
        &[],
    );

    office.by("chef", |desk| {
        assert_eq!(desk.load(&pending).unwrap().values["version"], "3.0");
        assert_eq!(desk.preview(&pending).unwrap().digest, None);
    });
    assert_eq!(
        office.publish_guide().changes[0].reference,
        "uelzen/termine"
    );
}

#[test]
fn confirm_action_changes_only_the_date() {
    let [mut office] = offices(["uelzen"]);
    office.publish_guide();
    office.node.authoring.sources.clock = Clock::fixed("2028-01-10T13:00:00Z").unwrap();
    let confirm = |slug: &str| office.publish(&Action::Confirm { slug: slug.into() }, &[], &[]);
    let entry = confirm("termine").changes.remove(0);
    assert_eq!(entry.values_before, entry.values_after);
    assert_eq!(
        own_entry(&office.node, "termine")
            .modified()
            .unwrap()
            .year(),
        2028
    );
    assert_eq!(confirm("county").changes.len(), 1);
    assert_eq!(office.values("county")["confirmed_on"], "2028-01-10");
}

#[test]
fn proposals_can_update_a_usage_record() {
    let [maker, user] = offices(["uelzen", "luechow-dannenberg"]);
    maker.publish_guide();
    maker.send_to(&user);
    let action = Action::Use {
        reference: "uelzen/termine".into(),
    };
    let interest = user.publish(&action, &[("stage", "interest")], &[]);
    assert!(!interest.changes[0].values_after.contains_key("version"));
    assert_eq!(user.version_in_use().unwrap(), "1.0");

    let operation = [
        ("stage", "operation"),
        ("operating_model", "saas"),
        (
            "experience.de",
            "Die Schulung war wichtiger als die Technik.",
        ),
        ("costs.yearly", "3.600,50"),
    ];
    user.publish(&action, &operation, &[]);
    let values = user.values("nachnutzung-termine");
    assert_eq!(values["costs.yearly"], "3600,50");
    assert_eq!(values["since"], "2026-11-23");

    maker.publish(
        &change("termine"),
        &[("version", "2.0")],
        &[("leitfaden.pdf", "%PDF 1")],
    );
    maker.send_to(&user);
    user.publish(&action, &[("effort_days", "12")], &[]);
    assert_eq!(user.version_in_use().unwrap(), "1.0");
    let seq = user.node.seq();
    user.publish(&action, &[("update", "true")], &[]);
    assert_eq!(
        (user.version_in_use().unwrap(), user.node.seq()),
        ("2.0".into(), seq)
    );

    let recall = Action::Recall {
        slug: "termine".into(),
    };
    maker.publish(&recall, &[("reason", "Die Fristen stimmen nicht.")], &[]);
    maker.send_to(&user);
    user.publish(
        &action,
        &[("stage", "ended"), ("ended_reason", "cost")],
        &[],
    );
    let (_, restart) = user.propose(&action, &[("stage", "interest")], &[]);
    assert_eq!(errors(&restart), ["despite_recall"]);
    user.publish(
        &action,
        &[("stage", "interest"), ("despite_recall", "true")],
        &[],
    );
}

#[test]
fn form_takes_the_product_from_the_mirror() {
    let [office] = offices(["uelzen"]);
    let action = use_of_mirror(&office);
    let typed = [("product.name", "Anderes"), ("stage", "operation")];
    office.publish(&action, &typed, &[]);
    assert_eq!(office.values("nutzung-wahlfix")["product.name"], "Wahlfix");
    let (_, again) = office.propose(&action, &typed, &[]);
    assert!(again.changes.is_empty(), "the use exists");

    office.publish(&change("nutzung-wahlfix"), &[("effort_days", "3")], &[]);
    assert_eq!(office.values("nutzung-wahlfix")["product.name"], "Wahlfix");
}

/// Publishes a mirror, and returns the action that adopts it.
pub(super) fn use_of_mirror(office: &Office) -> Action {
    office
        .runtime
        .block_on(products::publish_mirror(&office.node, "Wahlfix", "Nord AG"));
    Action::Use {
        reference: "uelzen/spiegel".into(),
    }
}

#[test]
fn endorsing_a_county_requires_its_check_digits() {
    let [founder, newcomer] = network_founded_by(1, ["uelzen", "celle"]).map(Office::new);
    newcomer.send_to(&founder);
    let (_, wrong) = founder.propose(
        &Action::Vouch,
        &[("county", "celle"), ("check_digits", "1")],
        &[],
    );
    assert_eq!(errors(&wrong), ["check_digits"]);
    let digits = newcomer
        .node
        .authoring
        .sources
        .view()
        .own()
        .check_digits()
        .to_string();
    let values = [("county", "celle"), ("check_digits", &digits)];
    let vouch = founder.publish(&Action::Vouch, &values, &[]);
    assert_eq!(vouch.changes[0].reference, "uelzen/vouch-03351");
}

#[test]
fn saving_a_closed_proposal_keeps_all_fields() {
    let [office] = offices(["uelzen"]);
    let (id, _) = office.propose(&new("asset"), GUIDE, &[]);
    let open = office.by("anna", |desk| desk.load(&id)).unwrap();
    office.by("chef", |desk| desk.discard(&id)).unwrap();
    let saved = office
        .by("anna", |desk| desk.save(&typed(&open, &[("version", "2")])))
        .unwrap();
    assert!(saved.was_closed);
    assert_eq!(
        [&saved.values["title.de"], &saved.values["version"]],
        ["Termine", "2"]
    );
}

#[test]
fn forms_accept_what_offices_type() {
    let [office] = offices(["uelzen"]);
    let action = use_of_mirror(&office);
    let use_of = |name: &str, value: &str| {
        office
            .propose(&action, &[("stage", "operation"), (name, value)], &[])
            .1
    };
    assert_eq!(errors(&use_of("costs.yearly", "1,500")), ["costs.yearly"]);
    assert_eq!(
        use_of("description.de", "Erste\u{b}Zeile").changes[0].values_after["description.de"],
        "Erste\nZeile"
    );
    let typed = [
        ("contact.phone", "(0581) 82-0"),
        ("contact.email", "Amt@Uelzen.example"),
        ("contact.url", "www.uelzen.example"),
    ];
    office.publish(&change("county"), &typed, &[]);
    assert_eq!(
        typed.map(|(name, _)| office.values("county")[name].clone()),
        [
            "(0581) 82-0",
            "amt@uelzen.example",
            "https://www.uelzen.example"
        ]
    );
    assert!(use_of("summary.de", "Wahlen").profile_contact.is_some());
    let contact =
        r#"contact = { role = "Amt", email = "amt@uelzen.example", phone = "0581 82-0" }"#;
    office.node.write("bus", &format!("{SERVICE}{contact}"));
    office.publish_drafts();
    assert_eq!(office.values("bus")["contact.phone"], "0581 82-0");
}

#[test]
fn concurrent_edits_merge_by_field() {
    let [office] = offices(["uelzen"]);
    office.publish_guide();
    let (id, _) = office.propose(
        &change("termine"),
        &[("title.de", "A"), ("version", "1.1")],
        &[],
    );
    office.publish(
        &change("termine"),
        &[("title.de", "B"), ("licence", "MIT")],
        &[],
    );
    office.by("anna", |desk| {
        let merged = desk.load(&id).unwrap();
        let values = ["title.de", "version", "licence"].map(|name| merged.values[name].as_str());
        assert_eq!(values, ["A", "1.1", "MIT"]);
        assert_eq!(merged.conflicts[0].theirs["title.de"], "B");
        assert_eq!(desk.preview(&id).unwrap().digest, None);
        assert_eq!(desk.save(&typed(&merged, &[])).unwrap().conflicts, []);

        let tabs = [(); 2].map(|()| desk.load(&id).unwrap());
        desk.save(&typed(&tabs[0], &[("title.de", "C")])).unwrap();
        let back = desk.save(&typed(&tabs[0], &[("title.de", "D"), ("version", "1.2")]));
        assert_eq!(
            back.unwrap().conflicts,
            [],
            "the back button is no conflict"
        );
        let second = desk.save(&typed(&tabs[1], &[("title.de", "E")])).unwrap();
        assert_eq!(
            [&second.values["title.de"], &second.values["version"]],
            ["E", "1.2"]
        );
        assert_eq!(second.conflicts[0].theirs["title.de"], "D");
        let unaware = desk.save(&typed(&tabs[0], &[])).unwrap();
        assert_eq!(unaware.conflicts[0].theirs["title.de"], "D");
    });
}

#[test]
fn approval_requires_a_second_person() {
    let [mut office] = offices(["uelzen"]);
    office.four_eyes = true;
    let (id, preview) = office.propose(&new("asset"), GUIDE, &[("leitfaden.pdf", "%PDF")]);
    let digest = preview.digest.unwrap();
    let seq = office.node.seq();
    let approve = |user| office.by(user, |desk| desk.approve(&id, &digest));
    let waiting = || kreisnetz_home::proposals::list(office.home().root()).waiting;
    assert_fails(approve("chefin"), "not_submitted");
    assert!(!preview.may_approve && waiting().is_empty());
    office.by("anna", |desk| {
        desk.submit(&id).unwrap();
        assert_fails(desk.approve(&id, &digest), "approver");
        assert_fails(desk.send_back(&id, "Nein"), "approver");
        assert_fails(desk.discard(&id), "approver");
        assert_fails(desk.log(), "approver");
    });
    assert_eq!(waiting()[0].author.as_untrusted(), "chef");
    assert_fails(approve("CHEF@kreis.example"), "four_eyes");
    office
        .by("chefin", |desk| desk.send_back(&id, "Bitte prüfen"))
        .unwrap();
    let returned = office.by("chef", |desk| desk.load(&id)).unwrap().summary;
    assert_eq!(returned.state, State::Returned);
    assert_eq!(returned.comment.unwrap().text, "Bitte prüfen");
    assert_fails(approve("chefin"), "not_submitted");
    assert_eq!(office.node.seq(), seq);

    office.by("chef", |desk| desk.submit(&id)).unwrap();
    for _double_click in 0..2 {
        assert_eq!(approve("chefin").unwrap(), ["uelzen/termine"]);
    }
    let log = office.by("chefin", |desk| desk.log()).unwrap();
    let events: Vec<_> = log
        .iter()
        .map(|record| (record.event, record.user.as_str()))
        .collect();
    assert_eq!(
        events,
        [
            (LogEvent::Approved, "chefin"),
            (LogEvent::Submitted, "chef"),
            (LogEvent::Returned, "chefin"),
            (LogEvent::Submitted, "anna"),
        ]
    );
    assert!(waiting().is_empty() && office.node.seq() == seq + 1);
}

#[test]
fn approval_fails_if_proposal_changed_after_preview() {
    let [office] = offices(["uelzen"]);
    office.publish_guide();
    let resave = |id: &str, values: &[(&str, &str)], files: &[(&str, &str)]| {
        office.request("anna", files, |desk| {
            desk.save(&typed(&desk.load(id).unwrap(), values)).unwrap();
            desk.submit(id).unwrap();
        });
    };
    let attacks: [&dyn Fn(&str); 5] = [
        &|id| resave(id, &[("version", "6.6.6")], &[]),
        &|id| resave(id, &[], &[("leitfaden.pdf", "Virus")]),
        &|id| {
            resave(id, &[], &[("leitfaden.pdf", "Harmlos")]);
            resave(id, &[], &[("leitfaden.pdf", "Neu")]);
        },
        &|id| {
            office.request("chef", &[("leitfaden.pdf", "Neu")], |desk| {
                desk.discard(id).unwrap();
                let mut edit = typed(&desk.start(&change("termine")).unwrap(), &[]);
                edit.id = id.into();
                desk.save(&edit).unwrap();
            });
        },
        &|_| drop(office.publish(&change("termine"), &[("licence", "MIT")], &[])),
    ];
    for attack in attacks {
        let (id, shown) = office.propose(&change("termine"), &[], &[("leitfaden.pdf", "Neu")]);
        attack(&id);
        let digest = shown.digest.unwrap();
        let seq = office.node.seq();
        assert_fails(
            office.by("chef", |desk| desk.approve(&id, &digest)),
            "preview",
        );
        assert_eq!(office.node.seq(), seq);
    }
}

#[test]
fn proposals_cannot_access_protected_data() {
    let [office] = offices(["uelzen"]);
    office.publish_guide();

    let key = office.home().signing_key().display().to_string();
    for path in [&key, "../../keys/signing.key", "../log.jsonl", ".."] {
        let (_, preview) = office.propose(&change("termine"), &[("files[0].path", path)], &[]);
        assert_eq!(errors(&preview), ["files[0].path"], "{path}");
    }
    let (id, _) = office.propose(
        &change("termine"),
        &[("version", "2")],
        &[("unnamed.txt", "")],
    );
    for name in ["unnamed.txt", "../log.jsonl", &key] {
        assert!(office.proposals.open_upload(&id, name).is_err());
    }
    let county = Action::Withdraw {
        slug: "county".into(),
    };
    office.by("chef", |desk| {
        for action in [
            change("node"),
            new("county"),
            new("vouch"),
            new("recall"),
            county,
        ] {
            assert_fails(desk.start(&action), "not_editable");
        }
        assert!(desk.start(&change("../keys/signing")).is_err());
        let mut edit = typed(&desk.start(&Action::Vouch).unwrap(), &[]);
        edit.id = "../../config".into();
        assert_fails(desk.save(&edit), "proposal");
    });
    let renamed = office.publish(
        &change("termine"),
        &[("kind", "node"), ("slug", "county"), ("summary.de", "Neu")],
        &[],
    );
    assert_eq!(renamed.changes[0].reference, "uelzen/termine");
}

#[test]
fn proposal_title_cannot_be_forged() {
    let [office] = offices(["uelzen"]);
    office.publish_guide();
    let withdraw = Action::Withdraw {
        slug: "termine".into(),
    };
    let forged = [("title.de", "Harmlos")];
    for (action, input, title) in [
        (withdraw, ("reason", "legal"), "Termine"),
        (Action::Vouch, ("county", "celle"), "celle"),
    ] {
        let (id, _) = office.propose(&action, &[input], &[]);
        office.by("anna", |desk| {
            let mut edit = typed(&desk.load(&id).unwrap(), &forged);
            edit.action = new("asset");
            assert_fails(desk.save(&edit), "not_editable");
            edit.action = action.clone();
            assert_eq!(desk.save(&edit).unwrap().summary.title, title);
        });
    }
    office.by("anna", |desk| {
        let mut edit = typed(&desk.start(&new("adoption")).unwrap(), &forged);
        edit.kind = "asset".into();
        assert_fails(desk.save(&edit), "not_editable");
    });
}

#[test]
fn concurrent_edits_preserve_all_uploaded_files() {
    let [office] = offices(["uelzen"]);
    let (id, _) = office.propose(&new("asset"), GUIDE, &[("leitfaden.pdf", "%PDF")]);
    let tabs = [(); 2].map(|()| office.by("chef", |desk| desk.load(&id)).unwrap());
    for (user, tab) in ["anna", "bernd"].into_iter().zip(&tabs) {
        let row = [("files[1].path", user), ("files[1].role", "documentation")];
        let saved = office.request(user, &[(user, "")], |desk| desk.save(&typed(tab, &row)));
        saved.unwrap();
    }
    office.by("bernd", |desk| {
        let resolved = desk.save(&typed(&desk.load(&id).unwrap(), &[])).unwrap();
        assert_eq!(resolved.values["files[2].path"], "anna");
        assert_eq!(desk.preview(&id).unwrap().changes[0].files.len(), 3);
        let removal = [("files[2].path", ""), ("files[2].role", "")];
        let removed = desk.save(&typed(&resolved, &removal)).unwrap();
        assert_eq!(removed.files.len(), 2);
    });
}

#[test]
fn detects_concurrent_change_to_an_attached_file() {
    let [office] = offices(["uelzen"]);
    office.publish_guide();
    let (id, _) = office.propose(&change("termine"), &[], &[("leitfaden.pdf", "Anna")]);
    office.publish(&change("termine"), &[], &[("leitfaden.pdf", "Bernd")]);
    office.by("chef", |desk| {
        assert_eq!(desk.preview(&id).unwrap().digest, None);
        let shown = desk.load(&id).unwrap();
        assert_eq!(shown.conflicts[0].field, "files");
        desk.save(&typed(&shown, &[])).unwrap();
        assert!(desk.preview(&id).unwrap().digest.is_some());
    });
}

#[test]
fn erased_text_is_removed_from_proposal_files() {
    let [maker, user] = offices(["uelzen", "luechow-dannenberg"]);
    let named = [GUIDE, &[("title.de", "Termine Geheim")]].concat();
    let (id, preview) = maker.propose(&new("asset"), &named, &[("leitfaden.pdf", "%PDF")]);
    maker.by("chef", |desk| {
        desk.submit(&id).unwrap();
        desk.send_back(&id, "Geheim?").unwrap();
        desk.approve(&id, &preview.digest.unwrap()).unwrap();
    });
    // The slug of an erased entry stays public, so only the capitalised word must vanish.
    let slug = || "termine-geheim".to_owned();
    maker.publish_guide();
    maker.send_to(&user);
    let reference = format!("uelzen/{}", slug());
    let adopt = Action::Use { reference };
    user.publish(&adopt, &[("stage", "interest")], &[]);
    let (adoption, _) = user.propose(&adopt, &[("effort_days", "3")], &[]);
    let (copy, _) = maker.propose(&change(&slug()), &[], &[("leitfaden.pdf", "Neu")]);
    let (recall, _) = maker.propose(&Action::Recall { slug: slug() }, &[], &[]);
    let (unrelated, _) = maker.propose(&change("termine"), &[("version", "2")], &[]);
    let withdraw = |slug, reason| {
        maker.publish(&Action::Withdraw { slug }, &[("reason", reason)], &[]);
    };
    withdraw("termine".to_owned(), "mistake");
    withdraw(slug(), "personal-data");
    maker.send_to(&user);

    for office in [&maker, &user] {
        let has_text = || {
            let files = fs::read_dir(office.home().root().join("proposals")).unwrap();
            let mut texts = files.filter_map(|file| fs::read_to_string(file.unwrap().path()).ok());
            texts.any(|text| text.contains("Geheim"))
        };
        assert!(has_text());
        let view = QueryView::from_node(&office.node.store_view, clock().now());
        let now = office.node.authoring.sources.now();
        office.proposals.erase(&view, now).unwrap();
        assert!(!has_text());
    }
    assert!(!maker.home().root().join("proposals").join(copy).exists());
    for (office, id) in [(&maker, recall), (&maker, unrelated), (&user, adoption)] {
        office.by("chef", |desk| desk.load(&id)).unwrap();
    }
    let log = maker.by("chef", |desk| desk.log()).unwrap();
    assert_eq!((log.len(), log[0].event), (7, LogEvent::Erased));
    assert_eq!(log[3].proposal.title, "Termine");
}

#[test]
fn proposal_limit_is_enforced_per_author() {
    let [office] = offices(["uelzen"]);
    let save = |user| {
        office.by(user, |desk| {
            desk.save(&typed(&desk.start(&Action::Vouch)?, &[]))
        })
    };
    for _ in 0..50 {
        save("anna").unwrap();
    }
    assert_fails(save("Anna"), "proposals");
    save("bernd").unwrap();
}
