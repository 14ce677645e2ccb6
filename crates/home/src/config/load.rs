//! Reads all layers of settings and merges them.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

use kreisnetz_api::Problem;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::Language;
use toml::{Table, Value};

use super::check::default_value;
use super::keys::{KEYS, Key};
use super::layer::{Layers, Origin, Placed, unreadable};
use super::place::{HomeLocation, find_home, first_folder};
use super::settings::Config;
use crate::{Home, MACHINE_HOME, is_absent};

/// Maximum length of a Unix socket path (`sun_path` in unix(7), excluding the trailing NUL).
const SOCKET_PATH_BYTES_MAX: usize = 107;
/// Runtime directory of the system-wide node, created by systemd for `RuntimeDirectory=kreisnetz`.
const MACHINE_RUNTIME: &str = "/run/kreisnetz";
/// Name of the socket for the node's group in the runtime directory.
const GROUP_SOCKET: &str = "read.sock";

/// Sources from which settings are loaded.
#[derive(Clone, Debug)]
pub struct Sources {
    /// The home folder, and how it was chosen.
    pub place: HomeLocation,
    /// System-wide config directory, normally `/etc/kreisnetz`.
    pub system: PathBuf,
    pub variables: BTreeMap<String, String>,
}

impl Sources {
    /// Returns the sources for the current process. `home` is the value of `--home`.
    #[must_use]
    pub fn of_process(home: Option<&Path>) -> Self {
        // Variables that are not UTF-8 cannot be settings.
        let variables = std::env::vars_os().filter_map(|(name, value)| {
            Some((name.into_string().ok()?, value.into_string().ok()?))
        });
        let variables = variables.collect();
        let system = PathBuf::from("/etc/kreisnetz");
        Self {
            place: find_home(home, &variables, &system),
            system,
            variables,
        }
    }
}

/// The effective settings, with the origin of each value.
#[derive(Clone, Debug)]
pub struct Loaded {
    /// Typed values of all settings.
    pub config: Config,
    pub(super) values: BTreeMap<&'static str, Placed>,
    pub(super) files: Vec<PathBuf>,
    pub(super) sources: Sources,
}

/// Loads all layers. When running as root, the config file in another user's home is skipped.
///
/// # Errors
///
/// `config_unknown_key` or `config_invalid`, listing the problems of all layers;
/// `permission_denied` if a file cannot be read.
pub fn load(sources: Sources) -> Result<Loaded, Failure> {
    finish(layers(&sources)?, sources)
}

/// Loads only the defaults and the environment. Used to reach a running node when the config files
/// are invalid.
///
/// # Errors
///
/// Same as [`load`], for environment variables.
pub fn load_without_files(sources: Sources) -> Result<Loaded, Failure> {
    let mut layers = Layers::default();
    layers.environment(&sources.variables);
    finish(layers, sources)
}

/// Returns `ui.lang` even if other settings are invalid, so that their errors can be localised.
#[must_use]
pub fn language(sources: &Sources) -> Option<Language> {
    layers(sources)
        .ok()?
        .values
        .get("ui.lang")?
        .value
        .as_str()?
        .parse()
        .ok()
}

fn system_layers(sources: &Sources) -> Result<Layers, Failure> {
    let mut layers = Layers::default();
    if !sources.place.named {
        layers.read(&sources.system.join("config.toml"), Origin::System)?;
        for path in fragments(&sources.system.join("conf.d"))? {
            layers.read(&path, Origin::System)?;
        }
    }
    Ok(layers)
}

fn layers(sources: &Sources) -> Result<Layers, Failure> {
    let mut layers = system_layers(sources)?;
    let home = Home::new(&sources.place.home);
    // Root skips this file: the home's owner could have replaced it with a symlink to a file that
    // only root can read.
    if !home.is_used_by_root() {
        match layers.read(&home.config(), Origin::Home) {
            // Members of the node's group may query it without having access to its home.
            Err(failure) if failure.slug() == ErrorCode::PermissionDenied && !home.is_own() => {}
            read => read?,
        }
    }
    layers.environment(&sources.variables);
    Ok(layers)
}

