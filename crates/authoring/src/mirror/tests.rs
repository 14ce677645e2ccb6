//! Tests for reading untrusted archives.

use std::io::{Cursor, Write};

use flate2::{Compression, write::GzEncoder};
use kreisnetz_api::failure::ErrorCode;
use kreisnetz_interop::publiccode::BYTES_MAX;
use tar::{EntryType, Header};
use zip::write::SimpleFileOptions;

use super::collection;

fn tar(members: &[(&str, EntryType, &[u8])]) -> Vec<u8> {
    let mut archive = tar::Builder::new(Vec::new());
    for (path, kind, bytes) in members {
        let mut header = Header::new_gnu();
        header.as_old_mut().name[..path.len()].copy_from_slice(path.as_bytes());
        header.set_entry_type(*kind);
        header.set_size(bytes.len() as u64);
        header.set_cksum();
        archive.append(&header, *bytes).unwrap();
    }
    archive.into_inner().unwrap()
}

fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut packed = GzEncoder::new(Vec::new(), Compression::fast());
    packed.write_all(bytes).unwrap();
    packed.finish().unwrap()
}

fn in_every_format(files: &[(&str, &[u8])]) -> [Vec<u8>; 3] {
    let mut zip = zip::ZipWriter::new(Cursor::new(Vec::new()));
    zip.add_symlink("link.yml", "/etc/passwd", SimpleFileOptions::default())
        .unwrap();
    let mut members = vec![("link.yml", EntryType::Symlink, &[][..])];
    for (path, bytes) in files {
        zip.start_file(*path, SimpleFileOptions::default()).unwrap();
        zip.write_all(bytes).unwrap();
        members.push((path, EntryType::Regular, bytes));
    }
    [
        tar(&members),
        gzip(&tar(&members)),
        zip.finish().unwrap().into_inner(),
    ]
}

/// Returns the path and size of each file in the archive.
fn read(archive: &[u8]) -> Result<Vec<(String, usize)>, ErrorCode> {
    let mut file = tempfile::NamedTempFile::new().unwrap();
    file.write_all(archive).unwrap();
    let members = collection::read(file.path()).map_err(|failure| failure.code())?;
    Ok(members
        .into_iter()
        .map(|member| (member.0, member.1.len()))
        .collect())
}

#[test]
fn unrelated_files_are_skipped_in_every_archive_format() {
    for archive in in_every_format(&[
        ("kuubu/publiccode.yml", b"a"),
        ("kuubu/deploy/compose.yml", b"services:"),
        ("__MACOSX/._rufbus.yml", b""),
        ("rufbus.YAML", b"ab"),
        ("index.csv", b""),
        ("huge.yml", &vec![b'a'; 2 * BYTES_MAX]),
    ]) {
        let expected = [
            ("huge.yml", BYTES_MAX + 1),
            ("kuubu/publiccode.yml", 1),
            ("rufbus.YAML", 2),
        ];
        assert_eq!(
            read(&archive).unwrap(),
            expected.map(|(path, length)| (path.to_owned(), length))
        );
    }
}

#[test]
fn rejects_truncated_archive() {
    for archive in in_every_format(&[("a.yml", b"a"), ("b.yml", b"b")]) {
        for length in (0..archive.len()).step_by(64) {
            assert_eq!(
                read(&archive[..length]),
                Err(ErrorCode::ImportInvalid),
                "{length}"
            );
        }
    }
}

#[test]
fn rejects_oversized_header() {
    for kind in [EntryType::GNULongName, EntryType::XHeader] {
        let file = ("a.yml", EntryType::Regular, &b"a"[..]);
        let archive = tar(&[file, ("header", kind, &vec![b'a'; 1 << 20]), file]);
        assert_eq!(read(&archive), Err(ErrorCode::TooLarge));
    }
}

#[test]
fn rejects_oversized_file_in_archive() {
    let mut header = Header::new_gnu();
    header.set_size(2 << 30);
    header.set_cksum();
    assert_eq!(read(&gzip(header.as_bytes())), Err(ErrorCode::TooLarge));
}

#[test]
fn rejects_too_many_files() {
    let files = vec![("a.yml", EntryType::Regular, &[][..]); kreisnetz_catalog::ENTRIES_MAX + 1];
    assert_eq!(read(&tar(&files)), Err(ErrorCode::TooLarge));
}

#[test]
fn ignores_symlinks_in_folder() {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("a.yml"), "a").unwrap();
    for (link, to) in [("circle", "."), ("b.yml", "a.yml")] {
        std::os::unix::fs::symlink(to, folder.path().join(link)).unwrap();
    }
    assert_eq!(collection::read(folder.path()).unwrap().len(), 1);
}

#[test]
fn program_of_the_starter_keeps_its_name_and_maker() {
    let text = "publiccodeYmlVersion: '0.4'\nname: L2 Frontend\nurl: https://gitlab.opencode.de/DEUTSCHLAND.DIGITAL/l2/frontend.git\ndescription:\n  de:\n    shortDescription: Lernen\n";
    let (_, candidate) = super::convert("publiccode.yml", text).unwrap();
    assert_eq!(candidate.fields["title"].as_str(), Some("kuubu"));
    assert_eq!(
        candidate.fields["mirror"]["vendor"].as_str(),
        Some("Fraunhofer IESE")
    );
}
