//! One run against one platform: its connection, its lock and its record.

use std::collections::BTreeSet;
use std::sync::mpsc::channel;

use kube_verdict::schema::Minor;

use super::console::Console;
use super::inventory::{Terms, values_of};
use super::lease::Lease;
use super::record::Record;
use super::{Error, Host, Options, Result, requirements};
use crate::cluster::{ApplyMode, ErrorKind, Kubectl, ObjectRef, Query};
use crate::manifest::Object;
use crate::model::resolved::PLATFORM_LABEL;
use crate::observe::Observation;
use crate::observe::history::Revision;
use crate::plan::{Request, Side};

/// The kinds that built-in templates render in a namespace.
pub const KINDS: &str = "configmap service serviceaccount deployment.apps statefulset.apps job.batch cronjob.batch \
                     poddisruptionbudget.policy horizontalpodautoscaler.autoscaling ingress.networking.k8s.io \
                     networkpolicy.networking.k8s.io role.rbac.authorization.k8s.io rolebinding.rbac.authorization.k8s.io \
                     podmonitor.monitoring.coreos.com prometheusrule.monitoring.coreos.com \
                     certificate.cert-manager.io issuer.cert-manager.io \
                     tlsroute.gateway.networking.k8s.io route.route.openshift.io";

/// What the command line has set up.
#[derive(Clone, Copy)]
pub(crate) struct Context<'a> {
    pub options: &'a Options,
    pub kubectl: &'a dyn Kubectl,
    pub host: &'a dyn Host,
    /// What rendering needs beside values.
    pub request: &'a Request<'a>,
}

pub struct Session<'a> {
    pub options: &'a Options,
    pub kubectl: &'a dyn Kubectl,
    pub host: &'a dyn Host,
    pub request: &'a Request<'a>,
    pub console: Console<'a>,
    pub platform: &'a str,
    pub namespace: &'a str,
    pub terms: Terms,
    pub record: Record,
    /// The values that the user wants, if the run knows them.
    pub wanted: Option<Side>,
    /// What Kubernetes goes on with if the run ends now. `None` while it has changed nothing.
    pub aftermath: Option<String>,
    /// What the same command does after that.
    pub sequel: &'static str,
    /// The revision that this run leads to, once it has changed something.
    pub revision: Option<Revision>,
    /// The revision whose values `cpgen rollback` has taken.
    pub rollback_to: Option<u64>,
    /// How the user undoes the leg that runs.
    pub way_back: Option<String>,
    /// The record as the cluster has it.
    stored: Option<Record>,
    /// `None` in a dry run.
    lease: Option<&'a Lease<'a>>,
}

/// Connects, checks what `objects` need, and does `work` under the lock. The lock is released however that ends.
pub fn open(
    context: Context,
    platform: &str,
    objects: &[Object],
    work: impl FnOnce(&mut Session) -> Result<()>,
) -> Result<()> {
    let Context { options, kubectl, host, request } = context;
    let console = Console::new(options, host);
    let server = kubectl.server()?;
    let namespace = &namespace(context, objects)?;
    let of = server.context.as_deref().unwrap_or("of this pod");
    console.say(format!("platform {platform} in namespace {namespace}, context {of} (Kubernetes {})", server.version));
    let minor =
        Minor::all().rfind(|minor| minor.number() <= server.minor.unwrap_or(u32::MAX)).unwrap_or_else(Minor::oldest);
    let field_manager = options.field_manager.clone();
    let mode = ApplyMode { is_server_side: options.is_server_side, field_manager, is_dry_run: false };
    let terms = Terms { minor, mode, rendered: BTreeSet::new(), trusts_labels: true };
    let lease = &Lease::new(kubectl, host, namespace, platform);
    let mut session = Session {
        options,
        kubectl,
        host,
        request,
        console,
        platform,
        namespace,
        terms,
        record: Record::default(),
        wanted: None,
        aftermath: None,
        sequel: "the same command continues",
        revision: None,
        rollback_to: None,
        way_back: None,
        stored: None,
        lease: (!options.is_dry_run).then_some(lease),
    };
    let result = session.begin(objects).and_then(|()| {
        std::thread::scope(|scope| {
            let (_running, end) = channel();
            scope.spawn(move || lease.beat(&end));
            work(&mut session)
        })
    });
    lease.release();
    // Ctrl-C also ends the kubectl that runs, so any error can be its result.
    result.map_err(|error| if host.is_interrupted() { session.interruption() } else { error })
}

