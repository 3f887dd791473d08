//! Tests the laws that judgements of runs must obey.
//!
//! The laws hold in every system, for random faults in its default run and in its opening run. Set
//! `LAW_SEEDS=20` to try more faults.

use super::Page;
use crate::action::{Change, Navigation};
use crate::edit::setup::opening_run;
use crate::failure_table::{Class, Question};
use quorumscope_engine::analysis::requests::Requests;
use quorumscope_engine::analysis::verdict::stall;
use quorumscope_engine::base::rng::{Rng, Stream};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::replay::slices::finish;
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_engine::trace::EventKind;
use quorumscope_engine::world::{World, open};
use quorumscope_explain::outcome::story::{self, BeatRole, StoryEnding};
use quorumscope_explain::outcome::{self, Cause, Grade, Outcome, OutcomeKind};
use quorumscope_systems as systems;
use quorumscope_testkit::sample;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::rc::Rc;

/// A run, and where and when a fault strikes it.
struct Case {
    start: Scenario,
    node: u16,
    at_ms: u64,
    /// A further random number.
    draw: usize,
}

fn cases(seeds: u64) -> Vec<Case> {
    let seeds = std::env::var("LAW_SEEDS").map_or(seeds, |text| text.parse().unwrap());
    let starts = systems::known()
        .into_iter()
        .flat_map(|spec| [Scenario::of(spec), opening_run(spec)]);
    let mut all = Vec::new();
    for (index, start) in (0..).zip(starts) {
        for seed in 1..=seeds {
            let draw = |counter| Rng::new(seed * 100 + index, Stream::Workload).draw(0, 0, counter);
            all.push(Case {
                start: Scenario {
                    seed,
                    ..start.unannotated()
                },
                node: (draw(0) % 2 * (draw(1) % u64::from(start.servers()))) as u16,
                at_ms: [0, 30, 170, 500, 1500, 5000][draw(2) as usize % 6],
                draw: draw(3) as usize,
            });
        }
    }
    all
}

impl Case {
    fn with(&self, start: &Scenario, mut action: Value) -> Option<Scenario> {
        let mut scenario = start.clone();
        action["at_ms"] = self.at_ms.into();
        let target = if action["do"] == "slow" {
            "from"
        } else {
            "node"
        };
        action[target] = self.node.into();
        scenario
            .script
            .push(action_from_value(&action, start, "").ok()?);
        Some(scenario)
    }

    /// Returns the run with this fault and no other.
    fn with_only(&self, action: Value) -> Option<Scenario> {
        self.with(&self.start.baseline(), action)
    }

    fn random_fault(&self) -> Value {
        match self.draw % 8 {
            0 => json!({ "do": "crash" }),
            1 => json!({ "do": "silence" }),
            2 => json!({ "do": "restart" }),
            3 => json!({ "do": "isolate" }),
            4 => json!({ "do": "isolate", "until_ms": self.at_ms + 1500 }),
            5 => json!({ "do": "slow", "extra_ms": 900 }),
            6 => json!({ "do": "omit", "per_mille": 400 }),
            _ => {
                json!({ "do": "corrupt", "behaviour": systems::attack::leading(self.start.spec).first() })
            }
        }
    }
}

fn run(scenario: &Scenario) -> Box<dyn World> {
    outcome::finished(scenario, u64::MAX).unwrap()
}

fn grade(scenario: &Scenario) -> Grade {
    finish(outcome::judge(&*run(scenario), &Default::default())).grade
}

/// Collects the laws that were broken, so that one run of a test shows them all.
#[derive(Default)]
struct Breaches(Vec<String>);

impl Breaches {
    fn require(&mut self, holds: bool, law: &str, scenario: &Scenario) {
        if !holds {
            self.0.push(format!("{law}: {}", scenario.canonical()));
        }
    }

    #[track_caller]
    fn assert_none(self) {
        assert!(self.0.is_empty(), "{}", self.0.join("\n"));
    }
}

