//! Merges a table into the published uses.
//!
//! | the table has | the import |
//! |---|---|
//! | the use's present value, or nothing readable | changes nothing, not even its memory |
//! | the value last imported | leaves the use alone, and lists the difference |
//! | another value, or none | takes it if the use still has the last one, and otherwise asks |

use jiff::civil::Date;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{Problem, RowOutcome, TableOption, TableQuestion, TableTopic};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::vocabulary::Stage;

use super::columns::quote;
use super::import::{Import, Reason, describe, question, row_warning};
use super::lines::{Asking, Line, Statement};
use super::matching::{Fate, NamedUse};
use super::property::{self, Properties, Property};
use super::register::{Product, Use};
use crate::import_memory::{Exclusion, Fingerprint};
use crate::planner::{MISTAKE, is_error};

/// Number of days after which an import confirms again that an unchanged product is in use.
const RECONFIRM_AFTER_DAYS: i32 = 300;

/// The result of comparing a table with a use.
#[derive(Default)]
struct Merge {
    /// The values that replace the published ones.
    taken: Properties,
    /// The values of the table that differ from the published ones, which stay.
    overruled: Properties,
    /// The values that now count as the last ones imported.
    settled: Properties,
}

impl Import<'_, '_> {
    pub(super) fn update_uses(
        &mut self,
        named: Vec<NamedUse<'_>>,
        missing: Vec<(&Use, Fate)>,
    ) -> Result<(), Failure> {
        for named in named {
            match self.confidential_line(&named) {
                Some((number, reason)) => {
                    self.assign(named.own.slug(), &named.lines, number);
                    self.withdraw(named.own, "legal", Exclusion::Confidential)?;
                    self.exclude_versions(&named.own.product);
                    self.explain(number, RowOutcome::Withdrawn, &reason);
                    self.row(number).problems.clear();
                }
                None => self.update(&named)?,
            }
        }

        for (own, fate) in missing {
            match fate {
                Fate::Withdrawn => self.withdraw(own, MISTAKE, Exclusion::Withdrawn)?,
                Fate::Ended => {
                    let ended = Properties::from([(Property::Stage, Stage::Ended.value().into())]);
                    let mut fields = self.planner.fields(Some(&own.entry));
                    property::write(&mut fields, &ended);
                    self.planner.add_fields(own.entry.slug(), &fields, None)?;
                    // If the row returns, its status is taken again.
                    self.remember(own.slug(), &ended);
                }
            }
        }
        Ok(())
    }

    /// Returns the line that makes a use confidential. Asks about signs that are not certain.
    fn confidential_line(&mut self, named: &NamedUse<'_>) -> Option<(u32, Reason)> {
        let slug = named.own.slug();
        let dismissed = &self.imported(slug).dismissed;
        let lines = named.lines.iter();
        let signs: Vec<_> = lines
            .filter_map(|line| Some((line.number, line.secrecy.as_ref()?)))
            .filter(|(_, sign)| {
                sign.is_certain || !dismissed.contains(&Fingerprint::of(&sign.text))
            })
            .collect();
        let (number, sign) = signs.into_iter().max_by_key(|(_, sign)| sign.is_certain)?;

        if !sign.is_certain {
            let subject = named.own.product.to_string();
            let answer = self.ask(TableQuestion {
                rows: vec![number],
                detail: Some(quote(&sign.text).into()),
                ..question(TableTopic::Private, slug, &subject, &["keep", "withdraw"])
            });
            if answer? == "keep" {
                self.dismiss_signs(slug, &named.lines);
                return None;
            }
        }
        Some((number, Reason::new("table_private", &sign.text)))
    }

    /// Remembers that the user wants the use `slug` published, whatever its `lines` hint at.
    pub(super) fn dismiss_signs(&mut self, slug: &str, lines: &[Line]) {
        let signs = lines.iter().filter_map(|line| line.secrecy.as_ref());
        let dismissed = &mut self.imported(slug).dismissed;
        dismissed.extend(signs.map(|sign| Fingerprint::of(&sign.text)));
    }

    fn withdraw(&mut self, own: &Use, reason: &str, why: Exclusion) -> Result<(), Failure> {
        let leaf = self.planner.sources.leaf(own.entry.slug())?;
        let leaf = leaf.ok_or(ErrorCode::ExpectationFailed)?;
        let set = &mut self.planner.set;
        set.withdraw(&leaf, Some(own.entry.clone()), reason);
        self.memory.exclude_use(own.slug(), Some(&own.entry), why);
        Ok(())
    }

    fn update(&mut self, named: &NamedUse<'_>) -> Result<(), Failure> {
        let own = named.own;
        let statement = self.combine(&named.lines, Asking::Required);
        let lead = statement.lead;
        let tick = self.tick(&named.lines);
        self.assign(own.slug(), &named.lines, lead);

        if own.stage == Stage::Ended
            && !self.table.has_column_for(Property::Stage)
            && !statement.values.contains_key(&Property::Stage)
        {
            self.add_problems(lead, vec![row_warning(lead, "table_stays_ended", "")]);
        }

        let published = self.planner.fields(Some(&own.entry));
        let present = property::read(&published);
        let mut fields = published.clone();
        let mut merge = Merge::default();
        match &statement.doubt {
            Some(doubt) if tick != Some(true) => {
                self.explain(lead, RowOutcome::Unchanged, doubt);
                self.row(lead).is_ticked = Some(false);
            }
            _ => {
                merge = self.merge(own, &published, &statement, tick != Some(false))?;
                self.row(lead).is_ticked = tick;
                if tick != Some(false) && !merge.overruled.contains_key(&Property::Stage) {
                    reconfirm_if_due(&own.entry, self.planner.sources.clock.today(), &mut fields);
                }
            }
        }

        if !merge.taken.is_empty() {
            property::write(&mut fields, &merge.taken);
        }
        if let Some(product) = &named.renamed_to {
            product.write(&mut fields);
        }
        let mut after = own.entry.clone();
        if fields != published {
            let checked =
                self.planner
                    .check_fields(&lead.to_string(), after.slug(), &fields, None)?;
            let Some(entry) = checked.entry.clone() else {
                // Leaving the use as it is could keep a value public that the table has removed.
                self.planner.set.problems.extend(checked.problems);
                return Ok(());
            };
            after = entry;
            let problems = self.planner.accept(checked);
            self.add_problems(lead, problems);
        }

        self.remember(own.slug(), &merge.settled);
        self.report_update(lead, own, &present, &after, &merge.overruled);
        Ok(())
    }

