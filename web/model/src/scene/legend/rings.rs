//! Legend entries for the rings of votes around a node.

use super::{Entry, entry};
use crate::run::conflict::Look;
use crate::run::present::Present;
use crate::scene::Scene;
use crate::scene::node::SmallNode;
use crate::scene::node::voter::Voter;
use quorumscope_engine::model::protocol::Label;
use quorumscope_engine::model::stage::{Hue, Principal, Ring, Rings};
use quorumscope_engine::{t, text};

/// The radius of a sample node with its rings.
pub(super) const RADIUS: f32 = 25.0;
const QUORUM: u32 = 3;

/// The votes in each ring of a sample, its side in a conflict, and what it means.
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

/// Returns the entries for a node's rings, or none if the system has no rings.
pub(super) fn entries(present: &Present, sample: &SmallNode<'_>) -> Vec<Entry> {
    let Some(kind) = present.kinds.first().filter(|_| present.board.has_rings()) else {
        return Vec::new();
    };
    let entries = SAMPLES.map(|(votes, look, description)| {
        let ring = Ring::new(kind, Label::default(), QUORUM);
        let rounds = votes
            .iter()
            .map(|held| ring.with_votes(*held, *held == QUORUM));
        let rings = Rings {
            rounds: rounds.collect(),
            ..Rings::default()
        };
        let mut node = sample.clone();
        if let Some(last) = votes.last() {
            let hue = look.map_or(Hue::BLUE, Look::hue);
            node.principal = Principal::new("", hue, f32::from(*last == QUORUM));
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
    entries.into()
}
