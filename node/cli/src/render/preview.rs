//! Renders planned or signed changes, with every value that they make public.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::i18n::{Message, Value, msg, size};
use kreisnetz_api::{
    ApiResponse, Change, OfferChange, Operation, PlannedFile, Problem, ProblemLevel, PublishData,
    terminal,
};
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::schema::FieldName;
use kreisnetz_entries::text::shorten;
use kreisnetz_wording::labels;
use kreisnetz_wording::plan::{self, PublicValue, is_new_mirror, is_own_asset, new_words};
use unicode_width::UnicodeWidthStr;

use super::layout::{hanging, marked_line, message_line, padded};
use super::problem;
use super::screen::{Layout, Mark, Screen};

/// Maximum number of files listed per asset in a plan. The rest are only counted.
const FILES_SHOWN_MAX: usize = 20;
/// Maximum number of new mirrors that are listed. More are only counted.
const MIRRORS_SHOWN_MAX: usize = 20;
/// Maximum folder depth shown when a long file list is summarised by folder.
const FOLDER_DEPTH: usize = 2;
/// Width to which the cells of a column are padded at most.
const PADDING_MAX: usize = 26;

/// Number of lines that the question below a plan takes.
const QUESTION_LINES: usize = 3;
/// Maximum length of release notes in a plan.
const NOTES_CHARS_MAX: usize = 220;

/// How much is said about each change.
#[derive(Clone, Copy, Eq, PartialEq)]
enum Detail {
    Headline,
    Values,
    ValuesAndFiles,
}

/// Renders the plan that the user is asked to confirm, with its warnings.
pub(crate) fn with_warnings(response: &ApiResponse<PublishData>, screen: &Screen) -> String {
    render(&response.data, true, screen) + &warnings(response, screen)
}

/// Like [`with_warnings`], for an author who has just answered questions. The answers come last, so
/// that they are on the screen when she decides. `note` follows them.
pub(crate) fn with_values_last(
    response: &ApiResponse<PublishData>,
    note: &str,
    screen: &Screen,
) -> String {
    let data = &response.data;
    let lists = data.changes.iter().map(|change| file_list(change, screen));
    let mut text: String = lists.collect();

    let mut rest = remarks(data, screen) + &warnings(response, screen);
    rest += &render_heading(data, screen);
    rest += &render_changes(data, Detail::Values, screen);
    rest += &offers(data, screen);
    rest += note;

    let problems = data.problems.iter();
    let warned = problems.filter(|problem| problem.level != ProblemLevel::Note);
    let count = warned.count() + response.warnings.len();
    if count > 0 && !screen.fits(&(rest.clone() + &"\n".repeat(QUESTION_LINES))) {
        rest += &marked_line(screen, Mark::Warning, msg!("publish-warnings-above", count));
    }
    text += &rest;
    text
}

fn warnings(response: &ApiResponse<PublishData>, screen: &Screen) -> String {
    let mark = screen.mark(Mark::Warning);
    let lines = response.warnings.iter();
    lines
        .map(|warning| hanging(screen, &mark, 2, &screen.say(&warning.message), None))
        .collect()
}

/// Renders the changes, and their values unless the user has already seen them.
pub(crate) fn render(data: &PublishData, has_values: bool, screen: &Screen) -> String {
    let mut text = render_heading(data, screen);
    if has_values {
        text += &render_changes(data, Detail::ValuesAndFiles, screen);
        text += &remarks(data, screen);
    } else {
        text += &render_changes(data, Detail::Headline, screen);
    }
    text + &offers(data, screen)
}

/// Says what is on offer afterwards. Of several assets, it leaves out those that are new or keep their offer.
fn offers(data: &PublishData, screen: &Screen) -> String {
    let added = data
        .changes
        .iter()
        .filter(|change| change.op == Operation::Add);
    let added: BTreeSet<&str> = added.map(slug).collect();
    let is_news =
        |offer: &OfferChange| offer.before != offer.after && !added.contains(offer.slug.as_str());

    let mut text = String::new();
    for offer in &data.offers {
        if offer.after.is_none() {
            text += &marked_line(screen, Mark::Warning, offer.message());
        } else if data.offers.len() == 1 || is_news(offer) {
            text += &message_line(screen, offer.message());
        }
    }
    text
}

