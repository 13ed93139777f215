//! Two platforms and a mirror: `east` is strict, and `west` has no security.

use std::time::{Duration, Instant};

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use super::planning::TOPIC;
use super::strict::{configuration, curl, ip, secrets, shop};
use super::{Case, Shape, Shared, When};
use crate::real::applier::Applier;
use crate::real::build::Line;
use crate::real::client::Client;
use crate::real::cluster::Cluster;
use crate::real::cluster::process::{run, wait};
use crate::real::platform::Platform;
use crate::real::shop::{Shop, delays, dump, joined, partition};
use crate::real::stand::Stand;

const fn case(name: &'static str, run: fn(&mut Stand) -> Result<String>) -> Case {
    Case { name, shape: Shape::Real(Shared::Nothing), when: When::LongNewest, run }
}

/// These cases run on real nodes.
pub const CASES: &[Case] =
    &[case("failover::there_and_back", there_and_back), case("failover::lost_source", lost_source)];

fn state(mirror: &str, state: &str) -> Value {
    json!({ "mirrors": { mirror: { "state": state } } })
}

/// Installs both. `west` copies `east`, which has a stopped mirror for the way back.
fn installed(stand: &mut Stand) -> Result<[Platform; 2]> {
    stand.clear()?;
    stand.spend();
    let small = json!({ "limits": { "memory": "768Mi" }, "requests": { "cpu": "20m" } });
    let shared = json!({
        "kafka": { "roles": ["broker", "controller"], "replicas": 1, "config": { "offsets.topic.num.partitions": 3, "transaction.state.log.num.partitions": 3 } },
        "connect": { "enabled": true, "replicas": 1, "minReadySeconds": 1, "resources": small },
        "provisioning": { "watcher": { "enabled": false } },
    });
    let [east, west] = ["east", "west"]
        .map(|name| Platform::of_profile("nodes", name, &["--kube-version", stand.kube_version()]).changed(&shared));
    let cluster = &stand.cluster;
    let reads = json!([
        { "topic": "*", "operations": ["Read", "DescribeConfigs"] },
        { "group": "*", "operations": ["Describe"] },
        { "cluster": true, "operations": ["Describe"] },
    ]);
    let mut users = shop(cluster);
    users["users"]["shop"]["acls"]
        .as_array_mut()
        .context("ACLs")?
        .push(json!({ "transactionalId": "shop", "operations": ["Write"] }));
    users["users"]["mirror"] =
        json!({ "authentication": { "scramSha512": { "secret": "mirror", "key": "password" } }, "acls": reads });
    let back = json!({ "state": "stopped", "syncTopicConfigs": false, "source": { "bootstrap": "orders-kafka.west.svc.cluster.local:9092" } });
    let east = east.changed(&users).changed(&json!({ "mirrors": { "west": back } }));
    let source = json!({
        "bootstrap": "orders-kafka.east.svc.cluster.local:9092",
        "tls": { "secret": "east" },
        "authentication": { "scramSha512": { "secret": "east" } },
    });
    let west = west.changed(&json!({ "mirrors": { "east": { "source": source, "tasks": 2, "rpoSeconds": 120 } } }));
    east.make_namespace(cluster)?;
    west.make_namespace(cluster)?;
    secrets(cluster, &east, &[])?;
    cluster.shell(
        cluster.folder(),
        r#"key() { kubectl get secret "$1" -n east -o go-template="{{index .data \"$2\" | base64decode}}"; }
           kubectl create secret generic east -n west --from-literal=ca.crt="$(key orders-kafka-tls ca.crt)" --from-literal=clients=\
"org.apache.kafka.common.security.scram.ScramLoginModule required username=\"mirror\" password=\"$(key mirror password)\";""#,
    )?;
    // The login of the mirror must exist before it runs.
    let first = Applier::of(cluster, &east, &["--timeout", "10m"])?;
    let stopped = Applier::of(cluster, &west.changed(&state("east", "stopped")), &["--timeout", "10m"])?;
    first.ends(0, &[])?;
    stopped.ends(0, &[])?;
    Applier::of(cluster, &west, &["--accept", "mirror-resumed"])?.ends(0, &[])?;
    Ok([east, west])
}

/// Writes a plan, and returns its folder.
pub fn plan(cluster: &Cluster, platform: &Platform, folder: &str, what: &[&str]) -> Result<String> {
    let mut command = cluster.command("cpgen")?;
    run(command
        .arg("plan")
        .args(what)
        .args(["--output-dir", folder])
        .args(platform.arguments())
        .current_dir(cluster.folder()))?;
    Ok(folder.to_owned())
}

