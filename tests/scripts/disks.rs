//! The start script of a node never formats a disk that it should have found data on.

use crate::scripts::Pod;
use crate::support::binary::Folder;

#[test]
fn a_node_refuses_a_disk_without_its_data() {
    let own = "version=1\ncluster.id=abc\nnode.id=102\n";
    for (files, is_takeover, refusal) in [
        (&[][..], false, None),
        (&[("logs", own), ("data", own)], false, None),
        (&[("data", own)], false, Some("beside the data in")),
        (&[("logs", own)], true, None),
        (&[], true, Some("lacks cluster.id=abc")),
        (&[("logs", "cluster.id=abcd\nnode.id=102")], true, Some("lacks cluster.id=abc")),
        (&[("logs", "cluster.id=abc\nnode.id=1020")], true, Some("lacks node.id=102")),
    ] {
        let pod = Pod::new();
        pod.0.write("etc/config/server.properties", format!("log.dirs={}/disk/logs\n", pod.0.0.display()));
        files.iter().for_each(|(folder, text)| pod.0.write(&format!("disk/{folder}/meta.properties"), text));
        if is_takeover {
            pod.0.write("etc/live/never-format", "");
        }
        pod.program("kafka-server-start", "echo started");
        let output =
            pod.bash(&["kafka/start.sh"], &[("CPGEN_FIRST_ID", "100"), ("CPGEN_CLUSTER_ID", "abc")]).output().unwrap();
        let said = String::from_utf8_lossy(&output.stderr);
        assert_eq!(output.stdout == b"started\n", refusal.is_none(), "{files:?}: {said}");
        assert!(said.contains(refusal.unwrap_or_default()), "{files:?}: {said}");
    }
}

/// Such a broker has `broker.id` on its disk, so the script would refuse it.
#[test]
fn only_nodes_with_kraft_get_the_guard() {
    for (metadata, is_guarded) in [("kraft", true), ("zookeeper", false)] {
        let values =
            format!("{{ platform: {{ version: 7.9.2, metadata: {metadata} }}, kafka: {{ formatDisks: false }} }}");
        let run = Folder::with(&[("values.yaml", &values)]).run(&["render"]);
        assert_eq!((run.code, run.stdout.contains("never-format:")), (0, is_guarded), "{metadata}: {}", run.stderr);
    }
}
