//! Re-encodes untrusted PNG and JPEG files. Only their pixels reach a browser.
//!
//! The decoders do not limit their own memory use, so it is computed from the header beforehand.

use std::io::Cursor;
use std::sync::{Mutex, PoisonError};

use image::codecs::jpeg::{JpegDecoder, JpegEncoder};
use image::codecs::png::{self, PngDecoder, PngEncoder};
use image::metadata::Orientation;
use image::{DynamicImage, GenericImageView, ImageDecoder, Limits, Rgb, RgbImage};
use img_parts::ImageICC;
use img_parts::jpeg::{Jpeg, JpegSegment, markers};
use kreisnetz_entries::manifest::IMAGE_BYTES_MAX;

/// Maximum size of another publisher's picture.
pub const INPUT_BYTES_MAX: u64 = 8 << 20;

/// Limits on a picture that is decoded.
#[derive(Clone, Copy)]
struct Budget {
    side: u32,
    pixels: u64,
    /// Size of the decoded pixels and the decoder's buffers.
    bytes: u64,
}

const FOREIGN: Budget = Budget {
    side: 8192,
    pixels: 13_000_000,
    bytes: 40 << 20,
};
/// Fits a phone's photo of 50 megapixels, or a progressive one of 12.
const OWN: Budget = Budget {
    side: 16_384,
    pixels: 52_000_000,
    bytes: 224 << 20,
};
/// Maximum memory for the metadata chunks of a PNG file after decompression.
const PNG_CHUNK_BYTES_MAX: u64 = 4 << 20;
/// Decoder memory per pixel for a progressive JPEG file, in bytes.
const JPEG_BUFFER_BYTES: u64 = 16;
/// Side length of the largest JPEG block (MCU), in pixels.
const JPEG_UNIT: u32 = 32;
const JPEG_QUALITY: u8 = 85;
/// The PNG chunks that define pixels, colours and animation.
const PNG_CHUNKS: [&[u8; 4]; 15] = [
    b"IHDR", b"PLTE", b"IDAT", b"IEND", b"tRNS", b"gAMA", b"cHRM", b"sRGB", b"iCCP", b"cICP",
    b"sBIT", b"pHYs", b"acTL", b"fcTL", b"fdAT",
];

const LOGO_SIDE_MAX: u32 = 192;
const SCREENSHOT_PIXELS_MAX: u32 = 1920 * 1200;

/// What a picture is shown as, which decides its size.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Role {
    Logo,
    Screenshot,
}

/// A re-encoded picture without transparency or metadata. Its size is at most [`IMAGE_BYTES_MAX`]
/// bytes.
#[derive(Debug)]
pub struct Encoded {
    pub bytes: Vec<u8>,
    /// `png` or `jpg`.
    pub extension: &'static str,
    pub width: u32,
    pub height: u32,
}

/// Decodes, shrinks and re-encodes another publisher's picture. Returns `None` if it is invalid or
/// too large.
pub fn reencode(bytes: Vec<u8>, role: Role) -> Option<Encoded> {
    reencode_within(bytes, role, FOREIGN, false)
}

/// Shrinks one of our pictures, in its own format, unless other nodes can display it as it is.
pub fn fit(bytes: Vec<u8>) -> Option<Vec<u8>> {
    static DECODER: Mutex<()> = Mutex::new(());
    let _guard = DECODER.lock().unwrap_or_else(PoisonError::into_inner);
    if bytes.len() as u64 <= IMAGE_BYTES_MAX && decode_any(bytes.clone(), FOREIGN).is_some() {
        return Some(bytes);
    }
    Some(reencode_within(bytes, Role::Screenshot, OWN, true)?.bytes)
}

/// Removes everything from a JPEG or PNG file that is not needed to display it. Its pixels stay as
/// they are. Returns `None` if it is invalid.
pub fn without_metadata(bytes: Vec<u8>) -> Option<Vec<u8>> {
    if !bytes.starts_with(&SOI) {
        let mut png = img_parts::png::Png::from_bytes(bytes.into()).ok()?;
        png.chunks_mut()
            .retain(|chunk| PNG_CHUNKS.contains(&&chunk.kind()));
        return Some(png.encoder().bytes().into());
    }

    let profile = Jpeg::from_bytes(bytes.clone().into())
        .ok()
        .and_then(|jpeg| jpeg.icc_profile());
    let (stripped, orientation) = strip_metadata(&bytes)?;
    let mut jpeg = Jpeg::from_bytes(stripped.into()).ok()?;
    jpeg.set_icc_profile(profile);

    if orientation != Orientation::NoTransforms {
        // A TIFF header and one directory with the tag Orientation (CIPA DC-008, 4.6.2).
        let start = b"Exif\0\0MM\0\x2a\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0";
        let exif = [&start[..], &[orientation.to_exif()], &[0; 6]].concat();
        jpeg.segments_mut().insert(
            0,
            JpegSegment::new_with_contents(markers::APP1, exif.into()),
        );
    }
    Some(jpeg.encoder().bytes().into())
}

