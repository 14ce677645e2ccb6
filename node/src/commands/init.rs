//! `init`: creates a county's identity and its node's home.

use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{ErrorCode, Failure};
use kreisnetz_api::i18n::{SuggestedCommand, msg};
use kreisnetz_api::{Admission, moment_of};
use kreisnetz_api::{AnswerSource, ApiResponse, Application, InitData, terminal};
use kreisnetz_api::{PublisherRequest, VouchersRequest, Warning};
use kreisnetz_entries::county::{find_strict, parse_ags};
use kreisnetz_home::config::{Sources, load};
use kreisnetz_home::entropy::Entropy;
use kreisnetz_home::{Home, identity_file};
use kreisnetz_lifecycle::application;
use kreisnetz_lifecycle::founding::Founder;
use kreisnetz_lifecycle::init::{self, InitOutcome, InitRequest, RootKeys};
use kreisnetz_wording::labels;

use super::connect::{self, Connected, Input};
use crate::connect::{open, open_store};
use crate::invocation::{Invocation, block_on};
use crate::output::OutputFormat;
use crate::render::layout::{Fact, command, facts, hanging, marked_line, message_line};
use crate::render::members::digit_rows;
use crate::render::screen::{Mark, Screen};
use crate::secret_screen::SecretScreen;
use crate::session::Session;
use crate::style;

#[derive(clap::Parser, Clone, Debug)]
#[command(name = "init", alias = "einrichten")]
pub(super) struct InitArgs {
    /// Whatever `connect` takes.
    #[arg(value_name = "INVITATION", conflicts_with_all = ["network", "found"])]
    words: Vec<String>,
    #[arg(long, value_name = "X")]
    county: Option<String>,
    #[arg(long, value_name = "NAME", conflicts_with = "county")]
    partner: Option<String>,
    #[arg(long, value_name = "MAIL")]
    contact: Option<String>,
    #[arg(long, value_name = "FILE")]
    sheet: Option<PathBuf>,
    #[arg(long, value_name = "2/3")]
    root_keys: Option<RootKeys>,
    #[arg(long, value_name = "FILE")]
    network: Option<PathBuf>,
    #[arg(long, conflicts_with = "network")]
    found: bool,
    #[arg(long, value_name = "HOST", requires = "found")]
    address: Vec<String>,
    #[arg(long, value_name = "env|none|URL")]
    proxy: Option<String>,
    #[arg(long, conflicts_with = "found")]
    new_identity: bool,
}

impl InitArgs {
    fn invitation(&self) -> Option<String> {
        (!self.words.is_empty()).then(|| self.words.join(" "))
    }

    const fn lacks_county(&self) -> bool {
        self.county.is_none() && self.partner.is_none()
    }

    /// Adds the answers that a home with an identity already has.
    fn completed(&self, session: &Session<'_>) -> Self {
        let mut args = self.clone();
        let home = Home::new(session.home());
        if !home.is_initialised() || home.is_reader() {
            return args;
        }

        let contact = &session.config().node.contact;
        if args.contact.is_none() && !contact.is_empty() {
            args.contact = Some(contact.clone());
        }
        if args.lacks_county()
            && let Ok(identity) = identity_file::read(&home.identity())
        {
            match identity.ags() {
                Some(ags) => args.county = Some(ags.to_string()),
                None => args.partner = Some(identity.name().to_owned()),
            }
        }
        args
    }
}

pub(super) fn main(mut invocation: Invocation<'_, '_>, args: InitArgs) -> Result<u8, Failure> {
    let home = invocation.home();
    // Root asks its questions before the session begins.
    kreisnetz_home::store::require_current_format(&home)?;
    home.chown_to_service_user()?;
    let mut flags = Vec::new();
    if home.is_used_by_root() {
        let loaded = load(invocation.sources())?;
        let screen = style::screen(invocation.process, &invocation.global, &loaded);
        flags = prepare_as_root(&mut invocation.session(&loaded, &screen), &args)?;
    }
    home.become_owner(&flags)?;
    let sources = invocation.sources();
    invocation.with_session(|session| run(session, &args, sources))
}

