//! Output of `publish` and `withdraw`.

use std::collections::{BTreeMap, BTreeSet};

use kreisnetz_api::i18n::{Args, args, size};
use kreisnetz_api::{Answer, Change, Foreign, Operation, ProblemLevel, PublishData, terminal};
use unicode_width::UnicodeWidthStr;

use super::layout::{command, hanging, marked, padded, said, undo};
use super::screen::{Layout, Mark, Screen};
use super::{labels, problem};

/// Maximum number of files listed per asset in a plan. The rest are only counted.
const FILES_SHOWN_MAX: usize = 20;
/// Unlisted files are grouped by folder, using this many leading path components.
const FOLDER_PARTS: usize = 2;

/// Renders the changes and draft problems, followed by the undo command or, for a dry run, the
/// command that applies them.
#[must_use]
pub fn text(answer: &Answer<PublishData>, screen: &Screen) -> String {
    let data = &answer.data;
    let mut text = plan(data, screen);
    if data.changes.is_empty() {
        return text;
    }
    if data.dry_run {
        return text + &how(data, screen);
    }
    if data.held_by.is_empty() {
        text.push_str(&marked(
            screen,
            Mark::Warning,
            "publish-not-held",
            &Args::default(),
        ));
    } else {
        let names: Vec<String> = data
            .held_by
            .iter()
            .map(|publisher| terminal::line(&publisher.slug))
            .collect();
        let held = args!["count" => names.len(), "names" => names.join(", ")];
        text.push_str(&marked(screen, Mark::Good, "publish-held", &held));
    }
    for change in &data.changes {
        let slug = change.reference.rsplit('/').next().unwrap_or_default();
        if let Some(count) = change.files_held_by {
            let language = screen.language;
            let held = language.text(
                "publish-files-held",
                &args!["count" => count, "slug" => slug],
            );
            let more = language.text("show-command", &args!["ref" => &change.reference]);
            text.push_str(&hanging(screen, "", 0, &held, Some(&more)));
        }
    }
    text + &undo(screen, data.undo.as_deref())
}

/// Renders a warning about the limits of erasure, shown before the confirmation prompt.
#[must_use]
pub fn erasure_limits(screen: &Screen) -> String {
    let key = "warning-erasure_limits";
    marked(screen, Mark::Warning, key, &Args::default())
}

/// Renders the statement made by `publish --confirm`. Empty for any other publication.
#[must_use]
pub fn confirmation(is_confirmation: bool, screen: &Screen) -> String {
    if is_confirmation {
        said(screen, "publish-confirms", &Args::default())
    } else {
        String::new()
    }
}

/// Renders a dry run of `withdraw --source`, with the command that applies it.
#[must_use]
pub fn mirror_end_plan(data: &PublishData, source: &str, screen: &Screen) -> String {
    let target = format!("--source {}", crate::shell::shell_word(source));
    let arguments = args!["slug" => target, "before" => expected(data)];
    plan(data, screen) + &command(screen, "publish-how-withdraw", &arguments)
}

/// Renders the applied or planned changes, and any draft problems.
#[must_use]
pub fn plan(data: &PublishData, screen: &Screen) -> String {
    let told = args![
        "name" => &data.publisher.name,
        "before" => data.seq_before.to_string(),
        "after" => data.seq_after.to_string(),
    ];
    let mut problems: String = data
        .problems
        .iter()
        .map(|fault| problem::line(fault, screen))
        .collect();
    let faulty: BTreeSet<&str> = data
        .problems
        .iter()
        .filter(|fault| fault.level == ProblemLevel::Error)
        .map(|fault| fault.file.as_str())
        .collect();
    if !faulty.is_empty() {
        problems.push_str(&marked(
            screen,
            Mark::Error,
            "publish-left-out",
            &args!["count" => faulty.len()],
        ));
    }
    if data.changes.is_empty() {
        let key = if data.seq_before == 0 {
            "publish-nothing-ever"
        } else {
            "publish-nothing"
        };
        return said(screen, key, &told) + &problems;
    }
    let key = match (data.dry_run, data.seq_before) {
        (true, 0) => "publish-would-first",
        (true, _) => "publish-would",
        (false, 0) => "publish-done-first",
        (false, _) => "publish-done",
    };
    let heading = if data.dry_run {
        said(screen, key, &told)
    } else {
        marked(screen, Mark::Good, key, &told)
    };
    let files: String = if data.dry_run {
        data.changes
            .iter()
            .map(|change| files(change, screen))
            .collect()
    } else {
        String::new()
    };
    format!(
        "{heading}{}{files}{problems}{}",
        changes(&data.changes, screen),
        super::admission::lapsing(&data.lapsing, screen)
    )
}

