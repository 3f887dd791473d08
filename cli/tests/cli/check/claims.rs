//! Tests that an answer is graded by the key, and not by the code's own claim to be right. Only
//! where that is impossible does the claim count, with a flag.

use super::{check_codes, line, student};
use quorumscope_course::lesson::{Evaluation, Task};
use quorumscope_course::library;

const COUNTED: &str = "counted as claimed";

#[test]
fn a_steps_number_bypasses_no_key_and_earns_no_second_point() {
    let mut bare = student("Bare [1]", "");
    let mut twice = student("Twice [2]", "");
    for number in 1..=4 {
        let name = format!("raft.{number}");
        bare.record_attempt(&name, true, None);
        let step = library::step(&name).unwrap();
        if let Some(right) = step.correct_option(None) {
            twice.record_answer(&name, right, true);
            twice.record_answer(&step.name, right, true);
        }
    }
    let book = check_codes("numbers", &(line(&bare) + &line(&twice)), &["--gradebook"]);
    assert!(!twice.steps.is_empty());
    let once = (twice.steps.len() / 2).to_string();
    assert_eq!(book.column("Total"), ["0", &once]);
}

#[test]
fn a_selected_event_is_graded_and_an_answer_from_before_the_upgrade_is_flagged() {
    let step = library::step("raft.repair").unwrap();
    assert!(matches!(step.task, Task::Point(_)));
    let outcome = Evaluation::of_learner(&step, None)
        .unwrap()
        .finish()
        .unwrap();
    let event = outcome.right_selections().next().unwrap().to_string();
    let mut codes = ["Right [1]", "Edited [2]", "Stored [3]"].map(|who| student(who, ""));
    codes[0].record_selection(&step.name, "1", false);
    codes[0].record_selection(&step.name, &event, true);
    codes[1].record_selection(&step.name, "1", true);
    codes[2].record_attempt(&step.name, true, None);
    let codes = String::from_iter(codes.iter().map(line));
    let book = check_codes("selections", &codes, &["--gradebook"]);
    assert_eq!(book.column("Total"), ["1", "0", "1"]);
    let flags = book.column("Flags");
    assert_eq!(flags[0], "");
    assert!(
        flags[1].contains("wrong by the key") && flags[2].contains(COUNTED),
        "{flags:?}"
    );
}

#[test]
fn the_answer_to_a_replaced_question_keeps_its_point_with_a_flag() {
    let mut progress = student("Stored [1]", "");
    progress.record_answer("one-service.2", 0, true);
    let book = check_codes("replaced", &line(&progress), &["--gradebook"]);
    assert_eq!(book.column("Total"), ["1"]);
    assert!(book.column("Flags")[0].contains(COUNTED), "{}", book.out);
}
