//! What a run was asked to do, and how much of it is done.

use crate::analysis::requests::Requests;
use crate::analysis::situation::obstacle;
use crate::check::common_properties::PROGRESS;
use crate::check::property::{PropertyStatus, Witness};
use crate::outcome::explainer::{Backlog, Explainer};
use crate::t;
use crate::text::template::{Fields, say};
use crate::world::World;

/// Whether an ended run has work left.
pub fn is_unfinished(world: &dyn World, explainer: &Explainer) -> bool {
    Backlog::of(Some(explainer)).remains(world)
}

/// The violation of the property `progress`, if there is one.
pub fn late_response(world: &dyn World) -> Option<&Witness> {
    let mut all = world.properties().iter();
    all.find(|status| status.promise.name == PROGRESS.name)?
        .witnesses
        .first()
}

/// The property that the nodes reach their decision, if the system has it.
pub fn termination(world: &dyn World) -> Option<&PropertyStatus> {
    let mut all = world.properties().iter();
    all.find(|status| status.promise.name == "termination")
}

/// Whether the run ended before the nodes had decided.
pub(crate) fn is_undecided(world: &dyn World) -> bool {
    let is_cut = world.now() >= world.scenario().until;
    termination(world).is_some_and(|it| !it.holds() || is_cut && !it.checked)
}

/// The requests that count. Those of a program include probes, and may fail by design.
pub fn requests(world: &dyn World) -> Requests {
    if world.scenario().spec.is_programmable() {
        Requests::default()
    } else {
        Requests::of(world)
    }
}

/// How many requests got a response, as a sentence; `None` if there are no requests.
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

/// The system's own account of why it makes no progress now, as a sentence.
pub fn alert(world: &dyn World) -> Option<String> {
    Some(sentence(world, obstacle(world)?.full))
}

/// The result that the stage states at rest, as a sentence.
pub fn conclusion(world: &dyn World) -> String {
    let own = world.visuals().conclusion().map(|it| sentence(world, it));
    let result = own.or_else(|| answered(world)).or_else(|| kept(world));
    result.unwrap_or_else(|| t!("No property could be checked.").into())
}

/// The most specific property that was checked and holds. Those of every program are listed first.
fn kept(world: &dyn World) -> Option<String> {
    let mut all = world.properties().iter();
    let property = all.rfind(|status| status.is_satisfied())?.promise;
    let title = world.scenario().spec.property_title(property.name);
    Some(t!(
        "The property “{title}” was checked and was not violated.",
        title
    ))
}

/// A clause as a sentence. A node's name keeps its case.
pub fn sentence(world: &dyn World, clause: String) -> String {
    say(
        "{What}.",
        &Fields::new(&world.scenario().membership).text("what", clause),
    )
    .text
}
