//! The heap, what must fit into it, and the memory of the container.

use kube_verdict::pod::items;
use kube_verdict::text::Quantity;
use serde_json::Value;

use super::options::warns;
use crate::change::words::{bytes, quoted};
use crate::judge::{At, Fault, warning};
use crate::platform::java::{Word, command_line, last, size};
use crate::platform::process::{Origin, Process, Program};
use crate::platform::{Manifest, Platform};

const RULE: &str = "heap-size";

/// Java needs the rest for threads, code and buffers.
const MOST_PERCENT: u64 = 85;

/// Returns the number of bytes in a quantity of Kubernetes.
pub fn quantity(value: Option<&Value>) -> Option<u64> {
    let number = match value? {
        Value::String(text) => Some(Quantity::parse(text)?.units()),
        number => number.as_u64(),
    };
    number.filter(|number| *number > 0)
}

/// Returns the memory at which a container is killed.
fn limit(parent: &Value) -> Option<u64> {
    quantity(parent.pointer("/resources/limits/memory"))
}

/// Returns the size to which the heap of a process may grow.
pub fn heap(process: &Process) -> Option<u64> {
    let of_strimzi = || size(process.value["spec"]["jvmOptions"]["-Xmx"].as_str()?);
    last(&command_line(process), "-Xmx").and_then(|(_, text)| size(text)).or_else(of_strimzi)
}

/// Says why a heap does not fit into a limit, and how to correct that.
fn too_large(heap: u64, limit: u64, condition: &str) -> Option<(String, String)> {
    (heap > limit / 100 * MOST_PERCENT).then(|| {
        let more = if heap < limit { ", Java needs more than its heap" } else { "" };
        let (heap, at) = (bytes(heap), bytes(limit));
        let sentence = format!("the heap may grow to {heap}{condition}{more}, and the container is killed at {at}");
        (sentence, format!("raise the memory limit, or set a heap of at most {}", bytes(limit / 4 * 3)))
    })
}

/// Strimzi and Confluent for Kubernetes have fields of their own for heap and memory. A pool takes those that it lacks from its cluster.
pub fn of_operator<'o>(process: &Process<'o>, platform: &Platform<'o>) -> Option<Fault<'o>> {
    let spec = process.value.get("spec")?;
    let spec = spec.get("kafka").unwrap_or(spec);
    let cluster =
        platform.cluster(process).take(1000).find(|one| one.id.kind == "Kafka" && process.id.kind == "KafkaNodePool");
    let field =
        |name: &str| spec.get(name).or_else(|| cluster?.value["spec"]["kafka"].get(name)).unwrap_or(&Value::Null);
    // The cluster itself is judged too.
    if cluster.is_some() && spec.get("jvmOptions").or(spec.get("resources")).is_none() {
        return None;
    }
    let mut of_confluent =
        items(&spec["configOverrides"], "jvm").filter_map(|line| size(line.as_str()?.trim().strip_prefix("-Xmx")?));
    let (at, heap, resources) = match field("jvmOptions") {
        Value::Null => ("jvm", of_confluent.next(), &spec["podTemplate"]["resources"]),
        options => ("jvmOptions", options["-Xmx"].as_str().and_then(size), field("resources")),
    };
    let wrong = of_section(field("jvmOptions"), heap, resources).or_else(|| {
        let (heap, limit) = heap.zip(quantity(resources["limits"].get("memory")))?;
        cache(process, heap, limit)
    });
    match wrong {
        Some((sentence, fix)) => Some(process.warns(RULE, At::Pod(at), sentence, fix)),
        None => buffers(cluster.unwrap_or(process), heap?),
    }
}

