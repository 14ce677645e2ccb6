//! Proposals, from the saved form to the signed entry.

use crate::editing::{Action, Edit, Preview, Proposal, ProposalService, User, Values, field_of};
use kreisnetz_api::i18n::{Language, Message};
use kreisnetz_home::config::Config;
use kreisnetz_query::{Context, HomeView, QueryView};
use tokio::runtime::Runtime;

use super::*;
use crate::proposals::{Proposals, ReceivedFile, UserProposals};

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
        base: shown.base.clone(),
        fields: values.keys().map(|name| field_of(name).into()).collect(),
        values,
        suggested: shown.suggested.clone(),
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
fn assert_fails<T: std::fmt::Debug>(result: Result<T, Failure>, message: &Message) {
    assert_eq!(result.unwrap_err().message(), message);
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
        work: impl FnOnce(&dyn ProposalService) -> T,
    ) -> T {
        let mut uploads: Vec<ReceivedFile> = Vec::new();
        for (name, content) in files {
            let mut file = self.proposals.receive(name, &uploads).unwrap();
            file.write(content.as_bytes()).unwrap();
            uploads.push(file);
        }
        work(&UserProposals {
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

    pub(super) fn by<T>(&self, user: &str, work: impl FnOnce(&dyn ProposalService) -> T) -> T {
        self.request(user, &[], work)
    }

    /// Saves a new proposal as an approver, and returns its id and its preview.
    pub(super) fn propose(
        &self,
        action: &Action,
        values: &[(&str, &str)],
        files: &[(&str, &str)],
    ) -> (String, Preview) {
        self.request("chef", files, |service| {
            let saved = service.save(&typed(&service.start(action).unwrap(), values));
            let id = saved.unwrap().summary.id;
            let preview = service.preview(&id).unwrap();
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
        self.by("chef", |service| service.approve(&id, digest))
            .unwrap();
        preview
    }

    fn publish_guide(&self) -> Preview {
        self.publish(&new("asset"), GUIDE, &[("leitfaden.pdf", "%PDF 1")])
    }

    fn values(&self, slug: &str) -> Values {
        self.by("chef", |service| service.start(&change(slug)))
            .unwrap()
            .values
    }

    /// Returns the path of a proposal's file.
    fn path(&self, id: &str) -> PathBuf {
        kreisnetz_home::proposals::path(self.home().root(), id).unwrap()
    }

    /// Whether anything of a proposal is on the disk.
    fn has(&self, id: &str) -> bool {
        self.path(id).exists() || self.path(id).with_extension("").exists()
    }

    fn log_path(&self) -> PathBuf {
        self.home().resolve("proposals/log.jsonl")
    }

    /// Returns the event, the author and the acting user of each line in the log file.
    fn log(&self) -> Vec<String> {
        let text = fs::read_to_string(self.log_path()).unwrap();
        let lines = text.lines().map(|line| {
            let line: serde_json::Value = serde_json::from_str(line).unwrap();
            ["event", "author", "user"]
                .map(|key| line[key].as_str().unwrap())
                .join(" ")
        });
        lines.collect()
    }

    fn sweep(&self) {
        let sources = &self.node.authoring.sources;
        self.proposals
            .sweep(&sources.query(), sources.now())
            .unwrap();
    }

    /// Saves the guide with its file as `user`. Returns the proposal's id and its digest.
    fn propose_guide(&self, user: &str) -> (String, String) {
        self.request(user, &[("leitfaden.pdf", "%PDF")], |service| {
            let edit = typed(&service.start(&new("asset")).unwrap(), GUIDE);
            service.save(&edit).unwrap();
            let digest = service.preview(&edit.id).unwrap().digest.unwrap();
            (edit.id, digest)
        })
    }

    /// Returns the software version that the county has privately recorded.
    fn version_in_use(&self) -> Option<String> {
        let view = self.node.authoring.sources.snapshot();
        let (_, adoption) = view.derived.adoptions_by(view.own_id()).next().unwrap();
        let adopted = view.derived.local_releases.adopted(adoption)?;
        adopted.version().map(str::to_owned)
    }

    /// Returns the ID of a release of the guide.
    fn release_id(&self, version: &str) -> String {
        let releases = self
            .node
            .authoring
            .sources
            .releases(&"termine".parse().unwrap())
            .unwrap();
        releases.select(version).unwrap().id().to_string()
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
    assert_eq!(created.changes[0].planned.reference, "uelzen/termine");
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
    let corrected = [("leitfaden.pdf", "%PDF 22")];
    let (_, unnamed) = office.propose(&change("termine"), &[], &corrected);
    assert!(errors(&unnamed).is_empty());
    assert!(
        unnamed
            .problems
            .iter()
            .any(|problem| problem.slug == "version_used")
    );
    office.publish(&change("termine"), &[("version", "2.1")], &corrected);
    let removal = [("files[1].path", ""), ("files[1].role", "")];
    office.publish(&change("termine"), &removal, &[]);
    assert_eq!(office.files("termine"), ["leitfaden.pdf 7"]);

    let slug = || "termine".to_owned();
    let recall = Action::Recall { slug: slug() };
    let ids = ["1.0", "2.0"].map(|version| office.release_id(version));
    let (_, unexplained) = office.propose(&recall, &[("versions[0]", ids[0].as_str())], &[]);
    assert_eq!(errors(&unexplained), ["reason"]);
    let reason = [
        ("reason", "Die Fristen stimmen nicht."),
        ("versions[0]", ids[0].as_str()),
        ("versions[1]", ids[1].as_str()),
    ];
    let (_, unselected) = office.propose(&recall, &reason[..1], &[]);
    assert_eq!(errors(&unselected), ["versions"]);
    let recalled = office.publish(&recall, &reason, &[]);
    let covered = Language::English.say(&recalled.warnings[0].message);
    assert_eq!(
        ["1.0", "2.0", "2.1"].map(|version| covered.contains(version)),
        [true, true, false]
    );
    let all_clear = [("all_clear", "Die Fristen stimmen doch.")];
    office.publish(&Action::AllClear { slug: slug() }, &all_clear, &[]);

    let (pending, _) = office.propose(&change("termine"), &[("version", "3.0")], &[]);
    office.publish(
        &Action::Withdraw { slug: slug() },
        &[("reason", "mistake")],
        &[],
    );

    office.by("chef", |service| {
        assert_eq!(service.load(&pending).unwrap().values["version"], "3.0");
        assert_eq!(service.preview(&pending).unwrap().digest, None);
    });
    assert_eq!(
        office.publish_guide().changes[0].planned.reference,
        "uelzen/termine-2"
    );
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
    assert_eq!(user.version_in_use(), None);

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
        &[("leitfaden.pdf", "%PDF 2")],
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
    let id = maker.release_id("2.0");
    maker.publish(
        &recall,
        &[
            ("reason", "Die Fristen stimmen nicht."),
            ("versions[0]", id.as_str()),
        ],
        &[],
    );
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
fn saving_a_closed_proposal_keeps_all_fields() {
    let [office] = offices(["uelzen"]);
    let (id, _) = office.propose(&new("asset"), GUIDE, &[]);
    let open = office.by("chef", |service| service.load(&id)).unwrap();
    office.by("chef", |service| service.discard(&id)).unwrap();
    let saved = office
        .by("chef", |service| {
            service.save(&typed(&open, &[("version", "2")]))
        })
        .unwrap();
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
    assert_eq!(
        use_of("summary.de", "Hotline: 0581 820000").contact_details,
        ["0581 820000"]
    );
    let contact =
        r#"contact = { role = "Amt", email = "amt@uelzen.example", phone = "0581 82-0" }"#;
    office.node.write("bus", &format!("{SERVICE}{contact}"));
    office.publish_drafts();
    assert_eq!(office.values("bus")["contact.phone"], "0581 82-0");
}

#[test]
fn changed_entry_needs_the_author_again() {
    let [office] = offices(["uelzen"]);
    office.publish_guide();
    let (id, shown) = office.propose(&change("termine"), &[("title.de", "A")], &[]);
    let old_tab = office.by("chef", |service| service.load(&id)).unwrap();
    office.publish(&change("termine"), &[("licence", "MIT")], &[]);

    office.by("chefin", |service| {
        assert_fails(
            service.approve(&id, &shown.digest.unwrap()),
            &msg!("error-expectation_failed-preview"),
        );
        assert_eq!(service.preview(&id).unwrap().digest, None);
    });
    office.by("chef", |service| {
        let kept = service.save(&typed(&old_tab, &[])).unwrap();
        assert!(kept.is_outdated);
        assert_eq!(kept.values["title.de"], "A");

        assert!(!service.save(&typed(&kept, &[])).unwrap().is_outdated);
        let preview = service.preview(&id).unwrap();
        assert_eq!(preview.changes[0].values_before["licence"], "MIT");
        assert_eq!(preview.changes[0].values_after["licence"], "CC0-1.0");
        service.approve(&id, &preview.digest.unwrap()).unwrap();
    });
    assert_eq!(office.values("termine")["title.de"], "A");
}

#[test]
fn text_change_follows_a_new_release() {
    for is_saved_first in [true, false] {
        let [office] = offices(["uelzen"]);
        office.publish_guide();
        let blank = office.by("chef", |service| service.start(&change("termine")));
        let edit = typed(&blank.unwrap(), &[("title.de", "A")]);
        let save = |edit: &Edit| office.by("chef", |service| service.save(edit)).unwrap();
        if is_saved_first {
            save(&edit);
        }
        let release = [("files[0].path", "neu.pdf"), ("version", "2.0")];
        office.publish(&change("termine"), &release, &[("neu.pdf", "%PDF 22")]);

        let outdated = if is_saved_first {
            office.by("chef", |service| service.load(&edit.id)).unwrap()
        } else {
            save(&edit)
        };
        assert!(outdated.is_outdated);
        save(&typed(&outdated, &[]));
        office.by("chef", |service| {
            let digest = service.preview(&edit.id).unwrap().digest.unwrap();
            service.approve(&edit.id, &digest).unwrap();
        });
        let values = office.values("termine");
        assert_eq!([&values["title.de"], &values["version"]], ["A", "2.0"]);
        assert_eq!(office.files("termine"), ["neu.pdf 7"]);
    }
}

#[test]
fn new_entry_does_not_inherit_the_recall_of_a_withdrawn_one() {
    let [office] = offices(["uelzen"]);
    office.publish_guide();
    office.runtime.block_on(async {
        super::releases::recall(&office.node, "termine@1.0").await;
        withdraw(&office.node, "termine", "mistake").await;
    });
    let preview = office.publish(&new("asset"), GUIDE, &[("leitfaden.pdf", "%PDF 22")]);
    let reference = preview.changes[0].planned.reference.to_string();
    assert_eq!(reference, "uelzen/termine-2");
}

#[test]
fn new_entry_does_not_inherit_the_users_of_a_withdrawn_one() {
    let [maker, user] = offices(["uelzen", "luechow-dannenberg"]);
    maker.publish_guide();
    maker.send_to(&user);
    let reference = "uelzen/termine".into();
    user.publish(&Action::Use { reference }, &[("stage", "operation")], &[]);
    user.send_to(&maker);
    let withdrawal = withdraw(&maker.node, "termine", "mistake");
    maker.runtime.block_on(withdrawal);
    let planned = &maker.publish_guide().changes[0].planned;
    assert_eq!(planned.reference, "uelzen/termine-2");
}

#[test]
fn short_form_leaves_other_fields_as_published() {
    let [office] = offices(["uelzen"]);
    office.publish_guide();
    let blank = office.by("anna", |service| service.start(&change("termine")));
    let mut edit = typed(&blank.unwrap(), &[("title.de", "A")]);
    edit.fields = ["title".to_owned()].into();
    office.by("anna", |service| service.save(&edit)).unwrap();
    office.publish(&change("termine"), &[("licence", "MIT")], &[]);

    let values = office
        .by("anna", |service| service.load(&edit.id))
        .unwrap()
        .values;
    assert_eq!([&values["title.de"], &values["licence"]], ["A", "MIT"]);
}

#[test]
fn only_approvers_sign() {
    let [office] = offices(["uelzen"]);
    let (id, digest) = office.propose_guide("anna");
    office.by("anna", |service| {
        assert!(!service.preview(&id).unwrap().may_approve);
        assert_fails(
            service.approve(&id, &digest),
            &msg!("error-permission_denied-approver"),
        );
    });

    office
        .by("chef", |service| service.approve(&id, &digest))
        .unwrap();
    assert_eq!(office.files("termine"), ["leitfaden.pdf 4"]);
    assert_eq!(office.log(), ["approved anna chef"]);
    assert!(!office.has(&id));
}

#[test]
fn four_eyes_need_a_second_approver() {
    let [mut office] = offices(["uelzen"]);
    office.four_eyes = true;
    let (id, digest) = office.propose_guide("chef");
    office.by("CHEF@kreis.example", |service| {
        assert!(!service.preview(&id).unwrap().may_approve);
        assert_fails(
            service.approve(&id, &digest),
            &msg!("error-permission_denied-four_eyes"),
        );
    });
    office
        .by("chefin", |service| service.approve(&id, &digest))
        .unwrap();
}

#[test]
fn only_the_author_changes_a_proposal() {
    let [office] = offices(["uelzen"]);
    let (id, digest) = office.propose_guide("anna");
    let shown = office.by("anna", |service| service.load(&id)).unwrap();
    let edit = typed(&shown, &[("version", "2")]);
    let save = |user| {
        office.request(user, &[("leitfaden.pdf", "Neu")], |service| {
            service.save(&edit)
        })
    };

    assert_fails(save("bernd"), &msg!("error-permission_denied-proposal"));
    assert_fails(
        save("anna@stadt.example"),
        &msg!("error-permission_denied-proposal"),
    );
    assert_fails(save("chef"), &msg!("error-permission_denied-author"));
    let preview = office.by("chef", |service| service.preview(&id)).unwrap();
    assert_eq!(preview.digest, Some(digest));
    assert_eq!(save("Anna").unwrap().values["version"], "2");
}

#[test]
fn authors_see_their_own_and_approvers_all() {
    let [office] = offices(["uelzen"]);
    let (id, _) = office.propose_guide("anna");
    office.propose_guide("bernd");
    for (user, expected) in [("anna", "anna"), ("bernd", "bernd"), ("chef", "anna bernd")] {
        office.by(user, |service| {
            let listed = service.list().unwrap().into_iter();
            let mut authors: Vec<_> = listed.map(|summary| summary.author).collect();
            authors.sort();
            assert_eq!(authors.join(" "), expected);

            let upload = office
                .proposals
                .open_upload(service.user(), &id, "leitfaden.pdf");
            let access = [
                service.load(&id).is_ok(),
                service.preview(&id).is_ok(),
                upload.is_ok(),
            ];
            assert_eq!(access, [user != "bernd"; 3], "{user}");
        });
    }
}

#[test]
fn author_or_approver_discards() {
    let [office] = offices(["uelzen"]);
    for user in ["anna", "chef"] {
        let (id, _) = office.propose_guide("anna");
        assert_fails(
            office.by("bernd", |service| service.discard(&id)),
            &msg!("error-permission_denied-proposal"),
        );
        office.by(user, |service| service.discard(&id)).unwrap();
        assert!(!office.has(&id));
    }
    assert_eq!(office.log(), ["discarded anna anna", "discarded anna chef"]);
}

#[test]
fn proposal_expires_after_30_days() {
    let [mut office] = offices(["uelzen"]);
    let (id, _) = office.propose_guide("anna");
    for (time, is_kept) in [
        ("2026-12-23T12:59:00Z", true),
        ("2026-12-23T13:01:00Z", false),
    ] {
        office.node.authoring.sources.clock = Clock::fixed(time).unwrap();
        office.sweep();
        assert_eq!(office.has(&id), is_kept, "{time}");
    }
}

#[test]
fn signing_twice_publishes_once() {
    let [office] = offices(["uelzen"]);
    let (id, digest) = office.propose_guide("anna");
    let seq = office.node.seq();
    for _ in 0..2 {
        let entries = office.by("chef", |service| service.approve(&id, &digest));
        assert_eq!(entries.unwrap(), ["uelzen/termine"]);
    }
    assert_eq!(office.node.seq(), seq + 1);
    assert_eq!(office.log(), ["approved anna chef"]);
}

#[test]
fn crash_after_the_signature_publishes_once() {
    let [office] = offices(["uelzen"]);
    let (id, digest) = office.propose_guide("anna");
    let seq = office.node.seq();
    let approve = || office.by("chef", |service| service.approve(&id, &digest));

    // Hold up the signature, to copy the file that a crash would leave behind.
    let left_behind = std::thread::scope(|scope| {
        let _writing = office.node.authoring.writing.blocking_lock();
        let approval = scope.spawn(|| approve().unwrap());
        while !office.log_path().exists() && !approval.is_finished() {
            std::thread::yield_now();
        }
        fs::read(office.path(&id)).unwrap()
    });

    fs::write(office.path(&id), &left_behind).unwrap();
    office.proposals.recover(&office.node.authoring);
    assert!(!office.has(&id));
    assert_eq!(approve().unwrap(), ["uelzen/termine"]);

    // The same holds without a restart, if only the deletion has failed.
    fs::write(office.path(&id), &left_behind).unwrap();
    assert_eq!(approve().unwrap(), ["uelzen/termine"]);
    assert_eq!(office.node.seq(), seq + 1);
}

#[test]
fn approval_fails_if_proposal_changed_after_preview() {
    let [office] = offices(["uelzen"]);
    office.publish_guide();
    let resave = |id: &str, values: &[(&str, &str)], files: &[(&str, &str)]| {
        office.request("chef", files, |service| {
            service
                .save(&typed(&service.load(id).unwrap(), values))
                .unwrap();
        });
    };
    let release = [("version", "2.0")];
    let attacks: [&dyn Fn(&str); 5] = [
        &|id| resave(id, &[("version", "6.6.6")], &[]),
        &|id| resave(id, &[], &[("leitfaden.pdf", "Virus")]),
        &|id| {
            resave(id, &[], &[("leitfaden.pdf", "Harmlos")]);
            resave(id, &[], &[("leitfaden.pdf", "Neu")]);
        },
        &|id| {
            office.request("chef", &[("leitfaden.pdf", "Neu")], |service| {
                service.discard(id).unwrap();
                let mut edit = typed(&service.start(&change("termine")).unwrap(), &release);
                edit.id = id.into();
                service.save(&edit).unwrap();
            });
        },
        &|_| drop(office.publish(&change("termine"), &[("licence", "MIT")], &[])),
    ];
    for attack in attacks {
        let (id, shown) = office.propose(&change("termine"), &release, &[("leitfaden.pdf", "Neu")]);
        attack(&id);
        let digest = shown.digest.unwrap();
        let seq = office.node.seq();
        assert_fails(
            office.by("chef", |service| service.approve(&id, &digest)),
            &msg!("error-expectation_failed-preview"),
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
        let opened = office.by("chef", |service| {
            office.proposals.open_upload(service.user(), &id, name)
        });
        assert!(opened.is_err());
    }
    let county = Action::Withdraw {
        slug: "county".into(),
    };
    office.by("chef", |service| {
        for action in [
            change("node"),
            new("county"),
            new("vouch"),
            new("recall"),
            county,
        ] {
            assert_fails(service.start(&action), &msg!("error-usage-not_editable"));
        }
        assert!(service.start(&change("../keys/signing")).is_err());
        let mut edit = typed(&service.start(&new("service")).unwrap(), &[]);
        edit.id = "../../config".into();
        assert_fails(service.save(&edit), &msg!("error-not_found-proposal"));
    });
    let renamed = office.publish(
        &change("termine"),
        &[("kind", "node"), ("slug", "county"), ("summary.de", "Neu")],
        &[],
    );
    assert_eq!(renamed.changes[0].planned.reference, "uelzen/termine");
}

#[test]
fn proposal_title_cannot_be_forged() {
    let [office] = offices(["uelzen"]);
    office.publish_guide();
    let withdraw = Action::Withdraw {
        slug: "termine".into(),
    };
    let forged = [("title.de", "Harmlos")];
    let (id, _) = office.propose(&withdraw, &[("reason", "legal")], &[]);
    office.by("chef", |service| {
        let mut edit = typed(&service.load(&id).unwrap(), &forged);
        edit.action = new("asset");
        assert_fails(service.save(&edit), &msg!("error-usage-not_editable"));
        edit.action = withdraw;
        assert_eq!(service.save(&edit).unwrap().summary.title, "Termine");
    });
    office.by("anna", |service| {
        let mut edit = typed(&service.start(&new("service")).unwrap(), &forged);
        edit.kind = "asset".into();
        assert_fails(service.save(&edit), &msg!("error-usage-not_editable"));
    });
}

#[test]
fn detects_concurrent_change_to_an_attached_file() {
    let [office] = offices(["uelzen"]);
    office.publish_guide();
    let (id, _) = office.propose(
        &change("termine"),
        &[("version", "3.0")],
        &[("leitfaden.pdf", "Anna")],
    );
    office.publish(
        &change("termine"),
        &[("version", "2.0")],
        &[("leitfaden.pdf", "Bernd")],
    );
    office.by("chef", |service| {
        assert_eq!(service.preview(&id).unwrap().digest, None);
        let shown = service.load(&id).unwrap();
        assert!(shown.is_outdated);
        service.save(&typed(&shown, &[])).unwrap();
        assert!(service.preview(&id).unwrap().digest.is_some());
    });
}

/// Publishes the guide at `maker`. Returns the proposals about it that then wait in both offices.
fn proposals_about_guide<'a>(maker: &'a Office, user: &'a Office) -> [(&'a Office, String); 3] {
    maker.publish_guide();
    maker.send_to(user);
    let recall = Action::Recall {
        slug: "termine".into(),
    };
    [
        (maker, change("termine")),
        (maker, recall),
        (user, use_of_guide()),
    ]
    .map(|(office, action)| {
        let (id, _) = office.propose(&action, &[], &[("leitfaden.pdf", "Neu")]);
        (office, id)
    })
}

fn use_of_guide() -> Action {
    Action::Use {
        reference: "uelzen/termine".into(),
    }
}

fn withdrawal_of_guide() -> Action {
    Action::Withdraw {
        slug: "termine".into(),
    }
}

#[test]
fn erasure_deletes_the_proposals_about_an_entry() {
    for (reason, is_kept) in [("mistake", true), ("personal-data", false)] {
        let [maker, user] = offices(["uelzen", "luechow-dannenberg"]);
        let waiting = proposals_about_guide(&maker, &user);
        let (unrelated, _) = maker.propose(&change("county"), &[], &[]);
        maker.publish(&withdrawal_of_guide(), &[("reason", reason)], &[]);
        maker.send_to(&user);

        for (office, id) in waiting {
            office.sweep();
            assert_eq!(office.has(&id), is_kept, "{reason}");
        }
        assert!(maker.has(&unrelated));
        assert!(
            !fs::read_to_string(maker.log_path())
                .unwrap()
                .contains("Termine")
        );
    }
}

#[test]
fn erasure_deletes_a_waiting_reply() {
    let [office] = offices(["uelzen"]);
    office.publish_guide();
    let (id, _) = office.propose(&new("offer"), &[("about[0]", "uelzen/termine@1.0")], &[]);
    office.publish(&withdrawal_of_guide(), &[("reason", "legal")], &[]);
    office.sweep();
    assert!(!office.has(&id));
}

#[test]
fn start_deletes_a_half_written_proposal() {
    let [office] = offices(["uelzen"]);
    let (id, _) = office.propose_guide("anna");
    let home = office.home();
    let torn = kreisnetz_home::proposals::waiting_folder(home.root())
        .join(format!("{id}.json.unfinished"));
    fs::write(&torn, "Geheim").unwrap();

    Proposals::new(home.root(), office.node.blobs.clone());
    assert!(!torn.exists() && office.has(&id));
}

#[test]
fn block_deletes_the_proposals_about_an_entry() {
    let [maker, user] = offices(["uelzen", "luechow-dannenberg"]);
    let waiting = proposals_about_guide(&maker, &user);
    user.publish(&use_of_guide(), &[("stage", "interest")], &[]);
    for office in [&maker, &user] {
        let guide = kreisnetz_entries::EntryKey::new(
            maker.node.authoring.sources.own(),
            "termine".parse().unwrap(),
        );
        let blocking = office
            .node
            .authoring
            .storage
            .admit(Policy::default().hiding([guide]));
        office.runtime.block_on(blocking).unwrap();
    }
    for (office, id) in waiting {
        office.sweep();
        assert!(!office.has(&id));
    }

    // The responses to a block must be able to wait for an approver.
    for (office, action) in [(&maker, withdrawal_of_guide()), (&user, use_of_guide())] {
        let (id, _) = office.propose(&action, &[], &[]);
        office.sweep();
        assert!(office.has(&id), "{action:?}");
    }
}

#[test]
fn proposal_limit_is_enforced_per_author() {
    let [office] = offices(["uelzen"]);
    let save = |user| {
        office.by(user, |service| {
            service.save(&typed(&service.start(&new("service"))?, &[]))
        })
    };
    for _ in 0..50 {
        save("anna").unwrap();
    }
    assert_fails(
        save("Anna"),
        &msg!("error-too_large-proposals", limit = 50_u64),
    );
    save("bernd").unwrap();
}

#[test]
fn vouch_cannot_be_withdrawn_in_the_browser() {
    let [founder, newcomer] = network_founded_by(1, ["uelzen", "celle"]).map(Office::new);
    newcomer.send_to(&founder);
    let vouching = founder.node.authoring.vouch(kreisnetz_api::VouchRequest {
        county: "celle".into(),
        ..Default::default()
    });
    founder.runtime.block_on(vouching).unwrap();

    let slug = "vouch-03351".into();
    let form = founder.by("chef", |service| service.start(&Action::Withdraw { slug }));
    assert_fails(form, &msg!("error-usage-not_editable"));
}

#[test]
fn draft_of_another_kind_does_not_inherit_the_recall_of_a_withdrawn_entry() {
    let [office] = offices(["uelzen"]);
    office.publish_guide();
    let node = &office.node;
    let refused = office.runtime.block_on(async {
        super::releases::recall(node, "termine@1.0").await;
        withdraw(node, "termine", "mistake").await;
        node.write("termine", SERVICE);
        node.authoring.publish(node.stage("termine").0).await
    });
    assert_eq!(refused.unwrap_err().problems()[0].slug, "draft_inherits");
}
