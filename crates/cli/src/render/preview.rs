//! Renders planned or signed changes, with every value that they make public.

use std::collections::BTreeMap;

use kreisnetz_api::i18n::{Args, args, size};
use kreisnetz_api::{
    ApiResponse, Change, Operation, PlannedFile, Problem, PublishData, RowOutcome, TableData,
    TableQuestion, TableRow, TableTopic, terminal,
};
use kreisnetz_present::wording::{self, difference, labels, solution};
use unicode_width::UnicodeWidthStr;

use super::layout::{hanging, marked_line, message_line, padded};
use super::members::lapsing;
use super::problem;
use super::screen::{Layout, Mark, Screen};
use crate::shell::shell_quote;

/// Maximum number of files listed per asset in a plan. The rest are only counted.
const FILES_SHOWN_MAX: usize = 20;
/// Maximum number of new mirrors that are listed. More are only counted.
const MIRRORS_SHOWN_MAX: usize = 20;
/// Maximum folder depth shown when a long file list is summarised by folder.
const FOLDER_DEPTH: usize = 2;
/// The fields of an adoption that are the columns of a table's preview.
const COLUMNS: [&str; 5] = [
    "product.name",
    "product.vendor",
    "stage",
    "costs.yearly",
    "costs.once",
];
/// Width to which the cells of a column are padded at most.
const PADDING_MAX: usize = 26;

/// Renders the plan that the user is asked to confirm, with its warnings.
pub(crate) fn with_warnings(response: &ApiResponse<PublishData>, screen: &Screen) -> String {
    let mut text = render(&response.data, true, screen);
    for warning in &response.warnings {
        let line = warning.text(screen.language);
        text += &hanging(screen, &screen.mark(Mark::Warning), 2, &line, None);
    }
    text
}

/// Renders the changes, and their values unless the user has already seen them.
pub(crate) fn render(data: &PublishData, has_values: bool, screen: &Screen) -> String {
    let mut text = render_heading(data, screen);

    let mut changes: BTreeMap<_, _> = data
        .changes
        .iter()
        .map(|change| (slug(change), change))
        .collect();
    if let Some(table) = &data.table {
        // A change that comes from a row is shown with that row, and not again below.
        let mut rows = Vec::new();
        for row in &table.rows {
            let change = match &row.slug {
                Some(slug) if row.outcome != RowOutcome::Merged => changes.remove(slug.as_str()),
                _ => None,
            };
            rows.push((row, change));
        }
        if has_values {
            text += &render_rows(&rows, screen);
        }
    }
    text += &render_changes(changes, has_values, screen);

    if has_values {
        text += &render_addresses(&data.changes, screen);
        if let Some(contact) = &data.profile_contact {
            let args = args!["contact" => labels::format_contact(contact)];
            text += &message_line(screen, "publish-profile-contact", &args);
        }
        text += &problems(&data.problems, screen);
    }
    if let Some(table) = &data.table {
        text += &render_table(table, has_values, screen);
    }
    text + &lapsing(&data.lapsing, screen)
}

/// Renders the line that says whether there are changes, and whether they are planned or signed.
fn render_heading(data: &PublishData, screen: &Screen) -> String {
    let args = args![
        "name" => &data.publisher.name,
        "before" => data.seq_before.to_string(),
        "after" => data.seq_after.to_string(),
    ];
    let plain = |key: &str| message_line(screen, key, &args);
    let success = |key: &str| marked_line(screen, Mark::Success, key, &args);

    let is_first = data.seq_before == 0;
    if data.changes.is_empty() {
        if is_first {
            plain("publish-nothing-ever")
        } else {
            plain("publish-nothing")
        }
    } else if data.dry_run {
        if is_first {
            plain("publish-would-first")
        } else {
            plain("publish-would")
        }
    } else if is_first {
        success("publish-done-first")
    } else {
        success("publish-done")
    }
}

