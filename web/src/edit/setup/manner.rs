//! What traitors do, in a few plain words: read off what a behaviour does to their messages.

use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::fault::{Behaviour, Scope};
use quorumscope_core::engine::model::knob::Args;
use quorumscope_core::engine::network::ByzantineAct;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::t;

/// The sort of harm that a behaviour does, as a group of a list.
#[must_use]
pub fn manner(behaviour: &Behaviour, scenario: &Scenario) -> &'static str {
    let args = Args::default();
    let plan = (behaviour.plan)(&Scope {
        args: &args,
        order: 0,
        cast: &scenario.cast,
        now: Time::ZERO,
        spec: scenario.spec,
    });
    match plan.rules.first().map(|rule| rule.act) {
        Some(ByzantineAct::Withhold) => t!("Stays silent"),
        Some(ByzantineAct::Delay(_) | ByzantineAct::Replay(_)) => t!("Delays or replays"),
        Some(ByzantineAct::Await) => t!("You decide"),
        None if plan.ignores.is_some() => t!("Stays silent"),
        _ => t!("Sends false messages"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lies_silence_and_delays_are_told_apart() {
        let scenario = Scenario::default();
        let of = |name| {
            manner(
                scenario.spec.behaviour(name).expect("a behaviour"),
                &scenario,
            )
        };
        for name in [
            "two-faced",
            "double-vote",
            "lying-new-view",
            "false-view-change",
        ] {
            assert_eq!(of(name), "Sends false messages", "{name}");
        }
        for name in ["silent", "withhold", "ignored-client"] {
            assert_eq!(of(name), "Stays silent", "{name}");
        }
        for name in ["delay", "slow-primary", "replay"] {
            assert_eq!(of(name), "Delays or replays", "{name}");
        }
    }
}
