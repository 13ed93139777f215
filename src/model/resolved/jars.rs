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
    /// What it does, for `cpgen show programs`.
    pub purpose: &'static str,
}

pub(crate) const JARS: [Jar; 13] = [
    Jar {
        folder: "connect",
        package: "mirror",
        parts: &[],
        purpose: "A plugin of Connect that gives each mirrored topic the retention of its source topic",
    },
    Jar {
        folder: "kinds",
        package: "provision/kind",
        parts: &[],
        purpose: "The classes of provisioning.jar for each kind of resource",
    },
    Jar {
        folder: "mbeans",
        package: "mbeans",
        parts: &[],
        purpose: "An agent that serves the numbers of MBeans to probes, where the image has no Jolokia",
    },
    Jar {
        folder: "mirroring",
        package: "mirror",
        parts: &[],
        purpose: "Measures a mirror, and sets offsets and empties topics in a failover or failback",
    },
    Jar {
        folder: "monitoring",
        package: "monitor",
        parts: &[],
        purpose: "Reads the offsets of consumer groups, and writes and reads a test topic",
    },
    Jar {
        folder: "operations",
        package: "operations",
        parts: &["shared"],
        purpose: "Checks health, moves replicas, changes the quorum and takes backups",
    },
    Jar { folder: "plugins", package: "install", parts: &[], purpose: "Downloads plugins and checks their checksums" },
    Jar {
        folder: "provisioning",
        package: "provision",
        parts: &["kinds", "shared"],
        purpose: "Creates, changes and deletes topics, users, ACLs, schemas, connectors and statements",
    },
    Jar {
        folder: "security",
        package: "tls",
        parts: &[],
        purpose: "An agent that reads private keys, and converts and reloads certificates",
    },
    Jar {
        folder: "shared",
        package: "",
        parts: &[],
        purpose: "The classes that provisioning.jar and operations.jar share",
    },
    Jar {
        folder: "startup",
        package: "startup",
        parts: &[],
        purpose: "An agent that waits for the server's user, ACLs, topics and schemas",
    },
    Jar {
        folder: "stopping",
        package: "stopping",
        parts: &[],
        purpose: "An agent that ends the wait for a controller when the whole platform stops",
    },
    Jar {
        folder: "traffic",
        package: "traffic",
        parts: &[],
        purpose: "An agent that keeps the last minute of a broker's metrics about clients, for `cpgen status`",
    },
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
