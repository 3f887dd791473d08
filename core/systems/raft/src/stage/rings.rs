//! Computes the rings that the stage draws around Raft's nodes.
//!
//! A ring fills as a node collects what it is waiting for, and closes at a quorum. A candidate's
//! ring counts votes, a leader's ring counts the copies of its newest entry, and a client's ring
//! waits for one reply. A server's body has the colour of its term.
//!
//! During joint consensus, each count has two rings: the inner ring for the old members, and the
//! outer ring for the new members.
//!
//! Numbers in brackets refer to the rules in `docs/systems/raft.md`.

use super::Run;
use super::labels::outcome;
use crate::client::Client;
use crate::server::leader::LeaderState;
use crate::server::{Role, Server};
use crate::{Raft, kinds, term_label};
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::drawing::stage::{Hue, MainValue, Ring, RingSource, Rings, Text};
use quorumscope_engine::model::protocol::{Kind, Label, NodeId, Op, Voters};
use quorumscope_engine::shared::identities::Identities;
use quorumscope_engine::t;
use quorumscope_engine::text::template::capital;

pub(crate) const RINGS: RingSource<Raft> = RingSource {
    kinds: &[
        kinds::VOTE.name,
        kinds::PRE_VOTE_REPLY.name,
        kinds::APPENDED.name,
        kinds::REPLY.name,
    ],
    // The chosen slot is ignored. The newest entry commits all earlier entries with it, so a leader
    // always shows that entry.
    of_node: |run, node, _| match run.node(node) {
        Raft::Server(server) => of_server(run, server),
        Raft::Client(client) => of_client(run, node, client),
    },
};

/// Returns a server's rings, heading and note, according to its role.
pub(super) fn of_server(run: &Run<'_>, server: &Server) -> Rings {
    let term = server.term;
    let mut rings = Rings {
        heading: capital(&t!("term {term}", term)).into(),
        value: value(server),
        ..Rings::default()
    };
    match &server.role {
        Role::Leader(lead) => add_leadership(&mut rings, server, lead),
        Role::Candidate(voters) => {
            rings.rounds = election(server, &kinds::VOTE, term, voters);
            rings.note = count(&rings.rounds, |held, needed| {
                t!("{held} of {needed} votes", held, needed)
            });
        }
        Role::PreCandidate(voters) => {
            let next_term = term.saturating_add(1);
            rings.rounds = election(server, &kinds::PRE_VOTE_REPLY, next_term, voters);
            rings.note = count(&rings.rounds, |held, needed| {
                t!("{held} of {needed} pre-votes", held, needed)
            });
        }
        Role::Follower if !server.is_member() => {
            rings.heading = Text::from(capital(t!("not a member"))).or(t!("Outside"));
            rings.value = MainValue::default();
        }
        Role::Follower => {
            // Once the election has a winner, the vote no longer matters.
            let vote = server.voted_for.filter(|_| server.leader.is_none());
            if let Some(candidate) = vote.filter(|node| *node != server.context.id()) {
                let name = run.membership().short(candidate);
                rings.note = Text::from(t!("Voted for {name}", name)).or(format!("→ {name}"));
            }
        }
    }
    rings
}

/// Returns the colour of a server's term, which is solid while its log ends in a committed entry of
/// that term.
fn value(server: &Server) -> MainValue {
    let term = server.term;
    if term == 0 {
        return MainValue::default();
    }
    let log = &server.log;
    let is_committed = log.last_term() == term && log.last_index() <= server.commit_index;
    MainValue::new("", Hue::nth(term.into()), f32::from(is_committed))
}

/// Returns an empty ring for the quorum of one configuration, in the colour of its term.
fn ring(server: &Server, kind: &'static Kind, label: Label, group: &[NodeId]) -> Ring {
    let needed = server.members().quorum_size(group) as u32;
    let mut ring = Ring::new(kind, label, needed);
    ring.hue = Some(Hue::nth(label.view.into()));
    ring
}

/// Returns the rings of an election that is not yet won.
fn election(server: &Server, kind: &'static Kind, term: u32, voters: &Voters) -> Vec<Ring> {
    let members = server.members();
    let rings = members.groups().map(|group| {
        let held = if members.next.is_some() {
            group.iter().filter(|node| voters.contains(**node)).count() as u32
        } else {
            // All servers can be candidates at once, so avoid a loop over the members for each of
            // them. A removed server does not count its own vote [40].
            voters.count() - u32::from(!server.is_member())
        };
        let ring = ring(server, kind, term_label(term), group);
        let has_quorum = held >= ring.needed;
        ring.with_votes(held, has_quorum)
    });
    rings.collect()
}

