//! The accounts of failure detection, which explain a whole run in a few captioned steps.
//!
//! This file has two accounts. In the first, a central monitor watches a single peer that crashes
//! or becomes slow. In the second, a partition makes live nodes suspect each other. The modules
//! `crash_and_delay` and `twins` compare a crash with a delay.
//!
//! Visitors can edit a scenario, so each function checks that the run supports its sentence, and
//! returns `None` otherwise.

mod crash_and_delay;

use crate::kinds;
use crate::spec::{ACCURACY, Mode, settings, suspicions};
use quorumscope_engine::analysis::space_time::MessageArrow;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};

pub(super) const PEER: NodeId = NodeId(1);

pub(crate) const ACCOUNTS: &[WrittenAccount] = &[
    WrittenAccount::new(&["heartbeats-stop", "heartbeats-late"], &[one_peer])
        .given(has_heartbeats)
        .after(SILENCE)
        .concluding(),
    WrittenAccount::new(&["each-buries-the-other"], &[partition, healed])
        .given(has_heartbeats)
        .after(TWO_SIDES),
    super::twins::CRASH_OR_DELAY,
    crash_and_delay::SAME_SILENCE,
];

/// The speed at which heartbeats are watched, in simulated milliseconds per second.
const BEATS: u32 = 80;

const SILENCE: &[WrittenStep] = &[
    WrittenStep::showing(Trigger::Send(kinds::BEAT.name), |StepContext { world, at, .. }| {
        of_peer(
            world,
            at,
            text!("{Node} sends {who} a heartbeat every {beat}."),
        )
    })
    .passage(BEATS),
    WrittenStep::showing(
        Trigger::Action(names::CRASH),
        |StepContext { world, at, .. }| {
            let stays_down = only_fault(world, &[names::CRASH])?.until.is_none();
            let accuracy = FaultAssumptions::of(world).guarantee(ACCURACY);
            let template = if stays_down && accuracy.is_guaranteed() {
                text!(
                    "{Node} crashes and stays down. No heartbeat can be late here, so silence proves the crash: a fail-stop failure."
                )
            } else {
                text!("{Node} crashes. It cannot say so: its heartbeats just stop.")
            };
            of_peer(world, at, template)
        },
    )
    .optional(),
    WrittenStep::showing(
        Trigger::Action(names::SLOW),
        |StepContext { world, at, .. }| {
            of_peer(
                world,
                at,
                text!("The network begins to hold up the heartbeats."),
            )
        },
    )
    .optional(),
    WrittenStep::showing(Trigger::Start, |StepContext { world, .. }| {
        let template = text!("{Who} waits for the next heartbeat, and its timeout runs.");
        of_peer(world, silence(world)?, template)
    })
    .passage(BEATS),
    WrittenStep::showing(Trigger::Start, |StepContext { world, .. }| {
        let first = *suspicions(world).first()?;
        let template = text!("The timeout expires, and {who} suspects {node}.");
        // After a crash, the suspicion is the account's conclusion, so only a delay needs this
        // step.
        only_fault(world, &[names::SLOW]).and_then(|_| of_peer(world, first.at, template))
    })
    .passage(BEATS),
];

const TWO_SIDES: &[WrittenStep] = &[
    WrittenStep::showing(
        Trigger::Send(kinds::BEAT.name),
        |StepContext { at, .. }| {
            Some(AccountStep::new(
                at,
                t!("Heartbeats tell each node that the others are alive."),
            ))
        },
    )
    .optional(),
    WrittenStep::at(Trigger::Action(names::PARTITION), |_| {
        let sentence = t!(
            "A partition cuts the network in two. No message crosses it, though every node runs."
        );
        Some(sentence.into())
    })
    .optional(),
    WrittenStep::showing(Trigger::Start, |StepContext { world, .. }| {
        let sentence =
            t!("Each node hears only its own side, and its timeouts for the other run out.");
        let is_lasting = world.scenario().script.first()?.until.is_none_or(|until| {
            suspicions(world)
                .iter()
                .all(|suspicion| suspicion.at <= until)
        });
        Some(AccountStep::new(
            silence(world).filter(|_| is_lasting)?,
            sentence,
        ))
    })
    .passage(BEATS),
    WrittenStep::at(Trigger::Action(names::HEAL), |_| {
        Some(t!("The partition heals. No node knows that until a heartbeat crosses.").into())
    })
    .optional(),
];

/// Builds a step about the central monitor, `{who}`, and its only peer, `{node}`.
fn of_peer(world: &dyn World, at: Time, template: &str) -> Option<AccountStep> {
    let config = settings(&world.scenario().settings);
    let fields = Fields::new(&world.scenario().membership)
        .node("who", config.central_monitor()?)
        .node("node", PEER)
        .text("beat", duration(config.heartbeat_interval));
    Some(AccountStep::naming(at, say(template, &fields)))
}

/// Returns when the silence begins: the time by which every message from before the fault has
/// arrived. Returns `None` unless the first suspicion comes later.
fn silence(world: &dyn World) -> Option<Time> {
    let scenario = world.scenario();
    let at = scenario.script.first()?.at + scenario.max_delay()?;
    (at < suspicions(world).first()?.at).then_some(at)
}

/// Returns whether the detector uses heartbeats. These accounts do not fit SWIM, which has none,
/// and whose timeouts need not end in a suspicion.
pub(super) fn has_heartbeats(world: &dyn World) -> bool {
    settings(&world.scenario().settings).mode != Mode::Swim
}

