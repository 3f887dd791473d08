//! The demo of data parallelism, which shows that a job gets faster until each block has a DataNode
//! of its own.

use crate::overview::EXPERIMENTS;
use crate::spec::metrics::{AGAIN, BACKUPS, COPIES, FINISHED};
use crate::spec::settings;
use crate::{DATANODES, NAMENODES, kinds, rules};
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::analysis::situation::obstacle;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::check::condition::FailedNodes;
use quorumscope_engine::declarations::account::{
    AccountStep, StepContext, Trigger, WrittenAccount, WrittenStep,
};
use quorumscope_engine::declarations::demo::{Demo, Slider, applies_rule};
use quorumscope_engine::declarations::metric::{Metric, Unit};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::{FaultInjection, names};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::resize::resized;
use quorumscope_engine::t;
use quorumscope_engine::world::{World, issued_requests};

pub(crate) const ALL: &[Demo] = &[Demo {
    name: "parallelism",
    sliders: &[
        Slider::new(
            "workers",
            &[1, 2, 3, 4, 5, 6, 7, 8],
            [&FINISHED, &MACHINE_TIME],
        ),
        Slider::new(
            settings::MAP_MS.name,
            &[100, 500, 1000, 2000, 3000, 4000],
            [&FINISHED, &MACHINE_TIME],
        ),
        Slider::new(
            settings::REPLICATION.name,
            &[1, 2, 3, 4],
            [&COPIES, &FINISHED],
        ),
        Slider::latency([&FINISHED, &MACHINE_TIME]),
    ],
    is_premise: |_, _| false,
    experiments: &[
        EXPERIMENTS[0]
            .after_editing(four_datanodes)
            .promises("attempts_again > before.attempts_again and all_answered"),
        EXPERIMENTS[1].after_editing(four_datanodes),
        EXPERIMENTS[2].when(EXPERIMENTS[0].ready),
    ],
    account: WrittenAccount::new(
        &["parallelism"],
        &[|world| Some(AccountStep::closing(world, &conclusion(world)?))],
    )
    .after(PASSAGES)
    .concluding(),
}];

/// The captioned steps that follow the job through its phases.
const PASSAGES: &[WrittenStep] = &[
    WrittenStep::at(Trigger::Start, |StepContext { world, .. }| {
        Some(t!(
            "Store: {blocks:the file goes into HDFS as one block|HDFS splits the file into # blocks, to share the work}.",
            blocks = blocks(world.scenario())
        ))
    })
    .passage(130),
    WrittenStep::at(
        Trigger::Rule(rules::MAP.name),
        |StepContext { world, .. }| {
            let datanodes = u64::from(world.scenario().membership.count(DATANODES));
            Some(match datanodes.min(blocks(world.scenario())) {
                1 => t!("Map: one DataNode counts words block by block, in independent tasks.").into(),
                n => t!(
                    "Map: up to {n} DataNodes count words in parallel, to save time.",
                    n
                ),
            })
        },
    )
    .passage(800),
    WrittenStep::at(Trigger::Rule(rules::REDUCE.name), |_| {
        Some(t!("Shuffle: reduce tasks fetch counts, to add them up.").into())
    })
    .passage(20),
    WrittenStep::at(Trigger::Send(kinds::PARTITION.name), |_| {
        Some(t!("Shuffle: equal words meet at one reduce task, to be summed.").into())
    })
    .passage(6),
    WrittenStep::at(Trigger::Rule(rules::SHUFFLED.name), |_| {
        Some(t!("Reduce: the partial counts are summed, to give each word's total.").into())
    })
    .passage(250),
    WrittenStep::at(Trigger::Rule(rules::FINISH.name), |_| {
        Some(t!("Result: the client reads the sums.").into())
    })
    .passage(50),
];

/// The total time for which the job occupies all DataNodes, whether they are busy or not.
const MACHINE_TIME: Metric = Metric::new("machine_ms", Unit::Ms, |world| {
    Some((FINISHED.measure)(world)? * f64::from(world.scenario().membership.count(DATANODES)))
})
.title("Machine time")
.description("");

fn blocks(scenario: &Scenario) -> u64 {
    settings(&scenario.settings, &scenario.membership)
        .blocks
        .into()
}

