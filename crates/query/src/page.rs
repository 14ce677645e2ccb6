//! Cursor-based pagination, compatible with the Developers Italia API.

use std::borrow::Cow;

use form_urlencoded::byte_serialize;
use kreisnetz_api::Moment;
use kreisnetz_api::failure::{ErrorCode, Failure};
use serde::Serialize;

use super::software_item::URL_MAX;

/// Maximum page size.
pub const PAGE_ITEMS_MAX: usize = 100;
/// Default page size.
const DEFAULT_PAGE_ITEMS: usize = 25;
/// Accepted query parameters, for error messages.
const PARAMETERS: &str = "all, from, page[after], page[before], page[size], to, url";

/// Cursor, page size and filters of a list request.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct PageRequest {
    /// Maximum number of items on the page.
    pub size: usize,
    /// Start after the item with this id.
    pub after: Option<String>,
    /// End before the item with this id.
    pub before: Option<String>,
    /// Whether to include inactive items.
    pub all: bool,
    /// Only return items with this URL.
    pub url: Option<String>,
    /// Only return items created after this time.
    pub from: Option<Moment>,
    /// Only return items created before this time.
    pub to: Option<Moment>,
}

/// A page of items with links to the previous and next page.
#[derive(Debug, Serialize)]
pub struct Page<T> {
    data: Vec<T>,
    links: Links,
}

#[derive(Debug, Serialize)]
struct Links {
    prev: Option<String>,
    next: Option<String>,
}

impl PageRequest {
    /// Parses a query string.
    ///
    /// # Errors
    ///
    /// `unknown_field` for an unknown parameter, `usage` for an invalid value.
    pub fn parse(query: Option<&str>) -> Result<Self, Failure> {
        let mut request = Self {
            size: DEFAULT_PAGE_ITEMS,
            after: None,
            before: None,
            all: false,
            url: None,
            from: None,
            to: None,
        };
        for (name, value) in parameters(query) {
            match &*name {
                "page[size]" => request.size = parse_size(&value)?,
                "page[after]" => {
                    request.after = Some(value.into_owned()).filter(|after| !after.is_empty())
                }
                "page[before]" => {
                    request.before = Some(value.into_owned()).filter(|before| !before.is_empty())
                }
                "all" => {
                    request.all = value
                        .parse()
                        .map_err(|_| invalid_value(&name, &value, "true, false"))?
                }
                "url" if (1..=URL_MAX).contains(&value.len()) => {
                    request.url = Some(value.into_owned())
                }
                "url" => return Err(invalid_value(&name, &value, "https://…")),
                "from" => request.from = Some(parse_time(&name, &value)?),
                "to" => request.to = Some(parse_time(&name, &value)?),
                other => return Err(unknown_parameter(other, PARAMETERS)),
            }
        }
        Ok(request)
    }

    /// Whether `created` is within the requested time range.
    #[must_use]
    pub fn covers(&self, created: Moment) -> bool {
        self.from.is_none_or(|from| created.unix() > from.unix())
            && self.to.is_none_or(|to| created.unix() < to.unix())
    }

    /// Extracts this page from `all`, which must be sorted by id. Skips items for which `render`
    /// returns `None`. A cursor stays valid after its item is removed.
    pub fn paginate<'a, T, U>(
        &self,
        all: &'a [T],
        id: impl Fn(&T) -> &str,
        render: impl Fn(&T) -> Option<U>,
    ) -> Page<U> {
        let index_after = |last: &str| all.partition_point(|item| id(item) <= last);
        let index_of = |first: &str| all.partition_point(|item| id(item) < first);
        let begin = self.after.as_deref().map_or(0, index_after);
        let between = &all[begin
            ..self
                .before
                .as_deref()
                .map_or(all.len(), index_of)
                .max(begin)];
        let item = |item: &'a T| Some((id(item), render(item)?));
        let mut page: Vec<(&str, U)> = if self.before.is_some() && self.after.is_none() {
            between
                .iter()
                .rev()
                .filter_map(item)
                .take(self.size)
                .collect()
        } else {
            between.iter().filter_map(item).take(self.size).collect()
        };
        page.sort_by_key(|(id, _)| *id);
        let is_shown = |item: &T| render(item).is_some();
        let prev = page
            .first()
            .filter(|(first, _)| all[..index_of(first)].iter().rev().any(is_shown));
        let next = page
            .last()
            .filter(|(last, _)| all[index_after(last)..].iter().any(is_shown));
        let links = Links {
            prev: prev.map(|(id, _)| self.link("before", id)),
            next: next.map(|(id, _)| self.link("after", id)),
        };
        Page {
            data: page.into_iter().map(|(_, item)| item).collect(),
            links,
        }
    }

    /// Builds the query string for an adjacent page, preserving the filters.
    fn link(&self, direction: &str, id: &str) -> String {
        let mut link = format!("?page[size]={}&page[{direction}]={id}", self.size);
        if self.all {
            link.push_str("&all=true");
        }
        let moment = |moment: Option<Moment>| moment.map(|moment| moment.to_string());
        for (name, value) in [
            ("url", self.url.clone()),
            ("from", moment(self.from)),
            ("to", moment(self.to)),
        ] {
            if let Some(value) = value {
                link.push_str(&format!("&{name}="));
                link.extend(byte_serialize(value.as_bytes()));
            }
        }
        link
    }
}

