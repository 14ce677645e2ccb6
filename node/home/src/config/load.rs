//! Reads all layers of settings and merges them.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::{fs, io};

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{Language, msg};
use kreisnetz_api::{ConfigLayer, ConfigOrigin, Problem, ProblemKind};
use toml::{Table, Value};

use super::layer::{Entry, Layers, unreadable};
use super::location::{HomeLocation, SYSTEM_RUNTIME_DIR, find_home, first_folder};
use super::settings::Config;
use crate::clock::{Clock, InvalidClock, NOW_VARIABLE};
use crate::{Home, Instance, SOCKET_PATH_BYTES_MAX, SYSTEM_HOME, io_failure, is_absent};

/// File name of the read-only socket for the node's Unix group.
const GROUP_SOCKET: &str = "read.sock";

/// Sources from which settings are loaded.
#[derive(Clone, Debug)]
pub struct Sources {
    /// The home folder, and how it was chosen.
    pub location: HomeLocation,
    /// System-wide config directory, normally `/etc/kreisnetz`.
    pub system: PathBuf,
    pub variables: BTreeMap<String, String>,
}

impl Sources {
    /// Returns the sources for the current process. `home` is the value of `--home`.
    pub fn from_process(home: Option<&Path>) -> Self {
        // Variables that are not UTF-8 cannot be settings.
        let variables = std::env::vars_os().filter_map(|(name, value)| {
            Some((name.into_string().ok()?, value.into_string().ok()?))
        });
        let variables = variables.collect();
        let system = PathBuf::from("/etc/kreisnetz");
        Self {
            location: find_home(home, &variables, &system),
            system,
            variables,
        }
    }

    /// Returns the system-wide folders whose settings apply.
    fn system_folders(&self) -> Vec<PathBuf> {
        let folders = std::iter::once(self.system.clone()).chain(self.instance_folder());
        folders.filter(|_| !self.location.explicit).collect()
    }

    /// Returns the settings folder of the node's systemd instance, or `None` if the node does not
    /// run as one.
    pub(super) fn instance_folder(&self) -> Option<PathBuf> {
        Instance::of_home(&self.location.home)
            .map(|instance| instance.settings_folder(&self.system))
    }
}

/// The effective settings, with the origin of each value.
#[derive(Clone, Debug)]
pub struct LoadedConfig {
    /// Typed values of all settings.
    pub config: Config,
    pub(super) entries: Vec<Entry>,
    pub(super) files: Vec<String>,
    pub(super) sources: Sources,
    pub(super) ignored: Vec<Problem>,
}

/// Loads the settings from the defaults, the config files and the environment.
///
/// When running as root, skips the home's config file if the home belongs to another user.
///
/// # Errors
///
/// `config_unknown_key` or `config_invalid`, with a list of all problems; `permission_denied` if a
/// file cannot be read.
pub fn load(sources: Sources) -> Result<LoadedConfig, Failure> {
    let loaded = load_lenient(sources)?;
    loaded.require_valid()?;
    Ok(loaded)
}

/// Like [`load`], but skips unknown and invalid settings, and lists them in
/// [`LoadedConfig::ignored`]. For the commands that must work while the node cannot start.
pub fn load_lenient(sources: Sources) -> Result<LoadedConfig, Failure> {
    finish(layers(&sources)?, sources)
}

/// Like [`load_lenient`], from the defaults and the environment only.
pub fn load_without_files(sources: Sources) -> Result<LoadedConfig, Failure> {
    let mut layers = Layers::default();
    layers.apply_environment(&sources.variables);
    finish(layers, sources)
}

/// Returns the language set in `ui.lang`, even if other settings are invalid.
pub fn language(sources: &Sources) -> Option<Language> {
    let entries = layers(sources).ok()?.entries;
    let entry = entries.iter().find(|entry| entry.key.name == "ui.lang")?;
    entry.value.as_str()?.parse().ok()
}

