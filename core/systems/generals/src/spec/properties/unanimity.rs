//! Unanimity: if all loyal generals start with the same value, they decide on it.

use super::faulty::AmongCorrect;
use super::{ORDERS, phase_king_bound, traitors, untolerated_fault};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{ClaimFilter, Guarantee, Property};
use quorumscope_engine::shared::decisions::Unanimity;
use quorumscope_engine::{t, text};

pub(super) const UNANIMITY: Property = Property::builder(text!("unanimity"))
    .title(text!("Unanimity"))
    .description(
        "If all loyal generals start the first phase with the same value, they decide on that \
         value.",
    )
    .source("Berman, Garay & Perry, Towards optimal distributed consensus, FOCS 1989")
    .severity(7)
    .guarantee(given)
    .claims(&[ClaimFilter::Reached])
    .checker(|scenario| {
        let says = "all loyal generals started with {wanted}, but {who} obeys {other}";
        AmongCorrect::check(scenario, Unanimity::new(ORDERS, says, &[]))
    });

/// Returns whether unanimity is guaranteed under these assumptions, and if not, why.
fn given(assumptions: &FaultAssumptions) -> Guarantee {
    let (settings, traitors) = match traitors(assumptions) {
        Ok(known) => known,
        Err(why) => return why,
    };
    if settings.algorithm.rounds_per_phase() == 1 {
        return Guarantee::Never(
            t!("This applies only to phase king, where every general has an initial value.").into(),
        );
    }
    let n = u32::from(assumptions.membership.total());
    phase_king_bound(&settings, n, traitors)
        .map(|guarantee| super::counting_failed(assumptions, guarantee))
        .or_else(|| untolerated_fault(assumptions))
        .unwrap_or(Guarantee::Promised)
}
