//! Prints the course's stored solutions as JSON, for `tests/browser/solutions.test.mjs`.

use quorumscope_course::lesson::Goal;
use quorumscope_course::library;
use quorumscope_export::source::SourceError;
use serde_json::{Value, json};

fn main() -> Result<(), SourceError> {
    let mut solutions = Vec::new();
    for entry in library::course().lessons {
        for (number, step) in (1..).zip(&entry.lesson.steps) {
            if let Some(solution) = step.solution()? {
                let tested = step.goal().is_some_and(Goal::is_tested);
                let solved = solution.canonical().to_string();
                solutions.push(json!({ "chapter": entry.lesson.id, "step": number,
                    "tested": tested, "solved": solved }));
            }
        }
    }
    println!("{}", Value::from(solutions));
    Ok(())
}