fn layers(sources: &Sources) -> Result<Layers, Failure> {
    let mut layers = Layers::default();
    for folder in sources.system_folders() {
        layers.read(&folder.join("config.toml"), ConfigLayer::System)?;
        for path in list(&folder.join("conf.d"))? {
            if path
                .extension()
                .is_some_and(|extension| extension == "toml")
            {
                layers.read(&path, ConfigLayer::System)?;
            }
        }
    }

    let home = Home::new(&sources.location.home);
    // Root skips this file: the home's owner could have replaced it with a symlink to a file that
    // only root can read.
    if !home.is_used_by_root() {
        match layers.read(&home.config(), ConfigLayer::Home) {
            // Members of the node's group may query it without having access to its home.
            Err(failure) if failure.code() == ErrorCode::PermissionDenied && !home.is_own() => {}
            read => read?,
        }
    }

    layers.apply_environment(&sources.variables);
    Ok(layers)
}

/// Converts the merged values into typed settings. Fails if the path of a socket is too long.
pub(super) fn finish(layers: Layers, sources: Sources) -> Result<LoadedConfig, Failure> {
    let loaded = LoadedConfig {
        config: deserialize_config(&layers.entries)?,
        entries: layers.entries,
        files: layers.files,
        sources,
        ignored: layers.problems,
    };
    let problems = loaded.overlong_sockets().collect();
    failure(problems).map_or(Ok(loaded), Err)
}

impl Default for Config {
    fn default() -> Self {
        deserialize_config(&Layers::default().entries)
            .expect("a test checks the type of every default")
    }
}

impl LoadedConfig {
    pub fn home(&self) -> &Path {
        &self.sources.location.home
    }

    /// Returns the settings that have no effect, because they are unknown or invalid.
    pub fn ignored(&self) -> &[Problem] {
        &self.ignored
    }

    /// Fails like [`load`] if a setting is unknown or invalid.
    pub fn require_valid(&self) -> Result<(), Failure> {
        failure(self.ignored.clone()).map_or(Ok(()), Err)
    }

    /// Returns the stored settings that are probably mistakes, and the files that look like settings but
    /// are not read. These stop no node.
    pub fn doubts(&self) -> Vec<Problem> {
        let settings = self.entries.iter().filter_map(|entry| {
            let file = entry.origin.file.clone().unwrap_or_default();
            let problem =
                Problem::error(file, entry.key.doubt(&entry.value)?).at(entry.origin.line, None);
            Some(
                problem
                    .with_kind(ProblemKind::Setting)
                    .with_key(entry.key.name),
            )
        });
        let folders = self.sources.system_folders().into_iter();
        let files = folders.flat_map(|folder| list(&folder.join("conf.d")).unwrap_or_default());
        let misnamed = files.filter(|path| is_misnamed(path)).map(|path| {
            let file = path.display().to_string();
            Problem::error(&file, msg!("problem-config_ignored_file", file))
        });
        settings.chain(misnamed).collect()
    }

    /// Fails if there are [doubts](Self::doubts) about the setting `key`, or about any.
    pub fn require_no_doubts(&self, key: Option<&str>) -> Result<(), Failure> {
        let mut doubts = self.doubts();
        doubts.retain(|problem| key.is_none() || problem.key.as_deref() == key);
        failure(doubts).map_or(Ok(()), Err)
    }

    /// Returns these settings with those in the file at `path` on top. [`Self::ignored`] then lists only
    /// the faults of that file, because it may be meant to replace a faulty one.
    ///
    /// # Errors
    ///
    /// Fails if the file is missing or unreadable, or makes the path of a socket too long.
    pub fn with_file(&self, path: &Path) -> Result<Self, Failure> {
        fs::metadata(path).map_err(|error| io_failure(path, &error))?;
        let mut layers = Layers {
            entries: self.entries.clone(),
            files: self.files.clone(),
            problems: Vec::new(),
        };
        layers.read(path, ConfigLayer::System)?;
        let mut tried = finish(layers, self.sources.clone())?;
        let doubts = tried.doubts().into_iter();
        tried
            .ignored
            .extend(doubts.filter(|problem| Path::new(&problem.file) == path));
        Ok(tried)
    }

    /// Returns the system-wide settings that the home's file overrides with a different value.
    pub fn hidden(&self) -> impl Iterator<Item = (&'static str, &ConfigOrigin)> {
        self.entries
            .iter()
            .filter_map(|entry| Some((entry.key.name, entry.hides.as_ref()?)))
    }

