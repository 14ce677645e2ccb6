//! Syncs the benchmark entries and their contents as one iroh-docs document. Uses on-disk stores
//! and direct addresses, without relay or discovery.
//!
//! A single document is the best case for iroh-docs, because one reconciliation covers all entries.
//! The iroh stores do not signal durability, so timing stops when the content of every entry is
//! present. The data may not be durable yet at that point. A single change is therefore measured
//! twice: without and with an explicit flush on both nodes.

use std::path::Path;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use anyhow::{anyhow, ensure};
use futures::{Stream, StreamExt, TryStreamExt};
use iroh::endpoint::presets;
use iroh::protocol::Router;
use iroh::{Endpoint, EndpointAddr, RelayMode};
use iroh_blobs::store::fs::FsStore;
use iroh_blobs::{BlobsProtocol, Hash};
use iroh_docs::actor::SyncHandle;
use iroh_docs::api::Doc;
use iroh_docs::api::protocol::{AddrInfoOptions, ShareMode};
use iroh_docs::engine::{DefaultAuthorStorage, Engine, LiveEvent};
use iroh_docs::protocol::Docs;
use iroh_docs::store::{Query, Store};
use iroh_docs::{AuthorId, Capability, ContentStatus};
use iroh_gossip::net::Gossip;
use tokio::runtime::Runtime;
use tokio::sync::Notify;

use crate::catalogs::Sizes;
use crate::metering::{Cost, Mark};
use crate::{entries, idle};

/// Number of runtime threads, the same as in a kreisnetz node.
const WORKERS: usize = 2;
/// Number of concurrent writes when filling the first node.
const WRITERS: usize = 64;
/// Timeout for a sync.
const PATIENCE: Duration = Duration::from_secs(1_200);
/// Interval for polling whether a blob has arrived.
const LOOK_EVERY: Duration = Duration::from_millis(5);

/// An iroh node running the docs, blobs and gossip protocols.
struct Node {
    runtime: Runtime,
    router: Router,
    blobs: FsStore,
    docs: Docs,
    docs_store: SyncHandle,
}

/// Results of one run.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Outcome {
    pub(crate) first: Cost,
    pub(crate) change: Cost,
    /// Median time until both nodes have flushed a change to disk.
    pub(crate) flushed_change: Duration,
}

/// The node that holds the benchmark entries. It is populated once and reused for every run.
pub(crate) struct Filled {
    node: Node,
    doc: Doc,
    author: AuthorId,
    capability: Capability,
    numbers: Vec<(usize, usize)>,
    entries: usize,
    changes: u64,
}

impl Node {
    fn start(folder: &Path) -> anyhow::Result<Self> {
        let runtime = tokio::runtime::Builder::new_multi_thread()
            .worker_threads(WORKERS)
            .enable_all()
            .build()?;

        std::fs::create_dir_all(folder.join("docs"))?;
        let (router, blobs, docs, docs_store) = runtime.block_on(async {
            let endpoint = Endpoint::builder(presets::Minimal)
                .relay_mode(RelayMode::Disabled)
                .clear_ip_transports();
            let endpoint = endpoint.bind_addr("127.0.0.1:0")?.bind().await?;
            let blobs = FsStore::load(folder.join("blobs"))
                .await
                .map_err(|error| anyhow!("{error}"))?;
            let gossip = Gossip::builder().spawn(endpoint.clone());

            // Equivalent to `Docs::persistent`, which does not expose the handle for flushing.
            let engine = Engine::spawn(
                endpoint.clone(),
                gossip.clone(),
                Store::persistent(folder.join("docs/docs.redb"))?,
                (*blobs).clone(),
                blobs.downloader(&endpoint),
                DefaultAuthorStorage::Persistent(folder.join("docs/default-author")),
                None,
            )
            .await?;
            let docs_store = engine.sync.clone();
            let docs = Docs::new(engine);

            let router = Router::builder(endpoint)
                .accept(iroh_blobs::ALPN, BlobsProtocol::new(&blobs, None))
                .accept(iroh_gossip::ALPN, gossip)
                .accept(iroh_docs::ALPN, docs.clone())
                .spawn();
            anyhow::Ok((router, blobs, docs, docs_store))
        })?;

        Ok(Self {
            runtime,
            router,
            blobs,
            docs,
            docs_store,
        })
    }

    fn address(&self) -> EndpointAddr {
        self.router.endpoint().addr()
    }

