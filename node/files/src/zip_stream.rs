//! A zip archive whose length is known in advance, and that is written as it is read.
//!
//! With its length, a browser can tell a cut archive from a whole one. Each file has its checksum in front of
//! it, because programs that unpack a stream need that. `ZipWriter` adds the checksum by seeking back, so it
//! gets each file first, and only its headers are kept. The file is then read again, after its header.

use std::collections::VecDeque;
use std::fs::File;
use std::io::{self, Cursor, Read, Seek, SeekFrom, Write};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::vec::IntoIter;

use kreisnetz_entries::manifest::{FileMode, ManifestFile};
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, DateTime, ZipWriter};

/// A file with its name in the archive.
pub(super) type Member = (String, ManifestFile);

pub(super) struct ZipStream<F> {
    frame: Frame,
    /// Opens and verifies a file.
    open: F,
    /// What is being sent: headers, and the content that follows them.
    part: Box<dyn Read + Send>,
}

impl<F: FnMut(&ManifestFile) -> io::Result<File>> ZipStream<F> {
    /// Returns the archive and its length. No file is opened before it is reached.
    pub(super) fn new(members: Vec<Member>, day: DateTime, open: F) -> io::Result<(Self, u64)> {
        let mut trial = Frame::new(members.clone(), day)?;
        while let Some(file) = trial.awaited.take() {
            trial.add_content(|_, headers| {
                headers.lock().position += file.size();
                Ok(())
            })?;
        }

        let stream = Self {
            frame: Frame::new(members, day)?,
            open,
            part: Box::new(io::empty()),
        };
        let length = trial.headers.lock().position;
        Ok((stream, length))
    }

    fn next_part(&mut self) -> io::Result<Option<Box<dyn Read + Send>>> {
        let Some(file) = self.frame.awaited.take() else {
            let end = self.frame.headers.lock().runs.pop_front();
            return Ok(end.map(|(_, bytes)| Box::new(Cursor::new(bytes)) as _));
        };
        let mut content = (self.open)(&file)?;
        let before = self
            .frame
            .add_content(|writer, _| io::copy(&mut content, writer).map(drop))?;
        content.rewind()?;
        Ok(Some(Box::new(Cursor::new(before).chain(content))))
    }
}

impl<F: FnMut(&ManifestFile) -> io::Result<File>> Read for ZipStream<F> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        loop {
            let read = self.part.read(buffer)?;
            if read > 0 || buffer.is_empty() {
                return Ok(read);
            }
            match self.next_part()? {
                Some(part) => self.part = part,
                None => return Ok(0),
            }
        }
    }
}

/// Everything in an archive but the contents of its files.
struct Frame {
    /// `None` once the archive is complete.
    writer: Option<ZipWriter<Headers>>,
    headers: Headers,
    members: IntoIter<Member>,
    /// The file whose content comes next.
    awaited: Option<ManifestFile>,
    day: DateTime,
}

impl Frame {
    fn new(members: Vec<Member>, day: DateTime) -> io::Result<Self> {
        let headers = Headers::default();
        let mut frame = Self {
            writer: Some(ZipWriter::new(headers.clone())),
            headers,
            members: members.into_iter(),
            awaited: None,
            day,
        };
        frame.write_headers()?;
        Ok(frame)
    }

    /// Lets `write` pass the awaited content. Returns the headers before it, which are now complete.
    fn add_content(
        &mut self,
        write: impl FnOnce(&mut ZipWriter<Headers>, &Headers) -> io::Result<()>,
    ) -> io::Result<Vec<u8>> {
        self.headers.lock().is_content = true;
        if let Some(writer) = &mut self.writer {
            write(writer, &self.headers)?;
        }
        self.write_headers()?;
        let (_, before) = self.headers.lock().runs.pop_front().unwrap_or_default();
        Ok(before)
    }

