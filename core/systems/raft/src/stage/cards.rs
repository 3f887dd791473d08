//! The status cards that the visualization shows for servers and clients.

use super::labels::outcome;
use super::{Run, is_up, leader};
use crate::Raft;
use crate::client::Client;
use crate::server::leader::LeaderState;
use crate::server::log::Entry;
use crate::server::{Role, Server};
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::{NodeId, Voters};
use quorumscope_engine::model::stage::{Card, Cell, Cells, Fill, Hue, Principal, Row, Text, Tone};
use quorumscope_engine::shared::identities::Identities;
use quorumscope_engine::t;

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
    let activity = match &server.role {
        _ if !up => Row::meter(t!("term {term}", term = server.term), None),
        Role::Leader(lead) => replication(server, lead),
        Role::Candidate(voters) | Role::PreCandidate(voters) => {
            election_timer(run, server, Some(voters))
        }
        Role::Follower => election_timer(run, server, None),
    };
    let mut rows = vec![log(run, server), activity];
    if changes_members(run) {
        rows.push(configuration(server));
    }
    Card {
        tag: role(server),
        central: up && server.is_leader(),
        rows,
        ..run.card(node)
    }
}

/// Whether servers join or leave in this run.
fn changes_members(run: &Run<'_>) -> bool {
    let mut script = run.world.scenario().script.iter();
    script.any(|action| action.fault.name == names::MEMBERS)
}

fn role(server: &Server) -> Text {
    let (role, tone) = match server.role {
        Role::Leader(_) => (t!("leader"), Tone::Good),
        Role::Candidate(_) => (t!("candidate"), Tone::Warn),
        Role::PreCandidate(_) => (t!("pre-candidate"), Tone::Warn),
        Role::Follower if server.is_member() => (t!("follower"), Tone::Plain),
        Role::Follower => return Text::from(t!("not a member")).or("–"),
    };
    let term = server.term;
    // Joined by a comma: with a dot separator, a narrow card would drop the term instead of using
    // the short title.
    let full = format!("{role}, {}", t!("term {term}", term));
    // A crown icon already marks the leader, so narrow cards show only the term.
    let short = match server.role {
        Role::Leader(_) | Role::Follower => format!("T{term}"),
        _ => t!("cand. T{term}", term),
    };
    Text::from(full).or(short).toned(tone)
}

