//! `publish --source`: mirrors a public directory of publiccode.yml files.
//!
//! Software is identified by its repository and its name, so paths may change between imports. Each
//! import must contain the complete directory: the mirror of software that it lacks is marked as
//! delisted.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::{MirrorInput, Problem, ProblemLevel};
use kreisnetz_entries::entry::Entry;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::mirror::{KEY, SOURCE_CHARS_MAX};
use kreisnetz_entries::text::{clean_line, slugify};
use kreisnetz_entries::{ProductKey, Slug};
use kreisnetz_interop::publiccode::{
    BYTES_MAX, Context, DEPTH_MAX, Origin, ParseError, ParseErrorKind, import,
};
use kreisnetz_replica::derived::source_address;
use toml::{Table, Value};

use crate::planner::{Checked, Planner, is_error, stem};

mod collection;
mod limited;
#[cfg(test)]
mod tests;

pub use collection::read;

/// Number of days after which the date of an unchanged mirror is refreshed. A refresh makes every
/// node download the entry again.
const REDATE_AFTER_DAYS: i32 = 90;

/// A program: its normalised repository and name.
type Software = (String, ProductKey);

/// One file of the directory, converted to the fields of a draft.
struct Candidate<'a> {
    path: &'a str,
    slug: String,
    fields: Table,
}

/// The files of a directory, after their conversion.
#[derive(Default)]
struct Directory<'a> {
    candidates: BTreeMap<Software, Vec<Candidate<'a>>>,
    /// The paths of the files that could not be converted, by repository.
    unusable: BTreeMap<String, &'a str>,
}

/// Adds the changes that make our mirrors of the source match `input`.
///
/// # Errors
///
/// `usage` if the source's name is invalid, and `import_invalid` if no file is usable.
pub(crate) fn add(planner: &mut Planner<'_>, input: &MirrorInput) -> Result<(), Failure> {
    let source = clean_line(&input.source).text;
    if !(1..=SOURCE_CHARS_MAX).contains(&source.chars().count()) {
        return Err(Failure::new(ErrorCode::Usage)
            .detail("mirror_source")
            .with("limit", SOURCE_CHARS_MAX));
    }

    let mut mirrors = published_mirrors(planner)?;
    let is_renewal = mirrors.values().any(|entry| is_from(entry, &source));

    let Directory {
        candidates,
        unusable,
    } = convert_all(input, &mut planner.set.problems);
    if candidates.is_empty() {
        let failure = Failure::new(ErrorCode::ImportInvalid)
            .detail("collection_empty")
            .with("file", &source);
        return Err(failure.with_problems(std::mem::take(&mut planner.set.problems)));
    }

    let listed: BTreeSet<_> = candidates
        .keys()
        .map(|(repository, _)| repository.clone())
        .collect();
    for (software, group) in candidates {
        let before = mirrors.remove(&software);
        let (repository, _) = &software;
        let unusable_path = unusable.get(repository).copied();
        if let Some(candidate) = original(planner, repository, group, unusable_path) {
            add_candidate(planner, candidate, before.as_ref(), &source, is_renewal)?;
        }
    }

    for ((repository, _), entry) in mirrors {
        // A typo in the source must not remove an entry.
        let is_unusable = unusable.contains_key(&repository) && !listed.contains(&repository);
        if is_from(&entry, &source) && !is_delisted(&entry) && !is_unusable {
            delist(planner, &entry)?;
        }
    }
    Ok(())
}

/// Returns our mirrors from all sources.
fn published_mirrors(planner: &Planner<'_>) -> Result<BTreeMap<Software, Entry>, Failure> {
    let mut mirrors = BTreeMap::new();
    for entry in planner.sources.all_published(Kind::Asset)? {
        if entry.mirror().is_some()
            && let Some(software) = software(&planner.fields(Some(&entry)))
        {
            mirrors.insert(software, entry);
        }
    }
    Ok(mirrors)
}

/// Converts the files of `input`, and adds a problem for each one that is unusable.
fn convert_all<'a>(input: &'a MirrorInput, problems: &mut Vec<Problem>) -> Directory<'a> {
    let mut directory = Directory::default();
    for (path, text) in &input.files {
        match convert(path, text) {
            Ok((software, candidate)) => directory
                .candidates
                .entry(software)
                .or_default()
                .push(candidate),
            Err(problem) => {
                problems.push(*problem);
                if let Some(repository) = guess_repository(text) {
                    directory.unusable.insert(repository, path.as_str());
                }
            }
        }
    }
    directory
}

