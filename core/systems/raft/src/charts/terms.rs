//! Builds the chart that shows a timeline of terms.
//!
//! The top lane shows each term, and whether it found a leader. Each server then has a lane that
//! shows when it was a leader, a candidate or down. The data comes from the `ElectionEvent`s in the
//! run's history.

use super::key;
use crate::history::ElectionEvent;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::chart::{
    Chart, ChartShape, ChartSource, Head, Key, Lanes, Look, Piece, Plot,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::trace::annotation::Annotation;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(super) const TERMS: Chart = Chart::new("terms", ChartSource::Run(plot))
    .title("Terms")
    .question("Who was leader in each term, and which terms had none?");

/// The states of a lane, as indices into `STATES`.
const LEADER: u8 = 0;
const CANDIDATE: u8 = 1;
const NO_LEADER: u8 = 2;
const DOWN: u8 = 3;
const STATES: &[Key] = &[
    key(text!("leader"), Look::Main),
    key(text!("candidate"), Look::Warn),
    key("term without a leader", Look::Faint),
    key(text!("down"), Look::Bad),
];

/// The most servers that get a lane.
const MAX_LANES: u16 = 20;

/// A term's start time, and when its leader was elected.
struct Term {
    number: u32,
    began: Time,
    elected_at: Option<Time>,
}

fn plot(world: &dyn World) -> Plot {
    let terms = terms(world);
    let membership = &world.scenario().membership;
    let mut rows = vec![(
        Head {
            name: t!("terms").into(),
            ..Head::default()
        },
        term_lane(&terms, world.now()),
    )];
    for server in (0..membership.servers().min(MAX_LANES)).map(NodeId) {
        let head = Head {
            name: membership.short(server),
            node: Some(server),
            group: 1,
            ..Head::default()
        };
        rows.push((head, lane(world, server)));
    }
    let terms_with_leader = terms
        .iter()
        .filter(|term| term.elected_at.is_some())
        .count();
    Plot {
        caption: match (terms.len(), terms.len() - terms_with_leader) {
            (0, _) => t!("No term has begun.").into(),
            (total, 0) => t!(
                "{all:# term so far, with a leader|# terms so far, each with a leader}.",
                all = total
            ),
            (total, leaderless) => t!(
                "{all:# term|# terms} so far, {none} without a leader.",
                all = total,
                none = leaderless
            ),
        },
        shape: ChartShape::Lanes(Lanes {
            until: world.now(),
            states: STATES,
            rows,
        }),
    }
}

/// Returns all terms that had a candidate, in ascending order.
fn terms(world: &dyn World) -> Vec<Term> {
    let mut terms: Vec<Term> = Vec::new();
    for record in world.history() {
        let (number, is_leader) = match ElectionEvent::decode(record.annotation) {
            Some(ElectionEvent::BecameCandidate { term }) => (term, false),
            Some(ElectionEvent::BecameLeader { term }) => (term, true),
            _ => continue,
        };
        let position = terms.partition_point(|term| term.number < number);
        if terms.get(position).is_none_or(|term| term.number != number) {
            terms.insert(
                position,
                Term {
                    number,
                    began: record.at,
                    elected_at: None,
                },
            );
        }
        if is_leader {
            let elected_at = &mut terms[position].elected_at;
            *elected_at = elected_at.or(Some(record.at));
        }
    }
    terms
}

/// Returns the lane of terms, in which each term lasts until the next term begins.
fn term_lane(terms: &[Term], now: Time) -> Vec<Piece> {
    let segment = |(position, term): (usize, &Term)| Piece {
        from: term.began,
        to: terms
            .get(position + 1)
            .map_or(now, |next| next.began.max(term.began)),
        state: if term.elected_at.is_some() {
            LEADER
        } else {
            NO_LEADER
        },
        name: term.number.to_string(),
        ticks: Vec::new(),
    };
    terms.iter().enumerate().map(segment).collect()
}

/// Returns the periods in which a server was a leader, a candidate or down.
fn lane(world: &dyn World, server: NodeId) -> Vec<Piece> {
    let mut segments: Vec<Piece> = Vec::new();
    let mut current: Option<Piece> = None;
    for record in world
        .history()
        .iter()
        .filter(|record| record.node == server)
    {
        let state = match ElectionEvent::decode(record.annotation) {
            Some(ElectionEvent::BecameLeader { term }) => Some((LEADER, term)),
            Some(ElectionEvent::BecameCandidate { term }) => Some((CANDIDATE, term)),
            Some(ElectionEvent::CandidacyEnded { .. } | ElectionEvent::SteppedDown { .. }) => None,
            None if record.annotation == Annotation::Down => Some((DOWN, 0)),
            None if record.annotation == Annotation::Up => None,
            _ => continue,
        };
        // Each change of state ends the current period, and may begin another.
        if let Some(mut segment) = current.take() {
            segment.to = record.at;
            segments.push(segment);
        }
        current = state.map(|(state, term)| Piece {
            from: record.at,
            to: world.now(),
            state,
            name: match state {
                DOWN => t!("down").into(),
                _ => t!("term {term}", term),
            },
            ticks: Vec::new(),
        });
    }
    segments.extend(current);
    segments
}
