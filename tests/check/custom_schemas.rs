//! Custom resources, and schemas provided by the user.

use crate::support::binary::Folder;

const CRD: &str = r#"
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: topics.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {kind: Topic, plural: topics}
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            required: [partitions, retention]
            properties:
              partitions: {type: integer, format: int32, minimum: 1, maximum: 100}
              retention: {type: string, pattern: '^[0-9]+h$', default: 24h}
              policy: {type: string, enum: [delete, compact]}
              name: {type: string, maxLength: 3, nullable: true}
              port: {x-kubernetes-int-or-string: true}
              free: {type: object, x-kubernetes-preserve-unknown-fields: true}
              replicas: {type: array, x-kubernetes-list-type: set, items: {type: integer}}
              hosts:
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items: {type: object, required: [name], properties: {name: {type: string}}}
              certificate:
                type: object
                properties: {secret: {type: string}, file: {type: string}, pattern: {type: string}}
                oneOf: [{properties: {file: {}}, required: [file]}, {properties: {pattern: {}}, required: [pattern]}]
"#;

fn found(spec: &str) -> String {
    let folder = Folder::with(&[("crds/topic.yaml", CRD)]);
    let topic = format!("apiVersion: example.com/v1\nkind: Topic\nmetadata: {{name: a}}\nspec: {spec}\n");
    let run = folder.feed(&["validate", "--crd", "crds"], topic.as_bytes());
    assert_eq!(run.code, i32::from(!run.stdout.is_empty()), "{}", run.stderr);
    run.stdout
}

#[test]
fn custom_resources_are_judged_by_their_definition() {
    for good in [
        "{partitions: 1}",
        "{partitions: 1.0, retention: 1h, policy: compact, name: ~}",
        "{partitions: 1, port: x, free: {a: {b: 1}}}",
        "{partitions: 1, port: 8, replicas: [1, 2], hosts: [{name: a}, {name: b}]}",
        "{partitions: 1, certificate: {secret: a, pattern: '*.crt'}}",
        "{partitions: 1, free: ~, retention: ~}",
    ] {
        assert_eq!(found(good), "", "{good}");
    }
    for (bad, words) in [
        ("{}", "`partitions` is required"),
        ("{partitions: x}", "a whole number is wanted"),
        ("{partitions: 0}", "give at least 1"),
        ("{partitions: 101}", "give at most 100"),
        ("{partitions: 1, retention: 1d}", "write it to match"),
        ("{partitions: 1, policy: none}", "take one of \"delete\", \"compact\""),
        ("{partitions: 1, name: abcd}", "give at most 3 characters"),
        ("{partitions: ~}", "`partitions` is required"),
        ("{partitions: 1, replicas: [~]}", "null is given"),
        ("{partitions: 1, certificate: {secret: a}}", "none of the 2 forms of `oneOf` fits"),
        ("{partitions: 1, port: [1]}", "a whole number or text"),
        ("{partitions: 1, partition: 1}", "did you mean `partitions`?"),
        ("{partitions: 1, replicas: [1, 1]}", "the same item"),
        ("{partitions: 1, hosts: [{name: a}, {name: a}]}", "same name"),
    ] {
        assert!(found(bad).contains(words), "{bad}: {}", found(bad));
    }
}

