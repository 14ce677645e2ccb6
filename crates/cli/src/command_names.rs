//! Translates the commands suggested by the node, which are always in English.

use kreisnetz_api::i18n::Language;
use kreisnetz_present::wording::text::joined;

/// German names of the commands used by county staff. Subcommands must precede their parent
/// command. Administrative commands keep their English names, as used in the manuals.
const GERMAN: &[(&str, &str)] = &[
    ("draft lint", "entwurf prüfen"),
    ("draft list", "entwurf liste"),
    ("draft new", "entwurf neu"),
    ("draft", "entwurf"),
    ("publisher show", "anbieter zeigen"),
    ("publish", "veröffentlichen"),
    ("withdraw", "zurückziehen"),
    ("search", "suche"),
    ("show", "zeige"),
    ("compare", "vergleiche"),
    ("paper", "vorlage"),
    ("adopt", "nachnutzen"),
    ("adopters", "nachnutzer"),
    ("adoptions", "nachnutzungen"),
    ("inbox", "posteingang"),
    ("watch", "beobachten"),
    ("help", "hilfe"),
];

/// Translates a command line, which may start with the program name. Arguments are unchanged.
pub(crate) fn translated(language: Language, line: &str) -> String {
    if let Some((first, rest)) = line.split_once(" && ") {
        return [first, rest]
            .map(|part| translated(language, part))
            .join(" && ");
    }
    let command = line.strip_prefix("kreisnetz ").unwrap_or(line);
    let program = &line[..line.len() - command.len()];
    let names = match language {
        Language::German => GERMAN,
        Language::English => &[],
    };
    names
        .iter()
        .find_map(|(english, german)| {
            let rest = command.strip_prefix(english)?;
            (rest.is_empty() || rest.starts_with(' ')).then(|| format!("{program}{german}{rest}"))
        })
        .unwrap_or_else(|| line.to_owned())
}

/// Translates several command lines and joins them on one line.
pub(crate) fn in_a_row(language: Language, lines: &[String]) -> String {
    joined(lines.iter().map(|line| translated(language, line)), " · ")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::args::Call;

    #[test]
    fn translates_every_command_of_a_chain() {
        assert_eq!(
            translated(Language::German, "kreisnetz show a && kreisnetz show b"),
            "kreisnetz zeige a && kreisnetz zeige b"
        );
    }

    #[test]
    fn translated_commands_parse_identically() {
        let read = |line: &str| {
            let words: Vec<_> = line.split(' ').map(str::to_owned).collect();
            format!("{:?}", Call::read(&words).map_err(|error| error.kind()))
        };
        for (english, german) in GERMAN {
            assert_eq!(translated(Language::German, english), *german);
            for rest in ["", " kuubu"] {
                assert_eq!(
                    read(&format!("{english}{rest}")),
                    read(&format!("{german}{rest}"))
                );
            }
        }
    }
}
