//! `init`: creates a county's identity and its node's home.

use std::path::{Path, PathBuf};

use kreisnetz_admin::init::{self, InitRequest, RootKeys};
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Args, args};
use kreisnetz_api::{Admission, ApiResponse, InitData, Source};
use kreisnetz_entries::county::{find_strict, parse_ags};
use kreisnetz_home::Home;
use kreisnetz_home::config::load;
use kreisnetz_home::system::clock::{Clock, moment_of};
use kreisnetz_present::wording::labels;

use crate::invocation::Invocation;
use crate::render::command_names::translate_joined;
use crate::render::layout::{Fact, facts, hanging, marked_line, message_line, next_hint};
use crate::render::screen::{Mark, Screen};
use crate::secret_screen::SecretScreen;
use crate::session::Session;
use crate::style;

#[derive(clap::Parser, Debug)]
#[command(name = "init", alias = "einrichten")]
pub(super) struct InitArgs {
    #[arg(long, value_name = "X")]
    county: Option<String>,
    #[arg(long, value_name = "NAME")]
    name: Option<String>,
    #[arg(long, value_name = "NAME", conflicts_with_all = ["county", "name"])]
    partner: Option<String>,
    #[arg(long, value_name = "MAIL")]
    contact: Option<String>,
    #[arg(long, value_name = "FILE")]
    sheet: Option<PathBuf>,
    #[arg(long, value_name = "2/3")]
    root_keys: Option<RootKeys>,
    #[arg(long, value_name = "FILE")]
    network: Option<PathBuf>,
    #[arg(long, value_name = "env|none|URL")]
    proxy: Option<String>,
}

pub(super) fn main(mut invocation: Invocation<'_, '_>, args: InitArgs) -> Result<u8, Failure> {
    let home = invocation.home();
    home.chown_to_service_user()?;
    let mut flags = Vec::new();
    if home.is_used_by_root() {
        let loaded = load(invocation.sources())?;
        let screen = style::screen(invocation.process, &invocation.global, &loaded.config);
        flags = prepare_as_root(&mut invocation.session(&loaded, &screen), &args)?;
    }
    home.become_owner(&flags)?;
    invocation.with_session(|session| run(session, &args))
}

/// Prompts for input and creates the recovery sheet's folder while still running as root, since
/// paths such as `/media` need root access.
///
/// Returns the answers as flags, to be passed on when the command is re-executed as the home's
/// owner.
fn prepare_as_root(session: &mut Session<'_>, args: &InitArgs) -> Result<Vec<String>, Failure> {
    let request = request(session, args)?;
    let home = Home::new(session.home());
    let folder = args.sheet.as_deref().and_then(Path::parent);
    if let Some(folder) = folder.filter(|folder| !folder.as_os_str().is_empty())
        && !session.global.dry_run
        && !home.is_initialised()
    {
        home.create_for_owner(folder)?;
    }
    let values = [
        (
            "county",
            args.county.is_some() || args.partner.is_some(),
            Some(request.county),
        ),
        ("name", args.name.is_some(), request.name),
        ("contact", args.contact.is_some(), Some(request.contact)),
        ("proxy", args.proxy.is_some(), Some(request.proxy)),
    ];
    Ok(values
        .into_iter()
        .filter(|(_, is_given, _)| !is_given)
        .filter_map(|(flag, _, value)| Some(format!("--{flag}={}", value?)))
        .collect())
}

fn run(session: &mut Session<'_>, args: &InitArgs) -> Result<u8, Failure> {
    let mut request = request(session, args)?;
    request.network = request
        .network
        .or_else(|| session.loaded.system_charter_file());
    let clock = Clock::from_env()?;
    let result = init::init(&request, clock, &mut SecretScreen::new(session))?;
    session.start("init")?;
    if result.unchanged {
        session
            .output
            .note(&session.screen.language.say("init-unchanged"));
    }
    session.print(
        &ApiResponse::new(result.data, moment_of(clock.now()), Source::Node),
        render,
    )?;
    Ok(0)
}

