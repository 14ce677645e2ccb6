//! Tests of the text output. `INSTA_UPDATE=always cargo test -p kreisnetz --lib` updates the
//! snapshots.
#![allow(clippy::unwrap_used)]

mod adopted;
mod agreement;
mod bundles;
mod comparing;
mod lists;
mod node;
mod publisher;
mod writing;

use kreisnetz_api::i18n::{Installation, Language};
use kreisnetz_api::{
    Admission, AdoptionCounts, AnswerSource, ApiResponse, CompareKey, CompareRow, Document, Entry,
    FactValue, Freshness, Moment, Publisher, PublisherKind, UntrustedText, VocabularyTerm,
};
use kreisnetz_api::{Figure, Price, PriceRange};
use kreisnetz_entries::vocabulary::Vocabulary;

use crate::render::screen::Screen;

fn moment(text: &str) -> Moment {
    text.parse().unwrap()
}

pub(crate) fn screen(language: Language) -> Screen {
    let now = moment("2026-11-23T13:00:00Z");
    Screen {
        language,
        width: 80,
        height: None,
        is_terminal: true,
        color: false,
        accessible: false,
        is_utf8: true,
        installation: Installation::default(),
        now,
    }
}

fn wrap_response<T: Document>(data: T) -> ApiResponse<T> {
    ApiResponse::new(data, moment("2026-11-23T13:00:00Z"), AnswerSource::Node)
}

fn county(slug: &str, name: &str, ags: &str) -> Publisher {
    Publisher {
        id: "0".repeat(64),
        ags: Some(ags.into()),
        slug: slug.into(),
        name: name.into(),
        land: Some(ags[..2].into()),
        kind: PublisherKind::County,
        admission: Admission::Founding,
        disputed: false,
    }
}

fn entry(publisher: Publisher, slug: &str, kind: &str, in_use: u64, updated: &str) -> Entry {
    Entry {
        format: None,
        pages: None,
        reference: format!("{}/{slug}", publisher.slug).parse().unwrap(),
        kind: kind.into(),
        title: slug.into(),
        summary: None,
        lang: "de".into(),
        version: Some(UntrustedText::from("2.4.0")),
        seq: 21,
        digest: "1".repeat(64),
        publisher,
        state: None,
        freshness: Freshness::Current,
        silent_since: None,
        recalled: false,
        mirror: None,
        product: None,
        updated: moment(updated),
        licence: Some("EUPL-1.2".into()),
        stage: None,
        adopts_document: false,
        tasks: vec!["ehrenamt".into()],
        adopters: AdoptionCounts {
            in_use,
            ..AdoptionCounts::default()
        },
        evaluations: 0,
        released: None,
        availability: None,
        subtype: None,
        files: None,
    }
}

fn compare_row(key: &str, cells: impl IntoIterator<Item = Option<FactValue>>) -> CompareRow {
    CompareRow {
        key: CompareKey::named(key),
        cells: cells.into_iter().collect(),
        differs: true,
    }
}

fn terms(vocabulary: &Vocabulary, terms: &[&str]) -> Option<FactValue> {
    FactValue::list(terms.iter().map(|term| {
        FactValue::Term(VocabularyTerm {
            vocabulary: vocabulary.name.to_owned(),
            term: (*term).to_owned(),
        })
    }))
}

fn price() -> Price {
    let figure = Figure {
        name: "Coesfeld".into(),
        cents: 390_000,
    };
    Price::Range(PriceRange {
        lowest: figure.clone(),
        highest: figure,
        counties: 1,
        most_similar: None,
    })
}
