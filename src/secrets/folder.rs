//! A folder with one manifest for each Secret, and the CAs below `ca/`, which `kubectl apply -f` does not enter.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, DirBuilder, File};
use std::io::{ErrorKind, Write};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use kube_verdict::source::Source;
use kube_verdict::yaml;
use serde_json::{Value, json};

use crate::model::resolved::PLATFORM_LABEL;

/// The annotation with the version of these files.
const FORMAT: (&str, &str) = ("cpgen.dev/format", "1");
/// The annotation with what a certificate was made for.
const ISSUED_FOR: &str = "cpgen.dev/issued-for";

#[derive(Clone, Default, PartialEq)]
pub(crate) struct Secret {
    pub keys: BTreeMap<String, String>,
    /// The subject and the names of its certificate.
    pub issued_for: String,
    /// The platform for which cpgen has written its file.
    pub platform: String,
}

pub(crate) struct Folder {
    root: PathBuf,
    platform: String,
    namespace: Option<String>,
    /// A second run waits for it.
    _lock: File,
}

impl Folder {
    pub fn open(root: &Path, platform: &str, namespace: Option<&str>) -> Result<Folder> {
        let is_new = !root.exists();
        let mut builder = DirBuilder::new();
        #[cfg(unix)]
        std::os::unix::fs::DirBuilderExt::mode(&mut builder, 0o700);
        let mut lock = || {
            builder.recursive(true).create(root.join("ca"))?;
            let file = File::create(root.join("ca/.lock"))?;
            file.lock().map(|()| file)
        };
        let _lock = lock().with_context(|| format!("cannot write to {}", root.display()))?;
        let folder = Folder {
            root: root.to_owned(),
            platform: platform.to_owned(),
            namespace: namespace.map(str::to_owned),
            _lock,
        };
        if is_new {
            folder.write_file(".gitignore", "*\n")?;
        }
        Ok(folder)
    }

    /// Returns a file as messages name it.
    pub fn path(&self, file: &str) -> String {
        self.root.join(file).display().to_string()
    }

    pub fn read_file(&self, file: &str) -> Result<Option<String>> {
        match fs::read_to_string(self.root.join(file)) {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            result => Ok(Some(result.with_context(|| format!("cannot read {}", self.path(file)))?)),
        }
    }

    /// Replaces a file in one step. Only its owner can read it.
    pub fn write_file(&self, file: &str, text: &str) -> Result<()> {
        let write = || -> std::io::Result<()> {
            let mut next = tempfile::NamedTempFile::new_in(self.root.join("ca"))?;
            next.write_all(text.as_bytes())?;
            next.as_file().sync_all()?;
            Ok(next.persist(self.root.join(file)).map(drop)?)
        };
        write().with_context(|| format!("cannot write {}", self.path(file)))
    }

    /// Returns a Secret, or one without keys if there is no file for it.
    pub fn read(&self, name: &str) -> Result<Secret> {
        self.read_from(&format!("{name}.yaml"), self.namespace.as_deref(), name)
    }

    /// Like [`Folder::read`], for the Secret of an application.
    pub fn read_binding(&self, namespace: &str, name: &str) -> Result<Secret> {
        self.read_from(&binding_file(namespace, name), Some(namespace), name)
    }

    /// Returns the namespace and the name of each binding that the folder has for this platform.
    pub fn bindings(&self) -> Result<BTreeSet<(String, String)>> {
        let mut bindings = BTreeSet::new();
        for entry in fs::read_dir(&self.root).with_context(|| format!("cannot read {}", self.root.display()))? {
            let file = entry?.file_name().to_string_lossy().into_owned();
            let Some((namespace, name)) = file.strip_suffix(".yaml").and_then(|stem| stem.split_once('_')) else {
                continue;
            };
            // The folder may hold files of the user, and of other platforms.
            if self.read_binding(namespace, name).is_ok_and(|secret| secret.platform == self.platform) {
                bindings.insert((namespace.to_owned(), name.to_owned()));
            }
        }
        Ok(bindings)
    }

