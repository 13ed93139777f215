//! What a finding asks the user to do, and the one place that words it for the tool that applies the platform.

use kube_verdict::source::shell_word;
use serde::Serialize;
use serde_json::Value;

use crate::manifest::is_runner;
use crate::observe::owner::{self, Owner, Tool};
use crate::observe::{Observation, pod, record};

pub const SELECTIVE_SYNC: &str = "Do not sync single resources, because Argo CD would skip the runner.";

#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(tag = "type", rename_all = "kebab-case")]
pub enum Remedy {
    /// Deliver an edit of the values.
    Change,
    /// The same for an edit that needs stages.
    StagedChange,
    /// Restore the rendered objects.
    Reapply,
    Revert,
    /// Continue a run that has stopped.
    Resume,
    /// Pass a point of no return.
    Accept {
        name: String,
    },
    RerunJob {
        job: String,
    },
    /// Let provisioning correct drift.
    Repair {
        schedule: String,
    },
    EndSync,
    Restart {
        pod: String,
    },
    /// It deletes data, so it comes last, and is never `next`.
    ReplaceDisks {
        pod: String,
        disks: Vec<String>,
    },
}

/// A remedy for one platform.
#[derive(Clone, Debug, Serialize)]
pub struct Instruction {
    #[serde(flatten)]
    pub remedy: Remedy,
    /// `None` if it takes the user's files, or a commit.
    pub command: Option<String>,
    #[serde(skip)]
    pub text: String,
    /// True if `text` leaves the command to `next`, because that shows its steps and asks, or loses nothing.
    #[serde(skip)]
    pub is_next: bool,
}

/// Who changes a platform.
pub enum Applier {
    Cpgen,
    Kubectl,
    Helm(Owner),
    /// Argo CD or Flux, without the runner.
    Sync(Owner),
    /// The owner is unknown if the tool has left no marks.
    Runner(Option<Owner>),
}

impl Applier {
    pub fn of(observation: &Observation) -> Applier {
        let owner = owner::of(observation.workloads()).into_iter().next();
        let maps = observation.surroundings.iter().filter_map(|around| around.config_maps.known());
        let has_runner = observation.objects.iter().any(is_runner)
            || maps.flatten().any(|map| map.name.strip_suffix("-runner") == Some(&observation.platform));
        match owner {
            Some(owner) if owner.tool == Tool::Helm => Applier::Helm(owner),
            _ if has_runner => Applier::Runner(owner.or_else(|| owner::of(&observation.objects).pop())),
            Some(owner) => Applier::Sync(owner),
            None if observation.stored_record().is_some() => Applier::Cpgen,
            None => Applier::Kubectl,
        }
    }

    pub fn word(&self) -> &'static str {
        match self {
            Applier::Cpgen => "cpgen",
            Applier::Kubectl => "kubectl",
            Applier::Helm(_) => "helm",
            Applier::Sync(Owner { tool: Tool::ArgoCd, .. }) => "argocd",
            Applier::Sync(_) => "flux",
            Applier::Runner(_) => "runner",
        }
    }

    fn owner(&self) -> Option<&Owner> {
        match self {
            Applier::Helm(owner) | Applier::Sync(owner) | Applier::Runner(Some(owner)) => Some(owner),
            _ => None,
        }
    }
}

/// Returns `NAME -n NAMESPACE`.
fn arguments(owner: &Owner) -> String {
    match owner.name.split_once('/') {
        Some((namespace, name)) => format!("{} -n {}", shell_word(name), shell_word(namespace)),
        None => shell_word(&owner.name),
    }
}

/// Returns the command that lets a GitOps tool apply its current commit.
fn sync(owner: &Owner) -> Option<String> {
    match (owner.tool, owner.kind) {
        (Tool::ArgoCd, _) => Some(format!("argocd app sync {}", shell_word(&owner.name))),
        (Tool::Flux, "HelmRelease") => Some(format!("flux reconcile helmrelease {} --force", arguments(owner))),
        (Tool::Flux, _) => Some(format!("flux reconcile kustomization {}", arguments(owner))),
        (Tool::Helm, _) => None,
    }
}

pub fn is_hook(job: &Value) -> bool {
    job["metadata"]["annotations"]["argocd.argoproj.io/hook"].is_string()
}

/// Returns the command that starts a Job of a CronJob. It works again, because each Job gets another name.
pub fn run_now(observation: &Observation, cron_job: &str) -> String {
    format!("kubectl create job -n {} --from=cronjob/{cron_job} {cron_job}-$RANDOM", observation.namespace)
}

