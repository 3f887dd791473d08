//! The edits that the side panel makes to a scenario, such as resizing the cluster or choosing
//! traitors.
//!
//! An edit takes a scenario and returns a changed copy. Each kind of setting has a submodule, and
//! [`Field`] lists the settings that the panel shows. This module also defines the run with which
//! each system opens, and [`check`], which validates an edited scenario.

mod behaviour_category;
mod choices;
mod fields;
pub mod limits;
mod loss;
mod message_signature;
mod quorum;
pub mod regions;
mod script_field;
mod size;
pub(crate) mod traitors;
pub(crate) mod transfer;

pub use behaviour_category::behaviour_menu;
pub use choices::can_run;
pub use fields::Field;
pub(crate) use fields::reconciled;
pub use loss::{is_loss, loss, with_loss};
pub(crate) use message_signature::add_message_signature;
pub(crate) use quorum::has_fixed_quorum;
pub use quorum::with_quorum;
pub use quorumscope_engine::network::latency::scale as latency;
pub use quorumscope_systems::attack::with_traitors;
pub use script_field::ScriptField;
pub(crate) use size::script_losses;
pub use size::{ScriptLoss, with_count, with_nodes};
pub use traitors::with_traitor_toggled;

use quorumscope_engine::base::problem::Problem;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::fault::FaultInjection;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::network::latency::Latency;
use quorumscope_engine::registry;
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_systems::attack::leading;
use quorumscope_systems::{self as systems, presets};

/// Returns the run that the page opens when its address has no parameters. The latency is constant,
/// so that the protocol's phases are distinct.
#[must_use]
pub fn first_run() -> Scenario {
    Scenario {
        latency: Latency::Constant(Span::from_ms(40)),
        ..Scenario::default()
    }
}

/// Returns the run with which a system opens.
#[must_use]
pub fn opening_run(spec: &'static Spec) -> Scenario {
    match registry::system(spec.name)
        .opening()
        .preset
        .and_then(presets::find)
    {
        Some(preset) => preset.scenario(),
        None if spec == systems::first() => first_run(),
        None => Scenario::of(spec),
    }
}

/// Returns whether a preset plays at the speed that its system's opening declares.
pub(crate) fn has_opening_speed(system: &str, preset: &str) -> bool {
    registry::system(system).opening().preset == Some(preset)
        || registry::system(system).means(preset, Meaning::OpeningSpeed)
}

/// Validates a scenario with the scenario parser.
///
/// # Errors
/// Returns the parser's error.
pub fn check(scenario: &Scenario) -> Result<(), Problem> {
    Scenario::from_value(&scenario.to_value()).map(|_| ())
}

/// Parses script entries that have no time yet.
///
/// # Errors
/// Returns the scenario parser's error for an invalid entry.
pub(crate) fn parse_actions(
    entries: &[serde_json::Value],
    scenario: &Scenario,
) -> Result<Vec<FaultInjection>, Problem> {
    let mut extended = scenario.clone();
    for entry in entries {
        let action = action_from_value(entry, &extended, "")?;
        extended.script.push(action);
    }
    Ok(extended.script.split_off(scenario.script.len()))
}

/// Returns the servers that are Byzantine from the start, with their behaviours.
#[must_use]
pub fn byzantine_nodes(scenario: &Scenario) -> Vec<(NodeId, &'static str)> {
    let from_start = scenario.byzantine_by(Time::ZERO);
    let from_start = from_start.filter(|node| !scenario.membership.is_client(*node));
    let behaviour = |node| {
        scenario
            .script
            .iter()
            .find_map(|action: &FaultInjection| action.corrupts(node))
    };
    from_start
        .filter_map(|node| Some((node, behaviour(node)?)))
        .collect()
}

/// Moves a script action to another time, keeping its duration.
#[must_use]
pub fn with_action_at(scenario: &Scenario, index: usize, at: Time) -> Scenario {
    let mut changed = scenario.clone();
    let at = at.min(Time(scenario.until.0.saturating_sub(1)));
    if let Some(action) = changed.script.get_mut(index) {
        action.until = action.until.map(|until| at + until.since(action.at));
        action.at = at;
    }
    changed
}

