//! Describes how the stage shows atomic commit.
//!
//! Each node's card shows its phase and its log. A participant in doubt is marked as holding its
//! locks, and a coordinator shows how many replies it has collected. The headline counts the
//! decisions, and warns when participants are blocked. The module `rings` gives the compact form of
//! a node.

pub(crate) mod conclusion;
mod rings;

use super::node::{COORDINATOR, Record};
use super::spec::properties::Termination;
use super::{Msg, Node, Phase};
use crate::kinds::KINDS;
use crate::spec::settings;
use quorumscope_engine::base::json::object::object;
use quorumscope_engine::declarations::opening::{Opening, OpeningPanel};
use quorumscope_engine::drawing::stage::{
    Arrangement, Card, Cell, Cells, Fill, Flow, Group, Headline, HeadlineMetric, Hue, Link,
    MessageLabel, Observer, Row, Staging, Text, Tone, duration,
};
use quorumscope_engine::model::protocol::{Message, NodeId};
use quorumscope_engine::shared::stage::Connectivity;
use quorumscope_engine::t;
use quorumscope_engine::trace::Transit;
pub(super) use rings::RINGS;

type Run<'a> = Observer<'a, Node>;

pub(super) const STAGING: Staging<Node> = Staging {
    arrangement,
    headline,
    card,
    label,
    state: |run, node| {
        let node = run.node(node);
        let log: Vec<&str> = node.log.iter().map(|record| record.name()).collect();
        object!({ "phase": node.phase.name(), "log": log })
    },
    ..Staging::DEFAULT
};

pub(crate) const OPENING: Opening = Opening {
    preset: Some("commit-blocked"),
    speed: Some(12.0),
    thumbnail_ms: 265,
    panel: OpeningPanel::SpaceTime,
    settings: &[
        "participants",
        settings::PHASES.name,
        "latency",
        settings::VOTE_NO.name,
        settings::COOPERATIVE.name,
    ],
};

/// Arranges the nodes in a ring, with a link from the coordinator to each participant. Without a
/// failure, messages use only these links.
fn arrangement(run: &Run<'_>) -> Arrangement {
    let nodes = Group::each(0..run.membership().total(), 236);
    let links = participants(run).map(|(id, _)| Link {
        ends: (COORDINATOR, id),
        label: String::new(),
    });
    Arrangement {
        links: Some(links.collect()),
        ..Arrangement::new(Flow::Ring, vec![vec![nodes]])
    }
}

