//! `cpgen secrets`.

use kube_verdict::source::{Findings, visible};

use super::render::judged;
use super::{Failure, Output, exceptions, input};
use crate::cli::Secrets;
use crate::model::part::format::in_namespace;
use crate::model::resolved::PLATFORM_LABEL;
use crate::model::security::reading_users_once;
use crate::model::{FORMATS, Values};
use crate::overview::requirements;
use crate::render::Templates;
use crate::secrets::{Folder, Options, make};
use crate::values::read;

/// Runs `cpgen secrets`. It prints the names of files, and never what is in them.
pub fn run(args: &Secrets, output: &mut Output) -> Result<(), Failure> {
    let (input, mut findings) = (input::require(&args.input, output)?, Findings::default());
    let tree = input::tree(&input, &mut findings)?;
    let (platform, checked) =
        judged(&tree, &input, &Templates::default(), &exceptions::read(&args.exceptions)?, &mut findings)?;
    let values = read::<Values>(&tree, &FORMATS, &mut Findings::default()).unwrap_or_default();
    output.warn(findings);
    let bindings: Result<Vec<_>, _> = platform.bindings.iter().map(Result::as_ref).collect();
    let bindings = bindings.map_err(|problem| Failure::Usage(problem.clone()))?;
    let folder = Folder::open(&args.output_dir, &platform.name, platform.namespace.as_deref()).map_err(Failure::Io)?;
    let options = Options { renews: args.renew, lifetime: args.lifetime, drops_old_cas: args.drop_old_cas };
    let report = make(&folder, &values, &platform, &bindings, &options).map_err(Failure::Io)?;
    let mut text: String =
        report.files.iter().map(|(file, outcome)| format!("{outcome:8} {}\n", visible(folder.path(file)))).collect();
    for needed in requirements(&platform, &checked).iter().filter(|one| one.kind == "Secret") {
        let made = folder.read(&needed.name).map_err(Failure::Io)?.keys;
        let missing: Vec<&str> =
            needed.keys.keys().filter(|key| !made.contains_key(*key)).map(String::as_str).collect();
        if made.is_empty() || !missing.is_empty() {
            text.push_str(&format!("yours    Secret {} {}\n", visible(&needed.name), visible(missing.join(" "))));
        }
    }
    output.messages.extend(report.notes.iter().map(|note| format!("note: {}\n", visible(note))));
    for component in reading_users_once(&values) {
        let here = in_namespace(platform.namespace.as_deref());
        output.messages.push_str(&format!(
            "note: {component} reads its HTTP users at its start. After you have removed a user or changed a password, run:\n  \
             kubectl rollout restart deployment,statefulset{here} -l {PLATFORM_LABEL}={},app.kubernetes.io/name={component}\n",
            platform.name
        ));
    }
    output.text = text.into_bytes();
    Ok(())
}
