//! Finds the file that introduces a piece of software.

use crate::manifest::{FileMode, Manifest, ManifestFile};

/// Maximum size of a README that is shown with its entry. Nodes with pages fetch it unasked.
pub const BYTES_MAX: u64 = 128 * 1024;

/// Where forges look for a README, best first.
const FOLDERS: [&str; 3] = ["", "docs/", ".github/"];
/// What may follow `README` to name a language, best first. Most readers prefer German.
const LANGUAGES: [&str; 7] = [".de", "_de", "-de", "", ".en", "_en", "-en"];
const EXTENSIONS: [&str; 7] = [".md", ".markdown", "", ".txt", ".rst", ".adoc", ".org"];

/// Returns the README among the `paths` of a release.
pub fn pick<'a>(paths: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let ranked = paths
        .into_iter()
        .filter_map(|path| Some((rank(path)?, path)));
    ranked.min().map(|(_, path)| path)
}

/// Returns the path of the README in `manifest`. A link or an empty file has no text of its own.
pub fn in_manifest(manifest: &Manifest) -> Option<&str> {
    let files = manifest.files().iter();
    let texts = files.filter(|file| file.size() > 0 && !matches!(file.mode(), FileMode::Link(_)));
    pick(texts.map(|file| file.path().as_str()))
}

/// Returns the README of `manifest`, unless it is empty or exceeds [`BYTES_MAX`].
pub fn shown(manifest: &Manifest) -> Option<&ManifestFile> {
    let path = pick(manifest.files().iter().map(|file| file.path().as_str()))?;
    let mut file = manifest.file(path)?;
    // A repository with several packages often links to the README of the main one.
    if let FileMode::Link(target) = file.mode() {
        file = manifest.file(&resolve(path, target)?)?;
    }
    (1..=BYTES_MAX).contains(&file.size()).then_some(file)
}

/// Returns the path that `target` means in the file `origin`, unless it leaves the release. As on a
/// forge, a leading slash stands for the top level.
pub fn resolve(origin: &str, target: &str) -> Option<String> {
    let mut parts = Vec::new();
    if !target.starts_with('/') {
        parts.extend(origin.split('/'));
        parts.pop();
    }
    for part in target.split('/') {
        match part {
            "" | "." => {}
            ".." => _ = parts.pop()?,
            name => parts.push(name),
        }
    }
    Some(parts.join("/"))
}

fn rank(path: &str) -> Option<[usize; 3]> {
    let path = path.to_ascii_lowercase();
    let (folder, ending) = path
        .split_once("readme")
        .or_else(|| path.split_once("liesmich"))?;
    let folder = FOLDERS.iter().position(|known| *known == folder)?;
    LANGUAGES.iter().enumerate().find_map(|(language, mark)| {
        let extension = ending.strip_prefix(mark)?;
        let extension = EXTENSIONS.iter().position(|known| *known == extension)?;
        Some([folder, language, extension])
    })
}

#[cfg(test)]
mod tests {
    use super::{pick, resolve};

    #[test]
    fn links_stay_within_the_release() {
        let from_docs = |target| resolve("docs/README.md", target);
        assert_eq!(from_docs("./a/b.md").as_deref(), Some("docs/a/b.md"));
        assert_eq!(from_docs("../src/").as_deref(), Some("src"));
        assert_eq!(from_docs("/LICENSE").as_deref(), Some("LICENSE"));
        assert_eq!(from_docs("../../issues"), None);
    }

    #[test]
    fn prefers_the_top_level_then_german_then_markdown() {
        let worst_first = ["docs/README.md", "README.rst", "Readme.md", "README.de.md"];
        for (last, best) in worst_first.into_iter().enumerate() {
            assert_eq!(pick(worst_first[..=last].to_vec()), Some(best));
        }
        assert_eq!(pick(["vendor/README.md", "readme.rs", "README.pdf"]), None);
    }
}
