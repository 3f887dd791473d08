//! Determines what a run was asked to do, and how much of it is done.
//!
//! Work takes the form of clients' requests, or of a decision that the nodes must reach. The
//! default explainers use these functions to tell whether a run finished, and to say what it
//! achieved.

use crate::analysis::requests::Requests;
use crate::analysis::situation::obstacle;
use crate::check::common_properties::PROGRESS;
use crate::check::property::{PropertyStatus, Witness};
use crate::outcome::explainer::{Backlog, Explainer};
use crate::t;
use crate::text::template::{Fields, say};
use crate::world::World;

/// Returns whether a run that has ended has work left.
pub fn is_unfinished(world: &dyn World, explainer: &Explainer) -> bool {
    Backlog::of(Some(explainer)).remains(world)
}

/// Returns the first violation of the property `progress`, if there is one.
pub fn late_response(world: &dyn World) -> Option<&Witness> {
    let mut properties = world.properties().iter();
    properties
        .find(|status| status.promise.name == PROGRESS.name)?
        .witnesses
        .first()
}

/// Returns the status of the property `termination`, which says that the nodes reach a decision, if
/// the system has it.
pub fn termination(world: &dyn World) -> Option<&PropertyStatus> {
    let mut properties = world.properties().iter();
    properties.find(|status| status.promise.name == "termination")
}

/// Returns whether the run ended before the nodes had decided.
pub(crate) fn is_undecided(world: &dyn World) -> bool {
    let is_at_time_limit = world.now() >= world.scenario().until;
    termination(world).is_some_and(|status| !status.holds() || is_at_time_limit && !status.checked)
}

/// Returns the requests that count as the run's work. A programmable system has none, because its
/// requests include probes and may fail by design.
pub fn requests(world: &dyn World) -> Requests {
    if world.scenario().spec.is_programmable() {
        Requests::default()
    } else {
        Requests::of(world)
    }
}

/// Returns a sentence that says how many requests got a response, or `None` if there are no
/// requests.
pub fn answered(world: &dyn World) -> Option<String> {
    let Requests {
        answered: count,
        asked,
        ..
    } = requests(world);
    if asked == 0 {
        return None;
    }
    Some(if count == 0 {
        t!(
            "{asked:The request was not|None of the # requests was} answered.",
            asked
        )
    } else if count < asked {
        t!(
            "{count} of {asked} requests {count:was|were} answered.",
            count,
            asked
        )
    } else if asked == 2 {
        t!("Both requests were answered.").into()
    } else {
        t!(
            "{asked:The request was|All # requests were} answered.",
            asked
        )
    })
}

/// Returns the system's own explanation of why it currently makes no progress, as a sentence.
pub fn alert(world: &dyn World) -> Option<String> {
    Some(sentence(world, obstacle(world)?.full))
}

/// Returns the sentence that states the result of a run at rest.
///
/// The system's own conclusion is preferred, then the number of answered requests, and then a
/// property that held.
pub fn conclusion(world: &dyn World) -> String {
    let system_conclusion = world
        .visuals()
        .conclusion()
        .map(|clause| sentence(world, clause));
    let result = system_conclusion
        .or_else(|| answered(world))
        .or_else(|| kept(world));
    result.unwrap_or_else(|| t!("No property could be checked.").into())
}

/// Returns a sentence about the most specific property that was checked and holds. That is the last
/// such property, since those common to all programs are listed first.
fn kept(world: &dyn World) -> Option<String> {
    let mut properties = world.properties().iter();
    let property = properties.rfind(|status| status.is_satisfied())?.promise;
    let title = world.scenario().spec.property_title(property.name);
    Some(t!(
        "The property “{title}” was checked and was not violated.",
        title
    ))
}

/// Turns a clause into a sentence, with a capital and a full stop. A node's name keeps its case.
pub fn sentence(world: &dyn World, clause: String) -> String {
    say(
        "{What}.",
        &Fields::new(&world.scenario().membership).text("what", clause),
    )
    .text
}