fn participants<'a>(run: &Run<'a>) -> impl Iterator<Item = (NodeId, &'a Node)> + Clone + use<'a> {
    (1..).map(NodeId).zip(&run.nodes[1..])
}

fn headline(run: &Run<'_>) -> Headline {
    let title = if run.node(COORDINATOR).context.settings.three_phases {
        Text::from(t!("Three-phase commit")).or("3PC")
    } else {
        Text::from(t!("Two-phase commit")).or("2PC")
    };
    let count = |phase| {
        participants(run)
            .filter(|(_, node)| node.phase == phase)
            .count()
    };
    let committed = count(Phase::Committed);
    let aborted = count(Phase::Aborted);
    let is_split = committed > 0 && aborted > 0;
    let is_live_and_in_doubt =
        |(id, node): &(NodeId, &Node)| node.phase.is_in_doubt() && run.world.node_status(*id).up;
    let in_doubt: Vec<NodeId> = participants(run)
        .filter(is_live_and_in_doubt)
        .map(|(id, _)| id)
        .collect();
    let alert = blocked(run, &in_doubt);
    let figure = |label: &str, count: usize, is_bad| {
        HeadlineMetric::new(label, Text::from(count.to_string()).bad_if(is_bad))
    };
    let mut figures = vec![
        figure(t!("in doubt"), in_doubt.len(), alert.is_some()),
        figure(t!("committed"), committed, is_split),
        figure(t!("aborted"), aborted, is_split),
    ];
    // Put the decisions that were actually taken earlier in the headline.
    if is_split {
        figures.rotate_left(1);
    } else if aborted > 0 {
        figures.swap(1, 2);
    }
    Headline {
        title,
        figures,
        alert,
    }
}

/// Returns an alert that says why the first participant in doubt cannot learn the decision, or
/// `None` if it still can.
fn blocked(run: &Run<'_>, in_doubt: &[NodeId]) -> Option<Text> {
    let participant = *in_doubt.first()?;
    let links = Connectivity::of(run.world);
    let settings = &run.node(participant).context.settings;
    // A reachable peer helps if it is not in doubt and may be asked, or if it can take over in 3PC.
    let can_help = |(id, peer): (NodeId, &Node)| {
        let knows = settings.cooperative && !peer.phase.is_in_doubt();
        (knows || peer.may_take_over() && peer.phase.is_in_doubt())
            && links.connected(participant, id)
    };
    let in_flight = run.world.in_flight_by_kind();
    let is_decision_in_flight = in_flight[Msg::Commit.kind()] + in_flight[Msg::Abort.kind()] > 0;
    let coordinator = run.node(COORDINATOR);
    let reaches_coordinator = links.connected(participant, COORDINATOR);
    let reaches_all = || participants(run).all(|(id, _)| links.connected(id, COORDINATOR));
    // A coordinator that restarted in doubt must hear from every participant before it can decide.
    let is_coordinator_stuck =
        coordinator.phase.is_in_doubt() && !coordinator.is_collecting() && !reaches_all();
    if is_decision_in_flight
        || reaches_coordinator && !is_coordinator_stuck
        || participants(run).any(can_help)
    {
        return None;
    } else if reaches_coordinator {
        let why = t!("The coordinator is in doubt too, and cannot reach every participant");
        return Some(Text::from(why).or(t!("Blocked in doubt")));
    }
    let why = if run.world.node_status(COORDINATOR).up {
        t!("Participants are blocked, because the coordinator is unreachable")
    } else {
        t!("Participants are blocked, because the coordinator is down")
    };
    Some(Text::from(why).or(t!("Blocked in doubt")))
}

/// Builds a node's card, with its phase, its log and, for a participant, the state of its locks.
fn card(run: &Run<'_>, id: NodeId) -> Card {
    let node = run.node(id);
    let mut card = run.card(id);
    let is_backup = !node.is_coordinator() && node.is_collecting();
    card.central = node.is_coordinator() || is_backup;
    // The tag shows the backup's role, a participant's locks, or the coordinator's count of
    // replies.
    if is_backup {
        card.tag = Text::from(t!("backup coordinator")).or(t!("backup"));
    } else if !card.central && node.phase.is_in_doubt() {
        card.tag = Text::from(t!("locks held")).toned(Tone::Warn);
    } else if card.central
        && let Row::Arc { text, .. } = tally(node)
    {
        card.tag = text;
    }
    card.rows = vec![phase_row(run, id), log(node)];
    if !node.is_coordinator() {
        card.rows.push(locks(node.phase));
        if node.context.settings.three_phases {
            card.rows.push(tally(node));
        }
    }
    card
}

fn time_in_doubt(run: &Run<'_>, id: NodeId) -> Text {
    let observer = run.world.checker::<Termination>();
    let since = observer.and_then(|observer| observer.in_doubt_since[id.index()]);
    let time = since.map(|since| duration(run.now().since(since)));
    time.map_or_else(Text::default, |time| t!("for {time}", time).into())
}

/// Returns a row that says whether a participant is free to abort, must wait, or has released its
/// locks.
fn locks(phase: Phase) -> Row {
    Row::line(if phase.is_in_doubt() {
        t!("cannot decide alone")
    } else if phase.is_final() {
        t!("locks released")
    } else {
        t!("free to abort")
    })
}

fn log(node: &Node) -> Row {
    let cell_of = |(position, cell_of): (u64, &Record)| {
        let (hue, abbreviation) = match cell_of {
            Record::Start => (Hue::SLATE, "S"),
            Record::End => (Hue::SLATE, "E"),
            Record::Entered(phase) => look(*phase),
        };
        let name = t(cell_of.name());
        Cell {
            key: Some(position),
            ..Cell::new(
                Text::from(name).or(abbreviation),
                hue,
                Fill::Solid,
                name.into(),
            )
        }
    };
    Row::Cells(Cells {
        label: t!("log").into(),
        cells: (0..).zip(&node.log).map(cell_of).collect(),
        keep_last: true,
        ..Cells::default()
    })
}

/// Returns a row that shows how many of the required replies a coordinator or its backup has
/// received.
fn tally(node: &Node) -> Row {
    let counted = node.tally.as_ref().map(|tally| {
        let kind = tally.reply.kind();
        let held = tally.heard.count();
        let needed = tally.needed;
        let text = t!(
            "{title} {held} of {needed}",
            title = KINDS[kind].title,
            held,
            needed
        );
        (
            held,
            needed,
            crate::SPEC.kind_hue(kind as u8),
            Text::from(text).or(format!("{held}/{needed}")),
        )
    });
    // A node that has never collected replies gets an empty arc.
    let (held, of, hue, text) = counted.unwrap_or_default();
    Row::Arc {
        held,
        of,
        hue,
        text,
    }
}

fn label(run: &Run<'_>, transit: &Transit, msg: &Msg) -> MessageLabel {
    let kind = run.world.default_label(transit).text;
    match msg {
        Msg::StateReport(phase) => {
            let phase = t(phase.name());
            MessageLabel::new(Text::from(format!("{}({phase})", kind.full)).or(phase))
        }
        Msg::Ack => MessageLabel::faint(kind),
        _ => MessageLabel::new(kind),
    }
}

/// Returns the row with a node's phase. A prepared participant also shows how long it has been in
/// doubt.
fn phase_row(run: &Run<'_>, id: NodeId) -> Row {
    let node = run.node(id);
    let (_, letters) = look(node.phase);
    let phase = Text::from(t(node.phase.name())).or(letters);
    let in_doubt = Text::from(t!("in doubt")).or("?").toned(Tone::Warn);
    match node.phase {
        Phase::Working if !run.world.node_status(id).up => Row::value(t!("undecided")),
        Phase::Working => Row::value(phase),
        Phase::Committed => Row::value(phase.toned(Tone::Good)),
        Phase::Aborted => Row::value(phase.toned(Tone::Bad)),
        _ if node.is_coordinator() => Row::value(phase.toned(Tone::Active)),
        Phase::Precommitted => Row::Value(in_doubt, phase),
        _ => Row::Value(in_doubt, time_in_doubt(run, id)),
    }
}

/// Returns the colour and the abbreviation of a phase.
const fn look(phase: Phase) -> (Hue, &'static str) {
    match phase {
        Phase::Committed => (Hue::GREEN, "C"),
        Phase::Aborted => (Hue::RED, "A"),
        Phase::Precommitted => (Hue::YELLOW, "PC"),
        Phase::Working => (Hue::SLATE, "W"),
        Phase::Prepared => (Hue::SKY, "P"),
    }
}