/// Compares the heap in a section of an operator's resource with its `resources`.
fn of_section(options: &Value, heap: Option<u64>, resources: &Value) -> Option<(String, String)> {
    let sized = |name: &str| size(options[name].as_str()?);
    let (first, heap) = (sized("-Xms"), heap.or(sized("-Xmx")));
    if let Some((least, most)) = first.zip(heap).filter(|(least, most)| least > most) {
        return Some(upside_down(least, most));
    }
    let [request, limit] = ["requests", "limits"].map(|field| quantity(resources[field].get("memory")));
    if let Some((request, limit)) = request.zip(limit).filter(|(request, limit)| request > limit) {
        let sentence =
            format!("Kubernetes refuses pods that ask for {}, above their limit of {}", bytes(request), bytes(limit));
        return Some((sentence, "raise the limit".to_owned()));
    }
    let heap = heap.or(first)?;
    let direct = options["-XX"]["MaxDirectMemorySize"]
        .as_str()
        .and_then(size)
        .filter(|direct| Some(heap.saturating_add(*direct)) >= limit);
    match limit {
        Some(limit) => too_large(heap, limit, "")
            .or_else(|| too_large(heap.saturating_add(direct?), limit, " with its direct memory")),
        None => unreserved(request, heap),
    }
}

fn upside_down(least: u64, most: u64) -> (String, String) {
    let sentence =
        format!("Java does not start with a first heap of {} and a largest one of {}", bytes(least), bytes(most));
    (sentence, "set `-Xms` and `-Xmx` in one place, to the same size".to_owned())
}

/// Returns the first mistake about memory.
pub fn fault<'o>(process: &Process<'o>, line: &[Word]) -> Option<Fault<'o>> {
    let sized = |start: &str| last(line, start).and_then(|(word, text)| Some((word, size(text)?)));
    let share = last(line, "-XX:MaxRAMPercentage=");
    let limit = limit(process.container);
    let of_share = || {
        let (word, percent) = share?;
        Some((word, (limit? as f64 * percent.parse::<f64>().ok()? / 100.0) as u64))
    };
    let fixed = sized("-Xmx").or_else(|| sized("-XX:MaxHeapSize="));
    if let Some((word, _)) = sized("-XX:MaxMetaspaceSize=").filter(|(_, size)| *size <= 32 << 20) {
        let sentence = format!("the classes of the server do not fit into {}", quoted(word.text));
        return Some(warns(process, RULE, word, sentence, "remove it, or write 256m".to_owned()));
    }
    if let Some((word, wrong)) = starved(process, line, limit) {
        return Some(warns(process, RULE, word, wrong.0, wrong.1));
    }
    let first = sized("-Xms");
    let (word, heap) = fixed.or_else(of_share).or(first).filter(|(_, heap)| *heap >= 1 << 20)?;
    let warns = |word, (sentence, fix)| Some(warns(process, RULE, word, sentence, fix));
    if let Some((other, least)) = first.filter(|(_, least)| fixed.is_some() && *least > heap) {
        return warns(if word.variable.is_some() { word } else { other }, upside_down(least, heap));
    }
    let condition = if word.variable.is_some() { "" } else { " if nothing else is set" };
    let wrong = match limit {
        Some(limit) => too_large(heap, limit, condition)
            .or_else(|| beside(process, line, heap, limit))
            .or_else(|| cache(process, heap, limit)),
        None => unreserved(quantity(process.container.pointer("/resources/requests/memory")), heap)
            .filter(|_| word.variable.is_some()),
    };
    match wrong {
        Some(wrong) => warns(word, wrong),
        None => buffers(process, heap).filter(|_| fixed.is_some() || share.is_some()),
    }
}

