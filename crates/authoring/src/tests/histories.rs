//! Random histories of two changing lists, with everything else that happens to their uses.
//!
//! A product's name begins with its letter, which lets the test answer truthfully. The importer
//! knows nothing of that.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{AdoptionItem, AdoptionsRequest, TableData, TableTopic};
use proptest::prelude::*;

use super::proposals::{Office, offices};
use super::*;
use crate::desk::Action;

#[derive(Clone, Debug, Default)]
struct Row {
    /// Number of times that the row was renamed.
    renamings: u8,
    /// Euros a year.
    price: Option<u64>,
    is_confidential: bool,
}

/// The rows by the letter of their product.
type List = BTreeMap<char, Row>;

#[derive(Clone, Debug)]
enum Edit {
    /// Sets the price, and adds the row if the list lacks it.
    Price(Option<u64>),
    Rename,
    Remove,
    Confidential(bool),
}

#[derive(Clone, Debug)]
enum Event {
    /// Edits a list, and imports it or submits it for approval.
    Import {
        list: usize,
        edits: Vec<(char, Edit)>,
        is_proposed: bool,
        table_wins: bool,
    },
    Approve {
        table_wins: bool,
    },
    Correct(char, u64),
    Withdraw(char, &'static str),
    RoundTrip,
    Undo,
    Backup,
    Restore,
}

fn event() -> impl Strategy<Value = Event> {
    let product = || prop::char::range('A', 'D');
    let edit = prop_oneof![
        8 => prop::option::of(1..4u64).prop_map(Edit::Price),
        3 => Just(Edit::Rename),
        1 => Just(Edit::Remove),
        1 => any::<bool>().prop_map(Edit::Confidential),
    ];
    let edits = prop::collection::vec((product(), edit), 0..4);
    let import = (0..2usize, edits, prop::bool::weighted(0.2), any::<bool>());
    prop_oneof![
        10 => import.prop_map(|(list, edits, is_proposed, table_wins)| Event::Import { list, edits, is_proposed, table_wins }),
        2 => any::<bool>().prop_map(|table_wins| Event::Approve { table_wins }),
        4 => (product(), 11..14u64).prop_map(|(product, price)| Event::Correct(product, price)),
        1 => (product(), prop::sample::select(&["mistake", "legal"][..])).prop_map(|(product, reason)| Event::Withdraw(product, reason)),
        1 => Just(Event::RoundTrip),
        2 => Just(Event::Undo),
        1 => Just(Event::Backup),
        1 => Just(Event::Restore),
    ]
}

/// Whether a price is a colleague's. Those of the lists are lower.
fn is_correction(price: Option<u64>) -> bool {
    price > Some(10)
}

fn name_of(product: char, row: &Row) -> String {
    format!("{product}qu{}", "x".repeat(row.renamings.into()))
}

fn product_of(name: &kreisnetz_api::UntrustedText) -> char {
    name.as_untrusted().chars().next().unwrap()
}

fn price_of(item: &AdoptionItem) -> Option<u64> {
    item.costs.year_cents.map(|cents| cents / 100)
}

fn to_csv(list: &List) -> String {
    let mut csv = "Name;Hersteller;Kosten pro Jahr;Vertraulich\n".to_owned();
    for (product, row) in list {
        let price = row.price.map(|price| price.to_string()).unwrap_or_default();
        let mark = if row.is_confidential { "ja" } else { "" };
        csv += &format!("{};Nord AG;{price};{mark}\n", name_of(*product, row));
    }
    csv
}

struct History {
    office: Office,
    lists: [List; 2],
    /// The waiting proposal, with its list and whether a newer one has been published.
    waiting: Option<(String, List, bool)>,
    /// The names that were confidential or withdrawn.
    barred: BTreeSet<String>,
    /// The products that were ever confidential or withdrawn, under any name.
    once_barred: BTreeSet<char>,
    /// The memory of imports, and the names that were barred when it was saved.
    backup: Option<(Vec<u8>, BTreeSet<String>)>,
}

impl History {
    fn run<T>(&self, work: impl Future<Output = T>) -> T {
        self.office.runtime.block_on(work)
    }

