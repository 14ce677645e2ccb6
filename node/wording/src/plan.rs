//! What a planned change makes public. The previews of the terminal and of the forms lay this out.

use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::{Change, Difference, Operation, terminal};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::path::WHOLE_FOLDER;
use kreisnetz_entries::schema::FieldName;
use kreisnetz_entries::vocabulary::{ASSET_TYPE, PACKAGE_ROLE, Stage};

use crate::{difference, labels};

/// A value that is added, changed or removed.
#[derive(Clone, Debug)]
pub struct PublicValue {
    /// The path of its field, such as `costs.once`.
    pub path: String,
    /// One line with the label and the value.
    pub text: String,
}

/// Describes every value of `change`.
pub fn values(language: Language, change: &Change) -> Vec<PublicValue> {
    let values = shown_fields(change, language)
        .into_iter()
        .filter_map(|field| {
            let text = match difference::labelled(&change.kind, &field, language) {
                Some((label, [None, Some(value)])) => format!("{label}: {value}"),
                None if field.before.is_none() => return None,
                _ => difference::change_text(&change.kind, &field, language)?,
            };
            Some(PublicValue {
                path: field.field,
                text,
            })
        });
    let reason = change.reason.as_ref().map(|reason| PublicValue {
        path: "reason".to_owned(),
        text: language.say(msg!(
            "publish-reason",
            reason = labels::withdrawal(language, reason)
        )),
    });
    values
        .chain(packages(language, change))
        .chain(reason)
        .collect()
}

/// Names the packages of a new entry, which could be missed in a long list of files.
fn packages(language: Language, change: &Change) -> impl Iterator<Item = PublicValue> {
    let fields = change.fields.iter();
    let added =
        fields.filter(|field| change.op == Operation::Add && field.field.starts_with("files["));
    added.filter_map(move |role| {
        let path = role.field.strip_suffix(".role")?.to_owned() + ".path";
        let name = change
            .fields
            .iter()
            .find(|field| field.field == path)?
            .after
            .as_ref()?;
        let text = format!(
            "{}: {}",
            language.say(msg!("view-package")),
            terminal::line(name.as_str()?)
        );
        (role.after.as_ref()? == PACKAGE_ROLE).then_some(PublicValue { path, text })
    })
}

/// Says what sort of entry is changed. Nobody would call a statute by the word for all assets.
pub fn sort(language: Language, change: &Change) -> String {
    match &change.subtype {
        Some(subtype) => labels::term(&ASSET_TYPE, language, subtype),
        None => labels::kind(language, &change.kind),
    }
}

pub fn is_new_mirror(change: &Change) -> bool {
    let mut fields = change.fields.iter();
    change.op == Operation::Add && fields.any(|field| field.field == "mirror.source")
}

pub fn is_own_asset(change: &Change) -> bool {
    change.kind == Kind::Asset && change.op != Operation::Withdraw && !is_new_mirror(change)
}

pub fn new_words(change: &Change) -> Option<&str> {
    let field = change
        .fields
        .iter()
        .find(|field| field.field == FieldName::Words.as_str())?;
    field.after.as_ref()?.as_str()
}

/// Returns the changed fields in a form for people, and always an asset's version and licence.
fn shown_fields(change: &Change, language: Language) -> Vec<Difference> {
    let mut fields = Vec::new();
    for mut field in change.fields.iter().cloned() {
        // The list of files says more than their paths, and a warning names the releases of a recall.
        let is_path = field.field.starts_with("files[") && field.field.ends_with(".path");
        if field.field == FieldName::Releases.as_str() || (is_path && change.op == Operation::Add) {
            continue;
        }
        // The node fills these in by itself, and nobody can check them by reading.
        let is_node_key = field.field.ends_with(".peer_id") || field.field.ends_with(".proof");
        if is_node_key && change.op == Operation::Add {
            continue;
        }
        // The notes of the previous release stay with that release.
        if field.field.starts_with(FieldName::ReleaseNotes.as_str()) && field.after.is_some() {
            field.before = None;
        }
        for value in field.before.iter_mut().chain(&mut field.after) {
            if field.field == FieldName::Stage.as_str()
                && let Some(stage) = value.as_str().and_then(Stage::from_value)
            {
                *value =
                    crate::adopters::stage(language, stage, change.adopts_document, None).into();
            }
            if is_path && *value == WHOLE_FOLDER {
                *value = language.say(msg!("publish-whole-folder")).into();
            }
        }
        fields.push(field);
    }

    for (name, value) in [
        ("version", &change.version),
        (FieldName::Licence.as_str(), &change.licence),
    ] {
        if is_own_asset(change) && fields.iter().all(|field| field.field != name) {
            let value = value
                .clone()
                .unwrap_or_else(|| language.say(msg!("not-stated")));
            fields.push(Difference {
                field: name.to_owned(),
                before: None,
                after: Some(value.into()),
            });
        }
    }
    fields
}

/// Lists the email addresses and phone numbers that become public, if there are any.
pub fn contact_details(language: Language, details: &[String]) -> Option<String> {
    if details.is_empty() {
        return None;
    }
    Some(language.say(msg!(
        "publish-contact-details",
        details = details.join(", ")
    )))
}

/// Names the addresses of new entries, which stay public even if the entries are erased.
pub fn addresses<'a>(
    language: Language,
    changes: impl Iterator<Item = &'a Change>,
) -> Option<String> {
    /// Nobody reads a longer list.
    const ADDRESSES_MAX: usize = 50;

    let addresses: Vec<_> = changes
        .filter(|change| change.op == Operation::Add && !is_new_mirror(change))
        .filter(|change| change.kind.known().is_some_and(has_chosen_slug))
        .map(|change| change.reference.as_str())
        .collect();
    if addresses.is_empty() {
        return None;
    }

    let (named, others) = addresses.split_at(addresses.len().min(ADDRESSES_MAX));
    let mut refs = named.join(", ");
    if !others.is_empty() {
        refs.push(' ');
        refs += &language.say(msg!("publish-files-more", count = others.len()));
    }
    Some(language.say(msg!("publish-addresses", count = addresses.len(), refs)))
}

/// Only a slug that somebody has typed can reveal a name.
fn has_chosen_slug(kind: Kind) -> bool {
    kind.fixed_slug().is_none() && !matches!(kind, Kind::Vouch | Kind::Release)
}
