//! `init`: creates a county's identity and its node's home, and signs its profile.

mod service;

use std::path::{Path, PathBuf};

use kreisnetz_api::failure::{ErrorCode, Failure, failure};
use kreisnetz_api::i18n::{SuggestedCommand, msg};
use kreisnetz_api::{Admission, moment_of};
use kreisnetz_api::{AnswerSource, ApiResponse, Application, InitData, terminal};
use kreisnetz_api::{
    InvitationRequest, PublishRequest, PublisherRequest, VouchersRequest, Warning,
};
use kreisnetz_entries::county::{find_strict, parse_ags};
use kreisnetz_home::entropy::Entropy;
use kreisnetz_home::{Home, identity_file};
use kreisnetz_lifecycle::application;
use kreisnetz_lifecycle::founding::Founder;
use kreisnetz_lifecycle::init::{self, InitOutcome, InitRequest, Replacement, RootKeys};
use kreisnetz_wording::labels;

use super::connect::{self, Connected, Input};
use crate::connect::{Node, open, open_store};
use crate::invocation::{Invocation, block_on};
use crate::output::OutputFormat;
use crate::render::layout::{Fact, command, facts, hanging, marked_line, message_line};
use crate::render::members::digit_rows;
use crate::render::screen::{Mark, Screen};
use crate::secret_screen::SecretScreen;
use crate::session::Session;
use crate::signing::{Ask, preview_and_sign};

/// Where the package has its configuration for nginx.
const NGINX_EXAMPLE: &str = "/usr/share/kreisnetz/nginx.conf";

const RELAY: &str = "mail.relay";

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
    #[arg(long, value_name = "HOST:PORT|none")]
    mail_relay: Option<String>,
    #[arg(long, conflicts_with = "found")]
    new_identity: bool,
    #[arg(long, value_name = "OLD_ID", requires = "new_identity")]
    replace: Option<String>,
}

impl InitArgs {
    fn invitation(&self) -> Option<String> {
        (!self.words.is_empty()).then(|| self.words.join(" "))
    }

    const fn lacks_county(&self) -> bool {
        self.county.is_none() && self.partner.is_none()
    }