/// Builds the settings, or fails with all problems found in the layers.
pub(super) fn finish(layers: Layers, sources: Sources) -> Result<Loaded, Failure> {
    let Layers {
        values,
        files,
        mut problems,
    } = layers;
    let config = typed(&values)?;
    let loaded = Loaded {
        config,
        values,
        files,
        sources,
    };
    problems.extend(loaded.long_sockets());
    match failure(problems) {
        Some(failure) => Err(failure),
        None => Ok(loaded),
    }
}

impl Default for Config {
    fn default() -> Self {
        typed(&BTreeMap::new())
            .expect("the table's defaults have the types of the settings, a test reads them")
    }
}

impl Loaded {
    #[must_use]
    pub fn home(&self) -> &Path {
        &self.sources.place.home
    }

    /// Returns the settings that would result from using the `config.toml` in `folder`. Fails like
    /// [`load`].
    pub fn config_of(&self, folder: &Path) -> Result<Config, Failure> {
        let mut sources = self.sources.clone();
        folder.clone_into(&mut sources.place.home);
        Ok(finish(layers(&sources)?, self.sources.clone())?.config)
    }

    /// Returns the settings that would result from using `text` as the home's `config.toml`. Fails
    /// like [`load`].
    pub fn with_home_config(&self, text: &str) -> Result<Self, Failure> {
        let mut layers = system_layers(&self.sources)?;
        layers.parse(&Home::new(self.home()).config(), text, Origin::Home);
        layers.environment(&self.sources.variables);
        finish(layers, self.sources.clone())
    }

    /// Returns the path of the system-wide `charter.cbor`, if it exists and system-wide settings
    /// apply.
    #[must_use]
    pub fn machine_charter_file(&self) -> Option<PathBuf> {
        let file = self.sources.system.join(crate::charter_file::NAME);
        (!self.sources.place.named && file.symlink_metadata().is_ok()).then_some(file)
    }

    /// Returns the path of the full-access socket.
    #[must_use]
    pub fn control_socket(&self) -> PathBuf {
        self.home().join(&self.config.control.socket)
    }

    /// Returns the path of the read-only socket.
    #[must_use]
    pub fn read_socket(&self) -> PathBuf {
        self.home().join(&self.config.control.read_socket)
    }

    /// Returns the path of the socket for the county's web server, if configured.
    #[must_use]
    pub fn web_socket(&self) -> Option<PathBuf> {
        let path = &self.config.web.socket;
        (!path.as_os_str().is_empty()).then(|| self.home().join(path))
    }

    /// Returns the path of the socket for the proposal form, if configured.
    #[must_use]
    pub fn proposals_socket(&self) -> Option<PathBuf> {
        let path = &self.config.web.proposals;
        (!path.as_os_str().is_empty()).then(|| self.home().join(path))
    }

    /// Returns the path of a read-only socket for the node's group, which has no access to the
    /// home.
    ///
    /// The socket exists for the system-wide node, or if systemd sets `RUNTIME_DIRECTORY`. An
    /// explicitly named home has no such socket, since the variable may be inherited from another
    /// service.
    #[must_use]
    pub fn group_socket(&self) -> Option<PathBuf> {
        let given = || first_folder(&self.sources.variables, "RUNTIME_DIRECTORY");
        let machine =
            || (self.home() == Path::new(MACHINE_HOME)).then(|| PathBuf::from(MACHINE_RUNTIME));
        if self.sources.place.named {
            None
        } else {
            Some(given().or_else(machine)?.join(GROUP_SOCKET))
        }
    }

    /// Returns the environment variables captured at load time.
    #[must_use]
    pub const fn variables(&self) -> &BTreeMap<String, String> {
        &self.sources.variables
    }

