//! Recognises the files that hold records: spreadsheets, databases and their dumps.

use std::sync::LazyLock;

use file_format::{FileFormat, Kind};
use regex::bytes::Regex;

use super::names::{SPREADSHEETS, has_extension};
use super::secrets::narrow;
use super::staged::SCANNED_BYTES;

/// The starts of SQLite's log and journal, and of the dumps of PostgreSQL, Redis and SQL Server.
const SIGNATURES: [&[u8]; 6] = [
    b"\x37\x7f\x06\x82",
    b"\x37\x7f\x06\x83",
    b"\xd9\xd5\x05\xf9\x20\xa1\x63\xd7",
    b"PGDMP",
    b"REDIS00",
    b"TAPE\0\0",
];
/// How the names of databases and packed dumps end, if their content has no signature that we know.
const ENDINGS: &[&str] = &[
    ".accdb", ".bson", ".dbf", ".dmp", ".dump.gz", ".fdb", ".ibd", ".ldif", ".mdb", ".mdf",
    ".mv.db", ".myd", ".sql.bz2", ".sql.gz", ".sql.xz", ".sql.zip", ".sql.zst", ".sqlite",
    ".sqlite3",
];
/// Extensions of the UML models of Enterprise Architect, which stores its diagrams as a database.
const MODELS: &[&str] = &["eap", "eapx", "qea"];
const SETUP_FOLDERS: [&str; 3] = ["migrations", "schema", "seeds"];
/// Parts of the name of a dump.
const DUMP_NAMES: [&str; 4] = ["backup", "dump", "export", "sicherung"];
/// Number of bytes at the start of a dump in which its program names itself.
const HEADER_BYTES: usize = 512;

static DUMP_HEADER: LazyLock<Regex> = LazyLock::new(|| {
    let pattern = r"(?im-u)^(--|#|/\*).*(\bdump\b|HeidiSQL|Navicat)|\A(PRAGMA foreign_keys=OFF;\s*)?BEGIN TRANSACTION;";
    Regex::new(pattern).expect("the pattern is valid")
});
static ROWS: LazyLock<Regex> = LazyLock::new(|| {
    let pattern = r"(?im-u)^(?:(?:INSERT|REPLACE)(?: IGNORE)?(?: INTO)?|COPY) +(?<table>[^\s(]+)[^;]*?\b(?:VALUES|FROM stdin)";
    Regex::new(pattern).expect("the pattern is valid")
});

pub(crate) fn is_spreadsheet(path: &str, format: FileFormat) -> bool {
    has_extension(path, SPREADSHEETS) || format.kind() == Kind::Spreadsheet
}

/// Whether the file `path`, which begins with `start`, is a database or a dump of its rows.
pub(super) fn is_database(path: &str, format: FileFormat, start: &[u8]) -> bool {
    let name = path.rsplit('/').next().unwrap_or(path).to_lowercase();
    if has_extension(&name, MODELS) {
        return false;
    }
    let has_ending = ENDINGS.iter().any(|ending| name.ends_with(ending));
    format.kind() == Kind::Database
        || SIGNATURES
            .iter()
            .any(|signature| start.starts_with(signature))
        || (has_ending && !start.is_empty())
        || (is_sql_dump(&name, start) && !sets_up(path))
}

/// Whether `path` lies among the files with which a program creates its database.
fn sets_up(path: &str) -> bool {
    let mut folders = path.split('/').rev().skip(1);
    folders.any(|folder| SETUP_FOLDERS.contains(&folder.to_lowercase().as_str()))
}

/// A schema is no dump, and neither are the rows that a migration or an installer inserts.
fn is_sql_dump(name: &str, start: &[u8]) -> bool {
    let is_cut_off = start.len() as u64 == SCANNED_BYTES;
    let start = narrow(start);
    let start = start
        .strip_prefix("\u{feff}".as_bytes())
        .or(start.strip_prefix(b"\xff\xfe"))
        .unwrap_or(&start);
    let has_header = DUMP_HEADER.is_match(&start[..start.len().min(HEADER_BYTES)]);
    let is_named =
        has_extension(name, &["sql", "dump"]) && DUMP_NAMES.iter().any(|part| name.contains(part));
    // Under another name, it may be a script that writes a dump, or a manual that quotes one.
    let starts_as_sql = has_extension(name, &["sql"])
        || start.starts_with(b"--")
        || start.starts_with(b"/*M!")
        || start.starts_with(b"PRAGMA");
    let is_written_by_tool = has_header && starts_as_sql;
    if !is_named && !is_written_by_tool {
        return false;
    }

    // The dump of a schema lists the migrations that it includes.
    let mut tables = ROWS.captures_iter(start);
    let has_rows = tables.any(|row| memchr::memmem::find(&row["table"], b"migrations").is_none());
    has_rows || is_cut_off
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tells_databases_and_dumps_from_schemas() {
        let row = "INSERT INTO antraege VALUES (1);";
        for (path, text, expected) in [
            ("data/app.db", "SQLite format 3\0".to_owned(), true),
            ("wohngeld.bak", "PGDMP".to_owned(), true),
            ("wohngeld.sql.gz", "packed".to_owned(), true),
            ("a.sql", format!("-- MySQL dump 10.13\n{row}"), true),
            (
                "a.txt",
                "--\n-- PostgreSQL database dump\nCOPY a (b) FROM stdin;".to_owned(),
                true,
            ),
            ("b.sql", format!("\u{feff}-- MySQL dump\n{row}"), true),
            (
                "dump.sql",
                "INSERT [dbo].[A] ([B]) VALUES (1)".to_owned(),
                true,
            ),
            (
                "export.sql",
                "INSERT INTO a SELECT * FROM b;".to_owned(),
                false,
            ),
            ("Sicherung.sql", row.to_owned(), true),
            ("Schema/a.sql", format!("-- MySQL dump\n{row}"), false),
            ("modell.qea", "SQLite format 3\0".to_owned(), false),
            ("updates/2.sql", row.to_owned(), false),
            (
                "schema.sql",
                "-- MySQL dump\nINSERT INTO schema_migrations VALUES (1);".to_owned(),
                false,
            ),
            ("sichern.sh", format!("# Writes a dump\n{row}"), false),
            ("leer.sqlite", String::new(), false),
        ] {
            let start = text.as_bytes();
            assert_eq!(
                is_database(path, FileFormat::from_bytes(start), start),
                expected,
                "{path}"
            );
        }
    }
}
