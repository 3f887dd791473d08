//! Warns about scenario files that are valid, but probably do not mean what their author intended.

use super::detect::{self, Syntax};
use super::tree::Quoting;
use super::{
    Position, SourceError, node_numbers, numbers, regions, spelling, validated, with_line_feeds,
};
use crate::link::names;
use quorumscope_engine::base::json::{MAX_TEXT, clipped, is_numeral, quoted};
use quorumscope_engine::t;

/// The fields of scenarios and lessons that hold an author's text.
pub(super) const TEXTS: [&str; 5] = ["title", "description", "text", "label", "hint"];

/// The maximum number of warnings about one text.
const MOST: usize = 10;

/// Returns the first few warnings about a scenario file.
///
/// The warnings concern a text that `#` cuts short, a seed that is not read as a number, a value
/// without effect, a half-empty latency table, or a node number that looks like another node's
/// name.
#[must_use]
pub fn warnings(text: &str) -> Vec<SourceError> {
    let mut found = yaml_warnings(text);
    found.extend(scenario_warnings(&with_line_feeds(text)).unwrap_or_default());
    found.truncate(MOST);
    found
}

/// Returns the warnings that need the file's scenario, or `None` if the file is not a valid
/// scenario.
fn scenario_warnings(text: &str) -> Option<Vec<SourceError>> {
    let mut root = detect::parse(Some(text).filter(|text| text.len() <= MAX_TEXT)?).ok()?;
    // JSON that Quorumscope wrote has a version, and always gives nodes by number, so it gets no
    // warnings about them.
    let is_generated =
        detect::syntax(text) == Some(Syntax::Json) && root.get_mut("version").is_some();
    let scalars = root.entries().iter().filter_map(|entry| {
        Some((
            entry.at,
            (entry.key.clone(), entry.value.text()?.to_owned()),
        ))
    });
    let (positions, pairs): (Vec<_>, Vec<_>) = scalars.unzip();
    let scenario = validated(&mut root).ok()?;
    let overruled = names::overruled(&pairs, scenario.spec, &|| scenario.clients());
    let found = overruled.into_iter().chain(names::unmet(&pairs, &scenario));
    let mut warnings = Vec::from_iter(
        found.map(|(index, message)| positions[index].refuse(message.trim_end_matches('.'))),
    );
    if regions::is_padded(&scenario.latency) {
        let message = t!(
            "half of this table is 0, so messages in that direction take no time: write null there to mirror the other half"
        );
        warnings.push(root.locate("latency.round_trip_ms").0.refuse(message));
    }
    if !is_generated {
        warnings.extend(node_numbers::warnings(&root, &scenario));
    }
    Some(warnings)
}

/// Returns the first few warnings that apply to any YAML text. This function does not try to read a
/// scenario, which is slow for a text that is not one.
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
    let cut_off = value
        .strip_prefix('#')
        .or_else(|| Some(value.split_once(" #")?.1))?;
    let is_cut = !value.starts_with(['"', '\'', '|', '>']) && !cut_off.starts_with([' ', '#']);
    is_cut.then(|| {
        t!(
            "{lost} is a comment in YAML: put the text in quotes to keep it",
            lost = quoted(&clipped(&format!("#{cut_off}")))
        )
    })
}

/// Warns about a seed such as `0x10`, which looks numeric but is hashed as text. That cannot
/// change, because saved files and graded work depend on the hash.
fn text_seed(value: &str) -> Option<String> {
    let number = match value.strip_prefix("0x") {
        Some(digits) => u64::from_str_radix(digits, 16).ok()?,
        None => numbers::read(value, Quoting::Plain, "seed")
            .ok()??
            .as_u64()?,
    };
    (!is_numeral(value)).then(|| t!("the seed {value} is read as a text: write {number} for the number, or put the text in quotes", value = quoted(&clipped(value)), number))
}
