//! nginx before the API server, with its default buffers.

use std::fs;
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::time::Duration;

use anyhow::{Context, Result, ensure};

use crate::real::build::conda;
use crate::real::cluster::Cluster;
use crate::real::cluster::process::{Process, run, wait};

const CONFIGURATION: &str = "
daemon off;
master_process off;
user root;
pid nginx.pid;
events {}
http {
  log_format urls '$status $request_uri';
  access_log access.log urls;
  map $http_upgrade $connection_upgrade { default upgrade; '' close; }
  server {
    listen ADDRESS ssl;
    ssl_certificate CERTIFICATES/apiserver.crt;
    ssl_certificate_key CERTIFICATES/apiserver.key;
    location / {
      proxy_pass SERVER;
      proxy_http_version 1.1;
      proxy_set_header Upgrade $http_upgrade;
      proxy_set_header Connection $connection_upgrade;
    }
  }
}
";

pub(super) struct Nginx {
    access_log: PathBuf,
    _process: Process,
}

impl Nginx {
    pub(super) const ADDRESS: &str = "127.0.0.1:8414";

    pub(super) fn start(cluster: &Cluster, folder: &Path) -> Result<Nginx> {
        let server = cluster.ask(&["config", "view", "--minify", "-o", "jsonpath={..server}"])?;
        let certificates = cluster.folder().join("certificates").display().to_string();
        let text = CONFIGURATION.replace("ADDRESS", Nginx::ADDRESS).replace("SERVER", &server);
        fs::write(folder.join("nginx.conf"), text.replace("CERTIFICATES", &certificates))?;
        fs::create_dir_all(folder.join("var/tmp/nginx"))?;
        let mut command = Command::new(conda::nginx()?);
        command.args(["-e", "stderr", "-c", "nginx.conf", "-p"]).arg(folder);
        let mut process = Process::start("nginx", folder, &mut command)?;
        wait("nginx", Duration::from_secs(30), || {
            process.check()?;
            Ok(TcpStream::connect(Nginx::ADDRESS)?)
        })?;
        Ok(Nginx { access_log: folder.join("access.log"), _process: process })
    }

    /// Fails unless it has seen all kinds of URLs, each under 2 KiB, and would have refused a long one. Returns the figures.
    pub(super) fn check_urls(self) -> Result<String> {
        let log = fs::read_to_string(&self.access_log)?;
        for kind in ["/exec?", "labelSelector=", "watch=true"] {
            ensure!(log.contains(kind), "no URL has {kind}");
        }
        let requests = Vec::from_iter(log.lines().filter_map(|line| line.split_once(' ')));
        ensure!(requests.iter().all(|(status, _)| *status != "414"), "nginx has refused a URL as too long");
        let longest = requests.iter().map(|(_, url)| url).max_by_key(|url| url.len()).context("no requests")?;
        ensure!(longest.len() < 2048, "a URL has {} bytes: {longest}", longest.len());

        let too_long = format!("https://{}/version?{}", Nginx::ADDRESS, "a".repeat(8192));
        let answer = run(Command::new("curl").args(["--silent", "--insecure", "--noproxy", "*", &too_long]))?;
        ensure!(answer.contains("414 Request-URI Too Large"), "nginx allows long URLs: {answer}");
        Ok(format!("{} requests, the longest URL has {} bytes", requests.len(), longest.len()))
    }
}
