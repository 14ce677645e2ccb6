//! Writes valid inputs for every fuzz target to `corpus/TARGET` in this crate's directory.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, anyhow};
use kreisnetz_lifecycle::backup::create;
use kreisnetz_api::endpoint::Endpoint;
use kreisnetz_api::{Moment, SearchRequest};
use kreisnetz_bundle::Writer;
use kreisnetz_catalog::{Chain, Conflict, Ranked, Since, Terms, Trustee};
use kreisnetz_entries::draft::{Draft, Resolved};
use kreisnetz_entries::manifest::{Manifest, ManifestFile};
use kreisnetz_fuzz::{Author, founder};
use kreisnetz_home::Home;
use kreisnetz_home::config::{HomeLocation, Sources, load};
use kreisnetz_identity::Verified;
use kreisnetz_protocol::{Announcement, DeltaFrames, Hello, Request, Response, SmallDelta};
use kreisnetz_testkit::{County, START, network, put, put_encoded};
// This binary is instrumented like the fuzz targets, so the instrumentation runtime must be linked.
use libfuzzer_sys as _;

const RECOVERY_KEY: &str = include_str!("../../../../crates/identity/tests/golden/recovery-key.txt");

/// A `publiccode.yml` file that covers every section.
const PUBLICCODE: &str = r#"publiccodeYmlVersion: "0.5.0"
name: KUUBU
applicationSuite: Digitale Dörfer
url: https://git.example/uelzen/kuubu.git
landingURL: https://kuubu.example
releaseDate: 2026-05-04
softwareVersion: "2.4"
logo: img/logo.svg
platforms: [web, linux]
categories: [crm, local-government]
developmentStatus: stable
softwareType: standalone/web
isBasedOn: [https://git.example/other/base.git]
intendedAudience: { countries: [DE], scope: [society, government] }
description:
  de:
    genericName: Ehrenamtsbörse
    shortDescription: Vermittelt Ehrenamt im Landkreis.
    longDescription: Vereine stellen Aufgaben ein, Freiwillige melden sich.
    documentation: https://kuubu.example/doc
    features: [Suche, Karte]
    screenshots: [img/karte.png]
legal: { license: EUPL-1.2, repoOwner: Landkreis Uelzen }
maintenance:
  type: internal
  contacts: [{ name: Digitalisierung, email: digital@uelzen.example }]
localisation: { localisationReady: true, availableLanguages: [de, en] }
dependsOn:
  open: [{ name: PostgreSQL, versionMin: "15", optional: false }]
"#;

fn main() -> Result<()> {
    let here = Path::new(env!("CARGO_MANIFEST_DIR"));
    let corpus = Corpus(here.join("corpus"));
    let content = here.join("../../testnet/content");
    let texts = texts_below(&content)?;

    let mut entries = BTreeMap::new();
    for (path, text) in &texts {
        corpus.keep("draft", text.as_bytes())?;
        let Some(slug) = path.file_stem().and_then(|stem| stem.to_str()) else {
            continue;
        };
        if let Some(resolved) = resolved(slug, text) {
            corpus.keep("entry", resolved.entry().bytes())?;
            if let Some(manifest) = resolved.manifest() {
                corpus.keep("manifest", &manifest.encode())?;
            }
            let entry = resolved.entry();
            let change = put_encoded(slug, entry.kind_name(), entry.bytes().to_vec());
            entries.insert(slug.to_owned(), change);
        }
    }
    let files = (0..50).map(|number| {
        ManifestFile::new(
            format!("unterlagen/{number}.pdf").parse().expect("a path"),
            number,
            [1; 32],
            [2; 32],
        )
    });
    corpus.keep("manifest", &Manifest::new(files.collect())?.encode())?;

    let mut uelzen = founder(0);
    let first = uelzen.publish(vec![put("kuubu", "kuubu")]);
    let newest = uelzen.publish(entries.into_values().collect());
    let mut twin = founder(0);
    let other = twin.publish(vec![put("mobil", "mobil")]);
    let conflict = Conflict::between(&first, &other).context("a conflict")?;
    corpus.keep("head", &conflict.encode())?;
    for head in [first.bytes(), newest.bytes()] {
        corpus.keep("head", head)?;
        corpus.keep("gossip", head)?;
    }
    let mut coesfeld = founder(1);
    let of_coesfeld = coesfeld.publish(vec![put("kuubu", "kuubu")]);
    corpus.keep("gossip", of_coesfeld.bytes())?;
    corpus.keep(
        "gossip",
        &Announcement::Change(small_delta(&coesfeld, &of_coesfeld)?).encode(),
    )?;
    corpus.keep("inception", uelzen.identity().bytes())?;
    corpus.keep("charter", &charter(&uelzen)?.encode())?;
    corpus.keep("sheet", RECOVERY_KEY.as_bytes())?;
    corpus.keep("sheet", sheet(&uelzen)?.as_bytes())?;

    let mut bundle = Vec::new();
    let mut writer = Writer::new(&mut bundle, network())?;
    writer.write_catalog(
        uelzen.identity(),
        &newest,
        &uelzen.leaves,
        bytes_of(&uelzen).map(Ok::<_, std::io::Error>),
    )?;
    writer.finish()?;
    corpus.keep("bundle", &bundle)?;
    corpus.keep("backup", &backup(&uelzen, &bundle)?)?;

    requests(&corpus, &first)?;
    frames(&corpus, &coesfeld, &of_coesfeld)?;
    corpus.keep("publiccode", PUBLICCODE.as_bytes())?;
    let search = SearchRequest {
        q: "digitale dörfer".into(),
        kind: vec!["asset".into()],
        limit: Some(20),
        all: true,
        ..SearchRequest::default()
    };
    let uri = search.to_uri();
    corpus.keep("query", uri.trim_start_matches("/v1/search?").as_bytes())?;
    corpus.keep(
        "query",
        b"after=7&wait=20&publisher=uelzen&publisher=coesfeld&min-adopters=2&lang=de",
    )
}

/// Root directory of all corpora.
struct Corpus(PathBuf);

impl Corpus {
    fn keep(&self, target: &str, bytes: &[u8]) -> Result<()> {
        let folder = self.0.join(target);
        fs::create_dir_all(&folder)?;
        fs::write(
            folder.join(kreisnetz_identity::Digest::of(bytes).to_string()),
            bytes,
        )?;
        Ok(())
    }
}

fn texts_below(folder: &Path) -> Result<Vec<(PathBuf, String)>> {
    let mut texts = Vec::new();
    for file in fs::read_dir(folder)? {
        let path = file?.path();
        if path.is_dir() {
            texts.extend(texts_below(&path)?);
        } else if path
            .extension()
            .is_some_and(|extension| extension == "toml")
        {
            texts.push((path.clone(), fs::read_to_string(&path)?));
        }
    }
    Ok(texts)
}

fn resolved(slug: &str, text: &str) -> Option<Resolved> {
    Draft::parse(&format!("drafts/{slug}.toml"), text)
        .ok()?
        .resolve(&Author::default())
        .ok()
}

fn bytes_of(county: &County) -> impl Iterator<Item = Vec<u8>> {
    county
        .leaves
        .iter()
        .filter_map(|leaf| county.entries.get(&leaf.entry()?.0).cloned())
}

fn charter(county: &County) -> Result<Chain> {
    let terms = Terms {
        name: "fuzzed".to_owned(),
        trustees: vec![Trustee {
            identity: county.identity().clone(),
            addresses: vec!["/ip4/203.0.113.10/tcp/4480".to_owned()],
        }],
        ..Terms::default()
    };
    Ok(Chain::found(network(), terms.clone())?.propose(terms)?)
}

fn sheet(county: &County) -> Result<String> {
    let inception = hex::encode(county.identity().bytes());
    let charter = hex::encode(charter(county)?.encode());
    Ok(format!(
        "1 2 3 4 5 6 7 8\n{RECOVERY_KEY}\
         -----BEGIN KREISNETZ IDENTITY-----\n{inception}\n-----END KREISNETZ IDENTITY-----\n\
         -----BEGIN KREISNETZ CHARTER-----\n{charter}\n-----END KREISNETZ CHARTER-----\n"
    ))
}

fn backup(county: &County, bundle: &[u8]) -> Result<Vec<u8>> {
    let folder = tempfile::tempdir()?;
    let home = Home::new(folder.path());
    fs::write(home.charter(), charter(county)?.encode())?;
    fs::write(folder.path().join("config.toml"), "[backup]\nkeep = 7\n")?;

    let catalog = folder.path().join("catalog");
    let target = folder.path().join("kuubu.tar");
    fs::write(&catalog, bundle)?;
    let location = HomeLocation {
        home: folder.path().to_owned(),
        explicit: true,
    };
    let loaded = load(Sources {
        location,
        system: folder.path().join("etc"),
        variables: BTreeMap::new(),
    })
    .map_err(|failure| anyhow!("{failure}"))?;
    let now = Moment::from_unix(START.as_seconds())?;
    create(
        &loaded,
        county.identity().publisher(),
        "uelzen",
        File::open(&catalog)?,
        &Default::default(),
        &target,
        now,
    )
    .map_err(|failure| anyhow!("{failure}"))?;
    Ok(fs::read(target)?)
}

fn hello() -> Hello {
    Hello {
        charter: None,
        network: Hello::network_prefix(&network()),
        fingerprint: kreisnetz_catalog::fingerprint(&[]),
        count: 0,
    }
}

fn requests(corpus: &Corpus, head: &Verified<kreisnetz_catalog::Head>) -> Result<()> {
    let publisher = head.publisher;
    let rank = head.rank();
    let requests = [
        Request::Hello(hello()),
        Request::Frontier,
        Request::Fingerprints,
        Request::Lists([0, 9, 255].into_iter().collect()),
        Request::Delta {
            publisher,
            since: Some(rank),
        },
        Request::Identity { publisher },
        Request::Batch(vec![(publisher, None), (publisher, Some(rank))]),
        Request::Offer(head.bytes().to_vec()),
        Request::Conflict { publisher },
        Request::Loser {
            publisher,
            head: head.digest(),
        },
        Request::Clock,
    ];
    requests
        .iter()
        .try_for_each(|request| corpus.keep("request", &request.encode()))
}

fn small_delta(county: &County, head: &Verified<kreisnetz_catalog::Head>) -> Result<SmallDelta> {
    let mut entries = bytes_of(county);
    SmallDelta::collect(head, Since::Start, &county.leaves, usize::MAX, |_| {
        entries.next()
    })
    .context("an entry is missing")
}

fn frames(
    corpus: &Corpus,
    county: &County,
    head: &Verified<kreisnetz_catalog::Head>,
) -> Result<()> {
    let greeting = vec![
        Response::Hello(hello()).encode(),
        Response::Frontier(Vec::new()).encode(),
        Response::End.encode(),
    ];
    let mut delta = DeltaFrames::opening(head.bytes(), Since::Start, &county.leaves);
    let mut entries = DeltaFrames::entries();
    for entry in bytes_of(county) {
        delta.extend(entries.push(entry));
    }
    delta.extend(entries.finish());
    let identity = vec![Response::Inception(founder(2).identity().bytes().to_vec()).encode()];
    for (question, answer) in [greeting, delta, identity].iter().enumerate() {
        let mut input = vec![u8::try_from(question)?];
        for frame in answer {
            input.extend(u32::try_from(frame.len())?.to_be_bytes());
            input.extend(frame);
        }
        corpus.keep("frame", &input)?;
    }
    Ok(())
}
