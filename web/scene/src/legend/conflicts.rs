//! Builds the legend entries for conflicting values, for the lies of Byzantine nodes, and for the
//! facts of a violation.

use super::super::Scene;
use super::super::card::{CardStyle, Status, draw};
use super::super::conflict::{ValueChip, draw_unequal_sign, note};
use super::{Entry, SIZE, entry};
use crate::conflict::LookStyle;
use crate::geometry::{Point, at, rect};
use quorumscope_engine::drawing::stage::Card;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::{t, text};
use quorumscope_session::conflict::{Look, SentValue};
use quorumscope_session::present::Present;

/// Each look, with a sample value and its meaning.
const LOOKS: [(Look, &str, &str); 3] = [
    (
        Look::First,
        "A",
        text!(
            "blue and square: the first of two conflicting values, and messages, votes and nodes for it"
        ),
    ),
    (
        Look::Second,
        "B",
        text!("orange and round: the second conflicting value"),
    ),
    (
        Look::Other,
        "C",
        text!("slate: any other value, while two conflict"),
    ),
];

/// Draws the sample value of `LOOKS[index]`, with its top left corner at `(x, y)`.
fn chip(scene: &mut Scene, index: usize, (x, y): (f32, f32)) {
    let (look, name, _) = LOOKS[index];
    ValueChip::new(look, &name.into(), 28.0).draw(scene, rect(x, y, 28.0, 20.0));
}

/// Returns the entries for conflicting values, lies and the facts of a violation. Values and lies
/// appear only for a system that names its values.
#[must_use]
pub fn conflicts(present: &Present) -> Vec<Entry> {
    let mut entries = Vec::new();
    let middle = at(SIZE.0 / 2.0, SIZE.1 / 2.0);
    if present.spec.values.is_some() {
        for (index, (look, _, description)) in LOOKS.into_iter().enumerate() {
            let mut scene = Scene::default();
            chip(&mut scene, index, (12.0, middle.y - 10.0));
            let glyph = middle.offset(18.0, 0.0);
            scene.polygon(glyph, 8.0, &look.glyph(), Some(look.ink()), None);
            entries.push(entry(scene, t(description)));
        }
        entries.push(if present.board.has_rings() {
            let description = t!("a spoke shows which value a Byzantine node has sent to whom");
            entry(spoke(middle), description)
        } else {
            let description = t!("a Byzantine node's card shows which value it has sent to whom");
            entry(traitor(present), description)
        });
    }
    let mut scene = Scene::default();
    let fact = |scene: &mut Scene, name: &str, x| {
        note(
            scene,
            &name.into(),
            rect(x, middle.y - 10.0, 27.0, 20.0),
            1.0,
        );
    };
    fact(&mut scene, "A", 1.0);
    fact(&mut scene, "B", SIZE.0 - 28.0);
    draw_unequal_sign(&mut scene, middle, 11.0);
    let description = t!("two facts that contradict each other; a dashed line joins them");
    entries.push(entry(scene, description));
    let mut scene = Scene::default();
    fact(&mut scene, "C", middle.x - 14.0);
    let description = t!("a fact that violates a property; its node need not be faulty");
    entries.push(entry(scene, description));
    entries
}

/// Returns a spoke with the label of the second value.
fn spoke(middle: Point) -> Scene {
    let mut scene = Scene::default();
    let [start, end] = [-1.0, 1.0].map(|side| middle.offset(side * 36.0, side * 20.0));
    scene.line(start, end, Look::Second.ink(), 3.0);
    chip(&mut scene, 1, (middle.x - 14.0, middle.y - 10.0));
    scene
}

/// Returns the card of a Byzantine node that sends two different values to the last two servers.
fn traitor(present: &Present) -> Scene {
    let told = |index: u16| {
        let (look, name, _) = LOOKS[usize::from(index)];
        let to = (present.membership.servers() + index).saturating_sub(2);
        SentValue {
            look,
            name: name.into(),
            to: vec![NodeId(to)],
            value: index.into(),
        }
    };
    let style = CardStyle {
        status: Status {
            byzantine: true,
            sent_values: &[told(0), told(1)],
            membership: Some(present.membership),
            ..Status::default()
        },
        full_width: true,
        changed: &|_, _| 0.0,
    };
    let mut scene = Scene::default();
    let place = rect(1.0, 0.5, SIZE.0 - 2.0, SIZE.1 - 1.0);
    let card = Card::titled(present.membership.short(NodeId(0)));
    draw(&mut scene, &card, place, &style);
    scene
}
