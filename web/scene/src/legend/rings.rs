//! Builds the legend entries for the rings of votes around a node.
//!
//! Rings mean different things in different systems. A slot may hold a matching vote, the value of
//! a message in a phase, or an input of a decision. This module looks at the rings of the present
//! run, and picks the samples that explain that kind.

use super::{Entry, entry};
use crate::Scene;
use crate::node::SmallNode;
use crate::node::voter::Voter;
use quorumscope_engine::drawing::stage::InputSource::{Counted, Provisional};
use quorumscope_engine::drawing::stage::{Hue, InputSource, MainValue, Ring, RingInput, Rings};
use quorumscope_engine::model::protocol::{Kind, Label};
use quorumscope_engine::{t, text};
use quorumscope_session::conflict::Look;
use quorumscope_session::present::Present;

/// The radius of a sample node with its rings.
pub(super) const RADIUS: f32 = 25.0;
/// The radius of a sample node whose ring has letters.
const LETTERED_RADIUS: f32 = 29.0;
const QUORUM: u32 = 3;

/// The samples of plain rings: the votes in each ring, the node's side in a conflict, and the
/// description.
const SAMPLES: [(&[u32], Option<Look>, &str); 6] = [
    (&[], None, text!("idle")),
    (
        &[2, 0],
        None,
        text!("each ring is a round of votes, and each matching vote fills one slot"),
    ),
    (
        &[QUORUM, 1],
        None,
        text!("a ring closes when the node has a quorum or its certificate"),
    ),
    (
        &[QUORUM, QUORUM],
        None,
        text!("the body is pale while its value is tentative, and solid once the value is final"),
    ),
    (
        &[2, 0],
        Some(Look::First),
        text!("while two values conflict, a node that holds the first has a square body"),
    ),
    (
        &[2, 0],
        Some(Look::Second),
        text!("the votes for the second value are orange and have a dot"),
    ),
];

/// How each slot of a sample was filled, whether the body is final, and what the sample means.
type InputSample = (&'static [InputSource], bool, &'static str);

/// The samples of a ring that ends a phase when it closes.
const PHASE_SAMPLES: &[InputSample] = &[
    (
        &[Counted; 2],
        false,
        text!("each ring is a phase, and each slot shows the value of one message"),
    ),
    (
        &[Counted; 3],
        false,
        text!("a closed ring ends the phase, even if its values differ and decide nothing"),
    ),
    (
        &[Provisional; 3],
        false,
        text!("a pale ring belongs to the previous round"),
    ),
    (
        &[Counted; 3],
        true,
        text!("the body is solid once the node has decided; it is square for 0 and round for 1"),
    ),
];

/// The samples of a ring that has no quorum, and holds the inputs of a decision.
const DECISION_SAMPLES: &[InputSample] = &[
    (
        &[Counted; 2],
        false,
        text!("each slot is one input of the decision, with the initial of its order"),
    ),
    (
        &[Counted, Counted, Provisional],
        false,
        text!("a pale slot holds an order that is still provisional, or that the general ignores"),
    ),
    (
        &[Counted, InputSource::Default, Counted],
        false,
        text!("a dashed slot got no order in time, and counts as the default"),
    ),
    (
        &[Counted; 3],
        true,
        text!(
            "the body has the colour of the decision, and is solid once that is final; the ring never closes"
        ),
    ),
];

