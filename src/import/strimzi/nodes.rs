//! Node pools, ZooKeeper, and their disks.

use kafka_verdict::dialect::strimzi::Config;
use kube_verdict::source::{Finding, Findings};

use super::workload;
use crate::import::engine::{Hit, Writer, row};
use crate::import::platform::input::{Object, refusal};
use crate::import::platform::{Conversion, Row, To, names, pod};

/// The keys of `spec.kafka` that count for each pool without its own.
const INHERITED: [&str; 3] = ["resources", "jvmOptions", "template"];

const DISK: &[Row] = &[
    row("size", To::Text("size")),
    row("sizeLimit", To::Text("size")),
    row("class", To::Text("class")),
    row("selector", To::Texts("selector")),
    row("id", To::Drop("the new disks are numbered from 0")),
    row("kraftMetadata", To::Drop("the metadata is on the first disk")),
    row("overrides", To::Open("all nodes of a pool have one StorageClass; make a pool for each class")),
    row("deleteClaim", To::Feature("deleting the resource or its CRD deletes the old PVCs: set it to false first")),
];

/// Converts the brokers and controllers of a cluster.
pub fn convert(c: &mut Conversion, kafka: &Object, pools: &[&Object]) -> Result<(), Findings> {
    let shared = kafka.spec.part("kafka");
    let has_role = |pool: &Object, role: &str| pool.spec.part("roles").words().iter().any(|own| own == role);
    let (pools, empty): (Vec<&Object>, Vec<&Object>) =
        pools.iter().partition(|pool| pool.spec.text("replicas").as_deref() != Some("0"));
    empty.iter().for_each(|pool| c.leave(&pool.hit, "it has no nodes"));
    let (brokers, controllers): (Vec<&Object>, Vec<&Object>) = pools.iter().partition(|pool| has_role(pool, "broker"));
    if brokers.is_empty() {
        if shared.get("replicas").is_none() {
            let sentence = "this Kafka has no `replicas`, and no KafkaNodePool with brokers belongs to it";
            let fix =
                "add its pools, and check their label `strimzi.io/cluster`: `kubectl get kafka,kafkanodepool -o yaml`";
            return Err(refusal(Finding::error("nothing-to-import", "", sentence, fix), Some(&kafka.hit.place)));
        }
        controllers.iter().for_each(|pool| c.open(&pool.hit, "no pool has brokers, so the pools are left out"));
        c.within(&["kafka"], |c| {
            pod::replicas(c, &shared, "replicas", 3);
            disks(c, &shared, None);
        });
        return Ok(());
    }
    let is_combined = c.has_kraft && brokers.iter().any(|pool| has_role(pool, "controller"));
    let (as_pools, as_kraft) = match &controllers[..] {
        [_, ..] if !c.has_kraft => {
            controllers.iter().for_each(|pool| c.leave(&pool.hit, "the new platform has ZooKeeper"));
            (brokers, None)
        }
        [one] if !is_combined => (brokers, Some(*one)),
        _ => ([brokers, controllers].concat(), None),
    };
    if as_pools.len() > 1 {
        c.draft.set(&["kafka", "replicas"], 0, "all nodes are in pools");
    }
    let mut first = 0;
    for pool in &as_pools {
        let name = names::free(c, &["kafka", "pools"], &pool.name, 20);
        let section = if as_pools.len() > 1 { vec!["kafka", "pools", &name] } else { vec!["kafka"] };
        c.within(&section, |c| {
            let is_kept = |role: &&str| has_role(pool, role) && (c.has_kraft || *role == "broker");
            let roles: Vec<&str> = ["broker", "controller"].into_iter().filter(is_kept).collect();
            c.map(&pool.spec.part("roles"), "roles", roles);
            nodes(c, pool, &shared, None);
            if as_pools.len() > 1 {
                c.set(&["nodeIds", "first"], first, "with room to grow");
                first = (first + c.drafted(&["replicas"]).and_then(|count| count.as_u64()).unwrap_or(1) + 1)
                    .next_multiple_of(100);
            }
        });
    }
    if let Some(pool) = as_kraft {
        c.within(&["kraft"], |c| {
            c.used(&pool.spec, "roles", "");
            nodes(c, pool, &shared, Some(&["metadata"]));
        });
    }
    for hit in ["replicas", "storage"].iter().chain(&INHERITED).filter_map(|key| shared.get(key)) {
        if !c.is_done(&hit.key) {
            c.leave(&hit, "the pools have their own");
        }
    }
    Ok(())
}

fn nodes(c: &mut Conversion, pool: &Object, shared: &Hit, names: Option<&[&str]>) {
    pod::replicas(c, &pool.spec, "replicas", 1);
    disks(c, &pool.spec, names);
    c.walk(&[workload::ROWS, pod::ROWS], &pool.spec);
    for key in INHERITED.into_iter().filter(|key| pool.spec.get(key).is_none()) {
        let Some(hit) = shared.get(key) else { continue };
        let rows = workload::ROWS.iter().chain(pod::ROWS);
        let Some(To::Code(convert)) = rows.filter(|row| row.key == key).map(|row| row.to).next() else { continue };
        if c.is_done(&hit.key) {
            c.again(|c| convert(c, &hit));
        } else {
            convert(c, &hit);
            c.done(&hit);
        }
    }
}

/// Converts `spec.zookeeper`.
pub fn zookeeper(c: &mut Conversion, hit: &Hit) {
    pod::replicas(c, hit, "replicas", 3);
    disks(c, hit, Some(&["data", "log"]));
    c.note(pod::TWO_DISKS);
    super::config(c, hit, Config::ZooKeeper).write(c);
    c.walk(&[workload::ROWS, pod::ROWS], hit);
}

/// Converts `storage`. If the component has disks with fixed `names`, each is like the first one of the source.
fn disks(c: &mut Conversion, parent: &Hit, names: Option<&[&str]>) {
    let Some(storage) = parent.get("storage") else {
        return c.open(&parent.implied("storage"), "it is missing, so cpgen's default holds; set `storage`");
    };
    let is_jbod = c.text(&storage, "type", "storage").as_deref() == Some("jbod");
    let volumes = if is_jbod { c.list(&storage, "volumes") } else { vec![storage.clone()] };
    for (number, volume) in volumes.iter().enumerate() {
        match names {
            None => disk(c, volume, &format!("disk{number}")),
            Some([first, others @ ..]) if number == 0 => {
                disk(c, volume, first);
                others.iter().for_each(|name| c.again(|c| disk(c, volume, name)));
            }
            Some(_) => c.leave(volume, "these nodes use one disk"),
        }
    }
    c.walk(&[], &storage);
}

fn disk(c: &mut Conversion, hit: &Hit, name: &str) {
    c.below(&["storage", name], |c| {
        if c.text(hit, "type", "").as_deref() == Some("ephemeral") {
            c.set(&["ephemeral"], true, hit.part("type").origin());
        }
        c.walk(&[DISK], hit);
    });
}