/// Builds the request from the flags, prompting for missing values. Does not write any files.
fn request(session: &mut Session<'_>, args: &InitArgs) -> Result<InitRequest, Failure> {
    let lacks_county = args.county.is_none() && args.partner.is_none();
    let is_prompting = session.is_interactive() && (lacks_county || args.contact.is_none());
    if is_prompting {
        session.explain("init-begin", &Args::default());
    }
    let county = match &args.partner {
        Some(_) => String::new(),
        None => session.flag_or_prompt(args.county.clone(), "--county", "init-county")?,
    };
    let name = if parse_ags(&county).is_some_and(|ags| ags.is_municipality()) {
        Some(session.flag_or_prompt(args.name.clone(), "--name", "init-name")?)
    } else {
        args.name.clone()
    };
    let contact = session.flag_or_prompt(args.contact.clone(), "--contact", "init-contact")?;
    // The proxy has a default, so only prompt for it along with other values.
    let proxy = match &args.proxy {
        None if is_prompting => Some(session.prompt("init-proxy")?).filter(|url| !url.is_empty()),
        proxy => proxy.clone(),
    };
    if is_prompting && session.needs_confirmation() {
        if let Ok(county) = find_strict(&county) {
            let summary = args!["name" => county.full_name(), "land" => county.land(), "ags" => county.ags().to_string()];
            session.explain("init-for", &summary);
        }
        session.confirm_default_yes("init-plan")?;
    }
    Ok(InitRequest {
        home: session.home().into(),
        county,
        name,
        partner: args.partner.clone(),
        root_keys: args.root_keys.unwrap_or_default(),
        // Mailboxes are stored in lowercase.
        contact: contact.trim().to_lowercase(),
        sheet: args.sheet.clone(),
        language: session.screen.language,
        network: args.network.clone(),
        proxy: proxy.unwrap_or_else(|| "env".to_owned()),
        dry_run: session.global.dry_run,
    })
}

/// Renders the new identity, its network and admission status, and the next steps.
fn render(response: &ApiResponse<InitData>, screen: &Screen) -> String {
    let data = &response.data;
    // A dry run generates no keys, and therefore no check digits.
    if data.check_digits.is_empty() {
        return render_plan(data, screen);
    }
    let mut out = marked_line(
        screen,
        Mark::Success,
        "init-keys",
        &args!["digits" => &data.check_digits],
    );
    out.push_str(&render_charter(data, screen));
    if matches!(data.publisher.admission, Admission::Pending) {
        let message = screen.language.say("init-not-admitted");
        out.push_str(&hanging(
            screen,
            &screen.mark(Mark::Warning),
            2,
            &message,
            Some("kreisnetz help admission"),
        ));
    }
    out.push_str(&facts(screen, &path_facts(data, screen)));
    if !data.sheets.is_empty() {
        out.push_str(&marked_line(
            screen,
            Mark::Warning,
            "init-print",
            &Args::default(),
        ));
    }
    out.push_str(&hanging(
        screen,
        "",
        0,
        &screen.language.say("init-signs"),
        Some("kreisnetz help reachability"),
    ));
    out + &next_hint(
        screen,
        "init-next",
        &args!["commands" => translate_joined(screen.language, &data.next)],
    )
}

fn render_plan(data: &InitData, screen: &Screen) -> String {
    let mut text = message_line(
        screen,
        "init-would",
        &args!["publisher" => labels::publisher(&data.publisher)],
    );
    text.push_str(&render_charter(data, screen));
    for path in data.files.iter().map(|file| &file.path).chain(&data.sheets) {
        text.push_str(&format!("  + {}\n", kreisnetz_api::terminal::line(path)));
    }
    text + &message_line(screen, "nothing-written", &Args::default())
}

fn path_facts(data: &InitData, screen: &Screen) -> Vec<Fact> {
    let sheets = data
        .sheets
        .iter()
        .map(|sheet| Fact::new(screen, "init-sheet", sheet));
    [Fact::new(screen, "init-home", &data.home)]
        .into_iter()
        .chain(sheets)
        .collect()
}

fn render_charter(data: &InitData, screen: &Screen) -> String {
    let network = &data.network;
    if network.trustees == 0 {
        return marked_line(screen, Mark::Warning, "charter-unfounded", &Args::default());
    }
    let args = args!["name" => &network.name, "digits" => &network.check_digits];
    marked_line(screen, Mark::Success, "init-network", &args)
}
