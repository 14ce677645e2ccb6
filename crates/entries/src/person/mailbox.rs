//! Finds email addresses in text and classifies them as office or personal addresses.

use std::ops::Range;

use super::role::is_office_in_mailbox;

/// Domains of consumer email providers. Public offices do not use these.
const CONSUMER_DOMAINS: &[&str] = &[
    "1und1.de",
    "arcor.de",
    "email.de",
    "fastmail.com",
    "freenet.de",
    "gmail.com",
    "googlemail.com",
    "icloud.com",
    "libero.it",
    "mac.com",
    "mail.de",
    "mail.ru",
    "mailbox.org",
    "me.com",
    "msn.com",
    "online.de",
    "orange.fr",
    "posteo.de",
    "posteo.net",
    "proton.me",
    "protonmail.com",
    "qq.com",
    "t-online.de",
    "tutanota.com",
    "tutanota.de",
    "virgilio.it",
    "vodafone.de",
    "web.de",
    "ymail.com",
];

/// Names of consumer email providers that have many country domains, such as `gmx.at` or
/// `yahoo.co.uk`.
const CONSUMER_NAMES: &[&str] = &["aol", "gmx", "hotmail", "live", "outlook", "yahoo"];

/// The likely owner of an email address.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Owner {
    /// An office rather than a person, recognised by a keyword in the address.
    Role,
    /// A person, recognised by the form `first.last`.
    Person,
    /// A person's address at a consumer email provider.
    Consumer,
    /// The owner cannot be determined, as with `muster@kreis.example`.
    Unknown,
}

/// Returns whether `text` matches `^[a-z0-9.+_-]{1,64}@([a-z0-9-]+\.)+[a-z]{2,24}$`.
pub fn is_email(text: &str) -> bool {
    let Some((local, domain)) = text.split_once('@') else {
        return false;
    };
    let Some((labels, tld)) = domain.rsplit_once('.') else {
        return false;
    };

    let is_label = |b: u8| b.is_ascii_lowercase() || b.is_ascii_digit() || b == b'-';
    let local_ok = (1..=64).contains(&local.len())
        && local
            .bytes()
            .all(|b| is_label(b) || matches!(b, b'.' | b'+' | b'_'));
    let label_ok = |label: &str| !label.is_empty() && label.bytes().all(is_label);
    local_ok
        && labels.split('.').all(label_ok)
        && (2..=24).contains(&tld.len())
        && tld.bytes().all(|b| b.is_ascii_lowercase())
}

/// Guesses the owner of an email address.
pub fn owner(address: &str) -> Owner {
    let address = address.to_lowercase();
    let (local, domain) = address.split_once('@').unwrap_or((&address, ""));
    if is_consumer(domain) {
        return Owner::Consumer;
    }
    if local
        .split(|c: char| !c.is_alphabetic())
        .any(is_office_in_mailbox)
    {
        return Owner::Role;
    }

    // Matches `max.muster2` and `anna-lena_meyer`, but not `fd.32`.
    let names = local
        .split(['.', '_'])
        .filter(|part| part.chars().any(char::is_alphabetic))
        .count();
    if names > 1 {
        Owner::Person
    } else {
        Owner::Unknown
    }
}

fn is_consumer(domain: &str) -> bool {
    let is_within_domain = |known: &&str| {
        domain
            .strip_suffix(*known)
            .is_some_and(|rest| rest.is_empty() || rest.ends_with('.'))
    };
    let mut labels = domain
        .rsplit('.')
        .skip(1)
        .skip_while(|label| matches!(*label, "co" | "com"));
    CONSUMER_DOMAINS.iter().any(is_within_domain)
        || labels
            .next()
            .is_some_and(|name| CONSUMER_NAMES.contains(&name))
}

/// Returns the byte range and normalised form of each email address in `text`.
///
/// The spellings `(at)` and `[at]` are recognised too.
pub fn find_emails(text: &str) -> Vec<(Range<usize>, String)> {
    let is_domain = |c: char| c.is_alphanumeric() || matches!(c, '.' | '-');
    let is_local = |c: char| is_domain(c) || matches!(c, '+' | '_');
    let mut found: Vec<(Range<usize>, String)> = Vec::new();
    for at in at_signs(text) {
        let from = found.last().map_or(0, |(last, _)| last.end);
        if at.start < from {
            continue;
        }

        let before = &text[from..at.start];
        let local = &before[before.trim_end_matches(is_local).len()..];
        let local = local.trim_start_matches(['.', '-']);
        let after = &text[at.end..];
        let domain_len = after.len() - after.trim_start_matches(is_domain).len();
        let domain = after[..domain_len].trim_end_matches(['.', '-']);

        if !local.is_empty() && domain.contains('.') && !domain.starts_with('.') {
            found.push((
                at.start - local.len()..at.end + domain.len(),
                format!("{local}@{domain}").to_lowercase(),
            ));
        }
    }
    found
}

