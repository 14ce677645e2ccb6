//! `draft edit`: opens a draft in the user's editor.

use std::path::PathBuf;
use std::process::Command;

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_authoring::drafts;

use crate::interrupt;
use crate::session::Session;

/// Shell expression that selects the user's editor.
const EDITOR: &str = "${VISUAL:-${EDITOR:-$(command -v editor || command -v nano || echo vi)}}";

/// Opens a draft in the user's editor. Returns the draft's path once the editor exits.
pub(super) fn run(session: &mut Session<'_>, name: &str) -> Result<PathBuf, Failure> {
    session.global.reject_dry_run("draft edit")?;
    let slug = name.trim_end_matches(".toml");
    let listed = drafts::list(&session.drafts()?)?.data.items;
    let draft = (listed.iter().find(|draft| draft.slug == slug)).ok_or_else(|| {
        Failure::new(ErrorCode::NotFound)
            .detail("edit")
            .with("name", name)
    })?;
    let path = session.home().join(&draft.path);
    let failure = Failure::new(ErrorCode::Usage)
        .hint("editor")
        .with("path", path.display());
    if session.terminal.is_none() || !session.output.is_terminal {
        return Err(failure.detail("editor_terminal"));
    }
    interrupt::leave_to_child();
    // The variables may contain arguments, so the shell evaluates them. It never evaluates the path.
    let script = format!(r#"eval "exec {EDITOR} \"\$1\"""#);
    let status = Command::new("/bin/sh")
        .args(["-c", &script, "sh"])
        .arg(&path)
        .status();
    if !status.is_ok_and(|status| status.success()) {
        return Err(failure.detail("editor"));
    }
    Ok(path)
}