    /// Reads the settings again, and returns the keys whose value differs from the one in `self`.
    ///
    /// # Errors
    ///
    /// Same as [`load`] and [`Self::proxy`].
    pub fn changed_keys(&self) -> Result<Vec<&'static str>, Failure> {
        let current = load(self.sources.clone())?;
        current.proxy()?;

        let pairs = current.entries.iter().zip(&self.entries);
        let changed = pairs.filter(|(new, old)| new.value != old.value);
        Ok(changed.map(|(new, _)| new.key.name).collect())
    }

    /// Returns the path of the system-wide charter, if it applies to this home.
    pub fn system_charter_file(&self) -> Option<PathBuf> {
        let file = self.sources.system.join(crate::charter_file::FILE_NAME);
        (!self.sources.location.explicit && file.symlink_metadata().is_ok()).then_some(file)
    }

    /// Returns the path of the full-access socket.
    pub fn control_socket(&self) -> PathBuf {
        Home::new(self.home()).control_socket()
    }

    /// Returns the path of the read-only socket.
    pub fn read_socket(&self) -> PathBuf {
        Home::new(self.home()).read_socket()
    }

    /// Returns the path of the socket for the county's web server, if configured.
    pub fn web_socket(&self) -> Option<PathBuf> {
        let path = &self.config.web.socket;
        (!path.as_os_str().is_empty()).then(|| self.home().join(path))
    }

    /// Returns the path of the socket for the editing pages, if configured.
    pub fn proposals_socket(&self) -> Option<PathBuf> {
        let path = &self.config.web.proposals;
        (!path.as_os_str().is_empty()).then(|| self.home().join(path))
    }

    /// Returns the path of the public page's socket, if there is one.
    pub fn public_socket(&self) -> Option<PathBuf> {
        let web = &self.config.web;
        (!web.public.is_empty() && web.public_listen.starts_with('/'))
            .then(|| PathBuf::from(&web.public_listen))
    }

    /// Checks that an enabled public page has a legal notice and a privacy statement. The law
    /// requires both.
    pub fn require_public_links(&self) -> Result<(), Failure> {
        let web = &self.config.web;
        let links = [
            ("web.legal_notice", &web.legal_notice),
            ("web.privacy_statement", &web.privacy_statement),
        ];
        match links.into_iter().find(|(_, url)| url.is_empty()) {
            Some((key, _)) if !web.public.is_empty() => {
                Err(failure!("error-config_invalid-public_links", %key)
                    .hint(msg!("hint-config_invalid-public_links", %key)))
            }
            _ => Ok(()),
        }
    }

    /// Returns the path of the read-only socket for the node's Unix group.
    ///
    /// The socket is available if the node is system-wide or systemd sets `RUNTIME_DIRECTORY`.
    /// Returns `None` otherwise, or if the user chose the home folder explicitly.
    pub fn group_socket(&self) -> Option<PathBuf> {
        let given = || first_folder(&self.sources.variables, "RUNTIME_DIRECTORY");
        let machine =
            || (self.home() == Path::new(SYSTEM_HOME)).then(|| PathBuf::from(SYSTEM_RUNTIME_DIR));
        if self.sources.location.explicit {
            None
        } else if let Some(instance) = Instance::of_home(self.home()) {
            Some(instance.runtime_folder().join(GROUP_SOCKET))
        } else {
            Some(given().or_else(machine)?.join(GROUP_SOCKET))
        }
    }

    /// Returns the environment variables captured at load time.
    pub const fn variables(&self) -> &BTreeMap<String, String> {
        &self.sources.variables
    }

    /// Returns the value of a `KREISNETZ_TEST_` variable. Builds without debug assertions refuse to
    /// load settings that contain one.
    pub fn test_variable(&self, name: &str) -> Option<&str> {
        if !cfg!(debug_assertions) {
            return None;
        }
        self.variables().get(name).map(String::as_str)
    }

    /// Returns the clock to use, which tests can override.
    pub fn clock(&self) -> Result<Clock, Failure> {
        Clock::from_variables(self.variables()).map_err(|InvalidClock(text)| {
            failure!("error-config_invalid-value", key = %NOW_VARIABLE, value = %text)
        })
    }

    /// Checks that no two listeners share an address or socket path.
    pub fn require_distinct_listeners(&self) -> Result<(), Failure> {
        let conflict =
            |key: &str, value: String| Err(failure!("error-config_invalid-value", key, value));
        let web = &self.config.web;
        let metrics = &self.config.metrics;

        if web.enabled && metrics.enabled && web.listen == metrics.listen {
            return conflict("metrics.listen", metrics.listen.clone());
        }

        let is_taken = web.enabled && web.listen == web.public_listen
            || metrics.enabled && metrics.listen == web.public_listen;
        if !web.public.is_empty() && is_taken {
            return conflict("web.public_listen", web.public_listen.clone());
        }

        let mut seen = BTreeSet::new();
        match self.sockets().find(|(_, path)| !seen.insert(path.clone())) {
            Some((key, path)) => conflict(key, path.display().to_string()),
            None => Ok(()),
        }
    }

    /// Returns every Unix socket, with the setting or flag that determines its path.
    fn sockets(&self) -> impl Iterator<Item = (&'static str, PathBuf)> {
        [
            ("--home", Some(self.control_socket())),
            ("--home", Some(self.read_socket())),
            ("web.socket", self.web_socket()),
            ("web.proposals", self.proposals_socket()),
            ("web.public_listen", self.public_socket()),
        ]
        .into_iter()
        .filter_map(|(key, path)| Some((key, path?)))
    }

    fn overlong_sockets(&self) -> impl Iterator<Item = Problem> {
        self.sockets()
            .filter(|(_, path)| path.as_os_str().len() > SOCKET_PATH_BYTES_MAX)
            .map(|(key, path)| {
                let actual = path.as_os_str().len();
                let limit = SOCKET_PATH_BYTES_MAX;
                let message = msg!("problem-config_path_too_long", key, %actual, %limit);
                Problem::error(path.display().to_string(), message)
                    .with_key(key)
                    .with_kind(ProblemKind::Setting)
            })
    }
}

