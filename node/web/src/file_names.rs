//! The names of the files in an exported site.
//!
//! A web host decides by a file's name whether to run it, so foreign text never reaches a name
//! unchanged unless it is plain.

use kreisnetz_entries::path::SafePath;
use kreisnetz_entries::text::slugify;
use kreisnetz_identity::Digest;
use percent_encoding::percent_decode_str;

/// Extensions of the attachments that neither a web host nor a browser runs, and that IIS serves
/// without being configured for them.
const HARMLESS: [&str; 17] = [
    "csv", "docx", "gif", "gz", "jpeg", "jpg", "json", "mp3", "mp4", "pdf", "png", "pptx", "tar",
    "tgz", "txt", "xlsx", "zip",
];

/// Extensions of the files that the program itself adds to the pages.
const OURS: [&str; 5] = [".atom", ".bin", ".css", ".svg", ".woff2"];

/// Names that Windows reserves for devices, also with one digit, and folders that IIS hides.
const RESERVED: [&str; 7] = ["aux", "bin", "com", "con", "lpt", "nul", "prn"];

/// Maximum length of the readable part of a file name.
const NAME_BYTES_MAX: usize = 64;

/// Whether an attachment may be a file of its own. The others are only in their entry's archive.
pub(crate) fn is_harmless(path: &str) -> bool {
    let (_, extension) = path.rsplit_once('.').unwrap_or_default();
    HARMLESS
        .iter()
        .any(|harmless| extension.eq_ignore_ascii_case(harmless))
}

/// Returns the link from the page at the URL path `from` to the file for the URL path `to`.
pub(crate) fn relative_link(from: &str, to: &str) -> String {
    "../".repeat(file_of(from).matches('/').count()) + &file_of(to)
}

/// Returns the relative path of the file for a URL path. Only its last part contains a dot.
pub(crate) fn file_of(path: &str) -> String {
    let mut folders = segments(path);
    // IIS does not serve WebP, and a browser knows a picture by its content.
    if path.starts_with("/pictures/")
        && let Some(name) = folders.last_mut().filter(|name| !is_harmless(name))
    {
        name.push_str(".png");
    }

    // The version in a reference may contain a dot.
    let file = folders.pop_if(|last| keeps_extension(last));

    let name = match file.as_ref().and_then(|file| file.rsplit_once('.')) {
        Some((stem, extension)) if is_versioned(stem) => format!("{stem}.{extension}"),
        Some((stem, extension)) => format!("{}.{extension}", plain_name(stem)),
        None => "index.html".to_owned(),
    };

    let mut parts: Vec<_> = folders.iter().map(|folder| plain_name(folder)).collect();
    parts.push(name.clone());
    let file = parts.join("/");
    if file.parse::<SafePath>().is_ok() {
        return file;
    }
    // The path of an attachment may be at the limit even without the folders of its entry.
    format!("{}/{name}", plain_name(&folders.join("/")))
}

/// Whether a site may contain `path`. No web host runs such a file, or reads settings from it.
pub fn is_site_file(path: &SafePath) -> bool {
    let path = path.as_str();
    let (stem, _) = path.rsplit_once('.').unwrap_or_default();
    let is_plain = |part: &str| {
        !part.is_empty()
            && part
                .bytes()
                .all(|byte| byte.is_ascii_alphanumeric() || b"-_~".contains(&byte))
    };
    let (folders, name) = stem.rsplit_once('/').unwrap_or((".", stem));
    let has_plain_folders =
        folders == "." && !stem.contains('/') || folders.split('/').all(is_plain);
    has_plain_folders
        && (is_plain(name) || is_versioned(name))
        && (path.ends_with(".html") || keeps_extension(path))
}

/// Whether `stem` is like `app-1.0.tar`. Apache takes each part after a dot for an extension, and runs none
/// of these.
fn is_versioned(stem: &str) -> bool {
    let is_harmless = |part: &str| part == "tar" || part.starts_with(|c: char| c.is_ascii_digit());
    let mut parts = stem.split('.');
    stem.len() <= NAME_BYTES_MAX
        && parts.clone().all(|part| plain_name(part) == part)
        && parts.by_ref().skip(1).all(is_harmless)
}

fn keeps_extension(name: &str) -> bool {
    is_harmless(name) || OURS.iter().any(|extension| name.ends_with(extension))
}

/// Returns `text` if it is a plain name, and otherwise a similar name that no other text has.
fn plain_name(text: &str) -> String {
    let is_plain = text
        .bytes()
        .all(|byte| byte.is_ascii_alphanumeric() || b"-_".contains(&byte));
    let lowercase = text.to_ascii_lowercase();
    let stem = lowercase.trim_end_matches(|last: char| last.is_ascii_digit());
    let is_reserved = RESERVED.contains(&stem) || lowercase.starts_with("app_");
    if is_plain && !is_reserved && (1..=NAME_BYTES_MAX).contains(&text.len()) {
        return text.to_owned();
    }

    let slug = slugify(text);
    let digest = Digest::of(text.as_bytes()).to_string();
    format!("{slug:.NAME_BYTES_MAX$}~{digest:.16}")
}

pub(crate) fn segments(path: &str) -> Vec<String> {
    path.split('/')
        .filter(|segment| !segment.is_empty())
        .map(|segment| percent_decode_str(segment).decode_utf8_lossy().into_owned())
        .collect()
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::links::encode_segments;

    #[test]
    fn links_are_relative_and_name_a_file() {
        assert_eq!(relative_link("/", "/tasks"), "tasks/index.html");
        assert_eq!(
            relative_link("/entries/uelzen/kuubu", "/"),
            "../../../index.html"
        );
        assert_eq!(
            relative_link("/tasks/gis.atom", "/entries/uelzen/kuubu/files/a.pdf"),
            "../entries/uelzen/kuubu/files/a.pdf"
        );
    }

    #[test]
    fn package_keeps_its_name() {
        let path = "/entries/uelzen/app/files/app-1.0.0.tar.gz";
        assert_eq!(file_of(path), path[1..]);
    }

    #[test]
    fn names_suit_iis() {
        assert!(file_of("/pictures/uelzen/kuubu/a.webp").ends_with(".png"));
        for reserved in ["bin", "NUL", "com1", "App_Data"] {
            let file = file_of(&format!("/entries/uelzen/kuubu/files/{reserved}/a.pdf"));
            assert!(!file.contains(&format!("/{reserved}/")), "{file}");
        }
    }

    #[test]
    fn deepest_attachment_fits_into_a_site() {
        for folders in ["a/".repeat(15), format!("{}/", "a.".repeat(32)).repeat(11)] {
            let file = file_of(&format!("/entries/uelzen/kuubu/files/{folders}a.pdf"));
            assert!(is_site_file(&file.parse().unwrap()), "{file}");
        }
    }

    proptest! {
        #[test]
        fn foreign_names_give_distinct_files_that_no_host_runs(
            names in prop::array::uniform2("(\\.\\.|\\.htaccess|\\.php|\\.html|\\.svg|\\.pdf|[a%~ä ]){1,4}"),
        ) {
            for pattern in ["/entries/a/NAME/files", "/entries/a/b/files/NAME/NAME.pdf"] {
                let [one, other] = names.each_ref().map(|name| file_of(&encode_segments(&pattern.replace("NAME", name))));
                prop_assert_eq!(one == other, names[0] == names[1]);
                prop_assert!(is_site_file(&one.parse().unwrap()), "{one}");
                let (stem, extension) = one.split_once('.').unwrap();
                prop_assert!(extension == "pdf" || extension == "html" && stem.ends_with("/index"), "{one}");
            }
        }
    }
}
