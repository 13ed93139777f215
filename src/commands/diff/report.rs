//! Adds the reviews to the report of a comparison.

use std::collections::HashSet;

use kube_verdict::diff::{Diff, Id, Outcome, Step};
use kube_verdict::source::{counted, markdown_prose, markdown_text, visible};
use serde_json::{Value, json};

use super::review::Review;
use crate::apply::decide::Stages;
use crate::change::SECTIONS;
use crate::emit::report::DiffFormat;
use crate::manifest::component_label;
use crate::model::part::logging::RELOADED_LOG4J;
use crate::plan::format::{DiskChange, Rollback, Stage};
use crate::plan::visible_lines;

/// Removes the warning that nothing tells a server of a new file, if that is the logging which it rereads.
pub fn drop_reloaded_logging(diff: &mut Diff) {
    let changes_logging = |outcome: &&Outcome| {
        let [old, new] =
            [&outcome.old, &outcome.new].map(|map| map.as_ref()?.stored["data"]["log4j2.properties"].as_str());
        outcome.changes.len() == 1 && old != new && old.is_some_and(|text| text.starts_with(RELOADED_LOG4J))
    };
    let reread: HashSet<&Id> = diff.outcomes.iter().filter(changes_logging).map(|outcome| &outcome.id).collect();
    diff.stale.retain(|stale| stale.keeps_old || !reread.contains(&stale.config));
}

/// Each change of a topic renames a Job and changes checksums. Those objects come last, and that their pods read the new files
/// goes without saying.
pub fn put_machinery_last(diff: &mut Diff) {
    let is_of_provisioning = |outcome: &Outcome| {
        outcome.new.iter().chain(&outcome.old).any(|one| component_label(&one.stored) == "provisioning")
    };
    let names_entries = |outcome: &Outcome| {
        let mut fields = outcome.changes.iter().filter_map(|change| change.path.0.first());
        fields.any(|field| matches!(field, Step::Field(section) if SECTIONS.contains(&section.as_str())))
    };
    diff.outcomes
        .sort_by_key(|outcome| is_of_provisioning(outcome) && outcome.refusals.is_empty() && !names_entries(outcome));
    let own: HashSet<&Id> =
        diff.outcomes.iter().filter(|outcome| is_of_provisioning(outcome)).map(|outcome| &outcome.id).collect();
    diff.stale.retain(|stale| stale.keeps_old || !own.contains(&stale.config));
}

pub fn report(format: DiffFormat, diff: &Diff, reviews: &[Review]) -> String {
    let mut report = format.report(diff);
    let sections = || reviews.iter().flat_map(sections);
    let edits = || reviews.iter().filter(|review| !review.summary.is_empty()).map(edits);
    match format {
        // The counts stay the last line of the text, and the first line of a comment.
        DiffFormat::Text => {
            let summary = report.trim_end().rfind('\n').map_or(0, |end| end + 1);
            report.insert_str(summary, &sections().map(|section| section.text()).collect::<String>());
            report.insert_str(0, &edits().map(|section| section.text()).collect::<String>());
        }
        DiffFormat::Markdown => {
            let after_summary = report.find('\n').map_or(0, |end| end + 1);
            report.insert_str(
                after_summary,
                &edits().chain(sections()).map(|section| section.markdown()).collect::<String>(),
            );
        }
        DiffFormat::Json => {
            let platforms = reviews.iter().filter(|review| !self::sections(review).is_empty()).map(json);
            let field = format!("{:#}", json!({ "platforms": platforms.collect::<Vec<_>>() }));
            // The report has escaped what could control a terminal, which parsing it would undo.
            report = format!("{},{}\n", report.trim_end().trim_end_matches('}').trim_end(), &field[1..]);
        }
    }
    report
}

#[derive(Default)]
struct Section {
    title: String,
    items: Vec<String>,
    advice: String,
    yaml: String,
}

impl Section {
    fn text(&self) -> String {
        let lines = self.items.iter().chain([&self.advice]).filter(|line| !line.is_empty());
        let lines: String = lines.map(|line| format!("  {}\n", visible(line))).collect();
        // Without indentation, the YAML can be pasted.
        format!("{}:\n{lines}{}\n", visible(&self.title), visible_lines(&self.yaml))
    }

    fn markdown(&self) -> String {
        let items: String = self.items.iter().map(|item| format!("- {}\n", markdown_prose(item))).collect();
        let advice = if self.advice.is_empty() { String::new() } else { markdown_prose(&self.advice) + "\n" };
        // Each line of the YAML begins with a key, so none can end the fence.
        let yaml =
            if self.yaml.is_empty() { String::new() } else { format!("```yaml\n{}```\n", visible_lines(&self.yaml)) };
        let parts = [items, advice, yaml].into_iter().filter(|part| !part.is_empty());
        format!("\n### {}\n{}", markdown_text(&self.title), parts.map(|part| format!("\n{part}")).collect::<String>())
    }
}

fn edits(review: &Review) -> Section {
    Section { title: format!("What changes in {}", name(review)), items: review.summary.clone(), ..Section::default() }
}