#[test]
fn definitions_must_be_structural() {
    assert_eq!(Folder::new().feed(&["validate"], CRD.as_bytes()).stdout, "");
    for (old, new, words) in [
        (
            "name: topics.example.com",
            "name: topic.example.com",
            "metadata.name: Invalid value: \"topic.example.com\": must be spec.names.plural",
        ),
        ("storage: true", "storage: false", "must have exactly one version marked as storage version"),
        (
            "        type: object\n        prop",
            "        prop",
            "spec.validation.openAPIV3Schema.type: Required value: must not be empty at the root",
        ),
        ("        type: object\n        prop", "        type: array\n        prop", "must be object at the root"),
        ("port: {x-kubernetes-int-or-string: true}", "port: {description: a}", "properties[port].type: Required value"),
        ("items: {type: integer}", "items: {minimum: 1}", "properties[replicas].items.type: Required value"),
        ("items: {type: integer}", "items: [{type: integer}]", "items must be a schema object and not an array"),
        ("policy: {type: string,", "policy: {type: string, $ref: x,", "$ref is not supported"),
        ("items: {type: integer}", "uniqueItems: true, items: {type: integer}", "use `x-kubernetes-list-type: set`"),
        ("required: [name], ", "", "so it must have a default or be a required property"),
        ("map-keys: [name]", "map-keys: [name, other]", "entries must all be names of item properties"),
        (
            "free: {type: object,",
            "free: {type: object, properties: {a: {type: string}}, additionalProperties: false,",
            "additionalProperties and properties are mutual exclusive",
        ),
        (
            "replicas: {type: array, x-kubernetes-list-type: set, items: {type: integer}}",
            "replicas: {type: array}",
            "items: Required value: must be specified",
        ),
        ("policy: {type: string,", "policy: {type: string, anyOf: [{type: string}],", "must be empty to be structural"),
        (
            "policy: {type: string,",
            "policy: {type: string, not: {properties: {a: {default: 1}}},",
            "not.properties[a].default",
        ),
    ] {
        let crd = CRD.replace(old, new);
        assert_ne!(crd, CRD, "{old}");
        let run = Folder::new().feed(&["validate"], crd.as_bytes());
        assert!(run.code == 1 && run.stdout.contains(words), "{new}: {}", run.stdout);
    }
    let either = "port: {x-kubernetes-int-or-string: true, anyOf: [{type: integer}, {type: string}]}";
    let crd = CRD.replace("port: {x-kubernetes-int-or-string: true}", either);
    assert_eq!(Folder::new().feed(&["validate"], crd.as_bytes()).stdout, "");
}

#[test]
fn definitions_may_stand_in_the_same_stream_and_behind() {
    let topic = "apiVersion: example.com/v1\nkind: Topic\nmetadata: {name: a, label: 1}\nspec: {partitions: 0}\n";
    for text in [format!("{CRD}---\n{topic}"), format!("{topic}---{CRD}")] {
        let run = Folder::new().feed(&["validate"], text.as_bytes());
        assert_eq!((run.code, run.stdout.lines().count()), (1, 2), "{}", run.stdout);
        assert!(run.stdout.contains("metadata.label") && run.stdout.contains("spec.partitions"), "{}", run.stdout);
    }
}

/// A project can have definitions for several of its versions in one folder.
#[test]
fn one_of_several_definitions_must_accept_the_object() {
    let newer = CRD.replace("partitions: {", "shards: {type: integer}\n              partitions: {");
    let folder = Folder::with(&[("crds/1.yaml", CRD), ("crds/2.yaml", &newer), ("crds/3.yaml", CRD)]);
    let judge = |spec: &str| {
        let topic = format!("{{apiVersion: example.com/v1, kind: Topic, metadata: {{name: a}}, spec: {spec}}}");
        folder.feed(&["validate", "--crd", "crds"], topic.as_bytes()).stdout
    };
    assert_eq!(judge("{partitions: 1, shards: 1}"), "");
    assert!(judge("{partitions: 1, shads: 1}").contains("did you mean `shards`?"), "{}", judge("{shads: 1}"));
}

#[test]
fn deprecated_versions_are_warnings() {
    let old = "  - name: v1alpha1\n    served: true\n    storage: false\n    deprecated: true\n    schema: \
               {openAPIV3Schema: {type: object}}\n";
    let topic = "---\napiVersion: example.com/v1alpha1\nkind: Topic\nmetadata: {name: a}\n";
    let run = Folder::new().feed(&["validate"], format!("{CRD}{old}{topic}").as_bytes());
    assert!(run.stdout.contains("warning[deprecated-api]") && run.code == 0, "{}", run.stdout);
    assert!(run.stdout.contains("example.com/v1alpha1 Topic is deprecated; write `apiVersion: example.com/v1`"));
}

