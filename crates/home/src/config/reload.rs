//! Reloads settings at runtime. Changes to non-reloadable settings take effect at the next start.

use kreisnetz_api::failure::Failure;

use super::check::default_value;
use super::keys::{KEYS, Key};
use super::load::{Loaded, load, typed};

/// Result of a reload.
#[derive(Clone, Debug)]
pub struct Reloaded {
    /// The new effective settings.
    pub loaded: Loaded,
    /// Keys whose new value has taken effect.
    pub changed: Vec<&'static str>,
    /// Keys whose new value needs a restart.
    pub waiting: Vec<&'static str>,
}

impl Loaded {
    /// Reads all layers again and applies changes to reloadable settings ([`Key::reload`]).
    ///
    /// # Errors
    ///
    /// Same as [`load`] and [`Self::proxy`]. On error, no change is applied.
    pub fn reload(&self) -> Result<Reloaded, Failure> {
        let fresh = load(self.sources.clone())?;
        fresh.proxy()?;
        let value = |loaded: &Self, key: &Key| {
            loaded
                .values
                .get(key.name)
                .map(|placed| placed.value.clone())
                .or_else(|| default_value(key))
        };
        let differing = KEYS
            .iter()
            .filter(|key| value(&fresh, key) != value(self, key));
        let (changed, waiting): (Vec<&Key>, Vec<&Key>) = differing.partition(|key| key.reload);
        let mut values = self.values.clone();
        for key in &changed {
            match fresh.values.get(key.name) {
                Some(placed) => drop(values.insert(key.name, placed.clone())),
                None => drop(values.remove(key.name)),
            }
        }
        let names = |keys: Vec<&Key>| keys.into_iter().map(|key| key.name).collect();
        let loaded = Self {
            config: typed(&values)?,
            values,
            files: fresh.files,
            sources: self.sources.clone(),
        };
        Ok(Reloaded {
            loaded,
            changed: names(changed),
            waiting: names(waiting),
        })
    }
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use std::collections::BTreeMap;
    use std::fs;

    use super::*;
    use crate::config::{HomeLocation, Sources};

    #[test]
    fn applies_only_reloadable_settings() {
        let home = tempfile::tempdir().unwrap();
        let file = home.path().join("config.toml");
        let sources = Sources {
            place: HomeLocation {
                home: home.path().to_owned(),
                named: true,
            },
            system: home.path().join("etc"),
            variables: BTreeMap::new(),
        };
        fs::write(&file, "[search]\nlimit = 5\n").unwrap();
        let running = load(sources).unwrap();
        fs::write(
            &file,
            "[log]\nlevel = \"debug\"\n[network]\nconnections_in = 9\n",
        )
        .unwrap();
        let Reloaded {
            loaded,
            changed,
            waiting,
        } = running.reload().unwrap();
        assert_eq!(
            (changed, waiting),
            (
                vec!["search.limit", "log.level"],
                vec!["network.connections_in"]
            )
        );
        assert_eq!(loaded.config.search.limit, 20);
        assert_eq!(loaded.config.network.connections_in, 128);

        fs::write(&file, "[search]\nlimit = many\n").unwrap();
        loaded.reload().unwrap_err();
        fs::write(&file, "[log]\nlevel = \"debug\"\n").unwrap();
        let again = loaded.reload().unwrap();
        assert_eq!((again.changed, again.waiting), (vec![], vec![]));
    }

    #[test]
    fn sample_config_marks_reloadable_keys() {
        let text = include_str!("../../../../config/node.toml");
        let (mut section, mut comment) = ("", String::new());
        for line in text.lines() {
            if let Some(name) = line
                .strip_prefix('[')
                .and_then(|line| line.strip_suffix(']'))
            {
                section = name;
                comment.clear();
            } else if let Some(words) = line.strip_prefix("# ") {
                comment.push_str(words);
            } else if let Some((name, _)) = line
                .strip_prefix('#')
                .and_then(|line| line.split_once(" = "))
            {
                let key = Key::find(&format!("{section}.{name}")).unwrap();
                assert_eq!(
                    comment.contains("(reload)"),
                    key.reload,
                    "{}: {comment}",
                    key.name
                );
                comment.clear();
            } else {
                comment.clear();
            }
        }
    }
}
