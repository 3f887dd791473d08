//! Describes how the vote appears on the stage.
//!
//! Each process's card shows its estimate, and the reports and proposals that it has counted in its
//! tallies. A process counts only the first messages to arrive, so the cards show how processes
//! come to see different things. The headline says which values can still be decided.

pub(crate) mod conclusion;
mod rings;
mod state;

use super::charts::{BOTH, possible};
use super::{Msg, Tally, Voter};
use crate::spec::settings;
use quorumscope_engine::check::condition::NodeCondition;
use quorumscope_engine::declarations::opening::{Opening, OpeningPanel};
use quorumscope_engine::drawing::stage::{
    Arrangement, Card, Cell, Cells, Fill, Flow, Group, Headline, HeadlineMetric, Hue, MessageLabel,
    Observer, Row, Staging, Text, Tone,
};
use quorumscope_engine::model::protocol::{Message, NodeId, Voters};
use quorumscope_engine::shared::stage::followed;
use quorumscope_engine::trace::Transit;
use quorumscope_engine::{t, text};
pub(super) use rings::RINGS;

type Run<'a> = Observer<'a, Voter>;

/// The values that a tally counts, in the order of `Tally::senders`, each with the character that
/// shows it.
const VALUES: [(Option<bool>, char); 3] = [(Some(false), '0'), (Some(true), '1'), (None, '?')];

pub(super) const STAGING: Staging<Voter> = Staging {
    arrangement,
    headline,
    card,
    label,
    state: state::state,
    ..Staging::DEFAULT
};

pub(crate) const OPENING: Opening = Opening {
    preset: Some("four-slow-links"),
    speed: Some(8.0),
    thumbnail_ms: 54,
    panel: OpeningPanel::Chart(0),
    settings: &[
        "voters",
        settings::COIN.name,
        "latency",
        settings::STARTS.name,
    ],
};

impl Voter {
    /// Returns the last round that this process began.
    fn last_round(&self) -> u32 {
        self.estimates.len() as u32
    }

    /// Returns how many reports or proposals this process waits for, including its own.
    fn quorum(&self) -> u32 {
        u32::from(self.context.membership.total()) - self.context.settings.f
    }

    /// Returns the tally of reports or proposals in this process's latest round. While that tally
    /// is empty, returns the previous round's instead.
    fn tally(&self, proposals: bool) -> &Tally {
        let phase_key = (self.last_round(), proposals);
        let mut in_progress = self.tallies.iter();
        let in_progress = in_progress
            .find(|tally| (tally.round, tally.proposals) == phase_key && tally.total() > 0);
        in_progress.unwrap_or(&self.counted[usize::from(proposals)])
    }
}

fn arrangement(run: &Run<'_>) -> Arrangement {
    let processes = Group::each(0..run.membership().total(), 204);
    Arrangement::new(Flow::Ring, vec![vec![processes]])
}

/// Builds the headline: the round, the values that can still be decided, and how many processes
/// have decided.
fn headline(run: &Run<'_>) -> Headline {
    let coin = run.node(NodeId(0)).context.settings.coin;
    let name = if coin { "Ben-Or" } else { "FLP" };
    let proposals_needed = run.node(NodeId(0)).context.settings.f + 1;
    let rule = t!(
        "a decision takes {count:# proposal|# proposals} of one value",
        count = proposals_needed
    );
    let title = Text::from(format!("{name} · {rule}"));
    let latest = run.nodes.iter().map(Voter::last_round).max().unwrap_or(0);
    let values = match valence(run, latest, coin) {
        BOTH => Text::from(t!("0 or 1")).toned(Tone::Warn),
        value => t!("only {value}", value).into(),
    };
    let is_followed = followed(run.world);
    let voters = || {
        run.nodes
            .iter()
            .filter(|node| is_followed(node.context.id()))
    };
    let round = voters().map(Voter::last_round).max().unwrap_or(0);
    let decided = voters().filter(|voter| voter.decided.is_some());
    let decided_count = decided.count();
    let voter_count = voters().count();
    let tone = if decided_count == voter_count {
        Tone::Good
    } else {
        Tone::Plain
    };
    let decided = Text::from(t!(
        "{some} of {all}",
        some = decided_count,
        all = voter_count
    ))
    .toned(tone);
    Headline {
        title,
        figures: vec![
            HeadlineMetric::new(t!("round"), round.to_string()),
            HeadlineMetric::new(t!("may decide"), values.observed()),
            HeadlineMetric::new(t!("decided"), decided),
        ],
        alert: stall(run),
    }
}