/// Renders a headline for each change, and with `has_values` its values and files below it.
fn render_changes(
    mut changes: BTreeMap<&str, &Change>,
    has_values: bool,
    screen: &Screen,
) -> String {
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
            terminal::line(slug(change)),
            labels::kind(screen.language, &change.kind),
        ]
    });
    let mut text = String::new();
    for (change, headline) in changes.values().zip(aligned(headlines.collect(), screen)) {
        text += &headline;
        if has_values && !is_new_mirror(change) {
            text += &(values(change, &[], screen) + &render_files(change, screen));
        }
    }
    if has_many_mirrors {
        let count = args!["count" => mirrors];
        let summary = screen.language.text("publish-mirrors", &count);
        text += &hanging(screen, "  +  ", 5, &summary, None);
    }
    text
}

fn render_addresses(changes: &[Change], screen: &Screen) -> String {
    let own = changes
        .iter()
        .filter(|change| !is_new_mirror(change))
        .map(|change| (change.op, &*change.kind, &*change.reference));
    match labels::public_addresses(screen.language, own) {
        Some(sentence) => hanging(screen, "", 0, &sentence, None),
        None => String::new(),
    }
}

fn is_new_mirror(change: &Change) -> bool {
    let mut fields = change.fields.iter();
    change.op == Operation::Add && fields.any(|field| field.field == "mirror.source")
}

fn slug(change: &Change) -> &str {
    change.reference.rsplit('/').next().unwrap_or_default()
}

fn problems<'a>(problems: impl IntoIterator<Item = &'a Problem>, screen: &Screen) -> String {
    problems
        .into_iter()
        .map(|problem| problem::line(problem, screen))
        .collect()
}