/// Renders the values of the changes, for a command that says in its own words what it has signed.
pub(crate) fn values_only(data: &PublishData, screen: &Screen) -> String {
    let lines = data
        .changes
        .iter()
        .flat_map(|change| values(change, screen));
    lines.collect::<String>() + &remarks(data, screen)
}

/// Renders what else becomes public with the changes, and their problems.
fn remarks(data: &PublishData, screen: &Screen) -> String {
    let mut text = searchable(&data.changes, screen);
    if let Some(sentence) = plan::addresses(screen.language, data.changes.iter()) {
        text += &hanging(screen, "", 0, &sentence, None);
    }
    if let Some(contact) = &data.profile_contact {
        text += &message_line(
            screen,
            msg!(
                "publish-profile-contact",
                contact = labels::format_contact(contact)
            ),
        );
    }
    text + &cautions(data, screen)
}

/// Renders what an author should check before anything is signed.
pub(crate) fn cautions(data: &PublishData, screen: &Screen) -> String {
    let mut text = String::new();
    if let Some(sentence) = plan::contact_details(screen.language, &data.contact_details) {
        text += &hanging(screen, "", 0, &sentence, None);
    }
    text + &problems(&data.problems, screen)
}

/// Renders the line that says whether there are changes, and whether they are planned or signed.
fn render_heading(data: &PublishData, screen: &Screen) -> String {
    let name = &data.publisher.name;
    let plain = |heading: Message| message_line(screen, heading);
    let success = |heading: Message| marked_line(screen, Mark::Success, heading);

    let is_first = data.seq_before == 0;
    if data.changes.is_empty() {
        if is_first {
            plain(msg!("publish-nothing-ever", name))
        } else {
            plain(msg!("publish-nothing", name))
        }
    } else if data.dry_run {
        if is_first {
            plain(msg!("publish-would-first", name))
        } else {
            plain(msg!("publish-would", name))
        }
    } else if is_first {
        success(msg!("publish-done-first", name))
    } else {
        success(msg!("publish-done", name))
    }
}

/// Renders a headline for each change, and below it what `detail` asks for.
fn render_changes(data: &PublishData, detail: Detail, screen: &Screen) -> String {
    let has_values = detail != Detail::Headline;
    let all = data.changes.iter();
    let mut changes: BTreeMap<_, _> = all.map(|change| (slug(change), change)).collect();

    // The texts of new mirrors are public already, and would bury the county's own.
    let mirrors = changes
        .values()
        .filter(|change| is_new_mirror(change))
        .count();
    let has_many_mirrors = mirrors > MIRRORS_SHOWN_MAX;
    if has_many_mirrors {
        changes.retain(|_, change| !is_new_mirror(change));
    }

    let headlines = changes.values().map(|change| {
        vec![
            operation(change, screen),
            // The slug of a release means nothing to its author.
            change.reference.slug().asset().to_string(),
            plan::sort(screen.language, change),
            release_version(change),
        ]
    });
    let shared = shared_values(&changes, screen);
    let mut text = String::new();
    for (change, headline) in changes.values().zip(aligned(headlines.collect(), screen)) {
        text += &headline;
        if has_values && !is_new_mirror(change) {
            let mut own = values(change, screen);
            own.retain(|line| !is_own_asset(change) || !shared.contains(line));
            text += &own.concat();
            text += &file_summary(change, screen);
            if detail == Detail::ValuesAndFiles {
                text += &file_list(change, screen);
            }
        }
    }
    if has_values && !shared.is_empty() {
        text += &message_line(screen, msg!("publish-shared"));
        text += &shared.concat();
    }
    if has_many_mirrors {
        let summary = screen.say(msg!("publish-mirrors", count = mirrors));
        text += &hanging(screen, "  +  ", 5, &summary, None);
    }
    text
}

