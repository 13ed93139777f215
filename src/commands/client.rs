//! `cpgen show client` and `cpgen show connections`.

use kube_verdict::source::{Findings, visible};

use super::input::{self, wrong_flag};
use super::{Failure, Output, exceptions};
use crate::cli::{ClientLibrary, Input, ShowClient};
use crate::model::{FORMATS, Platform, Values};
use crate::overview::client::Client;
use crate::values::read;

fn resolved(input: &Input, output: &mut Output) -> Result<(Values, Platform), Failure> {
    let (input, mut findings) = (input::require(input, output)?, Findings::default());
    let tree = input::tree(&input, &mut findings)?;
    let platform = input::platform(&tree, &input, &exceptions::read(&[])?, &mut findings)?;
    let values = read::<Values>(&tree, &FORMATS, &mut Findings::default()).unwrap_or_default();
    output.warn(findings);
    Ok((values, platform))
}

pub fn connections(input: &Input, is_json: bool, output: &mut Output) -> Result<String, Failure> {
    let (values, platform) = resolved(input, output)?;
    let rows = crate::model::connections::table(&values, &platform);
    if is_json {
        return Ok(serde_json::to_string_pretty(&rows).unwrap_or_default() + "\n");
    }
    let lines = rows.into_iter().flat_map(|row| {
        let mut cells = [
            row.client,
            row.kind.to_owned(),
            row.listener,
            row.protocol,
            row.trust,
            row.login,
            row.principal,
            String::new(),
        ];
        let rights = row.problem.map(|problem| format!("CANNOT CONNECT: {problem}")).into_iter().chain(row.rights);
        // Each further right has a line of its own.
        rights.map(move |right| {
            cells[7] = right;
            std::mem::take(&mut cells).map(visible)
        })
    });
    Ok(super::show::table(
        ["CLIENT", "KIND", "LISTENER", "PROTOCOL", "TRUSTS", "LOGIN", "PRINCIPAL", "RIGHTS"],
        lines.collect(),
    ))
}

pub fn show(args: &ShowClient, output: &mut Output) -> Result<String, Failure> {
    let (values, platform) = resolved(&args.input, output)?;
    if visible(&args.user) != args.user || visible(&args.mount) != args.mount || args.mount.contains([':', '}', '"']) {
        return Err(Failure::Usage("a configuration cannot hold this user or this --mount".to_owned()));
    }
    let client = Client::of(&values, &platform, &args.user, args.listener.as_deref(), &args.mount);
    let client = client.map_err(|(sentence, fix)| wrong_flag("USER", sentence, fix))?;
    Ok(match args.output {
        Some(ClientLibrary::Java) => client.java(),
        Some(ClientLibrary::Librdkafka) => client.librdkafka(),
        None => format!("{}\n{}", client.java(), client.librdkafka()),
    })
}
