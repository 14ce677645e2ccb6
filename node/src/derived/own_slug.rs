//! Makes slugs for publishers that are not in the official list: municipalities and partners.

use kreisnetz_entries::reference::PUBLISHER_CHARS_MAX;
use kreisnetz_entries::{confusable, text};
use kreisnetz_identity::{Ags, PublisherId};

/// Hex digits of an id behind a name that alone does not say who is meant.
const ID_DIGITS: usize = 8;
/// Stands in for a name without a letter that a slug could have.
const NAMELESS: &str = "partner";

/// Returns the slug of a name, with the official key or the beginning of the id behind it where the
/// name alone could be taken for a county's, is not in Latin script, or would not lead to its bearer
/// in a reference.
///
/// It hangs on nothing but the official list, so it is the same on every node.
#[must_use]
pub fn own_slug(name: &str, ags: Option<Ags>, id: &PublisherId) -> String {
    let slug = text::slug_of(name);
    let means_another =
        slug == "self" || slug.parse::<Ags>().is_ok() || slug.parse::<PublisherId>().is_ok();
    if (1..=PUBLISHER_CHARS_MAX).contains(&slug.len())
        && !means_another
        && text::is_latin(name)
        && confusable::county_alike(name).is_none()
    {
        return slug;
    }
    let begin = if slug.is_empty() { NAMELESS } else { &slug };
    let end = ags.map_or_else(
        || id.to_string().chars().take(ID_DIGITS).collect(),
        |ags| ags.to_string(),
    );
    let begin = &begin[..begin.len().min(PUBLISHER_CHARS_MAX - end.len() - 1)];
    format!("{}-{end}", begin.trim_end_matches('-'))
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use super::*;

    #[test]
    fn a_slug_fits_in_a_reference_and_means_nobody_else() {
        let id = PublisherId::from_bytes([0xab; 32]);
        for name in ["self", "03360", &"cd".repeat(32)] {
            assert_eq!(own_slug(name, None, &id), format!("{name}-abababab"));
        }
        assert_eq!(
            own_slug(&"w".repeat(200), None, &id).len(),
            PUBLISHER_CHARS_MAX
        );
    }

    #[test]
    fn whoever_is_called_like_a_county_is_asked_for_by_more_than_the_name() {
        let id = PublisherId::from_bytes([0xab; 32]);
        let town = "03360025".parse().ok();
        assert_eq!(
            own_slug("Bad Bevensen", "03360002".parse().ok(), &id),
            "bad-bevensen"
        );
        assert_eq!(own_slug("Uelzen", town, &id), "uelzen-03360025");
        assert_eq!(own_slug("Uelzen", None, &id), "uelzen-abababab");
        assert_eq!(
            own_slug("U\u{435}lzen", None, &id),
            "u-lzen-abababab",
            "its second letter is Cyrillic"
        );
        assert_eq!(own_slug("Уезд", None, &id), "partner-abababab");
    }
}