/// Returns the only value that can still be decided, or [`BOTH`].
///
/// The answer is based on the estimates with which the last two rounds began. A process that has
/// not begun a round may begin it with either value, so both extremes are tried.
fn valence(run: &Run<'_>, round: u32, coin: bool) -> u8 {
    if let Some(value) = run.nodes.iter().find_map(|voter| voter.decided) {
        return value.into();
    }
    // Here `round` is an index into `estimates`, and so counts from 0.
    for round in round.saturating_sub(2)..round {
        let [low, high] = [false, true].map(|unknown| {
            let estimate = |voter: &Voter| *voter.estimates.get(round as usize).unwrap_or(&unknown);
            let estimates: Vec<u8> = run
                .nodes
                .iter()
                .map(|voter| estimate(voter).into())
                .collect();
            possible(&estimates, coin)
        });
        if low == high && low != Some(BOTH) {
            return low.unwrap_or(BOTH);
        }
    }
    BOTH
}

/// Returns an alert if the vote is stuck: a process is undecided, and no message is in flight. The
/// protocol never retransmits, so waiting cannot help.
fn stall(run: &Run<'_>) -> Option<Text> {
    let mut up = 0;
    let mut waiting = 0;
    for (node, voter) in (0..).map(NodeId).zip(run.nodes) {
        let lost_state = voter.round == u32::MAX && voter.decided.is_none();
        if !NodeCondition::of(run.world, node).takes_part() || lost_state {
            continue;
        }
        // This process has finished its round and is about to begin the next, so the vote is not
        // stuck.
        if voter.round == voter.counted[1].round {
            return None;
        }
        up += 1;
        waiting += u32::from(voter.decided.is_none());
    }
    if waiting == 0 || run.world.in_flight_count() > 0 {
        return None;
    }
    let total = run.nodes.len();
    let needed = run.node(NodeId(0)).quorum();
    Some(if up < needed {
        Text::from(t!(
            "Only {up} of {all} processes can vote, but a quorum needs {needed}",
            up,
            all = total,
            needed
        ))
        .or(t!("Stalled: no quorum"))
    } else {
        Text::from(t!(
            "{waiting:One process waits|# processes wait} for lost messages",
            waiting
        ))
        .or(t!("Stalled: messages lost"))
    })
}

fn card(run: &Run<'_>, node: NodeId) -> Card {
    let voter = run.node(node);
    let mut card = run.card(node);
    let round = voter.last_round();
    card.tag = match (round, voter.round) {
        (0, 0) => Text::default(),
        (0, _) => Text::from(t!("not participating")).or(t!("out")),
        _ => t!("round {round}", round).into(),
    };
    card.rows = vec![
        value_row(voter),
        tally_row(voter, false),
        tally_row(voter, true),
    ];
    card
}

/// Says where the estimate of an undecided process came from.
fn origin(voter: &Voter) -> &'static str {
    let last_proposals = &voter.counted[1];
    let is_proposed = |value: bool| last_proposals.senders[usize::from(value)].count() > 0;
    match () {
        () if last_proposals.round == 0 => t!("initial value"),
        () if is_proposed(voter.estimate) => t!("from a proposal"),
        // A removed rule has let the process ignore a proposal.
        () if is_proposed(!voter.estimate) => "",
        () if voter.context.settings.coin => t!("from a coin toss"),
        () => t!("by default"),
    }
}

