//! Assigns each line to a use or a new product, and asks about the uses that have no line.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::failure::Failure;
use kreisnetz_api::{Problem, RowOutcome, TableOption, TableQuestion, TableTopic};
use kreisnetz_entries::product;
use kreisnetz_entries::vocabulary::Stage;

use super::columns::Field;
use super::import::{Import, Reason, question, row_warning};
use super::lines::Line;
use super::register::{Product, Use};
use super::suggestion::Suggestion;
use crate::import_memory::RowName;
use crate::privacy;

/// Maximum number of new rows that are offered as the successor of a missing one.
const SUCCESSORS_MAX: usize = 3;
/// The answer that a row belongs to none of our uses.
const NEW: &str = "new";

#[derive(Default)]
pub(super) struct Matched<'a> {
    pub(super) uses: Vec<NamedUse<'a>>,
    /// The uses without a line that the user does not keep as they are.
    pub(super) missing: Vec<(&'a Use, Fate)>,
    pub(super) products: Vec<NewProduct>,
}

/// A published use, with its lines.
pub(super) struct NamedUse<'a> {
    pub(super) own: &'a Use,
    pub(super) lines: Vec<Line>,
    pub(super) renamed_to: Option<Product>,
}

/// A product without a use, with its lines.
pub(super) struct NewProduct {
    pub(super) suggestion: Suggestion,
    pub(super) lines: Vec<Line>,
}

#[derive(Clone, Copy)]
pub(super) enum Fate {
    Ended,
    Withdrawn,
}

