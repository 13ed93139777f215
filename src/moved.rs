//! Paths of the library in earlier releases. Each `in_*` module is re-exported where its items were. cpgen itself uses
//! none of them. `renamed.rs` has the earlier spellings of command lines and values.

pub mod in_root {
    pub use kube_verdict::{diff, yaml};

    /// Texts, places in them, and findings.
    pub mod source {
        pub use kube_verdict::source::*;

        pub use crate::render::Rendered;
        pub use crate::terminal::{count, report};
    }
}

pub mod in_check {
    pub use kube_verdict::verdict;

    /// The defaults that the API server adds.
    pub mod defaults {
        pub use kube_verdict::moved::{fill, stored, tidied};
    }

    /// The rules of the API server beyond the schemas.
    pub mod validation {
        pub use kube_verdict::moved::{Errors, Judge, Value, judge_of};
        use kube_verdict::schema::{Fault, Minor, Resource};

        /// Returns the errors and warnings for an object that matches its schema.
        pub fn validate<'n>(resource: &Resource<'n, 'n>, minor: Minor, judge: Judge) -> Vec<Fault> {
            kube_verdict::moved::validate(resource, minor, judge).finish(resource.node.span)
        }

        /// The formats of names, addresses and quantities.
        pub mod text {
            pub use kube_verdict::text::*;

            /// Returns Go's error for a duration such as `1h30m`, if there is one.
            pub fn go_duration_problem(text: &str) -> Option<String> {
                go_duration(text).err()
            }
        }
    }

    /// The schemas of Kubernetes.
    pub mod schema {
        pub use kube_verdict::schema::*;
        pub use kube_verdict::text::Url;
    }
}

pub mod in_cli {
    /// Formats of `cpgen diff`.
    pub const DIFFS: [&str; 3] = ["text", "json", "markdown"];
    /// Formats of the report of `cpgen import`.
    pub const IMPORTS: [&str; 3] = DIFFS;
    /// Formats of `cpgen validate`.
    pub const REPORTS: [&str; 8] = ["text", "json", "junit", "tap", "pretty", "sarif", "github", "gitlab"];
}

pub mod in_emit {
    pub use super::in_directory::fleet;

    /// Reports of `cpgen diff`.
    pub mod diff {
        use kube_verdict::diff::Diff;

        use crate::emit::report::DiffFormat;

        /// Returns the whole report of a comparison.
        pub type Report = fn(&Diff) -> String;
        /// Formats by their names on the command line.
        pub const DIFFS: [(&str, Report); 3] = [
            ("text", |diff| DiffFormat::Text.report(diff)),
            ("json", |diff| DiffFormat::Json.report(diff)),
            ("markdown", |diff| DiffFormat::Markdown.report(diff)),
        ];
    }
}

pub mod in_directory {
    use std::collections::BTreeSet;
    use std::path::Path;

    use crate::emit::{DirectoryError, Fleet, Spool};

    /// Writes the list of the `platforms` in `dir`. With `prune`, removes the files of all others and returns their paths.
    pub fn fleet(dir: &Path, platforms: &BTreeSet<String>, prune: bool) -> Result<Vec<String>, DirectoryError> {
        let without_files = platforms.iter().map(|name| (name.clone(), Default::default())).collect();
        Fleet::open(dir, &without_files, &Spool::new(dir)?, |_| ())?.finish(prune)
    }
}

pub mod in_report {
    use kube_verdict::Verdict;
    use kube_verdict::report::Options;

    use crate::emit::report::ReportFormat;

    /// Returns the whole report of a verdict.
    pub type Report = fn(&Verdict, Wanted) -> String;

    /// The options of a report.
    #[derive(Clone, Copy, Debug, Default)]
    pub struct Wanted {
        /// Also list valid and skipped objects.
        pub verbose: bool,
        /// Add the number of objects with each result.
        pub summary: bool,
        /// Use colours, if the format has them.
        pub colour: bool,
    }

    /// Formats by their names on the command line.
    pub const REPORTS: [(&str, Report); 8] = [
        ("text", |verdict, wanted| report(ReportFormat::Text, verdict, wanted)),
        ("json", |verdict, wanted| report(ReportFormat::Json, verdict, wanted)),
        ("junit", |verdict, wanted| report(ReportFormat::Junit, verdict, wanted)),
        ("tap", |verdict, wanted| report(ReportFormat::Tap, verdict, wanted)),
        ("pretty", |verdict, wanted| report(ReportFormat::Pretty, verdict, wanted)),
        ("sarif", |verdict, wanted| report(ReportFormat::Sarif, verdict, wanted)),
        ("github", |verdict, wanted| report(ReportFormat::Github, verdict, wanted)),
        ("gitlab", |verdict, wanted| report(ReportFormat::Gitlab, verdict, wanted)),
    ];

    fn report(format: ReportFormat, verdict: &Verdict, Wanted { verbose, summary, colour }: Wanted) -> String {
        let (tool, version) = (env!("CARGO_PKG_NAME"), env!("CARGO_PKG_VERSION"));
        format.report(verdict, Options { tool, version, verbose, summary }, colour)
    }
}

pub mod in_manifest {
    pub use kube_verdict::pod::{
        Container, POD_TEMPLATES, containers, items, pod_spec_path, pod_template, pod_template_path, pod_volumes,
    };
}

pub mod in_patch {
    pub use kube_verdict::merge_key::{ListMerge, list_merge};
}

pub mod in_model {
    pub use crate::model::{PlacedPatch as Placed, apply_shared_defaults as spread};

    use kube_verdict::Minor;

    use crate::model::component::kafka::Kafka;
    use crate::model::part::quantity::Quantity;

    impl Kafka {
        /// Like [`Kafka::reads_zone_label`], with the number of the minor version.
        pub fn has_rack(&self, kubernetes_minor: u32) -> bool {
            Minor::of(kubernetes_minor.min(Minor::newest().number())).is_some_and(|minor| self.reads_zone_label(minor))
        }

        /// The same as [`Kafka::all_racks_are_set`].
        pub fn has_racks(&self) -> bool {
            self.all_racks_are_set()
        }
    }

    impl Quantity {
        /// Returns the amount in thousandths of a unit. 0 if the text is malformed.
        pub fn thousandths(&self) -> u128 {
            match self.amount() {
                amount if amount.has_fraction() => amount.milli_value().unsigned_abs().into(),
                amount => u128::from(amount.units()) * 1000,
            }
        }
    }
}

pub mod in_part {
    /// The syntax of labels.
    pub mod label {
        /// True if Kubernetes accepts `key` as the key of a label.
        pub fn is_key(key: &str) -> bool {
            kube_verdict::text::label_key(key).is_empty()
        }

        /// True if Kubernetes accepts `value` as the value of a label.
        pub fn is_value(value: &str) -> bool {
            kube_verdict::text::label_value(value).is_empty()
        }
    }
}

pub mod in_resolved {
    pub use crate::model::resolved::{InstancePlan as Plan, NamedPort as Port, TemplateObject as Object};
}

pub mod in_values {
    pub use crate::values::FormatCheck as Format;
}

pub mod in_version {
    /// Minor versions of Kubernetes that every release knows. [`kube_verdict::Minor::all`] has those of this one.
    pub const KUBERNETES_MINORS: std::ops::RangeInclusive<u32> = 30..=37;
}
