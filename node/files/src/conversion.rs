//! Re-encodes pictures on a blocking thread, one at a time.

use std::io::Read;

use kreisnetz_home::blocking::spawn_blocking;
pub use kreisnetz_pictures::Role;
use kreisnetz_pictures::{Encoded, INPUT_BYTES_MAX, reencode};
use tokio::sync::Semaphore;

/// Allows one conversion at a time in the whole process.
static DECODER: Semaphore = Semaphore::const_new(1);

/// Returns the media type of a re-encoded file.
pub fn media_type(name: &str) -> &'static str {
    if name.ends_with("png") {
        "image/png"
    } else {
        "image/jpeg"
    }
}

/// Decodes, shrinks and re-encodes a PNG or JPEG picture. Returns `None` if it is invalid or too
/// large. A decoder panic also yields `None`.
pub async fn convert(source: impl Read + Send + 'static, role: Role) -> Option<Encoded> {
    let permit = DECODER.acquire().await.ok()?;
    // The thread continues if this future is dropped, so it owns the permit.
    let converted = spawn_blocking(move || {
        let _permit = permit;
        let mut bytes = Vec::new();
        let mut source = source.take(INPUT_BYTES_MAX + 1);
        source.read_to_end(&mut bytes).ok()?;
        if source.limit() == 0 {
            // The input is longer than `INPUT_BYTES_MAX`.
            return None;
        }
        reencode(bytes, role)
    });
    converted.await.ok()?
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::io::{self, Cursor};

    use image::{DynamicImage, ImageFormat, RgbImage};

    use super::*;

    fn file(image: impl Into<DynamicImage>, format: ImageFormat) -> Vec<u8> {
        let mut bytes = Cursor::new(Vec::new());
        image.into().write_to(&mut bytes, format).unwrap();
        bytes.into_inner()
    }

    #[tokio::test]
    async fn conversion_fails_gracefully_on_bad_input() {
        struct Panicking;
        impl Read for Panicking {
            fn read(&mut self, _: &mut [u8]) -> io::Result<usize> {
                panic!("a bug in a decoder")
            }
        }
        let png = || Cursor::new(file(RgbImage::new(8, 8), ImageFormat::Png));
        assert!(convert(Panicking, Role::Logo).await.is_none());
        let endless = png().chain(io::repeat(0));
        assert!(convert(endless, Role::Logo).await.is_none());
        assert!(convert(&b"<svg/>"[..], Role::Logo).await.is_none());
        assert!(convert(png(), Role::Logo).await.is_some());
    }
}
