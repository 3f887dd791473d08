//! Represents a lesson's formatted text as a tree of known elements.
//!
//! The tree can hold neither raw markup nor script, so the page can safely show a lesson from any
//! author. Besides text and elements, a tree may contain placeholders, which stand for values from
//! the step's runs. Those values are kept separately in [`Figures`], and are filled in when the
//! text is shown.

use super::query::Query;
use super::stored;
use quorumscope_engine::text::language::decimal;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// What a placeholder shows while its value is unknown.
const UNKNOWN: &str = "…";

/// Formatted text.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Prose(pub Vec<Node>);

/// A piece of formatted text.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Node {
    /// Plain text.
    Text(String),
    /// A figure that is filled in from the runs.
    Placeholder(Placeholder),
    /// An element and its content.
    Element(Tag, Vec<Node>),
}

/// The elements of formatted text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Tag {
    /// A paragraph.
    Paragraph,
    /// A heading within a text.
    Heading,
    /// A block quote.
    Quote,
    /// Preformatted text.
    CodeBlock,
    /// A list, with its first number if it is ordered.
    List(Option<u64>),
    /// An item of a list.
    Item,
    /// A table.
    Table,
    /// The header row of a table.
    HeaderRow,
    /// A table row other than the header.
    Row,
    /// A table cell.
    Cell,
    /// A horizontal rule.
    Rule,
    /// Emphasis.
    Emphasis,
    /// Strong emphasis.
    Strong,
    /// Struck-through text.
    Strikethrough,
    /// Inline code.
    Code,
    /// A line break.
    Break,
    /// A link to an `http`, `https`, `mailto` or relative address.
    Link(String),
    /// A mention of the glossary term with this identifier.
    Term(#[serde(deserialize_with = "stored::term")] stored::TermId),
    /// An image, given by a path relative to the lesson file or by a `data:` URL. The content is
    /// the alternative text.
    Image(String),
    /// A formula within a line. The content is the LaTeX source.
    Formula,
    /// A formula on a line of its own. The content is the LaTeX source.
    DisplayFormula,
    /// A reference to the footnote with this number.
    FootnoteMark(usize),
    /// The footnote with this number, at the end of a text that cites it.
    Footnote(usize),
    /// The content of a cell in a centred column.
    AlignCenter,
    /// The content of a cell in a right-aligned column.
    AlignRight,
}

/// A figure in a text: `{{ query }}`, or `{{ query : decimals }}`.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Placeholder {
    pub(super) query: Query,
    pub(super) decimals: Option<usize>,
}

/// The value of a placeholder.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) enum Computed {
    Number(f64),
    Text(String),
}

/// The values of a step's placeholders, by the text of their queries.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Figures(pub(super) BTreeMap<String, Computed>);

impl Figures {
    /// Formats a placeholder's value in the current language. Returns an ellipsis if the value is
    /// unknown.
    #[must_use]
    pub fn text(&self, placeholder: &Placeholder) -> String {
        match (self.0.get(placeholder.query.text()), placeholder.decimals) {
            (Some(Computed::Number(number)), Some(decimals)) => decimal(number + 0.0, decimals),
            (Some(Computed::Number(number)), None) => Self::number(*number),
            (Some(Computed::Text(text)), _) => text.clone(),
            (None, _) => UNKNOWN.into(),
        }
    }

    /// Formats a number to three significant digits, keeping all integer digits and dropping
    /// trailing decimal zeros.
    #[must_use]
    pub fn number(number: f64) -> String {
        /// The maximum number of decimals. A number that needs more is shown as 0.
        const MAX_DECIMALS: i32 = 9;
        // Find the fewest decimals that give three significant digits. The scaled number then is at
        // least 100.
        let has_three_digits =
            |decimals: &i32| number.abs() * libm::exp10((*decimals).into()) >= 100.0;
        let decimals = (0..MAX_DECIMALS)
            .find(has_three_digits)
            .unwrap_or(MAX_DECIMALS) as usize;
        let rounded = format!("{number:.decimals$}");
        let fraction = rounded.split_once('.').map_or("", |(_, fraction)| fraction);
        // Adding zero turns a negative zero into a positive one.
        decimal(number + 0.0, fraction.trim_end_matches('0').len())
    }
}

