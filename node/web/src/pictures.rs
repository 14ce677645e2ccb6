//! Logos and screenshots. A page refers only to pictures that the node has already re-encoded.

use askama::Template;
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{Entry, ShowData, terminal};
use kreisnetz_wording::fields::best_translation;
use kreisnetz_wording::text::line;

use crate::links::encode_segments;
use crate::ui::Ui;
use kreisnetz_query::Gallery;
use kreisnetz_query::Picture;

pub(crate) struct Image {
    pub(crate) src: String,
    pub(crate) alt: String,
    caption: Option<String>,
    pub(crate) width: u32,
    pub(crate) height: u32,
}

impl Image {
    /// Returns the first screenshot of `entry`.
    pub(crate) fn cover(ui: &Ui<'_>, entry: &Entry) -> Option<Self> {
        let alt = ui.say(msg!("web-screenshot", number = 1u64, title = entry.title));
        Some(Self::new(
            ui,
            entry,
            gallery(ui, entry).screenshots.first()?,
            alt,
        ))
    }

    fn new(ui: &Ui<'_>, entry: &Entry, picture: &Picture, alt: String) -> Self {
        let path = format!("{}/{}/{}", entry.publisher.id, slug(entry), picture.name);
        Self {
            src: ui.path_below_base(&format!("/pictures/{}", encode_segments(&path))),
            alt,
            caption: None,
            width: picture.width,
            height: picture.height,
        }
    }
}

/// Template for an entry's logo. Without an image, it shows nothing.
#[derive(Template)]
#[template(path = "pictures/logo.html")]
pub(crate) struct Logo {
    image: Option<Image>,
}

impl Logo {
    fn new(ui: &Ui<'_>, entry: &Entry, gallery: &Gallery) -> Self {
        let image = |logo| {
            Image::new(
                ui,
                entry,
                logo,
                ui.say(msg!("web-logo", value = entry.title)),
            )
        };
        Self {
            image: gallery.logo.as_ref().map(image),
        }
    }

    pub(crate) fn of(ui: &Ui<'_>, entry: &Entry) -> Self {
        Self::new(ui, entry, &gallery(ui, entry))
    }
}

/// The logo and screenshots of an entry. Rendering this template shows only the screenshots.
#[derive(Template)]
#[template(path = "pictures/gallery.html")]
pub(crate) struct Pictures {
    pub(crate) logo: Logo,
    heading: String,
    screenshots: Vec<Image>,
    note: Option<String>,
}

impl Pictures {
    pub(crate) fn new(ui: &Ui<'_>, data: &ShowData) -> Self {
        let entry = &data.entry;
        let gallery = gallery(ui, entry);
        let screenshot = |(number, picture): (u64, &Picture)| {
            let alt = ui.say(msg!("web-screenshot", number, title = entry.title));
            Image {
                caption: file_label(ui, data, &picture.declared_path),
                ..Image::new(ui, entry, picture, alt)
            }
        };

        let note = if gallery.is_pending {
            Some(ui.say(msg!("web-screenshots-pending")))
        } else {
            // Only the publisher can replace the files.
            let paths = terminal::line(&gallery.skipped.join(", "));
            (entry.is_own() && !paths.is_empty())
                .then(|| ui.say(msg!("web-pictures-skipped", value = paths)))
        };

        Self {
            logo: Logo::new(ui, entry, &gallery),
            heading: ui.say(msg!("web-screenshots")),
            screenshots: (1..).zip(&gallery.screenshots).map(screenshot).collect(),
            note,
        }
    }
}

pub(crate) fn has_picture_extension(path: &str) -> bool {
    let path = path.to_ascii_lowercase();
    [".png", ".jpg", ".jpeg"]
        .iter()
        .any(|end| path.ends_with(end))
}

fn slug(entry: &Entry) -> &str {
    entry.reference.slug().as_str()
}

fn gallery(ui: &Ui<'_>, entry: &Entry) -> Gallery {
    match entry.files {
        Some(files) if files.count > 0 => ui.source.gallery(&entry.publisher.id, slug(entry)),
        _ => Gallery::default(),
    }
}

/// Returns the label that the author gave to a file or folder.
pub(crate) fn file_label(ui: &Ui<'_>, data: &ShowData, path: &str) -> Option<String> {
    let file = data.stated_files().find(|file| file.path == path)?;
    let (_, label) = best_translation(ui.language, file.label)?;
    Some(line(&label.into())).filter(|label| label.contains(char::is_alphanumeric))
}
