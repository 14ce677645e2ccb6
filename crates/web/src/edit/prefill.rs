//! Initial values of new forms.

use jiff::ToSpan as _;
use kreisnetz_api::ShowData;
use kreisnetz_api::i18n::{Language, args};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::text::shorten;

use crate::ui::Ui;
use kreisnetz_authoring::desk::{Values, field_of};

const REQUEST_MONTHS: i64 = 3;
const OFFER_MONTHS: i64 = 6;
const TITLE_MAX: usize = 100;

/// Fills in the initial values of the form for a new entry.
pub(super) fn new_entry(ui: &Ui<'_>, kind: Kind, values: &mut Values) {
    let in_months = |months: i64| {
        let today = ui.now.day().date();
        today.saturating_add(months.months()).to_string()
    };
    let request = ui.parameter("ref").and_then(|it| ui.show(it).ok());
    let request = request.filter(|it| it.data.entry.kind == Kind::SupportRequest.name());
    let mut set = |name: &str, value: &str| {
        values.insert(name.to_owned(), value.to_owned());
    };
    if let Some(title) = ui.parameter("title") {
        let is_product = kind == Kind::Adoption;
        set(
            if is_product {
                "product.name"
            } else {
                "title.de"
            },
            title,
        );
    }
    match kind {
        Kind::Training => set("course.languages[0]", "de"),
        Kind::Adoption => set("stage", "operation"),
        Kind::SupportRequest => {
            set("state", "open");
            set("deadline", &in_months(REQUEST_MONTHS));
        }
        Kind::SupportOffer => {
            set("state", "open");
            set("valid_until", &in_months(OFFER_MONTHS));
        }
        _ => {}
    }
    if let (Some(request), Kind::SupportRequest | Kind::SupportOffer) = (request, kind) {
        from_request(ui, kind, &request.data, values);
    }
}

/// Prefills `values` from a support request, always in German.
fn from_request(ui: &Ui<'_>, kind: Kind, request: &ShowData, values: &mut Values) {
    let reference = &request.entry.reference;
    let title = ui.source.title(reference, Language::German);
    let title = kreisnetz_present::wording::text::line(&title.unwrap_or_default());
    let mut set = |name: String, value: String| {
        values.insert(name, value);
    };
    set("about[0]".into(), reference.clone());
    for (row, topic) in request.entry.topics.iter().enumerate() {
        set(format!("topics[{row}]"), topic.clone());
    }
    let forms = request.body.get("forms").and_then(|forms| forms.as_array());
    let forms = forms.into_iter().flatten().filter_map(|form| form.as_str());
    for (row, form) in forms.enumerate() {
        set(format!("forms[{row}]"), form.to_owned());
    }
    if kind == Kind::SupportRequest {
        set("need.de".into(), Language::German.say("edit-request-same"));
        set("title.de".into(), title);
    } else {
        let offer = Language::German.text("edit-offer-title", &args!["title" => title]);
        set("title.de".into(), shorten(&offer, TITLE_MAX));
    }
}

/// Clears the version-specific fields for a new release.
pub(super) fn release(ui: &Ui<'_>, values: &mut Values) {
    values.retain(|name, _| !["version", "release_notes"].contains(&field_of(name)));
    values.insert("released".into(), ui.now.day().date().to_string());
}