    /// Commits the open transactions of the docs store and the blob store concurrently. Returns
    /// the time at which both are durable.
    async fn flush(&self) -> anyhow::Result<Instant> {
        let (docs, blobs) = tokio::join!(self.docs_store.flush_store(), self.blobs.sync_db());
        docs?;
        blobs.map_err(|error| anyhow!("{error}"))?;
        Ok(Instant::now())
    }

    fn stop(self) -> anyhow::Result<()> {
        let Self {
            runtime,
            router,
            blobs,
            docs,
            docs_store,
        } = self;
        drop((docs, docs_store));
        // Shutting down the router also stops its protocols and the blob store.
        runtime
            .block_on(async { router.shutdown().await })
            .map_err(|error| anyhow!("{error}"))?;
        drop(blobs);
        runtime.shutdown_timeout(Duration::from_secs(10));
        Ok(())
    }
}

impl Filled {
    /// Starts a node and writes all entries into one document.
    pub(crate) fn new(folder: &Path, sizes: &Sizes) -> anyhow::Result<Self> {
        let node = Node::start(folder)?;
        let numbers: Vec<(usize, usize)> = sizes
            .iter()
            .flat_map(|(catalog, size)| (0..size).map(move |number| (catalog, number)))
            .collect();
        let entries = numbers.len();

        let (doc, author, capability) = node.runtime.block_on(async {
            let author = node.docs.author_create().await?;
            let doc = node.docs.create().await?;
            let writes = futures::stream::iter(numbers.clone()).map(|(catalog, number)| {
                let doc = doc.clone();
                async move {
                    doc.set_bytes(
                        author,
                        key(catalog, number),
                        entries::entry(catalog, number, 0),
                    )
                    .await
                }
            });
            writes
                .buffer_unordered(WRITERS)
                .try_for_each(|_| async { Ok(()) })
                .await?;

            let ticket = doc
                .share(ShareMode::Write, AddrInfoOptions::Addresses)
                .await?;
            anyhow::Ok((doc, author, ticket.capability))
        })?;

        Ok(Self {
            node,
            doc,
            author,
            capability,
            numbers,
            entries,
            changes: 0,
        })
    }

    /// Measures the initial sync of a new node, followed by several single-entry changes.
    pub(crate) fn measure(&mut self, folder: &Path) -> anyhow::Result<Outcome> {
        idle::wait();
        let second = Node::start(folder)?;
        let (first, doc, heard) = self.first_sync(&second)?;
        let mut changes = Vec::new();
        for _ in 0..crate::args::CHANGES {
            idle::wait();
            changes.push(self.one_change(&second, &heard)?);
        }
        changes.sort_by_key(|cost| cost.time);
        let change = changes[changes.len() / 2];
        let mut flushed = Vec::new();
        for _ in 0..crate::args::CHANGES {
            flushed.push(self.one_flushed_change(&second, &heard)?);
        }
        flushed.sort();
        drop((doc, heard));
        second.stop()?;
        // Ignore errors: the blob store may still be writing a file. The parent directory is
        // removed at the end anyway.
        let _ = std::fs::remove_dir_all(folder);
        Ok(Outcome {
            first,
            change,
            flushed_change: flushed[flushed.len() / 2],
        })
    }

    fn first_sync(&self, second: &Node) -> anyhow::Result<(Cost, Doc, Heard)> {
        let address = self.node.address();
        let hashes: Vec<Hash> = self
            .numbers
            .iter()
            .map(|(catalog, number)| Hash::new(entries::entry(*catalog, *number, 0)))
            .collect();

        second.runtime.block_on(async {
            let doc = second
                .docs
                .import_namespace(self.capability.clone())
                .await?;
            let heard = Heard::of(doc.subscribe().await?);
            let mark = Mark::now()?;
            doc.start_sync(vec![address]).await?;

            // iroh-docs stops emitting content events after a few thousand entries, so poll the
            // blob store instead.
            for hash in hashes {
                while !second
                    .blobs
                    .has(hash)
                    .await
                    .map_err(|error| anyhow!("{error}"))?
                {
                    ensure!(
                        mark.elapsed() < PATIENCE,
                        "iroh-docs lacks a content after {PATIENCE:?}"
                    );
                    tokio::time::sleep(LOOK_EVERY).await;
                }
            }
            let cost = mark.cost()?;

            let held = doc.get_many(Query::all().build()).await?.count().await;
            ensure!(
                held == self.entries,
                "{held} entries came, not {}",
                self.entries
            );
            Ok((cost, doc, heard))
        })
    }