/// Enlarges a cluster of one DataNode to four, because a single DataNode has no other to take over
/// its tasks or to be faster. Returns `None` for any other size.
fn four_datanodes(scenario: &Scenario) -> Option<Scenario> {
    let is_single = scenario.membership.count(DATANODES) == 1;
    is_single.then(|| resized(scenario, scenario.membership.with(DATANODES, 4), &[]).0)
}

/// Returns the demo's closing caption, or `None` if no sentence fits the run.
fn conclusion(world: &dyn World) -> Option<String> {
    let scenario = world.scenario();
    let jobs = Requests::of(world);
    let faulty = FailedNodes::of(world);
    if jobs.answered < jobs.asked {
        return stall(world, &faulty).map(String::from);
    }
    let time = duration(Span(((FINISHED.measure)(world)? * 1000.0) as u64));
    if faulty.has(DATANODES) || faulty.has(NAMENODES) {
        return despite_fault(world, &faulty, &time);
    } else if scenario.script.iter().any(FaultInjection::is_failure) {
        // The job's time would include the period before the repair, so it is not reported.
        return None;
    }
    let datanodes = scenario.membership.count(DATANODES);
    let blocks = blocks(scenario);
    Some(if u64::from(datanodes) > blocks {
        t!(
            "The job takes {time}: {n} DataNodes have only {blocks:one block|# blocks} to share",
            time,
            n = datanodes,
            blocks
        )
    } else if datanodes == 1 {
        t!(
            "The job takes {time} on one DataNode, which has to count every block itself",
            time
        )
    } else {
        t!(
            "The job takes {time} on {n:one DataNode|# DataNodes}",
            time,
            n = datanodes
        )
    })
}

/// Returns the reason why a job is left unfinished, if the cause is the loss of the NameNode or of
/// every DataNode.
fn stall(world: &dyn World, faulty: &FailedNodes<'_>) -> Option<&'static str> {
    obstacle(world)?;
    if faulty.has(NAMENODES) {
        return Some(t!("Without the NameNode, the job cannot finish"));
    }
    (faulty.healthy(DATANODES) == 0).then(|| t!("Without a DataNode, the job cannot finish"))
}

/// Returns the caption that says how a job finished in spite of a fault.
fn despite_fault(world: &dyn World, faulty: &FailedNodes<'_>, time: &str) -> Option<String> {
    let backups = (BACKUPS.measure)(world)?;
    // The time is that of the last job, so only that job's events may explain it.
    let start = issued_requests(world).map(|job| job.at).max()?;
    let events = world.event_log().events.iter();
    let mut events = events.filter(|event| event.at >= start);
    let has_lost_task = events.clone().any(|event| applies_rule(event, "again"));
    // A phase that ends on a slow DataNode takes that long with or without lost tasks.
    let ends_on_straggler = ["mapped", "reduced"].iter().any(|rule| {
        let last = events.clone().rfind(|event| applies_rule(event, rule));
        last.is_some_and(|event| is_weakened(world.scenario(), faulty, event.node))
    });
    let is_straggler = events.any(|event| {
        (applies_rule(event, "mapped") || applies_rule(event, "reduced"))
            && faulty.since(event.node).is_some_and(|at| at < event.at)
    });
    let healthy = faulty.healthy(DATANODES);
    if has_lost_task && !(is_straggler && ends_on_straggler) && (AGAIN.measure)(world)? > backups {
        Some(t!("Lost tasks run again, and the job takes {time}", time))
    } else if is_straggler {
        // With speculation, a second attempt may have overtaken the slow DataNode.
        (backups < 1.0).then(|| {
            t!(
                "The job waits for its slowest DataNode, and takes {time}",
                time
            )
        })
    } else {
        (healthy > 0 && !faulty.has(NAMENODES)).then(|| {
            t!(
                "{n:One DataNode carries|# DataNodes carry} on, and the job takes {time}",
                n = healthy,
                time
            )
        })
    }
}

/// Returns whether the fault that has struck a node is a slow CPU.
fn is_weakened(scenario: &Scenario, faulty: &FailedNodes<'_>, node: NodeId) -> bool {
    scenario.script.iter().any(|action| {
        action.fault.name == names::WEAKEN
            && Some(action.at) == faulty.since(node)
            && action.subjects().contains(&node)
    })
}
