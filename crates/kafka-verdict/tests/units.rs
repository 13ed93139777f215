//! Small functions on their own. Tests inside the library would compile all of it a second time.

#[path = "../src/change/query_names.rs"]
mod query_names;
#[path = "../src/platform/shell.rs"]
mod shell;
#[allow(dead_code, reason = "other rules use the rest")]
#[path = "../src/change/words.rs"]
mod words;

use query_names::{names, renamed};
use shell::{Variables, assignments};

#[test]
fn scripts_of_other_charts_are_read() {
    let script = "export KAFKA_BROKER_ID=${HOSTNAME##*-} && \\\nexport KAFKA_ADVERTISED_LISTENERS=A://${POD_NAME}.h:9092,\
                  B://${HOST_IP}:$((31090 + ${KAFKA_BROKER_ID})) && \\\nX=`date` Y=$(date) exec run";
    let mut read = Variables::from([("POD_NAME".to_owned(), "{pod}".to_owned())]);
    assignments(script, &mut read);
    assert_eq!(read["KAFKA_BROKER_ID"], "{ordinal}");
    assert_eq!(read["KAFKA_ADVERTISED_LISTENERS"], "A://{pod}.h:9092,B://{HOST_IP}:{31090+ordinal}");
    assert!(!read.contains_key("X") && !read.contains_key("Y"));
}

#[test]
fn queries_are_counted_as_ksqldb_counts_them() {
    let text = "SET 'a'=';'; -- a; comment\nCREATE STREAM raw (a INT) WITH (kafka_topic='x;y');\n\
                create stream if not exists first as select * from raw; /* ; */\n\
                CREATE OR REPLACE TABLE Second WITH (partitions=1) AS\n SELECT a, COUNT(*) FROM raw GROUP BY a;\n\
                INSERT INTO first SELECT * FROM raw;\nINSERT INTO first (a) VALUES (1);\n\
                INSERT INTO first WITH (QUERY_ID='own') SELECT * FROM raw;\nCREATE SOURCE TABLE `last` (a INT PRIMARY KEY);";
    let mut found: Vec<String> = names(text).into_values().collect();
    found.sort_by_key(|name| name.rsplit('_').next().map(str::to_owned));
    assert_eq!(found, ["CSAS_FIRST_0", "CTAS_SECOND_1", "INSERTQUERY_2", "CST_LAST_3"]);
    let shorter = text.replace("create stream if", "drop stream if");
    assert!(renamed(text, &shorter).is_some_and(|sentence| sentence.contains("`CST_LAST_2`, and so do 2 others")));
    assert_eq!(renamed(text, &format!("{text} CREATE STREAM new AS SELECT * FROM raw;")), None);
    for text in ["'", "`", "/*", "--", "é';é", "CREATE", "CREATE STREAM", "CREATE SOURCE TABLE", "-", "/"] {
        names(text);
    }
}