    fn one_change(&mut self, second: &Node, heard: &Heard) -> anyhow::Result<Cost> {
        self.changes += 1;
        let content = entries::entry(0, 0, self.changes);
        let hash = Hash::new(&content);
        heard.wait_for(hash);
        let mark = Mark::now()?;
        self.node
            .runtime
            .block_on(self.doc.set_bytes(self.author, key(0, 0), content))?;
        let end = second.runtime.block_on(async {
            loop {
                match heard.came() {
                    Some(came) => return anyhow::Ok(came),
                    None => ensure!(
                        mark.elapsed() < PATIENCE,
                        "a change of iroh-docs did not come within {PATIENCE:?}"
                    ),
                }
                tokio::time::sleep(Duration::from_millis(1)).await;
            }
        })?;
        std::thread::sleep(Duration::from_millis(200));
        mark.cost_at(end)
    }

    /// Changes one entry and waits until both nodes have flushed it. The source flushes while the
    /// change is in transit, which is the best case for iroh-docs.
    fn one_flushed_change(&mut self, second: &Node, heard: &Heard) -> anyhow::Result<Duration> {
        self.changes += 1;
        let content = entries::entry(0, 0, self.changes);
        heard.wait_for(Hash::new(&content));
        let send = async {
            self.doc.set_bytes(self.author, key(0, 0), content).await?;
            self.node.flush().await
        };
        let receive = async {
            tokio::time::timeout(PATIENCE, heard.arrival()).await?;
            second.flush().await
        };
        let runtime = &self.node.runtime;
        // Exclude earlier writes from the measurement.
        runtime.block_on(async { tokio::try_join!(self.node.flush(), second.flush()) })?;
        idle::wait();
        let start = Instant::now();
        let (sent, received) = runtime.block_on(async { tokio::try_join!(send, receive) })?;
        Ok(sent.max(received) - start)
    }

    /// Shuts down the source node.
    pub(crate) fn stop(self) -> anyhow::Result<()> {
        drop(self.doc);
        self.node.stop()
    }
}

fn key(catalog: usize, number: usize) -> String {
    format!("{catalog:04}/{}", entries::slug(number))
}

/// Records when a node reports the arrival of a blob.
///
/// The node's events are consumed on a separate task, so that the benchmark never blocks the node.
struct Heard(Arc<Mutex<Word>>, Arc<Notify>);

struct Word {
    /// Hash of the awaited blob.
    wanted: Option<Hash>,
    came: Option<Instant>,
}

impl Heard {
    /// Starts listening to `events`. Must be called inside the node's runtime.
    fn of(
        mut events: impl Stream<Item = anyhow::Result<LiveEvent>> + Send + Unpin + 'static,
    ) -> Self {
        let word = Arc::new(Mutex::new(Word {
            wanted: None,
            came: None,
        }));
        let arrived = Arc::new(Notify::new());
        let heard = Self(Arc::clone(&word), Arc::clone(&arrived));
        tokio::spawn(async move {
            while let Some(Ok(event)) = events.next().await {
                let Some(hash) = content_of(&event) else {
                    continue;
                };
                let now = Instant::now();
                let mut word = word.lock().unwrap_or_else(PoisonError::into_inner);
                if word.wanted == Some(hash) {
                    word.came = word.came.or(Some(now));
                    arrived.notify_one();
                }
            }
        });
        heard
    }

    fn wait_for(&self, hash: Hash) {
        let mut word = self.lock();
        (word.wanted, word.came) = (Some(hash), None);
    }

    /// Waits until the expected blob has arrived.
    async fn arrival(&self) {
        while self.came().is_none() {
            self.1.notified().await;
        }
    }

    fn came(&self) -> Option<Instant> {
        self.lock().came
    }

    fn lock(&self) -> MutexGuard<'_, Word> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Returns the hash of the blob that `event` reports as available, if any.
fn content_of(event: &LiveEvent) -> Option<Hash> {
    match event {
        LiveEvent::ContentReady { hash } => Some(*hash),
        LiveEvent::InsertRemote {
            entry,
            content_status: ContentStatus::Complete,
            ..
        } => Some(entry.content_hash()),
        _ => None,
    }
}
