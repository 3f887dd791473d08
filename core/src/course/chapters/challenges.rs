//! Challenges: goals scored by how little a solution needs, against the theoretical minimum.

use super::{Chapter, PLAIN, Step, Task};
use crate::course::Run::Written;
use crate::course::{Means, Score, finding as find};
use crate::engine::base::time::Span;
use crate::engine::fault::FaultInjection;
use crate::engine::model::protocol::{Claim, NodeId};
use crate::engine::scenario::{Scenario, order_from_value};
use crate::engine::trace::{Event, EventKind};
use crate::text;
use serde_json::json;

/// The chapter.
pub const CHAPTER: Chapter = Chapter {
    name: "challenges",
    title: "Challenges",
    minutes: 45,
    covers: &["how much each system withstands, to the last fault"],
    story: "Break each system with as little as theory allows. Three stars are the least there is.",
    steps: &[
        Step {
            runs: &[Written(r#"{"nodes": 7}"#)],
            asks: "Seven replicas. Keep the client waiting for five seconds, with crashes alone.",
            why: "Seven tolerate two: the third crash leaves four votes where five are needed.",
            task: Task::Do {
                reached: |runs| {
                    let crashed = find::only(runs[0].scenario(), &["crash"]);
                    (crashed && find::waits(runs[0], Span::from_ms(5000)))
                        .then(|| find::last_order(runs[0]))?
                },
                solved: r#"{"nodes": 7, "script": [{"at_ms": 300, "do": "crash", "node": 0},
                    {"at_ms": 300, "do": "crash", "node": 1},
                    {"at_ms": 300, "do": "crash", "node": 2}]}"#,
                by: Means::Faults,
                score: Some(Score {
                    counts: text!("crashes"),
                    of: |scenario| find::orders(scenario, "crash"),
                    stars: [3, 4],
                }),
            },
            ..PLAIN
        },
        Step {
            runs: &[Written("{}")],
            asks: "Four replicas. Have two honest ones execute different requests, with the help of \
                   traitors.",
            why: "Two traitors of four have a vote in both stories. One has not enough.",
            task: Task::Do {
                reached: |runs| {
                    let lied = find::traitors(runs[0].scenario()) > 0;
                    lied.then(|| find::broke(runs[0], "agreement"))?
                },
                solved: r#"{"script": [
                    {"do": "corrupt", "node": 0, "behaviour": "two-faced", "camps": [[2], [3]]},
                    {"do": "corrupt", "node": 1, "behaviour": "two-faced", "camps": [[2], [3]]}]}"#,
                by: Means::Faults,
                score: Some(TRAITORS),
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(r#"{"clients": 2, "workload": {"requests": 1}}"#)],
            asks: "The same without a traitor: have honest replicas contradict each other, though \
                   nobody lies.",
            why: "Who forgets a vote may vote again, and otherwise. Two who forget are two traitors.",
            task: Task::Do {
                reached: |runs| {
                    let honest = find::traitors(runs[0].scenario()) == 0;
                    honest.then(|| find::broke(runs[0], "agreement"))?
                },
                solved: super::stops::TWO_FORGET,
                by: Means::Faults,
                score: Some(Score {
                    counts: "replicas that forget",
                    of: |scenario| find::orders(scenario, "restart"),
                    stars: [2, 3],
                }),
            },
            ..PLAIN
        },
        Step {
            runs: &[Written("{}")],
            asks: "Make the client believe a result that no honest replica has computed.",
            why: "The client waits for two equal answers. Two liars can give them.",
            task: Task::Do {
                reached: |runs| find::broke(runs[0], "answer"),
                solved: r#"{"script": [{"do": "corrupt", "node": 2, "behaviour": "corrupt-reply"},
                                       {"do": "corrupt", "node": 3, "behaviour": "corrupt-reply"}]}"#,
                by: Means::Faults,
                score: Some(TRAITORS),
            },
            ..PLAIN
        },
        Step {
            runs: &[Written("{}")],
            asks: "Have the leader replaced, though it neither crashes, nor lies, nor is cut off.",
            why: "Slow is enough: from outside it cannot be told from dead.",
            task: Task::Do {
                reached: |runs| {
                    let slow = find::only(runs[0].scenario(), &["slow"]);
                    slow.then(|| find::first(runs[0], &leads_anew))?
                },
                solved: r#"{"script": [{"at_ms": 500, "do": "slow", "from": 0, "extra_ms": 2500}]}"#,
                by: Means::Faults,
                score: Some(ORDERS),
            },
            ..PLAIN
        },
        Step {
            runs: &[Written("{}")],
            asks: "Keep the client waiting for five seconds without a crash and without a lie: the \
                   network alone is yours.",
            why: "One cut through the middle, and neither side has three votes.",
            task: Task::Do {
                reached: |runs| {
                    let cut = find::only(runs[0].scenario(), &["partition", "isolate", "cut"]);
                    (cut && find::waits(runs[0], Span::from_ms(5000)))
                        .then(|| find::last_order(runs[0]))?
                },
                solved: r#"{"script": [{"at_ms": 500, "do": "partition", "groups": [[0, 1], [2, 3]]}]}"#,
                by: Means::Faults,
                score: Some(ORDERS),
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(
                r#"{"protocol": "raft", "settings": {"timeouts_ms": [400, 600, 800, 1000, 1200]}}"#,
            )],
            asks: "Raft promises nothing against liars. Have two honest servers apply different \
                   entries.",
            why: "One is enough: followers do not ask each other, and entries carry no seal.",
            task: Task::Do {
                reached: |runs| find::broke(runs[0], "state-machine-safety"),
                solved: r#"{"protocol": "raft", "settings": {"timeouts_ms": [400, 600, 800, 1000, 1200]},
                    "script": [{"do": "corrupt", "node": 0, "behaviour": "two-stories"}]}"#,
                by: Means::Faults,
                score: Some(Score {
                    stars: [1, 2],
                    ..TRAITORS
                }),
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(
                r#"{"protocol": "service", "workload": {"gap_ms": 200, "requests": 12},
                    "settings": {"attempts": 3, "probe_ms": 150, "timeout_ms": 500}}"#,
            )],
            asks: "All four servers must keep running. Have more than half of the requests fail all \
                   the same.",
            why: "The balancer is one machine. What makes many machines one is itself one.",
            task: Task::Do {
                reached: |runs| {
                    let up = (1..=4).all(|node| runs[0].node_status(NodeId(node)).crashes == 0);
                    let failed = find::measured(runs[0], "failed");
                    (up && failed > 24.0).then(|| find::last(runs[0], &find::fails))?
                },
                solved: r#"{"protocol": "service", "workload": {"gap_ms": 200, "requests": 12},
                    "settings": {"attempts": 3, "probe_ms": 150, "timeout_ms": 500},
                    "script": [{"at_ms": 300, "do": "crash", "node": 0}]}"#,
                by: Means::Faults,
                score: Some(ORDERS),
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(
                r#"{"protocol": "hadoop", "cast": {"standbys": 1, "workers": 6}, "clients": 2,
                    "settings": {"standby": "pair"}}"#,
            )],
            asks: "The master has a standby that takes over when it is silent. Have both work at \
                   the same time.",
            why: "Silence is no proof of death: cut between them, and each side has one that works.",
            task: Task::Do {
                reached: |runs| find::broke(runs[0], "one-master"),
                solved: r#"{"protocol": "hadoop", "cast": {"standbys": 1, "workers": 6}, "clients": 2,
                    "settings": {"standby": "pair"}, "script": [{"at_ms": 800, "do": "partition",
                        "groups": [[0, 2, 3, 4, 8], [1, 5, 6, 7, 9]]}]}"#,
                by: Means::Faults,
                score: Some(ORDERS),
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(
                r#"{"protocol": "hadoop", "cast": {"workers": 6}, "settings": {"placement": "in-turn"}}"#,
            )],
            asks: "Each block is on three of six workers. Lose one for good, by disks that lose all.",
            why: "While one copy is left it is copied again. Three disks at once leave none.",
            task: Task::Do {
                reached: |runs| find::broke(runs[0], "durable"),
                solved: r#"{"protocol": "hadoop", "cast": {"workers": 6},
                    "settings": {"placement": "in-turn"}, "script": [
                    {"at_ms": 4000, "do": "restart", "node": 1, "keeps": "nothing"},
                    {"at_ms": 4000, "do": "restart", "node": 2, "keeps": "nothing"},
                    {"at_ms": 4000, "do": "restart", "node": 3, "keeps": "nothing"}]}"#,
                by: Means::Faults,
                score: Some(Score {
                    counts: text!("disks"),
                    of: |scenario| find::orders(scenario, "restart"),
                    stars: [3, 4],
                }),
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(r#"{"protocol": "hadoop", "cast": {"workers": 6}}"#)],
            asks: "Undisturbed, the words are counted after 6.6 s. One worker may die, once: have them \
                   come after 10 s.",
            why: "Late, and where much is done: who dies near the end takes the outputs of maps with \
                  it, and they are made again.",
            task: Task::Do {
                reached: |runs| {
                    let scenario = runs[0].scenario();
                    let once = find::only(scenario, &["crash"]) && scenario.script.len() == 1;
                    let late = find::measured(runs[0], "shown_ms") > 10_000.0;
                    (once && late).then(|| find::last_answer(runs[0]))?
                },
                solved: r#"{"protocol": "hadoop", "cast": {"workers": 6},
                    "script": [{"at_ms": 6000, "do": "crash", "node": 2}]}"#,
                by: Means::Faults,
                score: None,
            },
            own_seed: true,
            ..PLAIN
        },
        Step {
            runs: &[Written(STORMY)],
            asks: "The servers are slow for two seconds. Clients that lose patience ask again, up to \
                   four times. With which timeout do the servers never recover? Change nothing else, \
                   and find the longest.",
            why: "Below 883 ms requests are asked again while the servers still work on them: from \
                  then on they work for nobody.",
            task: Task::Do {
                reached: |runs| {
                    let alone = patience(runs[0].scenario()).is_some();
                    let mut promises = runs[0].properties().iter();
                    let down = promises.any(|one| one.promise.name == "recovery" && !one.holds());
                    (alone && down).then(|| find::last(runs[0], &find::fails))?
                },
                solved: r#"{"protocol": "service", "cast": {"clients": 8},
                    "latency": {"model": "constant", "ms": 1},
                    "workload": {"requests": 500, "arrivals": "poisson", "rate_per_s": 200},
                    "settings": {"timeout_ms": 880, "attempts": 4}, "script": [
                    {"at_ms": 2000, "until_ms": 4000, "do": "weaken", "node": 1, "per_mille": 20},
                    {"at_ms": 2000, "until_ms": 4000, "do": "weaken", "node": 2, "per_mille": 20},
                    {"at_ms": 2000, "until_ms": 4000, "do": "weaken", "node": 3, "per_mille": 20},
                    {"at_ms": 2000, "until_ms": 4000, "do": "weaken", "node": 4, "per_mille": 20}]}"#,
                by: Means::SetUp,
                score: Some(Score {
                    counts: "milliseconds that it could still be longer",
                    of: |scenario| 883u32.saturating_sub(patience(scenario).unwrap_or(0)),
                    stars: [20, 200],
                }),
            },
            own_seed: true,
            ..PLAIN
        },
        Step {
            runs: &[Written(
                r#"{"protocol": "store", "nodes": 5, "settings": {"r": 1, "w": 1, "ask": "exact"}}"#,
            )],
            asks: "Five copies. Choose how many must answer a read and a write, so that any two may crash and \
                no read is old. Then press \"Test it\".",
            why: "Three and three: they always have one in common, and three are left.",
            task: Task::Build {
                trials: each_pair,
                holds: |world| find::all_answered(world) && find::broke(world, "fresh").is_none(),
                solved: r#"{"protocol": "store", "nodes": 5, "settings": {"r": 3, "w": 3}}"#,
                score: None,
            },
            ..PLAIN
        },
        Step {
            runs: &[Written(
                r#"{"protocol": "generals", "script": [{"do": "corrupt", "node": 3, "behaviour": "puppet"}]}"#,
            )],
            asks: "You are the traitor among four generals: general 3. Say what you like, and see \
                   whether the loyal ones ever differ.",
            why: "They never do: each takes the majority of three, and you are one of them. No \
                  choice can win here.",
            task: Task::Do {
                reached: |runs| {
                    let told = find::orders(runs[0].scenario(), "dictate") > 0;
                    let over = runs[0].ended() && find::breaks(runs[0]).is_none();
                    (told && over).then(|| {
                        find::last(runs[0], &|event| {
                            matches!(event.what, EventKind::Claimed(_))
                        })
                    })?
                },
                solved: r#"{"protocol": "generals", "script": [
                    {"do": "corrupt", "node": 3, "behaviour": "puppet"},
                    {"do": "dictate", "at_ms": 150, "message": 4, "to": 1, "choice": "retreat"},
                    {"do": "dictate", "at_ms": 151, "message": 4, "to": 2, "choice": "retreat"}]}"#,
                by: Means::Play,
                score: None,
            },
            ..PLAIN
        },
    ],
    explain: "Which of these breaks would worry you most in a system of your own, and why?",
    recap: [
        "Every system has a number of faults that it withstands, and breaks at the next one.",
        "What breaks it need not be a crash: a cut, a slow link or an empty disk will do.",
        "Where theory says that no choice can win, none does.",
    ],
    teacher: "Have groups compete for the fewest faults, and then explain why it takes no fewer. A \
              result code holds each run, and `quorumscope check` counts the stars again.",
};

