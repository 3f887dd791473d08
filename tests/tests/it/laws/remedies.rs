//! The laws of the sentences about what would have helped, and about what faults have cost.

use super::quorums::{can_lead, changes, count};
use super::run::{Run, State};
use super::statement::{Law, Statement, law};
use crate::outcomes::replays::without;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::FaultInjection;
use quorumscope_explain::outcome::Cause;

pub(super) const LAWS: &[Law] = &[
    law(
        &[
            "{which}, the violation",
            "no faults, the violation",
            "faults], the violation",
        ],
        |said| {
            holds_in_replay(said, |replay| {
                replay.world.properties()[said.outcome().property().unwrap()].holds()
            })
        },
    ),
    law(
        &[
            "{which}, every request",
            "no faults, every request",
            "faults], every request",
        ],
        |said| {
            holds_in_replay(said, |replay| {
                replay.is_done() && replay.answered() == replay.requests().count() as u64
            })
        },
    ),
    law(
        &[
            "{which}, {count:one request",
            "no faults, {count:one request",
            "faults], {count:one request",
        ],
        |said| holds_in_replay(said, |replay| replay.answered() == said.number("count")),
    ),
    law(
        &[
            "{which}, the run would",
            "no faults, the run would",
            "faults], the run would",
        ],
        |said| holds_in_replay(said, Run::is_done),
    ),
    law(
        &["{which}, there would have", "faults], there would have"],
        |said| {
            holds_in_replay(said, |replay| {
                let last = replay.states().last().unwrap();
                2 * count(replay, last, None).1 > replay.voters().len() as u64
            })
        },
    ),
    law(
        &[
            "{which}, no correct {leader} would have been",
            "no faults, no correct {leader} would have been",
            "faults], no correct {leader} would have been",
            "{which}, no correct {leader} would have had",
            "no faults, no correct {leader} would have had",
            "faults], no correct {leader} would have had",
        ],
        |said| holds_in_replay(said, |replay| keeps_its_leaders(replay, said.run)),
    ),
    law(
        &[
            "{which}, no request",
            "no faults, no request",
            "faults], no request",
        ],
        |said| holds_in_replay(said, |replay| replay.failed() == 0 && replay.answered() > 0),
    ),
    law(
        &[
            "{which}, only {failed",
            "no faults, only {failed",
            "faults], only {failed",
        ],
        |said| holds_in_replay(said, |replay| replay.failed() == said.number("failed")),
    ),
    law(
        &[
            "request took {time}, compared",
            "job} took {time}, compared",
        ],
        |said| {
            let slowest = |run: &Run| run.latencies().max().unwrap_or_default();
            let fits = |removed: &Vec<Cause>| {
                let replay = || Run::of(&without(said.run.scenario(), removed));
                refers_to(said, removed) && said.is_span("usual", slowest(&replay()))
            };
            said.is_span("time", slowest(said.run)) && candidates(said).iter().any(fits)
        },
    ),
];

/// Returns whether the sentence describes the outcome's replay, and that replay passes `test`.
fn holds_in_replay(said: &Statement<'_>, test: impl Fn(&Run) -> bool) -> bool {
    let removed = said.outcome().remedy();
    refers_to(said, removed) && test(&Run::of(&without(said.run.scenario(), removed)))
}

/// Returns whether the sentence speaks of a replay that lacks exactly these inputs.
fn refers_to(said: &Statement<'_>, removed: &[Cause]) -> bool {
    let scenario = said.run.scenario();
    let has_setting = (removed.iter()).any(|cause| matches!(cause, Cause::Setting(_)));
    let is_calm = || {
        let replay = without(scenario, removed);
        replay.script.iter().all(|action| !action.is_failure())
    };
    let begun = said.run.world.begun_actions();
    let is_removed = |index: usize| removed.contains(&Cause::Action(index));
    let first = begun.iter().find(|begun| is_removed(begun.index));
    if said.contains("If there had been no faults") || said.contains("in a run with no faults") {
        return !has_setting && first.is_some() && is_calm();
    }
    let Some(which) = said.field("which") else {
        let lacks_faults = said.contains("no faults");
        return has_setting
            && if lacks_faults {
                is_calm()
            } else {
                first.is_none()
            };
    };
    let Some(first) = first.filter(|_| !has_setting) else {
        return false;
    };
    let mut acted = begun.iter().filter(|begun| begun.has_acted);
    match which {
        "this fault" | "these faults" if said.outcome().causes().is_empty() => {
            acted.all(|begun| is_removed(begun.index) || !begun.action.is_failure())
        }
        "this fault" | "these faults" => {
            let mut causes = said.outcome().causes().iter();
            causes.all(|cause| matches!(cause, Cause::Setting(_)) || removed.contains(cause))
        }
        _ if which.starts_with("the fault") => which.ends_with(&format!(
            " at {}",
            duration(first.action.at.since(Time::ZERO))
        )),
        _ => {
            let missing = acted.filter(|begun| is_removed(begun.index));
            names_faults(said, &Vec::from_iter(missing.map(|begun| begun.action)))
        }
    }
}