#[test]
fn schemas_come_from_a_folder_as_kubeconform_has_it() {
    let schema = r##"{"type": "object", "properties": {"apiVersion": {"type": "string"}, "kind": {"type": "string"},
        "metadata": {"type": "object"}, "spec": {"$ref": "#/definitions/spec"}}, "additionalProperties": false,
        "definitions": {"spec": {"type": ["object", "null"], "properties": {"size": {"type": ["integer", "null"]}}}}}"##;
    let folder = Folder::with(&[
        ("s/v1.37.0-standalone-strict/thing-example-v1.json", schema),
        ("t/Thing/example.com.json", schema),
        ("a.yaml", "apiVersion: example.com/v1\nkind: Thing\nmetadata: {name: a}\nspec: {size: x, other: 1}\n"),
    ]);
    folder.write("t/thing_v1.json", schema);
    for location in ["s", "t/{{ .ResourceKind }}_{{.ResourceAPIVersion}}.json"] {
        let run = folder.run(&["validate", "a.yaml", "--schema-location", "default", "--schema-location", location]);
        assert_eq!((run.code, run.stdout.lines().count()), (1, 2), "{location}: {} {}", run.stdout, run.stderr);
    }
    assert!(folder.run(&["validate", "a.yaml", "--schema", "none"]).code == 3);
    // Folders for a patch version and for `master`, and a missing folder for the other strictness.
    folder.write("p/v1.34.2-standalone-strict/thing-example-v1.json", schema);
    folder.write("p/master-standalone/thing-example-v1.json", schema);
    for (args, found) in [
        (["--kube-version", "1.34.2", "--strict"], 2),
        (["--kube-version", "v1.34.2", "--strict"], 2),
        (["--kube-version", "1.34", "--strict"], 0),
        (["--kube-version", "master", "--strict=false"], 1),
        (["--kube-version", "1.34.2", "--strict=false"], 0),
    ] {
        let run = folder.run(&[&["validate", "a.yaml", "--schema-location", "p"], &args[..]].concat());
        let unknown = run.stdout.matches("unknown-kind").count();
        assert_eq!((run.code, run.stdout.lines().count() - unknown), (1, found), "{args:?}: {}", run.stdout);
    }
    // A kind such as `..` cannot lead out of the folder.
    folder.write("secret.json", "{\"type\": \"string\"}");
    folder.write("b.yaml", "apiVersion: example.com/v1\nkind: ..\nmetadata: {name: a}\n");
    let run = folder.run(&["validate", "b.yaml", "--schema", "t/{{ .ResourceKind }}/secret.json"]);
    assert!(run.stdout.contains("unknown-kind"), "{}", run.stdout);
}

#[test]
fn openapi_documents_bring_their_kinds() {
    let document = r##"{"components": {"schemas": {"x.Thing": {"type": "object",
        "x-kubernetes-group-version-kind": [{"group": "example.com", "version": "v1", "kind": "Thing"}],
        "properties": {"apiVersion": {"type": "string"}, "kind": {"type": "string"}, "metadata": {"type": "object"},
        "spec": {"allOf": [{"$ref": "#/components/schemas/x.Spec"}]}}},
        "x.Spec": {"type": "object", "properties": {"size": {"type": "integer"}}}}}}"##;
    let folder = Folder::with(&[
        ("api.json", document),
        ("a.yaml", "apiVersion: example.com/v1\nkind: Thing\nmetadata: {name: a}\nspec: {size: x, sizes: 1}\n"),
    ]);
    let run = folder.run(&["validate", "a.yaml", "--schema", "api.json"]);
    assert!(run.code == 1 && run.stdout.contains("spec.sizes") && run.stdout.contains("spec.size:"), "{}", run.stdout);
    folder.write("no.json", "{}");
    assert_eq!(folder.run(&["validate", "a.yaml", "--schema", "no.json"]).code, 2);
}

