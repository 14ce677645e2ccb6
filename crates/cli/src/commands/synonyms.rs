//! Commands that people know from other programs, or guess.
//!
//! A synonym runs only if its meaning is clear and it neither signs nor deletes anything. Any other
//! fails with a hint that names the right command. The German names of commands are not synonyms
//! but aliases, declared with each command.

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_entries::text::slugify;

use super::positionals;
use Meaning::{Hint, Run, Use};

#[derive(Clone, Copy, Debug)]
enum Meaning {
    /// Runs the given command instead.
    Run(&'static str),
    /// Fails with a hint to use the given command instead.
    Use(&'static str),
    /// Fails and shows the message `hint-unknown_command-NAME`, where `NAME` is the given string.
    Hint(&'static str),
}

/// Groups of interchangeable words, for use in the [`SYNONYMS`] patterns.
#[rustfmt::skip]
const CLASSES: &[(&str, &str)] = &[
    ("LIST", "list|ls|ll|dir|browse|liste|listen|auflisten|stoebern"),
    ("SHOW", "show|info|view|cat|inspect|describe|details|detail|display|read|zeige|zeigen|zeig|anzeigen|ansehen|anschauen|lesen"),
    ("SEARCH", "search|find|grep|query|lookup|filter|suche|suchen|such|finde|finden|durchsuchen"),
    ("NEW", "new|add|create|make|neu|anlegen|erstellen|hinzufuegen|eintragen|anbieten|offer"),
    ("EDIT", "edit|modify|change|bearbeiten|aendern|editieren"),
    ("REMOVE", "rm|remove|delete|del|erase|purge|uninstall|unpublish|retract|revoke|yank|deprecate|unadopt|loeschen|loesche|entfernen|widerrufen"),
    ("START", "start|up|serve|enable|launch|starte"),
    ("STOP", "stop|down|kill|shutdown|disable|quit|exit|stopp|stoppen|anhalten|beenden"),
    ("ENTRY", "entry|entries|catalog|catalogs|catalogue|solution|solutions|package|packages|eintrag|eintraege|katalog|kataloge|loesung|loesungen|angebote"),
    ("COUNTY", "county|counties|member|members|publishers|district|districts|kreis|kreise|landkreis|landkreise|mitglied|mitglieder|teilnehmer"),
    ("TOPIC", "topic|topics|category|categories|tag|tags|thema|themen|kategorien|handlungsfelder"),
    ("NODE", "node|daemon|server|network|net|knoten|netz|netzwerk"),
    ("PEER", "peer|nodes|remote|remotes|connections"),
    ("CONFIG", "config|settings|setting|configure|configuration|conf|options|preferences|einstellungen|konfiguration|konfigurieren"),
];

/// The command synonyms, as pairs of pattern and meaning. The first matching pattern applies.
///
/// - `|` separates alternatives.
/// - `$` matches if no argument follows.
/// - `*` matches if exactly one argument follows.
#[rustfmt::skip]
const SYNONYMS: &[(&str, Meaning)] = &[
    // Browsing
    ("LIST peers|nodes|verbindungen|knoten", Run("peers")),
    ("LIST adoptions|adopted|installed|nachnutzungen", Run("adoptions")),
    ("LIST updates|upgradable|outdated", Run("adoptions --newer")),
    ("LIST pending|antraege $", Run("pending")),
    ("LIST vouches|buergschaften $", Run("vouch")),
    ("LIST backups|sicherungen", Run("backup list")),
    ("LIST commands|befehle", Run("help all")),
    ("LIST files|dateien", Use("show REF --files")),
    ("LIST|explore|index|overview|uebersicht|ueberblick", Run("list")),
    ("SEARCH", Run("search")),
    ("info $", Run("status")),
    ("SHOW county|publisher|member|entry|kreis|landkreis|eintrag *", Run("show")),
    ("SHOW|whois", Run("show")),
    ("ENTRY|COUNTY|TOPIC SEARCH", Run("search")),
    ("ENTRY|COUNTY SHOW|get", Run("show")),
    ("ENTRY EDIT", Run("edit")),
    ("ENTRY NEW", Use("new KIND")),
    ("ENTRY REMOVE", Hint("remove")),
    ("ENTRY publish|push", Hint("push")),
    ("ENTRY sync|update|pull|refresh", Hint("update")),
    ("ENTRY LIST", Run("list all")),
    ("ENTRY $", Run("list all")),
    ("ENTRY", Run("show")),
    ("COUNTY NEW|invite", Use("invite")),
    ("COUNTY|publisher|anbieter LIST", Run("list counties")),
    ("COUNTY|publisher|anbieter $", Run("list counties")),
    ("COUNTY", Run("show")),
    ("TOPIC LIST", Run("list topics")),
    ("TOPIC $", Run("list topics")),
    ("TOPIC SHOW", Run("list")),
    ("TOPIC", Run("list")),
    ("service|services|dienst|dienste LIST", Run("list service")),
    ("service|services|dienst|dienste $", Run("list service")),
    ("asset|assets|software|apps|bausteine LIST", Run("list asset")),
    ("asset|assets|software|apps|bausteine $", Run("list asset")),
    ("service|asset|dienst|baustein SHOW", Run("show")),
    ("service|asset|dienst|baustein NEW", Use("new KIND")),
    ("adoption|adoptions|nachnutzungen LIST", Run("adoptions")),
    ("adopted|installed", Run("adoptions")),
    ("inbox|posteingang LIST|show $", Run("inbox")),
    ("map|karte", Use("web")),
    ("neighbours|neighbors|nearby|near|nachbarn|nachbarkreise", Run("list neighbours")),
    ("newest|latest|recent|whatsnew|neueste|neuste|neues", Run("list newest")),
    ("most-used|popular|top|trending|beliebt|beliebteste|meistgenutzt", Run("list most-used")),
    ("stats|statistics|statistik|summary|count", Run("list")),
    ("mine|meine", Run("list mine")),
    ("files|dateien", Run("show --files")),
    ("versions|versionen", Run("show --versions")),
    ("cost|costs|price|prices|kosten|preis|preise|readme", Run("show --all")),
    ("who|wer uses|has|nutzt|benutzt|verwendet|hat", Run("show --all")),
    ("users|who|who-uses|used-by|usage-of|nutzer|anwender|nutzung|referenzen|wer|wer-nutzt|wernutzt|wer-hat", Run("show --all")),
    ("inventory|inventar|inventur|softwareliste", Use("adopt --csv FILE")),
    ("similar|recommend|recommendations|suggest|suggestions|discover|aehnliche|aehnlich|vergleichbare|empfehlungen|empfehlung|empfehlen|vorschlaege", Run("list others")),
    ("outdated|updates", Run("adoptions --newer")),
    ("news|messages|notifications|mail|nachrichten|neuigkeiten|postfach", Run("inbox")),
    ("open|ui|gui|browser|dashboard|www|oeffnen|webseite|oberflaeche $", Run("web --open")),
    ("open|oeffnen", Run("show")),
    ("log|logs|history|changes|changelog|journal|events|protokoll|verlauf|aenderungen", Hint("log")),
    ("diff|unterschied|unterschiede", Hint("diff")),
    ("follow|subscribe|tail|star|bookmark|abonnieren|folgen|merken", Hint("follow")),
    ("contact|ask|message|kontakt|ansprechpartner|fragen", Hint("contact")),
    ("report|print|bericht|drucken|vorlage|beschlussvorlage", Use("web")),
    ("export|exportieren json", Use("search --json")),
    ("export|exportieren xlsx|excel|csv", Use("adoptions -o FILE.csv")),
    // Getting data
    ("update|pull|fetch|refresh|synchronize|synchronise|aktualisieren|synchronisieren|abgleich $", Run("sync")),
    ("update|refresh|aktualisieren", Hint("update")),
    ("upgrade|self-update", Hint("upgrade")),
    ("pull|fetch|clone|checkout|copy|cp|save|holen|laden|abrufen|speichern|runterladen", Hint("fetch")),
    ("install|i|deploy|use|reuse|fork|installieren|nutzen|verwenden|uebernehmen", Hint("install")),
    // Writing
    ("EDIT", Run("edit")),
    ("NEW", Run("new")),
    ("draft|drafts|entwurf|entwuerfe", Hint("create")),
    ("lint|validate|validieren", Use("publish FILE --dry-run")),
    ("push|commit|upload|submit|release|share|post|sign|hochladen|teilen|freigeben|einreichen|signieren|publizieren", Hint("push")),
    ("REMOVE", Hint("remove")),
    ("rate|review|comment|feedback|bewerten|kommentieren", Hint("rate")),
    // Membership
    ("whoami|id|me|self|identity|profile|account|key|keys|fingerprint|werbinich|ich|profil $", Run("show self")),
    ("NODE join|login|connect|init|create|beitreten", Hint("join")),
    ("join|login|signin|signup|register|adduser|auth|enroll|setup|onboard|keygen|beitreten|anmelden|registrieren|mitmachen|einloggen", Hint("join")),
    ("logout|disconnect|reset|abmelden|verlassen|trennen", Hint("leave")),
    ("invitation|einladung $", Run("invite")),
    ("accept|approve|admit|endorse|requests|annehmen|aufnehmen|genehmigen|anfragen|antraege", Hint("approve")),
    ("vouch|buergen LIST $", Run("vouch")),
    ("pending|aufnahme LIST", Run("pending")),
    ("trust|vertrauen LIST $", Run("list counties")),
    ("block|ban|untrust|sperren|blockieren", Use("trust COUNTY --block")),
    // Operating
    ("NODE|service status|info|health", Run("status")),
    ("NODE|PEER LIST", Run("peers")),
    ("peers|verbindungen LIST", Run("peers")),
    ("NODE|PEER peers|status", Run("peers")),
    ("NODE id", Run("show self")),
    ("NODE|service STOP", Hint("stop")),
    ("NODE|service restart|reload", Hint("restart")),
    ("NODE log|logs", Hint("log")),
    ("network|net|netz|netzwerk $", Run("status")),
    ("NODE|START|service", Hint("start")),
    ("STOP", Hint("stop")),
    ("restart|reload|neustart|neustarten", Hint("restart")),
    ("PEER|peers add|connect", Hint("join")),
    ("PEER", Run("peers")),
    ("ps|health|state|st|is-active|zustand|stand", Run("status")),
    ("ping|netcheck|diagnostics|troubleshoot|debug|bugreport", Use("doctor")),
    ("check|verify|test|audit|fsck|pruefen|pruefe|testen|ueberpruefen", Hint("check")),
    ("restore|rollback", Hint("restore")),
    ("backup|sicherung ls", Run("backup list")),
    ("sichern|snapshot|dump", Use("backup create")),
    ("CONFIG set|setzen kreis|landkreis|county|ags|name", Use("init --county COUNTY")),
    ("CONFIG LIST", Run("config show")),
    ("CONFIG EDIT", Use("config set KEY VALUE")),
    ("CONFIG $", Run("config")),
    ("CONFIG get", Run("config get")),
    ("settings|setting|configure|konfiguration|set|setzen", Use("config set KEY VALUE")),
    ("language|lang|sprache", Use("config set ui.lang de")),
    ("completion|autocomplete", Run("completions")),
    ("about|ver", Run("version")),
    ("commands|befehle", Run("help all")),
    ("usage|manual|docs|doc|tutorial|examples|h|anleitung|handbuch|beispiele", Run("help")),
];

/// Flags of other programs, each with our equivalent.
const FLAGS: &[(&str, &str)] = &[
    ("--format", "--json"),
    ("--force", "--yes"),
    ("-f", "--yes"),
    ("--ja", "--yes"),
    ("--no-pager", "--no-input"),
    ("--language", "--lang"),
    ("--sprache", "--lang"),
    ("--dir", "--home"),
    ("--data-dir", "--home"),
    ("--config", "--home"),
    ("-a", "--all"),
    ("--alle", "--all"),
    ("--max", "--limit"),
    ("--order", "--sort"),
    ("--kreis", "--county"),
    ("--landkreis", "--county"),
    ("--thema", "--topic"),
    ("--kategorie", "--topic"),
    ("--category", "--topic"),
    ("--titel", "--title"),
    ("--name", "--title"),
];

/// Replaces a command synonym with the real command, such as `ls` with `list`.
///
/// # Errors
///
/// `unknown_command`, with a hint, if the synonym only suggests a command.
pub(crate) fn resolve(words: &[String]) -> Result<Vec<String>, Failure> {
    let positions = positionals(words);
    let mut words = words.to_vec();
    if positions.is_empty() {
        let is_version =
            |word: &&mut String| ["--version", "-version", "-V", "-v"].contains(&word.as_str());
        if let Some(flag) = words.iter_mut().find(is_version) {
            "version".clone_into(flag);
        }
        return Ok(words);
    }

    let typed: Vec<String> = positions.iter().map(|at| normalise(&words[*at])).collect();
    let found = SYNONYMS
        .iter()
        .find_map(|(pattern, meaning)| Some((matched_words(pattern, &typed)?, *meaning)));
    let Some((count, meaning)) = found else {
        return Ok(words);
    };

    let matched = &positions[..count];
    let name: Vec<&str> = matched.iter().map(|at| words[*at].as_str()).collect();
    let failure = Failure::new(ErrorCode::UnknownCommand).with("command", name.join(" "));
    match meaning {
        Use(command) => Err(failure.hint("use").with("instead", command)),
        Hint(hint) => Err(failure.hint(hint)),
        Run(command) => {
            for at in matched.iter().rev() {
                words.remove(*at);
            }
            words.splice(
                matched[0]..matched[0],
                command.split(' ').map(str::to_owned),
            );
            Ok(words)
        }
    }
}

/// Returns our equivalent of another program's flag.
pub(crate) fn flag(name: &str) -> Option<&'static str> {
    let found = FLAGS.iter().find(|(foreign, _)| *foreign == name);
    found.map(|(_, own)| *own)
}

/// Converts `word` to lowercase and spells out its umlauts. References and paths are unchanged.
fn normalise(word: &str) -> String {
    if word.chars().all(|c| c.is_alphabetic() || c == '-') {
        slugify(word)
    } else {
        word.to_owned()
    }
}

/// Returns how many leading words of `typed` match `pattern`, or `None` on a mismatch.
fn matched_words(pattern: &str, typed: &[String]) -> Option<usize> {
    let mut count = 0;
    for part in pattern.split(' ') {
        match (part, typed.get(count)) {
            ("$", None) => {}
            ("*", _) if typed.len() == count + 1 => {}
            ("$" | "*", _) => return None,
            (_, Some(word)) if alternatives(part).any(|known| known == word) => count += 1,
            _ => return None,
        }
    }
    Some(count)
}

fn alternatives(part: &str) -> impl Iterator<Item = &str> {
    part.split('|').flat_map(|word| {
        let class = CLASSES.iter().find(|(name, _)| *name == word);
        class.map_or(word, |(_, words)| *words).split('|')
    })
}

#[cfg(test)]
mod tests {
    use kreisnetz_api::i18n::Language;

    use super::*;
    use crate::commands::{GRAMMAR, find_command, parse};

    fn words(line: &str) -> Vec<String> {
        line.split(' ').map(str::to_owned).collect()
    }

    #[test]
    fn synonyms_of_read_only_commands_are_resolved() {
        for (typed, meant) in [
            ("ls", "list"),
            ("--lang de Stöbern themen", "--lang de list themen"),
            ("find rufbus --json", "search rufbus --json"),
            ("info", "status"),
            ("info --home x uelzen/kuubu", "show --home x uelzen/kuubu"),
            ("county list", "list counties"),
            ("show county uelzen", "show uelzen"),
            ("show county", "show county"),
            ("update", "sync"),
            ("whoami", "show self"),
            ("--json -V", "--json version"),
            ("run -v", "run -v"),
            ("search list", "search list"),
            ("list --topic drafts", "list --topic drafts"),
            ("vouch list coesfeld", "vouch list coesfeld"),
        ] {
            assert_eq!(resolve(&words(typed)).unwrap().join(" "), meant);
        }
    }

    #[test]
    fn risky_command_is_suggested_instead_of_run() {
        for (typed, named) in [
            ("push --yes", "kreisnetz publish"),
            ("rm kuubu", "kreisnetz withdraw"),
            ("Löschen kuubu", "kreisnetz withdraw"),
            ("install uelzen/kuubu", "kreisnetz download"),
            ("update uelzen/kuubu", "--update"),
            ("login", "kreisnetz connect"),
            ("node start", "kreisnetz run"),
            ("block coesfeld", "kreisnetz trust"),
        ] {
            let hints = resolve(&words(typed)).unwrap_err().hints(Language::English);
            assert!(hints.concat().contains(named), "{typed}: {hints:?}");
        }
    }

    #[test]
    fn synonyms_are_mapped_only_to_harmless_commands() {
        let harmless = [
            "list",
            "search",
            "show",
            "adoptions",
            "inbox",
            "status",
            "peers",
            "sync",
            "web",
            "invite",
            "version",
            "completions",
            "help",
            "new",
            "edit",
            "config",
            "pending",
            "backup list",
        ];
        for (pattern, meaning) in SYNONYMS {
            let Run(command) = meaning else { continue };
            // Without an argument, `vouch` only lists.
            let is_listing = *command == "vouch" && pattern.ends_with('$');
            let is_harmless = harmless.iter().any(|name| command.starts_with(name));
            assert!(is_listing || is_harmless, "{pattern}");
            let parses = |rest: &str| parse(&words(&format!("{command}{rest}"))).is_ok();
            assert!(parses("") || parses(" bash"), "{command}");
        }
    }

    #[test]
    fn synonyms_never_shadow_a_real_command() {
        let names = |command: &clap::Command| -> Vec<String> {
            let all = command.get_all_aliases().chain([command.get_name()]);
            all.map(str::to_owned).collect()
        };
        for command in GRAMMAR.get_subcommands() {
            let actions = command.get_subcommands().flat_map(names);
            for rest in actions
                .map(|action| format!(" {action}"))
                .chain([String::new()])
            {
                for name in names(command) {
                    for argument in ["", " x"] {
                        let typed = words(&format!("{name}{rest}{argument}"));
                        if let Ok(meant) = parse(&typed) {
                            let resolved = resolve(&typed).map(|words| parse(&words).ok());
                            assert_eq!(resolved, Ok(Some(meant)), "{typed:?}");
                        }
                    }
                }
            }
        }
    }

    #[test]
    fn every_command_in_a_hint_exists() {
        for (pattern, meaning) in SYNONYMS {
            let failure = Failure::new(ErrorCode::UnknownCommand);
            let hinted = match meaning {
                Run(_) => continue,
                Use(command) => failure.clone().hint("use").with("instead", command),
                Hint(hint) => failure.clone().hint(hint),
            };
            for language in Language::ALL {
                let hints = hinted.hints(language);
                assert_ne!(hints, failure.hints(language), "{pattern}");
                for (_, line) in hints
                    .iter()
                    .filter_map(|hint| hint.split_once(": kreisnetz "))
                {
                    assert!(find_command(&words(line)).is_some(), "{line}");
                }
            }
        }
    }
}