/// Runs the steps of `init` that may need root. Returns the user's answers as command-line flags.
fn prepare_as_root(session: &mut Session<'_>, args: &InitArgs) -> Result<Vec<String>, Failure> {
    let args = &args.completed(session);
    let (request, host) = build_request(session, args)?;

    let home = Home::new(session.home());
    let sheet_folder = args.sheet.as_deref().and_then(Path::parent);
    if let Some(folder) = sheet_folder.filter(|folder| !folder.as_os_str().is_empty())
        && !session.global.dry_run
        && (home.is_reader() || !home.is_initialised())
    {
        home.create_for_owner(folder)?;
    }
    Ok(answer_flags(args, &request, host))
}

/// Returns a flag for each value that `args` lacks, so that the user is not asked twice.
fn answer_flags(args: &InitArgs, request: &InitRequest, host: Option<String>) -> Vec<String> {
    let mut flags = Vec::new();
    if args.lacks_county() {
        flags.push(format!("--county={}", request.county));
    }
    if args.contact.is_none() {
        flags.push(format!("--contact={}", request.contact));
    }
    if args.address.is_empty()
        && let Some(host) = host
    {
        flags.push(format!("--address={host}"));
    }
    if args.proxy.is_none() {
        flags.push(format!("--proxy={}", request.proxy));
    }
    flags
}

fn run(session: &mut Session<'_>, args: &InitArgs, sources: Sources) -> Result<u8, Failure> {
    let args = &args.completed(session);
    let (mut request, host) = build_request(session, args)?;
    if args.found {
        let hosts: Vec<_> = args.address.iter().cloned().chain(host).collect();
        request.found = Some(Founder::new(&hosts, session.config())?);
    }

    let Some(invitation) = args.invitation() else {
        let outcome = create(session, &request)?;
        if outcome.unchanged {
            session
                .output
                .note(&session.screen.say(msg!("init-unchanged")));
        }
        finish(session, &request, sources, outcome, Vec::new())?;
        return Ok(0);
    };

    // Keys come last, so that nobody copies a sheet for a network that cannot be reached.
    let (connected, mut outcome) = block_on(connect_home(session, &request, &invitation))?;
    let mut warnings = Vec::new();
    match session.output.format {
        OutputFormat::Text => {
            session.print(&connected.response, |_, screen| connected.render(screen))?
        }
        OutputFormat::Json => warnings.clone_from(&connected.response.warnings),
    }
    require_no_member(session, args, &request.county)?;
    if !request.dry_run {
        outcome = create(session, &request)?;
    }
    finish(session, &request, sources, outcome, warnings)?;
    Ok(connected.exit_code())
}

/// Does what `connect` does, through the proxy of `request`. Also returns what `init` would do.
async fn connect_home(
    session: &mut Session<'_>,
    request: &InitRequest,
    invitation: &str,
) -> Result<(Connected, InitOutcome), Failure> {
    let settings = init::with_proxy(session.loaded, request.proxy_setting())?;
    let found = connect::find(&settings, invitation).await?;

    // A request that will be refused must not replace the home's charter first.
    let planned = init::prepare(request, &found.network.charter)?;
    let connected = connect::store(session, &found).await?;

    // The home needs the proxy even if it gets no new keys.
    if let Some(url) = request.proxy_setting() {
        session
            .loaded
            .set("proxy.url", url, false, request.dry_run)?;
    }
    Ok((connected, planned))
}

/// Creates the identity, unless the home has it.
fn create(session: &Session<'_>, request: &InitRequest) -> Result<InitOutcome, Failure> {
    let clock = session.loaded.clock()?;
    let variables = session.loaded.variables();
    let entropy =
        |label: &str| Entropy::from_variables(variables, label).map_err(Failure::internal);
    init::init_with(request, clock, entropy, &mut SecretScreen::new(session))
}

