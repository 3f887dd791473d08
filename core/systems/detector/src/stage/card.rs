//! Draws a node's card: how close each peer is to being suspected, and whether the node's
//! suspicions are right.
//!
//! With heartbeats and few peers, each peer has a meter that fills as its timeout runs out.
//! Otherwise each peer has a small coloured cell, and SWIM adds a meter for the current probe. The
//! last line compares the suspicions with the true state of the peers, which only the observer
//! knows.

use super::Run;
use crate::heartbeats::{Heartbeats, phi};
use crate::node::Timer;
use crate::probes::Probes;
use crate::spec::Mode;
use crate::{Algorithm, Monitor};
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::drawing::stage::{
    Card, Cell, Cells, Fill, Hue, MainValue, Row, Text, Tone, duration,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::protocol::Protocol;
use quorumscope_engine::t;
use quorumscope_engine::text::language::decimal;

/// With up to this many peers, each gets a progress bar; with more, each gets a small cell.
const MAX_METERS: usize = 4;
/// The number of cells that fit in a line.
const CELLS_PER_LINE: usize = 6;
/// The maximum number of cells on a card.
const MAX_CELLS: usize = 100;

/// A node and the peers that it monitors, at the present instant.
struct View<'a> {
    run: &'a Run<'a>,
    node: &'a Monitor,
    peers: Vec<NodeId>,
    /// The reading of the node's monotonic clock, or `None` if the node is down.
    now: Option<i64>,
}

pub(super) fn card(run: &Run<'_>, id: NodeId) -> Card {
    let view = View::of(run, id);
    let mut card = run.card(id);
    card.tag = view.tag();
    card.rows = match &view.node.algorithm {
        Algorithm::Heartbeats(beats) if view.peers.len() <= MAX_METERS => {
            let meter = |peer: &NodeId| view.meter(beats, *peer);
            view.peers.iter().map(meter).collect()
        }
        Algorithm::Heartbeats(_) => vec![view.cells()],
        Algorithm::Probes(probes) => vec![view.cells(), view.probe(probes)],
    };
    card.rows.push(Row::line(view.verdict().observed()));
    card
}

/// Returns the fraction of the timeout that remains until the node next suspects a peer or, in
/// SWIM, probes indirectly.
pub(crate) fn timeout_left(run: &Run<'_>, id: NodeId) -> Option<f32> {
    let view = View::of(run, id);
    let Algorithm::Heartbeats(beats) = &view.node.algorithm else {
        return run.world.timer_left(id, &[Monitor::timer_name(Timer::Ack)]);
    };
    let trusted = view.peers.iter().filter(|peer| !view.suspects(**peer));
    let levels = trusted.filter_map(|peer| view.level(beats, *peer));
    levels.reduce(f32::max).map(|level| 1.0 - level)
}

impl<'a> View<'a> {
    fn of(run: &'a Run<'a>, id: NodeId) -> Self {
        let nodes = (0..run.membership().total()).map(NodeId);
        let node = run.node(id);
        let is_monitored = |peer: &NodeId| node.context.settings.monitors(id, *peer);
        Self {
            run,
            node,
            peers: nodes.filter(is_monitored).collect(),
            now: (run.world.node_status(id).up).then(|| run.monotonic_time(id)),
        }
    }

    fn suspects(&self, peer: NodeId) -> bool {
        self.now.is_some() && self.node.suspects[peer.index()]
    }

    fn is_up(&self, peer: NodeId) -> bool {
        NodeCondition::of(self.run.world, peer).takes_part()
    }

    /// Names the peers that pass a test, as `N1, N3` or `N1 +4`. Returns `None` if there are none.
    fn named(&self, test: &dyn Fn(NodeId) -> bool) -> Option<String> {
        let mut found = self.peers.iter().filter(|peer| test(**peer));
        let first = self.run.membership().short(*found.next()?);
        // The count covers the peers after the second.
        Some(match (found.next(), found.count()) {
            (None, _) => first,
            (Some(second), 0) => format!("{first}, {}", self.run.membership().short(*second)),
            (_, rest) => format!("{first} +{}", rest + 1),
        })
    }