impl Remedy {
    pub fn worded(self, observation: &Observation) -> Instruction {
        use Applier::{Cpgen, Helm, Kubectl, Runner, Sync};
        let (Observation { platform, namespace, .. }, applier) = (observation, &Applier::of(observation));
        let tool = applier.owner().map_or("the GitOps tool".to_owned(), |owner| format!("the {owner}"));
        let resume = || observation.stored_record().and_then(record::resume).map(str::to_owned);
        let has_stopped = observation.stage().is_some() && observation.lock_holder().is_none();
        match (&self, applier) {
            (Remedy::Change | Remedy::StagedChange, Cpgen) | (Remedy::StagedChange, Kubectl) => self.says("Apply changed values with `cpgen apply`."),
            (Remedy::Change, Kubectl) => self.says("Render changed values, and apply the manifests."),
            (Remedy::Change, Helm(_)) => self.says(&format!("Render changed values with `--chart`, and upgrade {tool}.")),
            (Remedy::StagedChange, Helm(_)) => self.says(&format!(
                "Helm cannot make this change. Run `cpgen apply` with `--accept other-owner --field-manager helm`, and then \
                 upgrade {tool} with `--take-ownership`."
            )),
            (Remedy::StagedChange, Sync(_)) => self.says(&format!(
                "This change needs stages, which {tool} runs only with `gitops.runner`. Merge that first: see cpgen's docs/gitops.md."
            )),
            (Remedy::Change | Remedy::StagedChange, Sync(_) | Runner(_)) => self.says(&format!("Merge changed values, so that {tool} applies them.")),

            // Other values than those of the plan would begin another one.
            (Remedy::Reapply | Remedy::RerunJob { .. }, _) if has_stopped => Remedy::Resume.worded(observation),
            (Remedy::Reapply | Remedy::RerunJob { .. }, _) if observation.lock_holder().is_some() => {
                self.says("A run has the lock. Wait for its end, and look again.")
            }
            (Remedy::Reapply | Remedy::RerunJob { .. } | Remedy::Repair { .. }, Cpgen) if observation.stage().is_none() => self.leads_to(
                "Apply the values again.",
                Some(format!(
                    "live=$(mktemp -d)/live && cpgen show values --live --name {platform} -n {namespace} --output-dir \"$live\" && \
                     cpgen apply -f \"$live/values.yaml\" -n {namespace}"
                )),
            ),
            (Remedy::Reapply, Cpgen | Kubectl) => self.says("Apply the manifests again."),
            (Remedy::Reapply, Helm(_)) => self.says(&format!("Upgrade {tool} with the same chart.")),
            (Remedy::Reapply, Sync(_) | Runner(_)) => self.quotes(&format!("Let {tool} apply the platform again"), applier.owner().and_then(sync)),
            (Remedy::RerunJob { job }, _) => {
                let (deletion, again) = (format!("kubectl delete job -n {namespace} {job}"), Remedy::Reapply.worded(observation));
                match again.command {
                    Some(sync) => self.quotes("Run the Job again", Some(format!("{deletion} && {sync}"))),
                    None => self.quotes("Delete the Job", Some(deletion)).and(&again.text),
                }
            }
            // A repair can shorten a retention, and this command does not ask.
            (Remedy::Repair { schedule }, _) => self.quotes("Repair it", Some(run_now(observation, schedule))),

            (Remedy::Revert, Cpgen) => self.quotes("To undo the change, apply the previous values", Some(format!("cpgen rollback --name {platform} -n {namespace}"))),
            (Remedy::Revert, Kubectl) => self.says("To undo the change, apply the previous values."),
            (Remedy::Revert, Helm(owner)) => self.quotes("To undo the change, roll the release back", Some(format!("helm rollback {}", arguments(owner)))),
            (Remedy::Revert, Sync(_) | Runner(_)) => self.says("To undo the change, revert its commit."),

            (Remedy::Resume, Runner(owner)) => self.restart_of_runner(observation, owner.as_ref()),
            (Remedy::Resume, _) => self.leads_to("Run the command that has stopped again, with the same values or folder.", resume()),
            (Remedy::Accept { name }, _) => {
                let sure = "When you are sure that you need no rollback,";
                match applier {
                    Runner(_) => self.says(&format!("{sure} merge the entry for `{name}` that the runner has printed into `accept`.")),
                    _ => self.quotes(&format!("{sure} apply again with `--accept {name}`"), resume().map(|line| format!("{line} --accept {}", shell_word(name)))),
                }
            }
            (Remedy::EndSync, _) => self.leads_to(
                "If the earlier sync still runs after you have merged, end that sync.",
                applier.owner().map(|owner| format!("argocd app terminate-op {}", shell_word(&owner.name))),
            ),

            (Remedy::Restart { pod }, _) => self.leads_to(
                "The other pods can do without it, so you can restart it.",
                Some(format!("cpgen restart {pod} --name {platform} -n {namespace} --accept unhealthy")),
            ),
            (Remedy::ReplaceDisks { pod, disks }, _) => self.quotes(
                super::erasure::REPLACE,
                Some(format!("cpgen restart {pod} --name {platform} -n {namespace} --replace-disk={}", disks.join(","))),
            ),
        }
    }

    /// Argo CD creates its hooks again at each sync. Flux creates the runner's Job only if it is missing, and from a Kustomization of its own.
    fn restart_of_runner(&self, observation: &Observation, owner: Option<&Owner>) -> Instruction {
        let jobs = Vec::from_iter(observation.objects.iter().filter(|object| is_runner(object)));
        if jobs.iter().any(|job| is_hook(job)) || owner.is_some_and(|owner| owner.tool == Tool::ArgoCd) {
            return self
                .quotes("To try the same commit again, sync the Application", owner.and_then(sync))
                .and(SELECTIVE_SYNC);
        }
        let newest = jobs.into_iter().max_by_key(|job| pod::created(job));
        let deletion = newest.map(|job| format!("kubectl delete job -n {} {}", observation.namespace, pod::name(job)));
        let commands = Vec::from_iter(deletion.into_iter().chain(owner::of(newest).first().and_then(sync)));
        let command = (!commands.is_empty()).then(|| commands.join(" && "));
        self.quotes("To try the same commit again, delete the runner's Job, and let the tool sync", command)
    }

    fn says(&self, text: &str) -> Instruction {
        Instruction { remedy: self.clone(), command: None, text: text.to_owned(), is_next: false }
    }

    fn leads_to(&self, text: &str, command: Option<String>) -> Instruction {
        Instruction { command, is_next: true, ..self.says(text) }
    }

    fn quotes(&self, clause: &str, command: Option<String>) -> Instruction {
        let text = command.as_ref().map_or(format!("{clause}."), |command| format!("{clause}: `{command}`."));
        Instruction { command, ..self.says(&text) }
    }
}

impl Instruction {
    fn and(self, sentence: &str) -> Instruction {
        Instruction { text: format!("{} {sentence}", self.text), ..self }
    }
}
