//! `new` and `edit`: write an entry in the user's editor, and publish it.
//!
//! The text is in a file in the current folder until it is published, so nothing typed is lost.
//! Without a terminal and without `--yes`, the text is printed instead. With `--yes`, `new` then
//! publishes its flags, and `edit` expects an editor that needs no terminal, such as `sed -i`.

use std::path::{Path, PathBuf};
use std::process::Command;

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::msg;
use kreisnetz_api::{
    AnswerSource, ApiResponse, DraftRequest, DraftText, LatestRequest, ShowRequest, choice,
};
use kreisnetz_authoring::draft_text;
use kreisnetz_entries::draft::Draft;
use kreisnetz_entries::kind::Kind;
use kreisnetz_entries::path::WHOLE_FOLDER;
use kreisnetz_entries::reference::Reference;
use kreisnetz_entries::task;
use kreisnetz_entries::template::Template;
use kreisnetz_home::{SECRET_MODE, write_new};
use kreisnetz_wording::task::answer_title;

use super::publish::Publication;
use super::publish::input::{self, Input};
use crate::connect::node_or_embedded;
use crate::render::problem;
use crate::session::Session;
use crate::signing::{Ask, sign};
use crate::{interrupt, page_url};

/// Shell expression that selects the user's editor.
const EDITOR: &str = "${VISUAL:-${EDITOR:-$(command -v editor || command -v nano || echo vi)}}";

#[derive(clap::Parser, Debug)]
#[command(name = "new", alias = "neu")]
pub(super) struct NewArgs {
    #[arg(
        value_name = "KIND",
        required_unless_present = "answer",
        conflicts_with = "answer"
    )]
    kind: Option<String>,
    #[arg(long, alias = "titel", value_name = "WORDS")]
    title: Option<String>,
    #[arg(long, alias = "aufgabe", value_name = "TASK")]
    task: Option<String>,
    #[arg(long, alias = "antwort-auf", value_name = "REF")]
    answer: Option<String>,
}

#[derive(clap::Parser, Debug)]
#[command(name = "edit", alias = "bearbeiten")]
pub(super) struct EditArgs {
    #[arg(value_name = "SLUG")]
    slug: String,
    #[arg(long)]
    latest: bool,
}

/// What the editor starts with.
#[derive(Clone, Copy, Eq, PartialEq)]
enum Start {
    /// A template. Leaving it unchanged gives up.
    Incomplete,
    /// A template that the flags have filled in.
    Complete,
    /// The text that the node has sent.
    Published,
}

pub(super) async fn new(session: &mut Session<'_>, args: NewArgs) -> Result<u8, Failure> {
    let kind = args.kind.as_deref().unwrap_or("offer");
    let path = Path::new(kind);
    let draft = match input::extension(path).as_str() {
        "yml" | "yaml" => {
            let read = input::read_publiccode(session, path)?;
            for found in &read.problems {
                session
                    .output
                    .note(problem::line(found, session.screen).trim_end());
            }
            read.draft()
        }
        _ => draft_from_template(session, kind, &args).await?,
    };

    if only_prints(session) {
        let response = ApiResponse::new(draft, session.output.now, AnswerSource::Files);
        return print(session, &response, &response.data.text);
    }

    kreisnetz_home::Home::new(session.home()).require_publisher()?;
    // A question needs no more than these two.
    let is_complete = args.title.is_some() && args.task.is_some();
    if has_terminal(session) {
        let start = if is_complete {
            Start::Complete
        } else {
            Start::Incomplete
        };
        write(session, &draft, input::parent(path), start).await
    } else if is_complete {
        publish_unedited(session, draft, path).await
    } else {
        let failure = failure!("error-missing_input-editor");
        match choice::kind("KIND", kind) {
            Ok(Kind::Request) => Err(failure.hint(msg!("hint-missing_input-question"))),
            _ => Err(failure.hint(msg!("hint-missing_input-editor"))),
        }
    }
}

/// Publishes `draft` as it is. `origin` is its kind, or the file that it was converted from.
async fn publish_unedited(
    session: &mut Session<'_>,
    mut draft: DraftText,
    origin: &Path,
) -> Result<u8, Failure> {
    draft.path = origin.display().to_string();
    draft.is_generated = true;

    publish(session, draft, input::parent(origin)).await
}

/// Publishes `draft`, whose files are in `folder`.
async fn publish(
    session: &mut Session<'_>,
    draft: DraftText,
    folder: &Path,
) -> Result<u8, Failure> {
    sign(session, async |session, _| {
        let mut input = Input::new(session);
        input.add_draft(draft, folder)?;
        Publication::prepare(session, input, None)
    })
    .await?;
    Ok(0)
}

/// Returns the template for `kind`, filled in with what the flags provide.
async fn draft_from_template(
    session: &mut Session<'_>,
    kind: &str,
    args: &NewArgs,
) -> Result<DraftText, Failure> {
    let mut template = match choice::kind("KIND", kind)? {
        Kind::Vouch | Kind::Recall | Kind::Release | Kind::County | Kind::Node => {
            return Err(failure!("error-usage-new_kind").hint(msg!("hint-usage-new_kind")));
        }
        kind => Template::new(kind),
    };

    if let Some(question) = &args.answer {
        template = answer(session, template, question).await?;
    }
    if let Some(name) = &args.task {
        let Some(task) = task::by_label(name) else {
            return Err(failure!("error-not_found-task", task = %name));
        };
        template = template.with_item("tasks", task.id());
    }
    if let Some(title) = &args.title {
        template = template.with_text("title", title);
    }

    Ok(DraftText {
        text: template.render(session.output.language.tag()),
        ..DraftText::default()
    })
}

