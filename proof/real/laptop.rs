//! A user's machine: a wrapper called `kubectl`, a credential plugin, and perhaps nginx or the gateway of `go/gateway` before the cluster.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::{Value, json};

use crate::real::applier::Applier;
use crate::real::build;
use crate::real::cluster::Cluster;
use crate::real::cluster::process::{Process, wait};
use crate::real::nginx::Nginx;
use crate::real::platform::Platform;

/// kubectl stays its child, and only it knows the kubeconfig.
const WRAPPER: &str = r#"#!/bin/bash
PATH=${PATH#*:} KUBECONFIG=$PWD/kubeconfig kubectl "$@"
exit
"#;

/// It counts the logins, and keeps no token. While the file `asks` exists, it asks for the token.
const PLUGIN: &str = r#"#!/bin/bash
echo >>logins
sleep "${LOGIN_SECONDS:-0}"
if [ -e asks ]; then printf 'Your code: ' >&2 && read -r token || exit; else token=$(<token); fi
printf '{"apiVersion":"client.authentication.k8s.io/v1","kind":"ExecCredential","status":{"token":"%s"}}' "$token"
"#;

/// How cpgen reaches the cluster.
#[derive(Clone, Copy, PartialEq)]
pub enum Transport {
    Proxy,
    Calls,
}

pub struct Laptop<'c> {
    cluster: &'c Cluster,
    pub folder: PathBuf,
    transport: Transport,
    _gateway: Option<Process>,
}

impl<'c> Laptop<'c> {
    pub fn behind_gateway(cluster: &'c Cluster, name: &str, transport: Transport) -> Result<Laptop<'c>> {
        let laptop = Laptop::new(cluster, name, transport)?;
        let mut command = Command::new(build::go::build("gateway")?.join("gateway"));
        let gateway =
            Process::start("gateway", &laptop.folder, command.arg(cluster.api.base()).current_dir(&laptop.folder))?;
        let proxy = wait("the gateway", Duration::from_secs(30), || {
            Ok(laptop.requests()?.split_once('\n').context("it does not listen")?.0.to_owned())
        })?;
        laptop.configure(json!({ "server": "https://gateway.test/k8s/clusters/test", "proxy-url": proxy }))?;
        Ok(Laptop { _gateway: Some(gateway), ..laptop })
    }

    pub fn direct(cluster: &'c Cluster, name: &str) -> Result<Laptop<'c>> {
        let laptop = Laptop::new(cluster, name, Transport::Proxy)?;
        laptop.configure(
            json!({ "server": cluster.ask(&["config", "view", "--minify", "-o", "jsonpath={..server}"])? }),
        )?;
        Ok(laptop)
    }

    pub(super) fn behind_nginx(cluster: &'c Cluster, name: &str, transport: Transport) -> Result<(Laptop<'c>, Nginx)> {
        let laptop = Laptop::new(cluster, name, transport)?;
        laptop.configure(json!({ "server": format!("https://{}", Nginx::ADDRESS) }))?;
        let nginx = Nginx::start(cluster, &laptop.folder)?;
        Ok((laptop, nginx))
    }

    fn new(cluster: &'c Cluster, name: &str, transport: Transport) -> Result<Laptop<'c>> {
        let folder = cluster.folder().join(name);
        fs::create_dir_all(&folder)?;
        for (file, text) in [("kubectl", WRAPPER), ("login", PLUGIN), ("token", "admin"), ("logins", "")] {
            fs::write(folder.join(file), text)?;
            fs::set_permissions(folder.join(file), PermissionsExt::from_mode(0o755))?;
        }
        Ok(Laptop { cluster, folder, transport, _gateway: None })
    }

    fn configure(&self, mut cluster: Value) -> Result<()> {
        cluster["insecure-skip-tls-verify"] = true.into();
        let plugin = json!({ "apiVersion": "client.authentication.k8s.io/v1", "command": "./login", "interactiveMode": "IfAvailable" });
        let kubeconfig = json!({
            "apiVersion": "v1", "kind": "Config", "current-context": "company",
            "clusters": [{ "name": "company", "cluster": cluster }],
            "users": [{ "name": "user", "user": { "exec": plugin } }],
            "contexts": [{ "name": "company", "context": { "cluster": "company", "user": "user" } }],
        });
        self.write("kubeconfig", &kubeconfig.to_string())
    }

    pub fn write(&self, file: &str, text: &str) -> Result<()> {
        Ok(fs::write(self.folder.join(file), text)?)
    }

    pub fn remove(&self, file: &str) -> Result<()> {
        Ok(fs::remove_file(self.folder.join(file))?)
    }

    /// Returns a command that runs its arguments with the wrapper.
    pub fn shell(&self) -> Result<Command> {
        let mut command = self.cluster.command("bash")?;
        command.args(["-c", r#"PATH=$PWD:$PATH exec "$@""#, "bash"]).current_dir(&self.folder);
        command.env("KUBECONFIG", "none").env("KUBECACHEDIR", self.folder.join("cache"));
        command.env("CPGEN_KUBECTL_PROXY", if self.transport == Transport::Proxy { "on" } else { "off" });
        Ok(command)
    }

    pub fn cpgen(&self, arguments: &[&str]) -> Result<Applier> {
        Applier::spawn(self.cluster, self.shell()?.arg("cpgen").args(arguments))
    }

    pub fn apply(&self, platform: &Platform) -> Result<Applier> {
        let values = platform.arguments().iter().map(String::as_str);
        self.cpgen(&Vec::from_iter(["apply", "--yes", "--timeout", "6m"].into_iter().chain(values)))
    }

    /// Returns the log of the gateway.
    pub fn requests(&self) -> Result<String> {
        Ok(fs::read_to_string(self.folder.join("gateway.log"))?)
    }

    /// Returns the number of logins since the last call.
    pub fn take_logins(&self) -> Result<usize> {
        let count = fs::read_to_string(self.folder.join("logins"))?.len();
        self.write("logins", "").map(|()| count)
    }
}
