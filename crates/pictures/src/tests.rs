#![allow(clippy::unwrap_used)]

use std::io::Write;

use flate2::write::ZlibEncoder;
use image::{ImageFormat, Rgba, RgbaImage};

use super::*;

fn file(image: impl Into<DynamicImage>, format: ImageFormat) -> Vec<u8> {
    let mut bytes = Cursor::new(Vec::new());
    image.into().write_to(&mut bytes, format).unwrap();
    bytes.into_inner()
}

fn chunk(name: &[u8], data: &[u8]) -> Vec<u8> {
    let mut crc = flate2::Crc::new();
    crc.update(&[name, data].concat());
    let length = u32::try_from(data.len()).unwrap().to_be_bytes();
    [&length, name, data, &crc.sum().to_be_bytes()].concat()
}

fn marker_at(jpeg: &[u8], code: u8) -> usize {
    let mut pairs = jpeg.windows(2);
    pairs.position(|pair| pair == [0xff, code]).unwrap()
}

/// Returns a JPEG file whose header claims the given size.
fn jpeg_claiming(width: u16, height: u16) -> Vec<u8> {
    let mut jpeg = file(RgbImage::new(8, 8), ImageFormat::Jpeg);
    let at = marker_at(&jpeg, 0xc0) + 5;
    jpeg[at..at + 4].copy_from_slice(&[height.to_be_bytes(), width.to_be_bytes()].concat());
    jpeg
}

#[test]
fn reencoding_removes_metadata_and_transparency() {
    let clear = RgbaImage::from_pixel(400, 200, Rgba([0, 0, 255, 0]));
    let mut png = file(clear, ImageFormat::Png);
    png.splice(33..33, chunk(b"tEXt", b"Author\0evil"));
    png.extend(b"<script>evil</script>");
    let logo = reencode(png, Role::Logo).unwrap();
    assert_eq!((logo.extension, logo.width, logo.height), ("png", 133, 66));
    assert!(!logo.bytes.windows(4).any(|bytes| bytes == b"evil"));
    let pixels = image::load_from_memory(&logo.bytes).unwrap();
    assert_eq!(pixels.get_pixel(5, 5), Rgba([255; 4]));
}

#[test]
fn exif_rotation_is_applied_and_exif_removed() {
    let mut jpeg = file(RgbImage::new(64, 16), ImageFormat::Jpeg);
    // Rotated by 90 degrees, followed by the markers of a thumbnail.
    let exif = b"Exif\0\0MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0\x06\0\0\xff\xc0\xff\xda";
    let length = u16::try_from(exif.len() + 2).unwrap().to_be_bytes();
    jpeg.splice(2..2, [&[0xff, 0xe1], &length[..], exif].concat());
    assert!(has_single_scan(&strip_metadata(&jpeg).unwrap().0));
    let photo = reencode(jpeg, Role::Screenshot).unwrap();
    assert_eq!(
        (photo.extension, photo.width, photo.height),
        ("jpg", 16, 64)
    );
    assert!(!photo.bytes.windows(4).any(|bytes| bytes == b"Exif"));
}

#[test]
fn incompressible_picture_is_shrunk_to_size_limit() {
    let mut state = 1_u32;
    let noise = RgbImage::from_fn(480, 400, |_, _| {
        state = state.wrapping_mul(1_664_525).wrapping_add(1_013_904_223);
        let [red, green, blue, _] = state.to_be_bytes();
        Rgb([red, green, blue])
    });
    let png = file(noise, ImageFormat::Png);
    assert!(png.len() as u64 > IMAGE_BYTES_MAX);
    let shown = reencode(png, Role::Screenshot).unwrap();
    assert!(shown.extension == "jpg" && shown.bytes.len() as u64 <= IMAGE_BYTES_MAX);
}

#[test]
fn resized_picture_is_at_least_one_pixel_high() {
    let line = file(RgbImage::new(4000, 1), ImageFormat::Png);
    assert_eq!(reencode(line, Role::Logo).unwrap().height, 1);
}

#[test]
fn rejects_jpeg_bombs() {
    let mut progressive = jpeg_claiming(3000, 3000);
    let at = marker_at(&progressive, 0xc0);
    progressive[at + 1] = 0xc2;
    // One of three components in the first scan.
    let mut planar = jpeg_claiming(3000, 3000);
    let at = marker_at(&planar, SOS);
    planar.splice(at + 2..at + 14, [0, 8, 1, 1, 0, 0, 63, 0]);
    assert!(!has_single_scan(&progressive) && !has_single_scan(&planar));
    let huge = [(65_535, 65_535), (8000, 8000), (8, 0)].map(|(x, y)| jpeg_claiming(x, y));
    for (index, bomb) in [progressive, planar].into_iter().chain(huge).enumerate() {
        assert!(decode_jpeg(bomb, FOREIGN).is_none(), "{index}");
    }
}

#[test]
fn oversized_png_metadata_is_not_decompressed() {
    let mut profile = ZlibEncoder::new(b"icc\0\0".to_vec(), flate2::Compression::fast());
    let zeros = vec![0; PNG_CHUNK_BYTES_MAX as usize + 1];
    profile.write_all(&zeros).unwrap();
    let mut png = file(RgbImage::new(8, 8), ImageFormat::Png);
    png.splice(33..33, chunk(b"iCCP", &profile.finish().unwrap()));
    let profile = png_decoder(png).and_then(|mut decoder| decoder.icc_profile().unwrap());
    assert!(profile.is_none());
}
