use kube_verdict::source::{Place, push_visible};

use crate::passwords::starred;

/// The number of characters to show before the marked position, and from this position on.
const BEFORE: usize = 50;
const AFTER: usize = 60;

/// The part of a line that a report shows, and the range of bytes in it to mark.
pub(super) struct Window {
    pub(super) text: String,
    pub(super) start: usize,
    pub(super) end: usize,
}

/// Returns the part of the line at `place` to show. `None` if the source has no such line, as for built-in values.
pub(super) fn window(place: &Place) -> Option<Window> {
    if place.source.text.is_empty() {
        return None;
    }
    let column = place.column.saturating_sub(1);
    let first = column.saturating_sub(BEFORE);
    let line = place.source.rest_of_line(place.line, first)?;
    let mut window = Window { text: String::new(), start: 0, end: 0 };
    if first > 0 {
        window.text.push_str("… ");
    }
    let mut index = first;
    for character in line.strip_suffix('\r').unwrap_or(line).chars() {
        if index == column {
            window.start = window.text.len();
        }
        if index == column + place.length {
            window.end = window.text.len();
        }
        if index == column + AFTER {
            window.text.push_str(" …");
            break;
        }
        // A tab is layout, so it is not escaped. It is as wide as annotate-snippets would draw it.
        if character == '\t' {
            window.text.push_str("    ")
        } else {
            push_visible(&mut window.text, character)
        }
        index += 1;
    }
    close(&mut window, index, column);
    Some(Window { text: starred(&window.text), ..window })
}

/// Sets the start and end of the mark if the line ends before them.
fn close(window: &mut Window, index: usize, marked: usize) {
    if index <= marked {
        window.start = window.text.len();
        window.text.push(' ');
    }
    if window.end <= window.start {
        window.end = window.text.len();
    }
}