/// Fails over while the clients of `from` run. Returns what they have produced and consumed, and the seconds from their stop.
fn fail_over(cluster: &Cluster, from: &Client, to: &Platform, copy: &Client) -> Result<([Vec<String>; 2], f64)> {
    let [producer, consumer] = ["produce", "consume"].map(|verb| Shop::start(from, verb, TOPIC));
    let (producer, consumer) = (producer?, consumer?);
    consumer.reaches(200)?;
    let folder = plan(cluster, to, &format!("failover-{}", to.namespace), &["failover"])?;
    Applier::start(cluster, &[&format!("{folder}/01-drill")])?.ends(0, &["A failover would work now"])?;
    let mut applier = Applier::start(cluster, &[&folder, "--accept", "promote"])?;
    applier.says(&["02-catch-up: ", "has producers"])?;
    let produced = producer.stop()?;
    let begin = Instant::now();
    consumer.reaches(produced.len())?;
    let consumed = consumer.stop()?;
    applier.ends(0, &["group reader-billing: at the end, repeats nothing"])?;
    let seconds = begin.elapsed().as_secs_f64();
    ensure!(dump(from, TOPIC)? == dump(copy, TOPIC)?, "the copy differs from its source");
    Ok(([produced, consumed], seconds))
}

/// Every committed record is on both sides once, and the group reads each of them once.
fn there_and_back(stand: &mut Stand) -> Result<String> {
    let [east, west] = installed(stand)?;
    let cluster = &stand.cluster;
    let in_east = Client::outside(cluster, &east, Line::V8)?.with(&configuration(cluster, &east)?)?;
    let in_west = Client::outside(cluster, &west, Line::V8)?;
    let (first, there) = fail_over(cluster, &in_east, &west, &in_west)?;

    // Somebody applies the values from before the failover.
    Applier::of(cluster, &west, &[])?.ends(1, &["--accept mirror-resumed"])?;
    Applier::of(cluster, &west, &["--accept", "mirror-resumed"])?.says(&["a failover has ended this mirror"])?;
    west.changed(&state("east", "stopped")).apply(cluster)?;

    let back = plan(cluster, &east, "back", &["failover", "--back"])?;
    Applier::start(cluster, &[&back, "--accept", "empty"])?.ends(0, &["Emptied 1 topics"])?;
    // A rollback stops the mirror and no more. The plan then goes on behind the stage that deletes.
    Applier::start(cluster, &[&back, "--rollback"])?
        .ends(1, &["rolling back 03-mirror", "02-empty is not rolled back"])?;
    let resumed = Applier::start(cluster, &[&back])?.ends(0, &["continuing with", "03-mirror: "])?;
    ensure!(!resumed.contains("Emptied"), "{resumed}");
    let (second, again) = fail_over(cluster, &in_west, &east.changed(&state("west", "running")), &in_east)?;
    // The old plan would now empty the platform that is in use.
    Applier::start(cluster, &[&format!("{back}/01-drill")])?.ends(1, &["this platform took over last"])?;

    let [producer, consumer] = ["produce", "consume"].map(|verb| Shop::start(&in_east, verb, TOPIC));
    let (producer, consumer) = (producer?, consumer?);
    producer.reaches(30)?;
    let produced = producer.stop()?;
    consumer.reaches(produced.len())?;
    let all = dump(&in_east, TOPIC)?;
    ensure!(all == joined(&[&first[0], &second[0], &produced]), "the topic is not what was committed");
    ensure!(all == joined(&[&first[1], &second[1], &consumer.stop()?]), "the group has skipped or repeated records");
    Ok(format!(
        "{} records, each once; {there:.0} s and {again:.0} s from the producer's stop to the end of the plan",
        all.len()
    ))
}

/// Returns the highest value of a metric of the mirror.
fn metric(cluster: &Cluster, platform: &Platform, name: &str) -> Result<f64> {
    let pod = platform.pods(cluster, "mirroring")?.pop().context("no pod measures the mirror")?;
    let page = curl(&[&format!("http://{}:9404/metrics", ip(&pod))])?;
    let values =
        page.lines().filter(|line| line.starts_with(name)).filter_map(|line| line.rsplit(' ').next()?.parse().ok());
    values.reduce(f64::max).with_context(|| format!("no {name} in {page}"))
}