/// Fills in everything but the text of an answer to `question`.
async fn answer(
    session: &mut Session<'_>,
    template: Template,
    question: &str,
) -> Result<Template, Failure> {
    let request = ShowRequest {
        reference: session.reference(question)?,
        ..ShowRequest::default()
    };
    let question = node_or_embedded(session)
        .await?
        .call(&request)
        .await?
        .data
        .entry;
    Ok(template
        .with_text("title", &answer_title(question.title.as_untrusted()))
        .with_item("about", &question.reference)
        .with_text("description", ""))
}

pub(super) async fn edit(session: &mut Session<'_>, args: EditArgs) -> Result<u8, Failure> {
    let slug = page_url::reference(&args.slug)?.unwrap_or(args.slug);
    if args.latest {
        let request = LatestRequest {
            slug,
            ..LatestRequest::default()
        };
        sign(session, async |_, _| {
            Ok((request, Ask(msg!("publish-go-on"))))
        })
        .await?;
        return Ok(0);
    }

    let typed = Some(Reference::split(&slug).slug.to_owned());
    let mut response = node_or_embedded(session)
        .await?
        .call(&DraftRequest { slug })
        .await?;
    // The slug names a file of the caller, so the node must not choose it.
    response.data.slug = typed;
    if only_prints(session) {
        return print(session, &response, &draft_text::with_header(&response.data));
    }
    write(session, &response.data, Path::new("."), Start::Published).await
}

fn print(
    session: &mut Session<'_>,
    response: &ApiResponse<DraftText>,
    text: &str,
) -> Result<u8, Failure> {
    if session.global.json {
        session.print(response, |_, _| String::new())?;
    } else {
        session.output.content(response, text)?;
    }
    Ok(0)
}

fn only_prints(session: &Session<'_>) -> bool {
    !session.global.yes && !has_terminal(session)
}

fn has_terminal(session: &Session<'_>) -> bool {
    session.is_interactive() && session.output.is_terminal
}

/// Lets the user edit `draft` until it is published or she gives up. Its files are in `folder`.
async fn write(
    session: &mut Session<'_>,
    draft: &DraftText,
    folder: &Path,
    start: Start,
) -> Result<u8, Failure> {
    let text = draft_text::with_header(draft);
    let name = input::edited_file_name(draft.slug.as_deref());
    let create = |path: PathBuf| {
        session
            .as_user(&path, || write_new(&path, SECRET_MODE, text.as_bytes()))
            .map(|()| path)
    };
    let path = create(folder.join(&name)).or_else(|_| create(std::env::temp_dir().join(&name)))?;

    let result = attempt(session, &path, folder, &text, start).await;

    let is_edited = !input::read_draft(session, &path).is_ok_and(|saved| saved.text == text);
    if is_edited && (result.is_err() || session.global.dry_run) {
        session.explain(msg!("edit-kept", path));
    } else {
        let _ = session.as_user(&path, || std::fs::remove_file(&path));
    }
    result
}

async fn attempt(
    session: &mut Session<'_>,
    path: &Path,
    folder: &Path,
    original: &str,
    start: Start,
) -> Result<u8, Failure> {
    loop {
        open_editor(session, path)?;
        let draft = input::read_draft(session, path)?;
        if draft.text == original {
            if start == Start::Incomplete {
                return Err(
                    Failure::from(ErrorCode::Declined).hint(msg!("hint-declined-unchanged"))
                );
            }
            session.explain(msg!("edit-text-unchanged"));
        }
        // Even a dry run copies the files.
        if start == Start::Published {
            confirm_files(session, &draft, folder)?;
        }

        match publish(session, draft, folder).await {
            Err(failure)
                if failure.code() == ErrorCode::DraftInvalid
                    && session.is_interactive()
                    && !session.global.yes =>
            {
                session.output.explain_failure(&failure);
                session.confirm_default_yes(msg!("edit-again"))?;
            }
            result => return result,
        }
    }
}

/// Asks before the files that `text` lists in `folder` are copied into the home. The node wrote that
/// list, and could have put a private key on it. `--yes` is no answer, because the user typed it
/// before seeing the list.
fn confirm_files(
    session: &mut Session<'_>,
    text: &DraftText,
    folder: &Path,
) -> Result<(), Failure> {
    let slug = text.slug.as_deref().unwrap_or("new");
    let Ok(draft) = Draft::parse_as(slug, &text.path, &text.text) else {
        // Nothing is copied for a malformed draft.
        return Ok(());
    };
    let mut listed = draft.files();
    if draft_text::is_copy(&text.text) {
        listed.retain(|file| file.path.as_str() != WHOLE_FOLDER);
    }

    let mut found = String::new();
    for folder in [folder, &folder.join(draft.slug().as_str())] {
        for file in &listed {
            let path = folder.join(file.path.as_str());
            if session.as_user(&path, || path.exists()) {
                found += &format!("  {}\n", path.display());
            }
        }
    }
    if found.is_empty() {
        return Ok(());
    }
    if !session.is_interactive() {
        session.show(&found);
        return Err(
            failure!("error-missing_input-edit_files").hint(msg!("hint-missing_input-edit_files"))
        );
    }
    session.confirm_statement(&found, msg!("edit-take-files"))
}

fn open_editor(session: &Session<'_>, path: &Path) -> Result<(), Failure> {
    // The variables may contain arguments, so the shell evaluates them. It never evaluates the path.
    let script = format!(r#"eval "exec {EDITOR} \"\$1\"""#);
    let mut command = Command::new("/bin/sh");
    command
        .args(["-c", &script, "sh"])
        .arg(path)
        .envs(session.loaded.variables());
    match interrupt::while_left_to_child(|| session.as_user(path, || command.status())) {
        Ok(status) if status.success() => Ok(()),
        _ => Err(failure!("error-usage-editor").hint(msg!("hint-usage-editor"))),
    }
}