/// Marks a mirror as no longer listed by its source.
fn delist(planner: &mut Planner<'_>, entry: &Entry) -> Result<(), Failure> {
    let mut fields = planner.fields(Some(entry));
    stamp(&mut fields, "delisted", true.into());
    let today = planner.sources.clock.today().to_string();
    stamp(&mut fields, "as_of", today.into());
    planner.add_fields(entry.slug(), &fields, None)
}

/// Whether `entry` is a mirror from `source`.
pub(crate) fn is_from(entry: &Entry, source: &str) -> bool {
    let own = entry.mirror().and_then(|mirror| mirror.source());
    own.is_some_and(|own| own.to_lowercase() == source.trim().to_lowercase())
}

fn is_delisted(entry: &Entry) -> bool {
    entry.mirror().is_some_and(|mirror| mirror.is_delisted())
}

fn repository(url: &str) -> Option<String> {
    source_address(&url.to_lowercase())
}

/// Finds the repository in the text of a file that could not be converted.
fn guess_repository(text: &str) -> Option<String> {
    let url = text
        .lines()
        .find_map(|line| line.strip_prefix("url:")?.split_whitespace().next())?;
    repository(url.trim_matches(['"', '\'']))
}

fn software(fields: &Table) -> Option<Software> {
    let title = fields.get("title")?;
    let title = title
        .as_table()
        .and_then(|titles| titles.get("de").or(titles.values().next()))
        .unwrap_or(title);
    Some((
        repository(fields.get("repository")?.as_str()?)?,
        ProductKey::new(title.as_str()?, None),
    ))
}

fn stamp(fields: &mut Table, key: &str, value: Value) {
    if let Value::Table(mirror) = fields.entry(KEY).or_insert(Table::new().into()) {
        mirror.insert(key.to_owned(), value);
    }
}

fn convert<'a>(path: &'a str, text: &str) -> Result<(Software, Candidate<'a>), Box<Problem>> {
    let imported = import(
        text.as_bytes(),
        &Origin::new(path).mirrored(),
        &Context::default(),
    );
    let imported = imported.map_err(|error| unreadable(path, &error))?;
    let mut fields: Table = imported.draft.parse().unwrap_or_default();

    let lacks = |key| {
        Box::new(Problem::with_args(
            ProblemLevel::Warning,
            path,
            "mirror_incomplete",
            &[("lacking", key)],
        ))
    };
    // Readers join products by name and vendor, so the starter's spelling avoids a double.
    let repository = fields.get("repository").and_then(|url| url.as_str());
    let mut vendor = fields.get("copyright").cloned();
    if let Some((name, maker)) = repository.and_then(crate::starter::name_of) {
        fields.insert("title".into(), name.into());
        vendor = (!maker.is_empty()).then(|| maker.into());
    }
    let software = software(&fields).ok_or_else(|| {
        lacks(if fields.contains_key("title") {
            "url"
        } else {
            "name"
        })
    })?;
    if !fields.contains_key("summary") && !fields.contains_key("description") {
        return Err(lacks("description"));
    }

    if let Some(vendor) = vendor {
        stamp(&mut fields, "vendor", vendor);
    }
    if !imported.used_by.is_empty() {
        stamp(&mut fields, "used_by", imported.used_by.into());
    }
    let candidate = Candidate {
        path,
        slug: imported.slug,
        fields,
    };
    Ok((software, candidate))
}

fn unreadable(path: &str, error: &ParseError) -> Problem {
    let detail = match &error.reason {
        ParseErrorKind::NotYaml(message) => message.clone(),
        ParseErrorKind::TooLarge { .. } => (BYTES_MAX / 1024).to_string(),
        ParseErrorKind::TooDeep => DEPTH_MAX.to_string(),
        _ => String::new(),
    };
    let args = [("reason", error.reason.slug()), ("detail", &detail)];
    Problem::with_args(ProblemLevel::Warning, path, "mirror_unreadable", &args)
        .at(Some(error.line), Some(error.column))
}

