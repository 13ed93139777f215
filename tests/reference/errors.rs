//! The page of Kafka's error codes.

use cpgen::unstable::{ErrorClass, ErrorCode};

use super::{keep, row, table};

const HEAD: &str = "# Kafka's error codes

`cpgen status` and the alert `KafkaClientErrors` judge the answers of the brokers by this table.
[What applications get](status.md#what-applications-get) says when a platform is steady, and when an error lasts.
An error that the table lacks is reported if it lasts. Errors in ApiVersions, and in requests between nodes, never are.
";

#[test]
fn the_page_has_every_error_with_its_meaning() {
    let mut page = HEAD.to_owned() + &table(&["code", "error", "warning", "meaning", "fix"]);
    for (error, code) in ErrorCode::all().iter().zip(-1..) {
        let when = match error.class {
            ErrorClass::Normal => "never",
            ErrorClass::Lasting => "if it lasts",
            ErrorClass::Steady => "if steady",
            ErrorClass::Refusal => "at once",
        };
        assert_eq!((error.code, error.fix(None).is_empty()), (code, error.class == ErrorClass::Normal), "{error:?}");
        page += &row(&[&code.to_string(), &format!("`{}`", error.name), when, error.meaning, &error.fix(None)]);
    }
    keep("errors.md", &page);
}
