//! Restricts which files are imported along with a publiccode.yml. Only images in the same folder
//! or below are allowed, and they are recognised by their content.
//!
//! A publiccode.yml is untrusted and could refer to any file on the importing machine, such as
//! `.netrc`. The next `publish` would then make that file public.

use std::io::Read;
use std::path::Path;

use file_format::FileFormat;

/// Maximum size of an imported image, to bound memory use. `draft lint` enforces a stricter limit.
const BYTES_MAX: u64 = 16 * 1024 * 1024;
/// Image formats that browsers can display.
const FORMATS: [FileFormat; 6] = [
    FileFormat::Av1ImageFileFormat,
    FileFormat::GraphicsInterchangeFormat,
    FileFormat::JointPhotographicExpertsGroup,
    FileFormat::PortableNetworkGraphics,
    FileFormat::ScalableVectorGraphics,
    FileFormat::Webp,
];

/// Reads the image at `path` inside `folder`. Returns `None` for hidden, symlinked or invalid
/// files.
pub(super) fn read(folder: &Path, path: &str) -> Option<Vec<u8>> {
    if path.split('/').any(|part| part.starts_with('.')) {
        return None;
    }
    let mut bytes = Vec::new();
    kreisnetz_blobs::open_beneath(folder, path)
        .ok()?
        .take(BYTES_MAX + 1)
        .read_to_end(&mut bytes)
        .ok()?;
    (bytes.len() as u64 <= BYTES_MAX && FORMATS.contains(&FileFormat::from_bytes(&bytes)))
        .then_some(bytes)
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::os::unix::fs::symlink;

    use super::*;

    const PNG: &[u8] = b"\x89PNG\r\n\x1a\n\0\0\0\rIHDR";

    #[test]
    fn detects_images_by_content() {
        let folder = tempfile::tempdir().unwrap();
        let is_accepted = |name: &str, content: &[u8]| {
            std::fs::write(folder.path().join(name), content).unwrap();
            read(folder.path(), name).is_some_and(|bytes| bytes == content)
        };
        assert!(is_accepted("bild", PNG));
        assert!(is_accepted(
            "logo.svg",
            b"<?xml version=\"1.0\"?>\n<!-- Kreis -->\n<svg xmlns=\"http://www.w3.org/2000/svg\"/>"
        ));
        assert!(is_accepted("kurz.svg", b"<svg/>"));
        assert!(!is_accepted(
            "logo.png",
            b"machine git.example login erika password geheim"
        ));
        assert!(!is_accepted(
            "schluessel.svg",
            b"-----BEGIN OPENSSH PRIVATE KEY-----\n"
        ));
        assert!(!is_accepted(
            "einstellungen.xml",
            b"<?xml version=\"1.0\"?>\n<settings><password>geheim</password></settings>"
        ));
        assert!(!is_accepted("leer.png", b""));
    }

    #[test]
    fn rejects_images_that_are_hidden_or_outside_the_folder() {
        let folder = tempfile::tempdir().unwrap();
        let (inside, outside) = (
            folder.path().join("repository"),
            folder.path().join("ausweis.png"),
        );
        std::fs::create_dir_all(inside.join(".privat")).unwrap();
        for path in [
            &outside,
            &inside.join(".versteckt.png"),
            &inside.join(".privat/bild.png"),
        ] {
            std::fs::write(path, PNG).unwrap();
        }
        symlink(&outside, inside.join("logo.png")).unwrap();
        symlink(folder.path(), inside.join("bilder")).unwrap();
        for path in [
            ".versteckt.png",
            ".privat/bild.png",
            "logo.png",
            "bilder/ausweis.png",
            "../ausweis.png",
        ] {
            assert_eq!(read(&inside, path), None, "{path}");
        }
    }
}