/// Servers that are slow for two seconds, and clients that wait long enough.
const STORMY: &str = r#"{"protocol": "service", "cast": {"clients": 8},
    "latency": {"model": "constant", "ms": 1},
    "workload": {"requests": 500, "arrivals": "poisson", "rate_per_s": 200},
    "settings": {"timeout_ms": 2000, "attempts": 4}, "script": [
    {"at_ms": 2000, "until_ms": 4000, "do": "weaken", "node": 1, "per_mille": 20},
    {"at_ms": 2000, "until_ms": 4000, "do": "weaken", "node": 2, "per_mille": 20},
    {"at_ms": 2000, "until_ms": 4000, "do": "weaken", "node": 3, "per_mille": 20},
    {"at_ms": 2000, "until_ms": 4000, "do": "weaken", "node": 4, "per_mille": 20}]}"#;

/// For how many milliseconds clients wait, if that is all that is different from [`STORMY`].
fn patience(scenario: &Scenario) -> Option<u32> {
    let waits = scenario.settings.span("timeout_ms")?;
    // Other settings may follow from it.
    let waiting = format!("\"timeout_ms\": {}", waits.ms());
    let given = STORMY.replace("\"timeout_ms\": 2000", &waiting);
    let same = Scenario::parse(&given).ok()? == scenario.unannotated();
    same.then_some((waits.0 / 1000) as u32)
}

