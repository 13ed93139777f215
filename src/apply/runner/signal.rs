//! The Job `NAME-runner-plan`, by which Argo CD sees an unfinished plan. It never has a pod.
//!
//! Hooks count neither for the health of an Application nor for its sync status, and each retry deletes the hook with its log.
//! This Job is no hook, and has the marks of the Application. So while it exists:
//!
//! - The Application is OutOfSync, and a revert starts a sync even if the cluster has the reverted manifests.
//! - The Application is Progressing, or Degraded when the Job has failed. Its annotations then have the reason and the log.

use kube_verdict::source::visible;
use serde_json::{Value, json};

use super::objects::name;
use crate::apply::Result;
use crate::apply::writer::Writer;
use crate::cluster::{Kubectl, ObjectRef, Retrying};
use crate::manifest::json::text;
use crate::observe::health::runner::{LOG, REASON};

const ID: &str = "cpgen.dev/runner-id";
const TRACKING: &str = "argocd.argoproj.io/tracking-id";
/// All annotations of an object hold 256 KiB.
const MOST_LOG_BYTES: usize = 100 << 10;

pub struct Signal<'a> {
    pub kubectl: &'a Retrying<'a>,
    pub namespace: &'a str,
    pub platform: &'a str,
    /// The id of the input.
    pub id: &'a str,
}

impl Signal<'_> {
    fn writer(&self) -> Writer<'_> {
        Writer { kubectl: self.kubectl, namespace: self.namespace, lease: None }
    }

    fn reference(&self) -> ObjectRef {
        ObjectRef::new("batch", "Job", &format!("{}-plan", name(self.platform)))
    }

    /// Shows that a plan runs. The failure of an earlier try with the same values stays.
    pub fn begin(&self) -> Result<()> {
        match self.kubectl.get(self.namespace, &[self.reference()])?.pop() {
            Some(live) if live["metadata"]["annotations"][ID] == self.id => Ok(()),
            Some(_) => self.end().and_then(|()| self.write(&json!({}))),
            None => self.write(&json!({})),
        }
    }

    /// Lets the Job fail, by a deadline.
    pub fn fail(&self, reason: &str, log: &str) -> Result<()> {
        self.begin()?;
        let end = &log[log.ceil_char_boundary(log.len().saturating_sub(MOST_LOG_BYTES))..];
        let annotations = json!({ REASON: visible(reason), LOG: end });
        self.write(&json!({ "metadata": { "annotations": annotations }, "spec": { "activeDeadlineSeconds": 1 } }))
    }

    pub fn end(&self) -> Result<()> {
        let live = self.kubectl.get(self.namespace, &[self.reference()])?;
        self.writer().discard(&Vec::from_iter(&live))
    }

    fn write(&self, fields: &Value) -> Result<()> {
        let hook = ObjectRef::new("batch", "Job", &name(self.platform));
        // Somebody has terminated the sync.
        let Some(hook) = self.kubectl.get(self.namespace, &[hook])?.pop() else { return Ok(()) };
        let name = self.reference().name;
        let mut annotations = json!({ ID: self.id });
        // The id names the object that has it: `APPLICATION:GROUP/KIND:NAMESPACE/NAME`.
        let tracking = hook["metadata"]["annotations"][TRACKING].as_str().and_then(|id| id.rsplit_once('/'));
        if let Some((start, _)) = tracking {
            annotations[TRACKING] = format!("{start}/{name}").into();
        }
        // Admission policies judge the template too.
        let template = json!({ "spec": hook["spec"]["template"]["spec"] });
        let mut job = json!({
            "apiVersion": text(&hook, "/apiVersion"),
            "kind": "Job",
            "metadata": { "name": name, "labels": hook["metadata"]["labels"], "annotations": annotations },
            "spec": { "parallelism": 0, "completions": 1, "template": template },
        });
        json_patch::merge(&mut job, fields);
        self.writer().store(&[&job])
    }
}
