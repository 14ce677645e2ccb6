//! Output of `backup`.

use kreisnetz_api::i18n::{Args, args, day_of, size};
use kreisnetz_api::{Answer, BackupData, BackupListData, terminal};

use super::layout::{Fact, facts, marked, next, said};
use super::screen::{Mark, Screen};

/// Renders a new backup, what it excludes, and any old backups that were deleted.
#[must_use]
pub fn created(answer: &Answer<BackupData>, screen: &Screen) -> String {
    let data = &answer.data;
    if data.dry_run {
        return said(screen, "backup-would", &args!["file" => &data.file])
            + &said(screen, "nothing-written", &Args::default());
    }
    let mut text = marked(
        screen,
        Mark::Good,
        "backup-done",
        &message_args(data, screen),
    );
    text.push_str(&said(screen, "backup-without", &Args::default()));
    if !data.signed {
        text.push_str(&marked(
            screen,
            Mark::Warning,
            "backup-unsigned",
            &Args::default(),
        ));
    }
    if !data.outside.is_empty() {
        text.push_str(&marked(
            screen,
            Mark::Warning,
            "backup-outside",
            &args!["paths" => data.outside.join(", ")],
        ));
    }
    for file in &data.removed {
        text.push_str(&said(
            screen,
            "backup-removed",
            &args!["file" => terminal::line(file)],
        ));
    }
    text + &next(screen, "backup-next", &args!["file" => &data.file])
}

/// Renders a verified backup's contents and its owner's check digits.
#[must_use]
pub fn verified(answer: &Answer<BackupData>, screen: &Screen) -> String {
    let digits = Fact::new(screen, "backup-digits", &answer.data.check_digits);
    marked(
        screen,
        Mark::Good,
        "backup-holds",
        &message_args(&answer.data, screen),
    ) + &marked(screen, Mark::Good, "backup-rehearsed", &Args::default())
        + &facts(screen, &[digits])
}

/// Renders a restored backup, the location of the replaced data, and the steps required before the
/// node can sign.
#[must_use]
pub fn restored(answer: &Answer<BackupData>, screen: &Screen) -> String {
    let mut args = message_args(&answer.data, screen);
    args.set("home", answer.data.home.as_deref().unwrap_or_default());
    let text = came_back(&answer.data, screen, &args);
    if answer.data.signed {
        text
    } else {
        text + &marked(
            screen,
            Mark::Warning,
            "backup-unsigned-restored",
            &Args::default(),
        )
    }
}

fn came_back(data: &BackupData, screen: &Screen, args: &Args) -> String {
    if data.dry_run {
        return said(screen, "backup-would-restore", args)
            + &said(screen, "nothing-written", &Args::default());
    }
    let mut text = marked(screen, Mark::Good, "backup-restored", args);
    let mut more = Vec::new();
    if !data.check_digits.is_empty() {
        more.push(Fact::new(screen, "backup-digits", &data.check_digits));
    }
    if let Some(replaced) = &data.replaced {
        more.push(Fact::new(screen, "backup-replaced", replaced));
    }
    text.push_str(&facts(screen, &more));
    text + &next(screen, "backup-restored-next", &Args::default())
}

/// Renders one line per backup, newest first.
#[must_use]
pub fn list(answer: &Answer<BackupListData>, screen: &Screen) -> String {
    if answer.data.items.is_empty() {
        return said(screen, "backup-none", &Args::default());
    }
    let lines = answer.data.items.iter().map(|note| {
        let bytes = if screen.is_terminal {
            size(screen.language, note.bytes)
        } else {
            note.bytes.to_string()
        };
        format!("{}\t{bytes}\n", terminal::line(&note.file))
    });
    lines.collect()
}

fn message_args(data: &BackupData, screen: &Screen) -> Args {
    let day = data
        .created
        .map(|created| day_of(screen.language, created))
        .unwrap_or_default();
    args![
        "file" => &data.file,
        "size" => size(screen.language, data.bytes),
        "county" => &data.slug,
        "day" => day,
        "seq" => data.seq.to_string(),
        "entries" => data.entries,
        "members" => data.members,
    ]
}