/// The mirror stalls, and then the source is killed. The report says what is missing, and the way back does not delete that.
fn lost_source(stand: &mut Stand) -> Result<String> {
    let [east, west] = installed(stand)?;
    let cluster = &stand.cluster;
    let west = west.changed(&json!({ "monitoring": { "lag": { "enabled": true, "probe": false } }, "mirrors": { "east": { "groups": ["reader-.*", "idle"] } } }));
    Applier::of(cluster, &west, &[])?.ends(0, &[])?;
    let in_east = Client::outside(cluster, &east, Line::V8)?.with(&configuration(cluster, &east)?)?;
    let in_west = Client::outside(cluster, &west, Line::V8)?;
    let (producer, consumer) = (Shop::start(&in_east, "produce", TOPIC)?, Shop::start(&in_east, "consume", TOPIC)?);
    let ages = |what: &str, is_right: &dyn Fn(f64, f64) -> bool| {
        wait(what, Duration::from_secs(180), || {
            let [copy, checkpoints] =
                ["copy", "checkpoint"].map(|of| metric(cluster, &west, &format!("cpgen_mirror_{of}_age_seconds")));
            let (copy, checkpoints) = (copy?, checkpoints?);
            ensure!(is_right(copy, checkpoints), "{copy} s and {checkpoints} s");
            Ok(())
        })
    };
    wait("offsets in the copy", Duration::from_secs(180), || {
        ensure!(in_west.tool("kafka-consumer-groups", &["--list"])?.contains("reader-billing"), "none yet");
        Ok(())
    })?;
    ages("a fresh copy", &|copy, checkpoints| copy < 15.0 && checkpoints < 25.0)?;
    let (median, longest) = delays(&in_west, TOPIC)?;
    let pod = west.pods(cluster, "connect")?.pop().context("no worker")?;
    let connector = format!("http://{}:8083/connectors/mirror-east-source", ip(&pod));
    curl(&["-X", "PUT", &format!("{connector}/pause")])?;
    ages("an old copy", &|copy, checkpoints| copy >= 30.0 && checkpoints >= 10.0)?;

    // The broker gets no time to shut down, and does not come back.
    let scale = |count: &str| cluster.ask(&["scale", "statefulset/orders-kafka", "-n", "east", "--replicas", count]);
    scale("0")?;
    cluster.ask(&["delete", "pod", "orders-kafka-0", "-n", "east", "--grace-period=1"])?;
    let (begin, committed) = (Instant::now(), producer.kill()?);
    drop(consumer);
    let folder = plan(cluster, &west, "lost", &["failover", "--source-lost"])?;
    let mut applier = Applier::start(cluster, &[&folder, "--accept", "promote"])?;
    applier.says(&["group idle: no offsets", "group reader-billing: has offsets"])?;
    let report = applier.ends(0, &["Start the consumers"])?;
    let seconds = begin.elapsed().as_secs_f64();
    let copied = dump(&in_west, TOPIC)?;
    for at in ["0", "1", "2", "3", "4", "5"] {
        let [all, copied] =
            [&committed, &copied].map(|records| records.iter().filter(|one| partition(one) == at).collect::<Vec<_>>());
        let time = copied.last().and_then(|last| last.split(' ').nth(1)).context("nothing was copied")?;
        ensure!(
            all.starts_with(&copied) && all.len() > copied.len(),
            "the copy of partition {at} is no beginning of it"
        );
        ensure!(report.contains(&format!("{TOPIC}-{at}: last copied record {time}\n")), "{time} is not in {report}");
    }

    scale("1")?;
    east.wait(cluster, 400)?;
    let back = plan(cluster, &east, "back", &["failover", "--back"])?;
    Applier::start(cluster, &[&format!("{back}/01-drill")])?.ends(1, &["never copied: ", "--discard "])?;
    let back = plan(cluster, &east, "back", &["failover", "--back", "--discard-uncopied"])?;
    Applier::start(cluster, &[&back, "--accept", "empty"])?.ends(0, &["To discard: "])?;
    wait("the copy in the old source", Duration::from_secs(120), || {
        ensure!(dump(&in_east, TOPIC)? == copied, "it differs");
        Ok(())
    })?;
    Ok(format!(
        "copies take {median} ms, at most {longest}; {} of {} records lost, as reported; {seconds:.0} s from the kill to the end of the plan",
        committed.len() - copied.len(),
        committed.len()
    ))
}
