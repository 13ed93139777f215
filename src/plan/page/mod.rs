//! The pages of a plan: one for each folder, and an overview.

mod changes;
mod commands;

use std::path::{Path, PathBuf};

use kube_verdict::source::visible;

use super::Written;
use super::format::{Action, Edge, Plan, Restart, Rollback, Stage};
use crate::passwords::masked;
use crate::values::{from_value, write};
use changes::changes;
use commands::commands;

/// The first line of each page.
pub(super) const MARK: &str = "<!-- Written by `cpgen plan`, which replaces this file. -->\n";
pub(crate) const PAGE: &str = "README.md";

/// Longer overlays are only in `plan.json`.
const MOST_LINES: usize = 60;

/// Returns the path and the text of each page.
pub(super) fn pages(root: &Path, written: &Written) -> Vec<(PathBuf, String)> {
    let plan = &written.plan;
    let warning = order_warning(written);
    let mut pages = vec![(root.join(PAGE), overview(root, written, warning))];
    for (name, folder) in &written.folders {
        let parts = match plan.position(name) {
            Some(position) => {
                let mut parts = stage(root, written, &plan.stages[position], warning, &folder.about, &folder.then);
                parts.push(changes(written, plan.before(position), name));
                parts
            }
            None => vec![
                format!("# {name}"),
                folder.about.clone(),
                "It is no stage. The pages of the stages say when to apply it.".to_owned(),
            ],
        };
        pages.push((root.join(name).join(PAGE), join(parts)));
    }
    pages
}

fn join(parts: Vec<String>) -> String {
    let parts: Vec<&str> = parts.iter().map(|part| part.trim()).filter(|part| !part.is_empty()).collect();
    format!("{MARK}{}\n", parts.join("\n\n"))
}

fn order_warning(written: &Written) -> &'static str {
    let plan = &written.plan;
    if plan.start.starts_with("00") {
        return "";
    }
    "**Do not apply the folders in sorted order.** `10-` sorts before `2-`, and not every folder is a stage. Follow the table of the plan."
}

fn overview(root: &Path, written: &Written, warning: &str) -> String {
    let plan = &written.plan;
    let mut table = String::from(
        "| stage | what it does | pods that restart or stop | risks to accept | rollback |\n|---|---|---|---|---|\n",
    );
    for stage in &plan.stages {
        let [pods, risks, back] = cells(stage);
        table.push_str(&format!(
            "| [{0}]({0}/{PAGE}) | {1} | {pods} | {risks} | {back} |\n",
            stage.edge.folder, stage.title
        ));
    }
    let how = format!(
        "```text\ncpgen apply {}\n```\n\nThis runs one stage after another, and stops before a point of no return. With `--rollback`, it \
         undoes the stages of an unfinished plan. Or follow the page of each stage: its folder has the manifests of the whole platform. \
         With Argo CD or Flux, turn pruning on, and change the path to the next folder when the Job of a stage is complete.",
        kube_verdict::source::shell_word(root.display())
    );
    join(vec![format!("# {}", plan.title), written.about.clone(), how, warning.to_owned(), table, drawing(plan)])
}

/// Returns what restarts, the risks to accept, and the rollback, each in a few words.
fn cells(stage: &Stage) -> [String; 3] {
    let list = |mut names: Vec<&str>| {
        names.dedup();
        if names.is_empty() { "none".to_owned() } else { names.join(", ") }
    };
    let back = match &stage.rollback {
        Rollback::Edges { edges, .. } => {
            edges.iter().map(|edge| edge.folder.as_str()).collect::<Vec<_>>().join(", then ")
        }
        Rollback::Replan { .. } => "by a new plan".to_owned(),
        Rollback::Stays { .. } => "not needed".to_owned(),
        Rollback::None { .. } => "NONE".to_owned(),
    };
    let risks = stage.edge.risks.iter().filter(|risk| !risk.handled).map(|risk| risk.rule.as_str());
    [list(stage.edge.restarts.iter().map(|one| one.workload.as_str()).collect()), list(risks.collect()), back]
}

/// Returns the stages for a terminal, two lines for each.
pub(crate) fn summary(stages: &[Stage]) -> String {
    let width = stages.iter().map(|stage| stage.edge.folder.len()).max().unwrap_or(0);
    let lines = |stage: &Stage| {
        let [pods, _, back] = cells(stage);
        let restarts = &stage.edge.restarts;
        let verb =
            if !restarts.is_empty() && restarts.iter().all(Restart::only_stops) { "stops pods of" } else { "restarts" };
        format!(
            "  {:width$}  {}\n  {:width$}    {verb}: {pods}; rollback: {back}\n",
            stage.edge.folder, stage.title, ""
        )
    };
    visible_lines(&stages.iter().map(lines).collect::<String>())
}

