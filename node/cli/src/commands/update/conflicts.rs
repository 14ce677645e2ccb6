//! Explains the files that both the county and the new release have changed.

use std::io::Read;
use std::path::Path;

use kreisnetz_api::failure::{Failure, failure};
use kreisnetz_api::i18n::{Message, Value, msg};
use kreisnetz_api::{FetchRequest, FileRequest, FolderItem};
use kreisnetz_blobs::{Action, Step};
use kreisnetz_entries::manifest::{Manifest, ManifestFile};
use kreisnetz_home::blocking::spawn_blocking;
use kreisnetz_identity::Digest;
use kreisnetz_wording::file_changes;

use crate::asset_files::fetch;
use crate::client::Client;
use crate::render::layout::message_line;
use crate::session::Session;

/// Number of conflicts whose files are fetched and compared.
const COMPARED_MAX: usize = 10;
const FILE_BYTES_MAX: u64 = 1 << 20;
const LINES_MAX: usize = 100;

/// Fails if any of the `steps` is a conflict, after showing how the two `releases` differ there.
pub(super) async fn refuse(
    session: &mut Session<'_>,
    client: &Client,
    folder: &Path,
    item: &FolderItem,
    releases: [&Manifest; 2],
    steps: &[Step],
) -> Result<(), Failure> {
    let conflicts = steps.iter().filter(|step| step.action == Action::Conflict);
    let conflicts: Vec<_> = conflicts.collect();
    let Some(first) = conflicts.first() else {
        return Ok(());
    };

    for step in conflicts.iter().take(COMPARED_MAX) {
        let mut lines = None;
        if let (Some(old), Some(new)) = (&step.old, &step.new)
            && let Some(before) = text(session, client, item, releases[0], old).await
            && let Some(after) = text(session, client, item, releases[1], new).await
        {
            lines = Some(file_changes::lines(&before, &after));
        }
        let mut shown = message_line(session.screen, heading(step, lines.is_some()));
        let lines = lines.unwrap_or_default();
        for line in lines.iter().take(LINES_MAX) {
            shown += &format!("  {line}\n");
        }
        if lines.len() > LINES_MAX {
            let count = lines.len() - LINES_MAX;
            shown += &message_line(session.screen, msg!("update-conflict-more", count));
        }
        session.show(&shown);
    }

    let paths = Value::list(conflicts.iter().map(|step| step.path.to_string()));
    let path = first.path.to_string();
    let hint = match first.new {
        Some(_) => msg!("hint-exists-conflict", path),
        None => msg!("hint-exists-conflict_removed", path),
    };
    Err(failure!("error-exists-conflict", folder, paths).hint(hint))
}

fn heading(step: &Step, is_compared: bool) -> Message {
    let path = step.path.to_string();
    match (&step.old, &step.new) {
        (None, _) => msg!("update-conflict-added", path),
        (_, None) => msg!("update-conflict-removed", path),
        (Some(old), Some(new)) if old.sha256() == new.sha256() => {
            msg!("update-conflict-mode", path)
        }
        _ if is_compared => msg!("update-conflict-changed", path),
        _ => msg!("update-conflict-uncompared", path),
    }
}

/// Returns the verified text of `file`, unless it is large, binary or out of reach.
async fn text(
    session: &mut Session<'_>,
    client: &Client,
    item: &FolderItem,
    release: &Manifest,
    file: &ManifestFile,
) -> Option<String> {
    if file.size() > FILE_BYTES_MAX {
        return None;
    }
    let request = FetchRequest {
        reference: item.reference.to_string(),
        manifest: Some(release.digest().to_string()),
        // The folder's own release may be recalled, and the other has passed the gate.
        despite_recall: true,
        path: Some(file.path().to_string()),
        is_tentative: true,
        dry_run: false,
    };
    fetch(session, client, &request).await.ok()?;

    let request = FileRequest {
        reference: request.reference,
        manifest: request.manifest,
        despite_recall: true,
        path: file.path().to_string(),
    };
    let source = client
        .as_owner()
        .download(&request, session.time_spent)
        .await;
    let mut source = source.ok()?.take(FILE_BYTES_MAX);
    let read = spawn_blocking(move || {
        let mut bytes = Vec::new();
        source.read_to_end(&mut bytes).map(|_| bytes)
    });
    let bytes = read.await.ok()?.ok()?;
    let is_text = Digest::of(&bytes).as_bytes() == file.sha256() && !bytes.contains(&0);
    is_text.then(|| String::from_utf8_lossy(&bytes).into_owned())
}