/// Returns the version of a release, which its slug does not tell.
fn release_version(change: &Change) -> String {
    match &change.version {
        Some(version) if change.kind == Kind::Release => terminal::line(version),
        _ => String::new(),
    }
}

fn slug(change: &Change) -> &str {
    change.reference.slug().as_str()
}

/// Renders each problem once, with all the files that have it.
pub(crate) fn problems(problems: &[Problem], screen: &Screen) -> String {
    let mut groups: Vec<(Problem, Vec<&Problem>)> = Vec::new();
    for problem in problems {
        let common = Problem {
            file: String::new(),
            kind: None,
            ..problem.clone().with_names("")
        };
        // A line number belongs to one file.
        let group = match problem.line {
            Some(_) => None,
            None => groups.iter_mut().find(|(other, _)| *other == common),
        };
        match group {
            Some((_, members)) => members.push(problem),
            None => groups.push((common, vec![problem])),
        }
    }

    let lines = groups
        .into_iter()
        .map(|(common, members)| match members[..] {
            [only] => problem::line(only, screen),
            _ => problem::line(&merged(common, &members, screen), screen),
        });
    lines.collect()
}

/// Adds the files of `members` to what they have in `common`.
fn merged(mut common: Problem, members: &[&Problem], screen: &Screen) -> Problem {
    let mut files: Vec<&str> = members.iter().map(|member| member.file.as_str()).collect();
    files.dedup();
    common.file = files.join(", ");

    let names = members.iter().filter_map(|member| {
        let name = member.names()?;
        if files.len() == 1 || member.file.ends_with(&name) {
            Some(name)
        } else {
            Some(format!("{name} [{}]", member.file))
        }
    });
    let names: Vec<String> = names.collect();
    if !names.is_empty() && files.len() > 1 {
        common.file = screen.say(msg!("publish-entries", count = files.len()));
    }
    common.with_names(&names.join(", "))
}

fn searchable(changes: &[Change], screen: &Screen) -> String {
    let lists = changes.iter().filter_map(new_words);
    let words: BTreeSet<&str> = lists.flat_map(|list| list.split(' ')).collect();
    if words.is_empty() {
        return String::new();
    }
    message_line(screen, msg!("document-searchable", value = words.len()))
        + &message_line(screen, msg!("document-searchable-how"))
}

/// Lists the words that become searchable.
pub(crate) fn words(data: &PublishData, screen: &Screen) -> String {
    let mut text = String::new();
    for change in &data.changes {
        if let Some(words) = new_words(change) {
            text += &message_line(screen, msg!("document-words", slug = slug(change)));
            text += &hanging(screen, "  ", 2, &terminal::line(words), None);
        }
    }
    text
}

/// Returns the lines of [`values`] that all of several assets have.
fn shared_values(changes: &BTreeMap<&str, &Change>, screen: &Screen) -> Vec<String> {
    let assets = changes.values().filter(|change| is_own_asset(change));
    let all: Vec<_> = assets.map(|change| values(change, screen)).collect();
    let [first, _, ..] = &all[..] else {
        return Vec::new();
    };
    let shared = first
        .iter()
        .filter(|line| all.iter().all(|lines| lines.contains(line)));
    shared.cloned().collect()
}

/// Renders one line for each value.
fn values(change: &Change, screen: &Screen) -> Vec<String> {
    let mut lines = Vec::new();
    for PublicValue { path, mut text } in plan::values(screen.language, change) {
        // The line about the files names the commit.
        if path == FieldName::Commit.as_str() && !change.files.is_empty() {
            continue;
        }
        if path.starts_with(FieldName::ReleaseNotes.as_str()) {
            text = shorten(&text, NOTES_CHARS_MAX);
        }
        lines.push(hanging(screen, "      ", 8, &text, None));
    }
    lines
}

