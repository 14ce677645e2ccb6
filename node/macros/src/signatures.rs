//! The keys of the English messages, and the arguments that each one takes.
//!
//! Cargo is not told about the files, so that editing a text recompiles nothing. `.ci/quick` has
//! the code checked again when a key or a variable has changed.

use std::collections::{BTreeMap, BTreeSet};
use std::error::Error;
use std::fs;
use std::sync::{Mutex, PoisonError};

use fluent_syntax::ast::{Entry, Expression, InlineExpression, Pattern, PatternElement};
use fluent_syntax::parser;
use quote::ToTokens;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../api/locales/en");

/// The variables that `kreisnetz_api::i18n::Installation` supplies while rendering.
const SUPPLIED: [&str; 5] = [
    "kreisnetz",
    "home_flag",
    "service_unit",
    "backup_unit",
    "settings_folder",
];

pub(crate) type Names = BTreeSet<String>;

/// All English messages, by key.
pub(crate) struct Signatures(BTreeMap<String, Signature>);

#[derive(Default)]
struct Signature {
    variables: Names,
    /// The keys of the messages that this one includes. An attribute counts as its whole message.
    references: Names,
}

/// Applies `rule` to the messages, and reports its objection at `tokens`.
pub(crate) fn check(
    tokens: &impl ToTokens,
    rule: impl Fn(&Signatures) -> Result<(), String>,
) -> syn::Result<()> {
    static CACHE: Mutex<Option<Signatures>> = Mutex::new(None);
    let mut cache = CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    if cache.as_ref().is_some_and(|cached| rule(cached).is_ok()) {
        return Ok(());
    }

    // An editor keeps the macros loaded for hours, so only the current files can prove an error.
    let current = Signatures::read()
        .map_err(|error| syn::Error::new_spanned(tokens, format!("{FOLDER}: {error}")))?;
    rule(cache.insert(current)).map_err(|objection| syn::Error::new_spanned(tokens, objection))
}

impl Signatures {
    #[allow(clippy::disallowed_methods, reason = "reads only the source tree")]
    fn read() -> Result<Self, Box<dyn Error>> {
        let mut signatures = BTreeMap::new();
        for file in fs::read_dir(FOLDER)? {
            let path = file?.path();
            if path.extension().is_none_or(|extension| extension != "ftl") {
                continue;
            }

            let text = fs::read_to_string(&path)?;
            let resource = parser::parse(text.as_str()).map_err(|(_, errors)| {
                let before = text.bytes().take(errors[0].pos.start);
                let line = before.filter(|byte| *byte == b'\n').count() + 1;
                format!("{}:{line}: {}", path.display(), errors[0])
            })?;
            for entry in resource.body {
                if let Entry::Message(message) = entry
                    && let Some(pattern) = &message.value
                {
                    let mut signature = Signature::default();
                    signature.add_pattern(pattern);
                    for attribute in &message.attributes {
                        signature.add_pattern(&attribute.value);
                    }
                    signatures.insert(message.id.name.to_owned(), signature);
                }
            }
        }
        Ok(Self(signatures))
    }

    pub(crate) fn keys(&self) -> impl Iterator<Item = &String> {
        self.0.keys()
    }

    /// Fails unless the message `key` exists and takes exactly the arguments `given`.
    pub(crate) fn require(&self, key: &str, given: &Names) -> Result<(), String> {
        let needed = self.arguments(key)?;
        if let Some(name) = needed.difference(given).next() {
            return Err(format!("the message `{key}` needs the argument `{name}`"));
        }
        if let Some(name) = given.difference(&needed).next() {
            return Err(format!("the message `{key}` takes no argument `{name}`"));
        }
        Ok(())
    }

    /// Returns the variables of the message `key`, and of the messages that it includes.
    fn arguments(&self, key: &str) -> Result<Names, String> {
        let mut arguments = Names::new();
        let mut visited = BTreeSet::new();
        let mut pending = vec![key];
        while let Some(key) = pending.pop() {
            let Some(signature) = self.0.get(key) else {
                return Err(format!(
                    "there is no message `{key}` in node/api/locales/en"
                ));
            };
            if visited.insert(key) {
                arguments.extend(signature.variables.iter().cloned());
                pending.extend(signature.references.iter().map(String::as_str));
            }
        }
        Ok(arguments)
    }
}

impl Signature {
    fn add_pattern(&mut self, pattern: &Pattern<&str>) {
        for element in &pattern.elements {
            if let PatternElement::Placeable { expression } = element {
                self.add_expression(expression);
            }
        }
    }

    fn add_expression(&mut self, expression: &Expression<&str>) {
        match expression {
            Expression::Inline(inline) => self.add_inline(inline),
            Expression::Select { selector, variants } => {
                self.add_inline(selector);
                for variant in variants {
                    self.add_pattern(&variant.value);
                }
            }
        }
    }

    fn add_inline(&mut self, inline: &InlineExpression<&str>) {
        match inline {
            InlineExpression::VariableReference { id } if !SUPPLIED.contains(&id.name) => {
                self.variables.insert(id.name.to_owned());
            }
            InlineExpression::MessageReference { id, .. } => {
                self.references.insert(id.name.to_owned());
            }
            InlineExpression::FunctionReference { arguments, .. } => {
                for argument in &arguments.positional {
                    self.add_inline(argument);
                }
            }
            InlineExpression::Placeable { expression } => self.add_expression(expression),
            _ => {}
        }
    }
}
