//! Explains the lies that a single check defeats.
//!
//! Some Byzantine behaviours fail for a simple reason. For example, every correct node ignores a
//! proposal that is made out of turn. A [`Guard`] pairs such a behaviour with the sentences that
//! explain its failure. This module lists the guards that all protocols share, and each protocol
//! may add its own.

use super::Premise;
use crate::spec::{CORRUPT_REPLY, INVALID_BLOCK, OUT_OF_TURN};
use quorumscope_engine::fault::behaviours::REPLAY;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::outcome::explainer::{Reason, fields};
use quorumscope_engine::text::template::say;
use quorumscope_engine::world::World;
use std::collections::BTreeSet;

/// A behaviour's name, and the parts of the [`Defence`](super::Defence) against it.
pub type Guard = (&'static str, &'static str, &'static str, Premise);

/// The guards that every protocol of the family has.
const COMMON: &[Guard] = &[
    (
        INVALID_BLOCK.name,
        "{Who} proposed requests that no client had signed.",
        "A correct node checks every request before it votes, so such a block falls short of the \
            quorum of {quorum}.",
        Premise::FewTraitors,
    ),
    (
        OUT_OF_TURN.name,
        "{Who} proposed out of turn.",
        "Every node computes whose turn it is, and ignores a proposal that anybody else has signed.",
        Premise::FewTraitors,
    ),
    (
        CORRUPT_REPLY.name,
        "{Who} sent false replies to clients.",
        "A client accepts a result only from {weak} nodes that agree, so at least one of them is \
            correct.",
        Premise::FewTraitors,
    ),
    (
        REPLAY.name,
        "{Who} sent messages a second time.",
        "A node counts each voter once and executes each request once, so a copy changes nothing.",
        Premise::Rules,
    ),
];

/// Explains why a lie did no harm, using the first guard whose behaviour has acted and whose
/// premise holds. The protocol's `own` guards are tried before the common ones.
#[must_use]
pub fn explain(world: &dyn World, own: &[Guard]) -> Option<Reason> {
    let sizes = world.scenario().votes();
    let begun = world.begun_actions();
    // A traitor that was also silent may have kept every lie from the others, in which case no
    // check ever met a lie.
    let is_silenced = |node: &NodeId| {
        let mut silences = (begun.iter())
            .filter(|other| other.has_acted && other.action.fault.name == names::SILENCE);
        silences.any(|silence| silence.action.args.node("node") == Some(*node))
    };
    let mut guards = own
        .iter()
        .chain(COMMON)
        .filter(|guard| guard.3.holds(world));
    // A guard applies if some traitor that was not silenced has used its behaviour.
    guards.find_map(|(name, fact, cause, _)| {
        let acted = (begun.iter())
            .filter(|begun| begun.has_acted && begun.action.args.name("behaviour") == Some(name));
        let mut traitors = BTreeSet::new();
        traitors.extend(acted.filter_map(|begun| begun.action.args.node("node")));
        traitors.retain(|node| !is_silenced(node));
        let traitors = Vec::from_iter(traitors);
        let fields = (fields(world).nodes("who", &traitors))
            .number("weak", sizes.weak())
            .number("quorum", sizes.quorum);
        (!traitors.is_empty()).then(|| {
            Reason::new(say(fact, &fields).text, say(cause, &fields).text).about_traitors(traitors)
        })
    })
}