/// Finds sizes that leave the server too little, and shares of something else than its container.
fn starved<'p>(process: &Process, line: &[Word<'p>], limit: Option<u64>) -> Option<(Word<'p>, (String, String))> {
    let sized = |start: &str| last(line, start).and_then(|(word, text)| Some((word, size(text)?)));
    let wrong =
        |word: Word<'p>, what: &str, fix: &str| Some((word, (format!("{} {what}", quoted(word.text)), fix.to_owned())));
    let share = last(line, "-XX:MaxRAMPercentage=").and_then(|(word, text)| Some((word, text.parse::<f64>().ok()?)));
    if let Some((word, _)) = share.filter(|(_, percent)| *percent <= 1.0) {
        return wrong(word, "grants at most a hundredth of the memory", "write percent, such as 50");
    }
    let heap = sized("-Xmx");
    let is_blind = line.iter().any(|word| word.text == "-XX:-UseContainerSupport");
    if let Some((word, _)) = share.filter(|_| is_blind || limit.is_none() && process.is_in_cluster()) {
        return wrong(word, "is a share of the whole node here", "set a memory limit that Java sees, or `-Xmx`");
    }
    if let Some((word, _)) = sized("-XX:MaxDirectMemorySize=").filter(|(_, size)| (1..=16 << 20).contains(size)) {
        return wrong(word, "is too little for the buffers of the network", "remove it");
    }
    if let Some((word, _)) = sized("-XX:MaxMetaspaceSize=")
        .filter(|(_, size)| *size <= 64 << 20 && matches!(process.program, Program::Connect | Program::Ksql))
    {
        return wrong(word, "is too little for the classes of the server and its plugins", "remove it, or write 512m");
    }
    let young = sized("-Xmn").or_else(|| sized("-XX:NewSize="));
    if let Some(((word, _), _)) = young.zip(heap).filter(|((_, young), (_, heap))| young >= heap) {
        return wrong(word, "leaves nothing of the heap for old objects", "remove it");
    }
    if let Some(word) = line.iter().find(|word| word.text == "-XX:+UseEpsilonGC") {
        return wrong(*word, "never frees memory", "remove it");
    }
    if let Some((word, _)) = heap
        .filter(|(_, heap)| (32 << 30..=40 << 30).contains(heap) && line.iter().all(|word| word.text != "-XX:+UseZGC"))
    {
        return wrong(word, "holds less than 31g, because Java cannot compress its pointers", "take 31g or less");
    }
    let least = match process.program {
        Program::Connect | Program::Ksql => 192 << 20,
        Program::ControlCenter => 512 << 20,
        _ => 32 << 20,
    };
    let (word, _) = heap.filter(|(_, heap)| (1 << 20..=least).contains(heap))?;
    wrong(word, "is less than the server needs to start", &format!("give it {} or more", bytes(least * 4)))
}

/// Brokers serve consumers from the page cache, and ksqlDB keeps its state in RocksDB. Both count against the limit.
fn cache(process: &Process, heap: u64, limit: u64) -> Option<(String, String)> {
    let other = if process.is_broker() { "the page cache" } else { "RocksDB" };
    ((process.is_broker() || process.program == Program::Ksql)
        && (process.is_in_cluster() || process.origin == Origin::Operator)
        && heap / 3 > limit / 4)
        .then(|| {
            let sentence =
                format!("a heap of {} in a limit of {} leaves little for {other}", bytes(heap), bytes(limit));
            (sentence, format!("raise the memory limit, or set a heap of {}", bytes(limit / 2)))
        })
}

/// Adds the other memory that options, RocksDB and volumes in memory may take.
fn beside(process: &Process, line: &[Word], heap: u64, limit: u64) -> Option<(String, String)> {
    const OTHERS: [&str; 3] = ["-XX:MaxDirectMemorySize=", "-XX:MaxMetaspaceSize=", "-XX:ReservedCodeCacheSize="];
    const OF_ROCKSDB: [&str; 2] = ["ksql.plugins.rocksdb.cache.size", "ksql.plugins.rocksdb.write.buffer.size"];
    let of_java = OTHERS.iter().filter_map(|start| size(last(line, start)?.1));
    let of_rocksdb = OF_ROCKSDB.iter().filter_map(|name| u64::try_from(process.number(name)?).ok()).max();
    let in_memory = items(process.pod, "volumes").filter(|one| one["emptyDir"]["medium"] == "Memory");
    let in_memory = in_memory.filter_map(|one| quantity(one["emptyDir"].get("sizeLimit")));
    let others = of_java.chain(of_rocksdb).chain(in_memory).fold(0, u64::saturating_add);
    (heap.saturating_add(others) >= limit).then(|| {
        let sentence = format!(
            "Java may take {} of heap and {} beside it, and the container is killed at {}",
            bytes(heap),
            bytes(others),
            bytes(limit)
        );
        (sentence, "raise the memory limit, or lower these sizes".to_owned())
    })
}