fn check_stories(breaches: &mut Breaches, scenario: &Scenario, outcome: &Outcome) {
    let stories = finish(story::stories_of(scenario));
    let Some(last) = stories.last().filter(|_| !scenario.spec.is_programmable()) else {
        return;
    };
    let is_violated = outcome.kind() == OutcomeKind::Violated;
    let has = |part| stories.iter().any(|story| story.has(part));
    breaches.require(
        !has(if is_violated {
            BeatRole::Masked
        } else {
            BeatRole::Violation
        }),
        "the stories know the violation",
        scenario,
    );
    let fits = match (last.ending, outcome.kind()) {
        (_, OutcomeKind::Violated) => true,
        (Some(StoryEnding::Failed), _) => outcome.grade() <= Grade::Failed,
        (ending, OutcomeKind::OutOfTime) => ending == Some(StoryEnding::OutOfTime),
        (ending, OutcomeKind::NoQuorum) => ending == Some(StoryEnding::NoQuorum),
        (ending, OutcomeKind::Stuck) => ending == Some(StoryEnding::Blocked),
        (Some(StoryEnding::OutOfTime | StoryEnding::NoQuorum | StoryEnding::Blocked), _) => {
            outcome.grade() <= Grade::Failed
        }
        _ => true,
    };
    breaches.require(
        fits,
        &format!("{:?} ends a run that is {:?}", last.ending, outcome.kind()),
        scenario,
    );
}

fn check_page(breaches: &mut Breaches, scenario: &Scenario, outcome: &Outcome) {
    let mut page = Page::open("?autoplay=0");
    page.finish(Change::Watch(Rc::new(scenario.clone())));
    page.finish(Navigation::End);
    let view = &page.state.view;
    let is_done = outcome.grade() > Grade::Failed;
    let verdict = view.verdict();
    let is_same = verdict.grade == outcome.grade() || is_done && verdict.grade == Grade::Unchecked;
    breaches.require(
        is_same,
        &format!("{verdict:?} for {:?}", outcome.grade()),
        scenario,
    );
    let may_stall = !is_done && outcome.kind() != OutcomeKind::OutOfTime;
    breaches.require(
        may_stall || view.stall().is_none(),
        "the caption tells no other stall",
        scenario,
    );
    breaches.require(
        !is_done || view.present.board.headline.alert.is_none(),
        "finished work has no alert",
        scenario,
    );
}

#[test]
#[ignore = "slow tier"]
fn all_views_of_a_run_agree() {
    let mut breaches = Breaches::default();
    let mut kinds = BTreeSet::new();
    for case in cases(sample::count(sample::MIXED, 3)) {
        let Some(mut scenario) = case.with(&case.start, case.random_fault()) else {
            continue;
        };
        // Some runs end in the middle of the recovery.
        if case.draw % 3 == 0 {
            scenario.until = Time::ZERO + Span::from_ms(case.at_ms + 700);
        }
        let world = run(&scenario);
        let outcome = outcome::explain_blocking(&*world).unwrap();
        kinds.insert(outcome.kind());
        breaches.require(
            outcome.grade() == grade(&scenario),
            "the table has the same grade",
            &scenario,
        );
        breaches.require(
            stall(&*world).is_none() || outcome.grade() <= Grade::Failed,
            "the report's stall is a failure",
            &scenario,
        );
        check_stories(&mut breaches, &scenario, &outcome);
        // The page explains a program only on request.
        if !scenario.spec.is_programmable() {
            check_page(&mut breaches, &scenario, &outcome);
        }
    }
    breaches.assert_none();
    assert!(kinds.len() >= 7, "{kinds:?}");
}

