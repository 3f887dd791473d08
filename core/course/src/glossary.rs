//! The glossary: the field's terms, each with a definition, a source and a place where the
//! simulator shows it.
//!
//! The build script compiles the terms from the Markdown files in `core/course/glossary/`. The
//! manual's page `docs/reference/glossary.md` is generated from those terms.

mod mentions;
pub mod questions;

use crate::search::primer::{self, PrimerSection};
pub use mentions::Mentions;
use quorumscope_engine::text::language::t;

/// A term of the glossary. The texts are in English, and are translated where they are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Term {
    /// The term's identifier in URLs, as in `?term=split-brain`.
    pub id: &'static str,
    /// The term as a heading: `Split brain`.
    pub name: &'static str,
    /// Other names for the term, separated by commas. May be empty.
    pub synonyms: &'static str,
    /// The definition, in one or two sentences.
    pub definition: &'static str,
    /// The paper or textbook that defines the term.
    pub source: &'static str,
    /// The smallest preset that shows the term, or `None` if no system simulates it.
    pub preset: Option<&'static str>,
    /// The chapter of the course that teaches the term, if any.
    pub chapter: Option<&'static str>,
    /// The view that shows the term in its preset: `spacetime`, `ledger` (the table) or a chart's
    /// name. `None` stands for the usual view of the system.
    pub view: Option<&'static str>,
    /// The chapter and the number of a step that shows the term better than the preset does. A step
    /// is given when the preset does not draw the term, or ends on the violation of an unrelated
    /// property.
    pub step: Option<(&'static str, usize)>,
    /// The anchor of the term's [section](Self::section) in the primer.
    anchor: Option<&'static str>,
}

impl Term {
    /// Returns the section of the primer whose figure illustrates the term, if any.
    #[must_use]
    pub fn section(&self) -> Option<PrimerSection> {
        primer::sections().find(|section| self.is_shown_in(*section))
    }

    pub(crate) fn is_shown_in(&self, section: PrimerSection) -> bool {
        self.anchor == Some(section.anchor)
    }

    /// Returns the term's name and synonyms, both in English and in the current language.
    pub fn names(&self) -> impl Iterator<Item = &'static str> + use<> {
        let synonyms = [self.synonyms, t(self.synonyms)].into_iter();
        let synonyms = synonyms.flat_map(|list| list.split(',').map(str::trim));
        let names = [self.name, t(self.name)].into_iter().chain(synonyms);
        names.filter(|name| !name.is_empty())
    }
}

/// The terms by topic, with each topic's title.
pub const TOPICS: &[(&str, &[Term])] = include!(concat!(env!("OUT_DIR"), "/glossary.rs"));

/// Returns all terms, topic by topic.
pub fn terms() -> impl Iterator<Item = &'static Term> {
    TOPICS.iter().flat_map(|(_, terms)| *terms)
}

/// Returns the term with this identifier.
#[must_use]
pub fn find(id: &str) -> Option<&'static Term> {
    terms().find(|term| term.id == id)
}

#[cfg(test)]
mod tests {
    use super::terms;

    #[test]
    fn the_step_of_an_example_has_a_run_and_defines_its_term() {
        let steps = Vec::from_iter(terms().filter_map(|term| Some((term.id, term.step?))));
        assert!(!steps.is_empty());
        for (id, (chapter, number)) in steps {
            let step = &crate::library::chapter(chapter).unwrap().steps[number - 1];
            assert!(step.terms.contains(&id) && !step.runs.is_empty(), "{id}");
        }
    }

    #[test]
    fn a_term_of_the_primer_has_its_section_and_no_other_example() {
        assert!(terms().any(|term| term.anchor.is_some()));
        for term in terms().filter(|term| term.anchor.is_some()) {
            assert!(term.section().is_some(), "{}", term.id);
            assert_eq!((term.view, term.step), (None, None), "{}", term.id);
        }
    }
}
