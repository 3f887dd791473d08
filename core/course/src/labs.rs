//! The built-in programming labs: `course/labs.md` and its lessons `lab-NAME`.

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

/// The tests of a fault that a lab's own starter had: the step, the run's name, and the first
/// version whose starter passes it.
const MENDED_STARTERS: [(&str, &str, [u32; 2]); 1] = [("lab-bracha.program", "posing", [0, 14])];

/// A step without the tests that its starter failed in this version, which must cost no mark.
pub(crate) fn as_handed_out(step: &Rc<Step>, version: Option<&str>) -> Rc<Step> {
    let mut step = Rc::clone(step);
    for (name, run, mended) in MENDED_STARTERS {
        if step.name == name
            && version.is_some_and(|version| crate::code::is_before(version, mended))
        {
            Rc::make_mut(&mut step).runs.retain(|it| it.name != run);
        }
    }
    step
}

/// The names of all labs, in order.
pub fn names() -> impl Iterator<Item = &'static str> {
    NAMES.into_iter()
}

/// The identifiers of the labs' lessons, in order.
pub(crate) fn ids() -> impl Iterator<Item = String> {
    names().map(|name| format!("{PREFIX}{name}"))
}

/// Whether this is the identifier of a built-in lab's lesson.
pub(crate) fn is_lesson(id: &str) -> bool {
    names().any(|name| id.strip_prefix(PREFIX) == Some(name))
}

/// Whether an identifier names the list of labs or one of its lessons.
#[must_use]
pub fn contains(id: &str) -> bool {
    id == ID || is_lesson(id)
}

/// All labs, in the current language.
#[must_use]
pub fn course() -> Curriculum {
    library::curriculum(ID)
}

/// A lab's first run, with its starter; `None` if there is no such lab or `own` is unavailable.
#[must_use]
pub fn scenario(name: &str) -> Option<Scenario> {
    let lesson = library::chapter(&format!("{PREFIX}{name}"))?;
    let step = lesson.steps.iter().find(|step| step.is_lab())?;
    step.runs.first()?.scenario().ok()
}