/// A node that is short of memory first evicts the pods that use more than they have asked for.
fn unreserved(request: Option<u64>, heap: u64) -> Option<(String, String)> {
    let request = request.filter(|request| heap > *request)?;
    let sentence = format!(
        "the heap may grow to {}, and the pod asks for {}: a full node evicts it first",
        bytes(heap),
        bytes(request)
    );
    Some((sentence, format!("ask for {} or more", bytes((heap / 3).saturating_mul(4)))))
}

/// Finds buffers that the server takes from a heap that is too small for them.
fn buffers<'o>(process: &Process<'o>, heap: u64) -> Option<Fault<'o>> {
    const CLEANER: &str = "log.cleaner.dedupe.buffer.size";
    let is_buffer = |name: &str| match process.program {
        Program::Kafka => {
            [
                CLEANER,
                "queued.max.request.bytes",
                "replica.fetch.response.max.bytes",
                "replica.fetch.max.bytes",
                "socket.request.max.bytes",
                "message.max.bytes",
            ]
            .contains(&name)
                || name.ends_with(".buffer.size")
        }
        _ => {
            name.ends_with("buffer.memory")
                || name.ends_with("fetch.max.bytes")
                || name.ends_with("fetch.bytes")
                || name.ends_with("request.max.bytes")
                || name.ends_with("cache.max.bytes")
                || name.ends_with("bytes.buffering")
        }
    };
    let set = process.properties.iter().filter(|(name, _)| is_buffer(name));
    let set = set.filter_map(|(name, value)| Some((name.as_str(), value.trim().parse::<u64>().ok()?)));
    let cleans = process.is_broker() && process.is_complete && !process.is_off("log.cleaner.enable");
    let usual = (cleans && process.get(CLEANER).is_none()).then_some((CLEANER, 128 << 20));
    let (name, wanted) = set.chain(usual).find(|(_, wanted)| *wanted >= heap)?;
    let sentence = format!("{} takes {} from a heap of {}", quoted(name), bytes(wanted), bytes(heap));
    Some(process.harms(RULE, name, sentence, "raise the heap, or lower it"))
}

/// Finds buffers of a connector that the heap of its worker cannot hold.
pub fn of_connector<'o>(process: &Process<'o>, worker: &Process, platform: &Platform) -> Option<Fault<'o>> {
    let heap = heap(worker)?;
    let share = |all: i64| all.unsigned_abs().div_ceil(worker.replicas.max(1).unsigned_abs());
    let tasks = share(process.number("tasks.max").unwrap_or(1));
    let partitions = process.list("topics").filter_map(|name| platform.topic(process.namespace(), name)?.partitions);
    let partitions = share(partitions.fold(0, i64::saturating_add)).max(1);
    let usual_part = process.get("s3.bucket.name").and(process.get("flush.size")).map(|_| 25 << 20);
    let buffers = [
        ("producer.override.buffer.memory", None, tasks),
        ("consumer.override.fetch.max.bytes", None, tasks),
        ("max.queue.size.in.bytes", None, 1),
        ("s3.part.size", usual_part, partitions),
    ];
    buffers.into_iter().find_map(|(name, usual, count)| {
        let size = u64::try_from(process.number(name).or(usual)?).ok()?;
        let sentence = format!("`{name}` takes {count} times {} from a heap of {}", bytes(size), bytes(heap));
        (size.saturating_mul(count) >= heap)
            .then(|| process.harms("heap-size", name, sentence, "lower it, or raise the heap of the workers"))
    })
}

/// Judges the heaps of the programs that are no process of the platform.
pub fn of_strimzi_sections<'o>((id, value): Manifest<'o>) -> Option<Fault<'o>> {
    let sections: &[&str] = match id.kind.as_str() {
        "Kafka" => &[
            "/spec/zookeeper",
            "/spec/cruiseControl",
            "/spec/entityOperator/topicOperator",
            "/spec/entityOperator/userOperator",
        ],
        "KafkaMirrorMaker2" | "KafkaBridge" => &["/spec"],
        _ => return None,
    };
    let mut sections = sections.iter().filter_map(|pointer| value.pointer(pointer));
    let (sentence, fix) = sections.find_map(|one| of_section(&one["jvmOptions"], None, &one["resources"]))?;
    Some(warning(id, "heap-size", At::Pod("jvmOptions"), sentence, fix))
}
