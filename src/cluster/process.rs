//! [`Kubectl`] by the program of that name.

use std::process::Stdio;
use std::sync::OnceLock;
use std::time::Duration;

use serde_json::{Value, json};

use super::batches::{self, BURST, MOST_NAMES, MOST_OBJECTS};
use super::child::{Background, Finished};
use super::request::plural;
use super::scripts::Scripts;
use super::watch::{Stream, Watches};
use super::{
    ApplyMode, Cascade, DryRun, Error, ErrorKind, Exec, Failure, Kubectl, LIMIT, Listing, Logs, ObjectRef, Outline,
    Patch, Query, Result, Server, Target, Tunnel, at_once, both, compare_and_delete, list_items, minor_of, paths,
    references, try_at_once,
};
use crate::manifest::json::unpacked;

/// Prints the name of each object with its keys, `*` for a default class, and `^UID` for each owner.
const OUTLINES: &str = r#"-o=go-template={{define "one"}}{{.metadata.name}}{{range $key, $_ := .data}} {{$key}}{{end}}{{range $key, $_ := .binaryData}} {{$key}}{{end}}{{range $key, $value := .metadata.annotations}}{{if eq $key "storageclass.kubernetes.io/is-default-class" "ingressclass.kubernetes.io/is-default-class"}}{{if eq $value "true"}} *{{end}}{{end}}{{end}}{{if .metadata.deletionTimestamp}} !{{end}}{{range .metadata.ownerReferences}} ^{{.uid}}{{end}}{{"\n"}}{{end}}{{if .metadata.name}}{{template "one" .}}{{else}}{{range .items}}{{template "one" .}}{{end}}{{end}}"#;

/// The first kubectl with `delete --interactive`.
const ASKS_FROM_MINOR: u32 = 29;

/// Returns the flag against a kuberc's dry run. It is left out without a kuberc, because scripts that guard kubectl take any
/// `--dry-run` for harmless.
fn no_dry_run() -> &'static [&'static str] {
    let is_in_home = || std::env::home_dir().is_some_and(|home| home.join(".kube/kuberc").exists());
    if std::env::var_os("KUBERC").is_some() || is_in_home() { &["--dry-run=none"] } else { &[] }
}

fn is_in_pod() -> bool {
    std::env::var_os("KUBERNETES_SERVICE_HOST").is_some()
}

/// Starts kubectl for each call. A kuberc can change the default of any flag, so calls that write state theirs.
pub struct Process {
    target: Target,
    /// The minor version of kubectl itself.
    client_minor: OnceLock<Option<u32>>,
    served: OnceLock<String>,
    server_path: OnceLock<Option<String>>,
    /// True if kubectl leaves that path out of raw requests.
    drops_server_path: OnceLock<bool>,
    scripts: Scripts,
    /// The proxy uses them too, so that the deleted Jobs outlast it.
    pub(super) watches: Watches,
}

impl Process {
    /// Makes no call. Without a context, each call goes to the one that is current then.
    pub fn new(target: Target) -> Process {
        let (client_minor, served, server_path, drops_server_path, scripts, watches) = Default::default();
        Process { target, client_minor, served, server_path, drops_server_path, scripts, watches }
    }

    /// Stays with the context that is current now, even if another terminal changes it. Whatever writes needs this.
    pub fn pinned(target: Target) -> Result<Process> {
        let mut process = Process::new(target);
        if process.target.context.is_none() {
            let current = process.ask(&["config", "current-context"])?;
            process.target.context = current.is_success.then(|| current.stdout.trim().to_owned());
        }
        Ok(process)
    }

    /// Returns the cluster that its calls go to.
    pub(crate) fn target(&self) -> &Target {
        &self.target
    }

    /// Opens a tunnel to a port of a pod.
    pub(crate) fn tunnel(&self, namespace: &str, pod: &str, port: u16) -> Result<Tunnel> {
        let (pod, port, namespace) = (format!("pod/{pod}"), format!(":{port}"), format!("--namespace={namespace}"));
        Tunnel::open(self.target.command(&["port-forward", &pod, &port, "--address=127.0.0.1", &namespace]))
    }