/// Lists the files attached to an entry.
fn files(change: &Change, screen: &Screen) -> String {
    if change.files.is_empty() {
        return String::new();
    }
    let slug = change.reference.rsplit('/').next().unwrap_or_default();
    let mut text = said(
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
    // Summarise by folder, so that thousands of generated files cannot hide the others.
    let mut folders: BTreeMap<String, (u64, u64)> = BTreeMap::new();
    for file in more {
        let parts: Vec<&str> = file.path.split('/').collect();
        let folder = parts[..parts.len().saturating_sub(1).min(FOLDER_PARTS)].join("/");
        let (count, bytes) = folders.entry(format!("{folder}/")).or_default();
        (*count, *bytes) = (*count + 1, *bytes + file.size_bytes);
    }
    for (folder, (count, bytes)) in folders.iter().take(FILES_SHOWN_MAX) {
        let told = args!["folder" => terminal::line(folder), "count" => *count, "size" => size(screen.language, *bytes)];
        text.push_str(&format!(
            "    {}\n",
            screen.language.text("publish-files-folder", &told)
        ));
    }
    text
}

fn changes(changes: &[Change], screen: &Screen) -> String {
    let rows: Vec<[String; 3]> = changes.iter().map(|change| row(change, screen)).collect();
    let width = |index: usize| {
        rows.iter()
            .map(|row| row[index].width())
            .max()
            .unwrap_or_default()
    };
    let widths = [width(0), width(1), width(2)];
    let lines = changes.iter().zip(&rows).map(|(change, row)| {
        let bytes = if change.op == Operation::Withdraw {
            String::new()
        } else {
            size(screen.language, change.bytes)
        };
        match screen.form() {
            Layout::Accessible => format!(
                "{}: {}, {} {} {bytes}",
                operation(change, screen),
                row[0],
                row[1],
                row[2]
            )
            .trim_end()
            .to_owned(),
            Layout::Terminal | Layout::Pipe => {
                let cells = [0, 1, 2].map(|index| padded(&row[index], widths[index]));
                format!(
                    "  {} {}  {bytes}",
                    operation(change, screen),
                    cells.join("  ")
                )
                .trim_end()
                .to_owned()
            }
        }
    });
    lines.map(|line| line + "\n").collect()
}

/// Returns the value of `--expect` for a plan.
fn expected(data: &PublishData) -> String {
    let (epoch, seq) = (data.epoch, data.seq_before);
    kreisnetz_api::Expected::Position { epoch, seq }.to_string()
}

fn row(change: &Change, screen: &Screen) -> [String; 3] {
    let slug = change.reference.rsplit('/').next().unwrap_or_default();
    let plain = |version: &Foreign| terminal::line(version.as_untrusted());
    let version = match (&change.version_before, &change.version_after) {
        (Some(before), Some(after)) if before != after => screen.language.text(
            "version-change",
            &args!["before" => before, "after" => after],
        ),
        (_, Some(version)) | (Some(version), None) => plain(version),
        (None, None) => String::new(),
    };
    [
        terminal::line(slug),
        labels::kind(screen.language, &change.kind),
        version,
    ]
}

fn operation(change: &Change, screen: &Screen) -> String {
    let (sign, key) = match change.op {
        Operation::Add => ("+", "publish-add"),
        Operation::Change => ("~", "publish-change"),
        Operation::Withdraw => ("-", "publish-withdraw"),
    };
    if screen.form() == Layout::Accessible {
        screen.language.say(key)
    } else {
        sign.to_owned()
    }
}

fn how(data: &PublishData, screen: &Screen) -> String {
    let before = expected(data);
    match data.changes.as_slice() {
        [change] if change.op == Operation::Withdraw => {
            let slug = change.reference.rsplit('/').next().unwrap_or_default();
            command(
                screen,
                "publish-how-withdraw",
                &args!["slug" => slug, "before" => before],
            )
        }
        changes => {
            // List the slugs explicitly, so that no other draft is published by accident.
            let slugs = changes
                .iter()
                .filter_map(|change| change.reference.rsplit('/').next());
            let slugs: String = slugs.map(|slug| format!("{slug} ")).collect();
            command(
                screen,
                "publish-how",
                &args!["slugs" => slugs, "before" => before],
            )
        }
    }
}