/// Builds a row with a cell for each report or proposal that a process needs, its own first. Cells
/// left from the previous round are drawn as tentative.
fn tally_row(voter: &Voter, proposes: bool) -> Row {
    let tally = voter.tally(proposes);
    let needed = voter.quorum();
    let me = voter.context.id();
    let round = tally.round;
    let mut cells = Vec::new();
    let is_from_earlier_round = round < voter.last_round();
    let fill = if is_from_earlier_round {
        Fill::Tentative
    } else {
        Fill::Solid
    };
    for (senders, (value, letter)) in tally.senders.iter().zip(VALUES) {
        let text = &*letter.to_string();
        let msg = Msg {
            round,
            proposes,
            value,
        };
        for sender in senders.iter() {
            let description = t!(
                "{text} from {sender}",
                text,
                sender = voter.context.membership.name(sender)
            );
            let cell = Cell {
                key: Some(sender.0.into()),
                ..Cell::new(
                    text,
                    crate::SPEC.kind_hue(msg.kind() as u8),
                    fill,
                    description,
                )
            };
            cells.insert(if sender == me { 0 } else { cells.len() }, cell);
        }
    }
    let held = tally.total();
    let all = needed;
    let missing = Cell::new(" ", Hue::SLATE, Fill::Empty, t!("nothing").into());
    cells.resize(cells.len().max(needed as usize), missing);
    let majority =
        |senders: &Voters| 2 * senders.count() > u32::from(voter.context.membership.total());
    let is_undecided = proposes && voter.decided.is_none();
    let proposals_needed = voter.context.settings.f + 1;
    let note = match () {
        () if round == 0 => Text::default(),
        () if is_from_earlier_round && is_undecided => t!("no decision").into(),
        () if is_from_earlier_round => t!("last round").into(),
        () if is_undecided => t!("needs {count} equal", count = proposals_needed).into(),
        () if held < all || proposes => t!("{some} of {all}", some = held, all).into(),
        () if tally.senders.iter().any(majority) => t!("majority").into(),
        () => Text::from(t!("no majority")).or(t(text!("card" | "split"))),
    };
    Row::Cells(Cells {
        label: if proposes {
            t!("proposals")
        } else {
            t!("reports")
        }
        .into(),
        cells,
        note,
        ..Cells::default()
    })
}

/// Labels a message. The label is faint if the recipient has already finished the message's phase.
fn label(run: &Run<'_>, transit: &Transit, msg: &Msg) -> MessageLabel {
    let recipient = run.node(transit.to);
    let value = msg.value.map_or("?", |value| if value { "1" } else { "0" });
    let kind = run.world.default_label(transit).text;
    if (msg.round, msg.proposes) < (recipient.round, recipient.proposed) {
        let text = Text::from(t!("{value}: too late", value)).or(t!("late"));
        return MessageLabel::faint(text);
    }
    MessageLabel::new(match msg.value {
        Some(_) => kind.or(value),
        None => Text::from(format!("? = {}", t!("no majority"))).or(value),
    })
}

/// Returns a process's decision, or else its estimate.
fn state_text(voter: &Voter) -> Text {
    let Some(value) = voter.decided else {
        let estimate = u8::from(voter.estimate);
        return Text::from(t!("estimate {estimate}", estimate)).or(estimate.to_string());
    };
    let decided = if value {
        t!("decided 1")
    } else {
        t!("decided 0")
    };
    Text::from(decided).or(format!("✓ {}", u8::from(value)))
}

fn value_row(voter: &Voter) -> Row {
    if voter.decided.is_some() {
        Row::value(state_text(voter).toned(Tone::Good))
    } else {
        Row::Value(state_text(voter), origin(voter).into())
    }
}