/// Returns whether a name such as "the crash of replica 2" fits the type and the nodes of these
/// actions.
fn names_faults(said: &Statement<'_>, actions: &[&FaultInjection]) -> bool {
    const NOUNS: &[(&str, &[&str])] = &[
        ("the crash", &["crash"]),
        ("the restart", &["restart"]),
        ("the pause", &["pause"]),
        ("the silence", &["silence"]),
        ("the isolation", &["isolate"]),
        ("the slowdown", &["weaken"]),
        ("the attack", &["corrupt"]),
        ("the partition", &["partition"]),
        ("the load spike", &["surge"]),
        ("the loss", &["cut", "omit", "tamper"]),
        ("the duplication", &["duplicate", "tamper"]),
        ("the delay", &["slow", "tamper"]),
        ("the reordering", &["reorder"]),
    ];
    let which = said.text("which");
    let Some((_, types)) = NOUNS.iter().find(|(noun, _)| which.starts_with(noun)) else {
        return false;
    };
    // A crash is removed together with the restart that ends it.
    let is_named = |action: &&FaultInjection| types.contains(&action.fault.name);
    let has_type = actions.iter().any(is_named)
        && (actions.iter()).all(|action| {
            is_named(action) || !action.is_failure() || action.fault.name == "restart"
        });
    let is_struck = |node| {
        let mut all = actions.iter().copied().filter(is_named);
        all.any(|action| {
            let parameters = ["node", "peer", "from", "to"];
            (parameters.iter()).any(|name| action.args.fixed_node(name) == Some(node))
        })
    };
    let has_no_nodes =
        which.ends_with("of messages") || !which.contains(" of ") && !which.contains(" by ");
    has_type && (has_no_nodes || said.each("which", is_struck))
}

/// Returns the sets of inputs that the replay behind a cost may lack. Only a failure names them in
/// its remedy.
fn candidates(said: &Statement<'_>) -> Vec<Vec<Cause>> {
    if !said.outcome().remedy().is_empty() {
        return vec![said.outcome().remedy().to_vec()];
    }
    let script = &said.run.scenario().script;
    let all = |test: &dyn Fn(usize, &FaultInjection) -> bool| {
        let passing = (script.iter().enumerate()).filter(|(index, action)| test(*index, action));
        Vec::from_iter(passing.map(|(index, _)| Cause::Action(index)))
    };
    let mut sets = vec![
        all(&|_, action| !action.is_in_baseline()),
        all(&|_, action| action.fault.name != "request"),
    ];
    for (place, first) in script.iter().enumerate() {
        let is_repair = |action: &FaultInjection| {
            action.fault.name == "restart" && action.subjects() == first.subjects()
        };
        let is_alike = |action: &FaultInjection| action.fault.name == first.fault.name;
        sets.push(all(&|index, action| index == place || is_repair(action)));
        sets.push(all(&|_, action| is_alike(action) && action.at == first.at));
        sets.push(all(&|_, action| {
            is_alike(action) || action.fault.name == "restart"
        }));
    }
    sets
}

fn keeps_its_leaders(replay: &Run, run: &Run) -> bool {
    let has_faulty =
        |state: &State| (replay.voters().iter()).any(|node| !can_lead(replay, state, *node));
    // Faulty leaders may still be replaced, and more often in a run that gets further.
    let is_excused = replay.states().iter().any(has_faulty) && replay.answered() >= run.answered();
    replay.is_done() && (changes(replay) < changes(run) || is_excused)
}
