//! Submitted form values, and their mapping to draft fields and validation errors.

use jiff::ToSpan as _;
use kreisnetz_api::i18n::{Args, Language, args};
use kreisnetz_api::{Entry, Problem};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::text::{clean_line, clean_paragraphs};
use kreisnetz_entries::vocabulary::STAGE;
use kreisnetz_present::wording::text::line;
use serde_json::{Value, json};

use super::questions::{CONTACT_PARTS, COST_PARTS, COST_ROWS_MAX, Form, Input, Question};
use crate::ui::Ui;

/// Maximum number of form values parsed. The largest form sends fewer than half as many.
const VALUES_MAX: usize = 128;
/// Default duration of a support request, in months.
const REQUEST_MONTHS: i64 = 3;

/// A proposed entry that has not been validated.
#[derive(Clone, Debug)]
pub struct Proposal {
    pub kind: Kind,
    /// Text from which the slug is derived.
    pub name: String,
    /// Keys and values as in a draft.
    pub fields: Vec<(&'static str, Value)>,
}

/// A validation error for one form control.
pub(super) struct FieldError {
    /// The name and id of the control.
    pub(super) control: String,
    pub(super) label: String,
    pub(super) text: String,
}

/// Submitted name-value pairs, with control characters removed. Controls are named after their
/// draft path, such as `costs-0-eur` for `costs[0].eur`.
pub(super) struct FormValues(Vec<(String, String)>);

impl FormValues {
    /// Returns the initial values of a new form.
    pub(super) fn suggested(ui: &Ui<'_>, about: Option<&Entry>) -> Self {
        let deadline = ui.now.day().date().saturating_add(REQUEST_MONTHS.months());
        let mut values = vec![("deadline", deadline.to_string())];
        match about.filter(|about| about.kind == Kind::SupportRequest.name()) {
            // The author only has to add a contact to join another county's request.
            Some(request) => {
                let title = ui.source.title(&request.reference, Language::German);
                values.extend(title.map(|title| ("title", line(&title))));
                values.push(("need", Language::German.say("form-request-same")));
                values.push(("forms", "advice".to_owned()));
                values.extend(request.topics.iter().map(|topic| ("topics", topic.clone())));
            }
            None => values.extend(
                ui.parameter("title")
                    .map(|title| ("title", title.to_owned())),
            ),
        }
        let values = values.into_iter();
        Self(values.map(|(key, value)| (key.to_owned(), value)).collect())
    }

    pub(super) fn parse(body: &[u8]) -> Self {
        let pairs = form_urlencoded::parse(body).take(VALUES_MAX);
        Self(
            pairs
                .map(|(name, value)| (name.into_owned(), clean_paragraphs(&value).text))
                .collect(),
        )
    }

    pub(super) fn all(&self, name: &str) -> Vec<&str> {
        let named = self.0.iter().filter(|(key, _)| key == name);
        named.map(|(_, value)| value.as_str()).collect()
    }

    pub(super) fn one(&self, name: &str) -> &str {
        self.all(name).first().copied().unwrap_or_default()
    }

    pub(super) fn wants_cost_row(&self) -> bool {
        self.one("add") == "cost"
    }

    /// Returns the number of cost rows to show.
    pub(super) fn cost_rows(&self) -> usize {
        let last = (0..COST_ROWS_MAX).rfind(|row| !self.all(&cost_control(*row, "eur")).is_empty());
        (last.unwrap_or(0) + 1 + usize::from(self.wants_cost_row())).min(COST_ROWS_MAX)
    }

    /// Iterates over the cost rows that have a description or a non-zero amount.
    fn filled_rows(&self) -> impl Iterator<Item = usize> {
        (0..self.cost_rows()).filter(|row| {
            let [what, euros] = ["what", "eur"].map(|part| self.one(&cost_control(*row, part)));
            !what.is_empty() || !euros.chars().all(|c| "0,.-€ ".contains(c))
        })
    }

    fn line(&self, name: &str) -> String {
        clean_line(self.one(name)).text
    }

