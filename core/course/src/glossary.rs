//! The glossary: the field's terms, each with a definition, a source, and where to see it here.
//!
//! `docs/reference/glossary.md` is generated from it.

mod accountability;
mod caching;
mod chord;
mod consensus;
mod election;
mod experiments;
mod failures;
mod foundations;
mod gossip;
mod hadoop;
mod hotstuff;
mod mentions;
mod mutex;
mod nakamoto;
pub mod questions;
mod replication;
mod scaling;
mod tendermint;
mod time;
mod views;

use crate::search::primer::{self, Section};
pub use mentions::Mentions;
use quorumscope_engine::text::language::t;

/// One term. Its texts are English, and are translated where they are shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Term {
    /// Its identifier in URLs: `?term=split-brain`.
    pub id: &'static str,
    /// The term as a heading: `Split brain`.
    pub name: &'static str,
    /// Its other names, separated by commas; may be empty.
    pub synonyms: &'static str,
    /// One or two sentences.
    pub definition: &'static str,
    /// The paper or textbook that defines it.
    pub source: &'static str,
    /// The smallest preset that shows it; `None` if no system here simulates it.
    pub preset: Option<&'static str>,
    /// The chapter of the course that teaches it, if one does.
    pub chapter: Option<&'static str>,
}

impl Term {
    /// The view that shows it in its preset: `spacetime`, `ledger` (the table) or a chart's name.
    /// `None` stands for the usual view of the system.
    #[must_use]
    pub fn view(&self) -> Option<&'static str> {
        let found = views::VIEWS.iter().find(|(_, ids)| ids.contains(&self.id));
        found.map(|(view, _)| *view)
    }

    /// The chapter and the number of a step that shows it better than its preset does.
    #[must_use]
    pub fn step(&self) -> Option<(&'static str, usize)> {
        let found = views::STEPS.iter().find(|it| it.0 == self.id);
        found.map(|&(_, chapter, number)| (chapter, number))
    }

    /// The section of the primer whose figure is its example.
    #[must_use]
    pub fn section(&self) -> Option<Section> {
        primer::sections().find(|section| self.is_shown_in(*section))
    }

    pub(crate) fn is_shown_in(&self, section: Section) -> bool {
        let mut all = views::SECTIONS.iter();
        all.any(|(anchor, ids)| *anchor == section.anchor && ids.contains(&self.id))
    }

    /// Its name and its synonyms, in English and in the current language.
    pub fn names(&self) -> impl Iterator<Item = &'static str> + use<> {
        let synonyms = [self.synonyms, t(self.synonyms)].into_iter();
        let synonyms = synonyms.flat_map(|list| list.split(',').map(str::trim));
        let all = [self.name, t(self.name)].into_iter().chain(synonyms);
        all.filter(|name| !name.is_empty())
    }
}

/// The terms by topic, with each topic's title.
pub const TOPICS: &[(&str, &[Term])] = &[
    ("Foundations", foundations::TERMS),
    ("Failures and their detection", failures::TERMS),
    ("Time and order", time::TERMS),
    ("Mutual exclusion", mutex::TERMS),
    ("Election algorithms", election::TERMS),
    ("Consensus", consensus::TERMS),
    ("Accountability", accountability::TERMS),
    ("Tendermint", tendermint::TERMS),
    ("HotStuff", hotstuff::TERMS),
    ("Nakamoto consensus", nakamoto::TERMS),
    ("Replication and consistency", replication::TERMS),
    ("Gossip and CRDTs", gossip::TERMS),
    ("Scaling and availability", scaling::TERMS),
    ("Distributed hash tables", chord::TERMS),
    ("Caching", caching::TERMS),
    ("Hadoop and MapReduce", hadoop::TERMS),
    ("Testing and experiments", experiments::TERMS),
];

/// All terms, topic by topic.
pub fn terms() -> impl Iterator<Item = &'static Term> {
    TOPICS.iter().flat_map(|(_, terms)| *terms)
}

/// The term with this identifier.
#[must_use]
pub fn find(id: &str) -> Option<&'static Term> {
    terms().find(|term| term.id == id)
}