/// Applies for membership if that is needed, and prints the result.
fn finish(
    session: &mut Session<'_>,
    request: &InitRequest,
    sources: Sources,
    mut outcome: InitOutcome,
    warnings: Vec<Warning>,
) -> Result<(), Failure> {
    if !request.dry_run {
        outcome.data.next = Some(next_command(session, request, &outcome));
    }

    let now = moment_of(session.loaded.clock()?.now());
    let mut response = ApiResponse::new(outcome.data, now, AnswerSource::Node);
    response.warnings = warnings;
    if let Some(founder) = &request.found {
        for ip in &founder.private_ips {
            response = response.warn(msg!("warning-founder_private", where = %ip));
        }
    } else if !request.dry_run && response.data.network.trustees > 0 {
        // The identity exists by now and its check digits must be printed, whatever happens here.
        match apply(session, sources, &response.data) {
            Ok(application) => response.data.application = application,
            Err(failure) => {
                let cause = failure.message();
                response = response.warn(msg!("warning-application", where = cause));
            }
        }
    }

    print(session, &response, outcome.unchanged)
}

/// Chooses the one command to run next.
fn next_command(
    session: &Session<'_>,
    request: &InitRequest,
    outcome: &InitOutcome,
) -> SuggestedCommand {
    if outcome.needs_charter {
        SuggestedCommand::new(["charter", "take", "FILE"])
    } else if outcome.unchanged && !lacks_catalog(session) {
        // It names whatever is still missing, such as vouches or a running node.
        SuggestedCommand::new(["status"])
    } else if request.found.is_some() {
        SuggestedCommand::new(["publish", "konzept.pdf", "--starter"])
    } else {
        SuggestedCommand::new(["publish"])
    }
}

/// Whether this county is known to have published nothing yet.
fn lacks_catalog(session: &Session<'_>) -> bool {
    let request = PublisherRequest {
        county: "self".to_owned(),
    };
    let own = block_on(async { open(session).await?.call(&request).await });
    own.is_ok_and(|own| own.data.heads.is_empty())
}

/// Prints the outcome, the e-mail, and last the next command, which the e-mail would scroll away.
fn print(
    session: &mut Session<'_>,
    response: &ApiResponse<InitData>,
    is_unchanged: bool,
) -> Result<(), Failure> {
    let data = &response.data;
    session.print(response, |_, screen| render(data, is_unchanged, screen))?;
    if session.output.format != OutputFormat::Text {
        return Ok(());
    }

    let mut end = String::new();
    if let Some(application) = &data.application
        && !application.members.is_empty()
    {
        session.print_for_others(&format!("\n{}", application.mail))?;
        end.push('\n');
    }
    let screen = session.screen;
    end += &match &data.next {
        Some(next) => command(screen, msg!("init-next", command = next)),
        None => message_line(screen, msg!("nothing-written")),
    };
    session.output.text(&end)
}

/// Applies for membership, unless the county is a member.
fn apply(
    session: &Session<'_>,
    sources: Sources,
    data: &InitData,
) -> Result<Option<Application>, Failure> {
    let vouchers = block_on(async { open(session).await?.call(&VouchersRequest {}).await })?;
    let Some(members) = vouchers.data.members else {
        return Ok(None);
    };
    application::prepare(&load(sources)?, data, members).map(Some)
}

/// Returns the path of the charter file to use: `--network`, or else the system-wide one. The
/// system-wide file is not used by a founder, with an invitation, or in a read-only home.
fn network_file(session: &Session<'_>, args: &InitArgs) -> Option<PathBuf> {
    let is_chosen =
        args.found || args.invitation().is_some() || Home::new(session.home()).is_reader();
    let system = session.loaded.system_charter_file();
    if is_chosen {
        args.network.clone()
    } else {
        args.network.clone().or(system)
    }
}

