//! Single test requests to a web address, which `doctor` uses to check what gets through a proxy.

use std::io;

use hyper::Method;
use hyper::header::DATE;
use kreisnetz_address::WebAddress;

use super::client::{Hello, Web, hello, request};
use super::{BODY_MAX, HELD, PATH};

#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum TestRequest {
    /// A request that only asks for the node's peer ID.
    Greet,
    /// A request with a body of the maximum size.
    Upload,
    /// A request that is answered only after a long delay.
    Wait,
}

/// The result of a test request.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Visit {
    pub hello: Hello,
    /// The issuer of the server's certificate. If a proxy intercepts TLS, this names the proxy.
    pub issuer: String,
    /// The web server's `Date` header (RFC 9110 §5.6.7).
    pub date: Option<String>,
}

pub(crate) async fn visit(web: &Web, address: &WebAddress, test: TestRequest) -> io::Result<Visit> {
    let (mut requests, issuer) = web.connect_with_issuer(address).await?;

    let held = format!("{PATH}?held={}", HELD.as_secs());
    let request = match test {
        TestRequest::Greet => request(Method::GET, address, PATH, None),
        TestRequest::Upload => {
            let mut bytes = vec![0; BODY_MAX];
            // Use random data like real traffic, since a proxy may inspect it.
            getrandom::fill(&mut bytes).map_err(io::Error::other)?;
            request(Method::POST, address, PATH, Some(&bytes))
        }
        TestRequest::Wait => request(Method::POST, address, &held, None),
    };
    let response = requests
        .send_request(request)
        .await
        .map_err(io::Error::other)?;

    let date = response.headers().get(DATE);
    let date = date.and_then(|date| Some(date.to_str().ok()?.to_owned()));
    Ok(Visit {
        hello: hello(response, address).await?,
        issuer,
        date,
    })
}
