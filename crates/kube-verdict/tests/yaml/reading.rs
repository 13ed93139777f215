//! The YAML reader agrees with kubectl's, and errors have the right place.

use kube_verdict::source::{Finding, Source};
use kube_verdict::yaml::{Node, parse, read, write};
use proptest::prelude::*;
use serde_json::{Value, json};

use super::kubectl::{answers, is_equal};

fn values(text: &str) -> Result<Vec<Value>, Vec<Finding>> {
    match read(&Source::new("test.yaml", text)) {
        Ok(documents) => Ok(documents.into_iter().map(|d| d.value).collect()),
        Err(findings) => Err(findings.sorted()),
    }
}

/// Returns what cpgen reads, or `None` if it refuses the text. The last of several equal keys counts, as for kubectl.
fn taken(text: &str) -> Option<Vec<Value>> {
    let source = Source::new("test.yaml", text);
    let stream = parse(&source);
    let values = stream.documents.iter().map(Node::to_json).filter(|value| !value.is_null());
    stream.broken.is_empty().then(|| values.collect())
}

#[test]
fn texts_are_what_kubectl_takes() {
    let answers = answers();
    assert!(answers.len() > 300);
    let mut wrong = Vec::new();
    for answer in answers {
        let ours = taken(&answer.text);
        let is_right = match (&answer.kubectl, &ours) {
            (Some(_), None) => answer.refused_because.is_some(),
            (theirs, ours) => answer.refused_because.is_none() && is_equal(&json!(theirs), &json!(ours)),
        };
        if !is_right {
            wrong.push(format!("{answer:?}: cpgen {ours:?}"));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn streams_are_split_as_kubectl_does() {
    let text = "# c\n---\n\n--- # d\na: 1\n---   \n# only\n---\nb: |\n  x\n  ---\n---\nc: {\"d\":1}";
    let documents = read(&Source::new("s", text)).unwrap();
    let got: Vec<_> = documents.iter().map(|d| (d.line, d.value.clone())).collect();
    assert_eq!(got, [(5, json!({"a": 1})), (9, json!({"b": "x\n---\n"})), (13, json!({"c": {"d": 1}}))]);
    for text in ["--- {a: 1}", "---foo", "----", "a: \"\n---\nx\""] {
        assert!(values(text).is_err(), "{text}");
    }
}

/// Returns random texts of up to `longest` pieces, the same ones in every run.
fn random_texts(pieces: &[&str], count: usize, longest: usize) -> Vec<String> {
    let mut seed = 1_u64;
    let mut next = |below: usize| {
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (seed >> 33) as usize % below
    };
    (0..count).map(|_| (0..=next(longest)).map(|_| pieces[next(pieces.len())]).collect()).collect()
}

/// All special characters of YAML in any order, cut off anywhere.
#[test]
fn no_mix_of_signs_panics() {
    let signs: Vec<&str> =
        "- ? : , [ ] { } # & * ! | > ' \" % @ ` \\ a x 0 9 . < ~ ^ / + = _ é \u{2028} --- ... << !!str"
            .split(' ')
            .chain([" ", "  ", "\t", "\n", "\r", "\n  ", "\u{feff}"])
            .collect();
    let (count, rounds) = crate::sweep::pick((50_000, 2), (200_000, 2), (10_000_000, 10));
    for longest in 1..=rounds {
        for text in random_texts(&signs, count / rounds, longest * 3) {
            let read = std::panic::catch_unwind(|| drop(parse(&Source::new("x", text.as_str()))));
            assert!(read.is_ok(), "{text:?}");
        }
    }
}

/// Long texts, on one line or on many. A reader that scans the rest for every piece would take hours.
#[test]
fn long_texts_are_read_piece_by_piece() {
    let many = |piece: &str| piece.repeat(300_000);
    let numbered = |piece: &str| -> String { (0..300_000).map(|n| piece.replace('%', &n.to_string())).collect() };
    let right = [
        format!("a: [{}1]", many("1,")),
        format!("a: [{}]", numbered("&a% x,")),
        format!("a: &x 1\nb: [{}]", many("*x,")),
        format!("a: &x 1\nb: !{} c", many("!")),
        format!("a: \"{}\"", many("\\'")),
        format!("a: '{}'", many("''")),
        format!("a: >\n{}", many(" x\n")),
        format!("a: >\n x\n{} x", many("\n")),
        format!("a: |\n{}", many(" x\n")),
        format!("a: |\n{}", many("\n")),
        format!("a: \"{}\"", many("x\n ")),
        format!("a: \"{}\"", many("x\\\n ")),
        format!("a: x\n{}", many(" x\n")),
        format!("a: x\n{}", many("\n \n")),
        format!("a: x\n{}", many("#\n")),
        format!("a: x\n{}", many("#\u{85}")),
        format!("a: x{}", many(" ")),
        format!("a: x{}y", many(" \t")),
        format!("a: {}b", many(":")),
        format!("a: {}", many("é\u{2028} ")),
        format!("- {}", many("\n- ")),
        numbered("a%: 1\n"),
        numbered("? a%\n"),
        format!("a: &x {{}}\nd: {{{}}}", many("<<: *x, ")),
    ];
    for text in right {
        let source = Source::new("x", text);
        let stream = parse(&source);
        assert!(stream.broken.is_empty(), "{:?}: {:?}", &source.text[..40], stream.broken);
    }
    for text in
        [many("["), many("{a: "), many("- "), many("? "), many("&x "), many("!a "), many("{\"a\":"), many("'x' ")]
    {
        assert!(!parse(&Source::new("x", text.as_str())).broken.is_empty(), "{}", &text[..40]);
    }
}

#[test]
fn errors_point_at_their_place() {
    let cases = [
        ("a: 1\nb:\n  c: 1\n  c: 2\n", "duplicate-key", 4, 3),
        ("---\na: 1\n---\n{\"x\": 1, \"x\": 2}\n", "duplicate-key", 4, 10),
        ("a: *b\n", "yaml-alias", 1, 4),
        ("a: &b [*b]\n", "yaml-alias", 1, 8),
        ("a: .inf\n", "yaml-number", 1, 4),
        ("a: !!int x\n", "yaml-tag", 1, 10),
        ("a:\n  ~: 1\n", "yaml-key", 2, 3),
        ("a: 1\n--- b\n", "yaml-syntax", 2, 5),
        ("x: ü\u{7f}\n", "yaml-syntax", 1, 5),
        ("<<: 1\n", "yaml-merge", 1, 5),
    ];
    for (text, rule, line, column) in cases {
        let findings = values(text).unwrap_err();
        let place = findings[0].place.as_ref().unwrap();
        assert_eq!((findings[0].rule, place.line, place.column), (rule, line, column), "{text:?} {findings:?}");
        assert!(!findings[0].fix.is_empty());
    }
}

#[test]
fn mistakes_are_explained() {
    let cases = [
        ("a: b: c\n", 1, 5, "`: ` cannot stand in a value without quotes"),
        ("a: b\n  c: d\n", 2, 3, "this line is indented deeper than the key above"),
        ("a:\n    b: 1\n  c: 2\n", 3, 3, "indented by 2 spaces, like no entry above"),
        ("a:\n\tb: 1\n", 2, 1, "a tab cannot indent a line"),
        ("a:\n  b: 1\n\tc: 1\n", 3, 1, "a tab cannot indent a line"),
        ("a: 1\nb\n", 2, 1, "no `: ` stands behind its key"),
        ("a\n  b: 1\n", 1, 1, "no `: ` stands behind its key"),
        ("a: \"b\" c\n", 1, 8, "text stands behind a complete value"),
        ("a: 'b\nc: d\n", 1, 4, "this `'` has no `'` that ends it"),
        ("a: \"\\d\"\n", 1, 5, "YAML has no escape `\\d`"),
        ("a: [b, c\nd: e\n", 2, 1, "a `,` or `]` is missing before this, in the list that begins in line 1"),
        ("a: {b: c\n", 1, 4, "this `{` has no `}` that ends it"),
        ("a: {{ b }}\n", 1, 5, "a key must be a string"),
        ("a: @b\n", 1, 4, "text without quotes cannot begin with `@`"),
        ("a: %b\n", 1, 4, "text without quotes cannot begin with `%`"),
        ("a: *.b\n", 1, 4, "`*` begins a name"),
        ("a: - b\n", 1, 4, "a list cannot begin on the line of its key"),
        ("a: 1\n- b\n", 2, 1, "an item of a list stands among the keys of a map"),
        ("- a\nb: 1\n", 2, 1, "this line is no item of the list above"),
        ("a: | b\n", 1, 6, "the text of a block begins on the line below its `|`"),
        ("%YAML 1.2\n---\na: b\n", 1, 1, "kubectl cannot read directives"),
    ];
    for (text, line, column, part) in cases {
        let findings = values(text).unwrap_err();
        let place = findings[0].place.as_ref().unwrap();
        assert_eq!((place.line, place.column), (line, column), "{text:?} {findings:?}");
        assert!(findings[0].sentence.contains(part), "{text:?} {findings:?}");
    }
}

#[test]
fn all_broken_documents_are_reported_at_once() {
    assert_eq!(values("a: [\n---\nb: 1\n---\nc: 1\nc: 2\n").unwrap_err().len(), 2);
}

#[test]
fn depth_and_size_are_capped() {
    for text in ["[".repeat(1000), "- ".repeat(100_000), "{a: ".repeat(1000), "a:\n ".repeat(500), "? ".repeat(9999)] {
        assert!(values(&text).is_err());
    }
    let deep = |levels| format!("{}1{}", "[".repeat(levels), "]".repeat(levels));
    assert!(values(&deep(128)).is_ok());
    assert_eq!(values(&deep(129)).unwrap_err()[0].rule, "yaml-size");
    let mut bomb = "a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n".to_owned();
    for i in 1..10 {
        let alias = format!("*a{}", i - 1);
        bomb += &format!("a{i}: &a{i} [{}]\n", vec![alias; 10].join(", "));
    }
    assert_eq!(values(&bomb).unwrap_err()[0].rule, "yaml-size");
}

#[test]
fn all_keys_that_occur_twice_are_reported_and_the_last_wins() {
    for text in ["a: 1\nb: {c: 1, c: 2}\na: 3\n", "a: &x 1\nb: {c: 1, c: 2}\na: 3\n"] {
        let source = Source::new("x", text);
        let stream = parse(&source);
        assert_eq!(stream.documents[0].to_json(), json!({"a": 3, "b": {"c": 2}}));
        let places: Vec<_> = stream.duplicates.iter().map(|f| f.place.as_ref().map(|p| (p.line, p.column))).collect();
        assert_eq!(places.len(), 2, "{text}");
        assert!(places.contains(&Some((3, 1))), "{places:?}");
    }
}

#[test]
fn json_objects_follow_each_other() {
    let values = values("{\"a\":1}{\"b\":\"\\ud83d\\ude00\"}\n\t{\"c\":[\t]}").unwrap();
    assert_eq!(values, [json!({"a": 1}), json!({"b": "😀"}), json!({"c": []})]);
}

fn any_value() -> impl Strategy<Value = Value> {
    let leaf = prop_oneof![
        Just(Value::Null),
        any::<bool>().prop_map(Value::from),
        any::<i64>().prop_map(Value::from),
        any::<u64>().prop_map(Value::from),
        "[ -~\n\té\u{2028}]{0,12}".prop_map(Value::from),
        any::<String>().prop_map(Value::from),
    ];
    leaf.prop_recursive(5, 40, 5, |inner| {
        prop_oneof![
            prop::collection::vec(inner.clone(), 0..5).prop_map(Value::from),
            prop::collection::vec(("[ -~]{0,8}", inner), 0..5).prop_map(|e| Value::Object(e.into_iter().collect())),
        ]
    })
}

proptest! {
    #![proptest_config(crate::sweep::random_cases(32_000))]

    #[test]
    fn reading_never_panics(text in any::<String>()) {
        let _ = values(&text);
    }
}

proptest! {
    #![proptest_config(crate::sweep::random_cases(2048))]

    #[test]
    fn json_and_what_we_write_come_back(value in any_value()) {
        let mut block = String::new();
        write(&value, &mut block);
        let pretty = serde_json::to_string_pretty(&json!({"a": value})).unwrap();
        prop_assert_eq!(values(&pretty).unwrap(), [json!({"a": value})]);
        let expected: Vec<Value> = Some(value).filter(|v| !v.is_null()).into_iter().collect();
        prop_assert_eq!(values(&block).unwrap(), expected);
    }
}