enum Target<'a> {
    Use(&'a Use),
    New(Suggestion),
    /// The user has yet to choose among these.
    Undecided(Vec<&'a Use>),
}

impl<'a> Import<'a, '_> {
    pub(super) fn match_lines(&mut self, lines: Vec<Line>) -> Result<Matched<'a>, Failure> {
        let mut by_name: BTreeMap<RowName, Vec<Line>> = BTreeMap::new();
        for line in lines {
            by_name.entry(line.name.clone()).or_default().push(line);
        }
        let mut targets = Vec::new();
        for (name, lines) in &by_name {
            let has_namesake = name.namesakes(&by_name).count() > 1;
            targets.push(self.target(lines, has_namesake)?);
        }

        let mut uses = BTreeMap::new();
        let mut products = BTreeMap::new();
        let mut undecided = BTreeSet::new();
        let mut groups: Vec<_> = by_name.into_values().zip(targets).collect();
        groups.sort_by_key(|(lines, _)| lines[0].number);
        for (lines, target) in groups {
            match target {
                Target::Use(own) => {
                    let named = uses.entry(own.slug()).or_insert(NamedUse {
                        own,
                        lines: Vec::new(),
                        renamed_to: None,
                    });
                    named.lines.extend(lines);
                    named.renamed_to = self.corrected_product(own, &named.lines);
                }
                Target::New(suggestion) => {
                    let new = products
                        .entry(suggestion.product.key())
                        .or_insert(NewProduct {
                            suggestion,
                            lines: Vec::new(),
                        });
                    new.lines.extend(lines);
                }
                Target::Undecided(candidates) => {
                    undecided.extend(candidates.into_iter().map(Use::slug));
                    let reason = Reason::new("table_undecided", "");
                    for line in lines {
                        self.explain(line.number, RowOutcome::LeftOut, &reason);
                    }
                }
            }
        }

        let missing: Vec<&Use> = self
            .register
            .uses()
            .filter(|own| own.names_product())
            .filter(|own| !uses.contains_key(own.slug()) && !undecided.contains(own.slug()))
            .collect();
        let mut matched = Matched {
            uses: uses.into_values().collect(),
            missing: Vec::new(),
            products: products.into_values().collect(),
        };
        matched.products.sort_by_key(|new| new.lines[0].number);
        self.settle_missing(missing, &mut matched);
        Ok(matched)
    }

    /// Finds what `lines`, which have one name and vendor, belong to. `has_namesake` says that the
    /// table has the name with another vendor too.
    fn target(&mut self, lines: &[Line], has_namesake: bool) -> Result<Target<'a>, Failure> {
        let first = &lines[0];
        let register = self.register;
        let choices = self.choices;
        let address = lines.iter().find_map(|line| choices.product(line.number));

        if address.is_none() {
            if let Some(own) = register.named(&first.name) {
                return Ok(Target::Use(own));
            }

            let memory = &self.memory;
            let was_left_out = memory.left_out.contains(&first.name);
            let has_rival = has_namesake || first.name.fitting(&memory.excluded).next().is_some();
            let candidates = register.fitting(&first.name);
            match candidates[..] {
                [] => {}
                _ if memory.excluded.contains_key(&first.name) => {}
                [only] if !has_rival && !was_left_out => return Ok(Target::Use(only)),
                _ => {
                    let Some(answer) = self.ask_which(lines, &candidates, was_left_out) else {
                        return Ok(Target::Undecided(candidates));
                    };
                    if let Some(own) = candidates.iter().find(|own| own.slug() == answer) {
                        return Ok(Target::Use(own));
                    }
                    // A preselected spelling could lead back to the use that was just ruled out.
                    let as_written = first.reading.product.key();
                    let query = self.planner.sources.query();
                    let suggestion = Suggestion::new(&query, &first.reading, Some(&as_written))?;
                    return Ok(Target::New(suggestion));
                }
            }
        }

        let query = self.planner.sources.query();
        let suggestion = Suggestion::new(&query, &first.reading, address)?;
        let key = suggestion.product.key();
        match register.named(&RowName::of(&key)) {
            // By choosing a product, the user can part a row from the use that is remembered for it.
            Some(own) if address.is_none() || own.product.key() == key => Ok(Target::Use(own)),
            _ => Ok(Target::New(suggestion)),
        }
    }

    /// Returns the product of `own` with the name and the vendor that the user has typed in `lines`,
    /// if that changes it.
    fn corrected_product(&self, own: &Use, lines: &[Line]) -> Option<Product> {
        let typed = |field: Field| {
            let column = self.table.column(field)?;
            let line = lines.iter().find(|line| {
                let cells = self.choices.cells.get(&line.number);
                cells.is_some_and(|cells| cells.contains_key(&column.index))
            })?;
            Some(line.reading.product.clone())
        };

        let mut product = own.product.clone();
        if let Some(corrected) = typed(Field::Name) {
            product.name = corrected.public_name();
        }
        if let Some(corrected) = typed(Field::Vendor) {
            product.vendor = corrected.vendor.or(product.vendor);
        }
        (own.names_product() && product != own.product).then_some(product)
    }

    /// Asks which of the `candidates` the `lines` mean. Returns its slug, or [`NEW`].
    fn ask_which(
        &mut self,
        lines: &[Line],
        candidates: &[&Use],
        was_left_out: bool,
    ) -> Option<String> {
        let first = &lines[0];
        let subject = first.reading.product.to_string();
        let mut question = TableQuestion {
            rows: lines.iter().map(|line| line.number).collect(),
            answer: was_left_out.then(|| NEW.to_owned()),
            ..question(TableTopic::Use, first.number, &subject, &[NEW])
        };
        let options = candidates.iter().map(|own| TableOption {
            value: own.slug().to_owned(),
            text: Some(own.product.to_string().into()),
        });
        question.options.splice(0..0, options);
        self.ask(question)
    }

    /// Asks what has become of the `missing` uses. One that is now another row takes over its lines.
    fn settle_missing(&mut self, missing: Vec<&'a Use>, matched: &mut Matched<'a>) {
        let mut lines = matched.products.iter().flat_map(|new| &new.lines);
        let has_new_rows = lines.any(|line| self.is_new(&line.name));
        let for_all = self.choices.answer(&TableTopic::Missing.key_for_all());

        for own in missing {
            let subject = own.product.to_string();
            let options = ["keep", "ended", "withdraw"];
            let mut question = question(TableTopic::Missing, own.slug(), &subject, &options);
            let former_row = self.former_row(own, &matched.products);
            let chosen = self.choices.answer(&question.key).or(former_row.as_deref());

            // Offices delete the rows of ended products. Only a renamed one is worth mentioning.
            let is_ended = own.stage == Stage::Ended;
            if is_ended && !has_new_rows && chosen.is_none() {
                continue;
            }
            let successors = self.successors(own, &matched.products, chosen);
            let is_harmless = if is_ended {
                successors.is_empty()
            } else {
                !has_new_rows && for_all.is_none()
            };
            question.answer = former_row.or_else(|| is_harmless.then(|| "keep".to_owned()));
            question.options.extend(successors);

            match self.ask(question).as_deref() {
                None | Some("keep") => {}
                Some("ended") => matched.missing.push((own, Fate::Ended)),
                Some("withdraw") => matched.missing.push((own, Fate::Withdrawn)),
                Some(number) => {
                    let renamed = matched.products.extract_if(.., |new| new.has_row(number));
                    matched
                        .uses
                        .extend(renamed.map(|new| new.into_renamed(own)));
                }
            }
        }
    }

    /// Returns the number of a row that has a name of `own`, but that the user has made another product.
    fn former_row(&self, own: &Use, products: &[NewProduct]) -> Option<String> {
        let former = products.iter().find(|new| {
            new.names()
                .filter_map(|name| self.register.named(&name))
                .any(|named| named.slug() == own.slug())
        })?;
        Some(former.lines[0].number.to_string())
    }

    /// Returns the `chosen` row, and the new rows whose name or vendor fits `own`.
    fn successors(
        &self,
        own: &Use,
        products: &[NewProduct],
        chosen: Option<&str>,
    ) -> Vec<TableOption> {
        let ours = &own.product;
        let without_digits = |name: &str| name.replace(|c: char| c.is_ascii_digit(), "");
        let our_name = without_digits(&ours.name);
        let mut by_name = Vec::new();
        let mut by_vendor = Vec::new();
        for line in products.iter().flat_map(|new| &new.lines) {
            let theirs = &line.reading.product;
            if chosen.and_then(|chosen| chosen.parse().ok()) == Some(line.number) {
                by_name.insert(0, line);
            } else if product::names_resemble(&our_name, &without_digits(&theirs.name))
                && self.is_new(&line.name)
            {
                by_name.push(line);
            } else if ours.vendor.is_some()
                && ours.vendor == theirs.vendor
                && self.is_new(&line.name)
            {
                by_vendor.push(line);
            }
        }

        let lines = by_name.into_iter().chain(by_vendor).take(SUCCESSORS_MAX);
        lines
            .map(|line| TableOption {
                value: line.number.to_string(),
                text: Some(line.reading.product.to_string().into()),
            })
            .collect()
    }
}

impl NewProduct {
    /// Points out a number that is left in the name, since it may be a version.
    pub(super) fn number_warning(&self, row: u32) -> Option<Problem> {
        let name = self.suggestion.product.public_name();
        let is_suspect = !self.suggestion.is_known && privacy::has_number(&name);
        is_suspect.then(|| row_warning(row, "table_number", &name))
    }

    fn into_renamed(mut self, own: &Use) -> NamedUse<'_> {
        let warning = self.number_warning(self.lines[0].number);
        self.lines[0].reading.problems.extend(warning);
        NamedUse {
            own,
            lines: self.lines,
            renamed_to: Some(self.suggestion.product),
        }
    }

    fn has_row(&self, number: &str) -> bool {
        let mut lines = self.lines.iter();
        lines.any(|line| number.parse() == Ok(line.number))
    }
}
