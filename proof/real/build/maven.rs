//! One artifact of Maven Central, and a repository that serves it to the installer of plugins.

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::net::TcpListener;

use anyhow::{Context, Result};

use super::cache::{Inputs, artefact};
use super::command::{command, run};

pub struct Artifact {
    /// As the key `maven` of a plugin takes them.
    pub coordinates: &'static str,
    /// Its place in a repository.
    pub path: &'static str,
    pub checksum: &'static str,
}

impl Artifact {
    pub fn download(&self) -> Result<Vec<u8>> {
        let file = self.path.rsplit('/').next().context("a path ends with a file")?;
        let folder = artefact(file, Inputs::new(self.coordinates), |place, log| {
            let mut maven = command("mvn");
            maven.args(["--batch-mode", "--quiet", "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy"]);
            run(
                maven
                    .arg(format!("-Dartifact={}", self.coordinates))
                    .arg(format!("-DoutputDirectory={}", place.display())),
                log,
            )
        })?;
        Ok(fs::read(folder.join(file))?)
    }

    /// Serves it on `address` until the process ends. Returns the URL of the repository.
    pub fn serve(&self, address: &str) -> Result<String> {
        let (content, listener) = (self.download()?, TcpListener::bind((address, 0))?);
        let (url, wanted) =
            (format!("http://{}/maven", listener.local_addr()?), format!("GET /maven/{} HTTP/1.1", self.path));
        std::thread::spawn(move || {
            for mut stream in listener.incoming().flatten() {
                let head: Vec<String> =
                    BufReader::new(&stream).lines().map_while(Result::ok).take_while(|line| !line.is_empty()).collect();
                let (status, body) = if head.first() == Some(&wanted) { (200, &content[..]) } else { (404, &[][..]) };
                let head = format!("HTTP/1.1 {status} \r\nContent-Length: {}\r\nConnection: close\r\n\r\n", body.len());
                stream.write_all(&[head.as_bytes(), body].concat()).expect("the installer reads it");
            }
        });
        Ok(url)
    }
}
