//! When a controller with an empty disk formats it, and when it waits for the operator.

use std::io::{BufRead, BufReader};
use std::process::Child;

use crate::scripts::{Pod, serve};
use crate::support::ports;

/// Another controller, or a broker.
#[derive(Clone, Copy, Debug)]
enum Peer {
    /// Kafka does not run there. That is also how a controller looks that waits in its start script.
    Down,
    /// Kafka does not run there, but the proxy of a mesh accepts connections.
    DownBehindProxy,
    /// It knows this leader, and its metadata ends at this offset.
    Says { leader: i64, offset: i64 },
}

const EMPTY: Peer = Peer::Says { leader: -1, offset: 0 };
const HOLDS: Peer = Peer::Says { leader: -1, offset: 7 };
const LED: Peer = Peer::Says { leader: 9991, offset: 7 };

impl Peer {
    /// Runs on `host`, and returns the address of its Kafka.
    fn run(self, host: &str, jolokia_port: u16) -> String {
        let port = match self {
            Peer::Down => 1,
            Peer::DownBehindProxy => serve(host, 0, |_| None),
            Peer::Says { leader, offset } => serve(host, jolokia_port, move |path| {
                Some(if path.contains("/current-leader ") { leader } else { offset })
            }),
        };
        format!("{host}:{port}\n")
    }
}

/// Starts `script` on an empty disk. The peers have the addresses from 127.0.0.1 on, and formatting prints its third argument.
/// Also returns the port of Jolokia.
fn start(script: &str, ordinal: u32, controllers: &[Peer], broker: Peer) -> (Pod, Child, u16) {
    let pod = Pod::new();
    let port = ports::reserve();
    let peers = controllers.iter().chain([&broker]).zip(1..);
    let mut addresses: Vec<String> = peers.map(|(peer, number)| peer.run(&format!("127.0.0.{number}"), port)).collect();
    let name = format!("orders-kraft-{ordinal}");
    pod.0.write("etc/config/controller.properties", "a=1\n");
    pod.0.write("etc/live/brokers", addresses.pop().unwrap());
    // The script for a dynamic quorum skips its own name. The other one asks its own address, where nothing listens yet.
    let own = if script.contains("dynamic") { format!("{name}.h") } else { "127.0.0.100".to_owned() };
    pod.0.write("etc/live/quorum", format!("{own}:9093\n{}", addresses.concat()));
    pod.program("kafka-storage", "echo \"$3\"");
    pod.program("kafka-server-start", "");
    pod.program("sleep", "exec /bin/sleep 0.1");
    let port_text = port.to_string();
    let env = [("CPGEN_JOLOKIA_PORT", port_text.as_str()), ("HOSTNAME", &name), ("CPGEN_CLUSTER_ID", "c")];
    let child = pod.bash(&[script], &env).spawn().unwrap();
    (pod, child, port)
}

#[test]
fn empty_disks_never_become_the_majority_of_a_static_quorum() {
    const JOINING: Peer = Peer::Says { leader: 9991, offset: 0 };
    // The other controllers, a broker, and the first holder of metadata if the pod must wait.
    for (others, broker, holder) in [
        (&[Peer::Down, Peer::Down][..], Peer::Down, None),
        (&[EMPTY, Peer::Down], EMPTY, None),
        (&[LED, LED], HOLDS, None),
        (&[LED, LED, LED, Peer::Down], HOLDS, None),
        (&[LED], HOLDS, None),
        // The last holder still calls itself the leader.
        (&[Peer::Down, LED], Peer::Down, Some("127.0.0.2")),
        (&[Peer::DownBehindProxy, LED], Peer::Down, Some("127.0.0.2")),
        (&[JOINING, LED], Peer::Down, Some("127.0.0.2")),
        (&[LED, LED, Peer::Down, Peer::Down], HOLDS, Some("127.0.0.1")),
        // Without a leader, this vote could elect the one that lacks committed records.
        (&[HOLDS, HOLDS], Peer::Down, Some("127.0.0.1")),
        (&[EMPTY, EMPTY], HOLDS, Some("127.0.0.3")),
        (&[], HOLDS, Some("127.0.0.1")),
    ] {
        let (pod, mut start, _) = start("kraft/start.sh", 0, others, broker);
        let mut lines = BufReader::new(start.stdout.take().unwrap()).lines().map_while(Result::ok);
        let mut line = lines.next().unwrap();
        if let Some(holder) = holder {
            assert!(line.contains(&format!("metadata is held by {holder} (up to offset 7)")), "{others:?}: {line}");
            // The operator decides.
            pod.0.write("tmp/format", "");
            line = lines.last().unwrap();
        }
        assert_eq!(line, "--cluster-id", "{others:?} {broker:?}");
        assert!(start.wait().unwrap().success());
    }
}

#[test]
fn a_controller_that_waits_formats_when_a_holder_returns_and_not_when_it_is_stopped() {
    for (is_stopped, code, rest) in [(false, 0, Some("--cluster-id")), (true, 143, None)] {
        let (pod, mut start, jolokia_port) = start("kraft/start.sh", 0, &[Peer::Down, LED], Peer::Down);
        let mut lines = BufReader::new(start.stdout.take().unwrap()).lines().map_while(Result::ok);
        assert!(lines.by_ref().any(|line| line.contains("touch ")), "it has not waited");
        if is_stopped {
            pod.say(&format!("kill {}", start.id()), &[]);
        }
        LED.run("127.0.0.1", jolokia_port);
        assert_eq!(lines.last().as_deref(), rest);
        assert_eq!(start.wait().unwrap().code(), Some(code));
    }
}

#[test]
fn a_new_cluster_never_replaces_one_that_exists() {
    let holds = "127.0.0.2 holds metadata up to offset 7";
    // The ordinal of the pod, the two other controllers, a broker, and what keeps the pod from a new cluster.
    for (ordinal, others, broker, obstacle) in [
        (0, [EMPTY, EMPTY], EMPTY, Ok("--standalone")),
        (0, [EMPTY, EMPTY], Peer::Down, Ok("--standalone")),
        (0, [EMPTY, LED], Peer::Down, Ok("--no-initial-controllers")),
        (0, [Peer::Down, LED], Peer::Down, Ok("--no-initial-controllers")),
        (0, [EMPTY, Peer::Down], EMPTY, Err("127.0.0.2 does not answer")),
        (0, [EMPTY, HOLDS], EMPTY, Err(holds)),
        (0, [EMPTY, EMPTY], HOLDS, Err("127.0.0.3 holds metadata up to offset 7")),
        (1, [Peer::Down, HOLDS], Peer::Down, Ok("--no-initial-controllers")),
    ] {
        let (pod, mut start, _) = start("kraft/start-dynamic.sh", ordinal, &others, broker);
        let mut lines = BufReader::new(start.stdout.take().unwrap()).lines().map_while(Result::ok);
        let first = lines.next().unwrap();
        match obstacle {
            Ok(member) => assert_eq!(first, member, "{ordinal} {others:?} {broker:?}"),
            Err(reason) => {
                assert!(first.starts_with("waiting: "), "{others:?} {broker:?}: {first}");
                assert_eq!(lines.next().unwrap(), reason);
                // The operator decides.
                pod.0.write("tmp/format", "");
                assert_eq!(lines.last().unwrap(), "--standalone");
            }
        }
        assert!(start.wait().unwrap().success());
    }
}