/// A flag without any schema is an error. Otherwise a kind would be unknown later for no visible reason.
#[test]
fn flags_that_give_nothing_are_refused() {
    let folder = Folder::with(&[("a.yaml", "apiVersion: v1\nkind: Namespace\nmetadata: {name: a}\n")]);
    folder.write("broken.yaml", "a: b: c\n");
    folder.write("empty/readme.txt", "");
    for (flags, words) in [
        (["--crd", "broken.yaml"], "broken.yaml:1:5"),
        (["--crd", "a.yaml"], "no CustomResourceDefinition is there"),
        (["--crd", "empty"], "no CustomResourceDefinition is there"),
        (["--schema", "x/{{ .ResourceKnd }}.json"], "write {{ .ResourceKind }}"),
        (["--schema", "x/{{ .X }}.json"], "`X` stands for nothing"),
    ] {
        let run = folder.run(&[&["validate", "a.yaml"], &flags[..]].concat());
        assert!(run.code == 2 && run.stdout.is_empty() && run.stderr.contains(words), "{flags:?}: {}", run.stderr);
    }
}

const MONITOR: &str = "\
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata: {name: kafka}
spec: {selector: {matchLabels: {app: kafka}}, endpoints: [{port: metrics}]}
";

#[test]
fn well_known_custom_resources_need_no_definition() {
    let validate = |text: &str| Folder::new().feed(&["validate"], text.as_bytes());
    let right = validate(MONITOR);
    assert!(right.code == 0 && right.stdout.is_empty(), "{}{}", right.stdout, right.stderr);
    for (old, new, code, words) in [
        ("port:", "prot:", 1, "did you mean `port`?"),
        ("port: metrics", "zebra: 1", 0, "warning[unknown-field]"),
        ("port: metrics", "scheme: httpss", 1, "take one of"),
        ("port: metrics", "scheme: gopher", 0, "warning[bad-value]"),
        ("selector", "select", 1, "did you mean `selector`?"),
        ("coreos.com/v1", "coreos.com/v2", 1, "use monitoring.coreos.com/v1"),
        ("kind: ServiceMonitor", "kind: ServicMonitor", 1, "did you mean ServiceMonitor?"),
    ] {
        let wrong = MONITOR.replace(old, new);
        assert_ne!(wrong, MONITOR, "{old}");
        let run = validate(&wrong);
        assert!(run.code == code && run.stdout.contains(words), "{new}: {}{}", run.stdout, run.stderr);
    }
}

#[test]
fn definitions_of_the_user_replace_the_built_in_ones() {
    let crd = CRD.replace("example.com", "monitoring.coreos.com").replace("Topic", "ServiceMonitor");
    let run = Folder::with(&[("crds.yaml", &*crd)]).feed(&["validate", "--crd", "crds.yaml"], MONITOR.as_bytes());
    assert!(run.code == 1 && run.stdout.contains("`partitions` is required"), "{}{}", run.stdout, run.stderr);
}

#[test]
fn a_catalog_of_schemas_gives_definitions() {
    let schema =
        r#"{"type": "object", "properties": {"spec": {"type": "object", "properties": {"town": {"type": "string"}}}}}"#;
    let folder = Folder::with(&[("catalog/example.com/shop_v1.json", schema)]);
    let shop = "apiVersion: example.com/v1\nkind: Shop\nmetadata: {name: a}\nspec: {twon: Berlin}\n";
    let run = folder.feed(&["validate", "--crd", "catalog"], shop.as_bytes());
    assert!(run.code == 1 && run.stdout.contains("did you mean `town`?"), "{}{}", run.stdout, run.stderr);
}