/// Returns the byte ranges of each `@`, `(at)` and `[at]` in `text`.
fn at_signs(text: &str) -> impl Iterator<Item = Range<usize>> {
    text.match_indices(['@', '(', '['])
        .filter_map(|(start, marker)| {
            if marker == "@" {
                return Some(start..start + 1);
            }
            let end = start + 4;
            let token = text.get(start..end)?.to_ascii_lowercase();
            if !matches!(token.as_str(), "(at)" | "[at]") {
                return None;
            }

            // The range includes one space on either side.
            let start = if text[..start].ends_with(' ') {
                start - 1
            } else {
                start
            };
            let end = if text[end..].starts_with(' ') {
                end + 1
            } else {
                end
            };
            Some(start..end)
        })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn department_addresses_are_not_personal() {
        for address in [
            "digitalisierung@lk-uelzen.example",
            "poststelle@kreis.example",
            "it-service@kreis.example",
            "team.digital@kreis.example",
            "fachdienst.planung@kreis.example",
            "bauamt.nord@kreis.example",
            "amt61@kreis.example",
            "fd.32@kreis.example",
            "e.government@kreis.example",
            "abt2.ref3@kreis.example",
            "kfz.zulassung@kreis.example",
            "bauen.wohnen@kreis.example",
            "vhs.uelzen@kreis.example",
            "soziales.jugend@kreis.example",
            "Info@kreis.example",
        ] {
            assert!(is_email(&address.to_lowercase()), "{address}");
            assert_eq!(owner(address), Owner::Role, "{address}");
        }
    }

    #[test]
    fn detects_personal_addresses() {
        for address in [
            "max.muster@kreis.example",
            "m.muster2@kreis.example",
            "max_muster@kreis.example",
            "anna-lena.meyer@kreis.example",
            "jörg.müller@kreis.example",
        ] {
            assert_eq!(owner(address), Owner::Person, "{address}");
        }
        for address in [
            "info@gmail.com",
            "kreis@gmx.net",
            "info@mail.gmx.de",
            "poststelle@t-online.de",
            "amt@yahoo.co.uk",
        ] {
            assert_eq!(owner(address), Owner::Consumer, "{address}");
        }
        for address in [
            "muster@kreis.example",
            "muster@notgmx.de",
            "muster@live.kreis.example",
        ] {
            assert_eq!(owner(address), Owner::Unknown, "{address}");
        }
    }

    #[test]
    fn finds_addresses_in_text() {
        let found = |text: &str| {
            find_emails(text)
                .into_iter()
                .map(|(range, mail)| (text[range].to_owned(), mail))
                .collect::<Vec<_>>()
        };
        let one = |written: &str, mail: &str| vec![(written.to_owned(), mail.to_owned())];
        assert_eq!(
            found("Fragen an Max.Muster@Kreis.example."),
            one("Max.Muster@Kreis.example", "max.muster@kreis.example")
        );
        assert_eq!(
            found("(max.muster (at) kreis.example)"),
            one("max.muster (at) kreis.example", "max.muster@kreis.example")
        );
        assert_eq!(
            found("müller[AT]kreis.example"),
            one("müller[AT]kreis.example", "müller@kreis.example")
        );
        assert_eq!(
            found("a.b@@c.d@gmail.com"),
            one("c.d@gmail.com", "c.d@gmail.com")
        );
        assert!(found("zwei @ Tage, a@b, @kreis.example, a@.b, (at) x.y").is_empty());
    }

    #[test]
    fn rejects_malformed_addresses() {
        for text in [
            "", "a", "a@b", "a@b.d", "A@b.de", "a@.de", "a@b..de", "a@@b.de", "a@b.de1", "@b.de",
        ] {
            assert!(!is_email(text), "{text}");
        }
    }
}