fn decode_any(bytes: Vec<u8>, budget: Budget) -> Option<(DynamicImage, Orientation)> {
    if bytes.starts_with(&SOI) {
        decode_jpeg(bytes, budget)
    } else {
        Some((
            decode(png_decoder(bytes)?, 0, budget)?,
            Orientation::NoTransforms,
        ))
    }
}

fn reencode_within(
    bytes: Vec<u8>,
    role: Role,
    budget: Budget,
    keeps_format: bool,
) -> Option<Encoded> {
    let is_jpeg = bytes.starts_with(&SOI);
    let (decoded, orientation) = decode_any(bytes, budget)?;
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

    let extension = if keeps_format && !is_jpeg {
        "png"
    } else {
        "jpg"
    };
    loop {
        match encode(&image, extension)? {
            encoded if fits(&encoded) => return Some(encoded),
            _ => image = shrink(image, 2),
        }
    }
}

fn encode(image: &DynamicImage, extension: &'static str) -> Option<Encoded> {
    let pixels = image.as_rgb8()?;
    let mut bytes = Vec::new();
    let written = if extension == "png" {
        let level = png::CompressionType::Default;
        let filter = png::FilterType::Up;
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
    let step_x = factor.min(width);
    let step_y = factor.min(height);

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

fn decode_jpeg(bytes: Vec<u8>, budget: Budget) -> Option<(DynamicImage, Orientation)> {
    let (jpeg, orientation) = strip_metadata(&bytes)?;
    drop(bytes);
    let buffer_bytes = if has_single_scan(&jpeg) {
        0
    } else {
        JPEG_BUFFER_BYTES
    };
    let decoder = JpegDecoder::new(Cursor::new(jpeg)).ok()?;
    Some((decode(decoder, buffer_bytes, budget)?, orientation))
}

/// Decodes a picture if it is within the limits. `buffer_bytes` is the extra memory needed per
/// pixel.
fn decode(decoder: impl ImageDecoder, buffer_bytes: u64, budget: Budget) -> Option<DynamicImage> {
    let (width, height) = decoder.dimensions();
    if width.min(height) == 0 || width.max(height) > budget.side {
        return None;
    }
    let pixels = u64::from(width.next_multiple_of(JPEG_UNIT) * height.next_multiple_of(JPEG_UNIT));
    let memory = decoder.total_bytes() + pixels * buffer_bytes;
    if pixels > budget.pixels || memory > budget.bytes {
        return None;
    }
    DynamicImage::from_decoder(decoder).ok()
}

// JPEG markers (ITU-T T.81, table B.1).
const SOI: [u8; 2] = [0xff, 0xd8];
const EOI: [u8; 2] = [0xff, 0xd9];
const SOS: u8 = 0xda;

/// Strips the metadata from a JPEG file. Also returns its Exif orientation.
///
/// Metadata can contain a thumbnail, whose markers would mislead [`has_single_scan`].
fn strip_metadata(jpeg: &[u8]) -> Option<(Vec<u8>, Orientation)> {
    let mut rest = jpeg.strip_prefix(&SOI)?;
    let mut kept = SOI.to_vec();
    let mut orientation = None;

    loop {
        match *rest {
            [0xff, 0xff, ..] => rest = &rest[1..],
            [] | [0xff, 0xd9, ..] if kept.len() > SOI.len() => {
                kept.extend_from_slice(&EOI);
                return Some((kept, orientation.unwrap_or(Orientation::NoTransforms)));
            }
            [0xff, marker, high, low, ..] => {
                let length = usize::from(u16::from_be_bytes([high, low]));
                let (segment, after) = rest.split_at_checked(2 + length)?;
                if let Some(exif) = segment.get(4..)?.strip_prefix(b"Exif\0\0") {
                    orientation = orientation.or(Orientation::from_exif_chunk(exif));
                }
                if !is_metadata(marker, length) {
                    kept.extend_from_slice(segment);
                }

                let scan_bytes = if marker == SOS { scan_length(after) } else { 0 };
                kept.extend_from_slice(&after[..scan_bytes]);
                rest = &after[scan_bytes..];
            }
            _ => return None,
        }
    }
}

/// Whether a JPEG segment is a comment or application data that is not needed for display.
const fn is_metadata(marker: u8, length: usize) -> bool {
    // APP0 and APP14 define the colour space.
    let is_thumbnail = marker == 0xe0 && length > 16;
    matches!(marker, 0xe1..=0xed | 0xef | 0xfe) || is_thumbnail
}

/// Returns the length of a scan's data, which ends at the next marker, except restart markers (T.81,
/// B.1.1.5).
fn scan_length(data: &[u8]) -> usize {
    let is_end = |pair: &[u8]| pair[0] == 0xff && !matches!(pair[1], 0 | 0xd0..=0xd7);
    data.windows(2).position(is_end).unwrap_or(data.len())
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
