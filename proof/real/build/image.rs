//! Packs images for `ctr images import`: layers, a configuration, and a manifest that names them.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Result, bail};
use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use super::cache::{Inputs, artefact};
use super::command::{command, output, run};
use super::files::{files_in, source};
use super::line::Line;
use super::{Minor, classes, debian, kubernetes, layers};
use crate::real::Scope;
use crate::support::binary::executable;

/// One image in an archive.
pub(super) struct Image {
    pub names: Vec<String>,
    pub layers: Vec<PathBuf>,
    pub settings: Value,
}

/// Returns an archive with all images of a line, under the names that `cpgen show images` prints.
pub fn platform(line: Line) -> Result<PathBuf> {
    let (monitoring, platform): (Vec<_>, Vec<_>) = names(line)?.into_iter().partition(|name| is_monitoring(name));
    let mut images = vec![of_line(line, platform)?];
    // Prometheus and Alertmanager take long to build.
    if !monitoring.is_empty() && Scope::is_long() {
        images.push(Image { layers: vec![debian::base()?, layers::monitoring()?], ..of_line(line, monitoring)? });
    }
    archive(&format!("image-{}", line.platform()), &images)
}

/// Returns the user and the variables of a line's images, with `more_variables`.
pub(super) fn settings(line: Line, more_variables: &[String]) -> Value {
    // The recorder judges properties like the servers of this line.
    let environment = ["LANG=C.UTF-8".to_string(), format!("CONFLUENT_LINE={}", line.platform())];
    let environment = [&environment, more_variables].concat();
    json!({"User": "appuser", "WorkingDir": "/home/appuser", "Env": environment, "Cmd": ["bash"]})
}

fn of_line(line: Line, names: Vec<String>) -> Result<Image> {
    let mut layers = vec![debian::base()?, debian::java(line)?, layers::kafka(line)?];
    // Java 11 cannot write such an archive.
    if line >= Line::V7 {
        layers.push(classes::classes(line)?);
    }
    Ok(Image { names, layers, settings: settings(line, &[]) })
}

/// Writes images with Confluent's servers and converter in the place of the stand-ins, and returns their archive. `files` is
/// laid out like the root of Confluent's images.
pub fn with_servers(files: &Path, place: &Path) -> Result<PathBuf> {
    let log = place.join("log");
    fs::create_dir_all(place)?;
    fs::write(&log, "")?;
    let mut images = Vec::new();
    // Connect would search the jars of the servers for plugins.
    for (repositories, part) in [
        (&["schema-registry", "kafka-rest", "ksqldb-server"][..], "."),
        (&["kafka-connect"], "usr/share/java/kafka-serde-tools"),
    ] {
        let layer = place.join(repositories[0]);
        fs::create_dir_all(layer.join("tree/opt/kafka/libs"))?;
        fs::write(layer.join("tree/opt/kafka/libs/.wh.stand-ins.jar"), "")?;
        run(command("cp").current_dir(files).args(["--archive", "--parents", part]).arg(layer.join("tree")), &log)?;
        layers::pack(&layer, &log)?;
        let is_own = |name: &String| repositories.iter().any(|repository| name.contains(repository));
        let mut image = of_line(Line::V8, names(Line::V8)?.into_iter().filter(is_own).collect())?;
        image.layers.push(layer);
        images.push(image);
    }
    pack(&images, place, &log)?;
    Ok(place.join("image.tar"))
}

/// Returns an archive with the pause image.
pub fn pause(name: &str) -> Result<PathBuf> {
    let settings = json!({"Entrypoint": ["/pause"], "User": "65535:65535"});
    archive("image-pause", &[Image { names: vec![name.to_string()], layers: vec![layers::pause()?], settings }])
}

/// Writes an image like the target `runner` of the release's Containerfile to `place`, and returns its archive. It has the cpgen
/// under test, so it is not cached.
pub fn runner(name: &str, place: &Path) -> Result<PathBuf> {
    let (layer, log, cpgen) = (place.join("layer"), place.join("log"), executable());
    let bin = layer.join("tree/usr/local/bin");
    fs::create_dir_all(&bin)?;
    fs::write(&log, "")?;
    fs::copy(cpgen, bin.join("cpgen"))?;
    fs::copy(kubernetes(Minor::Newest)?.join("kubectl"), bin.join("kubectl"))?;
    // Unlike a published binary, this cpgen is linked dynamically.
    let linked = output(command("ldd").arg(cpgen))?;
    let libraries = linked.split_whitespace().filter(|word| word.starts_with('/'));
    run(command("cp").args(["--parents", "--dereference"]).args(libraries).arg(layer.join("tree")), &log)?;
    layers::pack(&layer, &log)?;
    let settings = json!({"Entrypoint": ["cpgen"], "User": "65532:65532", "Env": ["PATH=/usr/local/bin"]});
    pack(&[Image { names: vec![name.to_string()], layers: vec![layer], settings }], place, &log)?;
    Ok(place.join("image.tar"))
}

