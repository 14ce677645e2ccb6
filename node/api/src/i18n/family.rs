//! The few messages that are looked up at run time, because a schema, a library or the grammar of
//! the command line supplies their names.

use super::{Message, files};

macro_rules! families {
    ($($(#[$doc:meta])* $name:ident $prefix:literal;)+) => {
        /// The messages whose keys start with a common prefix.
        ///
        /// The compiler cannot check these keys. So each family has a test that compares
        /// [`Family::names`] with the source of the names, in both directions.
        #[derive(Clone, Copy, Debug, Eq, PartialEq)]
        pub enum Family { $($(#[$doc])* $name,)+ }

        impl Family {
            #[cfg(test)]
            pub(super) const ALL: &[Self] = &[$(Self::$name,)+];

            pub(crate) const fn prefix(self) -> &'static str {
                match self { $(Self::$name => $prefix,)+ }
            }
        }
    };
}

families! {
    /// Headings that replace the schema's label of a field, by `KIND-FIELD` or `FIELD`.
    FieldHeading "label-";
    /// Phrases around the value of a field, by `TABLE-FIELD` or `FIELD`.
    FieldPhrase "phrase-";
    /// Terms that read differently inside a sentence, by `VOCABULARY-TERM`.
    SpokenTerm "spoken-";
    /// What web forms call a field of a schema, by path.
    FormLabel "edit-label-";
    /// How web forms explain a field of a schema, by path.
    FormHint "edit-hint-";
    /// What web forms call a term, by the path of its field and its value.
    FormChoice "edit-choice-";
    /// The description of each command, by its English name.
    CommandHelp "help-command-";
    /// The page of each subcommand, by `COMMAND-SUBCOMMAND`.
    SubcommandHelp "help-subcommand-";
    /// The examples of each command, by its English name.
    CommandExamples "help-examples-";
    /// The text of each help topic.
    TopicHelp "help-topic-";
    /// The heading of each help topic in the manual.
    TopicHeading "man-topic-";
    /// The problems that the libraries find in entries, by slug.
    Problem "problem-";
    /// Why a catalog in a bundle was refused, by the library's code.
    Refusal "refused-";
}

impl Family {
    /// Returns the family's message for `name`, if it has one.
    pub fn lookup(self, name: &str) -> Option<Message> {
        let key = [self.prefix(), name].concat();
        files::keys()
            .get(key.as_str())
            .map(|key| Message::unchecked(key))
    }

    /// Returns the names of all messages of the family.
    pub fn names(self) -> impl Iterator<Item = &'static str> {
        files::keys()
            .iter()
            .filter_map(move |key| key.strip_prefix(self.prefix()))
    }
}