    /// Whether `init` has to ask questions. Only then does it also ask for values that have a default.
    const fn is_prompting(&self, session: &Session<'_>) -> bool {
        session.is_interactive() && (self.lacks_county() || self.contact.is_none())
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

/// What the first half of `init` has left for the second.
struct Created {
    request: InitRequest,
    outcome: InitOutcome,
    warnings: Vec<Warning>,
    exit_code: u8,
}

pub(super) fn main(mut invocation: Invocation<'_, '_>, args: InitArgs) -> Result<u8, Failure> {
    let home = invocation.home();
    home.chown_to_service_user()?;
    if home.is_used_by_root()
        && let Some(unit) = home.service_unit()
    {
        // The node reads its charter and its addresses when it starts.
        let changes_home = args.invitation().is_some() || args.replace.is_some();
        let needs_stop = changes_home && !invocation.global.dry_run;
        return service::supervise(&home, &unit, needs_stop);
    }
    invocation.drop_root_for_user()?;

    let mut created = None;
    let exit_code = invocation.with_session(|session| {
        created = Some(set_up(session, &args)?);
        Ok(0)
    })?;
    match created {
        // A new session has the settings that were just written.
        Some(created) => invocation.with_session(|session| finish(session, created)),
        None => Ok(exit_code),
    }
}

/// Asks the questions, connects if there is an invitation, and creates the identity.
fn set_up(session: &mut Session<'_>, args: &InitArgs) -> Result<Created, Failure> {
    let home = Home::new(session.home());
    let is_replaced =
        args.new_identity && Replacement::of(&home, args.replace.as_deref())? == Replacement::Due;
    if !is_replaced {
        require_keys(&home)?;
    }
    let args = &args.completed(session);
    let request = build_request(session, args)?;
    let relay = ask_relay(session, args)?;
    if is_replaced {
        return replace(session, args, request, relay.as_deref());
    }

    let Some(invitation) = args.invitation() else {
        return Ok(Created {
            outcome: create(session, &request, relay.as_deref())?,
            request,
            warnings: Vec::new(),
            exit_code: 0,
        });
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
        outcome = create(session, &request, relay.as_deref())?;
    }
    Ok(Created {
        request,
        outcome,
        warnings,
        exit_code: connected.exit_code(),
    })
}

/// Gives the home a new identity in place of its own.
fn replace(
    session: &mut Session<'_>,
    args: &InitArgs,
    request: InitRequest,
    relay: Option<&str>,
) -> Result<Created, Failure> {
    let home = Home::new(session.home());
    let mut warnings = Vec::new();
    // The service would go on reading the old key.
    if home.uses_credential() {
        let key = home.signing_key().display().to_string();
        warnings.push(Warning::new(msg!("warning-renew_credential", where = key)));
    }

    let clock = session.loaded.clock()?;
    let outcome = init::replace_identity(&request, clock, &mut SecretScreen::new(session))?;
    for (key, value) in [(RELAY, relay), ("proxy.url", request.proxy_setting())] {
        if let Some(value) = value {
            session.loaded.set(key, value, false, request.dry_run)?;
        }
    }

    // The home knows its network, so an invitation only adds addresses.
    if let Some(invitation) = args.invitation()
        && !request.dry_run
        && let Err(failure) = block_on(connect_home(session, &request, &invitation))
    {
        let message = msg!("warning-invitation_unused", where = failure.message());
        warnings.push(Warning::new(message));
    }
    Ok(Created {
        request,
        outcome,
        warnings,
        exit_code: 0,
    })
}

/// Fails if `home` has an identity without its keys. Only `recover` can replace them.
fn require_keys(home: &Home) -> Result<(), Failure> {
    match home.missing_key() {
        Some(path) if home.is_initialised() && !home.is_reader() => {
            Err(failure!("error-key_missing-path", path))
        }
        _ => Ok(()),
    }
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

/// Creates the identity, unless the home has it, and stores the mail `relay`.
fn create(
    session: &Session<'_>,
    request: &InitRequest,
    relay: Option<&str>,
) -> Result<InitOutcome, Failure> {
    let clock = session.loaded.clock()?;
    let variables = session.loaded.variables();
    let entropy =
        |label: &str| Entropy::from_variables(variables, label).map_err(Failure::internal);
    let outcome = init::init_with(request, clock, entropy, &mut SecretScreen::new(session))?;
    if let Some(relay) = relay {
        session.loaded.set(RELAY, relay, false, request.dry_run)?;
    }
    Ok(outcome)
}

/// The state of the county's first catalog at the end of `init`.
#[derive(Clone, Copy, Eq, PartialEq)]
enum Profile {
    Unsigned,
    SignedNow,
    SignedBefore,
}

/// Signs the profile, invites or applies for membership, and prints the result.
fn finish(session: &mut Session<'_>, created: Created) -> Result<u8, Failure> {
    let Created {
        request,
        outcome,
        warnings,
        mut exit_code,
    } = created;
    let now = moment_of(session.loaded.clock()?.now());
    let mut response = ApiResponse::new(outcome.data, now, AnswerSource::Node);
    response.warnings = warnings;
    if let Some(founder) = &request.found {
        for ip in &founder.private_ips {
            response = response.warn(msg!("warning-founder_private", where = %ip));
        }
    }
    if request.dry_run {
        session.print(&response, |response, screen| {
            render_plan(&response.data, screen) + &message_line(screen, msg!("nothing-written"))
        })?;
        return Ok(exit_code);
    }

    let is_founder = request.found.is_some();
    // The identity exists by now, and its check digits must be printed whatever else fails.
    let mut profile = Profile::Unsigned;
    if !outcome.needs_charter {
        match sign_profile(session, is_founder) {
            Ok(state) => profile = state,
            Err(failure) if failure.code() == ErrorCode::Declined => {}
            Err(failure) => {
                if failure.code() == ErrorCode::DiskFull {
                    exit_code = ErrorCode::Partial.exit();
                }
                response =
                    response.warn(msg!("warning-profile_unsigned", where = failure.message()))
            }
        }
    }
    let is_network_founded = response.data.network.trustees > 0;
    if is_founder {
        let invited = block_on(async { open(session).await?.call(&InvitationRequest {}).await });
        response.data.invitation = invited.ok().map(|invited| invited.data.invitation);
    } else if is_network_founded {
        match apply(session, &response.data) {
            Ok(application) => response.data.application = application,
            Err(failure) => {
                response = response.warn(msg!("warning-application", where = failure.message()))
            }
        }
    }

    let home = Home::new(session.home());
    // The parent process starts the service when this one exits with `service::START`.
    let starts_service =
        profile == Profile::SignedNow && exit_code == 0 && service::is_supervised(&home);
    let needs_start =
        !starts_service && (home.expects_service() || response.data.invitation.is_some());
    let next = if outcome.needs_charter {
        SuggestedCommand::new(["charter", "take", "FILE"])
    } else {
        match profile {
            Profile::Unsigned => repetition(session, &request),
            Profile::SignedNow if needs_start => home.start_command(),
            Profile::SignedNow if is_founder => SuggestedCommand::new(["publish", "konzept.pdf"]),
            // It names whatever is still missing, such as vouches or a running node.
            Profile::SignedNow | Profile::SignedBefore => SuggestedCommand::new(["status"]),
        }
    };
    response.data.next = Some(next.clone());

    session.print(&response, |response, screen| {
        render(&response.data, outcome.unchanged, profile, screen)
    })?;
    if session.output.format == OutputFormat::Text {
        print_for_others(session, &response.data, request.found.as_ref())?;
        let mut end = "\n".to_owned();
        if starts_service {
            end += &message_line(session.screen, msg!("init-starts"));
        }
        // The e-mail would scroll the next command away.
        end += &command(session.screen, msg!("init-next", command = next));
        if !outcome.unchanged {
            end += &sheet_advice(&response.data, session.screen);
        }
        session.output.text(&end)?;
    }
    Ok(if starts_service {
        service::START
    } else {
        exit_code
    })
}

fn sheet_advice(data: &InitData, screen: &Screen) -> String {
    let advice = if data.sheets.is_empty() {
        msg!("init-safe")
    } else {
        msg!(
            "init-print",
            files = terminal::line(&data.sheets.join(", "))
        )
    };
    marked_line(screen, Mark::Warning, advice)
}

/// Returns the command that resumes an `init` whose profile was not signed.
fn repetition(session: &Session<'_>, request: &InitRequest) -> SuggestedCommand {
    let mut words = vec!["init"];
    // Only a founder is offered the starter content.
    if request.found.is_some() {
        words.push("--found");
    }
    if !session.is_interactive() {
        words.push("--yes");
    }
    SuggestedCommand::new(words)
}

/// Previews and signs the first catalog, which has the county's profile. A founder is also offered the
/// starter content, because a new network is empty. A script has to consent with `--yes`.
fn sign_profile(session: &mut Session<'_>, is_founder: bool) -> Result<Profile, Failure> {
    if !lacks_catalog(session) {
        return Ok(Profile::SignedBefore);
    }
    if session.needs_confirmation() && !session.is_interactive() {
        return Ok(Profile::Unsigned);
    }

    let mut request = PublishRequest::default();
    if is_founder && session.needs_confirmation() {
        request.starter = session.ask(Some(true), msg!("init-starter"))?;
    }
    let prepare = async |_: &mut Session<'_>, _: &Node| Ok((request, Ask(msg!("publish-go-on"))));
    let (signed, ..) = block_on(preview_and_sign(session, prepare))?;

    // The sync before the preview may have brought a catalog that another machine has signed.
    Ok(if signed.data.seq_before == 0 {
        Profile::SignedNow
    } else {
        Profile::SignedBefore
    })
}

/// Whether this county is known to have published nothing yet.
fn lacks_catalog(session: &Session<'_>) -> bool {
    let request = PublisherRequest {
        county: "self".to_owned(),
    };
    let own = block_on(async { open(session).await?.call(&request).await });
    own.is_ok_and(|own| own.data.heads.is_empty())
}

/// Prints what the user passes on: a newcomer's e-mail, or a founder's invitation and what its web
/// server needs. These lines are never wrapped.
fn print_for_others(
    session: &mut Session<'_>,
    data: &InitData,
    founder: Option<&Founder>,
) -> Result<(), Failure> {
    if let Some(application) = &data.application
        && !application.members.is_empty()
    {
        session.print_for_others(&format!("\n{}", application.mail))?;
    }

    let screen = session.screen;
    if let Some(invitation) = &data.invitation {
        let heading = message_line(screen, msg!("init-invitation"));
        session.print_for_others(&format!("\n{heading}{invitation}"))?;
    }
    let ports = founder.map(Founder::ports).unwrap_or_default();
    if !ports.is_empty() {
        let names: Vec<_> = ports.iter().map(|port| format!("tcp/{port}")).collect();
        let line = message_line(screen, msg!("init-ports", ports = names.join(", ")));
        session.print_for_others(&format!("\n{line}"))?;
    }
    if let Some(host) = founder.and_then(Founder::web_host) {
        let listen = &session.config().network.https_listen;
        let mut text = message_line(screen, msg!("init-web-server", host, listen));
        if Path::new(NGINX_EXAMPLE).exists() {
            text += &message_line(screen, msg!("init-nginx"));
            text += &format!(
                "  sed s/kreisnetz.kreis.example/{host}/ {NGINX_EXAMPLE} | sudo tee /etc/nginx/conf.d/kreisnetz.conf >/dev/null\n"
            );
            text += "  sudo systemctl reload-or-restart nginx\n";
            text += &message_line(screen, msg!("init-nginx-intranet"));
        }
        session.print_for_others(&format!("\n{text}"))?;
    }
    Ok(())
}

/// Applies for membership, unless the county is a member.
fn apply(session: &Session<'_>, data: &InitData) -> Result<Option<Application>, Failure> {
    let vouchers = block_on(async { open(session).await?.call(&VouchersRequest {}).await })?;
    let Some(members) = vouchers.data.members else {
        return Ok(None);
    };
    application::prepare(session.loaded, data, members).map(Some)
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

/// Builds the `init` request, prompting for missing values.
fn build_request(session: &mut Session<'_>, args: &InitArgs) -> Result<InitRequest, Failure> {
    let home = Home::new(session.home());
    let network = network_file(session, args);
    // Fail before asking any questions.
    if let Some(invitation) = args.invitation() {
        Input::of(&home, &invitation)?;
    } else if !args.found && network.is_none() && matches!(home.charter().try_exists(), Ok(false)) {
        return Err(init::no_network());
    }
    // A home that already has an identity gets no new recovery sheet.
    if let Some(sheet) = &args.sheet
        && (home.is_reader() || !home.is_initialised())
    {
        init::check_sheet(&home, sheet)?;
    }

    let is_prompting = args.is_prompting(session);
    if is_prompting {
        session.explain(msg!("init-begin"));
        if args.sheet.is_none() {
            session.explain(msg!("init-sheet-option"));
        }
    }

    let county = ask_county(session, args)?;
    if is_prompting && let Ok(county) = find_strict(&county) {
        session.explain(
            msg!("init-for", name = county.full_name(), land = county.land(), ags = %county.ags()),
        );
    }
    // An invitation may lead to other members than those that the home knows now.
    if args.invitation().is_none() {
        require_no_member(session, args, &county)?;
    }
    let contact = ask_contact(session, args)?;
    let mut found = None;
    if args.found {
        let mut hosts = args.address.clone();
        if is_prompting && hosts.is_empty() {
            hosts.extend(ask_host(session)?);
        }
        found = Some(Founder::new(&hosts, session.config())?);
    }
    let proxy = match &args.proxy {
        None if is_prompting => ask_proxy(session)?,
        proxy => proxy.clone(),
    };

    Ok(InitRequest {
        home: session.home().into(),
        county,
        partner: args.partner.clone(),
        root_keys: args.root_keys.unwrap_or_default(),
        contact,
        sheet: args.sheet.clone(),
        language: session.screen.language,
        network,
        found,
        proxy: proxy.unwrap_or_else(|| "env".to_owned()),
        dry_run: session.global.dry_run,
    })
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

/// Returns the mail relay from its flag or a prompt, or `None` if the setting stays as it is.
fn ask_relay(session: &mut Session<'_>, args: &InitArgs) -> Result<Option<String>, Failure> {
    let loaded = session.loaded;
    let check = |relay: &str| loaded.set(RELAY, relay, false, true).map(drop);
    let relay = match &args.mail_relay {
        Some(relay) => check(relay).map(|()| relay.clone())?,
        None if args.is_prompting(session) && loaded.config.mail.is_undecided() => {
            session.prompt_checked(msg!("init-relay"), check)?
        }
        None => String::new(),
    };
    Ok((!relay.is_empty()).then_some(relay))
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
        Ok(known) if matches!(known.admission, Admission::Founding | Admission::Admitted) => Err(
            failure!("error-already_initialised-member", name = %known.name.as_untrusted())
                .hint(msg!("hint-already_initialised-member")),
        ),
        _ => Ok(()),
    }
}

/// Renders the identity, and whom to ask for a vouch.
fn render(data: &InitData, is_unchanged: bool, profile: Profile, screen: &Screen) -> String {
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
    if profile == Profile::SignedNow {
        out.push_str(&marked_line(screen, Mark::Success, msg!("init-profile")));
    }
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
