//! Statements that ksqlDB refuses, whatever the topics and the servers are.

/// Why, and the fix.
type Refusal = (&'static str, &'static str);

const AGGREGATES: [&str; 11] = [
    "AVG",
    "COLLECT_LIST",
    "COLLECT_SET",
    "COUNT",
    "COUNT_DISTINCT",
    "EARLIEST_BY_OFFSET",
    "LATEST_BY_OFFSET",
    "MAX",
    "MIN",
    "SUM",
    "TOPK",
];

const FORMATS: [&str; 8] = ["AVRO", "DELIMITED", "JSON", "JSON_SR", "KAFKA", "NONE", "PROTOBUF", "PROTOBUF_NOSR"];

/// `kind` says if a name is a `STREAM` or a `TABLE`, and `own` what the statement creates or fills.
pub fn refusal<'w>(
    words: &'w [String],
    own: Option<&str>,
    kind: impl Fn(&str) -> Option<&'w str>,
    formats: impl IntoIterator<Item = &'w str>,
) -> Option<Refusal> {
    if formats.into_iter().any(|format| !FORMATS.contains(&format.to_uppercase().as_str())) {
        return Some(("an unknown format", "take JSON, AVRO, PROTOBUF, JSON_SR, DELIMITED or KAFKA"));
    }
    let Some(start) = words.iter().position(|word| word == "SELECT") else {
        let lacks_topic = words[0] == "CREATE" && own.is_some() && words.iter().all(|word| word != "KAFKA_TOPIC");
        return lacks_topic.then_some(("a stream or table without its topic", "add `KAFKA_TOPIC='NAME'` to `WITH`"));
    };
    let query = &words[start..];
    let has = |is_it: &dyn Fn(&str, &str) -> bool| query.windows(2).any(|pair| is_it(&pair[0], &pair[1]));
    let pair = |first: &str, second: &str| has(&|one, next| one == first && next == second);
    let word = |wanted: &str| query.iter().any(|word| word == wanted);
    let is_grouped = pair("GROUP", "BY");
    let is_windowed = has(&|one, _| one == "WINDOW") && ["TUMBLING", "HOPPING", "SESSION"].into_iter().any(word);
    let sources = query.windows(2).filter(|pair| pair[0] == "FROM" || pair[0] == "JOIN").take(2);
    let sources: Vec<Option<&str>> = sources.map(|pair| kind(&pair[1])).collect();
    let (stream, table) = (Some("STREAM"), Some("TABLE"));
    let reads = |what| sources.first() == Some(&what);
    let all: [(bool, Refusal); 11] = [
        (pair("ORDER", "BY"), ("`ORDER BY`", "remove it: records keep the order of their partition")),
        (pair("SELECT", "DISTINCT"), ("`DISTINCT`", "use `GROUP BY` in a table")),
        (word("UNION") && query[1..].contains(&query[0]), ("`UNION`", "add the other query with `INSERT INTO`")),
        (pair("(", "SELECT"), ("a query inside of a query", "make it a stream or table of its own")),
        (
            has(&|one, next| one == "LIMIT" && next.parse::<u64>().is_ok()),
            ("`LIMIT` in a persistent query", "remove it"),
        ),
        (words[0] == "INSERT" && own == table, ("`INSERT INTO` a table from a query", "insert into a stream")),
        (is_grouped && own == stream, ("a stream with `GROUP BY`, whose result is a table", "write `CREATE TABLE`")),
        (
            !is_grouped
                && (is_windowed || word("HAVING") || has(&|one, next| AGGREGATES.contains(&one) && next == "(")),
            ("an aggregation without `GROUP BY`", "add `GROUP BY`, in a `CREATE TABLE`"),
        ),
        (
            !is_grouped && own == table && reads(stream),
            ("a table from a stream without `GROUP BY`", "write `CREATE STREAM`, or add `GROUP BY`"),
        ),
        (own == stream && reads(table), ("a stream from a table", "write `CREATE TABLE`")),
        (
            sources == [stream, stream] && !word("WITHIN"),
            (
                "a join of two streams without `WITHIN`",
                "add a window before `ON`: `WITHIN 1 HOUR GRACE PERIOD 1 MINUTE`",
            ),
        ),
    ];
    all.into_iter().find_map(|(applies, refusal)| applies.then_some(refusal))
}
