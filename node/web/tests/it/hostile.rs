//! Tests in which members publish hostile content, both about themselves and about other members'
//! entries.

use kreisnetz_catalog::{Change, Leaf};
use kreisnetz_entries::county;
use kreisnetz_entries::entry::{Entry, EntryRef, Writer};
use kreisnetz_entries::kind::Kind;
use kreisnetz_identity::Class;
use serde_json::json;

use super::attack::{Attack, Attacker, MARKUP};
use super::site::{LANGUAGES, Site, local_links};
use kreisnetz_testworld::demo;
use kreisnetz_testworld::entries::{adoption, asset, feedback, put};
use kreisnetz_testworld::world::{HOSTILE_PARTNER, LUECHOW, UELZEN, World};

pub(super) const LOERRACH: &str = "08336";
const HEIDEHELFER: &str = "/entries/uelzen/heidehelfer";

/// Publishes one hostile entry of each kind. Returns the URLs that show them.
pub(super) fn publish(world: &mut World, ags: &str, attack: Attack) -> Vec<String> {
    let name = county::find(ags).unwrap().slug();
    let heidehelfer = world.entry_ref(UELZEN, "heidehelfer");
    world.publish(
        ags,
        vec![
            asset("evil-asset", "Noch harmlos", "1"),
            feedback("lob", &heidehelfer),
        ],
    );
    let adopted = world.entry_ref(ags, "evil-asset");
    world.publish(
        LUECHOW,
        vec![adoption(&format!("evil-{name}"), &adopted, "operation")],
    );

    let mut models = entries(world);
    // Use the largest entry of each kind as the model. For the `county` kind, use the attacker's
    // own profile, since a county cannot publish another county's profile.
    models.sort_by_key(|(owner, entry, _)| {
        (
            entry.county().is_some() && *owner != name,
            usize::MAX - entry.bytes().len(),
        )
    });
    let mut targets = vec![("asset", heidehelfer)];
    targets.extend(
        models
            .iter()
            .map(|(_, entry, target)| (entry.kind_name(), target.clone())),
    );
    let attacker = Attacker {
        attack,
        writer: Writer::new(world.id(ags), Class::County, ags.parse().ok()),
        targets: &targets,
    };
    let mut changes = vec![put(
        "evil-unknown",
        &json!({ "kind": "unknown", "body": { MARKUP: [[MARKUP]], "\u{202e}": 1 } }),
    )];
    let mut addresses = vec![
        format!("/entries/{name}/evil-unknown"),
        format!("/publishers/{name}"),
    ];
    // Publishing the hostile asset signs a hostile release.
    for kind in Kind::ALL.iter().filter(|kind| **kind != Kind::Release) {
        let slug = kind
            .fixed_slug()
            .map_or(format!("evil-{kind}"), str::to_owned);
        let entry = match models
            .iter()
            .find(|(_, entry, _)| entry.kind() == Some(*kind))
        {
            Some((owner, model, _)) => {
                let owner = if *kind == Kind::County {
                    "uelzen"
                } else {
                    owner
                };

                addresses.push(format!(
                    "/compare?ref={name}/{slug}&ref={owner}/{}",
                    model.slug()
                ));
                attacker.corrupt(model, &slug)
            }
            // The demo has no `node` or `vouch` drafts, and lists do not show these kinds.
            None if attack.is_valid() => continue,
            None => {
                let Change::Put { entry, .. } = put(&slug, &json!({ "kind": kind.name() })) else {
                    unreachable!()
                };
                attacker.corrupt(&Entry::parse(&entry).unwrap(), &slug)
            }
        };
        addresses.push(format!("/entries/{name}/{slug}"));
        changes.push(Change::Put {
            slug: slug.parse().unwrap(),
            kind: kind.to_string(),
            entry,
        });
    }
    world.publish(ags, changes);
    addresses.push(format!("/map?ref={name}/evil-asset"));
    addresses
}

/// Publishes two entries as a partner with a hostile name.
pub(super) fn publish_as_hostile_partner(world: &mut World) {
    let heidehelfer = world.entry_ref(UELZEN, "heidehelfer");
    world.publish(
        HOSTILE_PARTNER,
        vec![
            asset("hilfe", "Hilfe im Ort", "1"),
            feedback("lob", &heidehelfer),
        ],
    );
}

