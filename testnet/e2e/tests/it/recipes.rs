//! Runs the recipes in the manuals to keep them correct.

use std::path::Path;

/// The commands in one section of a manual. Each is written `county$ kreisnetz ARGS`.
pub(crate) struct Recipe(String);

impl Recipe {
    /// Loads the section `heading` of a manual. The path `manual` is relative to the repository
    /// root.
    pub(crate) fn load(manual: &str, heading: &str) -> Self {
        let path = Path::new(env!("CARGO_MANIFEST_DIR"))
            .join("../..")
            .join(manual);
        let text = std::fs::read_to_string(path).unwrap();
        let section = text.split_once(&format!("# {heading}\n"));
        let (_, rest) = section.unwrap_or_else(|| panic!("{manual} lacks {heading:?}"));
        Self(rest.split("\n#").next().unwrap().replace("\\\n", " "))
    }

    pub(crate) fn replace(self, placeholder: &str, value: &str) -> Self {
        assert!(
            self.0.contains(placeholder),
            "no {placeholder} in the recipe"
        );
        Self(self.0.replace(placeholder, value))
    }

    /// Removes the commands that start with `command`.
    pub(crate) fn without(self, command: &str) -> Self {
        self.replace(&format!("$ kreisnetz {command}"), "")
    }

    /// Returns the code blocks that are marked as `sh`.
    pub(crate) fn scripts(&self) -> Vec<&str> {
        let blocks = self.0.split("```sh\n").skip(1);
        blocks
            .map(|block| block.split_once("```").unwrap().0)
            .collect()
    }

    /// Calls `run` with the county and the arguments of each command, in order.
    pub(crate) fn run(&self, mut run: impl FnMut(&str, Vec<String>)) {
        let lines = self.0.lines().map(str::trim);
        let commands: Vec<_> = lines
            .filter_map(|line| line.split_once("$ kreisnetz "))
            .collect();
        assert!(!commands.is_empty(), "the recipe has no commands");
        for (county, line) in commands {
            let words = line.split_whitespace().take_while(|word| *word != "#");
            run(county, words.map(str::to_owned).collect());
        }
    }
}
