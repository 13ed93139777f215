//! The jars in `templates/`.

/// A jar that `java/build` writes.
pub(crate) struct Jar {
    /// The folder of `templates/` that has it as `cpgen.jar`.
    pub folder: &'static str,
    /// The package below `dev.cpgen` with its main classes. Empty if it has parts of many.
    package: &'static str,
    /// The folders of the jars that its `Class-Path` names. A program that outgrows a ConfigMap is split in this way: each
    /// part has a ConfigMap of its own, and pods get it as `FOLDER.jar`.
    pub parts: &'static [&'static str],
}

const JARS: [Jar; 12] = [
    Jar { folder: "connect", package: "mirror", parts: &[] },
    Jar { folder: "mbeans", package: "mbeans", parts: &[] },
    Jar { folder: "mirroring", package: "mirror", parts: &[] },
    Jar { folder: "monitoring", package: "monitor", parts: &[] },
    Jar { folder: "operations", package: "operations", parts: &["shared"] },
    Jar { folder: "plugins", package: "install", parts: &[] },
    Jar { folder: "provisioning", package: "provision", parts: &["shared"] },
    Jar { folder: "security", package: "tls", parts: &[] },
    Jar { folder: "shared", package: "", parts: &[] },
    Jar { folder: "startup", package: "startup", parts: &[] },
    Jar { folder: "stopping", package: "stopping", parts: &[] },
    Jar { folder: "traffic", package: "traffic", parts: &[] },
];

impl Jar {
    /// Returns the jar in a folder of `templates/`.
    pub fn in_folder(folder: &str) -> Option<&'static Jar> {
        JARS.iter().find(|jar| jar.folder == folder)
    }

    /// Returns the folder of its source in cpgen's repository.
    pub fn source(&self) -> String {
        format!("java/src/main/java/dev/cpgen/{}", self.package).trim_end_matches('/').to_owned()
    }
}