    /// Returns the output even if kubectl fails, unless it was killed.
    fn ask(&self, arguments: &[&str]) -> Result<Finished> {
        let finished = self.target.ask(arguments, "", LIMIT)?;
        if finished.reports_signal {
            return Err(Error::new(ErrorKind::Unavailable, format!("a signal has ended kubectl {}", arguments[0])));
        }
        Ok(finished)
    }

    fn run(&self, arguments: &[&str], input: String) -> Result<String> {
        self.target.ask(arguments, &input, LIMIT)?.output(arguments[0])
    }

    fn run_in(&self, namespace: &str, arguments: &[&str], input: String) -> Result<String> {
        self.run(&[arguments, &[&format!("--namespace={namespace}")]].concat(), input)
    }

    /// Runs a command with the names of objects as arguments.
    fn run_for(&self, namespace: &str, arguments: &[&str], names: &[ObjectRef]) -> Result<String> {
        let names: Vec<String> = names.iter().map(ObjectRef::to_string).collect();
        let all: Vec<&str> = arguments.iter().copied().chain(names.iter().map(String::as_str)).collect();
        self.run_in(namespace, &all, String::new())
    }

    /// Runs a command that reads objects from standard input. Like kubectl, it goes on after an object that is refused.
    fn feed(&self, namespace: &str, arguments: &[&str], objects: &[&Value], is_dry_run: bool) -> Result<String> {
        let dry_run = if is_dry_run { &["--dry-run=server"] } else { no_dry_run() };
        let (arguments, mut results) = ([arguments, dry_run, &["-f", "-"]].concat(), Vec::new());
        for list in batches::of_objects(objects) {
            let result = self.run_in(namespace, &arguments, list);
            let is_lost = result.as_ref().is_err_and(|error| error.kind == ErrorKind::Unavailable);
            results.push(result);
            if is_lost {
                break;
            }
        }
        results.into_iter().collect()
    }

    /// Returns the path of the server's URL, as Rancher has one. `None` if kubectl does not show its server.
    fn server_path(&self) -> Result<Option<&str>> {
        if let Some(known) = self.server_path.get() {
            return Ok(known.as_deref());
        }
        let path = match self.url()? {
            Some(url) => url.split_once("://").map(|(_, address)| {
                let address = address.trim_end_matches('/');
                address.find('/').map_or("", |start| &address[start..]).to_owned()
            }),
            None => (self.target.context.is_none() && is_in_pod()).then(String::new),
        };
        Ok(self.server_path.get_or_init(|| path).as_deref())
    }

    /// Returns the namespace that a wrapper gives kubectl, or else `default`. This call sends no request, so it needs no login.
    fn namespace_of_flags(&self) -> Option<String> {
        let printed = self.ask(&["create", "configmap", "unsent", "--dry-run=client", "-o", "json"]).ok()?.stdout;
        let object = printed.parse::<Value>().ok().filter(|object| object["kind"] == "ConfigMap")?;
        Some(object["metadata"]["namespace"].as_str().unwrap_or("default").to_owned())
    }

    /// Returns the argument of `--raw`. An older kubectl drops the path of the server's URL, and would reach another cluster.
    fn raw(&self, path: &str) -> Result<String> {
        let prefix = self.server_path()?.unwrap_or_default();
        if !prefix.is_empty() && self.drops_server_path.get().is_none() {
            // A newer kubectl sends the prefix twice.
            match self.run(&["get", "--raw", &format!("{prefix}/version")], String::new()) {
                Err(error) if error.outage().is_some() => return Err(error),
                answer => self.drops_server_path.get_or_init(|| answer.is_ok()),
            };
        }
        Ok(if self.drops_server_path.get() == Some(&true) { format!("{prefix}{path}") } else { path.to_owned() })
    }

    /// Lists ConfigMaps as the API server sends them. kubectl takes ten times as long to decode and print them.
    fn raw_config_maps(&self, query: &Query) -> Option<Vec<Value>> {
        if self.server_path().ok()? != Some("") {
            return None;
        }
        let url = paths::list(query, "configmap");
        let list: Value = self.run(&["get", "--raw", &url], String::new()).ok()?.parse().ok()?;
        if list["kind"] == "ConfigMapList" { list_items(list, "v1", "ConfigMap") } else { None }
    }

