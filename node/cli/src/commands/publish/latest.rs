//! Asks the node for the latest release of one of our entries.

use std::collections::BTreeMap;
use std::io::{self, Read};
use std::time::Duration;

use kreisnetz_api::i18n::Language;
use kreisnetz_api::{DraftText, FetchData, FetchProgress, FetchRequest, FileRequest, ShowRequest};
use kreisnetz_authoring::share::{Published, Share};
use kreisnetz_entries::encoding::decode_lossy;
use kreisnetz_entries::schema::FieldName;
use kreisnetz_home::blocking::spawn_blocking;
use tokio::sync::watch;

use crate::client::Client;

/// Returns the files of our entry `earlier`. After a recovery, their list comes from another node.
async fn published_files(client: &Client, earlier: &DraftText) -> Option<FetchData> {
    let request = FetchRequest {
        reference: format!("self/{}", earlier.slug.as_ref()?),
        // The next release is often the fix for a recalled one.
        despite_recall: true,
        dry_run: true,
        ..FetchRequest::default()
    };
    let progress = watch::Sender::new(FetchProgress::default());
    client.fetch(&request, Duration::ZERO, &progress).await.ok()
}

/// Whether the files of `share` are those of the latest release of `entry`.
pub(super) async fn is_published(client: &Client, share: &Share, entry: &DraftText) -> bool {
    let published = published_files(client, entry).await;
    published.is_some_and(|release| share.is_among(&release.files))
}

/// Returns the notes of the release `version` of `entry` in each language, or `None` if it has no such release.
pub(super) async fn published_notes(
    client: &Client,
    entry: &DraftText,
    version: &str,
) -> Option<Vec<(Language, String)>> {
    let request = ShowRequest {
        reference: format!("self/{}@{version}", entry.slug.as_ref()?),
        ..ShowRequest::default()
    };
    let body = client.call(&request).await.ok()?.data.body;
    let translations = Language::ALL.into_iter().filter_map(|language| {
        let notes = body.get(FieldName::ReleaseNotes.as_str())?;
        Some((language, notes.get(language.tag())?.as_str()?.to_owned()))
    });
    Some(translations.collect())
}

/// Like [`published_files`], with the texts of the licence files and the `publiccode.yml`, as far as this
/// node has them.
pub(super) async fn published_release(client: &Client, earlier: &DraftText) -> Option<Published> {
    let listed = published_files(client, earlier).await?;
    let mut texts = BTreeMap::new();
    for file in Published::text_files(&listed.files) {
        let path = file.path.as_untrusted().to_owned();
        let request = FileRequest {
            manifest: listed.manifest.clone(),
            reference: listed.reference.to_string(),
            path: path.clone(),
            despite_recall: true,
        };
        // Without a text, the author is asked.
        if file.held_bytes == file.size_bytes
            && let Ok(reader) = client.as_owner().download(&request, Duration::ZERO).await
            && let Ok(Ok(bytes)) = spawn_blocking(|| read_all(reader)).await
        {
            texts.insert(path, decode_lossy(&bytes));
        }
    }
    Some(Published {
        files: listed.files,
        texts,
    })
}

fn read_all(mut reader: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    reader.read_to_end(&mut bytes)?;
    Ok(bytes)
}