    /// Checks that no two listeners share an address or socket path.
    ///
    /// # Errors
    ///
    /// `config_invalid`.
    pub fn require_separate(&self) -> Result<(), Failure> {
        let (web, metrics) = (&self.config.web, &self.config.metrics);
        let pairs = [
            (
                "metrics.listen",
                metrics.listen.clone(),
                web.enabled && metrics.enabled && web.listen == metrics.listen,
            ),
            (
                "control.read_socket",
                self.read_socket().display().to_string(),
                self.read_socket() == self.control_socket(),
            ),
            (
                "web.socket",
                web.socket.display().to_string(),
                self.web_socket().is_some_and(|path| {
                    [self.read_socket(), self.control_socket()].contains(&path)
                }),
            ),
            (
                "web.proposals",
                web.proposals.display().to_string(),
                self.proposals_socket().is_some_and(|path| {
                    [self.read_socket(), self.control_socket()].contains(&path)
                        || self.web_socket() == Some(path)
                }),
            ),
        ];
        match pairs.into_iter().find(|(.., is_taken)| *is_taken) {
            Some((key, value, _)) => Err(Failure::new(ErrorCode::ConfigInvalid)
                .detail("value")
                .with("key", key)
                .with("value", value)),
            None => Ok(()),
        }
    }

    fn long_sockets(&self) -> Vec<Problem> {
        let sockets = [
            ("control.socket", self.control_socket()),
            ("control.read_socket", self.read_socket()),
            ("web.socket", self.web_socket().unwrap_or_default()),
            ("web.proposals", self.proposals_socket().unwrap_or_default()),
        ];
        let long = sockets
            .into_iter()
            .filter(|(_, path)| path.as_os_str().len() > SOCKET_PATH_BYTES_MAX);
        long.map(|(key, path)| {
            let args = [
                ("key", key.to_owned()),
                ("actual", path.as_os_str().len().to_string()),
                ("limit", SOCKET_PATH_BYTES_MAX.to_string()),
            ];
            let args = args
                .into_iter()
                .map(|(name, value)| (name.to_owned(), value))
                .collect();
            Problem::error(path.display().to_string(), "config_path_too_long", args).in_key(key)
        })
        .collect()
    }
}

fn failure(problems: Vec<Problem>) -> Option<Failure> {
    let first = problems.first()?;
    let is_unknown = |problem: &Problem| problem.slug.starts_with("config_unknown");
    let slug = if problems.iter().all(is_unknown) {
        ErrorCode::ConfigUnknownKey
    } else {
        ErrorCode::ConfigInvalid
    };
    let mut failure = Failure::new(slug);
    if let [only] = problems.as_slice() {
        failure = failure.with("key", only.key.as_deref().unwrap_or_default());
        if let Some(nearest) = only.args.get("nearest") {
            failure = failure.with("nearest", nearest);
        }
    }
    let file = first.file.clone();
    Some(
        failure
            .detail("faults")
            .with("faults", problems.len())
            .with("file", file)
            .with_problems(problems),
    )
}

/// Lists the `*.toml` files of a folder, sorted by name.
fn fragments(folder: &Path) -> Result<Vec<PathBuf>, Failure> {
    let listed = fs::read_dir(folder).and_then(|entries| {
        entries
            .map(|entry| Ok(entry?.path()))
            .collect::<io::Result<Vec<_>>>()
    });
    let mut paths = match listed {
        Ok(paths) => paths,
        Err(error) if is_absent(folder, &error) => Vec::new(),
        Err(error) => return Err(unreadable(folder, &error)),
    };
    paths.retain(|path| {
        path.extension()
            .is_some_and(|extension| extension == "toml")
    });
    paths.sort();
    Ok(paths)
}

pub(super) fn typed(values: &BTreeMap<&'static str, Placed>) -> Result<Config, Failure> {
    let mut table = Table::new();
    for key in KEYS {
        let given = values.get(key.name).map(|placed| placed.value.clone());
        if let Some(value) = given.or_else(|| default_value(key)) {
            insert(&mut table, key, value);
        }
    }
    // All values have been validated, so an error here is a bug in `KEYS`.
    table
        .try_into()
        .map_err(|error: toml::de::Error| Failure::internal(error.message()))
}

