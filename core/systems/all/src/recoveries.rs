//! The experiments that end a fault, which the page offers for every system: restarting a crashed
//! node, and healing the network.

use quorumscope_engine::base::sorted::insertion_sort_by_key;
use quorumscope_engine::declarations::experiment::Experiment;
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text;
use quorumscope_engine::world::World;
use serde_json::json;

/// The experiments that end a fault. Each is offered if the script ends with its kind of fault.
/// Once the visitor has added a fault or a repair, it is offered for as long as such a fault lasts.
pub const RECOVERIES: &[Experiment] = &[
    Experiment::inject(text!("Restart the crashed node"), |scenario| {
        let last = scenario.script.last()?;
        let is_due = last.fault.name == names::CRASH
            || has_visitors_action(scenario)
                && !is_healable(last, scenario)
                && leaves_node_down(scenario);
        is_due.then(|| json!({ "do": "restart", "node": "crashed" }))
    })
    .when(faults_have_begun)
    .promises("down == before.down - 1"),
    Experiment::inject(text!("Heal the network"), |scenario| {
        let is_due = is_healable(scenario.script.last()?, scenario)
            || has_visitors_action(scenario) && leaves_links_cut(scenario);
        is_due.then(|| json!({ "do": "heal" }))
    })
    .when(faults_have_begun)
    .promises("blocked_links == 0"),
];

fn has_visitors_action(scenario: &Scenario) -> bool {
    scenario.script.iter().any(|action| action.must_act)
}

/// Returns whether an action cuts links for the rest of the run, and the system can go on after
/// their repair.
fn is_healable(action: &FaultInjection, scenario: &Scenario) -> bool {
    // No repair resumes an exchange whose message was lost.
    let ends_exchange = scenario.spec.uses.one_exchange && !action.args.names("kinds").is_empty();
    let cuts_links = matches!(
        action.fault.name,
        names::PARTITION | names::ISOLATE | names::CUT
    );
    let outlasts_run = action.until.is_none_or(|end| end > scenario.until);
    cuts_links && outlasts_run && !ends_exchange
}

fn leaves_links_cut(scenario: &Scenario) -> bool {
    let script = &scenario.script;
    let heals = script
        .iter()
        .filter(|action| action.fault.name == names::HEAL);
    let healed_at = heals.map(FaultInjection::written_at).max();
    script.iter().any(|action| {
        is_healable(action, scenario)
            && !action.is_postponed()
            && Some(action.written_at()) > healed_at
    })
}

/// Returns whether the script has a crash that no restart ends.
fn leaves_node_down(scenario: &Scenario) -> bool {
    let mut script = Vec::from_iter(
        scenario
            .script
            .iter()
            .filter(|action| !action.is_postponed()),
    );
    insertion_sort_by_key(&mut script, |action| action.written_at());
    // `None` stands for a node that the script names by a word, such as "leader".
    let mut down: Vec<Option<NodeId>> = Vec::new();
    for action in script {
        let node = action.unbound().args.fixed_node("node");
        let same_node = down
            .iter()
            .position(|other| node.is_some() && *other == node);
        match action.fault.name {
            names::CRASH if same_node.is_none() => down.push(node),
            names::RESTART => {
                // If the crash or the restart names its node by a word, assume that the restart
                // ends the latest such crash.
                let is_possible = |other: &Option<NodeId>| node.is_none() || other.is_none();
                if let Some(index) = same_node.or(down.iter().rposition(is_possible)) {
                    down.remove(index);
                }
            }
            _ => {}
        }
    }
    !down.is_empty()
}

/// Returns whether the script's last action and all of the visitor's faults have begun.
fn faults_have_begun(world: &dyn World) -> bool {
    let script = &world.scenario().script;
    let faults = script
        .iter()
        .filter(|action| action.is_failure() && action.must_act);
    faults
        .chain(script.last())
        .all(|action| action.at <= world.now())
}