fn sections(review: &Review) -> Vec<Section> {
    let mut sections = Vec::new();
    if let Some(stages) = &review.stages {
        let (count, items) = match stages {
            Stages::Planned(plan) => (counted(plan.stages.len(), "stage"), plan.stages.iter().map(line).collect()),
            Stages::Refused(_) | Stages::Unknown => ("stages".to_owned(), Vec::new()),
        };
        let advice = match stages {
            Stages::Refused(reason) => format!("There is no safe plan: {reason}."),
            _ if review.has_runner && !review.is_unstaged && !deletions(review).is_empty() => {
                "The runner carries them out once the values have a key for each PVC that goes.".to_owned()
            }
            _ if review.has_runner && !review.is_unstaged => "The runner carries them out after the merge.".to_owned(),
            _ if review.has_runner => {
                "The runner cannot plan them, because the old manifests carry no values. Add it in a change of its own."
                    .to_owned()
            }
            Stages::Planned(_) => {
                "A sync or `kubectl apply` skips the stages. Run `cpgen apply -f NEW`, or set `gitops.runner`."
                    .to_owned()
            }
            Stages::Unknown => {
                "`cpgen plan change OLD NEW` writes them from the two values files, or says why there are none. \
                                `cpgen apply` carries them out."
                    .to_owned()
            }
        };
        sections.push(Section {
            title: format!("{} needs {count}", name(review)),
            items,
            advice,
            ..Section::default()
        });
    }
    let deletions = deletions(review);
    if !deletions.is_empty() {
        let advice = match review.has_runner {
            true => "The runner first stops, and `cpgen status` shows the keys to add to `accept`.",
            false => "`cpgen apply` first asks for a key for each PVC.",
        };
        let title = format!("Warning: {} loses PVCs, and its nodes copy their data from each other", name(review));
        sections.push(Section { title, items: deletions, advice: advice.to_owned(), ..Section::default() });
    }
    if !review.deleting_keys.is_empty() {
        let title = format!("Warning: each of these keys lets the next run delete a PVC of {}", name(review));
        let items = review.deleting_keys.iter().map(|(key, text)| format!("`{key}` {text}")).collect();
        sections.push(Section { title, items, ..Section::default() });
    }
    if !review.accepted.is_empty() {
        let items = review.accepted.iter().map(|(key, text)| format!("`{key}` {text}")).collect();
        sections.push(Section { title: format!("Accepted for {}", name(review)), items, ..Section::default() });
    }
    if let Some((platform, yaml)) = &review.to_accept {
        let title = format!("To accept the risks after a review, add this to the values of {platform}");
        let advice = match review.is_unstaged {
            true => "An acceptance carries out no stage: a sync would still apply everything at once.".to_owned(),
            false => String::new(),
        };
        sections.push(Section { title, advice, yaml: yaml.clone(), ..Section::default() });
    }
    sections
}

/// Returns a sentence for each disk whose PVCs the stages replace.
fn deletions(review: &Review) -> Vec<String> {
    let Some(Stages::Planned(plan)) = &review.stages else { return Vec::new() };
    let sentence = |change: &DiskChange| {
        let class = change.class.iter().map(|class| format!("the class `{class}`"));
        let kept = Vec::from_iter(class.chain(change.size.iter().map(|size| format!("at most {size}"))));
        let claims = Vec::from_iter(change.pods.iter().map(|pod| format!("{}-{pod}", change.disk)));
        let (claims, condition) = (claims.join(", "), kept.join(" and "));
        (!kept.is_empty()).then(|| format!("Each of these is deleted unless it has {condition}: {claims}"))
    };
    plan.stages.iter().flat_map(|stage| stage.edge.disk_changes()).filter_map(sentence).collect()
}

fn name(review: &Review) -> String {
    review.platform.to_string().trim_end_matches('/').to_owned()
}

fn is_final(stage: &Stage) -> bool {
    matches!(stage.rollback, Rollback::None { .. })
}

fn line(stage: &Stage) -> String {
    format!("`{}` {}{}", stage.edge.folder, stage.title, if is_final(stage) { " (point of no return)" } else { "" })
}

fn json(review: &Review) -> Value {
    let stage =
        |stage: &Stage| json!({ "name": stage.edge.folder, "title": stage.title, "pointOfNoReturn": is_final(stage) });
    let (stages, refusal) = match &review.stages {
        Some(Stages::Planned(plan)) => (plan.stages.iter().map(stage).collect(), None),
        Some(Stages::Refused(reason)) => (Vec::new(), Some(visible(reason))),
        Some(Stages::Unknown) | None => (Vec::new(), None),
    };
    let keys = |all: &[(String, String)]| {
        Value::from_iter(all.iter().map(|(key, text)| json!({ "key": visible(key), "message": visible(text) })))
    };
    json!({
        "namespace": visible(&review.platform.namespace),
        "name": visible(&review.platform.name),
        "needsStages": review.stages.is_some(),
        "stages": stages,
        "noPlan": refusal,
        "runner": review.has_runner,
        "accepted": keys(&review.accepted),
        "replacedDisks": Vec::from_iter(deletions(review).iter().map(|sentence| visible(sentence).to_string())),
        "deletingKeys": keys(&review.deleting_keys),
        "toAccept": review.to_accept.as_ref().map(|(_, yaml)| visible_lines(yaml)),
    })
}