    /// Compares each value of `statement` with the `published` fields and with the last import.
    fn merge(
        &mut self,
        own: &Use,
        published: &toml::Table,
        statement: &Statement,
        is_ticked: bool,
    ) -> Result<Merge, Failure> {
        let lead = statement.lead;
        let present = property::read(published);
        let mut stated = statement.values.clone();
        if let Some(tasks) = self.chosen_tasks(lead) {
            stated.insert(Property::Tasks, tasks);
        }
        if !own.names_product() {
            stated.remove(&Property::Url);
        }

        let mut merge = Merge::default();
        for (property, value) in self.differences(own, published, &stated, lead)? {
            let last = self.imported(own.slug()).values.get(property.name());
            let last = last.cloned().unwrap_or_default();

            let in_file = statement.uncorrected.get(&property);
            if in_file != stated.get(&property) && is_ticked {
                // What the user types in the preview counts like a colleague's correction.
                merge.taken.insert(property, value);
                merge
                    .settled
                    .extend(in_file.map(|text| (property, text.clone())));
                continue;
            }
            // A table without a column for the property removes only what such a table has implied.
            if value.is_empty() && !self.table.has_column_for(property) && !last.is_implied {
                continue;
            }

            let is_taken = if Fingerprint::of(&value) == last.fingerprint || !is_ticked {
                false
            } else if Fingerprint::of(&present[&property]) == last.fingerprint {
                true
            } else {
                let Some(answer) =
                    self.ask_conflict(own, lead, property, [&present[&property], &value])
                else {
                    continue;
                };
                answer == "table"
            };
            merge.settled.insert(property, value.clone());
            if is_taken {
                merge.taken.insert(property, value);
            } else {
                merge.overruled.insert(property, value);
            }
        }
        Ok(merge)
    }

    /// Returns the `stated` values that would change the use, as validation would publish them.
    fn differences(
        &mut self,
        own: &Use,
        published: &toml::Table,
        stated: &Properties,
        lead: u32,
    ) -> Result<Properties, Failure> {
        let present = property::read(published);
        let mut values = stated.clone();
        if stated
            .iter()
            .any(|(property, value)| present[property] != *value)
        {
            let mut fields = published.clone();
            property::write(&mut fields, stated);
            let label = lead.to_string();
            let checked = self
                .planner
                .check_pruned(&label, own.entry.slug(), fields, is_error)?;
            if let Some(entry) = &checked.entry {
                values = property::read(&self.planner.fields(Some(entry)));
            }
            self.add_problems(lead, checked.problems);
        }
        values
            .retain(|property, value| stated.contains_key(property) && present[property] != *value);
        Ok(values)
    }

    /// Asks whether to `keep` the first of `values`, or to take the second from the `table`.
    fn ask_conflict(
        &mut self,
        own: &Use,
        number: u32,
        property: Property,
        values: [&str; 2],
    ) -> Option<String> {
        let id = format!("{}.{}", own.slug(), property.name());
        let options = ["keep", "table"].into_iter().zip(values);
        let options = options.map(|(value, text)| TableOption {
            value: value.to_owned(),
            text: Some(text.into()),
        });
        self.ask(TableQuestion {
            rows: vec![number],
            detail: Some(property.name().into()),
            options: options.collect(),
            ..question(TableTopic::Conflict, id, &own.product.name, &[])
        })
    }

    fn add_problems(&mut self, number: u32, problems: Vec<Problem>) {
        let listed = &mut self.row(number).problems;
        for problem in problems {
            if !listed.contains(&problem) {
                listed.push(problem);
            }
        }
    }

    fn report_update(
        &mut self,
        number: u32,
        own: &Use,
        present: &Properties,
        after: &Entry,
        overruled: &Properties,
    ) {
        let product = after
            .product()
            .map_or(own.product.clone(), |product| Product {
                name: product.name.to_owned(),
                vendor: product.vendor.map(str::to_owned),
            });
        let values = describe(&product, &property::read(&self.planner.fields(Some(after))));
        let before = describe(&own.product, present);

        let row = self.row(number);
        if values != before {
            row.outcome = RowOutcome::Changed;
            row.is_ticked.get_or_insert(true);
            row.before = Some(before);
        } else if *after != own.entry {
            row.outcome = RowOutcome::Confirmed;
        } else {
            row.outcome = RowOutcome::Unchanged;
        }
        row.values = values;
        for (property, value) in overruled {
            let name = property.name().to_owned();
            row.overruled.insert(name, value.as_str().into());
        }
    }
}

/// Dates the confirmation in `fields` anew if that of the published adoption is old.
fn reconfirm_if_due(published: &Entry, today: Date, fields: &mut toml::Table) {
    let confirmed = published
        .adoption()
        .and_then(|adoption| adoption.confirmed_on());
    if confirmed.is_some_and(|day| (today - day).get_days() >= RECONFIRM_AFTER_DAYS) {
        fields.insert("confirmed_on".into(), today.to_string().into());
    }
}
