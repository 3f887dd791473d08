//! Decides whether a program passes one of a lab's fixed runs.

use crate::lesson::evaluation::scope;
use crate::lesson::{Goal, Step};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::world::World;
use quorumscope_export::source::SourceError;

/// When and why a run fails.
pub(super) struct Cause {
    pub(super) at: Time,
    /// A clause or sentence for the learner.
    pub(super) description: String,
}

/// Why the run at `index` fails; `None` if it passes.
///
/// That run has ended, or was stopped at a violation of a property that the goal requires. Its
/// events are recorded only if a query can read them. The other `worlds` have finished only if the
/// goal names one of them.
pub(super) fn judge(
    step: &Step,
    goal: &Goal,
    worlds: &[&dyn World],
    index: usize,
) -> Result<Option<Cause>, SourceError> {
    let (world, mut runs) = (worlds[index], worlds.to_vec());
    runs[0] = world;
    let Some(unmet) = goal.unmet(&scope(step, &runs)?)? else {
        return Ok(None);
    };
    Ok(first_violation(world).or_else(|| {
        Some(Cause {
            at: world.now(),
            description: unmet.problem.to_string(),
        })
    }))
}

/// A run's first violation.
pub(super) fn first_violation(world: &dyn World) -> Option<Cause> {
    let properties = world.properties();
    let violated = properties
        .iter()
        .filter_map(|it| Some((it.promise, it.witnesses.first()?)));
    let (property, witness) = violated.min_by_key(|(_, witness)| witness.at)?;
    let title = world.scenario().spec.property_title(property.name);
    Some(Cause {
        at: witness.at,
        description: format!("{title}: {}", witness.says),
    })
}
