//! Builds the card that opens when a server or a client is selected. Screen readers read the same
//! card.
//!
//! A server's card shows its role and term, the end of its log, and the votes or copies that it is
//! counting. A client's card shows its pending request or its last response.

use super::labels::outcome;
use super::{Run, is_up, leader, rings};
use crate::Raft;
use crate::client::Client;
use crate::server::log::Entry;
use crate::server::{Role, Server};
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::drawing::stage::{Card, Cell, Cells, Fill, Hue, Row, Text, Tone};
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::{NodeId, Op};
use quorumscope_engine::shared::identities::Identities;
use quorumscope_engine::t;
use quorumscope_engine::text::template::capital;

/// The number of most recent log entries on a card.
const SHOWN: u64 = 16;

pub(super) fn card(run: &Run<'_>, node: NodeId) -> Card {
    match run.node(node) {
        Raft::Server(server) => server_card(run, node, server),
        Raft::Client(client) => client_card(run, node, client),
    }
}

fn server_card(run: &Run<'_>, node: NodeId, server: &Server) -> Card {
    let up = is_up(run, node);
    let mut rows = vec![log(run, server), Row::line(activity(run, server, up))];
    if changes_members(run) {
        rows.push(configuration(server));
    }
    Card {
        tag: role(server),
        central: server.is_leader(),
        rows,
        ..run.card(node)
    }
}

/// Returns whether servers join or leave in this run.
fn changes_members(run: &Run<'_>) -> bool {
    let mut script = run.world.scenario().script.iter();
    script.any(|action| action.fault.name == names::MEMBERS)
}

/// Returns a server's role and term, for the card's tag.
fn role(server: &Server) -> Text {
    let (role, tone) = match server.role {
        Role::Leader(_) => (t!("leader"), Tone::Good),
        Role::Candidate(_) => (t!("candidate"), Tone::Warn),
        Role::PreCandidate(_) => (t!("pre-candidate"), Tone::Warn),
        Role::Follower if server.is_member() => (t!("follower"), Tone::Plain),
        Role::Follower => return Text::from(t!("not a member")).or("–"),
    };
    let term = t!("term {term}", term = server.term);
    Text::from(format!("{role}, {term}")).or(term).toned(tone)
}

/// Returns the row for the end of a server's log. Each entry shows its term, is solid once
/// committed, and is flagged if it conflicts with the leader's log.
fn log(run: &Run<'_>, server: &Server) -> Row {
    let snapshot_index = server.log.snapshot_index();
    let last = server.log.last_index();
    let last_hidden = last.saturating_sub(SHOWN).max(snapshot_index);
    let mut cells = Vec::new();
    // If the row reaches back to the snapshot, a first cell stands for the snapshot.
    if snapshot_index > 0 && last_hidden == snapshot_index {
        let description = t!("snapshot up to index {index}", index = snapshot_index);
        cells.push(Cell {
            key: Some(0),
            ..Cell::new(
                format!("≤{snapshot_index}"),
                Hue::SLATE,
                Fill::Solid,
                description,
            )
        });
    }
    // Do not compare with the log of a stale leader.
    let current_leader = leader(run).filter(|leader| leader.term >= server.term);
    for index in last_hidden + 1..=last {
        let Some(entry) = server.log.get(index) else {
            continue;
        };
        let leader_entry = current_leader.and_then(|leader| leader.log.get(index));
        let conflicts =
            leader_entry.is_some_and(|leader_entry| leader_entry.digest != entry.digest);
        cells.push(Cell {
            flag: conflicts.then(|| t!("conflicts with the leader's log").into()),
            ..entry_cell(run, index, entry, index <= server.commit_index)
        });
    }
    Row::Cells(Cells {
        label: t!("log").into(),
        more: if last_hidden > snapshot_index {
            last_hidden as usize
        } else {
            0
        },
        cells,
        keep_last: true,
        ..Cells::default()
    })
}

fn entry_cell(run: &Run<'_>, index: u64, entry: &Entry, committed: bool) -> Cell {
    let term = entry.term;
    let command = match entry.ops.first() {
        Some(op) => Operations::of(run.world).name(*op),
        None if entry.members.is_some() => t!("configuration").into(),
        None => t!("no command").into(),
    };
    let (fill, state) = if committed {
        (Fill::Solid, t!("committed"))
    } else {
        (Fill::Tentative, t!("not committed"))
    };
    let what = t!("entry {index}, term {term}", index, term);
    let description = format!("{what}, {command}, {state}");
    Cell {
        key: Some(index),
        ..Cell::new(term.to_string(), Hue::nth(term.into()), fill, description)
    }
}

/// Returns what a running server is counting, or else whom it has voted for in its term.
fn activity(run: &Run<'_>, server: &Server, is_up: bool) -> Text {
    if is_up && !matches!(server.role, Role::Follower) {
        let rings = rings::of_server(run, server);
        if rings.slot == 0 {
            return rings.note;
        }
        let entry = capital(&t!("entry {index}", index = rings.slot));
        let count = rings.note.full;
        return Text::from(format!("{entry} · {count}"));
    }
    let name = server.voted_for.map(|node| run.membership().short(node));
    name.map(|name| Text::from(t!("Voted for {name}", name)))
        .unwrap_or_default()
}

/// Returns the row with the number of members as a server knows them. During joint consensus, the
/// row shows both configurations.
fn configuration(server: &Server) -> Row {
    let members = server.members();
    let current_count = members.current.len();
    Row::line(match &members.next {
        Some(next) => {
            let joint = t!(
                "joint: {now} and {next} members",
                now = current_count,
                next = next.len()
            );
            let short = format!("{current_count} + {}", next.len());
            Text::from(joint).or(short).toned(Tone::Active)
        }
        None => t!("{now:# member|# members}", now = current_count).into(),
    })
}

/// Returns a client's card, with its pending request and the server that it went to, or else the
/// last response.
fn client_card(run: &Run<'_>, node: NodeId, client: &Identities<Client>) -> Card {
    let mut card = run.world.default_card(node);
    let summary = client.summary();
    let answer = rings::last_answer(run, node, client);
    let operations = Operations::of(run.world);
    let short = |op: Op| operations.compact(&op.to_string());
    let value = if let Some(op) = client.oldest().current {
        let server = summary.leader.map(|node| run.membership().short(node));
        card.tag = Text::from(format!("→ {}", server.unwrap_or_default())).toned(Tone::Active);
        Text::from(operations.name(op)).or(short(op))
    } else if let Some((op, result)) = answer {
        card.tag = Text::from(t!("done")).toned(Tone::Good);
        Text::from(outcome(run, op, result)).or(short(op))
    } else {
        Text::default()
    };
    card.rows.insert(0, Row::value(value));
    card
}