fn insert(table: &mut Table, key: &Key, value: Value) {
    let (section, name) = key.parts();
    let section = table
        .entry(section)
        .or_insert_with(|| Value::Table(Table::new()));
    if let Value::Table(section) = section {
        section.insert(name.to_owned(), value);
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::fs;

    use super::*;
    use kreisnetz_api::i18n::Language;

    fn sources(home: &Path, variables: &[(&str, &str)]) -> Sources {
        let variables = variables
            .iter()
            .map(|(name, value)| ((*name).to_owned(), (*value).to_owned()))
            .collect();
        Sources {
            place: HomeLocation {
                home: home.to_path_buf(),
                named: true,
            },
            system: home.join("etc"),
            variables,
        }
    }

    fn home(config: &str) -> tempfile::TempDir {
        let home = tempfile::tempdir().unwrap();
        fs::write(home.path().join("config.toml"), config).unwrap();
        home
    }

    #[test]
    fn sample_config_matches_defaults() {
        let text = include_str!("../../../../config/node.toml");
        let mut bare = String::new();
        for line in text.lines() {
            let line = line
                .strip_prefix('#')
                .filter(|line| !line.starts_with([' ', '#']) && !line.is_empty())
                .unwrap_or(line);
            bare.push_str(line);
            bare.push('\n');
        }
        let mut layers = Layers::default();
        layers.parse(Path::new("node.toml"), &bare, Origin::Home);
        assert_eq!(layers.problems, Vec::new());
        let named: Vec<&str> = layers.values.keys().copied().collect();
        for key in KEYS {
            assert!(
                named.contains(&key.name),
                "{} is not in config/node.toml",
                key.name
            );
        }
        assert_eq!(typed(&layers.values).unwrap(), Config::default());
    }

    #[test]
    fn sample_config_sets_nothing() {
        let mut layers = Layers::default();
        layers.parse(
            Path::new("node.toml"),
            include_str!("../../../../config/node.toml"),
            Origin::Home,
        );
        assert!(layers.problems.is_empty() && layers.values.is_empty());
    }

    #[test]
    fn reports_all_errors_with_lines() {
        let home =
            home("[network]\nlisen = []\nconnections_in = 1000\n\n[nod]\ncounty = \"03360\"\n");
        let failure = load(sources(home.path(), &[])).unwrap_err();
        assert_eq!(failure.slug(), ErrorCode::ConfigInvalid);
        let found: Vec<_> = failure
            .problems()
            .iter()
            .map(|problem| (problem.line, problem.text(Language::English)))
            .collect();
        assert_eq!(
            found[0],
            (
                Some(2),
                "unknown key \"network.lisen\"; did you mean \"network.listen\"?".to_owned()
            )
        );
        assert_eq!(found[1].0, Some(3));
        assert_eq!(
            found[2],
            (
                Some(5),
                "unknown key \"nod\"; did you mean \"node\"?".to_owned()
            )
        );
    }

    #[test]
    fn unknown_key_has_own_error_code() {
        let home = home("network.lisen = []\n");
        let failure = load(sources(home.path(), &[])).unwrap_err();
        assert_eq!(
            (failure.slug(), failure.exit()),
            (ErrorCode::ConfigUnknownKey, 13)
        );
        assert_eq!(
            failure.hints(Language::English),
            ["did you mean \"network.listen\"?"]
        );
    }

    #[test]
    fn environment_overrides_file() {
        let home = home("[search]\nlimit = 5\n");
        let variables = [
            ("KREISNETZ_SEARCH__LIMIT", "7"),
            ("KREISNETZ_NODE__COUNTY", "03360"),
        ];
        let loaded = load(sources(home.path(), &variables)).unwrap();
        assert_eq!(loaded.config.search.limit, 7);
        assert_eq!(
            loaded.config.node.county, "03360",
            "a text need not be quoted, and stays a text"
        );
        let data = loaded.describe(Key::find("search.limit"));
        assert_eq!(
            data.items[0].origin.file.as_deref(),
            Some("KREISNETZ_SEARCH__LIMIT")
        );
    }

    #[test]
    fn mistyped_variable_gets_suggestion() {
        let home = home("");
        let failure = load(sources(home.path(), &[("KREISNETZ_SEARCH__LIMITS", "7")])).unwrap_err();
        assert_eq!(failure.slug(), ErrorCode::ConfigUnknownKey);
        assert!(
            failure.problems()[0]
                .message
                .contains("KREISNETZ_SEARCH__LIMIT\"?"),
            "{:?}",
            failure.problems()
        );
    }

    #[test]
    fn named_home_ignores_system_config() {
        let home = home("");
        fs::create_dir_all(home.path().join("etc/conf.d")).unwrap();
        fs::write(home.path().join("etc/config.toml"), "[search]\nlimit = 5\n").unwrap();
        fs::write(
            home.path().join("etc/conf.d/50-x.toml"),
            "[search]\nlimit = 6\n",
        )
        .unwrap();
        let mut sources = sources(home.path(), &[]);
        assert_eq!(load(sources.clone()).unwrap().config.search.limit, 20);
        sources.place.named = false;
        assert_eq!(
            load(sources).unwrap().config.search.limit,
            6,
            "conf.d comes after config.toml"
        );
    }

    #[test]
    fn unreadable_conf_d_is_an_error() {
        use std::os::unix::fs::symlink;

        // Root ignores permissions, so make the reads fail by other means.
        let damages: [fn(&Path); 3] = [
            |folder| fs::write(folder, "").unwrap(),
            |folder| symlink("unmounted", folder).unwrap(),
            |folder| {
                fs::create_dir(folder).unwrap();
                symlink("unmounted", folder.join("50-x.toml")).unwrap();
            },
        ];
        for damage in damages {
            let home = home("");
            fs::create_dir(home.path().join("etc")).unwrap();
            damage(&home.path().join("etc/conf.d"));
            let mut sources = sources(home.path(), &[]);
            sources.place.named = false;
            let message = load(sources).unwrap_err().message(Language::English);
            assert!(message.contains("conf.d"), "{message}");
        }
    }

    #[test]
    fn rejects_overlong_socket_path() {
        let home = tempfile::tempdir().unwrap();
        let deep = home.path().join("x".repeat(100));
        let failure = load(sources(&deep, &[])).unwrap_err();
        assert_eq!(failure.problems()[0].slug, "config_path_too_long");
    }

    #[test]
    fn group_socket_uses_runtime_directory() {
        let home = home("");
        let of = |variables: &[(&str, &str)], named| {
            let mut sources = sources(home.path(), variables);
            sources.place.named = named;
            load(sources).unwrap().group_socket()
        };
        let given = [("RUNTIME_DIRECTORY", "/run/kreisnetz-uelzen:/run/other")];
        assert_eq!(
            of(&given, false),
            Some("/run/kreisnetz-uelzen/read.sock".into())
        );
        assert_eq!(of(&given, true), None);
        assert_eq!(of(&[], false), None, "a user's own node");
        let machine = HomeLocation {
            home: MACHINE_HOME.into(),
            named: false,
        };
        let machine = Sources {
            place: machine,
            ..sources(home.path(), &[])
        };
        assert_eq!(
            load(machine).unwrap().group_socket(),
            Some("/run/kreisnetz/read.sock".into())
        );
    }

    #[test]
    fn set_validates_and_keeps_comments() {
        let text = "# our node\n[search]\nlimit = 5 # few\n";
        let home = home(text);
        let loaded = load(sources(home.path(), &[])).unwrap();
        assert_eq!(
            loaded
                .set("search.limit", "0", false, false)
                .unwrap_err()
                .slug(),
            ErrorCode::ConfigInvalid
        );
        assert_eq!(
            fs::read_to_string(home.path().join("config.toml")).unwrap(),
            text
        );
        let loaded = loaded.set("search.limit", "9", false, false).unwrap();
        assert_eq!(loaded.config.search.limit, 9);
        loaded
            .set("node.contact", "digital@uelzen.example", false, false)
            .unwrap();
        let after = fs::read_to_string(home.path().join("config.toml")).unwrap();
        assert_eq!(
            after,
            "# our node\n[search]\nlimit = 9 # few\n\n[node]\ncontact = \"digital@uelzen.example\"\n"
        );
        assert_eq!(
            loaded
                .set("search.limt", "9", false, false)
                .unwrap_err()
                .slug(),
            ErrorCode::NotFound
        );
    }

    #[test]
    fn schema_covers_all_keys() {
        let schema = super::super::schema();
        for key in KEYS {
            let (section, name) = key.parts();
            assert!(
                schema["properties"][section]["properties"][name].is_object(),
                "{}",
                key.name
            );
        }
    }
}
