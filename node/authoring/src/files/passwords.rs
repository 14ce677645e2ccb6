//! Finds passwords in settings and in addresses.
//!
//! Most assignments in a program are examples, tests, variables or translations of the word. So the
//! path of a file decides how much a value must look like a password.

use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::sync::LazyLock;

use regex::bytes::Regex;

/// Extensions of the files that hold nothing but settings.
const SETTINGS: &[&str] = &[
    "cfg",
    "cnf",
    "conf",
    "config",
    "env",
    "ini",
    "json",
    "properties",
    "tfvars",
    "toml",
    "xml",
    "yaml",
    "yml",
];
/// Those of them in which programs rarely keep their texts.
const UNTRANSLATED: &[&str] = &["cfg", "cnf", "conf", "env", "ini", "tfvars", "toml"];
/// Extensions of the scripts in which a value needs no quotes.
const SCRIPTS: &[&str] = &["bat", "cmd", "sh"];
const CODE: &[&str] = &[
    "cjs", "cs", "go", "groovy", "inc", "java", "js", "kt", "mjs", "php", "pl", "ps1", "py", "r",
    "rb", "rs", "ts", "vb", "vbs",
];
/// Words in the name of a source file that holds settings.
const SETTINGS_WORDS: &[&str] = &[
    "conf",
    "database",
    "db",
    "einstellungen",
    "konfiguration",
    "localsettings",
    "settings",
];
/// Words in the path of a file that no installation reads its password from.
const HARMLESS_WORDS: &[&str] = &[
    "beispiel",
    "ci",
    "circleci",
    "cypress",
    "demo",
    "devcontainer",
    "doc",
    "e2e",
    "example",
    "fixture",
    "github",
    "i18n",
    "l10n",
    "lang",
    "language",
    "locale",
    "lock",
    "messages",
    "mock",
    "sample",
    "spec",
    "template",
    "test",
    "testdata",
    "testing",
    "translation",
    "travis",
];
/// What manuals write in place of a password.
const PLACEHOLDERS: &[&str] = &[
    "%s", "pass", "passwd", "password", "passwort", "kennwort", "pw", "pwd", "secret", "token",
];
/// Values that switch something, name a type, or are a default that everybody knows.
const COMMON_VALUES: &[&str] = &[
    "admin", "false", "guest", "mysql", "none", "null", "optional", "postgres", "required", "root",
    "string", "test", "true", "user",
];
/// Parts of a value that asks to be replaced.
const REQUESTS: &[&str] = &["change", "example", "replace", "todo", "xxx", "your"];
/// Words that turn a key into the name of a button or a route, as in `resetPassword`.
const ACTIONS: &[&str] = &["change", "forgot", "generate", "hide", "reset", "show"];
/// Words of a text that describes a password, or code that computes one.
const HINT_WORDS: &[&str] = &["charact", "kennwort", "passw", "zeichen", "$", "+", "("];
const PASSWORD_CHARS_MIN: usize = 4;