/// Returns the behaviour of the first Byzantine server, or else the system's default behaviour.
#[must_use]
pub(crate) fn current_behaviour(scenario: &Scenario) -> &'static str {
    let found = byzantine_nodes(scenario).first().map(|found| found.1);
    let default = leading(scenario.spec).first().copied();
    found.or(default).unwrap_or_default()
}

#[cfg(test)]
mod after_edit_tests;

#[cfg(test)]
pub(super) mod tests {
    use super::*;
    use quorumscope_session::session::Session;

    /// Runs the scenario, and returns it with symbolic node names such as `leader` resolved to node
    /// ids.
    pub(crate) fn bound(scenario: &Scenario) -> Scenario {
        let mut session = Session::open(scenario);
        session.precompute(&mut || true);
        session.advance(scenario.until, &mut || true);
        let bound = session.scenario();
        assert!(bound.script.iter().any(FaultInjection::is_bound));
        bound
    }

    fn plain(nodes: u16) -> Scenario {
        with_nodes(&Scenario::default(), nodes)
    }

    #[test]
    fn moved_action_keeps_its_duration_and_stays_within_the_run() {
        let entry = serde_json::json!({ "do": "silence", "node": 1, "until_ms": 30 });
        let mut scenario = plain(4);
        scenario.script = parse_actions(&[entry], &scenario).expect("a sound order");
        let moved = with_action_at(&scenario, 0, Time(500_000));
        let action = &moved.script[0];
        assert_eq!(
            (action.at, action.until),
            (Time(500_000), Some(Time(530_000)))
        );
        assert!(check(&moved).is_ok());
        let last = with_action_at(&moved, 0, scenario.until);
        assert!(last.script[0].at < scenario.until && check(&last).is_ok());
        assert_eq!(with_action_at(&scenario, 7, Time::ZERO), scenario);
    }

    #[test]
    fn invalid_action_names_its_field() {
        let scenario = Scenario::default();
        let entry = |node| serde_json::json!({ "do": "crash", "node": node });
        assert_eq!(
            parse_actions(&[entry(2), entry(3)], &scenario)
                .unwrap()
                .len(),
            2
        );
        let refused = parse_actions(&[entry(2), entry(99)], &scenario);
        assert_eq!(refused.unwrap_err().path, "node");
    }

    #[test]
    fn a_traitor_named_by_reference_is_replaced_too() {
        let entry =
            serde_json::json!({ "do": "corrupt", "node": "primary", "behaviour": "silent" });
        let mut scenario = plain(4);
        scenario.script = parse_actions(&[entry], &scenario).expect("a sound order");
        let changed = with_traitors(&bound(&scenario), 1, "two-faced");
        assert_eq!(changed, with_traitors(&plain(4), 1, "two-faced"));
    }

    #[test]
    fn toggles_give_the_same_attack_as_the_count() {
        let toggled = |nodes: &[u16]| {
            let toggle =
                |scenario: Scenario, node: &u16| with_traitor_toggled(&scenario, NodeId(*node));
            nodes.iter().fold(plain(4), toggle)
        };
        assert_eq!(toggled(&[0, 3]), with_traitors(&plain(4), 2, "two-faced"));
        assert_eq!(
            byzantine_nodes(&toggled(&[0, 2, 0])),
            [(NodeId(2), "double-vote")]
        );
        assert_eq!(toggled(&[1, 2, 1, 2]), plain(4));
    }

    #[test]
    fn byzantine_nodes_are_chosen_by_descending_id() {
        let one = with_traitors(&plain(4), 1, "silent");
        assert_eq!(byzantine_nodes(&one), [(NodeId(3), "silent")]);
        let two = with_traitors(&one, 2, "silent");
        assert_eq!(
            byzantine_nodes(&two),
            [(NodeId(2), "silent"), (NodeId(3), "silent")]
        );
        assert!(check(&two).is_ok());
        assert_eq!(byzantine_nodes(&with_traitors(&two, 0, "silent")), []);
        assert_eq!(with_traitors(&two, 0, "silent"), plain(4));
    }
}
