//! The socket behind the login of the county's web server.
//!
//! File permissions let only that web server connect, so `Remote-User` and `Remote-Groups` are
//! trusted here and nowhere else.

use std::sync::Arc;

use axum::extract::{Request, State};
use axum::http::HeaderMap;
use axum::middleware::{self, Next};
use kreisnetz_api::terminal;
use kreisnetz_authoring::editing::{Rejection, User};
use kreisnetz_home::config::Web;
use tokio_util::sync::CancellationToken;

use super::{CONNECTIONS_MAX, Identified, router, single};
use crate::http::portal::access::Access;
use crate::http::portal::{Fetches, mount};
use crate::http::reply::Reply;
use crate::http::{self, PeerListener};
use crate::service::Node;

const USER_BYTES_MAX: usize = 256;

/// Serves until `stop` is cancelled, then completes in-flight responses.
pub(crate) async fn serve(
    listener: impl PeerListener,
    node: Node,
    fetches: Arc<Fetches>,
    stop: CancellationToken,
) {
    let web = node.web_config();
    let login = middleware::from_fn_with_state((node.clone(), Access::new(&web)), login);
    let routes = mount::mount(router(node, fetches).layer(login), &web.base_path, &web);
    http::serve(listener, routes, CONNECTIONS_MAX, stop).await;
}

async fn login(
    State((node, access)): State<(Node, Access)>,
    mut request: Request,
    next: Next,
) -> Reply {
    if let Some(refusal) = access.refuse(&request) {
        return refusal;
    }
    let user = match single(request.headers(), "host") {
        Some(_) => identify(request.headers(), &node.web_config()),
        None => Err(Rejection::Host),
    };
    request.extensions_mut().insert(Identified(user));
    next.run(request).await
}

fn identify(headers: &HeaderMap, web: &Web) -> Result<User, Rejection> {
    let name = user_name(headers).ok_or(Rejection::Login)?;
    // Of two headers, one may come from the client.
    let header = single(headers, "remote-groups");
    let groups = groups(header.unwrap_or_default(), &web.group_separator);

    let is_approver = is_listed(&web.approvers, name, &groups);
    if !is_approver && !is_listed(&web.editors, name, &groups) {
        if header.is_none() && headers.contains_key("remote-groups") {
            return Err(Rejection::Groups);
        }
        return Err(Rejection::Role {
            name: name.to_owned(),
            groups,
        });
    }

    Ok(User {
        name: name.to_owned(),
        is_approver,
        four_eyes: web.four_eyes,
    })
}

/// Returns the header `Remote-User`, if it is a usable name.
fn user_name(headers: &HeaderMap) -> Option<&str> {
    let name = single(headers, "remote-user")?.trim();
    // Apache renders an unset variable as "(null)".
    let is_valid = (1..=USER_BYTES_MAX).contains(&name.len())
        && name != "(null)"
        && !terminal::is_altered(name);
    is_valid.then_some(name)
}

/// Whether `members` lists a user: by name, by one of the `groups` as `@group`, or as `*`.
fn is_listed(members: &[String], name: &str, groups: &[String]) -> bool {
    let is_same = |one: &str, other: &str| one.to_lowercase() == other.to_lowercase();
    members.iter().any(|member| match member.strip_prefix('@') {
        Some(group) => groups
            .iter()
            .any(|own_group| is_same(own_group, group.trim_start_matches('/'))),
        None => member == "*" || is_same(member, name),
    })
}

/// Splits the header `Remote-Groups`, and removes the slash with which Keycloak begins a path.
///
/// Spaces are kept, so that the group "Bauamt, Leitung" never counts as "Leitung".
fn groups(header: &str, separator: &str) -> Vec<String> {
    let parts = match separator {
        "" => vec![header],
        separator => header.split(separator).collect(),
    };
    parts
        .into_iter()
        .map(|group| group.trim_start_matches('/'))
        .filter(|group| !group.is_empty())
        .map(str::to_owned)
        .collect()
}

#[cfg(test)]
#[allow(clippy::unwrap_used)]
mod tests {
    use axum::http::{HeaderName, HeaderValue};
    use kreisnetz_home::config::Config;

    use super::*;

    #[derive(Debug, PartialEq)]
    enum Refused {
        Groups,
        Login,
        Role,
    }

    fn is_approver(web: &Web, lines: &str) -> Result<bool, Refused> {
        let mut headers = HeaderMap::new();
        for (name, value) in lines.lines().filter_map(|line| line.split_once(": ")) {
            let value = HeaderValue::from_bytes(value.as_bytes()).unwrap();
            headers.append(name.parse::<HeaderName>().unwrap(), value);
        }
        identify(&headers, web)
            .map(|user| user.is_approver)
            .map_err(|why| match why {
                Rejection::Login => Refused::Login,
                Rejection::Groups => Refused::Groups,
                _ => Refused::Role,
            })
    }

    #[test]
    fn user_name_and_groups_determine_the_role() {
        use Refused::{Groups, Login, Role};
        let mut web = Config::default().web;
        assert_eq!(is_approver(&web, "Remote-User: anna"), Err(Role));
        web.editors = vec!["m.müller".into(), "Muster, Maria".into(), "@".into()];
        web.approvers = vec!["landrat".into(), "@Leitung".into()];
        for (lines, expected) in [
            ("Remote-User: M.Müller", Ok(false)),
            ("Remote-User: landrat", Ok(true)),
            ("Remote-User: anna\nRemote-Groups: leitung", Ok(true)),
            (
                "Remote-User: anna\nRemote-Groups: Bauamt,Leitung",
                Err(Role),
            ),
            ("Remote-User: anna\nRemote-Groups: leitung-alt", Err(Role)),
            ("Remote-User: anna\nRemote-Groups: landrat", Err(Role)),
            ("Remote-User: anna\nRemote_Groups: leitung", Err(Role)),
            (
                "Remote-User: a\nRemote-Groups: leitung\nRemote-Groups: it",
                Err(Groups),
            ),
            ("Remote-User: @leitung", Err(Role)),
            ("Remote-User: *", Err(Role)),
            ("Remote-User: landrat@other.example", Err(Role)),
            ("Remote-Groups: leitung", Err(Login)),
            ("Remote_User: landrat", Err(Login)),
            ("Remote-User: (null)", Err(Login)),
            ("Remote-User: landrat, anna", Err(Role)),
            ("Remote-User: Muster, Maria", Ok(false)),
            ("Remote-User: landrat\nRemote-User: anna", Err(Login)),
            ("Remote-User: landrat\u{202e}", Err(Login)),
        ] {
            assert_eq!(is_approver(&web, lines), expected, "{lines}");
        }
        for (separator, groups, expected) in [
            ("|", "IT|Leitung", Ok(true)),
            ("|", "IT|Bauamt, Leitung", Err(Role)),
            (",", "/IT,/Leitung", Ok(true)),
            (",", "/Bauamt, Leitung,/Bauamt/Leitung", Err(Role)),
            (";", "IT;Leitung", Ok(true)),
        ] {
            web.group_separator = separator.into();
            let lines = format!("Remote-User: anna\nRemote-Groups: {groups}");
            assert_eq!(is_approver(&web, &lines), expected, "{groups}");
        }
        web.editors = vec!["*".into()];
        assert_eq!(is_approver(&web, "Remote-User: anna"), Ok(false));
        assert_eq!(is_approver(&web, "Remote-User: "), Err(Login));
    }
}