    /// Returns the published uses by product. Fails if a product has two.
    fn uses(&self) -> BTreeMap<char, AdoptionItem> {
        let query = self.office.node.authoring.sources.query();
        let mut uses = BTreeMap::new();
        for item in query
            .adoptions(&AdoptionsRequest::default())
            .unwrap()
            .data
            .items
        {
            assert_eq!(
                uses.insert(product_of(&item.title), item),
                None,
                "a duplicate"
            );
        }
        uses
    }

    fn apply(&mut self, event: Event) {
        let node = &self.office.node;
        let memory = node.home().resolve(kreisnetz_home::IMPORTS_FILE);
        let uses = self.uses();
        match event {
            Event::Import {
                list,
                edits,
                is_proposed,
                table_wins,
            } => {
                for (product, edit) in edits {
                    edit_list(&mut self.lists[list], product, edit);
                }
                let list = self.lists[list].clone();
                if is_proposed {
                    let (id, _) = self.office.propose(
                        &Action::Table,
                        &[("table", "a.csv")],
                        &[("a.csv", &to_csv(&list))],
                    );
                    self.waiting = Some((id, list, false));
                } else {
                    self.import(&list, None, table_wins);
                }
            }
            Event::Approve { table_wins } => match self.waiting.take() {
                Some((id, list, false)) => self.import(&list, Some(&id), table_wins),
                Some((id, _, true)) => {
                    let preview = self.office.by("chef", |desk| desk.preview(&id)).unwrap();
                    assert_eq!(
                        preview.failure.unwrap().1.context()["detail"],
                        "table_lapsed"
                    );
                }
                None => {}
            },
            Event::Correct(product, price) if let Some(item) = uses.get(&product) => {
                self.run(node.set_price(&item.adoption_ref, &price.to_string()));
            }
            Event::Withdraw(product, reason) if let Some(item) = uses.get(&product) => {
                self.run(node.withdraw_as(&item.adoption_ref, reason));
                self.barred.insert(item.title.as_untrusted().to_owned());
                self.once_barred.insert(product);
            }
            Event::RoundTrip => {
                self.run(node.assert_settled(node.export(Language::German)));
                self.supersede_waiting();
            }
            Event::Undo => {
                if let Err(failure) = self.run(node.undo()) {
                    assert_eq!(failure.code(), ErrorCode::NotFound);
                }
            }
            Event::Backup => {
                self.backup = fs::read(memory)
                    .ok()
                    .map(|bytes| (bytes, self.barred.clone()))
            }
            // The catalog comes back from the network, so only the local files are old.
            Event::Restore if let Some((bytes, barred)) = &self.backup => {
                fs::write(memory, bytes).unwrap();
                let _ = fs::remove_file(node.home().undo());
                self.barred.clone_from(barred);
                self.waiting = None;
            }
            Event::Correct(..) | Event::Withdraw(..) | Event::Restore => {}
        }
    }

    fn supersede_waiting(&mut self) {
        if let Some((.., is_superseded)) = &mut self.waiting {
            *is_superseded = true;
        }
    }

    /// Publishes `list`, directly or as the `proposal`, and checks the result.
    fn import(&mut self, list: &List, proposal: Option<&str>, table_wins: bool) {
        let before = self.uses();
        let csv = to_csv(list);
        let node = &self.office.node;
        let (answers, table) = self.answer(&csv, table_wins);
        let choices: Vec<&str> = answers.iter().map(String::as_str).collect();
        match proposal {
            None => drop(self.run(node.import(&csv, &choices))),
            Some(id) => self.office.by("chef", |desk| {
                let choices = node.table_request(&csv, &choices).table.unwrap().choices;
                desk.choose(id, choices).unwrap();
                if let Some(digest) = desk.preview(id).unwrap().digest {
                    desk.approve(id, &digest).unwrap();
                }
            }),
        }
        self.run(node.assert_settled(&csv));
        self.supersede_waiting();
        self.check(list, &before, &table);
    }

