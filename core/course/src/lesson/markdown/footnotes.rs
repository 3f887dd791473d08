//! Numbers a file's footnotes, and puts each below the texts that cite it.
//!
//! A lesson is shown one step at a time, so its footnotes cannot stay at the end of the file.
//! [`Footnotes`] collects the citations and definitions while the file is read, and later copies
//! each definition to the texts that need it.

use crate::lesson::{Node, Prose, Tag};
use quorumscope_engine::t;
use quorumscope_export::source::{Position, SourceError};
use std::collections::BTreeMap;

/// The maximum size of all footnotes together, in bytes. The limit is low because every step may
/// get a copy of them.
const MAX_BYTES: usize = 20_000;

/// The footnotes of a file, by their labels in lower case.
#[derive(Debug, Default)]
pub(crate) struct Footnotes {
    /// The labels that have been cited, in the order of their first citations.
    cited: Vec<String>,
    defined: BTreeMap<String, (Position, Prose)>,
    repeated: Vec<Position>,
    bytes: usize,
}

impl Footnotes {
    /// Returns the numbered mark for a citation. A label gets its number when it is first cited.
    pub(super) fn cite(&mut self, label: &str) -> Node {
        let label = label.to_lowercase();
        let index = self.cited.iter().position(|known| *known == label);
        // A new label goes to the end of the list, so its number is the list's new length.
        self.cited.extend(index.is_none().then_some(label));
        let number = index.map_or(self.cited.len(), |index| index + 1);
        Node::Element(
            Tag::FootnoteMark(number),
            vec![Node::Text(format!("[{number}]"))],
        )
    }

    /// Records the definition of a footnote whose source is `bytes` long. If a label is defined
    /// twice, the first definition counts.
    pub(super) fn define(
        &mut self,
        label: &str,
        at: Position,
        bytes: usize,
        text: Prose,
    ) -> Result<(), SourceError> {
        self.bytes += bytes;
        if self.bytes > MAX_BYTES {
            return Err(at.refuse(t!(
                "the footnotes have more than {most} bytes",
                most = MAX_BYTES
            )));
        }
        let (first_position, _) = self
            .defined
            .entry(label.to_lowercase())
            .or_insert((at, text));
        self.repeated.extend((*first_position != at).then_some(at));
        Ok(())
    }

    /// Returns a warning for each footnote that is never shown, because it is not cited or repeats
    /// a label.
    pub(super) fn warnings(&self) -> impl Iterator<Item = SourceError> {
        let unused = self
            .defined
            .iter()
            .filter(|(label, _)| !self.cited.contains(label));
        unused.map(|(_, (at, _))| at).chain(&self.repeated).map(|at| {
            at.refuse(t!("this footnote is not shown: give it a label of its own, and cite it in the text"))
        })
    }

    /// Appends to `text` the footnotes that it or `others` cite, including those that the footnotes
    /// cite in turn.
    pub(crate) fn append<'a>(&self, text: &mut Prose, others: impl IntoIterator<Item = &'a Prose>) {
        let mut pending = marks(text);
        pending.extend(others.into_iter().flat_map(marks));
        let mut notes = BTreeMap::new();
        while let Some(number) = pending.pop() {
            if let Some((_, note)) = self.defined.get(&self.cited[number - 1])
                && notes.insert(number, note).is_none()
            {
                pending.extend(marks(note));
            }
        }
        for (number, note) in notes {
            text.0
                .push(Node::Element(Tag::Footnote(number), note.0.clone()));
        }
    }
}

/// Returns the numbers of the footnotes that a text cites.
fn marks(text: &Prose) -> Vec<usize> {
    let number = |node: &Node| match node {
        Node::Element(Tag::FootnoteMark(number), _) => Some(*number),
        _ => None,
    };
    text.nodes().into_iter().filter_map(number).collect()
}