fn failure(problems: Vec<Problem>) -> Option<Failure> {
    if problems.is_empty() {
        return None;
    }

    let faults = problems.len();
    let is_unknown =
        |problem: &Problem| matches!(problem.kind, Some(ProblemKind::UnknownSetting { .. }));
    let mut failure = if problems.iter().all(is_unknown) {
        failure!("error-config_unknown_key-faults", faults)
    } else {
        failure!("error-config_invalid-faults", faults)
    };
    if let [only] = problems.as_slice()
        && let Some(ProblemKind::UnknownSetting {
            nearest: Some(nearest),
        }) = &only.kind
    {
        failure = failure.hint(msg!("hint-config_unknown_key-nearest", nearest));
    }
    Some(failure.with_problems(problems))
}

/// Whether a file in `conf.d` is meant to be read, but is not. Copies such as `x.toml.old` are not.
fn is_misnamed(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    let lower = name.to_lowercase();
    let endings = [".toml", ".toml.txt", ".conf", ".cfg", ".ini"];
    let lacks_ending = !name.contains(['.', '~']) && lower != "readme" && path.is_file();
    lacks_ending
        || (!name.ends_with(".toml") && endings.iter().any(|ending| lower.ends_with(ending)))
}

/// Lists the files of a folder, sorted by name.
fn list(folder: &Path) -> Result<Vec<PathBuf>, Failure> {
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
    paths.sort();
    Ok(paths)
}

fn deserialize_config(entries: &[Entry]) -> Result<Config, Failure> {
    let mut sections = BTreeMap::<&str, Table>::new();
    for Entry { key, value, .. } in entries {
        let (section, name) = key.parts();
        let section = sections.entry(section).or_default();
        section.insert(name.to_owned(), value.clone());
    }
    // All values have been validated, so an error here is a bug in the declaration.
    Value::from(sections)
        .try_into()
        .map_err(|error: toml::de::Error| Failure::internal(error.message()))
}
