//! Detects files that are probably not meant to be published: hidden files and tool artifacts.

/// Lowercase names of files and folders that operating systems and tools create.
const JUNK_NAMES: &[&str] = &[
    "thumbs.db",
    "ehthumbs.db",
    "desktop.ini",
    "$recycle.bin",
    "system volume information",
    "__macosx",
    "icon\r",
    "cvs",
    "node_modules",
    "__pycache__",
];
/// Extensions of the temporary files and backup copies that editors and Office create.
const TEMPORARY_EXTENSIONS: &[&str] = &[
    ".tmp",
    ".temp",
    ".bak",
    ".wbk",
    ".xlk",
    ".asd",
    ".swp",
    ".swo",
    ".orig",
    ".laccdb",
    ".crdownload",
    ".part",
];

/// Returns whether `name` is a hidden, system or tool file. Such files are left out when their
/// folder is published.
pub fn is_excluded(name: &str) -> bool {
    let name = name.to_lowercase();
    name.starts_with('.')
        || name.starts_with('~')
        || TEMPORARY_EXTENSIONS
            .iter()
            .any(|extension| name.ends_with(extension))
        || name.ends_with('~')
        || (name.starts_with('#') && name.ends_with('#'))
        || JUNK_NAMES.contains(&name.as_str())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn skips_hidden_and_system_files() {
        for name in [
            ".git",
            ".env",
            ".DS_Store",
            "._plan.pdf",
            "~$plan.docx",
            ".~lock.plan.odt#",
            "Thumbs.db",
            "__MACOSX",
            "plan.txt~",
            "#app.js#",
            "Icon\r",
            "node_modules",
        ] {
            assert!(is_excluded(name), "{name}");
        }
        for name in ["plan.docx", "README", "env.example", "a.git.txt"] {
            assert!(!is_excluded(name), "{name}");
        }
    }
}
