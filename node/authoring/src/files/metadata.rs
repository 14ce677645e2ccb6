//! Finds the names and places in the metadata of pictures that are published unchanged.

use std::collections::BTreeSet;
use std::io::Cursor;

use exif::Tag;
use file_format::{FileFormat, Kind};
use kreisnetz_entries::text::{clean_line, shorten};
use quick_xml::escape::unescape;
use quick_xml::events::Event;

const VALUE_CHARS_MAX: usize = 80;
/// Local names of the elements and attributes that name a person or a position in XMP and SVG.
const PERSONS: [&str; 6] = [
    "creator",
    "author",
    "Artist",
    "GPSLatitude",
    "GPSLongitude",
    "export-filename",
];

pub(super) fn may_occur(format: FileFormat) -> bool {
    matches!(format.kind(), Kind::Image | Kind::Video | Kind::Audio)
}

/// Returns the persons and positions in the file's metadata, or `None` if that cannot be read.
pub(super) fn find(format: FileFormat, bytes: &[u8]) -> Option<Vec<String>> {
    let found = match format {
        FileFormat::ScalableVectorGraphics => persons(bytes),
        _ if format.kind() == Kind::Image => exif(bytes).into_iter().chain(xmp(bytes)).collect(),
        _ => return None,
    };

    let distinct: BTreeSet<_> = found
        .iter()
        .map(|value| shorten(&clean_line(value), VALUE_CHARS_MAX))
        .filter(|value| !value.is_empty())
        .collect();
    Some(distinct.into_iter().collect())
}

fn exif(bytes: &[u8]) -> Vec<String> {
    let exif = exif::Reader::new().read_from_container(&mut Cursor::new(bytes));
    let fields = exif.iter().flat_map(exif::Exif::fields);
    let fields = fields.filter(|field| {
        [
            Tag::GPSLatitude,
            Tag::GPSLongitude,
            Tag::Artist,
            Tag::CameraOwnerName,
            Tag::Copyright,
        ]
        .contains(&field.tag)
    });
    fields
        .map(|field| format!("{} {}", field.tag, field.display_value()))
        .collect()
}

/// Reads the first XMP packet, which is plain text in any container.
fn xmp(bytes: &[u8]) -> Vec<String> {
    let find = |bytes: &[u8], tag: &[u8]| bytes.windows(tag.len()).position(|window| window == tag);
    let packet = find(bytes, b"<rdf:RDF")
        .and_then(|start| Some(&bytes[start..start + find(&bytes[start..], b"</rdf:RDF")?]));
    packet.map(persons).unwrap_or_default()
}

fn persons(xml: &[u8]) -> Vec<String> {
    let xml = String::from_utf8_lossy(xml);
    let mut reader = quick_xml::Reader::from_str(&xml);
    reader.config_mut().expand_empty_elements = true;
    reader.config_mut().allow_dangling_amp = true;

    let mut found = Vec::new();
    let mut is_person = false;
    // The reader splits a text at each reference, such as `&amp;`.
    let mut text = String::new();
    loop {
        match reader.read_event() {
            Ok(Event::Start(element)) => {
                is_person |= PERSONS.contains(&element.local_name().as_ref());
                let mut attributes = element.attributes();
                let attributes = attributes.with_checks(false).map_while(Result::ok);
                let named = attributes
                    .filter(|attribute| PERSONS.contains(&attribute.key.local_name().as_ref()));
                found.extend(named.map(|attribute| attribute.value.into_owned()));
            }
            Ok(Event::End(element)) if is_person => {
                is_person = !PERSONS.contains(&element.local_name().as_ref());
                found.push(unescape(&text).map_or_else(|_| text.clone(), String::from));
                text.clear();
            }
            Ok(Event::Text(part)) if is_person => text += &part,
            Ok(Event::GeneralRef(name)) if is_person => text += &format!("&{};", &*name),
            Ok(Event::Eof) | Err(_) => return found,
            Ok(_) => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::persons;

    #[test]
    fn finds_whole_names_in_elements_and_attributes() {
        let xml = [
            b"<svg><title>Stra\xdfe</title><g author='Erika Muster'/>".as_slice(),
            b"<dc:creator><li>M&#252;ller &amp; Sohn</li></dc:creator></svg>",
        ];
        let mut found = persons(&xml.concat());
        found.retain(|name| !name.is_empty());
        assert_eq!(found, ["Erika Muster", "Müller & Sohn"]);
    }
}