/// The log: each entry shows its term, and is solid once it is committed.
fn log(run: &Run<'_>, server: &Server) -> Row {
    let (base, last) = (server.log.snapshot_index(), server.log.last_index());
    let hidden = last.saturating_sub(SHOWN).max(base);
    let mut cells = Vec::new();
    if base > 0 && hidden == base {
        let description = t!("snapshot up to index {index}", index = base);
        cells.push(Cell {
            key: Some(0),
            ..Cell::new(format!("≤{base}"), Hue::SLATE, Fill::Solid, description)
        });
    }
    // Do not compare with the log of a stale leader.
    let reference = leader(run).filter(|leader| leader.term >= server.term);
    for index in hidden + 1..=last {
        let Some(entry) = server.log.get(index) else {
            continue;
        };
        let theirs = reference.and_then(|leader| leader.log.get(index));
        let conflicts = theirs.is_some_and(|theirs| theirs.digest != entry.digest);
        cells.push(Cell {
            flag: conflicts.then(|| t!("conflicts with the leader's log").into()),
            ..entry_cell(run, index, entry, index <= server.commit_index)
        });
    }
    Row::Cells(Cells {
        label: t!("log").into(),
        note: if last == 0 { t!("empty") } else { "" }.into(),
        more: if hidden > base { hidden as usize } else { 0 },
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
        None => t!("no-op").into(),
    };
    let (fill, state) = match committed {
        true => (Fill::Solid, t!("committed")),
        false => (Fill::Tentative, t!("not committed")),
    };
    let what = t!("entry {index}, term {term}", index, term);
    let description = format!("{what}, {command}, {state}");
    Cell {
        key: Some(index),
        ..Cell::new(term.to_string(), Hue::nth(term.into()), fill, description)
    }
}

/// The remaining election timeout, with the votes received or the vote granted.
fn election_timer(run: &Run<'_>, server: &Server, voters: Option<&Voters>) -> Row {
    /// An election is imminent once less than this fraction of the timeout remains.
    const LOW: f32 = 0.35;
    let note = match (voters, server.voted_for) {
        (Some(voters), _) => {
            let (held, needed) = tally(server, &|node| voters.contains(node));
            let votes = Text::from(t!("{held} of {needed} votes", held, needed));
            votes.or(format!("{held}/{needed}")).toned(Tone::Warn)
        }
        (None, Some(vote)) => {
            let name = run.membership().short(vote);
            Text::from(t!("voted {name}", name)).or(format!("→ {name}"))
        }
        (None, None) => Text::default(),
    };
    let level = run.timeout_left(server.context.id());
    let low = level.is_some_and(|level| level < LOW);
    Row::Meter {
        label: level.map_or("", |_| t!("timeout")).into(),
        level,
        tone: if low { Tone::Warn } else { Tone::Plain },
        note,
    }
}

/// The number of servers known to store the next entry to commit, out of the quorum size.
fn replication(server: &Server, lead: &LeaderState) -> Row {
    let last = server.log.last_index();
    if last <= server.commit_index {
        return Row::Meter {
            label: if last == 0 { "" } else { t!("all committed") }.into(),
            level: (last > 0).then_some(1.0),
            tone: Tone::Good,
            note: Text::default(),
        };
    }
    // Only an entry of the leader's own term commits by counting replicas (Raft §5.4.2).
    let own = server.log.last_term() == lead.term;
    let index = match own {
        true => server.log.first_of_term(last).max(server.commit_index + 1),
        false => last,
    };
    let stores =
        |node: NodeId| node == server.context.id() || lead.peers[node.index()].match_index >= index;
    let (held, needed) = tally(server, &stores);
    let note = match own || held < needed {
        true => {
            Text::from(t!("{held} of {needed} copies", held, needed)).or(format!("{held}/{needed}"))
        }
        false => Text::from(t!("old term")).toned(Tone::Warn),
    };
    Row::Meter {
        label: t!("entry {index}", index).into(),
        level: Some((held as f32 / needed as f32).min(1.0)),
        tone: Tone::Active,
        note,
    }
}

/// The number of members for which `counts` is true, and the quorum size. During joint consensus,
/// uses the configuration that is further from its quorum.
fn tally(server: &Server, counts: &dyn Fn(NodeId) -> bool) -> (usize, usize) {
    let members = server.members();
    let tallies = members.groups().map(|group| {
        let held = group.iter().filter(|node| counts(**node)).count();
        (held, members.quorum_size(group))
    });
    let furthest = tallies.max_by_key(|(held, needed)| needed.saturating_sub(*held));
    furthest.unwrap_or_default()
}

/// The members as a server knows them; both configurations during joint consensus.
fn configuration(server: &Server) -> Row {
    let members = server.members();
    let now = members.current.len();
    Row::line(match &members.next {
        Some(next) => {
            let joint = t!("joint: {now} and {next} members", now, next = next.len());
            let short = format!("{now} + {}", next.len());
            Text::from(joint).or(short).toned(Tone::Active)
        }
        None => t!("{now:# member|# members}", now).into(),
    })
}

/// A client's pending request and the server that it went to, or the last response.
fn client_card(run: &Run<'_>, node: NodeId, client: &Identities<Client>) -> Card {
    let mut card = run.world.default_card(node);
    let summary = client.summary();
    let asked = run.world.event_log().requests.get(node.index());
    let last = asked.and_then(|asked| asked.get((summary.done as usize).checked_sub(1)?));
    let response = last.and_then(|last| Some(outcome(run, last.op, last.response?.1)));
    let value = match (client.oldest().current, response) {
        (Some(op), _) => {
            let server = summary.leader.map(|node| run.membership().short(node));
            card.tag = Text::from(format!("→ {}", server.unwrap_or_default())).toned(Tone::Active);
            Operations::of(run.world).name(op).into()
        }
        (None, Some(response)) => {
            card.tag = Text::from(t!("done")).toned(Tone::Good);
            Text::from(response)
        }
        (None, None) => Text::default(),
    };
    card.rows.insert(0, Row::value(value));
    card
}

/// A server's last entry in the colour of its term: half full once stored, and full once committed.
/// In a term without entries, it is empty and shows that term.
pub(crate) fn principal(run: &Run<'_>, node: NodeId) -> Principal {
    let Raft::Server(server) = run.node(node) else {
        let mut principal = Principal::of_card(card(run, node));
        principal.text.short = Principal::of_card(run.world.default_card(node)).text.short;
        return principal;
    };
    let (index, term) = (server.log.last_index(), server.term);
    let (text, level) = match &server.role {
        Role::Candidate(_) | Role::PreCandidate(_) => (
            Text::from(role(server).short)
                .or(format!("T{term}?"))
                .toned(Tone::Warn),
            0.0,
        ),
        Role::Follower if !server.is_member() => return Principal::plain(role(server)),
        _ if term == 0 => return Principal::default(),
        _ if server.log.last_term() < term => (
            Text::from(t!("term {term}", term)).or(format!("T{term}")),
            0.0,
        ),
        _ => (
            Text::from(t!("entry {index}, term {term}", index, term))
                .or(format!("{index}: T{term}")),
            if index <= server.commit_index {
                1.0
            } else {
                0.5
            },
        ),
    };
    Principal::new(text, Hue::nth(term.into()), level)
}