/// The images that cases use of a line that no profile has.
const REPOSITORIES: [&str; 5] = ["cp-zookeeper", "cp-kafka", "cp-enterprise-kafka", "cp-server", "cp-kafka-connect"];

/// Returns the names of all images of a line in the profiles. Images with version numbers of their own belong to the
/// newest line.
pub(super) fn names(line: Line) -> Result<Vec<String>> {
    if !line.is_on_nodes() {
        return Ok(REPOSITORIES.map(|name| format!("confluentinc/{name}:{}", line.version())).into());
    }
    let mut all = Vec::new();
    for entry in fs::read_dir(source("../../values"))? {
        let file = entry?.path();
        if file.extension().is_some_and(|extension| extension == "yaml") {
            let mut cpgen = Command::new(executable());
            let printed = output(cpgen.args(["show", "images", "-f"]).arg(file))?;
            all.extend(printed.lines().map(str::to_string));
        }
    }
    // No profile has the enterprise edition with ZooKeeper.
    all.extend([Line::V7.version(), "7.9.11".to_owned()].map(|tag| format!("confluentinc/cp-server:{tag}")));
    all.retain(|name| (line == Line::V7) == name.contains(":7."));
    // Presets name the newest patch release. Cases and pages also use that of the client.
    let (minor, client) = (format!(":{}.", line.platform()), line.client_image());
    let tag = client.rsplit(':').next().unwrap_or_default();
    let retagged: Vec<_> =
        all.iter().filter_map(|name| Some(format!("{}:{tag}", name.split_once(&minor)?.0))).collect();
    all.extend(retagged);
    all.sort();
    all.dedup();
    if all.is_empty() {
        bail!("no profile has an image of {}", line.name());
    }
    Ok(all)
}

fn is_monitoring(name: &str) -> bool {
    name.contains("prometheus:") || name.contains("alertmanager:")
}

fn archive(name: &str, images: &[Image]) -> Result<PathBuf> {
    let mut inputs = Inputs::code(include_str!("image.rs"));
    for image in images {
        inputs = inputs.text(&format!("{:?} {:?} {}", image.names, image.layers, image.settings));
    }
    Ok(artefact(name, inputs, |place, log| pack(images, place, log))?.join("image.tar"))
}

/// Writes `image.tar` to `place`.
pub(super) fn pack(images: &[Image], place: &Path, log: &Path) -> Result<()> {
    let tree = place.join("tree");
    fs::create_dir(&tree)?;
    let manifest = images.iter().map(|image| image.write(&tree)).collect::<Result<Vec<Value>>>()?;
    fs::write(tree.join("manifest.json"), serde_json::to_vec(&manifest)?)?;
    let mut tar = command("tar");
    tar.args(["--sort=name", "--mtime=@0", "--numeric-owner", "--owner=0", "--group=0", "--format=gnu"]);
    // Two images can share a layer, which is then packed once.
    tar.args(["--dereference", "--hard-dereference", "-C"]).arg(&tree).arg("-cf").arg(place.join("image.tar"));
    run(tar.args(files_in(&tree)?), log)?;
    Ok(fs::remove_dir_all(tree)?)
}

impl Image {
    /// Writes layers and configuration to `tree`, named after their hashes. Returns the entry for the manifest.
    fn write(&self, tree: &Path) -> Result<Value> {
        let mut digests = Vec::new();
        for layer in &self.layers {
            let file = layer.join(layers::ARCHIVE);
            let digest = format!("{:x}", Sha256::digest(fs::read(&file)?));
            let place = tree.join(format!("{digest}.tar"));
            if !place.exists() {
                std::os::unix::fs::symlink(&file, place)?;
            }
            digests.push(digest);
        }
        let architecture = match std::env::consts::ARCH {
            "x86_64" => "amd64",
            "aarch64" => "arm64",
            other => bail!("no images for {other}"),
        };
        let ids: Vec<String> = digests.iter().map(|digest| format!("sha256:{digest}")).collect();
        let config = json!({
            "architecture": architecture, "os": "linux", "created": "1970-01-01T00:00:00Z", "config": self.settings,
            "rootfs": {"type": "layers", "diff_ids": ids},
        });
        let config = serde_json::to_vec(&config)?;
        let name = format!("{:x}.json", Sha256::digest(&config));
        fs::write(tree.join(&name), config)?;
        let layers: Vec<String> = digests.iter().map(|digest| format!("{digest}.tar")).collect();
        Ok(json!({"Config": name, "RepoTags": self.names, "Layers": layers}))
    }
}