/// A definition with rules. The answers below are those of an API server.
const RULED: &str = r#"
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: shops.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Shop, plural: shops }
  versions:
  - name: v1
    served: true
    storage: true
    schema:
      openAPIV3Schema:
        type: object
        x-kubernetes-validations:
        - { rule: "self.metadata.name.startsWith('shop-')", message: the name begins with shop- }
        properties:
          spec:
            type: object
            x-kubernetes-validations:
            - rule: self.least <= self.most
              messageExpression: "'%d is more than %d'.format([self.least, self.most])"
              fieldPath: .least
            - { rule: "!has(self.opens) || self.opens.getHours() < 12", reason: FieldValueForbidden }
            - { rule: self.town == oldSelf.town, message: a shop does not move }
            properties:
              least: { type: integer, default: 3 }
              most: { type: integer, default: 5 }
              town: { type: string, maxLength: 20, default: Berlin }
              opens: { type: string, format: date-time }
              shelves:
                type: array
                maxItems: 100
                items:
                  type: object
                  x-kubernetes-validations: [{ rule: quantity(self.size).isGreaterThan(quantity('1Ki')) }]
                  properties: { size: { type: string, maxLength: 20 } }
"#;

fn shop(name: &str, spec: &str) -> String {
    format!("{RULED}---\napiVersion: example.com/v1\nkind: Shop\nmetadata: {{name: {name}}}\nspec: {spec}\n")
}

#[test]
fn rules_of_definitions_are_applied_after_defaults() {
    let found = |name, spec| Folder::new().feed(&["validate"], shop(name, spec).as_bytes()).stdout;
    for good in ["{}", "{least: 5}", "{opens: \"2026-01-01T11:00:00Z\"}", "{shelves: [{size: 2Ki}]}", "{town: Bonn}"] {
        assert_eq!(found("shop-a", good), "", "{good}");
    }
    for (bad, words) in [
        ("{least: 6}", "spec.least: Invalid value: 6 is more than 5;"),
        ("{most: 1}", "spec.least: Invalid value: 3 is more than 1;"),
        (
            "{opens: \"2026-01-01T13:00:00Z\"}",
            "spec: Forbidden: failed rule: !has(self.opens) || self.opens.getHours()",
        ),
        ("{shelves: [{size: 2Ki}, {size: 1Ki}]}", "spec.shelves[1]: Invalid value: failed rule: quantity(self.size)"),
        ("{shelves: [{size: large}]}", "spec.shelves[0]: Invalid value: \"object\": quantities must match"),
        ("{shelves: [{}]}", "spec.shelves[0]: Invalid value: \"object\": no such key: size evaluating rule:"),
    ] {
        assert!(found("shop-a", bad).contains(words), "{bad}: {}", found("shop-a", bad));
    }
    assert!(found("a", "{}").contains("Invalid value: the name begins with shop-"));
}

#[test]
fn rules_about_updates_are_applied_to_differences() {
    let found = |old, new| {
        let folder = Folder::with(&[("old.yaml", &shop("shop-a", old)), ("new.yaml", &shop("shop-a", new))]);
        folder.run(&["diff", "old.yaml", "new.yaml"]).stdout
    };
    assert!(found("{}", "{town: Bonn}").contains("refused: spec: Invalid value: a shop does not move"));
    assert!(!found("{town: Bonn}", "{town: Bonn, most: 6}").contains("refused"));
    // An update may keep an old mistake.
    assert!(!found("{least: 7}", "{least: 7}").contains("refused"));
    assert!(found("{least: 7}", "{least: 8}").contains("refused: spec.least: Invalid value: 8 is more than 5"));
}

#[test]
fn definitions_say_which_version_knows_a_function() {
    let definition = RULED.replace("self.least <= self.most", "semver('1.0.0').major() <= self.most");
    let run = |version| Folder::new().feed(&["validate", "--kube-version", version], definition.as_bytes()).stdout;
    assert!(run("1.33").contains("this is valid from Kubernetes 1.34 on"), "{}", run("1.33"));
    assert_eq!(run("1.34"), "");
}

#[test]
fn expensive_rules_are_refused() {
    let definition = RULED.replace("maxItems: 100\n", "\n").replace(", maxLength: 20 } }", " } }");
    let found = Folder::new().feed(&["validate"], definition.as_bytes()).stdout;
    assert!(found.contains("estimated rule cost exceeds budget by factor of"), "{found}");
}
