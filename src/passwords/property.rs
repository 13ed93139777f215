//! Recognizes passwords, tokens and keys in the properties of servers and connectors.

use std::sync::LazyLock;

use super::pattern::Pattern;

/// True if the value of the property is surely a password. A reference to one (`${file:...}`) does not count.
///
/// In a connector this is an error, so values that render today need this to stay as it is. [`looks_secret`] can learn more.
pub fn holds_secret(property: &str, value: &str) -> bool {
    const SECRETS: &str = "password secret secret.key secret.access.key keystore.key account.key private.key api.key \
                           basic.auth.user.info auth.token security.credentials credentials.json";
    let property = property.to_ascii_lowercase();
    // Kerberos needs no password.
    let is_login = || property.ends_with("sasl.jaas.config") && ["password", "secret"].iter().any(|w| says(value, w));
    let is_secret = || SECRETS.split(' ').any(|end| property.ends_with(end)) || is_login() || has_password(value);
    !value.is_empty() && !value.contains("${") && is_secret()
}

/// True if a URL contains a password: `mongodb://app:PASSWORD@db`, or `jdbc:postgresql://db/shop?password=PASSWORD`.
fn has_password(value: &str) -> bool {
    let Some((_, rest)) = value.split_once("://") else { return false };
    let host = rest.split(['/', '?', ',', ' ']).next().unwrap_or_default();
    let login = host.rsplit_once('@').and_then(|(login, _)| login.split_once(':'));
    login.is_some_and(|(_, password)| !password.is_empty()) || says(rest, "password")
}

/// True if a JAAS configuration sets an option whose name ends with `word`.
fn says(value: &str, word: &str) -> bool {
    value.to_ascii_lowercase().split('=').rev().skip(1).any(|before| before.trim_end().ends_with(word))
}

/// True if the name of a property or the form of its value says that it is a password, a token or a key.
pub(crate) fn looks_secret(property: &str, value: &str) -> bool {
    if holds_secret(property, value) {
        return true;
    }
    let literal = without_references(value);
    let is_own = literal.len() == value.len() && !["", "true", "false"].contains(&value.trim()) && !is_path(value);
    is_own && (is_secret_name(property) || is_login(property, value)) || has_secret_part(&literal)
}

/// Last words of names.
const NOUNS: &str = "password passwords passwd pwd passphrase passcode secret token credential credentials creds \
                     authorization userinfo jwt kerberosticket";
/// Words before `key`. Records, maps and routes have keys too.
const KEYS: &str = "access account admin aes api app application auth cipher cipherdata client crypto consumer decryption developer encryption function \
                    hmac ingestion integration keystore license master private sas secret security service \
                    shared sign signing ssl storage subscription tls write";
/// Words before `token` with which it is a mark in data.
const MARKS: &str = "continuation delimiter end escape next null page pagination quote resume separator start";
/// Last words that only say how a value is written.
const FORMS: &str = "b64 base64 bytes content contents data encoded hex json pem plain raw string text value";

fn is_secret_name(property: &str) -> bool {
    let is_in = |list: &str, word: &str| list.split(' ').any(|one| one == word);
    let mut words = words(property);
    while words.len() > 1 && words.last().is_some_and(|last| is_in(FORMS, last)) {
        words.pop();
    }
    let joined = words.concat();
    let ends = |list: &str, text: &str| list.split(' ').any(|end| text.ends_with(end));
    match &words[..] {
        [.., before, last] if last == "token" && is_in(MARKS, before) => false,
        [.., last] if is_in("pass pw pat pin cookie", last) => true,
        _ if joined.ends_with("secretkeyid") => true,
        _ => {
            ends(NOUNS, &joined)
                || joined.trim_end_matches('s').strip_suffix("key").is_some_and(|before| ends(KEYS, before))
        }
    }
}