    /// Returns the card's tag: the suspected peers, or else the node's incarnation number once it
    /// has refuted a suspicion.
    fn tag(&self) -> Text {
        if let Some(nodes) = self.named(&|peer| self.suspects(peer)) {
            let text = Text::from(t!("suspects {node}", node = nodes));
            return text.or(t!("suspects")).toned(Tone::Bad);
        }
        let number = match &self.node.algorithm {
            Algorithm::Probes(probes) => probes.members[self.node.context.id().index()].incarnation,
            Algorithm::Heartbeats(_) => 0,
        };
        match number {
            0 => Text::default(),
            _ => Text::from(t!("incarnation {number}", number)).or(t!("inc. {number}", number)),
        }
    }

    /// Compares the node's suspicions with the true state. Names any false positives, or else
    /// undetected crashes, or else detected crashes.
    fn verdict(&self) -> Text {
        if self.now.is_none() {
            return Text::default();
        }
        let peers_where = |suspected, up| {
            // A silent peer is neither crashed nor wrongly suspected.
            self.named(&|peer| {
                self.suspects(peer) == suspected
                    && self.is_up(peer) == up
                    && self.run.world.node_status(peer).up == up
            })
        };
        if let Some(nodes) = peers_where(true, true) {
            let text = Text::from(t!("false positive: {nodes}", nodes));
            text.or(t!("wrong: {nodes}", nodes)).toned(Tone::Bad)
        } else if let Some(nodes) = peers_where(false, false) {
            let text = Text::from(t!("undetected crash: {nodes}", nodes));
            text.or(t!("undetected: {nodes}", nodes)).toned(Tone::Warn)
        } else if let Some(nodes) = peers_where(true, false) {
            let text = Text::from(t!("crash detected: {nodes}", nodes));
            text.or(t!("correct: {nodes}", nodes)).toned(Tone::Good)
        } else {
            Text::default()
        }
    }

    /// Returns a peer's silence as a fraction of its timeout, or `None` if this node is down. With
    /// phi accrual, the timeout is the point at which phi reaches its threshold.
    fn level(&self, beats: &Heartbeats, peer: NodeId) -> Option<f32> {
        let silence = beats.silence(peer, self.now?).0 as f32;
        Some(if self.suspects(peer) {
            1.0
        } else {
            (silence / beats.timeout(peer).0.max(1) as f32).min(1.0)
        })
    }

    /// Builds a peer's meter, with a note that depends on the detector, such as phi or the current
    /// timeout.
    fn meter(&self, beats: &Heartbeats, peer: NodeId) -> Row {
        let label = Text::from(self.run.membership().short(peer));
        let Some(now) = self.now else {
            return Row::meter(label, None);
        };
        let settings = &self.node.context.settings;
        let silence = beats.silence(peer, now);
        let level = self.level(beats, peer);
        // Jitter alone seldom delays a heartbeat by half its interval.
        let is_overdue = silence.0 > settings.heartbeat_interval.0 * 3 / 2;
        let mut tone = if is_overdue { Tone::Warn } else { Tone::Plain };
        let note = if self.suspects(peer) {
            tone = Tone::Bad;
            t!("suspected").into()
        } else if let Some(stats) = beats.arrival_stats(peer, settings) {
            let phi = phi(silence.0 as f64, &stats).abs();
            Text::from(format!("phi {}", decimal(phi, 1)))
        } else if settings.mode == Mode::Adaptive {
            let time = duration(beats.timeout(peer));
            Text::from(t!("timeout {time}", time)).or(time)
        } else if is_overdue {
            let time = duration(silence);
            Text::from(t!("silent {time}", time)).or(time)
        } else {
            t!("trusted").into()
        };
        let note = note.toned(tone);
        Row::Meter {
            label,
            level,
            tone,
            note,
        }
    }