/// Builds the `init` request, prompting for missing values. When founding a network, also returns
/// the host name that the user entered.
fn build_request(
    session: &mut Session<'_>,
    args: &InitArgs,
) -> Result<(InitRequest, Option<String>), Failure> {
    let home = Home::new(session.home());
    let network = network_file(session, args);
    // Fail before asking any questions.
    if let Some(invitation) = args.invitation() {
        Input::of(&invitation)?;
    } else if !args.found
        && network.is_none()
        && home.charter().try_exists().is_ok_and(|exists| !exists)
    {
        return Err(init::no_network());
    }

    let is_prompting = session.is_interactive() && (args.lacks_county() || args.contact.is_none());
    if is_prompting {
        session.explain(msg!("init-begin"));
        if args.sheet.is_none() {
            session.explain(msg!("init-sheet-option"));
        }
    }

    let county = ask_county(session, args)?;
    // An invitation may lead to other members than those that the home knows now.
    if args.invitation().is_none() {
        require_no_member(session, args, &county)?;
    }
    let contact = ask_contact(session, args)?;
    let host = if is_prompting && args.found && args.address.is_empty() {
        ask_host(session)?
    } else {
        None
    };
    // The proxy has a default, so only prompt for it along with other values.
    let proxy = match &args.proxy {
        None if is_prompting => ask_proxy(session)?,
        proxy => proxy.clone(),
    };

    if is_prompting && session.needs_confirmation() {
        confirm(session, &county)?;
    }

    let request = InitRequest {
        home: session.home().into(),
        county,
        partner: args.partner.clone(),
        root_keys: args.root_keys.unwrap_or_default(),
        contact,
        sheet: args.sheet.clone(),
        language: session.screen.language,
        network,
        found: None,
        proxy: proxy.unwrap_or_else(|| "env".to_owned()),
        dry_run: session.global.dry_run,
    };
    Ok((request, host))
}

/// Returns the county from its flag or a prompt. Empty for a partner.
fn ask_county(session: &mut Session<'_>, args: &InitArgs) -> Result<String, Failure> {
    if args.partner.is_some() {
        return Ok(String::new());
    }
    let check = |answer: &str| init::find_county(answer).map(drop);
    session
        .flag_or_prompt(args.county.clone(), "--county", msg!("init-county"), check)
        .map_err(|failure| with_example(failure, args))
}

/// Returns the mailbox from its flag or a prompt.
fn ask_contact(session: &mut Session<'_>, args: &InitArgs) -> Result<String, Failure> {
    let check = |answer: &str| init::check_contact(&answer.to_lowercase());
    let contact = session
        .flag_or_prompt(
            args.contact.clone(),
            "--contact",
            msg!("init-contact"),
            check,
        )
        .map_err(|failure| with_example(failure, args))?;
    // Mailboxes are stored in lowercase.
    Ok(contact.trim().to_lowercase())
}

/// Prompts for the founder's host name, which is optional.
fn ask_host(session: &mut Session<'_>) -> Result<Option<String>, Failure> {
    let loaded = session.loaded;
    let check = |host: &str| match host {
        "" => Ok(()),
        _ => Founder::new(&[host.to_owned()], &loaded.config).map(drop),
    };
    let host = session.prompt_checked(msg!("found-address"), check)?;
    Ok((!host.is_empty()).then_some(host))
}

fn ask_proxy(session: &mut Session<'_>) -> Result<Option<String>, Failure> {
    let url = session.prompt_checked(msg!("init-proxy"), init::check_proxy)?;
    Ok((!url.is_empty()).then_some(url))
}

/// Shows which county was understood, and asks whether to go on.
fn confirm(session: &mut Session<'_>, county: &str) -> Result<(), Failure> {
    if let Ok(county) = find_strict(county) {
        let summary =
            msg!("init-for", name = county.full_name(), land = county.land(), ags = %county.ags());
        session.explain(summary);
    }
    session.confirm_default_yes(msg!("init-plan"))
}

/// Adds a complete command line as a hint if `failure` is about a missing flag.
fn with_example(failure: Failure, args: &InitArgs) -> Failure {
    let start = if args.found {
        "init --found"
    } else if args.invitation().is_some() {
        "init …"
    } else {
        "init"
    };
    match failure.code() {
        ErrorCode::MissingInput => failure.hint(msg!("hint-missing_input-init", start)),
        _ => failure,
    }
}

/// Fails if a reader's catalogs show `county` as a member. Its IT then probably wants `recover`.
fn require_no_member(session: &Session<'_>, args: &InitArgs, county: &str) -> Result<(), Failure> {
    if args.new_identity || !Home::new(session.home()).is_reader() {
        return Ok(());
    }
    let Some(ags) = parse_ags(county).or_else(|| Some(find_strict(county).ok()?.ags())) else {
        return Ok(());
    };
    let request = PublisherRequest {
        county: ags.to_string(),
    };
    // Whatever keeps the store from answering stops `init` later.
    let found = open_store(session.loaded).and_then(|store| store.query(&request));
    match found.map(|response| response.data.publisher) {
        Ok(known) if matches!(known.admission, Admission::Founding | Admission::Admitted) => {
            Err(Failure::new(
                ErrorCode::AlreadyInitialised,
                msg!("error-already_initialised-member", name = %known.name.as_untrusted()),
            )
            .hint(msg!("hint-already_initialised-member")))
        }
        _ => Ok(()),
    }
}