fn namespace(context: Context, objects: &[Object]) -> Result<String> {
    let named: BTreeSet<&str> =
        objects.iter().filter_map(Object::namespace).chain(context.options.namespace.as_deref()).collect();
    match Vec::from_iter(named)[..] {
        [] => Ok(context.kubectl.default_namespace()?),
        [only] => Ok(only.to_owned()),
        [first, second, ..] => {
            Err(Error::Usage(format!("a platform has one namespace, and this has `{first}` and `{second}`")))
        }
    }
}

impl Session<'_> {
    fn begin(&mut self, objects: &[Object]) -> Result<()> {
        self.check_cluster(objects)?;
        if !self.options.is_rollback && !objects.is_empty() {
            requirements::check(self.kubectl, self.namespace, objects, &mut self.console)?;
        }
        self.lease.map_or(Ok(()), |lease| lease.take(&self.console))?;
        if let Some(found) = self.kubectl.get(self.namespace, &[Record::reference(self.platform)])?.pop() {
            self.record = Record::of(&found, self.platform)?;
            self.stored = Some(self.record.clone());
            self.terms.trusts_labels = false;
            self.terms.rendered.extend(self.record.objects.iter().cloned());
        }
        Ok(())
    }

    /// Fails after Ctrl-C, and if another run may have taken over.
    pub fn hold(&self) -> Result<()> {
        if self.host.is_interrupted() {
            return Err(self.interruption());
        }
        self.lease.map_or(Ok(()), Lease::check)
    }

    fn interruption(&self) -> Error {
        Error::Interrupted(match &self.aftermath {
            Some(aftermath) => format!("{aftermath}. The lock is free, and {}", self.sequel),
            None => "this run has changed nothing".to_owned(),
        })
    }

    pub fn has_record(&self) -> bool {
        self.stored.is_some()
    }

    pub fn save(&mut self) -> Result<()> {
        self.stored = Some(self.record.clone());
        self.write(&self.record)
    }

    /// Adds objects to the record in the cluster, without what this run has decided and not yet begun. Without a record, the next
    /// run finds them by their labels.
    pub fn remember(&mut self, objects: &BTreeSet<ObjectRef>) -> Result<()> {
        self.stored.iter_mut().for_each(|stored| stored.objects.extend(objects.iter().cloned()));
        self.stored.as_ref().map_or(Ok(()), |stored| self.write(stored))
    }

    fn write(&self, record: &Record) -> Result<()> {
        self.hold()?;
        Ok(self.kubectl.apply(self.namespace, &[&record.config_map(self.platform)], &ApplyMode::bookkeeping())?)
    }

    /// Returns the query for the platform's objects of these kinds.
    pub fn query(&self, kinds: &[&str]) -> Query {
        Query::new(Some(self.namespace), kinds).label(PLATFORM_LABEL, Some(self.platform))
    }

    /// Reads the platform, whatever has the name of one of `wanted`, and `others`.
    pub fn observe(&self, wanted: &[Object], others: &[ObjectRef]) -> Result<Observation> {
        let names: BTreeSet<ObjectRef> = values_of(wanted).map(ObjectRef::of).chain(others.iter().cloned()).collect();
        let needed: BTreeSet<String> = values_of(wanted)
            .map(ObjectRef::of)
            .chain(self.terms.rendered.iter().cloned())
            .map(|name| name.resource())
            .collect();
        let mut kinds: BTreeSet<&str> = needed.iter().map(String::as_str).chain(["pod"]).collect();
        kinds.extend(self.kubectl.served(&KINDS.split_whitespace().collect::<Vec<_>>())?);
        let listing = self.kubectl.list(&self.query(&Vec::from_iter(kinds)))?;
        let mut observation = Observation {
            platform: self.platform.to_owned(),
            namespace: self.namespace.to_owned(),
            ..Observation::default()
        };
        for (kind, error) in listing.unread {
            // A kind whose CRD is gone has no objects.
            if error.kind == ErrorKind::Forbidden && needed.contains(&kind) {
                return Err(error.into());
            }
            observation.unread.insert(kind, error.message);
        }
        let listed: BTreeSet<ObjectRef> = listing.objects.iter().map(ObjectRef::of).collect();
        let unlabelled = self.kubectl.get(self.namespace, &Vec::from_iter(names.difference(&listed).cloned()))?;
        for object in listing.objects.into_iter().chain(unlabelled) {
            let is_wanted = || values_of(wanted).any(|own| ObjectRef::of(own) == ObjectRef::of(&object));
            match object["kind"].as_str() {
                Some("Pod") if !is_wanted() => observation.pods.push(object),
                Some("PersistentVolumeClaim") if !is_wanted() => observation.claims.push(object),
                _ => observation.objects.push(object),
            }
        }
        Ok(observation)
    }
}
