//! Sends one request through the proxy, and reads the `Status` of a refusal.
//!
//! An error of the kind [`ErrorKind::NoKubectl`] says that the proxy cannot serve, and that the request has had no effect.

use std::io::Read;
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use kube_verdict::pod::items;
use serde_json::Value;
use ureq::Agent;
use ureq::http::{self, Method, StatusCode};

use super::socket::Socket;
use crate::cluster::error::{FAILED_LOGIN, final_kind};
use crate::cluster::notices::warn_once;
use crate::cluster::watch::Stream;
use crate::cluster::{Error, ErrorKind, Result};
use crate::host::{Host, System};
use crate::manifest::json::text;
use crate::passwords::scrub;
use crate::terminal::screen;

const JSON: &str = "application/json";
/// A listing has a request for each kind. If one failure failed them all, a busy API server would never complete it. So a read is
/// repeated at once, and as often as by kubectl if the server names a pause. [`crate::cluster::Patience`] is for longer outages.
const READ_TRIES: u32 = 3;
const THROTTLED_READ_TRIES: u32 = 10;
const SHORT_PAUSE: Duration = Duration::from_millis(100);
const LONGEST_PAUSE: Duration = Duration::from_secs(3);
/// A proxy that has not reached the API server for so long is given up. A new kubectl may have a renewed certificate or tunnel.
const DISCONNECTED: Duration = Duration::from_secs(45);

pub struct Request<'a> {
    pub method: Method,
    pub path: String,
    pub content_type: &'static str,
    pub body: Option<&'a Value>,
}

impl<'a> Request<'a> {
    pub fn get(path: String) -> Request<'a> {
        Request { method: Method::GET, path, content_type: JSON, body: None }
    }

    pub fn with_body(method: Method, path: String, body: &'a Value) -> Request<'a> {
        Request { method, body: Some(body), ..Request::get(path) }
    }

    fn begin(&self, agent: &Agent) -> std::result::Result<http::Response<ureq::Body>, ureq::Error> {
        let head = http::Request::builder().method(&self.method).uri(format!("http://localhost{}", self.path));
        let head = head.header(http::header::ACCEPT, "application/json, */*");
        match self.body {
            Some(body) => agent.run(head.header(http::header::CONTENT_TYPE, self.content_type).body(body.to_string())?),
            None => agent.run(head.body(())?),
        }
    }
}

pub struct Response {
    pub code: StatusCode,
    /// The `Status` of a refusal. `None` for a success, and for the errors of the proxy or of a gateway.
    status: Option<Value>,
    retry_after: Option<Duration>,
    body: Vec<u8>,
}

impl Response {
    pub fn has_cause(&self, reason: &str) -> bool {
        let mut causes = self.status.iter().flat_map(|status| items(&status["details"], "causes"));
        causes.any(|cause| cause["reason"] == reason)
    }

    /// True if the proxy itself says that it has not reached the API server.
    fn is_proxy_error(&self) -> bool {
        self.code == StatusCode::INTERNAL_SERVER_ERROR && self.status.is_none()
    }

    /// `None` for a success.
    pub fn error(&self) -> Option<Error> {
        if self.code.is_success() {
            return None;
        }
        let reason = match &self.status {
            Some(status) => text(status, "/message").to_owned(),
            None => {
                format!("{:.300}", Vec::from_iter(String::from_utf8_lossy(&self.body).split_whitespace()).join(" "))
            }
        };
        let kind = final_kind(&reason).unwrap_or(match self.code.as_u16() {
            // kubectl follows redirects, reads a renewed kubeconfig, and lets a plugin open the terminal.
            300..=399 | 401 => ErrorKind::NoKubectl,
            500 if self.is_proxy_error() && reason.contains(FAILED_LOGIN) => ErrorKind::NoKubectl,
            403 => ErrorKind::Forbidden,
            // A load balancer without a backend answers 404 too, which says nothing about the object.
            404 if self.status.is_some() => ErrorKind::NotFound,
            409 => ErrorKind::Conflict,
            404 | 408 | 410 | 429 | 500.. => ErrorKind::Unavailable,
            _ => ErrorKind::Invalid,
        });
        let message = match self.is_proxy_error() {
            true => format!("kubectl cannot reach the API server: {reason}"),
            false => format!("the API server answers {}: {reason}", self.code),
        };
        Some(Error::new(kind, scrub(&message)))
    }

    fn into_body(self) -> Result<Vec<u8>> {
        self.error().map_or(Ok(self.body), Err)
    }
}

