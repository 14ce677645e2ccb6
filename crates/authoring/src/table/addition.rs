//! Adds the products that have no use yet, unless they start unticked.

use kreisnetz_api::RowOutcome;
use kreisnetz_api::failure::Failure;
use kreisnetz_entries::Slug;
use kreisnetz_entries::vocabulary::Stage;

use super::import::{Import, Reason, describe};
use super::lines::{Asking, Line, Statement};
use super::matching::NewProduct;
use super::property::{self, Properties, Property};
use super::values::mentions;
use crate::import_memory::{Exclusion, RowName};
use crate::planner::{is_error, stem, uses};

/// The tasks whose products help an attacker more than another county.
const SENSITIVE_TASKS: [&str; 4] = [
    "it-sicherheit",
    "it-konten",
    "it-arbeitsplatz",
    "it-betrieb",
];
/// Stems that reveal a security tool which has no task: its kind, or a vendor that makes little else.
const SECURITY_STEMS: &str = "security antivir viren malware ransomware firewall endpoint- spam \
    vpn- edr- xdr- siem- bitdefender crowdstrike eset- fortinet g-data- kaspersky mcafee \
    sentinelone sophos trellix trend-micro watchguard";

/// Why a product gets no use.
struct Obstacle {
    reason: Reason,
    /// How it is remembered, if it shall outlast this table.
    exclusion: Option<Exclusion>,
}

impl Obstacle {
    fn lasting(slug: &'static str, actual: &str, exclusion: Exclusion) -> Self {
        Self {
            reason: Reason::new(slug, actual),
            exclusion: Some(exclusion),
        }
    }

    const fn passing(reason: Reason) -> Self {
        Self {
            reason,
            exclusion: None,
        }
    }
}

impl NewProduct {
    pub(super) fn names(&self) -> impl Iterator<Item = RowName> {
        let written = self.lines.iter().flat_map(Line::names);
        written.chain([self.suggestion.product.row_name()])
    }

    fn mentions_security(&self) -> bool {
        self.lines.iter().any(|line| {
            let product = line.reading.product.to_string();
            let mut texts = line.reading.purposes.iter().chain([&product]);
            texts.any(|text| mentions(text, SECURITY_STEMS))
        })
    }

    fn is_confidential(&self) -> bool {
        let mut signs = self.lines.iter().filter_map(|line| line.secrecy.as_ref());
        signs.any(|sign| sign.is_certain)
    }
}

impl Import<'_, '_> {
    pub(super) fn add_products(&mut self, mut products: Vec<NewProduct>) -> Result<(), Failure> {
        // A confidential row also keeps out a row above it that only lacks the vendor.
        products.sort_by_key(|new| !new.is_confidential());
        products.iter().try_for_each(|new| self.add_product(new))
    }

    fn add_product(&mut self, new: &NewProduct) -> Result<(), Failure> {
        let tick = self.tick(&new.lines);
        let mut statement = self.combine(&new.lines, Asking::Never);
        let tasks = self.tasks_of(new, &statement);

        let mut obstacle = match tick {
            Some(true) if !new.is_confidential() => None,
            Some(false) => Some(Obstacle::lasting("table_declined", "", Exclusion::Unticked)),
            _ => self.obstacle(new, &statement, &tasks)?,
        };
        let mut has_tick = !new.is_confidential();
        if obstacle.is_none() {
            statement = self.combine(&new.lines, Asking::Optional);
            let stage = statement.values.get(&Property::Stage);
            if statement.is_undecided {
                has_tick = false;
                obstacle = Some(Obstacle::passing(Reason::new("table_undecided", "")));
            } else if tick.is_none() && stage.is_some_and(|stage| stage == Stage::Ended.value()) {
                obstacle = Some(Obstacle::passing(Reason::new("table_ended", "")));
            }
        }

        let mut values = statement.values.clone();
        values.insert(Property::Tasks, tasks);
        if !statement.is_undecided {
            let stage = values.entry(Property::Stage);
            stage.or_insert_with(|| Stage::Operation.value().to_owned());
        }
        let row = self.row(statement.lead);
        row.is_ticked = has_tick.then_some(obstacle.is_none());
        row.values = describe(&new.suggestion.product, &values);

        match obstacle {
            Some(obstacle) => self.leave_out(new, statement.lead, &obstacle),
            None => self.publish(new, &statement, &values)?,
        }
        Ok(())
    }

    /// Returns the tasks that the user has typed, or else the table's, or else the preselected one.
    fn tasks_of(&mut self, new: &NewProduct, statement: &Statement) -> String {
        let mut lines = new.lines.iter();
        let typed = lines.find_map(|line| self.chosen_tasks(line.number));
        let stated = statement.values.get(&Property::Tasks);
        let stated = stated.filter(|tasks| !tasks.is_empty()).cloned();
        let preselected = new.suggestion.task.map(|task| task.id().to_owned());
        typed.or(stated).or(preselected).unwrap_or_default()
    }