    fn stream(&self, path: &str) -> Option<Stream> {
        let mut command = self.target.command(&["get", "--raw", &self.raw(path).ok()?]);
        let mut child = command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn().ok()?;
        let stdout = child.stdout.take()?;
        Some(Stream { body: Box::new(|| Some(Box::new(stdout))), request: Box::new(Background(child)) })
    }

    fn run_apply(&self, namespace: &str, objects: &[&Value], mode: &ApplyMode, output: &[&str]) -> Result<String> {
        let manager = mode.field_manager.as_ref().map(|name| format!("--field-manager={name}"));
        let mut arguments = vec!["apply", "--force=false", "--prune=false"];
        arguments.extend(match mode.is_server_side {
            true => ["--server-side", "--force-conflicts"],
            false => ["--server-side=false", "--force-conflicts=false"],
        });
        arguments.extend(manager.as_deref().iter().chain(output));
        self.feed(namespace, &arguments, objects, mode.is_dry_run)
    }

    /// Returns the words that begin a deletion. If kubectl asks and gets no answer, it deletes nothing and exits with 0.
    fn deletion(&self) -> Result<Vec<&'static str>> {
        if self.client_minor.get().is_none() {
            let versions: Value = self.ask(&["version", "--client", "-o", "json"])?.stdout.parse().unwrap_or_default();
            self.client_minor.get_or_init(|| minor_of(&versions["clientVersion"]));
        }
        let can_ask = self.client_minor.get().copied().flatten().is_none_or(|minor| minor >= ASKS_FROM_MINOR);
        Ok(["delete"].into_iter().chain(can_ask.then_some("--interactive=false")).collect())
    }
}

impl Kubectl for Process {
    fn server(&self) -> Result<Server> {
        let versions = objects_in(&self.run(&["version", "-o", "json"], String::new())?)?;
        let versions = versions.first().unwrap_or(&Value::Null);
        self.client_minor.get_or_init(|| minor_of(&versions["clientVersion"]));
        Ok(Server::new(&self.target, &versions["serverVersion"]))
    }

    fn url(&self) -> Result<Option<String>> {
        let finished = self.ask(&["config", "view", "--minify", "-o", "jsonpath={..cluster.server}"])?;
        Ok(Some(finished.stdout).filter(|url| finished.is_success && !url.is_empty()))
    }

    fn default_namespace(&self) -> Result<String> {
        match self.run(&["config", "view", "--minify", "-o", "jsonpath={..namespace}"], String::new()) {
            Ok(name) if !name.is_empty() => Ok(name),
            Ok(_)
                if !is_in_pod()
                    && let Some(name) = self.namespace_of_flags() =>
            {
                Ok(name)
            }
            // Without one in the kubeconfig, kubectl takes that of its pod.
            _ => {
                let arguments = ["get", "serviceaccount", "default", "-o", "jsonpath={.metadata.namespace}"];
                // A refusal names the namespace too.
                self.run(&arguments, String::new()).or_else(|error| {
                    let named =
                        error.message.split("in the namespace \"").nth(1).and_then(|rest| rest.split('"').next());
                    named.map(str::to_owned).ok_or(error)
                })
            }
        }
    }

