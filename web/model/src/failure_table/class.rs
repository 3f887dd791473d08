//! Defines the rows of the failure table, and turns each failure model into script actions that fit
//! the run.
//!
//! Some faults have no effect if they are too mild, such as a queue that never overflows. Such a
//! model has a list of faults of rising strength, and its row shows the first run in which the
//! fault acts.

use super::hearing::FinishedRun;
use super::plan::{Plan, delay, round_up};
use super::verdict::Cell;
use crate::edit::faults::NodeFault;
use quorumscope_engine::analysis::no_effect;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::behaviours::{DELAY, PUPPET, REPLAY, SILENT, WITHHOLD};
use quorumscope_engine::fault::{Behaviour, FaultInjection, classes};
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_engine::text::template::capital;
use quorumscope_engine::trace::DropReason;
use quorumscope_engine::world::World;
use quorumscope_engine::{t, text};
use quorumscope_systems::attack::leading;
use serde_json::{Value, json};

/// The shares of a node's messages to corrupt, in thousandths. They are tried in order until a
/// message is hit.
const CORRUPTED: [u64; 3] = [300, 600, 1000];
/// The most Byzantine behaviours that are tried in search of one that deviates from the protocol.
const MAX_LIES: usize = 4;

/// A row of the table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Class {
    /// Nothing fails.
    None,
    /// The node crashes for good.
    FailStop,
    /// The node sends nothing.
    FailSilent,
    /// The node is cut off from all others.
    Partition,
    /// The node crashes, and restarts later with its disk.
    FailRestart,
    /// The node's messages are late.
    Timing,
    /// The queue of the node's router overflows.
    RouterQueue,
    /// The node's receive buffer overflows.
    ReceiveBuffer,
    /// Some of the node's messages fail their checksum.
    Corruption,
    /// The node lies.
    Byzantine,
}

/// Whether the node or its network fails. The properties exempt a faulty node, but exempt no node
/// for a fault of the network.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Group {
    /// The node departs from its program.
    Node,
    /// The node is correct, and its messages are lost or late.
    Network,
}

impl Group {
    /// Returns the group's heading.
    #[must_use]
    pub fn title(self) -> &'static str {
        match self {
            Self::Node => t!("The node fails"),
            Self::Network => t!("Its network fails"),
        }
    }
}

impl Class {
    /// All rows, in the order used in exported files.
    pub const ALL: [Self; 10] = [
        Self::None,
        Self::FailStop,
        Self::FailSilent,
        Self::Partition,
        Self::FailRestart,
        Self::Timing,
        Self::RouterQueue,
        Self::ReceiveBuffer,
        Self::Corruption,
        Self::Byzantine,
    ];