/// Renders the identity, and whom to ask for a vouch.
fn render(data: &InitData, is_unchanged: bool, screen: &Screen) -> String {
    // A dry run generates no keys, and therefore no check digits.
    if data.check_digits.is_empty() {
        return render_plan(data, screen);
    }

    let network = &data.network;
    let publisher = labels::publisher(&data.publisher);
    let message = if is_unchanged {
        msg!("init-keys-kept", publisher, network = network.name)
    } else {
        msg!("init-keys", publisher, network = network.name)
    };
    let mut out = marked_line(screen, Mark::Success, message);
    out.push_str(&digit_rows(
        &data.check_digits,
        &network.check_digits,
        screen,
    ));
    if network.trustees == 0 {
        out.push_str(&marked_line(screen, Mark::Warning, msg!("init-unfounded")));
    }
    if data.application.is_some() {
        let message = screen.say(msg!("init-not-admitted"));
        out.push_str(&hanging(
            screen,
            &screen.mark(Mark::Warning),
            2,
            &message,
            Some(&screen.command(&SuggestedCommand::new(["help", "admission"]))),
        ));
    }

    out.push_str(&facts(screen, &path_facts(data, screen)));
    if !data.sheets.is_empty() {
        out.push_str(&marked_line(screen, Mark::Warning, msg!("init-print")));
    }

    out.push_str(&hanging(
        screen,
        "",
        0,
        &screen.say(msg!("init-signs")),
        Some(&screen.command(&SuggestedCommand::new(["help", "reachability"]))),
    ));
    if let Some(application) = &data.application {
        out.push_str(&render_application(application, screen));
    }
    out
}

/// Renders instructions for applying for membership.
fn render_application(application: &Application, screen: &Screen) -> String {
    let members = &application.members;
    let mut text = "\n".to_owned();
    text += &message_line(screen, msg!("join-ask", count = members.len()));
    if members.is_empty() {
        return text;
    }

    for member in members {
        let mailbox = member
            .email
            .as_ref()
            .map(|email| terminal::line(email.as_untrusted()));
        let mailbox = mailbox.unwrap_or_else(|| screen.say(msg!("join-no-mailbox")));
        let state = screen.say(if member.notified {
            msg!("join-notified")
        } else {
            msg!("join-not-notified")
        });
        let line = format!("{} ({}) · {mailbox} · {state}", member.name, member.land);
        text += &hanging(screen, "  ", 4, &line, None);
    }
    text += &hanging(
        screen,
        "",
        0,
        &screen.say(msg!("join-call")),
        Some(&screen.command(&SuggestedCommand::new(["trust", "self"]))),
    );
    text + &message_line(screen, msg!("join-send", file = application.file))
}

fn render_plan(data: &InitData, screen: &Screen) -> String {
    let mut text = message_line(
        screen,
        msg!("init-would", publisher = labels::publisher(&data.publisher)),
    );
    text.push_str(&render_charter(data, screen));
    for path in data.files.iter().map(|file| &file.path).chain(&data.sheets) {
        text.push_str(&format!("  + {}\n", terminal::line(path)));
    }
    text
}

fn path_facts(data: &InitData, screen: &Screen) -> Vec<Fact> {
    let mut rows = vec![Fact::new(screen, msg!("init-home"), &data.home)];
    for sheet in &data.sheets {
        rows.push(Fact::new(screen, msg!("init-sheet"), sheet));
    }
    rows
}

fn render_charter(data: &InitData, screen: &Screen) -> String {
    let network = &data.network;
    if network.check_digits.is_empty() {
        return String::new();
    }
    if network.trustees == 0 {
        return marked_line(screen, Mark::Warning, msg!("init-unfounded"));
    }
    let done = msg!(
        "init-network",
        name = network.name,
        digits = network.check_digits
    );
    marked_line(screen, Mark::Success, done)
}