    fn served<'k>(&self, kinds: &[&'k str]) -> Result<Vec<&'k str>> {
        if self.served.get().is_none() {
            // It fails if any aggregated API is down, and still lists the others.
            let finished = self.ask(&["api-resources", "-o", "name"])?;
            if finished.stdout.is_empty() || !finished.is_success && !finished.stdout.contains("statefulsets.apps") {
                return Err(Error::of_kubectl("api-resources", &finished.stderr));
            }
            self.served.get_or_init(|| finished.stdout);
        }
        let is_served = |kind: &&str| self.served.get().is_some_and(|all| all.lines().any(|line| line == full(kind)));
        Ok(kinds.iter().copied().filter(is_served).collect())
    }

    fn list(&self, query: &Query) -> Result<Listing> {
        if query.kinds.is_empty() {
            return Ok(Listing::default());
        }
        let scope =
            query.namespace.as_ref().map_or("--all-namespaces".to_owned(), |name| format!("--namespace={name}"));
        let (kinds, labels, fields) = (query.kinds.join(","), query.label_selector(), query.field_selector());
        let mut arguments = vec!["get", &kinds, &scope, "--show-managed-fields", "-o", "json"];
        for (flag, terms) in [("--selector", &labels), ("--field-selector", &fields)] {
            if !terms.is_empty() {
                arguments.extend([flag, terms]);
            }
        }
        let finished = self.ask(&arguments)?;
        if finished.is_success {
            return Ok(Listing { objects: objects_in(&finished.stdout)?, ..Listing::default() });
        }
        let error = Error::of_kubectl("get", &finished.stderr);
        if error.kind == ErrorKind::UnknownKind {
            // kubectl has read nothing.
            let served = self.served(&query.kinds.iter().map(String::as_str).collect::<Vec<_>>())?;
            let (kinds, unknown): (Vec<String>, Vec<String>) =
                query.kinds.iter().cloned().partition(|kind| served.contains(&kind.as_str()));
            if unknown.is_empty() {
                return Err(error);
            }
            let mut listing = self.list(&Query { kinds, ..query.clone() })?;
            for kind in unknown {
                let error = Error::unknown_kind(&kind);
                listing.unread.insert(kind, error);
            }
            return Ok(listing);
        }
        if error.kind != ErrorKind::Forbidden {
            return Err(error);
        }
        // kubectl has printed what it may read, and one line for each other kind.
        let mut listing = Listing::default();
        for line in finished.stderr.lines().filter(|line| line.starts_with("Error from server")) {
            let is_named = |kind: &&String| line.contains(&format!("(Forbidden): {} is forbidden", full(kind)));
            let kind = query.kinds.iter().find(is_named).ok_or_else(|| error.clone())?;
            listing.unread.insert(kind.clone(), Error::of_kubectl("get", line));
        }
        if listing.unread.is_empty() {
            return Err(error);
        }
        Ok(Listing { objects: objects_in(&finished.stdout)?, ..listing })
    }

    fn list_large(&self, query: &Query) -> Result<Listing> {
        let (maps, kinds): (Vec<String>, Vec<String>) =
            query.kinds.iter().cloned().partition(|kind| kind == "configmap");
        let (maps, others) = (Query { kinds: maps, ..query.clone() }, Query { kinds, ..query.clone() });
        let of_maps = || match maps.kinds.first().and_then(|_| self.raw_config_maps(&maps)) {
            Some(objects) => Ok(Listing { objects, ..Listing::default() }),
            None => self.list(&maps),
        };
        let (maps, others) = both(of_maps, || self.list(&others));
        let (mut listing, others) = (maps?, others?);
        listing.objects.extend(others.objects);
        listing.unread.extend(others.unread);
        Ok(listing)
    }

    fn get(&self, namespace: &str, names: &[ObjectRef]) -> Result<Vec<Value>> {
        let arguments = ["get", "--ignore-not-found", "--show-managed-fields", "-o", "json"];
        let found =
            try_at_once(&batches::of_names(names), |names| objects_in(&self.run_for(namespace, &arguments, names)?))?;
        Ok(found.into_iter().flatten().collect())
    }

    fn outlines(&self, namespace: &str, kind: &str, names: &[&str]) -> Result<Vec<Outline>> {
        let flags = ["--ignore-not-found", OUTLINES];
        let by_arguments =
            |names: &&[&str]| self.run_in(namespace, &[&["get", kind], *names, &flags].concat(), String::new());
        let by_file = |names: &&[&str]| {
            let secret = |name| json!({ "apiVersion": "v1", "kind": "Secret", "metadata": { "name": name } });
            let list = json!({ "apiVersion": "v1", "kind": "List", "items": Vec::from_iter(names.iter().map(secret)) });
            self.run_in(namespace, &[&["get", "-f", "-"][..], &flags].concat(), list.to_string())
        };
        let outputs = match names.len() {
            ..=BURST => vec![by_arguments(&names)],
            _ if kind.eq_ignore_ascii_case("secret") => at_once(&Vec::from_iter(names.chunks(MOST_OBJECTS)), by_file),
            _ => at_once(&Vec::from_iter(names.chunks(BURST)), by_arguments),
        };
        let outline = |line: &str| {
            let mut words = line.split(' ').map(str::to_owned);
            let mut outline = Outline { name: words.next()?, keys: words.collect(), ..Outline::default() };
            outline.owners = outline.keys.iter().filter_map(|word| word.strip_prefix('^')).map(str::to_owned).collect();
            outline.keys.retain(|word| !word.starts_with('^'));
            outline.is_default = outline.keys.remove("*");
            outline.is_deleted = outline.keys.remove("!");
            Some(outline)
        };
        Ok(outputs.into_iter().collect::<Result<String>>()?.lines().filter_map(outline).collect())
    }

    fn apply(&self, namespace: &str, objects: &[&Value], mode: &ApplyMode) -> Result<()> {
        self.run_apply(namespace, objects, mode, &[]).map(drop)
    }

    fn apply_and_read(&self, namespace: &str, objects: &[&Value], mode: &ApplyMode) -> Result<Vec<Value>> {
        let printed = self.run_apply(namespace, objects, mode, &["--show-managed-fields", "-o", "json"])?;
        // A wrapper around kubectl may print something else.
        let stored = objects_in(&printed).ok().filter(|stored| stored.len() == objects.len());
        stored.map_or_else(|| self.get(namespace, &references(objects)), Ok)
    }

    fn create(&self, namespace: &str, objects: &[&Value], is_dry_run: bool) -> Result<()> {
        self.feed(namespace, &["create"], objects, is_dry_run).map(drop)
    }

    fn dry_run(&self, namespace: &str, request: &DryRun) -> Result<Value> {
        let flags = ["--dry-run=server", "-o", "json"];
        let printed = match request {
            DryRun::Create(object) => {
                self.run_in(namespace, &[&["create", "-f", "-"], &flags[..]].concat(), object.to_string())?
            }
            DryRun::Merge { name, patch } => {
                // The patch may be too large for an argument, and may have a password.
                let file = (!cfg!(unix)).then(|| temporary_file(patch)).transpose()?;
                let path = file.as_ref().map_or("/dev/stdin".into(), |file| file.to_string_lossy());
                let arguments = ["patch", &name.to_string(), "--type=merge", "--patch-file", &path];
                self.run_in(namespace, &[&arguments, &flags[..]].concat(), patch.to_string())?
            }
        };
        // A wrapper around kubectl may print something else.
        let object = printed.parse().ok().filter(|object: &Value| object["metadata"].is_object());
        object.ok_or_else(|| Error::new(ErrorKind::Invalid, "kubectl has printed no object for a dry run"))
    }

    fn patch(&self, namespace: &str, name: &ObjectRef, patch: &Patch) -> Result<()> {
        let (kind, body) = match patch {
            Patch::Merge(body) => ("--type=merge", body),
            Patch::Json(body) => ("--type=json", body),
        };
        let arguments = ["patch", &name.to_string(), kind, "-p", &body.to_string()];
        self.run_in(namespace, &[&arguments, no_dry_run()].concat(), String::new()).map(drop)
    }

    fn delete(&self, namespace: &str, names: &[ObjectRef], cascade: Cascade) -> Result<()> {
        let cascade = if cascade == Cascade::Orphan { "--cascade=orphan" } else { "--cascade=background" };
        let flags = [cascade, "--ignore-not-found", "--wait=false", "--force=false", "--grace-period=-1"];
        let arguments = [&self.deletion()?[..], &flags[..], no_dry_run()].concat();
        names.chunks(MOST_NAMES).try_for_each(|names| self.run_for(namespace, &arguments, names).map(drop))
    }

    /// Only a raw request can name a UID. It fails for an irregular plural.
    fn delete_seen(&self, namespace: &str, seen: &[&Value], cascade: Cascade) -> Result<()> {
        let results = at_once(seen, |object| {
            let (url, options) =
                (self.raw(&paths::object(object))?, paths::delete_options(cascade, &object["metadata"]["uid"]));
            self.run(&[&self.deletion()?[..], &["--raw", &url, "-f", "-"][..]].concat(), options.to_string())
        });
        if let Some(error) = results.iter().filter_map(|result| result.as_ref().err()).find(|error| error.is_unserved())
        {
            return Err(error.clone());
        }
        let failed = seen.iter().zip(results).filter(|(_, result)| result.is_err()).map(|(object, _)| *object);
        compare_and_delete(self, namespace, &Vec::from_iter(failed), cascade)
    }

    fn delete_within(&self, _: &str, pod: &Value, grace: Duration) -> Result<()> {
        let url = self.raw(&paths::object(pod))?;
        let mut options = paths::delete_options(Cascade::Background, &pod["metadata"]["uid"]);
        options["gracePeriodSeconds"] = grace.as_secs().into();
        self.run(&[&self.deletion()?[..], &["--raw", &url, "-f", "-"][..]].concat(), options.to_string()).map(drop)
    }

    fn evict(&self, namespace: &str, pod: &Value) -> Result<bool> {
        let url = self.raw(&format!("{}/eviction", paths::object(pod)))?;
        let eviction = paths::eviction(namespace, pod).to_string();
        let Err(error) = self.run(&["create", "--raw", &url, "-f", "-"], eviction) else { return Ok(true) };
        // A budget or a webhook says "not now" with the code by which the API server also throttles.
        let is_held_back = error.message.contains("disruption budget") || error.kind == ErrorKind::Forbidden;
        if error.message.contains("(TooManyRequests)") && is_held_back { Ok(false) } else { Err(error) }
    }

    fn logs(&self, request: &Logs) -> Result<String> {
        let container = request.container.map(|name| format!("--container={name}"));
        let tail = request.tail.map(|lines| format!("--tail={lines}"));
        let mut arguments = vec!["logs", request.pod];
        arguments.extend(container.as_deref().into_iter().chain(tail.as_deref()));
        arguments.extend(request.is_previous.then_some("--previous"));
        arguments.extend(request.has_times.then_some("--timestamps"));
        self.run_in(request.namespace, &arguments, String::new()).map(|log| request.scrubbed(&log))
    }

    fn exec(&self, request: &Exec) -> Result<String> {
        self.scripts.run(&self.target, request)
    }

    fn has_changed(&self, query: &Query, longest: Duration) -> bool {
        self.watches.has_changed(query, longest, &|path| self.stream(path))
    }

    fn deleted_job(&self, seen: &Value) -> Result<Option<Value>> {
        self.watches.deleted_job(seen, |path| self.run(&["get", "--raw", &self.raw(path)?], String::new()))
    }
}

fn temporary_file(content: &Value) -> Result<tempfile::TempPath> {
    let path = tempfile::NamedTempFile::new().map(tempfile::NamedTempFile::into_temp_path);
    let written = path.and_then(|path| std::fs::write(&path, content.to_string()).map(|()| path));
    written.map_err(|error| Error::new(ErrorKind::NoKubectl, format!("cannot write a temporary file: {error}")))
}

/// Returns a kind as `kubectl api-resources` lists it: `statefulsets.apps`.
fn full(kind: &str) -> String {
    kind.split_once('.').map_or_else(|| plural(kind), |(_, group)| format!("{}.{group}", plural(kind)))
}

/// Returns the objects in the JSON that kubectl prints: none, one, or lists.
fn objects_in(output: &str) -> Result<Vec<Value>> {
    let mut objects = Vec::new();
    for document in serde_json::Deserializer::from_str(output).into_iter::<Value>() {
        let broken = |error| Error::new(ErrorKind::Unavailable, format!("kubectl has printed no JSON: {error}"));
        objects.extend(unpacked(document.map_err(broken)?));
    }
    Ok(objects)
}
