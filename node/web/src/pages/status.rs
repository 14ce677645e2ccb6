//! The node status page. All staff can read it, so it shows no addresses or paths.

use askama::Template;
use kreisnetz_api::failure::Failure;
use kreisnetz_api::i18n::{Message, ago, msg, utc_day};
use kreisnetz_api::{ForeignHeads, Level, StatusRequest};
use kreisnetz_wording::heads;

use crate::exchange::Response;
use crate::table::{Detail, Figure};
use crate::ui::Ui;

#[derive(Template)]
#[template(path = "status.html")]
struct Page<'a> {
    ui: &'a Ui<'a>,
    verdict: String,
    alarm: Option<String>,
    foreign_heads: Vec<Detail>,
    figures: Vec<Figure>,
    details: Vec<Detail>,
}

pub(crate) fn page(ui: &Ui<'_>) -> Result<Response, Failure> {
    let status = ui.source.status(&StatusRequest {})?.data;
    let failed: Vec<_> = status
        .checks
        .into_iter()
        .filter(|check| check.level != Level::Ok)
        .map(|check| ui.say(check.id.summary()))
        .collect();

    let reconciled = status.replica.reconciled_at.map_or_else(
        || ui.say(msg!("web-status-never")),
        |at| ui.say(ago(at, ui.now)),
    );
    let members = status.members.admitted;
    let peers = status.peers.connected;
    let entries = status.replica.entries;
    let counted = |count, label: Message| Figure::new(ui.number(count), ui.say(label), "");
    let figures = vec![
        counted(members, msg!("web-status-members", value = members)),
        if status.peers.cut_off {
            Figure::new("–".to_owned(), ui.say(msg!("status-peers-cut-off")), "")
        } else {
            counted(peers, msg!("web-status-peers", value = peers))
        },
        counted(entries, msg!("web-status-entries", value = entries)),
        Figure::new(reconciled, ui.say(msg!("web-status-compared")), ""),
    ];

    let alarm = match (status.keys.moved, status.keys.foreign_heads.count) {
        (true, _) => Some(ui.say(msg!("web-status-moved"))),
        (false, 1..) => Some(ui.say(msg!("web-status-foreign"))),
        (false, 0) => None,
    };

    Response::html(&Page {
        ui,
        verdict: ui.say(msg!("web-status-verdict", value = failed.len())),
        alarm,
        foreign_heads: foreign_heads(ui, &status.keys.foreign_heads),
        figures,
        details: vec![
            Detail::new(ui.say(msg!("web-status-checks")), failed),
            Detail::new(ui.say(msg!("web-status-network")), [status.network.name]),
            Detail::new(
                ui.say(msg!("web-status-signed")),
                status.catalog.issued.map(|at| utc_day(ui.language, at)),
            ),
            Detail::new(
                ui.say(msg!("web-check-digits")),
                status.publisher.map(|_| status.keys.check_digits),
            ),
            Detail::new(ui.say(msg!("web-status-version")), [status.version]),
            Detail::new(ui.say(msg!("heading-contact")), ui.operator_email()),
        ],
    })
}

fn foreign_heads(ui: &Ui<'_>, foreign: &ForeignHeads) -> Vec<Detail> {
    let listed = foreign.listed.iter().map(|head| {
        let (title, lines) = heads::foreign(ui.language, head, foreign.unsaved);
        Detail::new(title, lines)
    });
    let unlisted = heads::unlisted(ui.language, foreign)
        .map(|line| Detail::new(ui.say(msg!("status-foreign")), [line]));
    listed.chain(unlisted).collect()
}
