//! Valid YAML that probably does not mean what its author intended.

use super::tree::Style;
use super::{Position, SourceError, node_numbers, numbers, spelling, with_line_feeds};
use quorumscope_engine::base::json::{clipped, is_numeral, quoted};
use quorumscope_engine::t;

/// The fields of scenarios and lessons that hold an author's text.
pub(super) const TEXTS: [&str; 5] = ["title", "description", "text", "label", "hint"];

/// The most warnings about one text.
const MOST: usize = 10;

/// The first warnings about a scenario file: a text that `#` cuts short, a seed that is no number,
/// or a node number that looks like another node's name.
#[must_use]
pub fn warnings(text: &str) -> Vec<SourceError> {
    let mut all = yaml_warnings(text);
    all.extend(node_numbers::warnings(&with_line_feeds(text)).unwrap_or_default());
    all.truncate(MOST);
    all
}

/// The first warnings that apply to any YAML text. It does not try to read a scenario, which is
/// slow for a text that is none.
#[doc(hidden)]
#[must_use]
pub fn yaml_warnings(text: &str) -> Vec<SourceError> {
    let text = with_line_feeds(text);
    let of_line = |(number, line): (usize, &str)| {
        let (key, value) = line.split_once(": ")?;
        let message = match spelling::find(key, &TEXTS) {
            Some(_) => cut_text(value.trim()),
            None if spelling::same(key, "seed") => text_seed(value.split(" #").next()?.trim()),
            None => None,
        };
        Some(Position::new(number, 3).after(key).refuse(message?))
    };
    (1..)
        .zip(text.lines())
        .filter_map(of_line)
        .take(MOST)
        .collect()
}

/// Warns if `#` cuts off an unquoted text. A `#` followed by a space counts as a deliberate
/// comment.
fn cut_text(value: &str) -> Option<String> {
    let lost = value
        .strip_prefix('#')
        .or_else(|| Some(value.split_once(" #")?.1))?;
    let is_cut = !value.starts_with(['"', '\'', '|', '>']) && !lost.starts_with([' ', '#']);
    is_cut.then(|| {
        t!(
            "{lost} is a comment in YAML: put the text in quotes to keep it",
            lost = quoted(&clipped(&format!("#{lost}")))
        )
    })
}

/// Warns about a seed such as `0x10`, which looks numeric but is hashed as text. That cannot
/// change, because saved files and graded work depend on the hash.
fn text_seed(value: &str) -> Option<String> {
    let number = match value.strip_prefix("0x") {
        Some(digits) => u64::from_str_radix(digits, 16).ok()?,
        None => numbers::read(value, Style::Plain, "seed").ok()??.as_u64()?,
    };
    (!is_numeral(value)).then(|| t!("the seed {value} is read as a text: write {number} for the number, or put the text in quotes", value = quoted(&clipped(value)), number))
}
