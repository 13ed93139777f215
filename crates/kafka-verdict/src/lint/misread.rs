//! Lines of a properties file that Java reads otherwise than their author does.

use kube_verdict::source::excerpt;

use crate::properties::Entry;
use crate::property::Mistake;

pub const ENCODING: &str = "file-encoding";
const BOM: char = '\u{feff}';

/// Returns the ASCII in a text that is UTF-16, and was read as UTF-8. `None` for other texts.
pub fn of_utf16(text: &str) -> Option<String> {
    let zeros = text.bytes().filter(|byte| *byte == 0).count();
    (zeros > text.len() / 4).then(|| text.chars().filter(|c| c.is_ascii() && *c != '\0').collect())
}

/// The mistake of a whole file in UTF-16.
pub fn utf16(reader: &str) -> Mistake {
    let sentence = format!("the file is UTF-16, and {reader} finds no property in it");
    Mistake::error(ENCODING, sentence, "save it as ASCII, or as UTF-8 without a byte order mark".to_owned())
}

/// Returns a text as its author sees it, with the same positions: a byte order mark becomes blanks.
pub fn without_mark(text: &str) -> Option<String> {
    Some(" ".repeat(BOM.len_utf8()) + text.strip_prefix(BOM)?)
}

/// Returns what Java makes of an entry of `text`, if that is not what it looks like.
pub fn mistake(text: &str, entry: &Entry) -> Option<Mistake> {
    let start = entry.span.start as usize;
    let line = text.get(start..start + entry.span.length as usize)?;
    let name = excerpt(&entry.name);
    let warns = |rule, sentence: String, fix: &str| {
        // The value may be a password.
        Some(Mistake { is_secret: true, ..Mistake::warning(rule, sentence, fix.to_owned()) })
    };
    if text.starts_with(BOM) && start == BOM.len_utf8() {
        let sentence = format!("`{name}` is lost: Java takes the byte order mark for the start of its name");
        return warns(ENCODING, sentence, "save the file without a byte order mark, or begin it with a comment");
    }
    if let Some(character) = line.chars().find(|c| !c.is_ascii() && *c != char::REPLACEMENT_CHARACTER) {
        let escaped: String = character.encode_utf16(&mut [0; 2]).iter().map(|unit| format!("\\u{unit:04x}")).collect();
        let sentence = format!("Java reads the file as Latin-1, and gets other characters for `{name}`");
        return warns(ENCODING, sentence, &format!("write `{escaped}`, or use ASCII"));
    }
    const RULE: &str = "misread-line";
    let continues = line.bytes().rev().take_while(|byte| *byte == b'\\').count() % 2 == 1;
    if continues && text[start + line.len()..].starts_with([' ', '\t']) {
        let sentence = format!("`{name}` ends in this line, because a blank follows the backslash");
        return warns(RULE, sentence, "remove the blanks at the end of the line");
    }
    let is_path = ["dir", "dirs", "location", "path", "filename"].iter().any(|end| entry.name.ends_with(end));
    if is_path && line.replace("\\\\", "").contains(":\\") {
        let sentence = format!("Java takes the backslashes in `{name}` for escapes, and drops them");
        return warns(RULE, sentence, "write `/` between folders");
    }
    let is_free = ["password", "jaas.config", "secret"].iter().any(|end| entry.name.ends_with(end));
    if !is_free && (entry.value.contains(" # ") || entry.value.contains("\t#") || entry.value.contains("  #")) {
        let sentence = format!("the comment belongs to the value of `{name}`");
        return warns(RULE, sentence, "move it to a line of its own");
    }
    None
}
