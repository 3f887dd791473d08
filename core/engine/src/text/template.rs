//! Sentence templates, with interpolation, plural forms and optional parts.
//!
//! A template is a whole sentence, so that it can be translated as a whole. No code adds endings,
//! articles or full stops to it. [`say`] renders a template with the values in a set of [`Fields`].
//! The syntax is:
//!
//! - `{who}` is the value of a field, and `{Who}` is the same value capitalised.
//! - `{node|each node}` gives a fallback text for a field without a value.
//! - `{votes:one replica agrees|# replicas agree}` chooses a plural form by the count of a field,
//!   and `#` is the number. [`form`] is the plural rule of the current language.
//! - `[ to {peer}]` is omitted if a field in it has no value. Within such a part, `{?both}`
//!   requires a value but prints nothing.
//!
//! Both the template and the interpolated terms are translated. A value is never read as a
//! template, and the name that a scenario gives to a node is neither translated nor capitalised.
//! The interpolated values are returned with the text, so that tests can check the narration
//! against the trace.

use crate::primitives::label::{About, Label};
use crate::primitives::membership::Membership;
use crate::primitives::node::NodeId;
use crate::text::language::{form, t};
use std::fmt::Display;

/// A node list with more items or ranges than this is truncated, with a count of the rest.
const MAX_LIST_ITEMS: usize = 6;

/// The fields that hold the name of a node, a message or a run, or part of a list. A scenario's
/// author may have written these texts, so they are not translated.
const VERBATIM: &[&str] = &[
    "node",
    "client",
    "primary",
    "sender",
    "commander",
    "king",
    "from",
    "to",
    "by",
    "message_name",
    "received_as",
    "run",
    "some",
    "last",
];

/// A value in a sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Arg {
    /// Nodes, which are printed by name. The number of nodes selects the plural form.
    Nodes(Vec<NodeId>),
    /// Groups of nodes.
    Sides(Vec<Vec<NodeId>>),
    /// A whole number.
    Number(u64),
    /// A name, or a quantity with its unit.
    Text(String),
}

/// The values of a sentence's fields.
#[derive(Clone, Debug)]
pub struct Fields<'a> {
    membership: &'a Membership,
    values: Vec<(&'static str, Arg)>,
}

/// A rendered sentence, and the values interpolated into it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rendered {
    /// The sentence.
    pub text: String,
    /// The fields that appear in the sentence, in order, with their values.
    pub values: Vec<(&'static str, Arg)>,
}

impl<'a> Fields<'a> {
    /// Creates an empty set of fields. The membership provides the names of the nodes.
    #[must_use]
    pub const fn new(membership: &'a Membership) -> Self {
        let values = Vec::new();
        Self { membership, values }
    }

    /// Adds a value; if a name is added twice, the first value wins.
    #[must_use]
    pub fn with(mut self, name: &'static str, value: Arg) -> Self {
        self.values.push((name, value));
        self
    }

    /// Adds a node.
    #[must_use]
    pub fn node(self, name: &'static str, node: NodeId) -> Self {
        self.with(name, Arg::Nodes(vec![node]))
    }

    /// Adds nodes, unless there are none.
    #[must_use]
    pub fn nodes(self, name: &'static str, nodes: &[NodeId]) -> Self {
        match nodes {
            [] => self,
            listed => self.with(name, Arg::Nodes(listed.to_vec())),
        }
    }

    /// Adds a number.
    #[must_use]
    pub fn number(self, name: &'static str, number: impl Into<u64>) -> Self {
        self.with(name, Arg::Number(number.into()))
    }

    /// Adds a text.
    #[must_use]
    pub fn text(self, name: &'static str, text: impl Into<String>) -> Self {
        self.with(name, Arg::Text(text.into()))
    }

    /// Adds a text, if there is one.
    #[must_use]
    pub fn maybe(self, name: &'static str, text: Option<impl Into<String>>) -> Self {
        match text {
            Some(text) => self.text(name, text),
            None => self,
        }
    }

    /// Adds the fields that `about` selects from a message label: `slot`, `round`, or a request's
    /// `number` if the field `op` is unset. `About::State` with sequence number 0 adds nothing.
    #[must_use]
    pub fn label(self, about: About, label: Label) -> Self {
        let Label { view, sequence, .. } = label;
        match about {
            About::Number => self.number("slot", sequence).number("round", view),
            About::View => self.number("round", view),
            About::State if sequence > 0 => self.number("slot", sequence),
            About::Request if self.get("op").is_none() => self.number("number", sequence),
            About::State | About::Request => self,
        }
    }

