//! The `/kreisnetz/files/2` protocol, and a member that publishes and serves single-file assets.

use std::collections::HashMap;
use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::time::Duration;

use ciborium::Value;
use futures::AsyncWriteExt;
use tokio::time::{sleep, timeout};

use super::catalog::{Catalog, Entry};
use super::connection::{FILE_PROTOCOL, FILE_REQUESTS};
use super::gossip::{Gossip, Topic};
use super::sync::{self, Handler};
use super::{Connection, Id, Publisher, Target, Visitor, cbor};

/// Path of each asset's only file.
pub(crate) const PATH: &str = "daten.csv";

const MANIFEST: u64 = 0;
const HAVE: u64 = 1;
pub(crate) const GROUPS: u64 = 2;
/// Interval at which the attacker reconnects. Each new connection makes the nodes retry fetching
/// its files.
const RECONNECT_AFTER: Duration = Duration::from_secs(10);
const RESPONSE_TIMEOUT: Duration = Duration::from_secs(15);

/// An asset with a single file, which must be small enough that its root hash suffices to verify
/// it.
#[derive(Clone)]
pub(crate) struct Asset {
    pub(crate) slug: &'static str,
    /// The SHA-256 hash that the manifest states for the file.
    pub(crate) sha256: Id,
    pub(crate) licence: &'static str,
    pub(crate) title: &'static str,
    /// Whether the manifest has unknown fields.
    pub(crate) is_extended: bool,
    /// Number of requests for the file, shared between clones.
    requests: Arc<AtomicU64>,
}

impl Asset {
    /// Creates a valid asset with one file, whose content is `slug`.
    pub(crate) fn new(slug: &'static str) -> Self {
        Self {
            slug,
            sha256: cbor::sha256(slug.as_bytes()),
            licence: "CC0-1.0",
            title: "Beispiel",
            is_extended: false,
            requests: Arc::default(),
        }
    }

    pub(crate) fn requests(&self) -> u64 {
        self.requests.load(Ordering::Relaxed)
    }

    /// Requests the asset's manifest and file from `target` as a non-member. Returns the number of
    /// successes.
    pub(crate) async fn served_by(
        &self,
        publisher: &Id,
        target: &Target,
        guest: &Visitor,
    ) -> io::Result<u64> {
        let connection = Connection::open(target, guest, sync::empty_node(target)).await?;
        let mut served = 0;
        for request in [
            sync::message(MANIFEST, self.set(publisher)),
            sync::message(GROUPS, self.groups(publisher)),
        ] {
            let mut stream = connection.stream(FILE_PROTOCOL).await?;
            sync::write(&mut stream, &request).await?;
            stream.close().await?;
            let (kind, _) = timeout(RESPONSE_TIMEOUT, sync::read(&mut stream)).await??;
            if kind == GROUPS {
                served += 1;
            }
        }
        Ok(served)
    }

    fn size(&self) -> Value {
        (self.slug.len() as u64).into()
    }

    fn root(&self) -> Value {
        cbor::bytes(blake3::hash(self.slug.as_bytes()).as_bytes())
    }

    /// The id of the file set.
    fn set(&self, publisher: &Id) -> Value {
        cbor::bytes(set_id(publisher, self.slug, &self.manifest()))
    }

    fn groups(&self, publisher: &Id) -> Value {
        Value::Array(vec![
            self.set(publisher),
            self.root(),
            self.size(),
            0.into(),
            1.into(),
        ])
    }

    fn manifest(&self) -> Vec<u8> {
        let file = Value::Array(vec![
            PATH.into(),
            self.size(),
            cbor::bytes(self.sha256),
            self.root(),
        ]);
        let edit = |value| {
            if self.is_extended {
                cbor::extend(value)
            } else {
                value
            }
        };
        cbor::encode(&edit(cbor::map([
            ("v", 1.into()),
            ("files", Value::Array(vec![edit(file)])),
        ])))
    }

    fn digest(&self) -> Value {
        cbor::bytes(cbor::sha256(&self.manifest()))
    }

