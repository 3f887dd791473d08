//! The rows: each failure model as script actions that fit the run.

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

/// The shares of a node's messages that are corrupted, in thousandths, until one is hit.
const CORRUPTED: [u64; 3] = [300, 600, 1000];
/// How many Byzantine behaviours are tried, until one deviates.
const MAX_LIES: usize = 4;

/// A row of the table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Class {
    /// Nothing fails.
    None,
    /// The node crashes for good.
    FailStop,
    /// It sends nothing.
    FailSilent,
    /// It is cut off from all others.
    Partition,
    /// It crashes, and restarts later with its disk.
    FailRestart,
    /// Its messages are late.
    Timing,
    /// Its router's queue overflows.
    RouterQueue,
    /// Its receive buffer overflows.
    ReceiveBuffer,
    /// Some of its messages fail their checksum.
    Corruption,
    /// It lies.
    Byzantine,
}

/// What fails. Properties excuse a faulty node, but nobody for a fault of the network.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Group {
    /// The node departs from its program.
    Node,
    /// The node is correct, and its messages are lost or late.
    Network,
}

impl Group {
    /// Its heading.
    #[must_use]
    pub fn title(self) -> &'static str {
        match self {
            Self::Node => t!("The node fails"),
            Self::Network => t!("Its network fails"),
        }
    }
}

impl Class {
    /// All rows, in the order of files.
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

    /// Its name in files.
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

    /// What fails, if anything does.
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

    /// Its name in textbooks.
    #[must_use]
    pub fn title(self) -> &'static str {
        t(self.model().map_or(text!("No failure"), |it| it.title))
    }

    /// What it is, and how other nodes can tell it from the others; empty without a failure.
    #[must_use]
    pub fn definition(self) -> String {
        let both = |failure: &classes::Failure| {
            format!("{} {}", t(failure.description), t(failure.detection))
        };
        self.model().map(both).unwrap_or_default()
    }

    /// Its faults, the mildest first, each with its size in a few words.
    fn faults(self, base: &Scenario, plan: &Plan) -> Vec<(String, Vec<Value>)> {
        let node = plan.node.0;
        let long = duration(plan.long);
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
                only(t!("down for {long}", long), vec![entry(NodeFault::Crash), restart])
            }
            Self::Timing => {
                let slow = entry(NodeFault::SlowDown(plan.long));
                only(t!("{long} late", long), vec![slow])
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

    /// The scenario of each of its faults that the node can have.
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
        let most = if self == Self::Byzantine {
            MAX_LIES
        } else {
            usize::MAX
        };
        scenarios.take(most).collect()
    }

    /// The first of its runs in which the fault acts, or else the last. The error is the cell that
    /// says why there is none.
    pub(super) async fn run(
        self,
        base: &Scenario,
        plan: &Plan,
    ) -> Result<(String, FinishedRun), Cell> {
        let mut last = None;
        for (fault, scenario) in self.scenarios(base, plan) {
            let run = FinishedRun::of(&scenario, Some(plan)).await;
            let run = run.ok_or_else(Cell::too_long)?;
            if self.acts(&*run.world) {
                return Ok((fault, run));
            }
            last = Some((fault, run));
        }
        last.ok_or_else(|| match self {
            Self::Byzantine if lies(base).is_empty() => without_lies(base),
            _ => Cell::impossible(t!(
                "{Node} cannot fail this way.",
                node = base.membership.name(plan.node)
            )),
        })
    }

    /// Whether a run shows this class: a queue has overflowed, or a traitor has deviated.
    pub(super) fn acts(self, world: &dyn World) -> bool {
        let lost = |reason: DropReason| world.stats().dropped[reason as usize] > 0;
        match self {
            Self::RouterQueue => lost(DropReason::RouterQueueOverflow),
            Self::ReceiveBuffer => lost(DropReason::ReceiveBufferOverflow),
            Self::Corruption => lost(DropReason::Corruption),
            _ => {
                let first = world
                    .scenario()
                    .script
                    .iter()
                    .position(FaultInjection::is_failure);
                first.is_none_or(|it| no_effect::warning(world, it as u32).is_none())
            }
        }
    }
}

/// Ever smaller queues, and at last a slower one. A still slower one would be a timing failure.
fn queues(base: &Scenario, node: u16, direction: &str) -> Vec<(String, Vec<Value>)> {
    let quick = Span(delay(base).0 / 2);
    let slow = delay(base).times(2);
    let halves = std::iter::successors(Some(base.servers()), |it| (*it > 1).then_some(it / 2));
    let sizes = halves.map(|halve| (halve, quick)).chain([(1, slow)]);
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

/// A system's behaviours that no other row has, the usual ones first.
pub(super) fn lies(scenario: &Scenario) -> Vec<&'static Behaviour> {
    let spec = scenario.spec;
    let usual = leading(spec).iter().filter_map(|it| spec.behaviour(it));
    let benign = [&SILENT, &WITHHOLD, &DELAY, &REPLAY, &PUPPET].map(|it| it.name);
    let mut all: Vec<&'static Behaviour> = Vec::new();
    for behaviour in usual.chain(spec.behaviours.iter().copied()) {
        if !benign.contains(&behaviour.name) && all.iter().all(|it| it.name != behaviour.name) {
            all.push(behaviour);
        }
    }
    all
}

/// The Byzantine cell of a system whose nodes cannot lie.
pub(super) fn without_lies(scenario: &Scenario) -> Cell {
    let why = t(scenario.spec.why_no_false_messages);
    Cell::impossible(match why {
        "" => t!("This system has no Byzantine behaviour that lies.").into(),
        _ => format!("{}.", capital(why)),
    })
}
