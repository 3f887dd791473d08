//! Prints the course's stored solutions as JSON, for `tests/browser/solutions.test.mjs`.

use quorumscope_core::course::Task;
use quorumscope_core::course::chapters::{LISTED, whole};
use serde_json::{Value, json};

fn main() {
    let mut solutions = Vec::new();
    for (index, listed) in LISTED.iter().enumerate() {
        let steps = whole(index).into_iter().flat_map(|chapter| chapter.steps);
        for (number, step) in (1..).zip(steps) {
            if let Task::Do { solved, .. } | Task::Build { solved, .. } = step.task {
                let (chapter, task) = (listed.name, step.task.name());
                solutions.push(
                    json!({ "chapter": chapter, "step": number, "task": task, "solved": solved }),
                );
            }
        }
    }
    println!("{}", Value::from(solutions));
}
