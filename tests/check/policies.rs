//! ValidatingAdmissionPolicies among the manifests are applied to the others.

use crate::support::binary::{Folder, Run};

const POLICY: &str = r#"
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: small }
spec:
  paramKind: { apiVersion: v1, kind: ConfigMap }
  matchConstraints:
    resourceRules:
    - { apiGroups: [apps], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [deployments] }
  matchConditions:
  - { name: no-tests, expression: "!object.metadata.name.startsWith('test')" }
  variables:
  - { name: most, expression: int(params.data.replicas) }
  validations:
  - expression: object.spec.replicas <= variables.most
    messageExpression: "'at most %d replicas'.format([variables.most])"
"#;

const BINDING: &str = r#"
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: sales }
spec:
  policyName: small
  validationActions: [Deny]
  paramRef: { name: limits, namespace: sales, parameterNotFoundAction: Deny }
  matchResources: { namespaceSelector: { matchLabels: { team: sales } } }
"#;

const LIMITS: &str = r#"
apiVersion: v1
kind: Namespace
metadata: { name: sales, labels: { team: sales } }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: limits, namespace: sales }
data: { replicas: "3" }
"#;

fn deployment(name: &str, namespace: &str, replicas: u32) -> String {
    format!(
        "\napiVersion: apps/v1\nkind: Deployment\nmetadata: {{name: {name}, namespace: {namespace}}}\nspec:\n  \
         replicas: {replicas}\n  selector: {{matchLabels: {{app: a}}}}\n  template: {{metadata: {{labels: {{app: a}}}}, \
         spec: {{containers: [{{name: a, image: \"a:1\"}}]}}}}\n"
    )
}

fn validated(files: &[(&str, &str)]) -> Run {
    Folder::with(files).run(&["validate", "."])
}

#[test]
fn policies_with_a_binding_refuse_objects() {
    let found = |deployment: &str| {
        validated(&[("a.yaml", deployment), ("b.yaml", POLICY), ("c.yaml", BINDING), ("d.yaml", LIMITS)]).stdout
    };
    let denial = "ValidatingAdmissionPolicy 'small' with binding 'sales' denied request: at most 3 replicas";
    assert!(found(&deployment("shop", "sales", 4)).contains(denial), "{}", found(&deployment("shop", "sales", 4)));
    assert_eq!(found(&deployment("shop", "sales", 3)), "");
    assert_eq!(found(&deployment("test", "sales", 4)), "");
    assert_eq!(validated(&[("a.yaml", &deployment("shop", "sales", 4)), ("b.yaml", POLICY)]).stdout, "");
}

#[test]
fn policies_that_need_a_cluster_are_named() {
    let deployment = deployment("shop", "sales", 4);
    let run = validated(&[("a.yaml", &deployment), ("b.yaml", POLICY), ("c.yaml", BINDING)]);
    assert_eq!(run.stdout, "");
    assert!(run.stderr.contains("ValidatingAdmissionPolicy small was not applied"), "{}", run.stderr);
    assert!(run.stderr.contains("it needs the Namespace sales"), "{}", run.stderr);
    let policy = POLICY.replace("object.spec.replicas <= variables.most", "request.userInfo.username == 'ann'");
    let run = validated(&[("a.yaml", &deployment), ("b.yaml", &policy), ("c.yaml", BINDING), ("d.yaml", LIMITS)]);
    assert_eq!(run.stdout, "");
    assert!(run.stderr.contains("it needs the user"), "{}", run.stderr);
}

/// The project Gateway API has such a policy beside its definitions.
#[test]
fn definitions_are_installed_before_policies() {
    let policy = "apiVersion: admissionregistration.k8s.io/v1\nkind: ValidatingAdmissionPolicy\nmetadata: { name: never }\n\
                  spec:\n  matchConstraints:\n    resourceRules:\n    - { apiGroups: ['*'], apiVersions: ['*'], \
                  operations: [CREATE], resources: ['*'] }\n  validations: [{ expression: 'false' }]\n---\n\
                  apiVersion: admissionregistration.k8s.io/v1\nkind: ValidatingAdmissionPolicyBinding\nmetadata: { name: never }\n\
                  spec: { policyName: never, validationActions: [Deny] }\n";
    let definition = "apiVersion: apiextensions.k8s.io/v1\nkind: CustomResourceDefinition\nmetadata: { name: as.example.com }\n\
                      spec:\n  group: example.com\n  scope: Namespaced\n  names: { plural: as, kind: A }\n  versions:\n  \
                      - { name: v1, served: true, storage: true, schema: { openAPIV3Schema: { type: object } } }\n";
    let refused = deployment("a", "b", 1);
    assert_eq!(validated(&[("a.yaml", policy), ("b.yaml", definition)]).code, 0);
    assert_eq!(validated(&[("a.yaml", policy), ("b.yaml", &refused)]).code, 1);
}