    fn read_from(&self, file: &str, namespace: Option<&str>, name: &str) -> Result<Secret> {
        let Some(text) = self.read_file(file)? else { return Ok(Secret::default()) };
        let path = self.path(file);
        // A message of the parser could quote a password.
        let documents = yaml::read(&Source::new(&*path, text.trim_start_matches('\u{feff}'))).unwrap_or_default();
        let [document] = &documents[..] else { bail!("{path} is not one Secret; repair or remove it") };
        let (object, metadata) = (&document.value, &document.value["metadata"]);
        if object.get("sops").is_some() {
            bail!("{path} is encrypted; decrypt it, and encrypt copies in another folder");
        }
        if object["kind"] != "Secret" || metadata["name"] != name || metadata["namespace"].as_str() != namespace {
            bail!("{path} is not the Secret {name} of this namespace; choose another --output-dir");
        }
        if metadata["annotations"][FORMAT.0].as_str().is_some_and(|format| format != FORMAT.1) {
            bail!("{path} has a newer format; use the version of cpgen that has written it");
        }
        let mut secret = Secret {
            issued_for: metadata["annotations"][ISSUED_FOR].as_str().unwrap_or_default().into(),
            platform: metadata["annotations"][PLATFORM_LABEL].as_str().unwrap_or_default().into(),
            ..Secret::default()
        };
        for field in ["data", "stringData"] {
            for (key, value) in object[field].as_object().into_iter().flatten() {
                let text =
                    value.as_str().and_then(|text| if field == "data" { decode(text) } else { Some(text.to_owned()) });
                secret.keys.insert(key.clone(), text.with_context(|| format!("the key {key} in {path} is no text"))?);
            }
        }
        Ok(secret)
    }

    pub fn write(&self, name: &str, secret: &Secret) -> Result<()> {
        self.write_manifest(&format!("{name}.yaml"), &self.manifest(self.namespace.as_deref(), name, secret))
    }

    pub fn write_binding(&self, namespace: &str, name: &str, secret: &Secret) -> Result<()> {
        let mut manifest = self.manifest(Some(namespace), name, secret);
        manifest["type"] = "servicebinding.io/kafka".into();
        self.write_manifest(&binding_file(namespace, name), &manifest)
    }

    fn manifest(&self, namespace: Option<&str>, name: &str, secret: &Secret) -> Value {
        let mut metadata = json!({ "name": name });
        if let Some(namespace) = namespace {
            metadata["namespace"] = namespace.into();
        }
        // Not the label, by which users delete and prune a platform.
        metadata["annotations"] = json!({ FORMAT.0: FORMAT.1, PLATFORM_LABEL: self.platform });
        if !secret.issued_for.is_empty() {
            metadata["annotations"][ISSUED_FOR] = secret.issued_for.as_str().into();
        }
        json!({ "apiVersion": "v1", "kind": "Secret", "metadata": metadata, "stringData": secret.keys })
    }

    /// Returns the text of a Certificate of cert-manager.
    pub fn certificate(&self, namespace: &str, name: &str, spec: Value) -> String {
        let metadata = self.manifest(Some(namespace), name, &Secret::default())["metadata"].take();
        text(&json!({ "apiVersion": "cert-manager.io/v1", "kind": "Certificate", "metadata": metadata, "spec": spec }))
    }

    fn write_manifest(&self, file: &str, manifest: &Value) -> Result<()> {
        self.write_file(file, &text(manifest))
    }
}

fn text(manifest: &Value) -> String {
    let mut text = String::new();
    yaml::write(manifest, &mut text);
    format!("{}\n", text.trim_end())
}

/// Returns the file with the Certificate of a binding.
pub(super) fn certificate_file(namespace: &str, name: &str) -> String {
    binding_file(namespace, &format!("{name}_certificate"))
}

/// Returns the file of an application's Secret. No other Secret has it, because names cannot contain `_`.
pub(super) fn binding_file(namespace: &str, name: &str) -> String {
    format!("{namespace}_{name}.yaml")
}

/// Returns the text in a value of `data`.
pub(crate) fn decode(data: &str) -> Option<String> {
    String::from_utf8(STANDARD.decode(data).ok()?).ok()
}
