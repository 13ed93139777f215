//! Makes the commands in advice go to the cluster that the advice is about.

use kube_verdict::source::shell_word;

use super::Target;

/// The commands of cpgen that take `--field-manager`, and the others that reach a cluster.
const APPLYING: [&str; 2] = ["cpgen apply", "cpgen rollback"];
const CONNECTING: [&str; 9] = [
    "kubectl",
    "flux",
    "cpgen forward",
    "cpgen history",
    "cpgen report",
    "cpgen restart",
    "cpgen show values --live",
    "cpgen status",
    "cpgen uninstall",
];

/// The flags of a run that its advice has to repeat.
#[derive(Clone, Debug, Default)]
pub(crate) struct Aim {
    connection: String,
    field_manager: String,
}

impl Aim {
    pub fn new(target: &Target, field_manager: Option<&str>) -> Aim {
        let context = target.context.iter().map(|name| format!(" --context {}", shell_word(name)));
        let kubeconfig = target.kubeconfig.iter().map(|file| format!(" --kubeconfig {}", shell_word(file.display())));
        let field_manager = field_manager.map(|name| format!(" --field-manager {}", shell_word(name)));
        Aim { connection: context.chain(kubeconfig).collect(), field_manager: field_manager.unwrap_or_default() }
    }

    /// Adds the flags to a command line, if it reaches a cluster.
    pub fn command(&self, line: &str) -> String {
        if let Some((first, others)) = line.split_once(" && ") {
            return format!("{} && {}", self.command(first), self.command(others));
        }
        if line.starts_with("helm ") {
            let renamed = self.connection.strip_prefix(" --context").map(|rest| format!(" --kube-context{rest}"));
            return format!("{line}{}", renamed.as_ref().unwrap_or(&self.connection));
        }
        let is_among = |starts: &[&str]| {
            starts
                .iter()
                .filter_map(|start| line.strip_prefix(start))
                .any(|rest| rest.is_empty() || rest.starts_with(' '))
        };
        if !is_among(&APPLYING) && !is_among(&CONNECTING) {
            return line.to_owned();
        }
        let manager = if is_among(&APPLYING) && !line.contains(" --field-manager") { &self.field_manager } else { "" };
        // What follows these belongs to another program.
        let end = [" -- ", " | ", " >"].iter().filter_map(|mark| line.find(mark)).min().unwrap_or(line.len());
        format!("{}{manager}{}{}", &line[..end], self.connection, &line[end..])
    }

    /// Adds the flags to each command in backticks. A command without arguments is only a name there.
    pub fn text(&self, text: &str) -> String {
        let is_command = |quoted: &str| quoted.split(' ').count() > 2 && !quoted.ends_with(" -f");
        let part = |(number, part): (usize, &str)| match number % 2 == 1 && is_command(part) {
            true => self.command(part),
            false => part.to_owned(),
        };
        Vec::from_iter(text.split('`').enumerate().map(part)).join("`")
    }
}
