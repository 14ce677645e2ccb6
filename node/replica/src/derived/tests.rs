//! The read model and the index while catalogs change.

#![allow(clippy::unwrap_used)]

use std::sync::Arc;

use kreisnetz_catalog::Change;
use kreisnetz_catalog::admission::Policy;
use kreisnetz_entries::EntryKey;
use kreisnetz_entries::entry::EntryRef;
use kreisnetz_home::Home;
use kreisnetz_testkit::{slug, withdraw};
use kreisnetz_testworld::entries::{
    adoption, asset, county, evaluation, product_use, service_on, tree, with_envelope, with_field,
};
use kreisnetz_testworld::scenarios::products::mirror;
use kreisnetz_testworld::world::{COESFELD, LUECHOW, START, UELZEN, UELZEN_RIVAL, World};
use proptest::prelude::*;
use serde_json::json;

use super::update::apply_update;
use super::{Derived, cache, derive, derive_cached, rows_touched};
use crate::Snapshot;
use crate::index::updater::IndexUpdater;

const CELLE: &str = "03351";

/// A node that updates its derived state as the storage thread does.
struct Node {
    world: World,
    folder: tempfile::TempDir,
    snapshot: Snapshot,
}

impl Node {
    /// Uelzen's rival is no member, so references to it lead to Uelzen.
    fn new() -> Self {
        let mut world = World::new(LUECHOW, &[UELZEN, COESFELD, LUECHOW, CELLE]);
        for publisher in PUBLISHERS {
            world.publish(publisher, vec![county(90_000)]);
        }
        let snapshot = rebuilt(&world);
        let folder = tempfile::tempdir().unwrap();
        std::fs::create_dir(folder.path().join("index")).unwrap();
        Self {
            world,
            folder,
            snapshot,
        }
    }

    fn publish(&mut self, publisher: &str, changes: Vec<Change>) {
        let update = self.world.sign_next(publisher, changes, START);
        self.world.store.put(&update).unwrap();

        let mut derived = Derived::clone(&self.snapshot.derived);
        apply_update(&update, &mut derived, self.world.store.reader(), None).unwrap();
        derived.relink();
        self.snapshot.derived = Arc::new(derived);
    }

    fn home(&self) -> Home {
        Home::new(self.folder.path())
    }

    fn cached(&self) -> Derived {
        derive_cached(self.world.store.reader(), &self.home()).unwrap()
    }
}

fn rebuilt(world: &World) -> Snapshot {
    let reader = world.store.reader();
    let charter = Arc::clone(&world.charter);
    Snapshot::new(
        reader.clone(),
        derive(reader).unwrap(),
        world.id(LUECHOW),
        charter,
        Policy::default(),
    )
}

fn for_task(change: Change, task: &str) -> Change {
    with_envelope(change, "tasks", tree(&json!([task])))
}

const PUBLISHERS: [&str; 4] = [UELZEN, COESFELD, CELLE, UELZEN_RIVAL];
const SLUGS: [&str; 3] = ["a", "b", "c"];
const PRODUCTS: [&str; 3] = ["Session", "SESSION", "Allris"];
const TASKS: [&str; 2] = ["ehrenamt", "rufbus"];

#[derive(Clone, Copy, Debug)]
enum Content {
    Asset,
    ProductUse,
    Mirror,
    Adoption,
    Service,
    Report,
    Withdrawal,
}

/// One change. The numbers are positions in the constants above.
#[derive(Clone, Debug)]
struct Step {
    publisher: usize,
    slug: usize,
    content: Content,
    target: (usize, usize),
    product: usize,
    task: usize,
}

fn step() -> impl Strategy<Value = Step> {
    use Content::*;
    let contents = [
        Asset, ProductUse, Mirror, Adoption, Service, Report, Withdrawal,
    ];
    let place = || (0..PUBLISHERS.len(), 0..SLUGS.len());
    let content = prop::sample::select(contents.to_vec());
    let parts = (place(), content, place(), 0..PRODUCTS.len(), 0..TASKS.len());
    parts.prop_map(|((publisher, slug), content, target, product, task)| Step {
        publisher,
        slug,
        content,
        target,
        product,
        task,
    })
}