/// Returns one line for each row, with its cells in columns.
fn aligned(rows: Vec<Vec<String>>, screen: &Screen) -> Vec<String> {
    let mut widths = BTreeMap::new();
    if screen.layout() != Layout::Accessible {
        for (index, cell) in rows.iter().flat_map(|row| row.iter().enumerate()) {
            let width = widths.entry(index).or_insert(0);
            *width = cell.width().min(PADDING_MAX).max(*width);
        }
    }

    let line = |row: &Vec<String>| {
        let cells: Vec<_> = row
            .iter()
            .enumerate()
            .map(|(index, cell)| padded(cell, widths.get(&index).copied().unwrap_or(0)))
            .collect();
        format!("  {}\n", cells.join("  ").trim_end())
    };
    rows.iter().map(line).collect()
}

/// Returns the commit from which `change` takes its files, if that is new.
fn commit(change: &Change) -> Option<&str> {
    let mut fields = change.fields.iter();
    let field = fields.find(|field| field.field == FieldName::Commit.as_str())?;
    field.after.as_ref()?.as_str()
}

/// Renders the files of an entry in one line, if that says enough. A commit's files are known to git.
fn file_summary(change: &Change, screen: &Screen) -> String {
    let summary = match (&change.files[..], commit(change)) {
        ([], _) => return String::new(),
        (files, Some(commit)) => msg!(
            "publish-commit-files",
            count = files.len(),
            size = Value::size(files.iter().map(|file| file.size_bytes).sum()),
            commit = format!("{commit:.12}")
        ),
        ([file], None) => msg!(
            "publish-file",
            path = file.path,
            size = Value::size(file.size_bytes)
        ),
        _ => return String::new(),
    };
    hanging(screen, "      ", 8, &screen.say(summary), None)
}

/// Lists the files of an entry that has no [`file_summary`].
fn file_list(change: &Change, screen: &Screen) -> String {
    if change.files.len() < 2 || commit(change).is_some() {
        return String::new();
    }

    let slug = change.reference.slug().asset().to_string();
    let mut text = message_line(
        screen,
        msg!("publish-files", slug, count = change.files.len()),
    );
    for file in change.files.iter().take(FILES_SHOWN_MAX) {
        text.push_str(&format!(
            "    {}  {}\n",
            terminal::line(&file.path),
            size(screen.language, file.size_bytes)
        ));
    }

    let more = change.files.get(FILES_SHOWN_MAX..).unwrap_or_default();
    if more.is_empty() {
        return text;
    }
    text.push_str(&format!(
        "    {}\n",
        screen.say(msg!("publish-files-more", count = more.len()))
    ));
    text + &render_folders(more, screen)
}

/// Summarises `files` by folder, so that thousands of generated files cannot hide the others.
fn render_folders(files: &[PlannedFile], screen: &Screen) -> String {
    let mut folders: BTreeMap<String, (u64, u64)> = BTreeMap::new();
    for file in files {
        let parts: Vec<&str> = file.path.split('/').collect();
        let depth = parts.len().saturating_sub(1);
        let folder = parts[..depth.min(FOLDER_DEPTH)].join("/");
        let (count, bytes) = folders.entry(format!("{folder}/")).or_default();
        *count += 1;
        *bytes += file.size_bytes;
    }

    let mut text = String::new();
    for (folder, (count, bytes)) in folders.iter().take(FILES_SHOWN_MAX) {
        text.push_str(&format!(
            "    {}\n",
            screen.say(msg!(
                "publish-files-folder",
                folder,
                count,
                size = Value::size(*bytes)
            ))
        ));
    }
    text
}

fn operation(change: &Change, screen: &Screen) -> String {
    let (symbol, label) = match change.op {
        Operation::Add => ("+", msg!("publish-add")),
        Operation::Change => ("~", msg!("publish-change")),
        Operation::Withdraw => ("-", msg!("publish-withdraw")),
    };
    if screen.layout() == Layout::Accessible {
        screen.say(label)
    } else {
        symbol.to_owned()
    }
}
