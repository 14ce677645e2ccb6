//! Re-encodes untrusted PNG and JPEG files. Only their pixels reach a browser.
//!
//! The decoders do not limit their own memory use, so it is computed from the header beforehand.

use std::io::{Cursor, Read};

use axum::http::header;
use axum::response::{IntoResponse, Response};
use image::codecs::jpeg::{JpegDecoder, JpegEncoder};
use image::codecs::png::{self, PngDecoder, PngEncoder};
use image::metadata::Orientation;
use image::{DynamicImage, GenericImageView, ImageDecoder, Limits, Rgb, RgbImage};
use kreisnetz_entries::manifest::IMAGE_BYTES_MAX;
pub(crate) use kreisnetz_query::PictureRole as Role;
use tokio::sync::Semaphore;

/// Maximum size of an input file. Fits a photo from a phone.
const INPUT_BYTES_MAX: u64 = 8 << 20;
const INPUT_SIDE_MAX: u32 = 8192;
const INPUT_PIXELS_MAX: u64 = 13_000_000;
/// Maximum size of the decoded pixels and the decoder's buffers.
const MEMORY_BYTES_MAX: u64 = 40 << 20;
/// Maximum memory for the metadata chunks of a PNG file after decompression.
const PNG_CHUNK_BYTES_MAX: u64 = 4 << 20;
/// Decoder memory per pixel for a progressive JPEG file, in bytes.
const JPEG_BUFFER_BYTES: u64 = 16;
/// Side length of the largest JPEG block (MCU), in pixels.
const JPEG_UNIT: u32 = 32;
const JPEG_QUALITY: u8 = 85;

const LOGO_SIDE_MAX: u32 = 192;
const SCREENSHOT_PIXELS_MAX: u32 = 1920 * 1200;

/// Allows one conversion at a time in the whole process.
static DECODER: Semaphore = Semaphore::const_new(1);

/// A re-encoded picture without transparency or metadata. Its size is at most [`IMAGE_BYTES_MAX`]
/// bytes.
#[derive(Debug)]
pub(crate) struct Encoded {
    pub(crate) bytes: Vec<u8>,
    /// `png` or `jpg`.
    pub(crate) extension: &'static str,
    pub(crate) width: u32,
    pub(crate) height: u32,
}

impl IntoResponse for Encoded {
    fn into_response(self) -> Response {
        let content_type = media_type(self.extension);
        ([(header::CONTENT_TYPE, content_type)], self.bytes).into_response()
    }
}

/// Returns the media type of a re-encoded file.
pub(crate) fn media_type(name: &str) -> &'static str {
    if name.ends_with("png") {
        "image/png"
    } else {
        "image/jpeg"
    }
}

/// Decodes, shrinks and re-encodes a PNG or JPEG picture. Returns `None` if it is invalid or too
/// large. A decoder panic also yields `None`.
pub(crate) async fn convert(source: impl Read + Send + 'static, role: Role) -> Option<Encoded> {
    let permit = DECODER.acquire().await.ok()?;
    // The thread continues if this future is dropped, so it owns the permit.
    let converted = tokio::task::spawn_blocking(move || {
        let _permit = permit;
        let mut bytes = Vec::new();
        let mut source = source.take(INPUT_BYTES_MAX + 1);
        source.read_to_end(&mut bytes).ok()?;
        (source.limit() > 0).then(|| reencode(bytes, role))?
    });
    converted.await.ok()?
}

fn reencode(bytes: Vec<u8>, role: Role) -> Option<Encoded> {
    let is_jpeg = bytes.starts_with(&SOI);
    let (decoded, orientation) = if is_jpeg {
        decode_jpeg(bytes)?
    } else {
        (decode(png_decoder(bytes)?, 0)?, Orientation::NoTransforms)
    };
    let (width, height) = decoded.dimensions();
    // A whole factor keeps text sharp, and the browser does the remaining scaling.
    let factor = match role {
        Role::Logo => width.max(height).div_ceil(LOGO_SIDE_MAX),
        Role::Screenshot => (1..).find(|n| (width / n) * (height / n) <= SCREENSHOT_PIXELS_MAX)?,
    };
    let mut image = shrink(decoded, factor);
    image.apply_orientation(orientation);
    let fits = |encoded: &Encoded| encoded.bytes.len() as u64 <= IMAGE_BYTES_MAX;
    if !is_jpeg && let Some(lossless) = encode(&image, "png").filter(fits) {
        return Some(lossless);
    }
    loop {
        match encode(&image, "jpg")? {
            encoded if fits(&encoded) => return Some(encoded),
            _ => image = shrink(image, 2),
        }
    }
}

fn encode(image: &DynamicImage, extension: &'static str) -> Option<Encoded> {
    let (pixels, mut bytes) = (image.as_rgb8()?, Vec::new());
    let written = if extension == "png" {
        let (level, filter) = (png::CompressionType::Default, png::FilterType::Up);
        pixels.write_with_encoder(PngEncoder::new_with_quality(&mut bytes, level, filter))
    } else {
        pixels.write_with_encoder(JpegEncoder::new_with_quality(&mut bytes, JPEG_QUALITY))
    };
    written.ok()?;
    Some(Encoded {
        bytes,
        extension,
        width: pixels.width(),
        height: pixels.height(),
    })
}

