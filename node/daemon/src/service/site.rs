//! Exports the public page as plain files, in a tar archive.

use std::io::{self, Read, Seek, Write};
use std::sync::Arc;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{SITE_OMITTED, SITE_RECORD, SiteRequest, moment_of};
use kreisnetz_home::config::Web;
use kreisnetz_home::{PLAIN_MODE, io_failure, open_file};
use kreisnetz_query::{PublicView, PublicViews, QueryView};
use kreisnetz_replica::bundle::chunks::{ChunkReader, into_failure};
use kreisnetz_web::site::{self, Content};
use tokio::runtime::Handle;
use tokio::sync::OwnedSemaphorePermit;

use super::Node;
use super::pages::public_settings;

impl Node {
    pub(crate) fn begin_export(&self) -> Result<OwnedSemaphorePermit, Failure> {
        let permit = Arc::clone(&self.exports).try_acquire_owned();
        permit.map_err(|_| ErrorCode::NodeBusy.into())
    }

    /// Writes the site from one snapshot. Blocking.
    pub(crate) fn write_site(
        &self,
        request: SiteRequest,
        output: impl Write,
    ) -> Result<(), Failure> {
        let now = self.now();
        let view = PublicViews::offering(self.assets.clone())
            .of(QueryView::from_node(&self.store_view, now))?;
        let web = Web {
            lang: request.lang,
            legal_notice: request.legal_notice,
            privacy_statement: request.privacy_statement,
            ..self.web_config()
        };
        let settings = public_settings(&web, &view, Some(moment_of(now)));

        let mut archive = tar::Builder::new(output);
        let mut append = |path: &str, content: &mut dyn Read, size| {
            let mut header = tar::Header::new_gnu();
            header.set_size(size);
            header.set_mode(PLAIN_MODE);
            header.set_mtime(now.as_seconds());
            archive
                .append_data(&mut header, path, content)
                .map_err(write_failure)
        };

        site::export(&view, &settings, |path, content| {
            match self.open(&view, content) {
                Ok((mut content, size)) => append(path, &mut content, size),
                // Another county's invalid files must not prevent the export. The next one omits them.
                Err(failure) if is_invalid_or_missing(&failure) => {
                    tracing::warn!(event = "site_incomplete", path, %failure, "a file is missing from the exported site");
                    Ok(())
                }
                Err(failure) => Err(failure),
            }
        })?;

        let omitted = view.omitted_from_bundle()?.join("\n");
        append(SITE_OMITTED, &mut omitted.as_bytes(), omitted.len() as u64)?;
        let record = view.site_record()?;
        append(SITE_RECORD, &mut record.as_bytes(), record.len() as u64)?;
        archive
            .into_inner()
            .and_then(|mut output| output.flush())
            .map_err(write_failure)
    }

    /// Returns a reader for `content`, and its size.
    fn open(&self, view: &PublicView, content: Content) -> Result<(Box<dyn Read>, u64), Failure> {
        let runtime = Handle::current();
        // A tar header needs the size, which a bundle and a zip archive have only once written.
        let spool = || {
            tempfile::tempfile_in(self.home.root())
                .map_err(|error| io_failure(self.home.root(), &error))
        };

        let mut file = match content {
            Content::Bytes(bytes) => {
                let size = bytes.len() as u64;
                return Ok((Box::new(io::Cursor::new(bytes)), size));
            }
            Content::File { reference, path } => {
                let asset = view.asset(&reference)?;
                let (file, _) = runtime.block_on(self.assets.open_file(&asset, &path))?;
                file
            }
            Content::Picture {
                publisher,
                slug,
                name,
            } => {
                let path = view
                    .picture(&publisher, &slug, &name)
                    .ok_or(ErrorCode::NotFound)?;
                open_file(&path).map_err(|error| io_failure(&path, &error))?
            }
            Content::Archive { reference } => {
                let mut file = spool()?;
                let asset = view.asset(&reference)?;
                let archive = runtime.block_on(self.assets.archive(&asset))?;
                let (mut zip, _) = archive.zip()?;
                io::copy(&mut zip, &mut file).map_err(write_failure)?;
                file
            }
            Content::Bundle => {
                let mut file = spool()?;
                io::copy(&mut ChunkReader::new(view.export()?.chunks), &mut file)
                    .map_err(write_failure)?;
                file
            }
        };

        let size = file
            .rewind()
            .and_then(|()| file.metadata())
            .map_err(write_failure)?
            .len();
        Ok((Box::new(file), size))
    }
}

fn is_invalid_or_missing(failure: &Failure) -> bool {
    matches!(
        failure.code(),
        ErrorCode::HashMismatch | ErrorCode::FilesIncomplete | ErrorCode::NotFound
    )
}

fn write_failure(error: io::Error) -> Failure {
    into_failure(error, "exporting the site")
}
