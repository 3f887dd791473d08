//! Defines a statement, which is one sentence about a run with the values of its fields, and the
//! laws that test statements.

use super::run::Run;
use super::templates::Fields;
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::event_log::RequestRecord;
use quorumscope_explain::outcome::Outcome;
use quorumscope_explain::outcome::story::Beat;
use std::ops::Range;

/// A test of what the sentences of some templates claim.
pub(super) struct Law {
    /// For each template that the law covers, its whole text or some words that no other template
    /// has.
    pub(super) templates: &'static [&'static str],
    pub(super) holds: fn(&Statement<'_>) -> bool,
}

pub(super) const fn law(
    templates: &'static [&'static str],
    holds: fn(&Statement<'_>) -> bool,
) -> Law {
    Law { templates, holds }
}

/// Where a sentence stands.
#[derive(Clone, Copy)]
pub(super) enum Place<'a> {
    Reason(&'a Outcome),
    /// In a beat, whose story lasts from one instant to another.
    Story(&'a Beat, Time, Time),
    /// In a cell of the failure table, whose fault strikes this node at this instant.
    Cell(NodeId, Time),
}

#[derive(Clone)]
pub(super) struct Statement<'a> {
    pub(super) run: &'a Run,
    pub(super) place: Place<'a>,
    pub(super) sentence: &'a str,
    pub(super) template: &'a str,
    pub(super) fields: Fields,
}

impl Statement<'_> {
    pub(super) fn contains(&self, words: &str) -> bool {
        self.sentence.contains(words)
    }

    pub(super) fn field(&self, name: &str) -> Option<&str> {
        let (_, value) = self.fields.iter().find(|(known, _)| known == name)?;
        Some(value)
    }

    pub(super) fn text(&self, name: &str) -> &str {
        (self.field(name)).unwrap_or_else(|| panic!("no {name} in {}", self.template))
    }

    pub(super) fn number(&self, name: &str) -> u64 {
        (self.text(name).parse()).unwrap_or_else(|_| panic!("{name} in {}", self.sentence))
    }

    /// Returns whether a field has this number. A sentence without that field always agrees.
    pub(super) fn agrees(&self, name: &str, number: u64) -> bool {
        self.field(name)
            .is_none_or(|text| text == number.to_string())
    }

    pub(super) fn is_span(&self, name: &str, span: Span) -> bool {
        self.text(name) == duration(span)
    }

    pub(super) fn is_time(&self, name: &str, at: Time) -> bool {
        self.is_span(name, at.since(Time::ZERO))
    }

    /// Returns the nodes that a field names. If the field only counts them, returns the nodes of
    /// the sentence's beat.
    pub(super) fn nodes(&self, name: &str) -> Vec<NodeId> {
        let text = self.text(name);
        if let (Place::Story(beat, ..), true) = (
            self.place,
            text.starts_with(|letter: char| letter.is_ascii_digit()),
        ) {
            return beat.nodes.clone();
        }
        let membership = &self.run.scenario().membership;
        // "N1" is not among "N14 and N21".
        let has_name = |name: &str| {
            let mut rests = text.split(name).skip(1);
            rests.any(|rest| !rest.starts_with(|letter: char| letter.is_ascii_digit()))
        };
        let named = membership.given_names().filter(|(_, name)| has_name(name));
        let mut nodes = Vec::from_iter(named.map(|(node, _)| node));
        let words = Vec::from_iter(text.split([' ', ',', '(', ')']));
        for (index, word) in words.iter().enumerate() {
            let is_count = words.get(index + 1) == Some(&"others");
            if let (Ok(number), false) = (word.parse::<u16>(), is_count) {
                let is_range = index > 0 && words[index - 1] == "to";
                let first = nodes
                    .last()
                    .filter(|_| is_range)
                    .map_or(number, |node| node.0 + 1);
                nodes.extend((first..=number).map(NodeId));
            }
        }
        assert!(
            !nodes.is_empty(),
            "{name} names no node in {}",
            self.sentence
        );
        nodes
    }

    pub(super) fn node(&self, name: &str) -> NodeId {
        self.nodes(name)[0]
    }

    /// Returns whether every node that a field names passes `test`.
    pub(super) fn each(&self, name: &str, test: impl Fn(NodeId) -> bool) -> bool {
        self.nodes(name).into_iter().all(test)
    }

    /// Returns the requests that have the name in the field `op`, and come from the client of the
    /// sentence's beat.
    pub(super) fn requests(&self) -> impl Iterator<Item = &RequestRecord> {
        let names = Operations::of(&*self.run.world);
        self.run.requests().filter(move |request| {
            self.beat().nodes.contains(&request.op.client)
                && (self.field("op"))
                    .is_none_or(|name| names.name(request.op).eq_ignore_ascii_case(name))
        })
    }

    pub(super) fn outcome(&self) -> &Outcome {
        match self.place {
            Place::Reason(outcome) => outcome,
            _ => panic!("in no reason: {}", self.sentence),
        }
    }

    pub(super) fn beat(&self) -> &Beat {
        match self.place {
            Place::Story(beat, ..) => beat,
            _ => panic!("in no story: {}", self.sentence),
        }
    }

    /// Returns the time that the sentence is about: from its story's fault until the next fault, or
    /// the whole run outside a story.
    pub(super) fn span(&self) -> Range<Time> {
        match self.place {
            Place::Story(_, from, to) => from..to,
            Place::Cell(_, from) => from..Time::NEVER,
            Place::Reason(_) => Time::ZERO..Time::NEVER,
        }
    }

    /// Returns the last instant of the sentence's span.
    pub(super) fn end(&self) -> Time {
        Time(self.span().end.0 - 1).min(self.run.world.now())
    }
}
