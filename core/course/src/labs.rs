//! The built-in programming labs, in which a student completes a starter program.
//!
//! The file `course/labs.md` lists the labs, and each lab is a lesson with the identifier
//! `lab-NAME`.

use super::curriculum::Curriculum;
use super::lesson::Step;
use super::library;
use quorumscope_engine::scenario::Scenario;
use std::rc::Rc;

/// The identifier of the list of labs.
pub const ID: &str = "labs";
const PREFIX: &str = "lab-";

const NAMES: [&str; 8] = [
    "echo",
    "ids",
    "broadcast",
    "gossip",
    "counter",
    "register",
    "traitor",
    "bracha",
];

/// The test runs that failed because of a bug in a lab's own starter program. Each entry has the
/// step's name, the run's name, and the first version whose starter passes the run.
const MENDED_STARTERS: [(&str, &str, [u32; 2]); 1] = [("lab-bracha.program", "posing", [0, 14])];

/// Returns the step without the test runs that its starter program failed in `version`. A student
/// who was given that starter must lose no marks for those runs.
pub(crate) fn as_handed_out(step: &Rc<Step>, version: Option<&str>) -> Rc<Step> {
    let mut step = Rc::clone(step);
    for (step_name, run_name, mended_in) in MENDED_STARTERS {
        if step.name == step_name
            && version.is_some_and(|version| crate::code::is_before(version, mended_in))
        {
            Rc::make_mut(&mut step)
                .runs
                .retain(|test| test.name != run_name);
        }
    }
    step
}

/// Returns the names of all labs, in order.
pub fn names() -> impl Iterator<Item = &'static str> {
    NAMES.into_iter()
}

/// Returns the identifiers of the labs' lessons, in order.
pub(crate) fn ids() -> impl Iterator<Item = String> {
    names().map(|name| format!("{PREFIX}{name}"))
}

/// Returns whether `id` is the identifier of a built-in lab's lesson.
pub(crate) fn is_lesson(id: &str) -> bool {
    names().any(|name| id.strip_prefix(PREFIX) == Some(name))
}

/// Returns whether `id` names the list of labs or one of its lessons.
#[must_use]
pub fn contains(id: &str) -> bool {
    id == ID || is_lesson(id)
}

/// Returns all labs as a curriculum, in the current language.
#[must_use]
pub fn course() -> Curriculum {
    library::curriculum(ID)
}

/// Returns the scenario of a lab's first run, with the starter program. Returns `None` if there is
/// no such lab, or if the system `own` is unavailable.
#[must_use]
pub fn scenario(name: &str) -> Option<Scenario> {
    let lesson = library::chapter(&format!("{PREFIX}{name}"))?;
    let step = lesson.steps.iter().find(|step| step.is_lab())?;
    step.runs.first()?.scenario().ok()
}
