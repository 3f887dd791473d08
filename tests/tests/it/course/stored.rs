//! Result codes, saved progress and links from before the course was Markdown still work.

use quorumscope_course::code::{self, Finding, Marker};
use quorumscope_course::lesson::{Evaluation, Task};
use quorumscope_course::progress::Progress;
use quorumscope_course::{chapters, library};
use serde_json::json;
use std::collections::BTreeSet;

/// Asserts that the codes give the results in `table`, the output of `check --csv` from when the
/// chapters were Rust code. `version` overrides the engine version in the codes.
fn assert_checked_as(codes: &str, table: &str, version: Option<&str>) {
    let mut rows = vec!["who,step,result,stars,right,tries".to_owned()];
    let mut marker = Marker::default();
    for line in codes.lines() {
        let (progress, engine) = code::decode(line).expect("it is a result code");
        for (name, record) in &progress.steps {
            let finding = marker.check(&progress, name, record, version.unwrap_or(&engine));
            let stars = match finding {
                Finding::Reproduced(Some(stars)) => stars.to_string(),
                _ => String::new(),
            };
            let who = &progress.who;
            let right = if record.right { "yes" } else { "no" };
            rows.push(format!(
                "{who},{name},{},{stars},{right},{}",
                finding.name(),
                record.tries
            ));
        }
    }
    assert_eq!(rows.len(), table.lines().count());
    rows.iter()
        .zip(table.lines())
        .for_each(|(row, before)| assert_eq!(row, before));
}

#[test]
fn result_codes_made_by_version_0_3_0_are_checked_as_before() {
    assert_checked_as(
        include_str!("../../../compat/codes-0.3.0.txt"),
        include_str!("../../../compat/codes-0.3.0.csv"),
        None,
    );
}

/// For each goal, the result codes cover its solution, its unmodified scenario, and random
/// mutations of the solution.
#[test]
fn every_goal_of_version_0_3_0_is_judged_as_before() {
    assert_checked_as(
        include_str!("../../../compat/numbered-goals.txt"),
        include_str!("../../../compat/numbered-goals.csv"),
        Some(env!("CARGO_PKG_VERSION")),
    );
}

/// The code holds the right option, number or event of each question, and the solution of each goal.
/// Answers are graded by today's key, whatever version made them, so a question whose answer changes
/// needs a new identifier.
#[test]
#[ignore = "slow tier"]
fn the_right_answers_of_version_0_21_0_are_still_right() {
    let mut marker = Marker::default();
    let mut wrong = Vec::new();
    let mut kinds = BTreeSet::new();
    for line in include_str!("../../../compat/answers-0.21.0.txt").lines() {
        let (progress, engine) = code::decode(line).unwrap();
        assert_eq!(engine, "0.21.0");
        for (name, record) in &progress.steps {
            // A question that has left the course counts as it was answered.
            let Some(step) = marker.step(name) else {
                continue;
            };
            let key = || {
                Evaluation::of_learner(&step, None)
                    .unwrap()
                    .finish()
                    .unwrap()
            };
            let typed = progress.typed(name).unwrap_or_default();
            let is_right = match &step.task {
                Task::Choice(_) => {
                    step.correct_option(Some(&key())) == record.first.map(usize::from)
                }
                Task::Number(number) => number.accepts(typed, key().number.unwrap()),
                Task::Point(_) => key()
                    .right_selections()
                    .any(|event| event.to_string() == typed),
                _ => matches!(
                    marker.check(&progress, name, record, &engine),
                    Finding::Reproduced(_)
                ),
            };
            wrong.extend((!is_right).then(|| format!("{}: {name}", progress.who)));
            kinds.insert(step.task.name());
        }
    }
    assert_eq!(wrong, [""; 0]);
    assert_eq!(kinds.len(), 4, "{kinds:?}");
}

#[test]
fn names_of_retired_goals_are_not_reused() {
    let course = library::course();
    for step in &super::retired().steps {
        let name = step.name.strip_prefix("retired.").unwrap();
        assert!(
            library::was_numbered(name) && course.step(name).is_none(),
            "{name}"
        );
    }
    for step in super::steps() {
        let numbered = step.name.ends_with(|sign: char| sign.is_ascii_digit())
            && step.name.rsplit('.').next().unwrap().parse::<u8>().is_ok();
        assert!(
            !numbered || library::was_numbered(&step.name),
            "{}",
            step.name
        );
    }
}

#[test]
fn saved_progress_opens_whole_and_tells_retired_steps_from_present_ones() {
    let (mut progress, _) = code::decode(
        include_str!("../../../compat/codes-0.3.0.txt")
            .lines()
            .next()
            .unwrap(),
    )
    .unwrap();
    progress
        .words
        .insert("always-breaking".into(), "Something is always down.".into());
    let saved = progress.to_value();
    assert_eq!(saved["steps"]["always-breaking.2"]["right"], json!(true));
    let progress = Progress::from_value(&saved).unwrap();
    assert_eq!(progress.to_value(), saved);
    let chapter = library::chapter("always-breaking").unwrap();
    assert_eq!(
        progress.done_in(&chapter) + progress.retired_in(&chapter),
        3
    );
    assert!(progress.retired_in(&chapter) >= 1);
    assert_eq!(
        progress.typed("always-breaking.words"),
        Some("Something is always down.")
    );
}

#[test]
fn chapter_numbers_and_names_lead_to_the_topics_that_they_led_to() {
    let names = "one-service nothing-shared out-or-up always-breaking near-the-user someone-elses \
        many-or-one it-stops lost-late-cut we-guess generals pbft available-or-reliable a-team challenges";
    let course = library::course();
    for (index, name) in names.split_whitespace().enumerate() {
        for link in [name.to_owned(), (index + 1).to_string()] {
            assert_eq!(
                (course.find(&link), chapters::find(&link)),
                (Some(index), Some(index))
            );
        }
    }
}

#[test]
fn a_number_in_stored_data_still_names_its_step() {
    for (numbered, name) in [
        ("one-service.2", "one-service.messages"),
        ("challenges.15", "challenges.traitor"),
        ("questions.8", "questions.raft"),
    ] {
        assert_eq!(library::step(numbered).unwrap().name, name);
    }
}