    /// Returns the response header and payload, or `None` if the request is not for this asset.
    pub(crate) fn respond(&self, publisher: &Id, kind: u64, body: &Value) -> Option<Vec<Vec<u8>>> {
        match kind.checked_sub(FILE_REQUESTS)? {
            MANIFEST if *body == self.set(publisher) => Some(follows(self.manifest())),
            HAVE if *body == self.set(publisher) => Some(vec![sync::message(
                HAVE,
                Value::Array(vec![1.into(), self.size()]),
            )]),
            GROUPS if *body == self.groups(publisher) => {
                self.requests.fetch_add(1, Ordering::Relaxed);
                Some(follows(self.slug.into()))
            }
            _ => None,
        }
    }

    /// Returns the body of the release, which names the files.
    pub(crate) fn files(&self) -> Value {
        let one = |value: Value| Value::Array(vec![value]);
        cbor::map([
            ("number", 1.into()),
            ("licence", self.licence.into()),
            ("version", "1".into()),
            (
                "files",
                one(cbor::map([("path", PATH.into()), ("role", "main".into())])),
            ),
            (
                "manifest",
                cbor::map([
                    ("digest", self.digest()),
                    ("bytes", self.size()),
                    ("files", 1.into()),
                ]),
            ),
        ])
    }

    pub(crate) fn release(&self) -> Entry {
        let slug = format!(
            "{}--{:.16}",
            self.slug,
            hex::encode(cbor::sha256(&self.manifest()))
        );
        entry("release", &slug, self.title, [("body", self.files())])
    }

    pub(crate) fn entry(&self) -> Entry {
        let german = |text: &str| cbor::map([("de", text.trim().into())]);
        let one = |value: Value| Value::Array(vec![value]);

        let body = cbor::map([
            ("type", "dataset".into()),
            ("state", "operation".into()),
            ("privacy", "none".into()),
            ("maintenance", cbor::map([("type", "internal".into())])),
        ]);

        entry(
            "asset",
            self.slug,
            self.title,
            [
                ("summary", german("Erträge und Aufwendungen als Tabelle.")),
                (
                    "description",
                    german(&"Die Tabelle nennt Erträge und Aufwendungen. ".repeat(4)),
                ),
                ("tasks", one("finanzwesen".into())),
                ("body", body),
            ],
        )
    }
}

/// File sets of many distinct files of eight bytes.
#[derive(Default)]
pub(crate) struct TinyFiles {
    /// The manifest and the number of files of each set.
    sets: HashMap<Id, (Vec<u8>, u64)>,
    /// The content of each file by its root hash, and whether it has been requested.
    contents: HashMap<Id, ([u8; 8], AtomicBool)>,
}

impl TinyFiles {
    /// Adds a set of `count` files, and returns the value of its entry's field `manifest`.
    pub(crate) fn add(&mut self, publisher: &Id, slug: &str, count: u64) -> serde_json::Value {
        let files = (0..count).map(|number| {
            let content = (self.contents.len() as u64).to_be_bytes();
            let root = *blake3::hash(&content).as_bytes();
            self.contents
                .insert(root, (content, AtomicBool::new(false)));
            Value::Array(vec![
                format!("{number:05}.bin").into(),
                8.into(),
                cbor::bytes(cbor::sha256(&content)),
                cbor::bytes(root),
            ])
        });
        let files = Value::Array(files.collect());
        let manifest = cbor::encode(&cbor::map([("v", 1.into()), ("files", files)]));

        let digest = hex::encode(cbor::sha256(&manifest));
        self.sets
            .insert(set_id(publisher, slug, &manifest), (manifest, count));
        serde_json::json!({ "digest": digest, "bytes": 8 * count, "files": count })
    }

    /// Returns the number of files that were requested, and the number of all files.
    pub(crate) fn progress(&self) -> (usize, usize) {
        let files = self.contents.values();
        let requested = files.filter(|(_, is_requested)| is_requested.load(Ordering::Relaxed));
        (requested.count(), self.contents.len())
    }

