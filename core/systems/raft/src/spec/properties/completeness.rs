//! Checks Leader Completeness: a committed entry is in the log of every leader of a later term.
//!
//! The checker follows every server's log, and remembers each leader's log at the time of its
//! election. With delayed messages, an entry can commit after a leader of a later term has already
//! been elected. The check therefore runs in both directions: each new leader against earlier
//! commits, and each new commit against later leaders.

use super::histories::{EntryId, Histories};
use super::safety_guarantee;
use litemap::LiteMap;
use quorumscope_engine::check::property::{CheckContext, Checker, ClaimFilter, Property, Witness};
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::text;
use quorumscope_engine::text::template::{Fields, say};

/// The leader of a term, and the end of its log when it was elected.
#[derive(Clone, Copy, Debug)]
struct Leader {
    term: u32,
    node: NodeId,
    log: EntryId,
}

pub(super) const COMPLETENESS: Property = Property::builder(text!("leader-completeness"))
    .title(text!("Leader Completeness"))
    .description("An entry committed in one term is in the log of every leader of a later term.")
    .source("Raft §5.4")
    .severity(8)
    .guarantee(safety_guarantee)
    .claims(&[
        ClaimFilter::Reached,
        ClaimFilter::Truncated,
        ClaimFilter::StateTransferred,
        ClaimFilter::Applied,
        ClaimFilter::Entered,
    ])
    .checker(|scenario| {
        Box::new(Completeness {
            logs: Histories::new(scenario.servers()),
            terms: vec![0; scenario.servers().into()],
            committed: LiteMap::new(),
            leaders: Vec::new(),
        })
    });

/// The checker of Leader Completeness, which runs at every election and at every commit.
#[derive(Clone, Debug)]
struct Completeness {
    logs: Histories,
    /// The last term that each server has entered.
    terms: Vec<u32>,
    /// For each term, the last entry that was committed in it. With delayed messages, a leader can
    /// be elected or commit after the leader of a later term.
    committed: LiteMap<u32, EntryId>,
    /// All leaders so far, sorted by term.
    leaders: Vec<Leader>,
}

impl Checker for Completeness {
    fn boxed(&self) -> Box<dyn Checker> {
        Box::new(self.clone())
    }

    fn claim(&mut self, claim: &Claim, context: &mut CheckContext<'_>) {
        let node = context.node;
        match claim {
            Claim::Reached { label, .. } => {
                let _ = self.logs.append(node, *label);
            }
            Claim::Truncated { label } => self.logs.truncate(node, label.sequence),
            Claim::StateTransferred { label } => self.logs.install_snapshot(node, *label),
            Claim::Entered { round, leader } => {
                if let Some(term) = self.terms.get_mut(node.index()) {
                    *term = *round;
                }
                if *leader == Some(node) {
                    self.on_elected(*round, context);
                }
            }
            Claim::Applied { label, .. } => self.on_applied(label.sequence, context),
            _ => {}
        }
    }
}

impl Completeness {
    /// Records a commit, and checks it against the leaders of later terms. An entry counts as
    /// committed when the first server applies it.
    fn on_applied(&mut self, index: u64, context: &mut CheckContext<'_>) {
        let term = self.terms.get(context.node.index()).copied().unwrap_or(0);
        let last_committed = self.committed_by(term).map_or(0, |(_, entry)| entry);
        if index <= self.logs.label(last_committed).sequence {
            return;
        }
        let entry = self.logs.upto(self.logs.end(context.node), index);
        self.committed.insert(term, entry);
        // Leaders of later terms may have been elected before this commit.
        let newest_first = self.leaders.iter().rev();
        for leader in newest_first.take_while(|leader| leader.term > term) {
            self.check_leader(*leader, term, entry, context);
        }
    }

    /// Records a new leader, and checks it against the commits of earlier terms.
    fn on_elected(&mut self, term: u32, context: &mut CheckContext<'_>) {
        let leader = Leader {
            term,
            node: context.node,
            log: self.logs.end(context.node),
        };
        let position = self.leaders.partition_point(|other| other.term <= term);
        self.leaders.insert(position, leader);
        if let Some((commit_term, committed)) = term
            .checked_sub(1)
            .and_then(|previous_term| self.committed_by(previous_term))
        {
            self.check_leader(leader, commit_term, committed, context);
        }
    }

    /// Returns the latest term up to `term` in which an entry was committed, and the last entry
    /// committed in it.
    fn committed_by(&self, term: u32) -> Option<(u32, EntryId)> {
        let mut commits = self.committed.iter().map(|(term, entry)| (*term, *entry));
        commits.rfind(|(in_term, _)| *in_term <= term)
    }

    /// Checks that `leader`, when it was elected, had the entry `committed` from the earlier term
    /// `in_term`, and all entries before it.
    fn check_leader(
        &self,
        leader: Leader,
        in_term: u32,
        committed: EntryId,
        context: &mut CheckContext<'_>,
    ) {
        let Leader { term, node, log } = leader;
        let label = self.logs.label(committed);
        if self.logs.upto(log, label.sequence) == committed {
            return;
        }
        let fields = Fields::new(&context.membership)
            .node("who", node)
            .number("round", term)
            .number("slot", label.sequence)
            .number("before", in_term);
        let template = "{who} is leader of term {round} but lacks entries committed in term {before} up to index {slot}";
        context.breaks.push(Witness {
            at: context.now,
            nodes: vec![node],
            sequence: label.sequence,
            values: Vec::new(),
            says: say(template, &fields).text,
        });
    }
}
