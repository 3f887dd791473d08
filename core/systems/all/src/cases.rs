//! The game "Find the traitor": deals a system's cases by number, and judges the player's answer.
//!
//! A case is a run in which the player sees only the logs of some witnesses. It is a pure function
//! of its system and its number, so a link needs no more than those. Three consecutive cases form a
//! *hand*, which is built from the templates of one level. A *round* has one hand of each level.

use crate::FrontEndFields;
use quorumscope_engine::audit::{self, Audit, Servers};
use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::declarations::case::{Dice, Draft};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use serde_json::Value;

/// The number of cases in a hand.
const HAND: u32 = 3;

/// An offset of the seeds that shuffle the hands, chosen so that the first case has a proof.
const SHUFFLE: u32 = 3;

/// A run, and the logs from which the player must judge it.
#[derive(Clone, Debug, PartialEq)]
pub struct Case {
    /// The run that really happens.
    pub scenario: Scenario,
    /// If the logs hold no proof, a run with other traitors (or none) that the logs do not rule
    /// out.
    pub lookalike: Option<Scenario>,
    /// The nodes that hand in their logs.
    pub witnesses: Servers,
}

/// Returns the system whose cases the page offers: this system if it has any, or else the first
/// listed system that does.
#[must_use]
pub fn host(system: &'static str) -> &'static str {
    let mut candidates = std::iter::once(system).chain(registry::listed_names().iter().copied());
    candidates
        .find(|name| registry::system(name).has_cases())
        .unwrap_or(system)
}

/// Returns the level of a case, counted from 0. A template can state its own level, and otherwise
/// has the level of its hand.
///
/// Links name a case by its number, so a template can change its level, but not its place.
#[must_use]
pub fn level(system: &str, number: u32) -> usize {
    draw(system, number).map_or(0, |(_, level)| level)
}

/// Returns the number of the case to play after this one. Each round goes from easy to hard.
#[must_use]
pub fn next(system: &str, number: u32) -> u32 {
    let cases_per_round = HAND * registry::system(system).cases().levels.len().max(1) as u32;
    // Cases are played in order of round, then level, then number.
    let rank = |case: u32| {
        (
            case.saturating_sub(1) / cases_per_round,
            level(system, case),
            case,
        )
    };
    let current_rank = rank(number);
    // The next case is in this round or in the following one.
    let nearby_ranks = (1..=2 * cases_per_round)
        .map(|offset| rank((current_rank.0 * cases_per_round).saturating_add(offset)));
    nearby_ranks
        .filter(|ranked| *ranked > current_rank)
        .min()
        .map_or(1, |ranked| ranked.2)
}

/// Returns the draft of a case and its level. Cases count from 1.
fn draw(system: &str, number: u32) -> Option<(Draft, usize)> {
    let levels = registry::system(system).cases().levels;
    let index = number.saturating_sub(1);
    // The hands cycle through the levels. For a system without levels, `checked_rem` gives `None`.
    let hand_level = ((index / HAND) as usize).checked_rem(levels.len())?;
    let level = levels[hand_level];
    // Shuffle the three places of this hand, with a seed that depends only on the hand.
    let places = Dice::new(u64::from(index / HAND + SHUFFLE) << 32).shuffled(0, HAND as u16);
    let place = usize::from(places[(index % HAND) as usize]);
    // The templates take turns, so that a hand repeats none.
    let round = (index / HAND) as usize / levels.len();
    let mut dice = Dice::new(number.into());
    // Place 0 never has a proof, place 2 always has one, and place 1 has one in three hands of
    // four.
    let (templates, turn) = if place == 0 || place == 1 && dice.below(4) == 0 {
        (level.unprovable, round + place)
    } else {
        (level.provable, 2 * round + place - 1)
    };
    let draft = templates[turn % templates.len()](&mut dice);
    let case_level = draft.level.unwrap_or(hand_level);
    Some((draft, case_level))
}

/// Returns the case with this number. Each hand has at least one case with a proof and one without,
/// in any order.
///
/// # Errors
/// Fails if the system has no cases, or if its auditor is not loaded.
pub fn deal(system: &str, number: u32) -> Result<Case, Problem> {
    let drawn = draw(system, number);
    let (draft, _) = drawn.ok_or_else(|| Problem::new("protocol", t!("has no cases")))?;
    let scenario = |script: &Vec<Value>| {
        let mut document = draft.setup.clone();
        document["protocol"] = system.into();
        document["settings"][audit::SETTING.name] = true.into();
        document["script"] = script.clone().into();
        Scenario::from_value(&document)
    };
    Ok(Case {
        scenario: scenario(&draft.script)?,
        lookalike: draft.lookalike.as_ref().map(scenario).transpose()?,
        witnesses: draft.witnesses.iter().copied().map(NodeId).collect(),
    })
}

/// The judgement of a player's answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ruling {
    /// The answer names exactly the nodes that the logs prove faulty, which may be none.
    Solved,
    /// The answer accuses these nodes, but the logs hold no proof against them. They may still be
    /// traitors.
    Unfounded(Servers),
    /// The logs also prove these nodes faulty.
    Overlooked(Servers),
}

/// Judges an accusation by the logs of the witnesses alone. To accuse nobody is to say "cannot tell".
#[must_use]
pub fn judge(audit: &Audit<'_>, witnesses: Servers, accused: Servers) -> Ruling {
    let culprits = audit.culprits(witnesses);
    match (accused.without(culprits), culprits.without(accused)) {
        (Servers::NONE, Servers::NONE) => Ruling::Solved,
        (Servers::NONE, overlooked) => Ruling::Overlooked(overlooked),
        (unfounded, _) => Ruling::Unfounded(unfounded),
    }
}

/// Returns the witnesses whose logs differ between two runs, in a statement or in a suspicion.
#[must_use]
pub fn differing(one: &Audit<'_>, other: &Audit<'_>, witnesses: Servers) -> Servers {
    let log = |audit: &Audit<'_>, node| {
        let receipts = audit.transcript(node).into_iter();
        let lines = receipts.map(|receipt| (receipt.statement, receipt.from, receipt.at));
        (Vec::from_iter(lines), audit.suspects(node))
    };
    let differs = |node: &NodeId| log(one, *node) != log(other, *node);
    witnesses.iter().filter(differs).collect()
}

/// Returns the servers that are Byzantine.
#[must_use]
pub fn traitors(audit: &Audit<'_>) -> Servers {
    let servers: Servers = (0..audit.scenario().servers()).map(NodeId).collect();
    servers.without(audit.correct())
}
