//! Classifies Byzantine behaviours by their effect on messages.

use quorumscope_core::engine::base::time::Time;
use quorumscope_core::engine::fault::{Behaviour, Scope};
use quorumscope_core::engine::model::knob::Args;
use quorumscope_core::engine::network::{ByzantineAct, ByzantinePlan};
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::t;

/// The heading under which a behaviour is listed.
#[must_use]
pub fn behaviour_category(behaviour: &Behaviour, scenario: &Scenario) -> &'static str {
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
        None if plan == ByzantinePlan::default() => t!("Follows its own strategy"),
        _ => t!("Sends false messages"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn distinguishes_false_messages_silence_and_delays() {
        let scenario = Scenario::default();
        let of = |name| {
            behaviour_category(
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