pub struct Http {
    socket: Socket,
    agent: Agent,
    host: System,
    is_verbose: bool,
    /// Since when all requests have ended with an error of the proxy.
    disconnected: Mutex<Option<Instant>>,
}

impl Http {
    pub fn new(socket: Socket, host: &System, is_verbose: bool) -> Http {
        Http { agent: socket.agent(), socket, host: host.clone(), is_verbose, disconnected: Mutex::default() }
    }

    /// Returns the object that a request has read or written.
    pub fn json(&self, request: &Request) -> Result<Value> {
        let object = serde_json::from_slice(&self.send(request)?.into_body()?).ok().filter(Value::is_object);
        object.ok_or_else(|| Error::new(ErrorKind::Unavailable, "the answer of the API server is no JSON object"))
    }

    pub fn text(&self, path: &str) -> Result<String> {
        Ok(String::from_utf8_lossy(&self.send(&Request::get(path.to_owned()))?.into_body()?).into_owned())
    }

    pub fn send(&self, request: &Request) -> Result<Response> {
        let mut tries = 0;
        loop {
            let begin = Instant::now();
            let response = self.send_once(request)?;
            tries += 1;
            let Some(error) = response.error() else { return Ok(response) };
            let is_failed_read =
                request.method == Method::GET && error.kind == ErrorKind::Unavailable && !self.host.is_interrupted();
            match response.retry_after {
                // After this answer, kubectl asks its plugin for a new token.
                _ if response.code == StatusCode::UNAUTHORIZED && tries == 1 => {}
                Some(pause) if is_failed_read && tries < THROTTLED_READ_TRIES => {
                    warn_once(&format!("cpgen slows down, because {error}"));
                    self.host.sleep(pause.min(LONGEST_PAUSE));
                }
                None if is_failed_read && tries < READ_TRIES && begin.elapsed() < LONGEST_PAUSE => {
                    self.host.sleep(SHORT_PAUSE);
                }
                _ => return Ok(response),
            }
        }
    }

    fn send_once(&self, request: &Request) -> Result<Response> {
        let disconnected = || self.disconnected.lock().unwrap_or_else(PoisonError::into_inner);
        if disconnected().is_some_and(|since| since.elapsed() > DISCONNECTED) || !self.socket.is_open() {
            return Err(Error::new(ErrorKind::NoKubectl, "it has ended, or does not reach the API server"));
        }
        let lost = |error| Error::new(ErrorKind::Unavailable, format!("the API server has not answered: {error}"));
        self.trace(request);
        let (head, reader) = request.begin(&self.agent).map_err(lost)?.into_parts();
        let mut body = Vec::new();
        reader.into_reader().read_to_end(&mut body).map_err(|error| lost(error.into()))?;
        for header in head.headers.get_all(http::header::WARNING) {
            warning_text(header.as_bytes()).inspect(|text| warn_once(text));
        }
        let status = if head.status.is_success() { None } else { serde_json::from_slice::<Value>(&body).ok() };
        let seconds = head.headers.get(http::header::RETRY_AFTER).and_then(|header| header.to_str().ok()?.parse().ok());
        let response = Response {
            code: head.status,
            status: status.filter(|status| status["kind"] == "Status"),
            retry_after: seconds.map(Duration::from_secs),
            body,
        };
        let mut since = disconnected();
        *since = response.is_proxy_error().then(|| since.unwrap_or_else(Instant::now));
        Ok(response)
    }

    /// Opens a watch.
    pub fn stream(&self, path: &str) -> Stream {
        let ((socket, cancellation), request) = (self.socket.cancellable(), Request::get(path.to_owned()));
        self.trace(&request);
        let body = move || -> Option<Box<dyn Read>> {
            let response = request.begin(&socket.agent()).ok().filter(|response| response.status().is_success())?;
            Some(Box::new(response.into_body().into_reader()))
        };
        Stream { body: Box::new(body), request: Box::new(cancellation) }
    }

    fn trace(&self, request: &Request) {
        if self.is_verbose {
            screen::print(&format!("+ {} {}\n", request.method, request.path));
        }
    }
}

/// Reads the header `299 - "text"`.
fn warning_text(header: &[u8]) -> Option<String> {
    let quoted = header.strip_prefix(b"299 ")?.splitn(2, |byte| *byte == b' ').nth(1)?;
    serde_json::Deserializer::from_slice(quoted).into_iter().next()?.ok()
}