const TRAITORS: Score = Score {
    counts: text!("traitors"),
    of: find::traitors,
    stars: [2, 3],
};

const ORDERS: Score = Score {
    counts: text!("faults"),
    of: |scenario| scenario.script.len() as u32,
    stars: [1, 2],
};

/// Whether another replica than the first begins to lead.
fn leads_anew(event: &Event) -> bool {
    match event.what {
        EventKind::Claimed(Claim::Entered { leader, .. }) => {
            event.node != NodeId(0) && leader == Some(event.node)
        }
        _ => false,
    }
}

/// The set-up with each two of its copies stopped.
fn each_pair(scenario: &Scenario) -> Vec<Scenario> {
    /// More copies than these are not tried pair by pair.
    const MOST: u16 = 9;
    let copies = 0..scenario.servers().min(MOST);
    let pairs = copies.flat_map(|one| (0..one).map(move |other| [other, one]));
    let stopped = |pair: [u16; 2]| {
        let crash = |node| json!({"do": "crash", "node": node, "at_ms": 0});
        let orders = pair.map(|node| order_from_value(&crash(node), scenario, ""));
        let script: Vec<FaultInjection> = orders.into_iter().flatten().collect();
        Scenario {
            script,
            ..scenario.clone()
        }
    };
    pairs.map(stopped).collect()
}