    /// Returns the response header and payload, or `None` if the request is for something else.
    pub(crate) fn respond(&self, kind: u64, body: &Value) -> Option<Vec<Vec<u8>>> {
        let id = |value: &Value| Id::try_from(value.as_bytes()?.as_slice()).ok();
        match kind.checked_sub(FILE_REQUESTS)? {
            MANIFEST => {
                let (manifest, _) = self.sets.get(&id(body)?)?;
                Some(follows(manifest.clone()))
            }
            HAVE => {
                let &(_, count) = self.sets.get(&id(body)?)?;
                let have = Value::Array(vec![count.into(), (8 * count).into()]);
                Some(vec![sync::message(HAVE, have)])
            }
            GROUPS => {
                let (content, is_requested) =
                    self.contents.get(&id(body.as_array()?.get(1)?)?)?;
                is_requested.store(true, Ordering::Relaxed);
                Some(follows(content.to_vec()))
            }
            _ => None,
        }
    }
}

fn set_id(publisher: &Id, slug: &str, manifest: &[u8]) -> Id {
    let manifest = cbor::sha256(manifest);
    cbor::sha256(
        &[
            b"kreisnetz/files/1",
            &publisher[..],
            &manifest,
            slug.as_bytes(),
        ]
        .concat(),
    )
}

fn follows(bytes: Vec<u8>) -> Vec<Vec<u8>> {
    vec![sync::message(GROUPS, (bytes.len() as u64).into()), bytes]
}

fn entry<'a>(
    kind: &'static str,
    slug: &str,
    title: &str,
    fields: impl IntoIterator<Item = (&'a str, Value)>,
) -> Entry {
    let envelope = [
        ("v", 1.into()),
        ("kind", kind.into()),
        ("slug", slug.into()),
        ("title", cbor::map([("de", title.into())])),
        ("issued", "2026-01-02".into()),
        ("modified", "2026-01-02".into()),
    ];
    Entry {
        slug: slug.to_owned(),
        kind,
        bytes: cbor::encode(&cbor::map(envelope.into_iter().chain(fields))),
    }
}

/// Builds the catalog entry that declares `node` as the node of `member`.
pub(crate) fn node_entry(member: &Publisher, node: &Visitor) -> Entry {
    let proof = node.node_proof(&member.id).unwrap_or_default();
    let node = cbor::map([
        ("peer_id", node.peer_id().into()),
        ("proof", cbor::bytes(proof)),
    ]);
    entry(
        "node",
        "node",
        "Knoten",
        [("body", cbor::map([("nodes", Value::Array(vec![node]))]))],
    )
}

/// Publishes the assets and serves their files until the future is dropped.
///
/// The slugs must be in ascending order and sort after "node".
pub(crate) async fn offer(target: Target, member: Publisher, assets: Vec<Asset>) {
    let node = Visitor::hostile(0);
    let mut entries = vec![node_entry(&member, &node)];
    entries.extend(
        assets
            .iter()
            .flat_map(|asset| [asset.entry(), asset.release()]),
    );
    let catalog = Catalog::new(entries.len() as u64, move |number| {
        entries[number as usize].clone()
    });
    let head = member.head(1, None, catalog.summary);

    let id = member.id;
    let otherwise = catalog.served_by(&target, &member);
    let handler: Handler = Arc::new(move |kind, body| {
        let response = assets
            .iter()
            .find_map(|asset| asset.respond(&id, kind, body));
        match response {
            Some(frames) => Box::new(frames.into_iter()),
            None => otherwise(kind, body),
        }
    });

    loop {
        let offering = async {
            let connection = Connection::open(&target, &node, handler.clone()).await?;
            let mut gossip = Gossip::join(&connection, &target.network).await?;
            gossip
                .publish(Topic::Heads, std::slice::from_ref(&head))
                .await?;
            connection.closed().await;
            io::Result::Ok(())
        };
        drop(timeout(RECONNECT_AFTER, offering).await);
        sleep(Duration::from_secs(1)).await;
    }
}