impl Tag {
    /// Returns whether this element interrupts or contains paragraphs, as opposed to being inline.
    #[must_use]
    pub const fn is_block(&self) -> bool {
        !matches!(
            self,
            Self::Emphasis
                | Self::Strong
                | Self::Strikethrough
                | Self::Code
                | Self::Link(_)
                | Self::Term(_)
                | Self::Image(_)
                | Self::Formula
                | Self::DisplayFormula
                | Self::FootnoteMark(_)
        )
    }
}

impl Prose {
    /// Returns whether the text has no content.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// Returns the text on one line and without formatting, with its placeholders filled in from
    /// `figures`.
    #[must_use]
    pub fn plain(&self, figures: &Figures) -> String {
        let mut text = String::new();
        write(&self.0, figures, &mut text);
        text.split_whitespace().collect::<Vec<_>>().join(" ")
    }

    /// Returns all nodes in document order, with each element before its content.
    #[must_use]
    pub fn nodes(&self) -> Vec<&Node> {
        let mut in_order = Vec::new();
        let mut stack = self.0.iter().rev().collect::<Vec<_>>();
        while let Some(node) = stack.pop() {
            in_order.push(node);
            if let Node::Element(_, content) = node {
                stack.extend(content.iter().rev());
            }
        }
        in_order
    }

    /// Finds the definition of the glossary term `id`. That is the content of the paragraph or list
    /// item whose first term in bold is `id`.
    pub(super) fn definition(&self, id: &str) -> Option<&[Node]> {
        let defined_term = |node: &Node| match node {
            Node::Element(Tag::Strong, content) => match content.first() {
                Some(Node::Element(Tag::Term(term), _)) => Some(*term),
                _ => None,
            },
            _ => None,
        };
        self.nodes().into_iter().find_map(|node| match node {
            Node::Element(Tag::Paragraph | Tag::Item, content)
                if content.iter().find_map(defined_term) == Some(id) =>
            {
                Some(&content[..])
            }
            _ => None,
        })
    }

    pub(super) fn placeholders(&self) -> impl Iterator<Item = &Placeholder> {
        self.nodes().into_iter().filter_map(|node| match node {
            Node::Placeholder(placeholder) => Some(placeholder),
            _ => None,
        })
    }
}

/// Appends the plain text of `nodes` to `text`. Blocks are set off by spaces, and formulas by
/// dollar signs.
fn write(nodes: &[Node], figures: &Figures, text: &mut String) {
    for node in nodes {
        match node {
            Node::Text(part) => text.push_str(part),
            Node::Placeholder(placeholder) => text.push_str(&figures.text(placeholder)),
            Node::Element(tag, content) => {
                let gap = match tag {
                    Tag::Formula => "$",
                    Tag::DisplayFormula => "$$",
                    _ if tag.is_block() => " ",
                    _ => "",
                };
                text.push_str(gap);
                if let Tag::Footnote(number) = tag {
                    text.extend(["[", &number.to_string(), "]"]);
                }
                write(content, figures, text);
                text.push_str(gap);
            }
        }
    }
}

/// Replaces spaces by no-break spaces before units and within sums and products, so that a line
/// never breaks there.
#[must_use]
pub fn unbroken(text: &str) -> String {
    const UNITS: [&str; 7] = ["ms", "s", "min", "%", "ppm", "MiB", "GiB"];
    const OPERATORS: [&str; 3] = ["+", "−", "×"];
    const RELATIONS: [&str; 6] = ["=", "≈", "<", ">", "≤", "≥"];
    let mut words = text.split(' ');
    let mut previous = words.next().unwrap_or_default();
    let mut result = previous.to_owned();
    for word in words {
        let is_unit = UNITS.contains(&word.trim_end_matches(['.', ',', ';', ':', '?', ')']));
        let is_sign = OPERATORS.contains(&word) || RELATIONS.contains(&word);
        result.push(if is_unit || is_sign || OPERATORS.contains(&previous) {
            '\u{a0}'
        } else {
            ' '
        });
        result.push_str(word);
        previous = word;
    }
    result
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_line_breaks_neither_before_a_unit_nor_within_a_sum() {
        let text = unbroken("It takes 16 ms, so n ≥ 2f + 1 suffices.");
        assert_eq!(
            text.replace('\u{a0}', "~"),
            "It takes 16~ms, so n~≥ 2f~+~1 suffices."
        );
    }
}