/// Returns the entries for a node's rings, or none if the system has no rings.
pub(super) fn entries(present: &Present, sample: &SmallNode<'_>) -> Vec<Entry> {
    let Some(kind) = present.kinds.first().filter(|_| present.board.has_rings()) else {
        return Vec::new();
    };
    let nodes = &present.board.rings.nodes;
    let mut rounds = nodes.iter().flat_map(|rings| &rings.rounds);
    if let Some(ring) = rounds.clone().find(|ring| !ring.inputs.is_empty()) {
        return entries_of_inputs(ring, sample);
    }
    // Only a system that names its values can show two of them in conflict.
    let is_used = |look: Option<Look>| look.is_none() || present.spec.values.is_some();
    let samples = SAMPLES.into_iter().filter(|(_, look, _)| is_used(*look));
    let entries = samples.map(|(votes, look, description)| {
        let ring = Ring::new(kind, Label::default(), QUORUM);
        let rounds = votes
            .iter()
            .map(|vote_count| ring.clone().with_votes(*vote_count, *vote_count == QUORUM));
        let rings = Rings {
            rounds: rounds.collect(),
            ..Rings::default()
        };
        let mut node = sample.clone();
        if let Some(last_round_votes) = votes.last() {
            let hue = look.map_or(Hue::BLUE, Look::hue);
            node.main_value = MainValue::new("", hue, f32::from(*last_round_votes == QUORUM));
        }
        node.voter = Some(Voter {
            rings: Some(&rings),
            look,
            ..Voter::default()
        });
        let mut scene = Scene::default();
        node.draw(&mut scene);
        entry(scene, t(description))
    });
    let mut entries = Vec::from_iter(entries);
    // Votes against, doubt and square bodies mark a system that needs every vote.
    let has_votes_against = rounds.any(|ring| !ring.other_kinds.is_empty());
    if has_votes_against
        || nodes
            .iter()
            .any(|rings| rings.is_in_doubt || rings.is_square)
    {
        entries.extend(entries_of_unanimity(kind, sample));
    }
    entries
}

/// Returns the entries for a system that needs every vote.
fn entries_of_unanimity(kind: &'static Kind, sample: &SmallNode<'_>) -> [Entry; 2] {
    let broken = Ring {
        hue: Some(Hue::SKY),
        is_broken: true,
        ..Ring::new(kind, Label::default(), QUORUM).with_votes(1, false)
    };
    let aborted = Rings {
        value: MainValue::new("", Hue::RED, 1.0),
        rounds: vec![broken],
        is_square: true,
        ..Rings::default()
    };
    let waiting = Rings {
        value: MainValue::new("", Hue::SKY, 0.0),
        is_in_doubt: true,
        ..Rings::default()
    };
    [
        entry(
            picture(&aborted, sample),
            t!("one no vote breaks the ring, and a node that has aborted is square"),
        ),
        entry(
            picture(&waiting, sample),
            t!("in doubt: the node has voted yes, and must wait for the decision"),
        ),
    ]
}

/// Returns the entries for a system whose slots show their values, as those of the ring `like` do.
fn entries_of_inputs(like: &Ring, sample: &SmallNode<'_>) -> Vec<Entry> {
    let samples = if like.has_quorum {
        PHASE_SAMPLES
    } else {
        DECISION_SAMPLES
    };
    let letters = if like.has_quorum {
        ['0', '1']
    } else {
        [t!("ATTACK"), t!("RETREAT")].map(|name| name.chars().next().unwrap_or(' '))
    };
    let mut sample = sample.clone();
    sample.place.radius = LETTERED_RADIUS;
    let draw = |sample_of_inputs: &InputSample| {
        let (sources, is_final, description) = sample_of_inputs;
        let inputs = sources.iter().enumerate().map(|(slot, source)| {
            // A quorum that decides is unanimous. In every other sample, one value differs.
            if slot == 1 && !(*is_final && like.has_quorum) {
                RingInput::new(letters[1], Hue::ORANGE, *source)
            } else {
                RingInput::new(letters[0], Hue::BLUE, *source)
            }
        });
        let ring = Ring {
            needed: QUORUM,
            ..like.clone()
        };
        let rings = Rings {
            value: MainValue::new("", Hue::BLUE, f32::from(*is_final)),
            rounds: vec![ring.with_inputs(inputs)],
            is_square: true,
            ..Rings::default()
        };
        entry(picture(&rings, &sample), t(description))
    };
    samples.iter().map(draw).collect()
}

/// Draws the sample node with these rings.
fn picture(rings: &Rings, sample: &SmallNode<'_>) -> Scene {
    let mut node = sample.clone();
    node.main_value = rings.value.clone();
    let rounds = rings.rounds.iter();
    node.voter = Some(Voter {
        rings: Some(rings),
        rings_of_inputs: rounds.filter(|ring| !ring.inputs.is_empty()).count(),
        ..Voter::default()
    });
    let mut scene = Scene::default();
    node.draw(&mut scene);
    scene
}
