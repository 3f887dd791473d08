//! Checks Election Safety, and the two invariants that it rests on.
//!
//! Election Safety says that a term has at most one leader. It holds because any two majorities
//! overlap, provided that each server votes at most once per term and never returns to an earlier
//! term. Each of the three properties has its own checker, so a report shows which of them failed.

use super::{if_state_persists, safety_guarantee, settings};
use litemap::LiteMap;
use quorumscope_engine::base::persistent_map::PersistentMap;
use quorumscope_engine::check::property::{CheckContext, Checker, ClaimFilter, Property, Witness};
use quorumscope_engine::declarations::wording::Declared;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};

pub(super) const ONE_LEADER: Declared<Property> = Property::builder(text!("election-safety"))
    .title(text!("Election Safety"))
    .description("At most one leader is elected in a term.")
    .source("Raft §5.2")
    .severity(7)
    .guarantee(safety_guarantee)
    .claims(&[ClaimFilter::Entered])
    .checker(|_| Box::new(ElectionSafety::default()))
    .violation(text!("Two leaders in one term"));

/// Checks Election Safety. Holds the first leader of each term.
#[derive(Clone, Debug, Default)]
struct ElectionSafety(LiteMap<u32, NodeId>);

impl Checker for ElectionSafety {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let node = context.node;
        let Claim::Entered { round, leader } = claim else {
            return;
        };
        if *leader != Some(node) {
            return;
        }
        let Some(first) = self.0.get(round).copied() else {
            self.0.insert(*round, node);
            return;
        };
        if first != node {
            let template = "{first} and {second} are both leader of term {round}";
            report_violation(template, *round, first, node, context);
        }
    }
}

/// Reports a violation in the term `round` that involves the servers `first` and `second`.
fn report_violation(
    template: &'static str,
    round: u32,
    first: NodeId,
    second: NodeId,
    context: &mut CheckContext<'_>,
) {
    let fields = Fields::new(&context.membership)
        .node("who", context.node)
        .node("first", first)
        .node("second", second)
        .number("round", round);
    context.breaks.push(Witness {
        at: context.now,
        nodes: vec![first, second],
        sequence: 0,
        values: Vec::new(),
        says: say(template, &fields).text,
    });
}

pub(super) const ONE_VOTE: Declared<Property> = Property::builder(text!("one-vote"))
    .title(text!("One vote per term"))
    .description("A correct server votes for at most one candidate per term.")
    .source("Raft §5.2")
    .severity(6)
    .guarantee(if_state_persists)
    .claims(&[ClaimFilter::Voted])
    .checker(|scenario| {
        let settings = settings::read(&scenario.settings, &scenario.membership);
        let mut votes = PersistentMap::default();
        for node in (0..scenario.servers()).map(NodeId) {
            if let Some(vote) = settings.vote_of(node) {
                votes.insert((settings.term_of(node), node.0), vote);
            }
        }
        Box::new(OneVotePerTerm(votes))
    })
    .violation(text!("Two votes in one term"));

/// Checks that no server votes for two candidates in one term. It keeps the votes of all terms,
/// because a server that loses its disk can return to any earlier term.
#[derive(Clone, Debug)]
struct OneVotePerTerm(PersistentMap<(u32, u16), NodeId>);

impl Checker for OneVotePerTerm {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let Claim::Voted { round, candidate } = claim else {
            return;
        };
        let first = *self
            .0
            .get_or_insert_with((*round, context.node.0), || *candidate);
        if first != *candidate {
            let template = "{who} votes for {first} and for {second} in term {round}";
            report_violation(template, *round, first, *candidate, context);
        }
    }
}

pub(super) const MONOTONIC_TERMS: Property = Property::builder(text!("terms-rise"))
    .title(text!("Monotonic terms"))
    .description(
        "The current term of a correct server never decreases, as seen whenever it votes or \
         recognizes a leader.",
    )
    .source("Raft §5.1")
    .severity(5)
    .guarantee(if_state_persists)
    .claims(&[
        ClaimFilter::Voted,
        ClaimFilter::Entered,
        ClaimFilter::RoundChangeRequested,
    ])
    .checker(|scenario| {
        let settings = settings::read(&scenario.settings, &scenario.membership);
        let terms = (0..scenario.servers()).map(|node| settings.term_of(NodeId(node)));
        Box::new(MonotonicTerms(terms.collect()))
    });

/// Checks that no server's term decreases. Holds the last term seen of each server.
#[derive(Clone, Debug)]
struct MonotonicTerms(Vec<u32>);

impl Checker for MonotonicTerms {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let (Claim::Voted { round, .. }
        | Claim::Entered { round, .. }
        | Claim::RoundChangeRequested { round, .. }) = claim
        else {
            return;
        };
        let node = context.node;
        let Some(term) = self.0.get_mut(node.index()) else {
            return;
        };
        if std::mem::replace(term, *round) > *round {
            report_violation(
                "{who} goes back to term {round}",
                *round,
                node,
                node,
                context,
            );
        }
    }
}