/// Adds a leader's rings. Only an entry of the leader's own term commits by counting copies [13].
fn add_leadership(rings: &mut Rings, server: &Server, leader_state: &LeaderState) {
    let members = server.members();
    let index = server.log.last_index();
    let has_own_entry = server.log.last_term() == leader_state.term;
    // A leader appends its no-op entry in the instant of its election. If that entry replaced the
    // ring of votes, nobody would see the ring close.
    let newest = server.log.get(index);
    let is_no_op = newest.is_some_and(|entry| entry.ops.is_empty() && entry.members.is_none());
    if !has_own_entry || is_no_op && members.next.is_none() {
        for group in members.groups() {
            let votes = ring(server, &kinds::VOTE, term_label(leader_state.term), group);
            rings.rounds.push(votes.with_votes(0, true));
            rings.awaited_senders.push(Vec::new());
        }
    }
    if !has_own_entry {
        rings.note = t!("Elected").into();
        return;
    }
    // Add a ring for each configuration that counts the copies of the newest entry.
    let label = Label {
        sequence: index,
        ..term_label(leader_state.term)
    };
    let is_committed = index <= server.commit_index;
    let lacks_entry = |node: &NodeId| {
        *node != server.context.id() && leader_state.peers[node.index()].match_index < index
    };
    let first_copies_ring = rings.rounds.len();
    for group in members.groups() {
        let lacking = Vec::from_iter(group.iter().copied().filter(lacks_entry));
        let held = (group.len() - lacking.len()) as u32;
        let copies = ring(server, &kinds::APPENDED, label, group);
        let has_half_of_joint_quorum = members.next.is_some() && held >= copies.needed;
        let is_closed = is_committed || has_half_of_joint_quorum;
        rings.rounds.push(copies.with_votes(held, is_closed));
        rings.awaited_senders.push(lacking);
    }
    rings.slot = index;
    rings.heading.full = format!("{} · {}", rings.heading.full, t!("entry {index}", index));
    rings.note = if is_committed {
        capital(t!("committed")).into()
    } else {
        count(&rings.rounds[first_copies_ring..], |held, needed| {
            t!("{held} of {needed} copies", held, needed)
        })
    };
}

/// Returns the count of a single ring, phrased by `words`, or both counts during joint consensus.
fn count(rounds: &[Ring], words: fn(u32, u32) -> String) -> Text {
    let fraction = |ring: &Ring| format!("{}/{}", ring.held, ring.needed);
    match rounds {
        [Ring { held, needed, .. }] => {
            let short = t!("{held} of {needed}", held = *held, needed = *needed);
            Text::from(words(*held, *needed)).or(short)
        }
        [old, new] => {
            let old = fraction(old);
            let new = fraction(new);
            let short = format!("{old} + {new}");
            Text::from(t!("{old} old, {new} new", old, new)).or(short)
        }
        _ => Text::default(),
    }
}

/// Returns the ring of a client, which has one slot because the client trusts a single reply.
fn of_client(run: &Run<'_>, node: NodeId, client: &Identities<Client>) -> Rings {
    let pending = client.oldest().current;
    let (op, note) = if let Some(op) = pending {
        (op, Text::from(Operations::of(run.world).name(op)))
    } else if let Some((op, result)) = last_answer(run, node, client) {
        let answer = outcome(run, op, result);
        (op, Text::from(format!("✓ {answer}")).or(answer))
    } else {
        return Rings::default();
    };
    let ring = Ring::new(&kinds::REPLY, crate::label(op), 1);
    Rings {
        slot: op.number.into(),
        rounds: vec![ring.with_votes(0, pending.is_none())],
        note,
        ..Rings::default()
    }
}

/// Returns the last request for which a client has had a reply, and its result.
pub(super) fn last_answer(
    run: &Run<'_>,
    node: NodeId,
    client: &Identities<Client>,
) -> Option<(Op, u64)> {
    let requests = run.world.event_log().requests.get(node.index())?;
    let last_answered = requests.get((client.summary().done as usize).checked_sub(1)?)?;
    // The event log also holds the replies that were simulated ahead.
    let (_, result) = last_answered.response.filter(|(at, _)| *at <= run.now())?;
    Some((last_answered.op, result))
}