/// Scales `image` down by `factor` and replaces transparency with white.
fn shrink(image: DynamicImage, factor: u32) -> DynamicImage {
    if factor == 1 && image.as_rgb8().is_some() {
        return image;
    }
    let (width, height) = image.dimensions();
    let (step_x, step_y) = (factor.min(width), factor.min(height));
    let average = |column: u32, row: u32| {
        let mut ink = [0_u32; 3];
        for y in row * step_y..(row + 1) * step_y {
            for x in column * step_x..(column + 1) * step_x {
                let [red, green, blue, alpha] = image.get_pixel(x, y).0;
                ink[0] += u32::from(255 - red) * u32::from(alpha);
                ink[1] += u32::from(255 - green) * u32::from(alpha);
                ink[2] += u32::from(255 - blue) * u32::from(alpha);
            }
        }
        Rgb(ink.map(|sum| 255 - (sum / (255 * step_x * step_y)) as u8))
    };
    RgbImage::from_fn(width / step_x, height / step_y, average).into()
}

fn png_decoder(bytes: Vec<u8>) -> Option<impl ImageDecoder> {
    let mut limits = Limits::default();
    limits.max_alloc = Some(PNG_CHUNK_BYTES_MAX);
    PngDecoder::with_limits(Cursor::new(bytes), limits).ok()
}

fn decode_jpeg(bytes: Vec<u8>) -> Option<(DynamicImage, Orientation)> {
    let (jpeg, orientation) = strip_metadata(&bytes)?;
    drop(bytes);
    let buffer_bytes = if has_single_scan(&jpeg) {
        0
    } else {
        JPEG_BUFFER_BYTES
    };
    let decoder = JpegDecoder::new(Cursor::new(jpeg)).ok()?;
    Some((decode(decoder, buffer_bytes)?, orientation))
}

/// Decodes a picture if it is within the limits. `buffer_bytes` is the extra memory needed per
/// pixel.
fn decode(decoder: impl ImageDecoder, buffer_bytes: u64) -> Option<DynamicImage> {
    let (width, height) = decoder.dimensions();
    if width.min(height) == 0 || width.max(height) > INPUT_SIDE_MAX {
        return None;
    }
    let pixels = u64::from(width.next_multiple_of(JPEG_UNIT) * height.next_multiple_of(JPEG_UNIT));
    let memory = decoder.total_bytes() + pixels * buffer_bytes;
    (pixels <= INPUT_PIXELS_MAX && memory <= MEMORY_BYTES_MAX)
        .then(|| DynamicImage::from_decoder(decoder).ok())?
}

// JPEG markers (ITU-T T.81, table B.1).
const SOI: [u8; 2] = [0xff, 0xd8];
const EOI: [u8; 2] = [0xff, 0xd9];
const SOS: u8 = 0xda;

/// Strips the metadata from a JPEG file. Also returns its Exif orientation.
///
/// Metadata can contain a thumbnail, whose markers would mislead [`has_single_scan`].
fn strip_metadata(jpeg: &[u8]) -> Option<(Vec<u8>, Orientation)> {
    let (mut rest, mut kept) = (jpeg.strip_prefix(&SOI)?, SOI.to_vec());
    let mut orientation = None;
    loop {
        match *rest {
            [0xff, 0xff, ..] => rest = &rest[1..],
            [0xff, SOS, ..] => {
                let end = rest.windows(2).position(|marker| marker == EOI);
                kept.extend_from_slice(&rest[..end.map_or(rest.len(), |at| at + EOI.len())]);
                return Some((kept, orientation.unwrap_or(Orientation::NoTransforms)));
            }
            [0xff, marker, high, low, ..] => {
                let length = usize::from(u16::from_be_bytes([high, low]));
                let (segment, after) = rest.split_at_checked(2 + length)?;
                if let Some(exif) = segment.get(4..)?.strip_prefix(b"Exif\0\0") {
                    orientation = orientation.or(Orientation::from_exif_chunk(exif));
                }
                // APP0 and APP14 define the colour space.
                if !matches!(marker, 0xe1..=0xed | 0xef | 0xfe) {
                    kept.extend_from_slice(segment);
                }
                rest = after;
            }
            _ => return None,
        }
    }
}

/// Whether the JPEG file has a single sequential scan. Such a file needs little memory to decode.
///
/// Markers are searched for at every offset, so a malformed file cannot hide a second scan.
fn has_single_scan(jpeg: &[u8]) -> bool {
    let only = |is_marker: fn(u8) -> bool| {
        let pairs = jpeg.windows(2).enumerate();
        let mut found = pairs.filter(|(_, pair)| pair[0] == 0xff && is_marker(pair[1]));
        let (at, _) = found.next()?;
        found.next().is_none().then(|| &jpeg[at..])
    };
    let frame = only(|code| matches!(code, 0xc0..=0xcf) && code != 0xc4);
    frame
        .zip(only(|code| code == SOS))
        .is_some_and(|(frame, scan)| {
            // Both headers state a number of components (T.81, B.2.2 and B.2.3).
            matches!(frame[1], 0xc0 | 0xc1) && frame.get(9) == scan.get(4)
        })
}

#[cfg(test)]
mod tests;