    /// Writes all that precedes the content of the next file, or else the end of the archive.
    fn write_headers(&mut self) -> io::Result<()> {
        self.headers.lock().begin_run();
        let Some(mut writer) = self.writer.take() else {
            return Ok(());
        };

        for (name, file) in self.members.by_ref() {
            // Compression would let anonymous clients keep a core busy.
            let options = SimpleFileOptions::default()
                .compression_method(CompressionMethod::Stored)
                .last_modified_time(self.day);
            let options = match file.mode() {
                FileMode::Regular => options,
                FileMode::Executable => options.unix_permissions(0o755),
                FileMode::Link(target) => {
                    writer.add_symlink(name, target, options)?;
                    continue;
                }
            };
            writer.start_file(name, options.large_file(file.size() >= u64::from(u32::MAX)))?;
            self.awaited = Some(file);
            self.writer = Some(writer);
            return Ok(());
        }
        writer.finish()?;
        Ok(())
    }
}

/// The output of a `ZipWriter`, which gives no access to it.
#[derive(Clone, Default)]
struct Headers(Arc<Mutex<Written>>);

#[derive(Default)]
struct Written {
    /// The bytes between two contents, with their offsets in the archive.
    runs: VecDeque<(u64, Vec<u8>)>,
    position: u64,
    /// Whether bytes are only counted.
    is_content: bool,
}

impl Written {
    fn begin_run(&mut self) {
        self.is_content = false;
        self.runs.push_back((self.position, Vec::new()));
    }
}

impl Headers {
    fn lock(&self) -> MutexGuard<'_, Written> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Write for Headers {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let written = &mut *self.lock();
        let position = written.position;
        let mut runs = written.runs.iter_mut();
        if !written.is_content
            && let Some((start, run)) = runs.rfind(|(start, _)| *start <= position)
        {
            let mut cursor = Cursor::new(run);
            cursor.set_position(position - *start);
            cursor.write_all(bytes)?;
        }
        written.position += bytes.len() as u64;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl Seek for Headers {
    fn seek(&mut self, to: SeekFrom) -> io::Result<u64> {
        let mut written = self.lock();
        let last = written.runs.back();
        let end = last.map_or(0, |(start, run)| start + run.len() as u64);
        written.position = match to {
            SeekFrom::Start(offset) => offset,
            SeekFrom::Current(offset) => written.position.saturating_add_signed(offset),
            SeekFrom::End(offset) => end.max(written.position).saturating_add_signed(offset),
        };
        Ok(written.position)
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    /// Returns the stream and the stated length of an archive whose files have these sizes, and only zeros.
    fn archive(sizes: &[u64]) -> (impl Read + use<>, u64) {
        let mut members = Vec::new();
        for (index, size) in sizes.iter().enumerate() {
            let name = format!("größe/{index}");
            let file = ManifestFile::new(name.parse().unwrap(), *size, [0; 32], [0; 32]);
            let link = file.clone().with_mode(FileMode::Link("0".into()));
            members.push((name.clone(), file));
            if index % 2 == 1 {
                members.push((name + ".link", link));
            }
        }
        let open = |file: &ManifestFile| {
            let content = tempfile::tempfile()?;
            content.set_len(file.size()).map(|()| content)
        };
        ZipStream::new(members, DateTime::default(), open).unwrap()
    }

    #[test]
    fn archive_has_the_stated_length_and_valid_checksums() {
        for sizes in [&[][..], &[0], &[5, 0, 0, 70_000], &[0, 1, 2]] {
            let (mut stream, length) = archive(sizes);
            let mut bytes = Vec::new();
            stream.read_to_end(&mut bytes).unwrap();
            assert_eq!(bytes.len() as u64, length);

            let mut zip = zip::ZipArchive::new(Cursor::new(bytes)).unwrap();
            for (index, size) in sizes.iter().enumerate() {
                let mut file = zip.by_name(&format!("größe/{index}")).unwrap();
                assert_eq!(io::copy(&mut file, &mut io::sink()).unwrap(), *size);
            }
        }
    }

    #[test]
    #[ignore = "slow: takes five seconds or more"]
    fn length_includes_the_fields_for_large_offsets() {
        let (mut stream, length) = archive(&[7, 1 << 32, 7, 7]);
        assert_eq!(io::copy(&mut stream, &mut io::sink()).unwrap(), length);
    }
}