/// Renders one line for each changed value, except those in `shown`.
fn values(change: &Change, shown: &[&str], screen: &Screen) -> String {
    let fields = change
        .fields
        .iter()
        .filter(|field| !shown.contains(&field.field.as_str()));
    let lines = fields.filter_map(|field| {
        match difference::labelled(&change.kind, field, screen.language) {
            Some((label, [None, Some(value)])) => Some(format!("{label}: {value}")),
            None if field.before.is_none() => None,
            _ => difference::change_text(&change.kind, field, screen.language),
        }
    });
    lines
        .map(|line| hanging(screen, "      ", 8, &line, None))
        .collect()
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

/// Renders a table's rows: the main values in columns, and below each row its other values and problems.
fn render_rows(rows: &[(&TableRow, Option<&Change>)], screen: &Screen) -> String {
    let language = screen.language;
    let rows: Vec<_> = rows
        .iter()
        .copied()
        .filter(|(row, change)| {
            let has_remark =
                row.reason.is_some() || !row.problems.is_empty() || !row.overruled.is_empty();
            has_remark || (change.is_some() && row.outcome != RowOutcome::Confirmed)
        })
        .collect();
    if rows.is_empty() {
        return String::new();
    }

    let mut headings = vec![String::new(), language.say("table-row")];
    for field in ["name", "vendor", "stage", "yearly", "once"] {
        headings.push(language.text("table-field", &args!["field" => field]));
    }
    let mut cells = vec![headings];
    for &(row, change) in &rows {
        cells.push(row_cells(row, change, screen));
    }
    let mut lines = aligned(cells, screen).into_iter();

    let mut text = lines.next().unwrap_or_default();
    for ((row, change), line) in rows.into_iter().zip(lines) {
        text += &line;
        text += &row_details(row, change, screen);
    }
    text
}

/// Renders the details of a row: its other values, its problems and similar known solutions.
fn row_details(row: &TableRow, change: Option<&Change>, screen: &Screen) -> String {
    let mut text = match change {
        Some(change) if change.op == Operation::Add => values(change, &COLUMNS, screen),
        Some(change) => values(change, &[], screen),
        None => String::new(),
    };
    text += &problems(&row.problems, screen);

    let language = screen.language;
    let mut remarks = wording::table::overruled(language, row);
    remarks.extend(row.reason.as_ref().map(|reason| reason.text(language)));
    if row.outcome == RowOutcome::Withdrawn {
        remarks.push(language.say("table-withdrawal"));
    }
    remarks.extend(offers(row, screen));
    for remark in remarks {
        text += &hanging(screen, "      ", 8, &remark, None);
    }
    text
}

/// Returns the other products and the task that a new row may have, each with its flag.
fn offers(row: &TableRow, screen: &Screen) -> Vec<String> {
    let language = screen.language;
    let offer = |key: &str, what: String, choice: &str| {
        language.text(key, &args!["what" => what, "choice" => shell_quote(choice)])
    };
    let product = |address: &str| format!("product:{}={address}", row.number);

    let mut offers = Vec::new();
    if let Some(address) = &row.as_written {
        offers.push(offer(
            "table-as-written",
            terminal::line(row.name.as_untrusted()),
            &product(address),
        ));
    }
    for known in &row.known {
        let what = solution::known(language, known);
        offers.push(if known.is_product() {
            offer("table-same", what, &product(&known.reference))
        } else {
            offer("table-listed", what, &known.reference)
        });
    }
    if let Some(task) = &row.offered_task {
        let choice = format!("{}={task}", TableTopic::Task.key(row.number));
        offers.push(offer("table-task", labels::task(language, task), &choice));
    }
    offers
}

/// Renders the answered questions of an import, and then the open ones with the flags that answer them.
pub(crate) fn render_questions(table: &TableData, screen: &Screen) -> String {
    let language = screen.language;
    let flag = |question: &TableQuestion, value: &str| {
        format!(
            "--map {}",
            shell_quote(&terminal::line(&format!("{}={value}", question.key)))
        )
    };

    let mut answered = String::new();
    let mut open = String::new();
    for question in &table.questions {
        let (title, explanation) = wording::table::question(language, question);
        let mut options = question.options.iter();
        if let Some(chosen) = options.find(|option| Some(&option.value) == question.answer.as_ref())
        {
            let label = wording::table::option(language, question, chosen);
            let line = format!("{title} → {label} ({})", flag(question, &chosen.value));
            answered += &hanging(screen, "  ", 4, &line, None);
            continue;
        }

        open += &hanging(screen, "  ? ", 4, &title, None);
        open += &hanging(screen, "    ", 4, &explanation, None);
        for option in &question.options {
            let label = wording::table::option(language, question, option);
            let line = format!("{label}: {}", flag(question, &option.value));
            open += &hanging(screen, "      ", 8, &line, None);
        }
    }
    if table.missing().next().is_some() {
        open += &message_line(screen, "table-how-missing", &Args::default());
    }
    answered + &open
}

/// Returns the cells of one row. Only a new entry has its values in the columns.
fn row_cells(row: &TableRow, change: Option<&Change>, screen: &Screen) -> Vec<String> {
    let added = change.filter(|change| change.op == Operation::Add);
    let value = |name: &str| {
        let field = added?.fields.iter().find(|field| field.field == name)?;
        let (_, [_, after]) = difference::labelled("adoption", field, screen.language)?;
        after
    };

    let symbol = change
        .map(|change| operation(change, screen))
        .unwrap_or_default();
    let name = value(COLUMNS[0]).unwrap_or_else(|| terminal::line(row.name.as_untrusted()));
    let mut cells = vec![symbol, row.number.to_string(), name];
    for column in &COLUMNS[1..] {
        cells.push(value(column).unwrap_or_default());
    }
    cells
}

/// Renders how the columns are read, the open questions and the totals.
fn render_table(table: &TableData, has_details: bool, screen: &Screen) -> String {
    let mut text = String::new();
    if has_details {
        text.push('\n');
        text += &render_columns(table, screen);
        let questions = table
            .columns
            .iter()
            .filter_map(|column| column.question.as_ref());
        text += &problems(questions.chain(&table.problems), screen);
        for common in &table.common {
            let rows = screen
                .language
                .text("table-common", &args!["count" => common.rows.len()]);
            text += &problem::line(&common.example, screen);
            text += &hanging(screen, "    ", 4, &rows, None);
        }
        text += &render_questions(table, screen);
        text += &message_line(screen, "table-how", &Args::default());
    }
    text + &render_totals(table, screen)
}

/// Renders how many rows have each outcome, and how many uses have no row.
fn render_totals(table: &TableData, screen: &Screen) -> String {
    let warned = table.rows.iter().filter(|row| {
        let mut common = table.common.iter();
        !row.problems.is_empty() || common.any(|common| common.rows.contains(&row.number))
    });
    let open = table
        .questions
        .iter()
        .filter(|question| question.answer.is_none());
    let counts = [
        ("new", table.count(&[RowOutcome::New])),
        ("changed", table.count(&[RowOutcome::Changed])),
        ("unchanged", table.count(&[RowOutcome::Unchanged])),
        ("confirmed", table.count(&[RowOutcome::Confirmed])),
        ("merged", table.count(&[RowOutcome::Merged])),
        ("withdrawn", table.count(&[RowOutcome::Withdrawn])),
        (
            "left",
            table.count(&[RowOutcome::LeftOut, RowOutcome::Unread]),
        ),
        ("warned", warned.count()),
        ("missing", table.missing().count()),
        ("open", open.count()),
    ];

    let mut parts = Vec::new();
    for (name, count) in counts.into_iter().filter(|(_, count)| *count > 0) {
        let label = screen
            .language
            .text(&format!("table-count-{name}"), &args!["value" => count]);
        parts.push(format!("{count} {label}"));
    }
    let totals = args!["count" => table.rows.len(), "list" => parts.join(", ")];
    message_line(screen, "table-totals", &totals)
}

/// Renders each column of the table with the field that it is read as.
fn render_columns(table: &TableData, screen: &Screen) -> String {
    let language = screen.language;
    let headings = [
        "table-column",
        "table-heading",
        "table-read-as",
        "table-sample",
    ];
    let mut rows = vec![headings.map(|key| language.say(key)).to_vec()];

    for column in &table.columns {
        let field = match (&column.field, &column.question) {
            (Some(field), _) => wording::table::field(language, field),
            (None, Some(_)) => language.say("table-open"),
            (None, None) => language.say("table-unread"),
        };
        rows.push(vec![
            column.name.clone(),
            terminal::line(column.heading.as_untrusted()),
            field,
            terminal::line(column.sample.as_untrusted()),
        ]);
    }
    aligned(rows, screen).concat()
}

/// Lists the files attached to an entry.
fn render_files(change: &Change, screen: &Screen) -> String {
    if change.files.is_empty() {
        return String::new();
    }

    let slug = slug(change);
    let mut text = message_line(
        screen,
        "publish-files",
        &args!["slug" => slug, "count" => change.files.len()],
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
        screen.language.text(
            "publish-files-more",
            &args!["count" => more.len(), "slug" => slug]
        )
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
        let msg_args = args![
            "folder" => terminal::line(folder),
            "count" => *count,
            "size" => size(screen.language, *bytes),
        ];
        text.push_str(&format!(
            "    {}\n",
            screen.language.text("publish-files-folder", &msg_args)
        ));
    }
    text
}

fn operation(change: &Change, screen: &Screen) -> String {
    let (symbol, key) = match change.op {
        Operation::Add => ("+", "publish-add"),
        Operation::Change => ("~", "publish-change"),
        Operation::Withdraw => ("-", "publish-withdraw"),
    };
    if screen.layout() == Layout::Accessible {
        screen.language.say(key)
    } else {
        symbol.to_owned()
    }
}