/// Returns the script's only action, if it has one of these names.
pub(super) fn only_fault<'a>(world: &'a dyn World, names: &[&str]) -> Option<&'a FaultInjection> {
    match &world.scenario().script[..] {
        [action] if names.contains(&action.fault.name) => Some(action),
        _ => None,
    }
}

/// Returns the closing step for a central monitor whose only peer crashes or is slow. The step says
/// whether the peer was suspected, and whether rightly.
fn one_peer(world: &dyn World) -> Option<AccountStep> {
    let fault = only_fault(world, &[names::CRASH, names::SLOW])?;
    let scenario = world.scenario();
    let central = settings(&scenario.settings).central_monitor();
    let is_slow = fault.fault.name == names::SLOW;
    let target = fault.args.node(if is_slow { "from" } else { "node" });
    let monitor = central.filter(|_| world.nodes() == 2 && target == Some(PEER))?;
    let fields = Fields::new(&scenario.membership)
        .node("who", monitor)
        .node("node", PEER);
    // No suspicion arose. The sentence fits only if a heartbeat was really delayed.
    let Some(first_suspicion) = suspicions(world).first().copied() else {
        let template =
            text!("{Who} waits long enough for the late heartbeats, and never suspects {node}.");
        let mut arrows = world.event_log().events.iter().filter_map(MessageArrow::of);
        let is_late = |arrow: MessageArrow| {
            let sent = arrow.transit.sent;
            sent >= fault.at && fault.until.is_none_or(|until| sent < until)
        };
        return (is_slow && arrows.any(is_late))
            .then(|| AccountStep::naming(world.now(), say(template, &fields)));
    };
    // The peer was alive when the suspicion began.
    let Some(crash) = first_suspicion.down else {
        let template = text!("{Who} hears nothing, and suspects {node}: wrongly, for it is alive.");
        // With a slow peer, only the rest of the run shows that the suspicion was wrong, so the
        // step comes at the end. If a crash follows the suspicion instead, the step cannot wait.
        let at = if is_slow {
            world.now()
        } else {
            first_suspicion.at
        };
        return Some(AccountStep::naming(at, say(template, &fields)));
    };
    let fields = fields.text("time", duration(first_suspicion.at.since(crash)));
    let template =
        text!("{Who} hears nothing, and suspects {node}: rightly, {time} after the crash.");
    Some(AccountStep::naming(
        first_suspicion.at,
        say(template, &fields),
    ))
}

/// Returns the closing step for a partition of all nodes into two sides, if the partition explains
/// every suspicion.
fn partition(world: &dyn World) -> Option<AccountStep> {
    let fault = only_fault(world, &[names::PARTITION])?;
    let [one_side, other_side] = fault.args.groups("groups") else {
        return None;
    };
    let all_suspicions = suspicions(world);
    let is_explained = all_suspicions.iter().all(|suspicion| {
        suspicion.at >= fault.at
            && one_side.contains(&suspicion.by) != one_side.contains(&suspicion.node)
    });
    if !is_explained || one_side.len() + other_side.len() != world.nodes() {
        return None;
    }
    let Some(last_suspicion) = all_suspicions.last() else {
        let sentence = t!("The network heals before a timeout expires, so nobody is suspected.");
        let healed = fault.until.filter(|until| *until <= world.now())?;
        return Some(AccountStep::new(healed, sentence));
    };
    // Every node suspects every node of the other side, and all the suspicions are in force at the
    // same time.
    let is_mutual = all_suspicions.len() == 2 * one_side.len() * other_side.len()
        && (all_suspicions.iter()).all(|suspicion| {
            suspicion
                .until
                .is_none_or(|until| until > last_suspicion.at)
        });
    // A suspicion counts as brief if it lasts no longer than the first suspicion took to arise.
    let first_detection_time = all_suspicions.first()?.at.since(fault.at);
    let is_brief = all_suspicions.iter().all(|suspicion| {
        (suspicion.until).is_some_and(|until| until.since(suspicion.at) <= first_detection_time)
    });
    let fields = Fields::new(&world.scenario().membership)
        .nodes("who", one_side)
        .nodes("others", other_side);
    let template = if is_mutual {
        text!(
            "All nodes are alive, but {who} {who:suspects|suspect} {others}, and the other way round."
        )
    } else {
        text!(
            "The partition is brief: some timeouts expire, and live nodes are suspected for a moment."
        )
    };
    (is_mutual || is_brief).then(|| AccountStep::naming(last_suspicion.at, say(template, &fields)))
}

/// Returns the closing step for a partition that causes suspicions and is then healed, if all the
/// suspicions are withdrawn.
fn healed(world: &dyn World) -> Option<AccountStep> {
    let [cut, heal] = &world.scenario().script[..] else {
        return None;
    };
    if cut.fault.name != names::PARTITION || heal.fault.name != names::HEAL {
        return None;
    }
    let mut last_withdrawal = None;
    for suspicion in suspicions(world) {
        let is_explained = (cut.at..=heal.at).contains(&suspicion.at);
        // Give up unless the suspicion began during the partition and ended after the healing.
        let withdrawal = (suspicion.until).filter(|until| is_explained && *until >= heal.at)?;
        last_withdrawal = last_withdrawal.max(Some(withdrawal));
    }
    let sentence = t!(
        "The partition has healed, and heartbeats cross again. Every suspicion was wrong, and is now withdrawn."
    );
    let mut step = AccountStep::new(last_withdrawal?, sentence);
    step.is_recovery = true;
    Some(step)
}