/// True for `auth=USER:PASSWORD` and `auth.header=Basic ...`. Such a property can also name a method.
fn is_login(property: &str, value: &str) -> bool {
    let is_about_login = || ["auth", "authheader"].iter().any(|end| words(property).concat().ends_with(end));
    value.contains([':', ' ']) && !value.contains("://") && is_about_login()
}

/// Returns the words of `a.secretKey`, `A_SECRET_KEY` or `a.secret-key2` in lower case, without digits at their ends.
fn words(property: &str) -> Vec<String> {
    let (mut spaced, mut is_lower) = (String::new(), false);
    for character in property.chars() {
        if is_lower && character.is_ascii_uppercase() {
            spaced.push(' ');
        }
        is_lower = character.is_ascii_lowercase();
        spaced.push(if character.is_ascii_alphanumeric() { character.to_ascii_lowercase() } else { ' ' });
    }
    let word =
        |word: &str| if word.ends_with("64") { word } else { word.trim_end_matches(char::is_numeric) }.to_owned();
    spaced.split(' ').map(word).filter(|word| !word.is_empty()).collect()
}

/// True for `/etc/keys/a.pem`. Base64 can begin with a slash too, but has no dot.
fn is_path(value: &str) -> bool {
    let is_usual = ["/etc/", "/mnt/", "/opt/", "/run/", "/var/"].iter().any(|top| value.starts_with(top));
    is_usual || value.starts_with('/') && value.contains('.')
}

/// Removes each `${...}`, which a config provider or a pipeline replaces.
fn without_references(value: &str) -> String {
    let mut parts = value.split("${");
    let mut literal = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match part.split_once('}') {
            Some((_, behind)) => literal.push_str(behind),
            None => literal.extend(["${", part]),
        }
    }
    literal
}

/// True for a URL, a connection string, a header or JSON with a secret in it.
fn has_secret_part(value: &str) -> bool {
    const WORD: &str =
        "(?:password|passwd|pwd|passphrase|secret|token|signature|(?:api|access|account|private|secret)[_-]?key)";
    static PARTS: LazyLock<Vec<Pattern>> = LazyLock::new(|| {
        let parts = [
            r"://[^/@\s:]*:[^/?@\s,;]+@",
            r"jdbc:oracle:\w+:[^/@:\s]+/[^@]+@",
            &format!(r#"{WORD}=["']?[^\s"'&;,]|{WORD}\s*=\s*"[^"]|{WORD}"\s*:\s*"[^"]"#),
            r#"authorization"?\s*[:=|]\s*"?(?:\w+ +[^\s",|]|[^\s",|]{12})|^(?:bearer|basic) +\S{8,}$"#,
            r"(?:x-[\w-]*(?:key|token|secret)|api[_-]?key)\s*:\s*[^\s,|]",
            r"[?&](?:sig|code)=[^&]{16}|hooks\.slack\.com/services/.",
            "private key-----|session_token:.",
            // A token in place of the user of a URL, and the data sources of Go.
            r"://\w{20,}@|^\w+:[^@\s]+@tcp\(",
            r"discord\.com/api/webhooks/.|\.webhook\.office\.com/.|api\.telegram\.org/bot\d",
        ];
        parts.iter().map(|part| Pattern::new((*part).to_owned())).collect()
    });
    if is_token(value) {
        return true;
    }
    // Most values are numbers and names.
    if !value.contains([':', '=', ' ']) {
        return false;
    }

    let lowercase = value.to_ascii_lowercase();
    let mut candidates = PARTS.iter().filter_map(|part| part.for_text(&lowercase).ok().flatten());
    candidates.any(|part| part.is_match(value.as_bytes()))
}

/// True for a JSON Web Token, such as a license of Confluent, and for the tokens of well-known services.
fn is_token(value: &str) -> bool {
    const STARTS: [&str; 9] = ["eyJ", "ghp_", "github_pat_", "glpat-", "xoxb-", "xoxp-", "sk_live_", "AIza", "hvs."];
    value.len() >= 24 && STARTS.iter().any(|start| value.starts_with(start))
}
