//! JAAS lines and files, and the names of SASL mechanisms.

use kube_verdict::source::Severity;

use super::listeners;
use super::listeners::{MECHANISM, mechanisms};
use crate::change::words::quoted;
use crate::judge::jvm::options;
use crate::judge::storage::files::mounted;
use crate::judge::{Fault, combinations, found, is_unknown, when};
use crate::platform::Platform;
use crate::platform::java::{command_line, last};
use crate::platform::process::{Process, Program};

pub const ENDING: &str = "sasl.jaas.config";

pub fn faults<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Vec<Fault<'o>> {
    let mut malformed = form(process);
    if let Some(fault) = malformed.as_mut().filter(|_| process.program != Program::Kafka) {
        // Some clients of a server start later.
        fault.mistake.severity = Severity::Warning;
    }
    let is_whole_node = process.program == Program::Kafka && process.is_complete;
    // A file does not say with which options Java starts.
    let lacks_users = when(is_whole_node && process.is_container(), || {
        listeners::listeners(process).iter().find_map(|(name, protocol)| missing_users(process, name, protocol))
    });
    found([
        malformed,
        lacks_users,
        when(is_whole_node, || module(process)),
        mechanism(process),
        when(process.is_container(), || login_file(process, platform)),
        when(process.has_known_image(), || http_users(process)),
    ])
}

/// Judges logins that are written out: `org...PlainLoginModule required username="kafka" password="...";`.
fn form<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const FLAGS: [&str; 4] = ["required", "requisite", "sufficient", "optional"];
    let logins = process.properties.iter().filter(|(name, value)| name.ends_with(ENDING) && !value.trim().is_empty());
    let logins = logins.filter(|(_, value)| !value.starts_with(['{', '$']));
    let wrong = logins.filter_map(|(name, value)| {
        let flag = value.split_whitespace().nth(1).unwrap_or_default().trim_end_matches(';').to_lowercase();
        if !value.trim_end().ends_with(';') {
            Some((name, "does not end with a semicolon", "add `;` at its end"))
        } else if !FLAGS.contains(&flag.as_str()) {
            Some((name, "has no `required` behind the name of the class", "write `CLASS required NAME=\"VALUE\";`"))
        } else {
            None
        }
    });
    let (name, problem, fix) = wrong.take(1).next()?;
    let mut fault = process.stops("login-form", name, format!("the JAAS line in {} {problem}", quoted(name)), fix);
    fault.mistake.is_secret = true;
    Some(fault)
}

fn missing_users<'o>(process: &Process<'o>, listener: &str, protocol: &str) -> Option<Fault<'o>> {
    let has_file = process.variables.values().any(|value| value.contains("java.security.auth.login.config"));
    if has_file || !protocol.starts_with("SASL") {
        return None;
    }
    let name =
        |mechanism: &String| format!("listener.name.{}.{}.{ENDING}", listener.to_lowercase(), mechanism.to_lowercase());
    let missing = mechanisms(process, listener).iter().map(name).find(|name| process.get(name).is_none())?;
    let sentence = format!("listener {} takes SASL, and nothing says which users", quoted(listener));
    let fix = format!("set `{missing}`, or name a file with `-Djava.security.auth.login.config=FILE` in `KAFKA_OPTS`");
    Some(process.stops("missing-login", "listener.security.protocol.map", sentence, fix))
}

/// Names of mechanisms are in upper case, and clients find no other ones.
fn mechanism<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const KNOWN: [&str; 5] = ["PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512", "GSSAPI", "OAUTHBEARER"];
    let ends = ["sasl.enabled.mechanisms", MECHANISM, "sasl.mechanism", "sasl.mechanism.controller.protocol"];
    let set = process.properties.iter().filter(|(name, _)| ends.iter().any(|end| name.ends_with(end)));
    let names = set.flat_map(|(name, text)| text.split(',').map(move |one| (name, one.trim())));
    let written = |one: &str| {
        KNOWN
            .into_iter()
            .find(|known| *known != one && known.replace('-', "") == one.to_uppercase().replace(['-', '_'], ""))
    };
    let (property, one, right) = names.filter_map(|(name, one)| Some((name, one, written(one)?))).take(1).next()?;
    let sentence = format!("there is no SASL mechanism called {}", quoted(one));
    Some(process.harms("login-mechanism", property, sentence, format!("write `{right}`")))
}

/// Finds the login module of one mechanism in the property for another one.
fn module<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    const MODULES: [(&str, &str); 3] =
        [(".plain.", "PlainLoginModule"), (".scram-", "ScramLoginModule"), (".oauthbearer.", "OAuthBearerLoginModule")];
    let mut logins = process.properties.iter().filter(|(name, _)| name.ends_with(ENDING));
    logins.find_map(|(name, login)| {
        let (_, own) = MODULES.iter().find(|(_, module)| login.contains(module))?;
        let (_, right) = MODULES.iter().find(|(part, module)| {
            name.contains(&format!("{part}{}", if part.ends_with('.') { "sasl." } else { "sha" })) && module != own
        })?;
        let sentence = format!("{} has `{own}`, which is for another mechanism", quoted(name));
        let mut fault = process.harms("login-mechanism", name, sentence, format!("take `{right}`"));
        fault.mistake.is_secret = true;
        Some(fault)
    })
}

/// Java finds a login in its file by the name of a section.
fn login_file<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let line = command_line(process);
    let (word, path) = last(&line, "-Djava.security.auth.login.config=")?;
    let (name, text) = mounted(process, platform).find(|(name, _)| path.rsplit('/').next() == Some(name))?;
    if text.contains("/*") || text.contains("${") {
        return None;
    }
    let lines = text.lines().filter(|line| !line.trim_start().starts_with("//"));
    let bare: String = lines.flat_map(str::split_whitespace).collect();
    let takes_logins = listeners::listeners(process).iter().any(|(_, protocol)| protocol.starts_with("SASL"));
    let has_own = process.properties.keys().any(|name| name.ends_with("sasl.jaas.config"));
    let section = match process.program {
        Program::Kafka => (takes_logins && !has_own).then_some("KafkaServer"),
        _ => process.get("authentication.realm").filter(|realm| !is_unknown(realm)),
    };
    let (why, fix) = match section {
        _ if bare.is_empty() => return None,
        _ if !bare.ends_with(";};") => {
            ("lacks a semicolon".to_owned(), "end each login module and each section with `;`")
        }
        Some(section) if !bare.contains(&format!("{section}{{")) => {
            (format!("has no section {}", quoted(section)), "rename it")
        }
        _ => return None,
    };
    Some(options::warns(process, "login-form", word, format!("the file {} {why}", quoted(name)), fix.to_owned()))
}

/// The HTTP servers take their users from a file that an option of Java names.
fn http_users<'o>(process: &Process<'o>) -> Option<Fault<'o>> {
    let asks = |(_, value): &(&String, &String)| {
        value.as_str() == "BASIC" || value.ends_with("BasicAuthSecurityRestExtension")
    };
    let mut own = process
        .properties
        .iter()
        .filter(|(name, _)| ["authentication.method", "rest.extension.classes"].contains(&name.as_str()));
    let (name, _) = own.find(asks).filter(|_| process.knows_variables)?;
    let has_file = process.variables.values().any(|value| value.contains("java.security.auth.login.config"));
    let fix = format!(
        "add `-Djava.security.auth.login.config=FILE` to `{}`",
        crate::platform::java::variable(process.program, "OPTS")
    );
    (!has_file).then(|| {
        process.harms(combinations::MISSING, name, "the server asks for passwords, and has no file with users", fix)
    })
}
