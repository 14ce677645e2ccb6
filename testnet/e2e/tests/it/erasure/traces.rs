//! Helpers that search a home for a word, and that act as a peer to request files from a node.

use std::fs;
use std::future::poll_fn;
use std::path::{Path, PathBuf};

use kreisnetz_blobs::Blob;
use kreisnetz_blobs::FileSet;
use kreisnetz_entries::manifest::Manifest;
use kreisnetz_identity::PublisherId;
use kreisnetz_net::frames;
use kreisnetz_protocol::{TransferRequest, TransferResponse};
use libp2p::core::muxing::StreamMuxerExt;
use libp2p::core::upgrade::{OutboundConnectionUpgrade, Version};
use libp2p::identity::Keypair;
use libp2p::{tcp, tls, yamux};
use multistream_select::dialer_select_proto;
use tantivy::{Document, TantivyDocument};

use crate::town::{Node, STALL_TIMEOUT};

/// Case-insensitive search for `word`.
pub(super) fn contains(bytes: &[u8], word: &str) -> bool {
    let word = word.as_bytes();
    let (lower, upper) = (word[0].to_ascii_lowercase(), word[0].to_ascii_uppercase());
    memchr::memchr2_iter(lower, upper, bytes)
        .filter_map(|start| bytes[start..].get(..word.len()))
        .any(|found| found.eq_ignore_ascii_case(word))
}

/// Returns the paths in the node's home whose name or content contains `word`.
pub(crate) fn find_on_disk(node: &Node, word: &str) -> Vec<PathBuf> {
    let mut found = Vec::new();
    walk(&node.home, word, &mut found);
    // These are the user's own files.
    found.retain(|path| !path.starts_with(node.drafts()));
    let index = node.home.join("index");
    // A running node may replace index files during the read, so treat errors as a match.
    if index_contains(&index, word).unwrap_or(true) {
        found.push(index);
    }
    found
}

fn walk(folder: &Path, word: &str, found: &mut Vec<PathBuf>) {
    for entry in fs::read_dir(folder).into_iter().flatten().flatten() {
        let path = entry.path();
        if path.is_dir() {
            walk(&path, word, found);
        }
        let content = path.is_file().then(|| fs::read(&path).ok()).flatten();
        if contains(entry.file_name().as_encoded_bytes(), word)
            || content.is_some_and(|content| contains(&content, word))
        {
            found.push(path);
        }
    }
}

/// Whether the search index in `folder` contains `word`, even in deleted documents.
///
/// A leftover segment file counts as a match.
fn index_contains(folder: &Path, word: &str) -> tantivy::Result<bool> {
    let index = tantivy::Index::open_in_dir(folder)?;
    let schema = index.schema();
    let segments = index.searchable_segments()?;
    for segment in &segments {
        let reader = tantivy::SegmentReader::open(segment)?;
        for (field, _) in schema.fields().filter(|(_, field)| field.is_indexed()) {
            let inverted = reader.inverted_index(field)?;
            let mut terms = inverted.terms().stream()?;
            while terms.advance() {
                if contains(terms.key(), word) {
                    return Ok(true);
                }
            }
        }
        let store = reader.get_store_reader(1)?;
        for document in 0..reader.max_doc() {
            let stored: TantivyDocument = store.get(document)?;
            if contains(stored.to_json(&schema).as_bytes(), word) {
                return Ok(true);
            }
        }
    }
    let ids: Vec<String> = segments
        .iter()
        .map(|segment| segment.id().uuid_string())
        .collect();
    Ok(fs::read_dir(folder)?.flatten().any(|file| {
        let name = file.file_name().to_string_lossy().into_owned();
        name.ends_with(".store") && !ids.iter().any(|id| name.starts_with(id))
    }))
}

fn publisher_id(node: &Node, county: &str) -> PublisherId {
    let known = node.data(&format!("trust {county}"));
    known["publisher"]["id"].as_str().unwrap().parse().unwrap()
}

/// Requests the manifest of an entry and its first file. Returns how many requests the node served.
pub(super) fn count_served(node: &Node, reference: &str, manifest: &Manifest) -> usize {
    let (county, slug) = reference.split_once('/').unwrap();
    let set = FileSet {
        publisher: publisher_id(node, county),
        slug: slug.parse().unwrap(),
        manifest: manifest.digest(),
    }
    .id();
    let file = &manifest.files()[0];
    let requests = [
        TransferRequest::Manifest { set },
        TransferRequest::Groups {
            set,
            root: *file.blake3(),
            size: file.size(),
            groups: Blob::from(file).groups(),
        },
    ];

    let runtime = tokio::runtime::Builder::new_current_thread()
        .enable_all()
        .build();
    runtime.unwrap().block_on(async {
        let socket = tokio::net::TcpStream::connect(("127.0.0.1", node.port)).await;
        let socket = tcp::tokio::TcpStream(socket.unwrap());
        let (name, socket) = dialer_select_proto(socket, ["/tls/1.0.0"], Version::V1)
            .await
            .unwrap();
        let security = tls::Config::new(&Keypair::generate_ed25519()).unwrap();
        let (_, socket) = security.upgrade_outbound(socket, name).await.unwrap();
        let (name, socket) = dialer_select_proto(socket, ["/yamux/1.0.0"], Version::V1)
            .await
            .unwrap();
        let mut muxer = yamux::Config::default()
            .upgrade_outbound(socket, name)
            .await
            .unwrap();

        let mut streams = Vec::new();
        for _ in &requests {
            streams.push(
                poll_fn(|context| muxer.poll_outbound_unpin(context))
                    .await
                    .unwrap(),
            );
        }
        tokio::spawn(async move {
            while poll_fn(|context| muxer.poll_inbound_unpin(context))
                .await
                .is_ok()
            {}
        });

        let mut count = 0;
        for (stream, request) in streams.into_iter().zip(requests) {
            let selected = dialer_select_proto(stream, ["/kreisnetz/files/2"], Version::V1).await;
            let (_, mut stream) = selected.unwrap();
            let deadline = tokio::time::Instant::now() + STALL_TIMEOUT;
            frames::write(&mut stream, &request.encode(), 1024, deadline)
                .await
                .unwrap();
            let response = frames::read(&mut stream, 1024, deadline)
                .await
                .unwrap()
                .unwrap();
            match TransferResponse::decode(&response).unwrap() {
                TransferResponse::Follows(_) => count += 1,
                TransferResponse::Absent => {}
                other => panic!("{other:?}"),
            }
        }
        count
    })
}