    /// Answers the open questions truthfully. Returns the answers and the last preview.
    fn answer(&self, csv: &str, table_wins: bool) -> (Vec<String>, TableData) {
        let mut answers: Vec<String> = Vec::new();
        loop {
            let choices: Vec<&str> = answers.iter().map(String::as_str).collect();
            let table = self.run(self.office.node.preview(csv, &choices));
            let known = answers.len();
            for question in &table.questions {
                let mut rows = table.rows.iter();
                let row = rows.find(|row| product_of(&row.name) == product_of(&question.subject));
                let answer = match (question.topic, row) {
                    (TableTopic::Missing, Some(row)) => row.number.to_string(),
                    (TableTopic::Conflict, _) if table_wins => "table".to_owned(),
                    (TableTopic::Missing | TableTopic::Conflict, _) => "keep".to_owned(),
                    _ => panic!("needless: {question:?}"),
                };
                // Only a row that was renamed while it was left out may have a wrong preselection.
                let is_exempt = self.once_barred.contains(&product_of(&question.subject));
                if question.answer.is_none()
                    || (is_exempt && question.answer.as_ref() != Some(&answer))
                {
                    let choice = format!("{}={answer}", question.key);
                    assert!(!answers.contains(&choice), "not accepted: {choice}");
                    answers.push(choice);
                }
            }
            if answers.len() == known {
                return (answers, table);
            }
        }
    }

    fn check(&mut self, list: &List, before: &BTreeMap<char, AdoptionItem>, table: &TableData) {
        let after = self.uses();
        for (product, item) in before
            .iter()
            .filter(|(product, _)| !list.contains_key(product))
        {
            assert_eq!(
                after.get(product),
                Some(item),
                "a use without a row has changed"
            );
        }

        for ((product, row), report) in list.iter().zip(&table.rows) {
            let name = name_of(*product, row);
            if row.is_confidential {
                assert!(!after.contains_key(product), "{name} is confidential");
                self.barred.insert(name);
                self.once_barred.insert(*product);
                continue;
            }
            let Some(item) = after.get(product) else {
                assert!(!before.contains_key(product), "{name} is lost");
                let is_explained = self.once_barred.contains(product) || self.backup.is_some();
                assert!(
                    is_explained && report.reason.is_some(),
                    "{name} is left out"
                );
                self.once_barred.insert(*product);
                continue;
            };
            assert!(
                before.contains_key(product) || !self.barred.contains(&name),
                "{name} is back"
            );

            let price = price_of(item);
            assert!(
                price == row.price || report.overruled.contains_key("yearly"),
                "{name} differs silently"
            );
            let is_released = table.questions.iter().any(|question| {
                question.rows == [report.number] && question.answer.as_deref() == Some("table")
            });
            let old_price = before.get(product).and_then(price_of);
            if is_correction(old_price) && !is_released {
                assert_eq!(price, old_price, "the correction of {name} is lost");
            } else if self.backup.is_none() {
                assert_eq!(price, row.price, "{name} has an old price");
            }
        }
    }
}

fn edit_list(list: &mut List, product: char, edit: Edit) {
    match (edit, list.get_mut(&product)) {
        (Edit::Price(price), _) => list.entry(product).or_default().price = price,
        (Edit::Remove, _) => drop(list.remove(&product)),
        (Edit::Rename, Some(row)) => row.renamings += 1,
        (Edit::Confidential(is_confidential), Some(row)) => row.is_confidential = is_confidential,
        (_, None) => {}
    }
}

/// Returns the default configuration with fewer cases, unless `PROPTEST_CASES` sets their number.
fn config() -> ProptestConfig {
    match std::env::var_os("PROPTEST_CASES") {
        Some(_) => ProptestConfig::default(),
        None => ProptestConfig::with_cases(24),
    }
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn imports_never_decay(events in prop::collection::vec(event(), 1..30)) {
        let [office] = offices(["uelzen"]);
        let list = |products: &str| products.chars().map(|product| (product, Row::default())).collect();
        let mut history = History {
            office,
            lists: [list("ABC"), list("CD")],
            waiting: None,
            barred: BTreeSet::new(),
            once_barred: BTreeSet::new(),
            backup: None,
        };
        for event in events {
            history.apply(event);
        }
    }
}
