//! Single test requests to a web address, which `doctor` uses to check what gets through a proxy.

use std::io;

use hyper::Method;
use hyper::header::DATE;

use super::client::{Hello, Web, form, hello, request};
use super::{BODY_MAX, HELD, PATH};
use crate::web_address::WebAddress;

/// The kind of test request.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Errand {
    /// Only identify the node.
    Greet,
    /// Upload a maximum-size body.
    Upload,
    /// Wait for a full-length long poll.
    Wait,
}

/// The result of a test request.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Visit {
    pub hello: Hello,
    /// The issuer of the certificate received. This is the county's proxy if it intercepts TLS.
    pub issuer: String,
    /// The web server's `Date` header (RFC 9110 §5.6.7).
    pub date: Option<String>,
}

/// Sends a test request.
pub(crate) async fn visit(web: &Web, address: &WebAddress, errand: Errand) -> io::Result<Visit> {
    let (mut requests, issuer) = web.connect_and_look(address).await?;
    let held = format!("{PATH}?held={}", HELD.as_secs());
    let request = match errand {
        Errand::Greet => request(Method::GET, address, PATH, None),
        Errand::Upload => {
            let mut bytes = vec![0; BODY_MAX];
            // Use random data like real traffic, since a proxy may inspect it.
            getrandom::fill(&mut bytes).map_err(io::Error::other)?;
            let boundary = format!("{:016x}", getrandom::u64().map_err(io::Error::other)?);
            let form = form(&boundary, &bytes);
            request(Method::POST, address, PATH, Some((&boundary, form)))
        }
        Errand::Wait => request(Method::POST, address, &held, None),
    };
    let answer = requests
        .send_request(request)
        .await
        .map_err(io::Error::other)?;
    let date = answer.headers().get(DATE);
    let date = date.and_then(|date| Some(date.to_str().ok()?.to_owned()));
    Ok(Visit {
        hello: hello(answer, address).await?,
        issuer,
        date,
    })
}