#[test]
#[ignore = "slow tier"]
fn silence_is_never_judged_worse_than_a_crash() {
    let mut breaches = Breaches::default();
    for case in cases(4) {
        let [crash, silence] =
            ["crash", "silence"].map(|name| case.with_only(json!({ "do": name })).unwrap());
        // An unchecked run counts as doubtful, and an idle fault as tolerated.
        let [of_crash, of_silence] = [&crash, &silence].map(|scenario| match grade(scenario) {
            Grade::Unchecked => Grade::Doubtful,
            Grade::Untested => Grade::Good,
            other => other,
        });
        breaches.require(
            of_silence >= of_crash,
            &format!("{of_silence:?}, but a crash is {of_crash:?}"),
            &silence,
        );
    }
    breaches.assert_none();
}

#[test]
fn what_tolerates_a_traitor_tolerates_any_fault_of_one_node() {
    let mut breaches = Breaches::default();
    let mut tried = 0;
    for case in cases(16)
        .iter()
        .filter(|case| !case.start.spec.is_programmable())
    {
        let bound = systems::bound(&case.start);
        if bound.is_some_and(|bound| bound.setting == "byzantine" && bound.threshold > Some(0))
            && let Some(mut scenario) = case.with_only(case.random_fault())
        {
            tried += 1;
            scenario.until = finish(outcome::time_limit::needed(&*run(&scenario)));
            breaches.require(
                grade(&scenario) > Grade::Failed,
                "one faulty node",
                &scenario,
            );
        }
    }
    breaches.assert_none();
    assert!(tried > 100, "{tried}");
}

/// Returns the final stages that all nodes but `except` reach, with their values.
fn decisions(scenario: &Scenario, except: u16) -> BTreeSet<(NodeId, u8, u64)> {
    let mut world = open(scenario);
    world.record(true);
    world.run_until(Time::NEVER, u64::MAX);
    let events = world
        .event_log()
        .events
        .iter()
        .filter(|event| event.node.0 != except);
    BTreeSet::from_iter(events.filter_map(|event| match event.kind {
        EventKind::Claimed(Claim::Reached { stage, label, .. })
            if scenario.spec.stages[usize::from(stage)].is_final =>
        {
            Some((event.node, stage, label.digest))
        }
        _ => None,
    }))
}

#[test]
#[ignore = "slow tier"]
fn a_masked_fault_changes_no_decision_and_loses_no_request() {
    let mut breaches = Breaches::default();
    let mut masked = 0;
    for case in cases(4) {
        let Some(scenario) = case.with_only(case.random_fault()) else {
            continue;
        };
        if matches!(&finish(story::stories_of(&scenario))[..], [only] if only.is_masked) {
            masked += 1;
            let failed = |scenario| Requests::of(&*run(scenario)).failed;
            let calm = scenario.baseline();
            let is_same = match scenario.clients() {
                0 => decisions(&scenario, case.node) == decisions(&calm, case.node),
                _ => failed(&scenario) <= failed(&calm),
            };
            breaches.require(is_same, "masked", &scenario);
        }
    }
    breaches.assert_none();
    assert!(masked > 10, "{masked}");
}

#[test]
#[ignore = "slow tier"]
fn a_named_fault_is_necessary_and_sufficient_and_its_figure_is_that_of_its_replay() {
    let mut breaches = Breaches::default();
    let mut named = 0;
    for pair in cases(8).as_chunks::<2>().0 {
        let both = pair.iter().try_fold(pair[0].start.baseline(), |run, case| {
            case.with(&run, case.random_fault())
        });
        let Some(scenario) = both else { continue };
        let outcome = outcome::explain_blocking(&*run(&scenario)).unwrap();
        let says = outcome.text();
        let told = says
            .split(". ")
            .filter(|sentence| sentence.starts_with("Without"))
            .last();
        let (Some(told), [Cause::Action(_), ..]) = (told, outcome.remedy()) else {
            continue;
        };
        let replay = run(&outcome::without(&scenario, outcome.remedy()).unwrap());
        let requests = Requests::of(&*replay);
        let slowest = requests.slowest.map(|(span, ..)| duration(span));
        for (words, figure) in [
            (
                "requests would have been answered",
                format!(", {} requests", requests.answered),
            ),
            ("slowest request", slowest.unwrap_or_default()),
            (
                "requests would have failed",
                format!(" {} requests", requests.failed),
            ),
        ] {
            breaches.require(
                !told.contains(words) || told.contains(&figure),
                told,
                &scenario,
            );
        }
        if let (OutcomeKind::Violated, Some(index), &[Cause::Action(cause)]) =
            (outcome.kind(), outcome.property(), outcome.remedy())
        {
            named += 1;
            // Keep the other fault but never let it begin, so that this fault keeps its random
            // draws.
            let mut alone = scenario.clone();
            for (place, action) in alone.script.iter_mut().enumerate() {
                if place != cause && action.is_failure() {
                    (action.at, action.until) = (scenario.until + Span(1), None);
                }
            }
            let holds = [replay, run(&alone), run(&scenario.baseline())]
                .map(|world| world.properties()[index].holds());
            breaches.require(holds == [true, false, true], told, &scenario);
        }
    }
    breaches.assert_none();
    assert!(named > 3, "{named}");
}

