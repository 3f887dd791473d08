//! How the stage and the reports show a general.

use crate::message::Msg;
use crate::node::{FIRST, General};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::stage::{
    Arrangement, Card, Cell, Cells, Fill, Flow, Group, Headline, HeadlineMetric, Hue, MainValue,
    MessageLabel, Observer, Row, Staging, Text,
};
use quorumscope_engine::model::protocol::{NodeId, Protocol};
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::{t, text};
use serde_json::json;

type Run<'a> = Observer<'a, General>;

pub(crate) const STAGING: Staging<General> = Staging {
    arrangement: |_| {
        let camps = [0, 1].map(|general| vec![Group::each([general], 170)]);
        Arrangement::new(Flow::Across, camps.into())
    },
    headline,
    card,
    label: |_, _, msg: &Msg| MessageLabel::new(name(msg.number)),
    state: |run, node| {
        let general = run.node(node);
        let received = general
            .expected()
            .filter(|number| general.has_received(*number));
        json!({ "received": Vec::from_iter(received), "attacks": general.attacks })
    },
    ..Staging::DEFAULT
};

/// Returns the display name of a message: "order", then "ack 1", "ack 2" and so on.
fn name(number: u16) -> Text {
    match number - 1 {
        0 => Text::from(t!("order")).or("O"),
        count => Text::from(t!("ack {count}", count)).or(format!("A{count}")),
    }
}

fn headline(run: &Run<'_>) -> Headline {
    let total = run.node(FIRST).context.settings.messages;
    let arrived_count = run.nodes.iter().map(received).sum::<usize>();
    let arrived = Text::from(t!("{some} of {all}", some = arrived_count, all = total));
    Headline {
        title: t!("Two generals").into(),
        figures: vec![
            HeadlineMetric::new(t!("arrived"), arrived.observed()),
            HeadlineMetric::new(t!("attackers"), attackers(run).len().to_string()),
        ],
        alert: None,
    }
}

fn received(general: &General) -> usize {
    let expected = general.expected();
    expected
        .filter(|number| general.has_received(*number))
        .count()
}

/// Builds a general's card, with his phase and one cell for each message that is meant for him.
fn card(run: &Run<'_>, node: NodeId) -> Card {
    let general = run.node(node);
    let cell = |number: u16| {
        let (fill, description) = if general.has_received(number) {
            (Fill::Solid, t!("message {number}, received", number))
        } else {
            (Fill::Empty, t!("message {number}, awaited", number))
        };
        Cell {
            key: Some(number.into()),
            ..Cell::new(name(number), Hue::SKY, fill, description)
        }
    };
    let cells = Cells {
        cells: general.expected().map(cell).collect(),
        ..Cells::default()
    };
    Card {
        rows: vec![Row::value(t(general.sketch().phase)), Row::Cells(cells)],
        ..Card::of(run.membership(), node)
    }
}

/// Returns the general's phase, with a level that rises as his messages arrive.
pub(crate) fn main_value(run: &Run<'_>, node: NodeId) -> Option<MainValue> {
    let general = run.node(node);
    let level = match general.expected().count() {
        0 => 1.0,
        expected => received(general) as f32 / expected as f32,
    };
    let text = Text::from(t(general.sketch().phase));
    Some(MainValue::new(text, Hue::SKY, level))
}

fn attackers(run: &Run<'_>) -> Vec<NodeId> {
    let attacking = run
        .nodes
        .iter()
        .filter(|general| general.attacks == Some(true));
    attacking.map(|general| general.context.id()).collect()
}

/// Returns the closing sentence, which says who attacks.
pub(crate) fn conclusion(run: &Run<'_>) -> Option<String> {
    let attacking = attackers(run);
    let dawn = Time::ZERO + run.node(FIRST).context.settings.dawn;
    let is_cut_short = dawn > run.world.scenario().until
        && run.nodes.iter().all(|general| general.attacks.is_none());
    let template = match attacking.len() {
        0 if is_cut_short => text!("The run ends before dawn, so neither general decides"),
        0 => text!("Neither general attacks"),
        1 => text!("{Who} attacks alone"),
        _ => text!("Both generals attack"),
    };
    Some(
        say(
            template,
            &Fields::new(run.membership()).nodes("who", &attacking),
        )
        .text,
    )
}