    /// Returns why a product starts unticked.
    fn obstacle(
        &self,
        new: &NewProduct,
        statement: &Statement,
        tasks: &str,
    ) -> Result<Option<Obstacle>, Failure> {
        if let Some(sign) = new.lines.iter().find_map(|line| line.secrecy.as_ref()) {
            let obstacle = Obstacle::lasting("table_private", &sign.text, Exclusion::Confidential);
            return Ok(Some(obstacle));
        }
        if let Some(exclusion) = self.exclusion(new)? {
            let slug = match exclusion {
                Exclusion::Confidential => "table_was_private",
                Exclusion::Unticked => "table_was_unticked",
                Exclusion::Withdrawn => "table_withdrawn",
            };
            return Ok(Some(Obstacle::lasting(slug, "", exclusion)));
        }
        if let Some(doubt) = &statement.doubt {
            return Ok(Some(Obstacle::passing(doubt.clone())));
        }

        // The name counts too, unless better evidence has led to another task.
        let hinted = new.suggestion.hinted_tasks.iter();
        let hinted: Vec<&str> = hinted.map(|task| task.id()).collect();
        let mut ids: Vec<&str> = tasks.lines().collect();
        if ids.iter().all(|id| hinted.contains(id)) {
            ids.extend(hinted);
        }
        let is_sensitive = ids.iter().any(|id| SENSITIVE_TASKS.contains(id))
            || (tasks.is_empty() && new.mentions_security());
        Ok(is_sensitive.then(|| Obstacle::lasting(Reason::SENSITIVE, "", Exclusion::Unticked)))
    }

    fn exclusion(&self, new: &NewProduct) -> Result<Option<Exclusion>, Failure> {
        for name in new.names() {
            if let Some(exclusion) = name.fitting(&self.memory.excluded).next() {
                return Ok(Some(*exclusion));
            }
            // Another spelling of the vendor must not reveal a confidential product.
            let mut namesakes = name.namesakes(&self.memory.excluded);
            if namesakes.any(|(_, why)| *why == Exclusion::Confidential) {
                return Ok(Some(Exclusion::Confidential));
            }
        }

        // A tombstone outlasts the loss of the memory.
        let slug = stem(&uses::slug_name(&new.suggestion.product.name));
        let slug: Slug = slug.parse().map_err(Failure::internal)?;
        let is_retired = self.planner.is_retired(&slug)?;
        Ok(is_retired.then_some(Exclusion::Withdrawn))
    }

    fn leave_out(&mut self, new: &NewProduct, lead: u32, obstacle: &Obstacle) {
        for name in new.names() {
            if let Some(exclusion) = obstacle.exclusion {
                self.memory.excluded.insert(name, exclusion);
            } else {
                self.memory.left_out.insert(name);
            }
        }
        if obstacle.exclusion == Some(Exclusion::Confidential) {
            self.exclude_versions(&new.lines[0].reading.product);
        }

        self.report_merged(&new.lines, lead);
        self.explain(lead, RowOutcome::LeftOut, &obstacle.reason);
    }

    /// Adds the use with `values`, which are those of `statement` and the preselected ones.
    fn publish(
        &mut self,
        new: &NewProduct,
        statement: &Statement,
        values: &Properties,
    ) -> Result<(), Failure> {
        let lead = statement.lead;
        let product = &new.suggestion.product;
        let mut fields = toml::Table::new();
        product.write(&mut fields);
        property::write(&mut fields, values);

        let slug = self.planner.slug_for(&fields)?;
        let checked = self
            .planner
            .check_pruned(&lead.to_string(), &slug, fields, is_error)?;
        let Some(entry) = &checked.entry else {
            let obstacle = Obstacle::passing(Reason::new("table_invalid", ""));
            self.leave_out(new, lead, &obstacle);
            self.row(lead).problems = checked.problems;
            return Ok(());
        };
        let published = property::read(&self.planner.fields(Some(entry)));
        let mut problems = self.planner.accept(checked);

        // A corrected or preselected value is not the table's, and counts like a colleague's.
        let mut imported = statement.uncorrected.clone();
        for (property, value) in &mut imported {
            if values.get(property) == Some(value) {
                value.clone_from(&published[property]);
            }
        }
        let stage = imported.entry(Property::Stage);
        stage.or_insert_with(|| published[&Property::Stage].clone());
        self.remember(slug.as_str(), &imported);
        self.assign(slug.as_str(), &new.lines, lead);
        self.dismiss_signs(slug.as_str(), &new.lines);
        for name in new.names() {
            self.memory.excluded.remove(&name);
            self.memory.left_out.remove(&name);
        }

        problems.extend(new.number_warning(lead));
        let reading = &new.lines[0].reading;
        let (known, task) = new
            .suggestion
            .offers(&self.planner.sources.query(), reading);
        let row = self.row(lead);
        row.outcome = RowOutcome::New;
        row.values = describe(product, &published);
        row.problems.extend(problems);
        row.known = known;
        if published[&Property::Tasks].is_empty() {
            row.offered_task = task;
        }
        if reading.product.key() != product.key() {
            row.as_written = Some(reading.product.key().to_string());
        }
        Ok(())
    }
}
