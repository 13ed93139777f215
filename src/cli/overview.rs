//! The page of `cpgen --help`. clap lists all commands under one heading, so this module writes the list.

use clap::Command;
use clap::builder::styling::Styles;

const GROUPS: [(&str, &[&str]); 4] = [
    ("Start", &["init", "import", "secrets", "show", "explain", "completion"]),
    ("Check", &["validate", "lint", "diff"]),
    ("Change", &["render", "apply", "plan", "rollback", "uninstall"]),
    ("Operate", &["status", "forward", "restart", "history", "report"]),
];

const EXAMPLES: &str = "
  cpgen init                         Write values.yaml for a test cluster
  cpgen render | kubectl apply -f -  Start that platform
  cpgen status                       See whether it is healthy

`cpgen COMMAND --help` shows the flags and examples of a command.";

/// A method for `#[command]`, which calls it when the commands are there.
pub(super) trait Overview {
    fn with_overview(self) -> Self;
}

impl Overview for Command {
    fn with_overview(self) -> Command {
        let page = template(&self);
        self.help_template(page)
    }
}

/// Returns clap's template for the page.
fn template(all: &Command) -> String {
    let styles = Styles::default();
    let (header, literal) = (styles.get_header(), styles.get_literal());
    let mut page = "{about}\n\n{usage-heading} {usage}\n".to_owned();
    for (title, names) in GROUPS {
        page += &format!("\n{header}{title}:{header:#}\n");
        for command in names.iter().filter_map(|name| all.find_subcommand(name)) {
            let about = command.get_about().cloned().unwrap_or_default();
            page += &format!("  {literal}{:<10}{literal:#}  {about}\n", command.get_name());
        }
    }
    page + &format!("\n{header}Examples:{header:#}{EXAMPLES}\n\n{header}Options:{header:#}\n{{options}}{{after-help}}")
}