/// Makes control characters visible, and keeps the lines.
pub(crate) fn visible_lines(text: &str) -> String {
    text.lines().map(|line| visible(line) + "\n").collect()
}

fn drawing(plan: &Plan) -> String {
    let node = |folder: &str| format!("{}[\"{folder}\"]", format!("s{folder}").replace('-', "_"));
    let mut lines = Vec::new();
    for (position, stage) in plan.stages.iter().enumerate() {
        let arrow = if matches!(stage.rollback, Rollback::None { .. }) { "==>|no return|" } else { "-->" };
        lines.push(format!("  {} {arrow} {}", node(plan.before(position)), node(&stage.edge.folder)));
        let mut from = &stage.edge.folder;
        for edge in stage.rollback.edges() {
            lines.push(format!("  {} -.->|rollback| {}", node(from), node(&edge.folder)));
            from = &edge.folder;
        }
    }
    format!("```mermaid\nflowchart TD\n{}\n```", lines.join("\n"))
}

fn stage(root: &Path, written: &Written, stage: &Stage, warning: &str, about: &str, then: &str) -> Vec<String> {
    let mut parts = vec![format!("# {}", stage.title), about.to_owned(), warning.to_owned()];
    if matches!(stage.rollback, Rollback::None { .. }) {
        parts.push("**After this stage you cannot go back.**".to_owned());
    }
    let values = write(&from_value(masked("", &stage.values)), false);
    if !stage.values.is_null() && values.lines().count() <= MOST_LINES {
        parts.push(format!("These values change:\n\n```yaml\n{values}```"));
    }
    parts.extend(edge(root, written, &stage.edge));
    parts.extend([then.to_owned(), "## Rollback".to_owned(), stage.rollback.note().to_owned()]);
    parts.extend(stage.rollback.edges().iter().flat_map(|one| edge(root, written, one)));
    parts
}

fn edge(root: &Path, written: &Written, edge: &Edge) -> Vec<String> {
    let restarts: String = edge.restarts.iter().map(|one| format!("- `{}`: {}\n", one.workload, one.course)).collect();
    let mut parts = vec![if restarts.is_empty() {
        "No pod restarts.".to_owned()
    } else {
        format!("Pods restart or stop:\n\n{restarts}")
    }];
    for (is_handled, heading) in [
        (false, "**Data or service at risk:**"),
        (true, "`cpgen diff` reports these risks, which the plan has removed:"),
    ] {
        let risks = edge.risks.iter().filter(|risk| risk.handled == is_handled);
        // In a block, because the sentences have the user's text.
        let lines: String = risks
            .map(|risk| visible(format_args!("[{}] {}: {}", risk.rule, risk.object, risk.sentence)) + "\n")
            .collect();
        parts.extend((!lines.is_empty()).then(|| format!("{heading}\n\n```text\n{lines}```")));
    }
    parts.push(format!("```sh\n{}```", commands(written, root, edge)));
    let mut before_apply = edge.actions.iter().take_while(|action| !matches!(action, Action::Apply { .. }));
    if edge.disk_changes().next().is_some() {
        parts.push(
            "With Argo CD or Flux, suspend the sync for this command, or let `gitops.runner` carry out the change."
                .to_owned(),
        );
    } else if edge
        .actions
        .iter()
        .any(|action| matches!(action, Action::OrphanStatefulSet { .. } | Action::ReplacePods { .. }))
    {
        let text = "With Argo CD or Flux, change the path first. The sync fails for the StatefulSets until you have run the commands \
                    before `kubectl apply`. Delete pods as above afterwards. Never force the sync: that deletes all pods at once.";
        parts.push(text.to_owned());
    } else if edge.actions.iter().any(|action| matches!(action, Action::RestorePvcs { .. })) {
        parts.push(
            "With Argo CD or Flux, create the PVCs before the first sync, which would make empty ones.".to_owned(),
        );
    } else if before_apply.any(|action| matches!(action, Action::RunJob { .. })) {
        parts.push(
            "With Argo CD or Flux, let the Job of the stage before run again just before you change the path."
                .to_owned(),
        );
    }
    parts
}