/// Returns the benign demo entries, each with its county's slug. An asset comes with its release.
fn entries(world: &World) -> Vec<(&'static str, Entry, EntryRef)> {
    let reader = world.store.reader();
    let mut entries = Vec::new();
    for ags in demo::COUNTIES {
        let load = |leaf: &Leaf| {
            let bytes = reader.entry(&leaf.entry().unwrap().0).unwrap().unwrap();
            Entry::parse(&bytes).unwrap()
        };
        let leaves = reader.leaves(&world.id(ags)).unwrap();
        let (releases, others): (Vec<_>, Vec<_>) = leaves
            .iter()
            .map(load)
            .partition(|entry| entry.release().is_some());
        for entry in others {
            let release = releases
                .iter()
                .find(|release| release.slug().asset() == *entry.slug());
            let entry = entry.with_release(release);
            entries.push((
                county::find(ags).unwrap().slug(),
                Entry::from_root(entry.root().clone()).unwrap(),
                world.entry_ref(ags, entry.slug().as_str()),
            ));
        }
    }
    entries.retain(|(_, entry, _)| !entry.slug().as_str().starts_with("evil"));
    entries
}

/// Runs an attack and visits every page that it can affect.
fn run_attack(world: &mut World, attack: Attack) -> Site {
    let unrelated = |site: &Site| site.page("/entries/coesfeld/klickmut-lernmaterial", "de");
    let before = unrelated(&Site::new(world, demo::DAYS));
    let mut addresses = publish(world, LOERRACH, attack);
    addresses.extend(
        [
            "/",
            "/new",
            "/new.atom",
            "/entries?q=evil&all=yes",
            "/publishers/uelzen",
            HEIDEHELFER,
            super::routes::COMPARISON,
        ]
        .map(str::to_owned),
    );
    let site = Site::new(world, demo::DAYS);
    for language in LANGUAGES {
        site.crawl(&addresses, language, |link| {
            language == "de" && link.contains("evil-")
        });
    }
    assert_eq!(before.one("main"), unrelated(&site).one("main"));
    // Hostile entries appear in lists and on other entries' pages only if they are valid.
    for (address, minimum) in [
        ("/entries?all=yes&publisher=loerrach", 6),
        ("/entries?all=yes&publisher=loerrach&kind=adoption", 1),
        (HEIDEHELFER, 1),
    ] {
        let page = site.page(address, "de");
        let count = local_links(&page)
            .filter(|link| link.contains("/evil-"))
            .count();
        assert!(
            if attack.is_valid() {
                count >= minimum
            } else {
                count == 0
            },
            "{address}: {count}"
        );
    }
    site
}

#[test]
fn escapes_markup_and_shows_link_hosts() {
    let mut world = demo::world();
    let page = run_attack(&mut world, Attack::Markup).page("/entries/loerrach/evil-asset", "de");
    assert_eq!(page.one("h1").text, MARKUP);
    let description = page.all(".prose .prose")[0];
    assert!(description.text.contains("evil <script&gt;"));
    let links: Vec<_> = description.all("a").iter().map(|link| &link.text).collect();
    assert_eq!(
        links,
        ["https://evil.example", "https://evil.example/\"onclick=\"x"]
    );
}

#[test]
fn renders_very_long_words_and_large_numbers() {
    let mut world = demo::world();
    let page = run_attack(&mut world, Attack::Overlong).page("/entries/loerrach/evil-asset", "en");
    assert!(page.text.contains(&"W".repeat(10_000)));
    assert!(page.text.contains("€10,000,000,000"));
}

#[test]
fn blank_texts_do_not_produce_empty_labels() {
    run_attack(&mut demo::world(), Attack::Blank);
}

#[test]
fn survives_control_characters_and_huge_numbers() {
    run_attack(&mut demo::world(), Attack::Forbidden);
}

#[test]
#[ignore = "slow: takes five seconds or more"]
fn survives_garbage_in_every_field() {
    run_attack(&mut demo::world(), Attack::Garbage);
}

#[test]
fn escapes_member_names() {
    let mut world = World::new(UELZEN, &[UELZEN, HOSTILE_PARTNER]);
    world.publish(UELZEN, vec![asset("heidehelfer", "heidehelfer", "1")]);
    publish_as_hostile_partner(&mut world);
    let pages = Site::new(&world, 0).crawl(&["/"], "de", |link| !link.contains('&'));
    for address in ["/map", "/new", "/entries", HEIDEHELFER] {
        assert!(
            pages[address].text.contains("Partner „=evil'><script>"),
            "{address}"
        );
    }
}