impl Step {
    /// Returns `None` if there is nothing to withdraw.
    fn change(&self, node: &Node) -> Option<Change> {
        let name = SLUGS[self.slug];
        let product = PRODUCTS[self.product];
        let (publisher, target) = self.target;
        let target = EntryKey::new(node.world.id(PUBLISHERS[publisher]), slug(SLUGS[target]));
        let key = node
            .snapshot
            .derived
            .model
            .row(&target)
            .and_then(|row| row.product_key().cloned());
        let about = EntryRef::new(target.publisher, target.slug).with_product(key);

        let change = match self.content {
            Content::Asset => asset(name, "Portal", "1"),
            Content::ProductUse => product_use(name, product, "", Some(100)),
            Content::Mirror => mirror(name, product),
            Content::Adoption => adoption(name, &about, "operation"),
            Content::Service => service_on(name, &about, "operation"),
            Content::Report => evaluation(name, &[&about]),
            Content::Withdrawal => {
                let own = EntryKey::new(node.world.id(PUBLISHERS[self.publisher]), slug(name));
                return node
                    .snapshot
                    .derived
                    .model
                    .row(&own)
                    .map(|_| withdraw(name, "obsolete"));
            }
        };
        Some(for_task(change, TASKS[self.task]))
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    #[test]
    fn updated_model_equals_a_rebuilt_one(
        steps in prop::collection::vec(step(), 1..40),
    ) {
        let mut node = Node::new();

        for step in &steps {
            let Some(change) = step.change(&node) else {
                continue;
            };
            node.publish(PUBLISHERS[step.publisher], vec![change]);
            let expected = rebuilt(&node.world).derived;
            prop_assert_eq!(&node.snapshot.derived.model, &expected.model);
            let cached = node.cached();
            prop_assert!(cached.model.rows().eq(expected.model.rows()));
        }
    }
}

/// Returns a node at which three counties use Session, and `others` further products each.
fn using_session(others: usize) -> Node {
    let mut node = Node::new();
    for publisher in [UELZEN, COESFELD, CELLE] {
        let other = |number| {
            let name = format!("produkt-{number}");
            for_task(product_use(&name, &name, "", Some(100)), "rufbus")
        };
        node.publish(
            publisher,
            (0..others).map(other).chain([session(100)]).collect(),
        );
    }
    node
}

fn session(euros: u64) -> Change {
    for_task(
        product_use("session", "Session", "", Some(euros)),
        "ehrenamt",
    )
}

#[test]
fn change_touches_as_many_rows_with_ten_times_the_entries() {
    let touched = [10, 100].map(|others| {
        let mut node = using_session(others);
        let before = rows_touched();
        node.publish(UELZEN, vec![session(200)]);
        rows_touched() - before
    });
    assert!(touched[0] > 0);
    assert_eq!(touched[0], touched[1]);
}

#[test]
fn changed_use_writes_one_document() {
    let mut node = using_session(3);
    let folder = tempfile::tempdir().unwrap();
    let mut updater = IndexUpdater::open(folder.path()).unwrap();
    updater.compare(&node.snapshot).unwrap();
    while updater.step(&node.snapshot).unwrap() {}

    let ended = with_field(session(200), "stage", "ended".into());
    node.publish(UELZEN, vec![ended]);
    updater.compare(&node.snapshot).unwrap();
    assert_eq!(updater.pending(), 1);
}

#[test]
fn damaged_rows_are_derived_again() {
    let node = using_session(3);
    node.cached();
    let intact = std::fs::read(node.home().rows()).unwrap();
    let mut changed = intact.clone();
    changed[memchr::memmem::find(&intact, b"session").unwrap()] = b'c';

    for damaged in [&changed[..], &intact[..intact.len() / 2], &[]] {
        std::fs::write(node.home().rows(), damaged).unwrap();
        assert_eq!(node.cached().model, node.snapshot.derived.model);
        assert_eq!(std::fs::read(node.home().rows()).unwrap(), intact);
    }
}

#[test]
fn saved_rows_are_used() {
    let node = using_session(3);
    node.cached();
    let mut content = cache::read(&node.home()).unwrap();
    while let Some(name) = memchr::memmem::find(&content, b"session") {
        content[name] = b'c';
    }
    cache::write(&node.home(), &postcard::from_bytes(&content).unwrap());
    let entry_key = EntryKey::new(node.world.id(UELZEN), slug("cession"));
    assert!(node.cached().model.row(&entry_key).is_some());
}

#[test]
fn block_removes_a_saved_row() {
    let node = using_session(0);
    let entry_key = EntryKey::new(node.world.id(UELZEN), slug("session"));
    assert!(node.cached().model.row(&entry_key).is_some());

    let reader = node
        .world
        .store
        .reader()
        .clone()
        .with_hidden([entry_key.clone()].into())
        .unwrap();
    assert!(
        derive_cached(&reader, &node.home())
            .unwrap()
            .model
            .row(&entry_key)
            .is_none()
    );
}