    /// Returns the failure model's name in exported files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::None => "none",
            Self::FailStop => "fail-stop",
            Self::FailSilent => "fail-silent",
            Self::Partition => "partition",
            Self::FailRestart => "fail-restart",
            Self::Timing => "timing",
            Self::RouterQueue => "router-queue",
            Self::ReceiveBuffer => "receive-buffer",
            Self::Corruption => "corruption",
            Self::Byzantine => "byzantine",
        }
    }

    /// Returns what fails, or `None` for the row without a failure.
    #[must_use]
    pub const fn group(self) -> Option<Group> {
        match self {
            Self::None => None,
            Self::FailStop | Self::FailSilent | Self::FailRestart | Self::Byzantine => {
                Some(Group::Node)
            }
            _ => Some(Group::Network),
        }
    }

    const fn model(self) -> Option<&'static classes::Failure> {
        Some(match self {
            Self::None => return None,
            Self::FailStop => &classes::FAIL_STOP,
            Self::FailRestart => &classes::FAIL_RESTART,
            Self::FailSilent => &classes::FAIL_SILENT,
            Self::RouterQueue => &classes::ROUTER_QUEUE,
            Self::Corruption => &classes::CORRUPTION,
            Self::ReceiveBuffer => &classes::RECEIVE_BUFFER,
            Self::Timing => &classes::TIMING,
            Self::Partition => &classes::PARTITION,
            Self::Byzantine => &classes::BYZANTINE,
        })
    }

    /// Returns the failure model's name in textbooks.
    #[must_use]
    pub fn title(self) -> &'static str {
        t(self
            .model()
            .map_or(text!("No failure"), |model| model.title))
    }

    /// Explains the failure, and how other nodes can tell it from other failures. The text is empty
    /// for the row without a failure.
    #[must_use]
    pub fn definition(self) -> String {
        let both = |failure: &classes::Failure| {
            format!("{} {}", t(failure.description), t(failure.detection))
        };
        self.model().map(both).unwrap_or_default()
    }

    /// Returns the faults to try, the mildest first. Each fault is a few words on its strength, and
    /// its script entries.
    fn faults(self, base: &Scenario, plan: &Plan) -> Vec<(String, Vec<Value>)> {
        let node = plan.node.0;
        let long_wait = duration(plan.long);
        let entry = |fault: NodeFault| fault.entry(plan.node, base);
        let only = |fault: String, entries: Vec<Value>| vec![(fault, entries)];
        match self {
            Self::None => only(String::new(), Vec::new()),
            Self::FailStop => only(String::new(), vec![entry(NodeFault::Crash)]),
            Self::FailSilent => only(String::new(), vec![json!({ "do": "silence", "node": node })]),
            Self::Partition => only(t!("cut off alone").into(), vec![entry(NodeFault::CutOff)]),
            Self::FailRestart => {
                let at_ms = (plan.at + plan.long).ms();
                let restart = json!({ "at_ms": at_ms, "do": "restart", "node": node });
                only(t!("down for {long}", long = long_wait), vec![entry(NodeFault::Crash), restart])
            }
            Self::Timing => {
                let slow = entry(NodeFault::SlowDown(plan.long));
                only(t!("{long} late", long = long_wait), vec![slow])
            }
            Self::RouterQueue => queues(base, node, "send"),
            Self::ReceiveBuffer => queues(base, node, "receive"),
            Self::Corruption => Vec::from_iter(CORRUPTED.map(|share| {
                let entry =
                    json!({ "do": "omit", "node": node, "cause": "corruption", "per_mille": share });
                (t!("{share} %, by chance", share = share / 10), vec![entry])
            })),
            Self::Byzantine => Vec::from_iter(lies(base).into_iter().map(|lie| {
                let entry = json!({ "do": "corrupt", "node": node, "behaviour": lie.name });
                (t(lie.title).into(), vec![entry])
            })),
        }
    }

    /// Returns a scenario for each of the model's faults that the node can have, with the fault's
    /// description.
    pub(super) fn scenarios(self, base: &Scenario, plan: &Plan) -> Vec<(String, Scenario)> {
        let faults = self.faults(base, plan).into_iter();
        let scenarios = faults.filter_map(|(fault, entries)| {
            let mut scenario = base.clone();
            for mut entry in entries {
                if entry.get("at_ms").is_none() {
                    entry["at_ms"] = plan.at.ms().into();
                }
                scenario
                    .script
                    .push(action_from_value(&entry, base, "").ok()?);
            }
            Some((fault, scenario))
        });
        let max_count = if self == Self::Byzantine {
            MAX_LIES
        } else {
            usize::MAX
        };
        scenarios.take(max_count).collect()
    }

    /// Returns the first run in which the fault acts, or else the last run. If there is no run, the
    /// error is a cell that says why.
    pub(super) async fn run(
        self,
        base: &Scenario,
        plan: &Plan,
    ) -> Result<(String, FinishedRun), Cell> {
        let mut last_run = None;
        for (fault, scenario) in self.scenarios(base, plan) {
            let run = FinishedRun::of(&scenario, Some(plan)).await;
            let run = run.ok_or_else(Cell::too_long)?;
            if self.acts(&*run.world) {
                return Ok((fault, run));
            }
            last_run = Some((fault, run));
        }
        last_run.ok_or_else(|| match self {
            Self::Byzantine if lies(base).is_empty() => without_lies(base),
            _ => Cell::impossible(t!(
                "{Node} cannot fail this way.",
                node = base.membership.name(plan.node)
            )),
        })
    }

    /// Returns whether the failure took effect in a run, for example because a queue overflowed or
    /// a traitor deviated.
    pub(super) fn acts(self, world: &dyn World) -> bool {
        let lost = |reason: DropReason| world.stats().dropped[reason as usize] > 0;
        match self {
            Self::RouterQueue => lost(DropReason::RouterQueueOverflow),
            Self::ReceiveBuffer => lost(DropReason::ReceiveBufferOverflow),
            Self::Corruption => lost(DropReason::Corruption),
            _ => {
                let first_failure = world
                    .scenario()
                    .script
                    .iter()
                    .position(FaultInjection::is_failure);
                first_failure.is_none_or(|index| no_effect::warning(world, index as u32).is_none())
            }
        }
    }
}

/// Returns faults with ever smaller queues, and finally a slower queue. A still slower queue would
/// be a timing failure.
fn queues(base: &Scenario, node: u16, direction: &str) -> Vec<(String, Vec<Value>)> {
    let quick_service = Span(delay(base).0 / 2);
    let slow_service = delay(base).times(2);
    let halved_capacities = std::iter::successors(Some(base.servers()), |capacity| {
        (*capacity > 1).then_some(capacity / 2)
    });
    let sizes = halved_capacities
        .map(|halve| (halve, quick_service))
        .chain([(1, slow_service)]);
    let queue = |(capacity, service): (u16, Span)| {
        let service = round_up(service);
        let entry = json!({ "do": "omit", "node": node, "direction": direction,
            "capacity": capacity, "service_ms": service.ms() });
        let service = duration(service);
        (
            t!("holds {capacity}, {service} each", capacity, service),
            vec![entry],
        )
    };
    sizes.map(queue).collect()
}

/// Returns a system's Byzantine behaviours that no other row covers, the usual ones first.
pub(super) fn lies(scenario: &Scenario) -> Vec<&'static Behaviour> {
    let spec = scenario.spec;
    let leading_behaviours = leading(spec).iter().filter_map(|name| spec.behaviour(name));
    let excluded = [&SILENT, &WITHHOLD, &DELAY, &REPLAY, &PUPPET].map(|behaviour| behaviour.name);
    let mut lies: Vec<&'static Behaviour> = Vec::new();
    for behaviour in leading_behaviours.chain(spec.behaviours.iter().copied()) {
        if !excluded.contains(&behaviour.name)
            && lies.iter().all(|listed| listed.name != behaviour.name)
        {
            lies.push(behaviour);
        }
    }
    lies
}

/// Returns the Byzantine cell of a system whose nodes cannot lie.
pub(super) fn without_lies(scenario: &Scenario) -> Cell {
    let why = t(scenario.spec.why_no_false_messages);
    Cell::impossible(match why {
        "" => t!("This system has no Byzantine behaviour that lies.").into(),
        _ => format!("{}.", capital(why)),
    })
}