#[test]
#[ignore = "slow tier"]
fn no_limit_decides_a_cell() {
    for (query, class, words) in [
        ("?protocol=hadoop", Class::Timing, "late"),
        ("?protocol=cache", Class::FailStop, "56 of 60"),
        (
            "?protocol=raft&n=31",
            Class::Timing,
            "Replaced, though alive",
        ),
        (
            "?protocol=raft&until_ms=200000",
            Class::Timing,
            "Replaced, though alive",
        ),
        (
            "?preset=raft-failover",
            Class::Timing,
            "Replaced, though alive",
        ),
        ("?protocol=raft&latency=200", Class::FailStop, "New leader"),
    ] {
        let question = Question::new(&Page::open(query).state.view.scenario, None, None);
        let rows = finish(question.answer()).unwrap().rows;
        let cell = &rows.iter().find(|row| row.class == class).unwrap().cells[0];
        assert!(cell.words.contains(words), "{query}: {cell:?}");
    }
}

#[test]
fn runs_that_end_within_the_recovery_or_before_the_fault_have_one_verdict() {
    let crash = |node: Value, at_ms| json!({ "do": "crash", "node": node, "at_ms": at_ms });
    let mut breaches = Breaches::default();
    for (document, kind) in [
        (
            json!({ "protocol": "raft", "until_ms": 2200, "script": [crash("leader".into(), 1500)] }),
            OutcomeKind::OutOfTime,
        ),
        (
            json!({ "script": [crash(2.into(), 5000), crash(3.into(), 5000)] }),
            OutcomeKind::NotAttacked,
        ),
        (
            json!({ "protocol": "mutex", "script": [crash(0.into(), 100)] }),
            OutcomeKind::Stuck,
        ),
    ] {
        let scenario = Scenario::from_value(&document).unwrap();
        let outcome = outcome::explain_blocking(&*run(&scenario)).unwrap();
        assert_eq!(outcome.kind(), kind);
        check_stories(&mut breaches, &scenario, &outcome);
        check_page(&mut breaches, &scenario, &outcome);
    }
    breaches.assert_none();
}

#[test]
fn the_bound_warns_from_the_instant_at_which_the_quorum_is_lost() {
    for spec in systems::known()
        .into_iter()
        .filter(|spec| spec.quorums.is_some())
    {
        let singles = Value::from_iter((0..Scenario::of(spec).servers()).map(|node| json!([node])));
        let document = json!({ "protocol": spec.name, "script": [{ "do": "partition", "groups": singles, "at_ms": 300 }] });
        let mut world = open(&Scenario::from_value(&document).unwrap());
        for (at, holds) in [(299_000, true), (300_000, false)] {
            world.run_until(Time(at), u64::MAX);
            assert_eq!(
                outcome::bound(&*world).unwrap().holds,
                holds,
                "{}",
                spec.name
            );
        }
    }
}