    /// Builds a peer's cell, which is red if the peer is suspected and green if it is trusted.
    fn cell(&self, peer: NodeId) -> Cell {
        let membership = self.run.membership();
        let suspected = self.suspects(peer);
        let (hue, state) = match (suspected, self.now) {
            (true, _) => (Hue::RED, t!("suspected")),
            (false, Some(_)) => (Hue::GREEN, t!("trusted")),
            (false, None) => (Hue::SLATE, t!("unknown")),
        };
        let (level, probed) = match &self.node.algorithm {
            Algorithm::Heartbeats(beats) => (self.level(beats, peer), false),
            Algorithm::Probes(_) => (None, self.node.unacked_target() == Some(peer)),
        };
        let fill = match self.now {
            None => Fill::Empty,
            Some(_) if probed && !suspected => Fill::Tentative,
            Some(_) => Fill::Solid,
        };
        let text = if self.peers.len() <= MAX_METERS {
            membership.short(peer)
        } else {
            peer.0.to_string()
        };
        Cell {
            key: Some(peer.0.into()),
            level,
            flag: (suspected && self.is_up(peer)).then(|| t!("false positive").into()),
            ..Cell::new(
                text,
                hue,
                fill,
                format!("{} {state}", membership.name(peer)),
            )
        }
    }

    /// Builds a row with a cell for each peer. If the cells do not all fit in two lines, the
    /// suspected peers come first.
    fn cells(&self) -> Row {
        let is_crowded = self.peers.len() > 2 * CELLS_PER_LINE;
        let mut cells = Vec::new();
        // The first pass adds the suspected peers of a crowded row, and the second pass adds the
        // rest.
        for is_suspected_pass in [true, false] {
            for peer in &self.peers {
                if (is_crowded && self.suspects(*peer)) == is_suspected_pass
                    && cells.len() < MAX_CELLS
                {
                    cells.push(self.cell(*peer));
                }
            }
        }
        Row::Cells(Cells {
            more: self.peers.len() - cells.len(),
            cells,
            extra_lines: u8::from(self.peers.len() > CELLS_PER_LINE),
            levels: matches!(self.node.algorithm, Algorithm::Heartbeats(_)),
            ..Cells::default()
        })
    }

    /// Builds the meter of SWIM's current probe. The target is suspected if the meter fills before
    /// an ack comes.
    fn probe(&self, probes: &Probes) -> Row {
        let Some((now, target)) = self.now.zip(probes.target) else {
            return Row::meter("", None);
        };
        let membership = self.run.membership();
        let settings = &self.node.context.settings;
        let waited = (now - self.node.period_start).max(0).unsigned_abs();
        let (note, tone) = match (probes.acked_by, probes.helpers) {
            (Some(node), _) if node == target => (t!("ack").into(), Tone::Good),
            (Some(node), _) => {
                let via = t!("ack via {node}", node = membership.short(node));
                (Text::from(via).or(t!("ack")), Tone::Good)
            }
            (None, 0) if waited < settings.ack.0 => (t!("waiting").into(), Tone::Plain),
            (None, 0) => (t!("no ack").into(), Tone::Warn),
            (None, count) => {
                let asked = Text::from(format!("{count} × {}", t!("ping-req")));
                (asked.or(t!("ping-req")), Tone::Warn)
            }
        };
        let level = (waited as f32 / settings.heartbeat_interval.0 as f32).min(1.0);
        Row::Meter {
            label: format!("{} {}", t!("ping"), membership.short(target)).into(),
            level: probes.acked_by.is_none().then_some(level),
            tone,
            note: note.toned(tone),
        }
    }
}

/// Returns a node's main value: whom it suspects. While the node suspects nobody, the level rises
/// as its most silent peer nears the timeout.
pub(crate) fn main_value(run: &Run<'_>, node: NodeId) -> MainValue {
    let view = View::of(run, node);
    if let Some(nodes) = view.named(&|peer| view.suspects(peer)) {
        return MainValue::new(
            view.tag().or(format!("{}?", nodes.replace(' ', ""))),
            Hue::ORANGE,
            1.0,
        );
    }
    if view.peers.is_empty() {
        return MainValue::new(Text::from(t!("heartbeats")).or("✓"), Hue::GREEN, 0.0);
    }
    let level = match &view.node.algorithm {
        Algorithm::Heartbeats(beats) => view
            .peers
            .iter()
            .filter_map(|peer| view.level(beats, *peer))
            .fold(0.0, f32::max),
        Algorithm::Probes(probes) => MainValue::of_row(view.probe(probes)).level,
    };
    MainValue::new(Text::from(t!("trusts all")).or("✓"), Hue::GREEN, level)
}