/// A key that ends in a word for "password", and its value.
static ASSIGNMENT: LazyLock<Regex> = LazyLock::new(|| {
    let pattern = r#"(?ix-u)
        (?: password | passwort | passwd | kennwort | pwd | client_?secret
          | (?: \b | _ | db | ldap | mail | smtp | bind | root ) (?: pass | pw )
        )
        (?: [_.-]? (?: prod | production | live ) )?
        (?: ["'\]]* [\ \t]* (?: => | := | = | : ) [\ \t]*   # key = value
          | ["'] [\ \t]+ value=                             # <add key="…" value="…">
          | (?<define> ["'] [\ \t]* , [\ \t]* )             # define('…', '…')
          | ["']? >                                         # <key>value</key>, <a name="key">value</a>
          | ["'] [^<>]* > \s* <value>                       # <a name="key"><value>…</value>
          | (?<blank> [\ \t]+ )                             # key value
        )
        (?: " (?<double> [^"\r\n]{0,128} ) "
          | ' (?<single> [^'\r\n]{0,128} ) '
          | (?<bare> [^\s;"'<]{1,128} ) [\ \t]* (?: [\r\n;"\#] | </ | $ )
        )"#;
    Regex::new(pattern).expect("the pattern is valid")
});

/// The password in a call of a MySQL client, where it follows `-p` without a blank.
static OPTION: LazyLock<Regex> = LazyLock::new(|| {
    let pattern = r#"(?x-u) \b (?: mysql | mariadb ) [^\n|;]{0,200}?
        \  (?: -p | --password= ) ["']? ( [^\s"']{1,128} )"#;
    Regex::new(pattern).expect("the pattern is valid")
});

/// `name:password@host` in an address.
static LOGIN: LazyLock<Regex> = LazyLock::new(|| {
    let pattern = r#"(?x-u) ://
        ( [[:graph:]&&[^@/"'`<>{}()\[\]\\,:]]{0,128} ) :
        ( [[:graph:]&&[^@/"'`<>{}()\[\]\\,]]{1,128} ) @
        ( [\w.-]* )"#;
    Regex::new(pattern).expect("the pattern is valid")
});
static USER: LazyLock<Regex> = LazyLock::new(|| {
    let pattern = r#"(?i-u)user(?:name)?["']?[ \t]*[=:][ \t]*["']?([\w-]+)"#;
    Regex::new(pattern).expect("the pattern is valid")
});

/// How little it takes for a file to count as a secret.
#[derive(Clone, Copy, Eq, PartialEq)]
pub(super) enum Strictness {
    /// The file may come from a running installation, where a weak password is a real one.
    Full,
    /// The file is in git, which usually has defaults for development, such as the user's name as the password.
    Committed,
}

/// Settings name only variables of the environment, in capitals. A program has variables of its own.
#[derive(Clone, Copy, Eq, PartialEq)]
enum Syntax {
    /// Settings in which several words are a password rather than a label.
    Untranslated,
    Settings,
    Program,
}

struct Assignment {
    offset: usize,
    /// In lower case.
    value: String,
    is_quoted: bool,
    /// Whether the value begins with `$`, and the file would take it for a variable.
    is_variable: bool,
    may_be_label: bool,
}

impl Assignment {
    fn new(offset: usize, value: &[u8], is_quoted: bool, syntax: Syntax) -> Self {
        let could_be_name = syntax == Syntax::Program || !value.iter().any(u8::is_ascii_lowercase);
        Self {
            offset,
            value: lowercase(value),
            is_quoted,
            is_variable: value.starts_with(b"$") && (could_be_name || !is_quoted),
            may_be_label: syntax != Syntax::Untranslated,
        }
    }

    fn has_digit(&self) -> bool {
        self.value.contains(|c: char| c.is_ascii_digit())
    }

    /// Whether the value is rather a label or a hint than a password with blanks.
    fn is_sentence(&self) -> bool {
        let mentions = |word: &&str| self.value.contains(word);
        self.value.contains(char::is_whitespace)
            && ((self.may_be_label && !self.has_digit()) || HINT_WORDS.iter().any(mentions))
    }

    /// Whether the value is neither a variable, a path, a call nor a placeholder.
    fn is_literal(&self) -> bool {
        let value = self.value.trim_end_matches(',');
        value.len() >= PASSWORD_CHARS_MIN
            && !value.starts_with(['%', '{', '<', '[', '(', '/', '.', '=', '\\', '^', '~'])
            && (!value.starts_with('@') || (self.is_quoted && self.has_digit()))
            && !is_rule_or_version(value)
            && !["${", "{{", "#{"].iter().any(|start| value.contains(start))
            && (self.is_quoted || !value.ends_with(')'))
            && !self.is_variable
            && (!value.starts_with('$') || self.has_digit())
            && !is_placeholder(value.trim_start_matches('$'))
            && !self.is_sentence()
            && !COMMON_VALUES.contains(&value)
    }
}

/// Whether `value` says how a password is validated, or is the version of a package.
fn is_rule_or_version(value: &str) -> bool {
    let is_number = |part: &str| part.parse::<u32>().is_ok();
    value
        .split('|')
        .any(|rule| ["required", "nullable", "sometimes", "confirmed"].contains(&rule))
        || (value.split('.').count() == 3 && value.split('.').all(is_number))
}

fn assignments(bytes: &[u8], syntax: Syntax) -> impl Iterator<Item = Assignment> {
    let all = ASSIGNMENT.captures_iter(bytes).filter_map(move |found| {
        let offset = found.get(0)?.start();
        // Other calls and lists name a field there, as in `only('password', 'email')`.
        let before = &bytes[offset.saturating_sub(64)..offset];
        let line = before.rsplit(|byte| *byte == b'\n').next()?;
        if found.name("define").is_some() && memchr::memmem::find(line, b"define").is_none() {
            return None;
        }
        let key_start = lowercase(line);
        let key_start = key_start.trim_end_matches(['_', '-']);
        if ACTIONS.iter().any(|action| key_start.ends_with(action)) {
            return None;
        }
        let quoted = found.name("double").or(found.name("single"));
        let value = quoted.or(found.name("bare"))?.as_bytes();
        // Single quotes expand no variable.
        let syntax = match syntax {
            Syntax::Program if found.name("single").is_some() => Syntax::Settings,
            syntax => syntax,
        };
        let assignment = Assignment::new(offset, value, quoted.is_some(), syntax);
        // Without a sign between them, only a line of two words is no sentence.
        let is_first_word = !key_start.trim_start().contains(char::is_whitespace);
        // nginx passes requests on with `proxy_pass` and the like.
        let is_route = found[0].starts_with(b"_pass ");
        let is_setting = is_first_word && !is_route && assignment.has_digit();
        if found.name("blank").is_some() && !is_setting {
            return None;
        }
        Some(assignment)
    });
    let options = OPTION.captures_iter(bytes).filter_map(|found| {
        let value = found.get(1)?;
        let is_quoted = true;
        Some(Assignment::new(
            value.start(),
            value.as_bytes(),
            is_quoted,
            Syntax::Program,
        ))
    });
    all.chain(options).filter(Assignment::is_literal)
}

/// Returns the offset of the first password that the file `path` sets for an installation.
pub(super) fn in_settings(path: &str, bytes: &[u8], strictness: Strictness) -> Option<usize> {
    let path = path.to_lowercase();
    if is_harmless(&path) {
        return None;
    }

    // A copy such as `db.ini.bak` has the extension in its middle.
    let name = path.rsplit('/').next().unwrap_or(&path);
    let has_extension = |list: &[&str]| name.split('.').skip(1).any(|part| list.contains(&part));
    let counts: fn(&Assignment) -> bool = if has_extension(CODE) {
        if words(name).any(|word| SETTINGS_WORDS.contains(&word) || word.contains("config")) {
            |found| found.is_quoted
        } else {
            |found| found.is_quoted && found.has_digit()
        }
    } else if has_extension(SETTINGS) {
        |_| true
    } else if has_extension(SCRIPTS) || name.starts_with('.') || !name.contains('.') {
        Assignment::has_digit
    } else {
        return None;
    };

    let users: LazyCell<BTreeSet<String>, _> = LazyCell::new(|| {
        USER.captures_iter(bytes)
            .map(|found| lowercase(&found[1]))
            .collect()
    });
    let is_default =
        |found: &Assignment| strictness == Strictness::Committed && users.contains(&found.value);
    let syntax = if has_extension(CODE) || !has_extension(SETTINGS) {
        Syntax::Program
    } else if has_extension(UNTRANSLATED) {
        Syntax::Untranslated
    } else {
        Syntax::Settings
    };
    let password = assignments(bytes, syntax).find(|found| counts(found) && !is_default(found))?;
    Some(password.offset)
}

/// Returns the offset of the first address with a password in the file `path`.
pub(super) fn in_address(path: &str, bytes: &[u8], strictness: Strictness) -> Option<usize> {
    LOGIN.captures_iter(bytes).find_map(|found| {
        let (_, parts) = found.extract();
        let [name, password, host] = parts.map(lowercase);
        // These domains are reserved for examples and tests (RFC 2606).
        let is_example = (host == "localhost" || host.split('.').any(|label| label == "example"))
            && is_harmless(&path.to_lowercase());
        let is_default = strictness == Strictness::Committed && (name == password || is_example);
        if is_placeholder(&password) || is_default {
            return None;
        }
        Some(found.get(0)?.start())
    })
}

/// Whether a `path` in lower case is that of an example, a test or a translation.
fn is_harmless(path: &str) -> bool {
    let is_listed = |word: &str| {
        [word, word.trim_end_matches('s')]
            .iter()
            .any(|form| HARMLESS_WORDS.contains(form))
    };
    words(path).any(is_listed) || path.ends_with(".dist")
}

/// Whether `path` lies in a folder of tests.
pub(super) fn is_test(path: &str) -> bool {
    let mut folders = path.split('/').rev().skip(1);
    folders.any(|folder| {
        ["fixtures", "test", "testdata", "tests"].contains(&folder.to_lowercase().as_str())
    })
}

fn lowercase(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).to_lowercase()
}

/// Whether any file seems to set a password. Examples match too, so this justifies only a remark.
pub(super) fn is_mentioned(bytes: &[u8]) -> bool {
    assignments(bytes, Syntax::Program).any(|found| found.has_digit())
}

fn words(path: &str) -> impl Iterator<Item = &str> {
    path.split(|c: char| !c.is_alphanumeric())
}

/// Whether a `password` in lower case only stands for one.
fn is_placeholder(password: &str) -> bool {
    let word = ["your", "my", "mein", "dein", "ihr", "db"]
        .iter()
        .find_map(|owner| password.strip_prefix(owner))
        .unwrap_or(password);
    let names_itself = ["passw", "kennwort", "secret"]
        .iter()
        .any(|word| password.contains(word));
    // A random password can contain any word, but has a digit.
    let is_request = names_itself || REQUESTS.iter().any(|word| password.contains(word));
    password.starts_with(['$', '*'])
        || (is_request && !password.contains(|c: char| c.is_ascii_digit()))
        || password.chars().all(|c| "x.".contains(c))
        || PLACEHOLDERS.contains(&word.trim_start_matches(['_', '-']))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_passwords_in_settings() {
        for (path, text) in [
            ("app.ini", "db_password=Sommer2026!"),
            ("app.ini.bak", "password\t= Password1"),
            ("compose.yml", "  POSTGRES_PASSWORD: deichgraf # lokal\n"),
            ("config.php", "$config['password'] = 'geheim';"),
            ("wp-config.php", "define('DB_PASSWORD', 'x9y8');"),
            ("lib/connect.php", "$db_pass = \"Moor2026\";"),
            ("settings.py", "'PASSWORD': 'Heidekraut',"),
            ("appsettings.json", "\"Db\": \"Server=db;Password=abc123\""),
            ("Web.config", "<add key=\"SmtpPassword\" value=\"Elbe77\"/>"),
            (
                "a.cfg.xml",
                "<property name=\"db.password\">Elbe77</property>",
            ),
            (
                "a.config",
                "<setting name=\"Password\" as=\"String\">\n<value>Elbe77</value>",
            ),
            ("appsettings.json", "{\"smtpPass\": \"@Elbe77\"}"),
            ("appsettings.json", "{\"ClientSecret\": \"Elbe77\"}"),
            ("db.ini", "db_pw = Elbe77"),
            ("app.toml", "password = \"zwei Worte hier\""),
            ("slapd.conf", "rootpw Elbe77\n"),
            ("config.php", "$password = '$Elbe77';"),
            ("message-broker.properties", "password_prod=Elbe77"),
            ("dbconfig.php", "$password = 'Heide!Kraut';"),
            ("db.xml", "<password>Elbe77</password>"),
            ("sicherung.sh", "export PGPASSWORD=Elbe77\n"),
            ("db.ini", "password = \"Moor Huhn 42\""),
            ("appsettings.json", "{\"password\": \"$Elbe77\"}"),
            ("ldap.conf", "binddn cn=amt\nbindpw Elbe77\n"),
            ("sicherung.sh", "mysqldump -u root -pElbe77 wohngeld"),
            ("sicherung.sh", "mariadb --password='Elbe77' wohngeld"),
        ] {
            assert!(
                in_settings(path, text.as_bytes(), Strictness::Full).is_some(),
                "{path}"
            );
        }
    }

    #[test]
    fn passes_variables_placeholders_and_translations() {
        for (path, text) in [
            ("app.ini", "password=\nuser=deich"),
            ("app.yml", "password: ${DB_1}"),
            ("app.yml", "password: $DB_1"),
            ("nginx.conf", "  proxy_pass http://127.0.0.1:4481;\n"),
            ("config.php", "'password' => \"$dbPass1\","),
            ("app.conf", "# Ask for the password 2x\n"),
            ("sicherung.sh", "mysqldump -u root -p$PASS1 -P3306 db1"),
            ("sicherung.sh", "mysql -p db2026"),
            ("de.json", "\"password\": \"Kennwort mit 12 Zeichen\""),
            ("app.yml", "password: changeme"),
            ("app.yml", "password: /run/secrets/db1"),
            ("app.yml", "reset_password: false"),
            ("config.php", "$request->only('password', 'email');"),
            ("settings.py", "PASSWORD = read_secret1\n"),
            ("package.json", "\"@inquirer/password\": \"^4.0.4\""),
            ("package.json", "\"no-password\": \"1.7.1\""),
            ("Login.php", "['password' => 'required|min:8']"),
            ("routes.yaml", "reset_password: app_reset"),
            ("messages.properties", "password=Wachtwoord"),
            ("locales/nl.json", "\"password\": \"Wachtwoord\""),
            ("de.json", "\"password\": \"Ihr Kennwort\""),
        ] {
            assert_eq!(
                in_settings(path, text.as_bytes(), Strictness::Full),
                None,
                "{text}"
            );
        }
    }

    #[test]
    fn password_in_an_example_is_only_mentioned() {
        let text = b"Kennwort: Start123\n";
        for path in ["README.md", "tests/app.ini", "config.example.yml"] {
            assert_eq!(in_settings(path, text, Strictness::Full), None, "{path}");
        }
        assert!(is_mentioned(text));
        assert!(!is_mentioned(b"Das Kennwort hat 12 Zeichen"));
    }
}
