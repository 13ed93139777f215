//! Tests the builder of the real cluster without the slow builds: its cache, its versions and the recorder.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;
use std::process::Command;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use crate::real::build::cache::{Inputs, artefact_of};
use crate::real::build::{self, Line, Minor, command, go};
use crate::support::binary::project;

trials![
    what_was_built_is_not_built_again,
    what_is_half_built_is_not_used,
    two_who_want_the_same_build_it_once,
    every_file_counts,
    only_the_code_of_a_recipe_counts,
    modules_pin_their_versions,
    clients_of_kubernetes_share_its_compiled_packages,
    commands_of_confluents_images_are_there,
    the_gateway_and_the_webhook_pass_vet,
    the_recorder_passes_its_own_tests;
    long: the_add_ons_pass_vet,
];

/// Returns the folder of an empty cache for one test.
fn cache(name: &str) -> PathBuf {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("cache-{name}-{}", std::process::id()));
    fs::remove_dir_all(&folder).ok();
    folder
}

fn what_was_built_is_not_built_again() {
    let cache = cache("again");
    let first =
        artefact_of(&cache, "it", Inputs::new("1"), |place, _| Ok(fs::write(place.join("file"), "one")?)).unwrap();
    let second = artefact_of(&cache, "it", Inputs::new("1"), |_, _| panic!("it is built again")).unwrap();
    let other =
        artefact_of(&cache, "it", Inputs::new("2"), |place, _| Ok(fs::write(place.join("file"), "two")?)).unwrap();
    assert_eq!(first, second);
    assert_ne!(first, other, "it is made from something else");
    assert_eq!(fs::read_to_string(cache.join("it/current/file")).unwrap(), "two");
    assert_eq!(fs::read_to_string(first.join("file")).unwrap(), "one");
    fs::remove_dir_all(cache).unwrap();
}

fn what_is_half_built_is_not_used() {
    let cache = cache("half");
    let failure = artefact_of(&cache, "it", Inputs::new("1"), |place, log| {
        fs::write(place.join("half"), "")?;
        command::run(Command::new("sh").args(["-c", "seq 100; echo what went wrong >&2; exit 3"]), log)
    });
    let said = failure.unwrap_err().to_string();
    assert!(said.ends_with("\n99\n100\nwhat went wrong") && !said.contains("\n60\n"), "{said}");
    assert!(said.contains("exit status: 3") && said.contains(&format!("{}/it/log", cache.display())), "{said}");
    let place = artefact_of(&cache, "it", Inputs::new("1"), |_, _| Ok(())).unwrap();
    assert!(!place.join("half").exists());
    fs::remove_dir_all(cache).unwrap();
}

fn two_who_want_the_same_build_it_once() {
    static BUILT: AtomicUsize = AtomicUsize::new(0);
    let cache = cache("once");
    let want = || {
        artefact_of(&cache, "it", Inputs::new("1"), |_, _| {
            BUILT.fetch_add(1, Ordering::SeqCst);
            std::thread::sleep(Duration::from_millis(300));
            Ok(())
        })
    };
    std::thread::scope(|scope| {
        let both = [scope.spawn(want), scope.spawn(want)];
        both.into_iter().for_each(|one| drop(one.join().unwrap().unwrap()));
    });
    assert_eq!(BUILT.load(Ordering::SeqCst), 1);
    fs::remove_dir_all(cache).unwrap();
}

fn every_file_counts() {
    let folder = cache("inputs");
    fs::create_dir_all(folder.join("below")).unwrap();
    fs::write(folder.join("below/file"), "text").unwrap();
    let name = || Inputs::new("").files(&folder).unwrap().name();
    let before = name();
    assert_eq!(before, name());
    fs::write(folder.join("below/file"), "Text").unwrap();
    let changed = name();
    fs::rename(folder.join("below/file"), folder.join("file")).unwrap();
    assert!(before != changed && changed != name());
    fs::remove_dir_all(folder).unwrap();
}

fn only_the_code_of_a_recipe_counts() {
    let name = |source| Inputs::code(source).name();
    assert_eq!(name("/// Packs.\nfn pack() {}"), name("/// Packs a folder.\nfn pack() {}"));
    assert_ne!(name("fn pack() {}"), name("fn unpack() {}"));
}

fn modules_pin_their_versions() {
    for minor in [Minor::Oldest, Minor::Packaged, Minor::Newest] {
        assert!(minor.version().starts_with(&format!("{}.", minor.name())), "{}", minor.version());
    }
    for name in go::names() {
        assert!(go::version(name).is_some(), "go.mod of {name} names no version");
        let sums = project(&format!("proof/real/go/{name}/go.sum"));
        assert!(fs::metadata(&sums).is_ok(), "{} is missing", sums.display());
    }
}

/// Go compiles the API types and clients of Kubernetes again, for minutes, if one module below them has another version.
fn clients_of_kubernetes_share_its_compiled_packages() {
    let versions = |module: &str| -> BTreeMap<String, String> {
        let text = fs::read_to_string(project(&format!("proof/{module}/go.mod"))).expect("a module");
        // Kubernetes requires some of its own modules without a version, and replaces them.
        go::required(&text)
            .filter(|(_, version)| *version != "0.0.0")
            .map(|(path, version)| (path.into(), version.into()))
            .collect()
    };
    let kubernetes = versions(&format!("real/go/kubernetes-{}", Minor::Newest.name()));
    for module in ["real/go/coredns", "real/go/kwok", "expressions", "readback"] {
        let mut own = versions(module);
        assert!(own.contains_key("k8s.io/client-go"), "{module}");
        // kwok needs a newer one, which no client imports.
        own.remove("github.com/go-errors/errors");
        own.retain(|path, version| kubernetes.get(path).is_some_and(|shared| shared != version));
        assert!(own.is_empty(), "give proof/{module}/go.mod the versions of Kubernetes for {own:?}");
    }
}

fn commands_of_confluents_images_are_there() {
    for line in [Line::V7, Line::V8] {
        for command in ["kafka-server-start", "kafka-storage", "connect-distributed", "kafka-topics"] {
            build::main_class(line, command).unwrap();
        }
    }
    assert!(build::main_class(Line::V7, "zookeeper-server-start").is_ok());
    let error = build::main_class(Line::V8, "zookeeper-server-start").unwrap_err().to_string();
    assert_eq!(error, "Kafka 4.3 has no zookeeper-server-start");
}

fn the_recorder_passes_its_own_tests() {
    let module = project("proof/real/go/recorder");
    let test = crate::go::output(Command::new("go").args(["test", "./..."]).current_dir(&module));
    assert!(test.status.success(), "{}", String::from_utf8_lossy(&test.stdout));
    for (linter, args) in [("go", ["vet", "./..."]), ("gofmt", ["-l", "."])] {
        let run = crate::go::output(Command::new(linter).args(args).current_dir(&module));
        assert!(run.status.success() && run.stdout.is_empty(), "{run:?}");
    }
}

fn the_gateway_and_the_webhook_pass_vet() {
    assert_vetted("proof/real/go/gateway");
    assert_vetted("proof/real/go/admission");
}

/// `go vet` compiles all dependencies, which only the long run builds.
fn the_add_ons_pass_vet() {
    assert_vetted("proof/real/go/add-ons");
}

fn assert_vetted(folder: &str) {
    let module = project(folder);
    let vet = crate::go::output(Command::new("go").args(["vet", "./..."]).current_dir(module));
    assert!(vet.status.success(), "{}", String::from_utf8_lossy(&vet.stderr));
}