    /// Builds a proposal from the submitted values and the fields derived from them.
    pub(super) fn proposal(&self, ui: &Ui<'_>, form: &Form, about: Option<&Entry>) -> Proposal {
        let submitted = form
            .questions
            .iter()
            .filter_map(|question| Some((question.key, self.value(ui, question)?)));
        let mut fields: Vec<_> = submitted.collect();
        let mut name = self.line("title");
        // County entries require German text, regardless of the author's UI language.
        let german = |key, args: &Args| json!(Language::German.text(key, args));
        match (form.kind, about) {
            (Kind::Adoption, Some(about)) => {
                let slug = about.reference.rsplit('/').next().unwrap_or_default();
                if let Some(product) = &about.product {
                    name = slug.to_owned();
                    let mut table = json!({ "name": about.title });
                    // Without a vendor, the draft needs an address even if none is confirmed.
                    let stated = (product.addresses.first()).filter(|_| product.vendor.is_none());
                    let url = product.url.as_ref().or(stated.map(|it| &it.url));
                    for (key, value) in [("url", url), ("vendor", product.vendor.as_ref())] {
                        if let Some(value) = value {
                            table[key] = json!(value);
                        }
                    }
                    fields.push(("product", table));
                } else {
                    name = format!("nachnutzung-{slug}");
                    fields.push(("about", json!(about.reference)));
                }
                if self.one("stage") == "operation" {
                    fields.push(("confirmed_on", json!(ui.now.day())));
                }
            }
            (Kind::SupportRequest, _) => {
                fields.push((
                    "summary",
                    german("form-request-summary", &args!["title" => &name]),
                ));
                fields.push(("state", json!("open")));
                fields.extend(about.map(|about| ("about", json!([about.reference]))));
            }
            _ => {}
        }
        Proposal {
            kind: form.kind,
            name,
            fields,
        }
    }

    fn value(&self, ui: &Ui<'_>, question: &Question) -> Option<Value> {
        let key = question.key;
        let cost = |row| -> Value {
            let parts =
                COST_PARTS.map(|(part, _)| (part, json!(self.line(&cost_control(row, part)))));
            parts
                .into_iter()
                .chain([("year", json!(ui.now.day().date().year()))])
                .collect()
        };
        Some(match question.input {
            Input::Costs => {
                self.filled_rows().next()?;
                self.filled_rows().map(cost).collect()
            }
            Input::Contact => json!({
                "role": self.line("contact-role"),
                "email": self.line("contact-email").to_lowercase(),
            }),
            _ if self.one(key).is_empty() => return None,
            Input::Date if key == "dates" => {
                json!({ STAGE.term(self.one("stage"))?.value: self.line(key) })
            }
            Input::Line | Input::Date | Input::One(_) => json!(self.line(key)),
            Input::Text => json!(self.one(key)),
            Input::Several(_) => json!(self.all(key)),
        })
    }

    /// Returns up to one error per control, in form order. Problems in fields that are not part of
    /// the form are ignored.
    pub(super) fn errors(&self, ui: &Ui<'_>, form: &Form, problems: &[Problem]) -> Vec<FieldError> {
        let mut errors = Vec::new();
        let mut check = |control: String, path: &str, label: String| {
            let text = if self.one(&control).is_empty() {
                Some(ui.say("form-missing"))
            } else {
                problems
                    .iter()
                    .find(|problem| is_within_path(problem, path))
                    .map(|problem| problem_message(ui, problem))
            };
            errors.extend(text.map(|text| FieldError {
                control,
                label,
                text,
            }));
        };
        let part_label = |part| ui.say(&format!("form-part-{part}")) + ":";
        for question in form.questions {
            let key = question.key;
            match question.input {
                Input::Costs => {
                    for (index, row) in self.filled_rows().enumerate() {
                        for (part, _) in COST_PARTS {
                            let label = format!(
                                "{}, {}",
                                ui.fill("form-cost-row", row + 1),
                                part_label(part)
                            );
                            check(
                                cost_control(row, part),
                                &format!("costs[{index}].{part}"),
                                label,
                            );
                        }
                    }
                }
                Input::Contact => {
                    for part in CONTACT_PARTS {
                        check(
                            format!("contact-{part}"),
                            &format!("contact.{part}"),
                            part_label(part),
                        );
                    }
                }
                _ if !question.is_required && self.one(key).is_empty() => {}
                // The date is stored under the name of the stage, so it cannot be validated if no
                // stage is selected.
                _ if key == "dates"
                    && self.one("stage").is_empty()
                    && !self.one(key).is_empty() => {}
                _ => check(key.to_owned(), key, question.label(ui)),
            }
        }
        errors
    }
}

pub(super) fn cost_control(row: usize, part: &str) -> String {
    format!("costs-{row}-{part}")
}

fn is_within_path(problem: &Problem, path: &str) -> bool {
    let rest = problem.key.as_ref().and_then(|key| key.strip_prefix(path));
    rest.is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
}

/// Formats a problem, preferring a form-specific message over one that mentions TOML or keys.
fn problem_message(ui: &Ui<'_>, problem: &Problem) -> String {
    let mut args = Args::default();
    for (name, value) in &problem.args {
        args.set(name, value);
    }
    ui.language
        .try_text(&format!("form-problem-{}", problem.slug), &args)
        .unwrap_or_else(|| problem.text(ui.language).trim_end_matches('.').to_owned() + ".")
}
