//! The course says nothing that its runs do not hold.

use quorumscope_core::course::chapters::ALL;
use quorumscope_core::course::code::{self, Finding};
use quorumscope_core::course::progress::Progress;
use quorumscope_core::course::trial::{AnswerKey, Trial, reaches};
use quorumscope_core::course::{Chapter, Step, Task};
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::export::link::{self, LinkExtras};

/// Every step with its name.
fn steps() -> impl Iterator<Item = (String, &'static Chapter, &'static Step)> {
    ALL.iter().flat_map(|chapter| {
        let steps = chapter.steps.iter().enumerate();
        steps.map(move |(at, step)| (format!("{}.{}", chapter.name, at + 1), *chapter, step))
    })
}

fn runs(name: &str, step: &Step) -> Vec<Scenario> {
    step.scenarios()
        .unwrap_or_else(|problem| panic!("{name}: {problem}"))
}

fn verdict(step: &Step, scenarios: &[Scenario]) -> Option<AnswerKey> {
    let mut trial = Trial::new(scenarios);
    trial.go_on(&mut || true);
    trial.verdict(step)
}

#[test]
fn the_runs_confirm_the_answer_that_has_no_mistake_behind_it() {
    let mut wrong = Vec::new();
    for (name, _, step) in steps() {
        let Task::Predict { answers, .. } = step.task else {
            continue;
        };
        let expected = answers.iter().position(|(_, idea)| idea.is_empty());
        let verdict = verdict(step, &runs(&name, step));
        let right = verdict.map(|verdict| verdict.right);
        let after = verdict.map(|verdict| verdict.at.ms());
        let decided = after.is_some_and(|at| at > f64::from(step.from_ms));
        if right != expected || !decided {
            wrong.push(format!("{name}: {right:?}, not {expected:?}, at {after:?}"));
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn it_is_so_with_other_seeds_too_unless_a_step_says_otherwise() {
    let mut wrong = Vec::new();
    for (name, _, step) in steps().filter(|(_, _, step)| !step.own_seed) {
        let Task::Predict { answers, .. } = step.task else {
            continue;
        };
        let expected = answers.iter().position(|(_, idea)| idea.is_empty());
        let mut scenarios = runs(&name, step);
        for seed in 101..=120 {
            scenarios.iter_mut().for_each(|one| one.seed = seed);
            let right = verdict(step, &scenarios).map(|verdict| verdict.right);
            if right != expected {
                wrong.push(format!("{name}, seed {seed}: {right:?}, not {expected:?}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

#[test]
fn a_stored_solution_reaches_each_goal_and_the_run_as_it_is_does_not() {
    for (name, _, step) in steps() {
        let (Task::Do { solved, .. } | Task::Build { solved, .. }) = step.task else {
            continue;
        };
        let solved = Scenario::parse(solved).unwrap_or_else(|problem| panic!("{name}: {problem}"));
        let given = &runs(&name, step)[0];
        let stars = reaches(step, &solved);
        assert!(stars.is_some(), "{name}");
        assert!(stars.flatten().is_none_or(|stars| stars == 3), "{name}");
        assert!(*given == solved || reaches(step, given).is_none(), "{name}");
    }
}

#[test]
fn some_events_are_meant_and_most_are_not() {
    for (name, _, step) in steps() {
        let Task::Point { fits, .. } = step.task else {
            continue;
        };
        let mut trial = Trial::new(&runs(&name, step));
        trial.go_on(&mut || true);
        let world = trial.worlds()[0];
        let events = &world.event_log().events;
        let fitting = events.iter().filter(|event| fits(world, event)).count();
        assert!(fitting > 0 && fitting < events.len(), "{name}: {fitting}");
    }
}

#[test]
fn neither_place_nor_length_gives_the_right_answer_away() {
    let (mut places, mut longest) = ([0; 3], 0);
    for (_, _, step) in steps() {
        let Task::Predict { answers, .. } = step.task else {
            continue;
        };
        let right = answers.iter().position(|(_, idea)| idea.is_empty());
        let length = |at: usize| answers[at].0.len();
        let right = right.expect("one is right");
        places[right] += 1;
        longest += u32::from((0..3).all(|at| at == right || length(at) < length(right)));
    }
    let all: u32 = places.iter().sum();
    assert!(places.iter().all(|count| count * 4 >= all), "{places:?}");
    assert!(longest * 5 <= all * 2, "{longest} of {all}");
}

#[test]
fn a_card_is_read_at_a_glance() {
    for (name, chapter, step) in steps() {
        for text in [step.asks, step.why, chapter.story, chapter.explain] {
            let words = text.split_whitespace().count();
            assert!(
                (3..=60).contains(&words),
                "{name}: {words} words in {text:?}"
            );
        }
    }
    let mut covered: Vec<_> = ALL.iter().flat_map(|chapter| chapter.covers).collect();
    let all = covered.len();
    covered.sort_unstable();
    covered.dedup();
    assert_eq!(covered.len(), all, "each thing is told in one place");
}

#[test]
fn what_is_handed_in_is_run_again() {
    let (chapter, step) = (0, 4);
    let Task::Do { solved, .. } = ALL[chapter].steps[step].task else {
        panic!("it is a goal");
    };
    let code = |document: &str| {
        let scenario = Scenario::parse(document).expect("it is a scenario");
        link::encode(&scenario, &LinkExtras::default())
    };
    let handed = |run: String| {
        let mut progress = Progress {
            who: "Ada".into(),
            ..Progress::default()
        };
        progress.answer(0, 1, 0, true);
        progress.attempt(chapter, step, true, Some(run));
        let address = format!(
            "https://q.example/{}{}",
            code::MARK,
            code::encode(&progress)
        );
        let (read, engine) = code::decode(&address).expect("it is a code");
        assert_eq!(read, progress);
        let found = read.steps.iter();
        let found = found.map(|(name, record)| code::check(&read, name, record, &engine));
        found.collect::<Vec<_>>()
    };
    assert_eq!(
        handed(code(solved)),
        [Finding::Claimed, Finding::Reproduced(None)]
    );
    assert_eq!(
        handed(code("{}")),
        [Finding::Claimed, Finding::NotReproduced]
    );
    assert!(code::decode("#r=1.abc").is_err());
}
