//! `cpgen lint` and `cpgen validate` read each file by the rules of its own program.

use crate::support::binary::Folder;

/// A broker without a mistake. `<` and `>` stand around what a variable may replace.
const COMPOSE: &str = "
services:
  k:
    image: confluentinc/cp-kafka:<7.9.2>
    ports: ['<9092>:9092']
    environment:
      CLUSTER_ID: <eojffXEiJXlsuG6QB6v77w>
      KAFKA_NODE_ID: <1>
      KAFKA_PROCESS_ROLES: <broker,controller>
      KAFKA_CONTROLLER_QUORUM_VOTERS: <1>@<k:9094>
      KAFKA_CONTROLLER_LISTENER_NAMES: <C>
      KAFKA_INTER_BROKER_LISTENER_NAME: <B>
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: <1>
      KAFKA_ADVERTISED_LISTENERS: <A>://<localhost>:<9092>,<B://k:9093>
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: <A:PLAINTEXT,B:PLAINTEXT>,<C>:<PLAINTEXT>
      KAFKA_LISTENERS: <A://:9092,B://k:9093>,<C://k:9094>
      KAFKA_HEAP_OPTS: <-Xmx1g>
  r:
    image: confluentinc/cp-schema-registry:7.9.2
    environment:
      - SCHEMA_REGISTRY_HOST_NAME=<r>
      - SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS=<k>:<9093>
";

/// Returns the file in which `written` gives each chosen part, from its number and its text.
fn compose(written: impl Fn(usize, &str) -> Option<String>) -> String {
    let parts = COMPOSE.split(['<', '>']).enumerate();
    parts.map(|(at, text)| written(at / 2, text).filter(|_| at % 2 == 1).unwrap_or_else(|| text.to_owned())).collect()
}

#[test]
fn a_variable_is_resolved_or_not_judged() {
    let (folder, count) = (Folder::new(), COMPOSE.matches('<').count());
    let values = COMPOSE.split(['<', '>']).skip(1).step_by(2).enumerate();
    folder.write("project/.env", values.map(|(at, text)| format!("export V{at}=\"{text}\"\r\n")).collect::<String>());
    for chosen in 0..=count {
        let file = |form: &str| {
            let written = |at: usize, text: &str| form.replace('#', &at.to_string()).replace('%', text);
            compose(|at, text| (at == chosen || chosen == count).then(|| written(at, text)))
        };
        for (number, form) in ["${V#:-%}", "${U-${V#:-%}}", "${V#}", "$V#", "${V#:?set it, please}"].iter().enumerate()
        {
            folder.write(&format!("alone/{chosen}-{number}.yaml"), file(form));
        }
        folder.write(&format!("project/{chosen}.yaml"), file("${V#:-wrong, too}"));
    }
    let mut command = folder.command(&["lint", "alone", "project", "--summary"]);
    command.envs((0..count).map(|at| (format!("V{at}"), "wrong")));
    let run = crate::support::binary::finish(command, b"");
    assert!(
        run.code == 0 && run.stdout.contains(&format!("Valid: {}", 6 * (count + 1))),
        "{}{}",
        run.stdout,
        run.stderr
    );
}

#[test]
fn a_finding_shows_the_expression_and_no_value_of_the_env_file() {
    let file = compose(|_, text| text.starts_with("A://:").then(|| "${LISTENERS:-A://:9092,oops}".to_owned()));
    let folder = Folder::with(&[("compose.yaml", &file)]);
    let said = folder.run(&["lint", "compose.yaml"]).stdout;
    assert!(said.contains("`oops` in `listeners`") && said.contains("`${LISTENERS:-A://:9092,oops}`"), "{said}");
    folder.write(".env", "WORD=hunter2\nLISTENERS=A://:9092,${WORD}\nKAFKA_BROKER_ID=hunter2\n");
    for arguments in [&["lint", "compose.yaml"][..], &["lint", ".", "-o", "json"], &["lint", "-o", "sarif", "."]] {
        let run = folder.run(arguments);
        assert!(
            run.code == 1 && run.stdout.contains("${LISTENERS") && run.stdout.contains("listener-form"),
            "{}",
            run.stdout
        );
        assert!(!(run.stdout + &run.stderr).to_lowercase().contains("hunter2"), "{arguments:?}");
    }
    folder.write("compose.yaml", file.replacen("    environment:", "    env_file: .env\n    environment:", 1));
    folder.write(".env", "KAFKA_NUM_PARTITIONS=hunter2\nKAFKA_BROKER_ID=1\n");
    let said = folder.run(&["lint", "."]).stdout;
    assert!(said.contains(".env:1:1: error[property-type]") && !said.contains("hunter2"), "{said}");
}

#[test]
fn files_of_other_programs_have_no_findings() {
    let pod = "{ apiVersion: v1, kind: Pod, metadata: { name: a }, spec: { containers: [{ name: a, image: 'confluentinc/cp-kafka:7.9.2',
      env: [{ name: KAFKA_PORT, value: '' }] }] } }";
    let folder = Folder::with(&[
        ("application.yml", "kafka:\n  replicas: many\n"),
        ("settings.yml", "kafka: { config: { numPartitions: 2 } }\n"),
        ("console.yml", "kafka:\n  brokers: ['a:9092']\nschemaRegistry:\n  enabled: true\n  urls: [a]\n"),
        ("shop.yml", "kafka:\n  enabled: true\n  bootstrap-servers: a:9092\n"),
        ("catalog-info.yaml", "{ apiVersion: backstage.io/v1alpha1, kind: Component, metadata: { name: a } }"),
        ("datasource.yml", "apiVersion: 1\ndatasources: [{ name: a, jsonData: { metadata: b } }]\n"),
        ("client.properties", "\u{feff}bootstrap.servers=a:9092\n"),
        ("pod.yaml", pod),
    ]);
    let run = folder.run(&["validate", "."]);
    assert_eq!((run.code, run.stdout.as_str()), (0, ""));
    let said = folder.run(&["lint", "."]).stdout;
    assert!(said.lines().all(|line| line.contains("pod.yaml") && !line.contains("`port`")), "{said}");
}

#[test]
fn a_no_break_space_is_named() {
    let run = Folder::with(&[("values.yaml", "name:\u{a0}orders\n")]).run(&["render", "-f", "values.yaml"]);
    assert!(run.code == 2 && run.stderr.contains("no-break space (U+00A0)"), "{}", run.stderr);
}

#[test]
fn the_help_for_the_prefix_of_another_image_names_the_variables() {
    let file = compose(|_, _| None);
    let folder = Folder::with(&[("compose.yaml", &file.replace("KAFKA_CONTROLLER_", "KAFKA_CFG_CONTROLLER_"))]);
    let said = folder.run(&["lint", "compose.yaml"]).stdout;
    assert_eq!(said.matches("remove `CFG_` from the name").count(), 2, "{said}");
    assert!(said.contains("rename the other variables"), "{said}");
}