/// Decodes the parameters of a query string.
pub fn parameters(query: Option<&str>) -> impl Iterator<Item = (Cow<'_, str>, Cow<'_, str>)> {
    form_urlencoded::parse(query.unwrap_or_default().as_bytes())
}

/// Fails if the query string has any parameters.
pub fn reject_parameters(query: Option<&str>) -> Result<(), Failure> {
    parameters(query)
        .next()
        .map_or(Ok(()), |(name, _)| Err(unknown_parameter(&name, "–")))
}

/// Builds the error for an unknown query parameter.
pub fn unknown_parameter(name: &str, known: &str) -> Failure {
    Failure::new(ErrorCode::UnknownField)
        .with("field", name)
        .with("known", known)
}

/// Builds the error for an invalid parameter value.
pub fn invalid_value(name: &str, value: &str, allowed: &str) -> Failure {
    Failure::new(ErrorCode::Usage)
        .detail("values")
        .with("flag", name)
        .with("value", value)
        .with("allowed", allowed)
}

fn parse_size(value: &str) -> Result<usize, Failure> {
    let parsed = value
        .parse()
        .ok()
        .filter(|parsed| (1..=PAGE_ITEMS_MAX).contains(parsed));
    parsed.ok_or_else(|| invalid_value("page[size]", value, &format!("1..{PAGE_ITEMS_MAX}")))
}

fn parse_time(name: &str, value: &str) -> Result<Moment, Failure> {
    value
        .parse()
        .map_err(|_| invalid_value(name, value, "2026-03-01T10:00:00Z"))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    /// Paginates the letters `a`, `b`, `c` and `e`. Returns the page and the links to the previous
    /// and next page.
    fn letters(query: &str) -> (String, Option<String>, Option<String>) {
        let render = |letter: &&'static str| (*letter != "d").then_some(*letter);
        let page = PageRequest::parse(Some(query)).unwrap().paginate(
            &["a", "b", "c", "d", "e"],
            |letter| letter,
            render,
        );
        (page.data.concat(), page.links.prev, page.links.next)
    }

    fn linked(
        data: &str,
        prev: Option<&str>,
        next: Option<&str>,
    ) -> (String, Option<String>, Option<String>) {
        (
            data.to_owned(),
            prev.map(str::to_owned),
            next.map(str::to_owned),
        )
    }

    #[test]
    fn can_page_forward_and_backward() {
        assert_eq!(
            letters("page[size]=2"),
            linked("ab", None, Some("?page[size]=2&page[after]=b"))
        );
        let last = linked("ce", Some("?page[size]=2&page[before]=c"), None);
        assert_eq!(letters("page%5Bsize%5D=2&page%5Bafter%5D=b"), last);
        assert_eq!(
            letters("page[size]=2&page[before]=c"),
            letters("page[size]=2")
        );
        assert_eq!(
            letters("page[size]=1&page[before]=c").0,
            "b",
            "the items closest to the cursor come first"
        );
        assert_eq!(letters("page[after]=a&page[before]=e").0, "bc");
        assert_eq!(
            letters("page[after]=&page[before]="),
            letters(""),
            "empty cursors are ignored"
        );
        assert_eq!(letters("page[after]=nobody"), linked("", None, None));
        assert_eq!(
            letters("page[after]=c&page[before]=b"),
            linked("", None, None)
        );
    }

    #[test]
    fn cursor_stays_valid_after_its_item_is_removed() {
        assert_eq!(letters("page[size]=1&page[after]=bb").0, "c");
    }

    #[test]
    fn filters_are_preserved_in_page_links() {
        let query = "page[size]=1&all=true&url=https%3A%2F%2Fgit.example%2F%3Fa%26b&from=2026-01-01T00:00:00Z";
        let next = letters(query).2.unwrap();
        let followed = PageRequest::parse(next.strip_prefix('?')).unwrap();
        assert_eq!(
            followed,
            PageRequest {
                after: Some("a".to_owned()),
                ..PageRequest::parse(Some(query)).unwrap()
            }
        );
    }

    #[test]
    fn rejects_unknown_and_invalid_parameters() {
        assert_eq!(
            PageRequest::parse(Some("seite=2")).unwrap_err().code(),
            ErrorCode::UnknownField
        );
        for invalid in [
            "page[size]=0",
            "page[size]=101",
            "page[size]=-1",
            "page[size]=",
            "all=ja",
            "url=",
            "from=2026",
            "to=01.03.2026",
        ] {
            assert_eq!(
                PageRequest::parse(Some(invalid)).unwrap_err().code(),
                ErrorCode::Usage,
                "{invalid}"
            );
        }
        assert_eq!(
            reject_parameters(Some("lang=de")).unwrap_err().code(),
            ErrorCode::UnknownField
        );
        assert!(reject_parameters(None).is_ok() && reject_parameters(Some("")).is_ok());
        assert_eq!(PageRequest::parse(None).unwrap().size, DEFAULT_PAGE_ITEMS);
    }
}