    /// Removes the value of a field.
    #[must_use]
    pub fn without(mut self, name: &str) -> Self {
        self.values.retain(|(known, _)| *known != name);
        self
    }

    /// Looks up a field, ignoring case.
    fn get(&self, name: &str) -> Option<&(&'static str, Arg)> {
        let mut fields = self.values.iter();
        fields.find(|(known, _)| known.eq_ignore_ascii_case(name))
    }
}

/// Translates and renders a template.
#[must_use]
pub fn say(template: &str, fields: &Fields<'_>) -> Rendered {
    let mut rendered = Rendered::default();
    let mut rest = t(template);
    while let Some((before, optional)) = rest.split_once('[') {
        let (part, after) = optional.split_once(']').unwrap_or((optional, ""));
        rendered.add(before, fields);
        // Render an optional part separately, and keep the part only if all its fields have values.
        let mut optional_part = Rendered::default();
        if optional_part.add(part, fields) {
            rendered.text.push_str(&optional_part.text);
            rendered.values.append(&mut optional_part.values);
        }
        rest = after;
    }
    rendered.add(rest, fields);
    rendered
}

/// Renders a template whose values are independent of any run. This implements [`t!`](crate::t!).
#[must_use]
pub fn filled(template: &str, values: &[(&'static str, &dyn Display)]) -> String {
    let mut fields = Fields::new(&Membership::EMPTY);
    for (name, value) in values {
        let text = value.to_string();
        // A value that prints as a whole number can select a plural form.
        let number = text.parse().ok();
        let arg = match number.filter(|number: &u64| number.to_string() == text) {
            Some(number) => Arg::Number(number),
            None => Arg::Text(text),
        };
        fields = fields.with(name, arg);
    }
    say(template, &fields).text
}

impl Rendered {
    /// Returns the sentence with each list of more than `max_named` nodes replaced by a count, such
    /// as `7 replicas`.
    #[must_use]
    pub fn counting(self, membership: &Membership, max_named: usize) -> String {
        let Self { mut text, values } = self;
        for (_, value) in &values {
            if let Arg::Nodes(nodes) = value
                && nodes.len() > max_named
            {
                let role = membership.role(nodes[0]).nouns();
                let is_mixed = nodes
                    .iter()
                    .any(|node| membership.role(*node).nouns() != role);
                let noun = if is_mixed {
                    crate::text!("nodes")
                } else {
                    role
                };
                let list = value.text(membership);
                let count = format!("{} {}", nodes.len(), t(noun));
                text = text.replace(&list, &count).replace(&capital(&list), &count);
            }
        }
        text
    }

    /// Appends a fragment that has no optional parts, and returns whether all its fields have
    /// values.
    fn add(&mut self, mut part: &str, fields: &Fields<'_>) -> bool {
        let mut is_complete = true;
        while let Some((before, field)) = part.split_once('{') {
            let (field, after) = field.split_once('}').unwrap_or((field, ""));
            self.text.push_str(before);
            is_complete &= self.fill(field, fields);
            part = after;
        }
        self.text.push_str(part);
        is_complete
    }

    /// Appends one field, given the text between its braces. Returns whether the field has a value
    /// or a fallback.
    fn fill(&mut self, field: &str, fields: &Fields<'_>) -> bool {
        let end = field.find([':', '|']).unwrap_or(field.len());
        let (name, suffix) = field.split_at(end);
        let found = fields.get(name.trim_start_matches('?'));
        // A field without a value prints its fallback, if the field has one.
        let Some((field_name, value)) = found else {
            self.text.push_str(suffix.strip_prefix('|').unwrap_or(""));
            return suffix.starts_with('|');
        };
        if name.starts_with('?') {
            return true;
        }
        match suffix.strip_prefix(':') {
            Some(forms) => {
                let count = value.count();
                let mut forms = forms.split('|');
                // A translation may omit a rare plural form; its last form is used instead.
                let chosen = forms.clone().nth(form(count)).or(forms.next_back());
                let chosen = chosen.unwrap_or_default();
                if chosen.contains('#') {
                    self.values.push((field_name, value.clone()));
                }
                self.text.push_str(&chosen.replace('#', &count.to_string()));
            }
            None => {
                let text = match value {
                    Arg::Text(name) if VERBATIM.contains(field_name) => name.clone(),
                    _ => value.text(fields.membership),
                };
                let starts_sentence = name.starts_with(|letter: char| letter.is_ascii_uppercase());
                self.text.push_str(&if starts_sentence {
                    sentence_case(&text, fields.membership)
                } else {
                    text
                });
                self.values.push((field_name, value.clone()));
            }
        }
        true
    }
}

impl Arg {
    /// Returns the count that selects the value's plural form.
    fn count(&self) -> u64 {
        match self {
            Self::Nodes(nodes) => nodes.len() as u64,
            Self::Sides(sides) => sides.len() as u64,
            Self::Number(number) => *number,
            Self::Text(_) => 1,
        }
    }

    /// Returns the value as it appears in a sentence.
    #[must_use]
    pub fn text(&self, membership: &Membership) -> String {
        match self {
            Self::Nodes(nodes) => names(nodes, membership),
            Self::Sides(sides) => {
                let sides = sides.iter().map(|side| names(side, membership));
                sides.collect::<Vec<_>>().join(" | ")
            }
            Self::Number(number) => number.to_string(),
            Self::Text(text) if membership.given_names().any(|(_, name)| name == text) => {
                text.clone()
            }
            Self::Text(text) => t(text).into(),
        }
    }
}

/// Capitalizes the first letter; supports ASCII and Latin-1 only.
///
/// The standard library's full Unicode case table would add 12 kB to the download.
#[must_use]
pub fn capital(text: &str) -> String {
    let mut letters = text.chars();
    let first_letter = letters.next().map(|letter| match letter {
        // Latin-1 capitals are 32 code points lower.
        'à'..='ö' | 'ø'..='þ' => char::from(letter as u8 - 32),
        _ => letter.to_ascii_uppercase(),
    });
    first_letter.into_iter().chain(letters).collect()
}

/// Capitalizes a text, unless it begins with a name that the scenario gives to a node.
fn sentence_case(text: &str, membership: &Membership) -> String {
    let mut rests = membership
        .given_names()
        .filter_map(|(_, name)| text.strip_prefix(name));
    if rests.any(|rest| !rest.starts_with(|next: char| next.is_ascii_alphanumeric())) {
        text.into()
    } else {
        capital(text)
    }
}

/// Joins items into a list, such as `a, b and c`.
#[must_use]
pub fn list(items: &[String]) -> String {
    match items {
        [] => String::new(),
        [one] => one.clone(),
        [leading @ .., last] => crate::t!("{some} and {last}", some = leading.join(", "), last),
    }
}

/// Names a list of nodes, as in `replica 1`, `replicas 0 and 1 and client 4` or `Alice and Bob`.
#[must_use]
pub fn names(nodes: &[NodeId], membership: &Membership) -> String {
    let numbered = |node: &NodeId| membership.given_name(*node).is_none();
    let alike = |one: &NodeId, other: &NodeId| {
        membership.role_index(*one) == membership.role_index(*other)
            && numbered(one)
            && numbered(other)
    };
    let mut parts = Vec::new();
    let mut remaining = nodes.len();
    // Neighbouring unnamed nodes of one role are listed together, as in `replicas 0 and 1`.
    for group in nodes.chunk_by(alike) {
        if parts.len() == MAX_LIST_ITEMS - 1
            && remaining > group.len()
            && !nodes.iter().all(numbered)
        {
            parts.push(crate::t!("{left} others", left = remaining));
            break;
        }
        parts.push(match group {
            [one] => membership.name(*one),
            several => format!(
                "{} {}",
                t(membership.role(several[0]).nouns()),
                numbers(several)
            ),
        });
        remaining -= group.len();
    }
    list(&parts)
}

/// Lists node IDs: `0, 1 and 3`, or `0 to 6 and 9`, or `0, 2, 4, 6, 8 and 7 others`.
fn numbers(nodes: &[NodeId]) -> String {
    let ids: Vec<String> = nodes.iter().map(ToString::to_string).collect();
    if ids.len() <= MAX_LIST_ITEMS {
        return list(&ids);
    }
    // The list is too long, so write three or more consecutive IDs as a range.
    let mut runs: Vec<&[NodeId]> = Vec::new();
    for run in nodes.chunk_by(|one, other| one.0 + 1 == other.0) {
        match run.len() {
            ..=2 => runs.extend(run.chunks(1)),
            _ => runs.push(run),
        }
    }
    let piece = |run: &&[NodeId]| match run {
        [first, .., last] => crate::t!("{first} to {last}", first, last),
        _ => run.first().map(ToString::to_string).unwrap_or_default(),
    };
    if runs.len() <= MAX_LIST_ITEMS {
        return list(&runs.iter().map(piece).collect::<Vec<_>>());
    }
    let shown = &runs[..MAX_LIST_ITEMS - 1];
    let remaining = nodes.len() - shown.iter().map(|run| run.len()).sum::<usize>();
    let mut pieces: Vec<String> = shown.iter().map(piece).collect();
    pieces.push(crate::t!("{left} others", left = remaining));
    list(&pieces)
}

#[cfg(test)]
mod tests;