/// Picks the original among the files that describe one program: the one whose path names the
/// repository. Release dates are ignored, because a fork can claim any date.
///
/// `unusable` is the path of an invalid file with the same repository.
fn original<'a>(
    planner: &mut Planner<'_>,
    repository: &str,
    mut group: Vec<Candidate<'a>>,
    unusable: Option<&str>,
) -> Option<Candidate<'a>> {
    let words = |text: &str| format!("-{}-", slugify(text));
    let name = words(repository.split_once('/').unwrap_or_default().1);
    let is_named = |path: &str| words(path).contains(&name);
    group.sort_by_cached_key(|candidate| !is_named(candidate.path));
    let best = group.remove(0);

    let rival = group
        .iter()
        .find(|other| is_named(other.path) == is_named(best.path) && other.fields != best.fields);
    let rival = match rival {
        Some(rival) => Some(rival.path),
        None if is_named(best.path) => None,
        None => unusable,
    };

    let reason = if rival.is_some() {
        "mirror_ambiguous"
    } else {
        "mirror_duplicate"
    };
    for other in &group {
        planner.report(
            ProblemLevel::Warning,
            other.path,
            reason,
            &[("other", best.path)],
        );
    }
    if let Some(rival) = rival {
        planner.report(
            ProblemLevel::Warning,
            best.path,
            "mirror_ambiguous",
            &[("other", rival)],
        );
    }
    rival.is_none().then_some(best)
}

fn add_candidate(
    planner: &mut Planner<'_>,
    candidate: Candidate<'_>,
    before: Option<&Entry>,
    source: &str,
    is_renewal: bool,
) -> Result<(), Failure> {
    let path = candidate.path;
    let today = planner.sources.clock.today();
    if let Some(other) = before
        && !is_from(other, source)
        && !is_delisted(other)
    {
        let other_source = other.mirror().and_then(|mirror| mirror.source());
        let args = [
            ("slug", other.slug().as_str()),
            ("source", other_source.unwrap_or_default()),
        ];
        planner.report(ProblemLevel::Warning, path, "mirror_other_source", &args);
        return Ok(());
    }

    let slug = match before {
        Some(before) => before.slug().clone(),
        None => free_slug(planner, &candidate)?,
    };
    if stays_withdrawn(planner, &slug, is_renewal)? {
        planner.report(
            ProblemLevel::Note,
            path,
            "mirror_withdrawn",
            &[("slug", slug.as_str())],
        );
        return Ok(());
    }

    let mut fields = candidate.fields;
    fields.extend(planner.fields(before).remove_entry("tasks"));
    stamp(&mut fields, "source", source.into());

    let recent_date = before
        .and_then(|entry| entry.mirror()?.as_of())
        .filter(|as_of| (0..REDATE_AFTER_DAYS).contains(&(today - *as_of).get_days()));
    if let Some(as_of) = recent_date {
        let with_old_date = check_as_of(planner, path, &slug, fields.clone(), as_of)?;
        if with_old_date.entry.as_ref() == before {
            return Ok(());
        }
    }

    let checked = check_as_of(planner, path, &slug, fields, today)?;
    for problem in planner.accept(checked) {
        planner.set.problems.push(Problem {
            level: problem.level.max(ProblemLevel::Warning),
            ..problem
        });
    }
    Ok(())
}

/// Whether the mirror `slug` was withdrawn and must not return. Mirroring a source anew brings back
/// what was withdrawn with it.
fn stays_withdrawn(planner: &Planner<'_>, slug: &Slug, is_renewal: bool) -> Result<bool, Failure> {
    if !planner.is_retired(slug)? {
        return Ok(false);
    }
    if is_renewal {
        return Ok(true);
    }
    let leaf = planner.sources.leaf(slug)?;
    Ok(leaf.is_none_or(|leaf| leaf.is_permanent()))
}

/// Validates the `fields` of a mirror with the date `as_of`.
fn check_as_of(
    planner: &mut Planner<'_>,
    path: &str,
    slug: &Slug,
    mut fields: Table,
    as_of: Date,
) -> Result<Checked, Failure> {
    stamp(&mut fields, "as_of", as_of.to_string().into());
    // Nobody reviews thousands of foreign texts, so a warning counts too.
    planner.check_pruned(path, slug, fields, |problem| {
        is_error(problem) || problem.key.as_deref() != Some("licence")
    })
}

/// Returns the first slug for `candidate` that no entry has. It may be that of a withdrawn entry.
fn free_slug(planner: &Planner<'_>, candidate: &Candidate<'_>) -> Result<Slug, Failure> {
    let url = candidate
        .fields
        .get("repository")
        .and_then(Value::as_str)
        .unwrap_or_default();
    let owner = url.split('/').nth(3).unwrap_or_default();
    let with_owner = stem(&format!("{} {owner}", candidate.slug));

    let preferred = [stem(&candidate.slug), with_owner.clone()];
    let numbered = (2..=u16::MAX).map(|number| format!("{with_owner}-{number}"));
    for slug in preferred.into_iter().chain(numbered) {
        let slug = slug.parse().map_err(Failure::internal)?;
        if !planner.has_accepted(&slug) && planner.sources.published(&slug)?.is_none() {
            return Ok(slug);
        }
    }
    Err(ErrorCode::Exists.into())
}
