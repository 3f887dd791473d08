//! Agreement (IC1): all loyal lieutenants obey the same order.

use super::faulty::AmongCorrect;
use super::settings::{Algorithm, Tie};
use super::{
    ORDERS, oral_bound, phase_king_bound, tolerated_by_rounds, too_few_generals, too_few_phases,
    too_few_rounds, traitors, untolerated_fault,
};
use quorumscope_engine::check::assumptions::FaultAssumptions;
use quorumscope_engine::check::property::{ClaimFilter, Guarantee, Property};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::wording::Declared;
use quorumscope_engine::shared::decisions::AgreementChecker;
use quorumscope_engine::{t, text};

pub(super) const IC1: Declared<Property> = Property::builder("IC1")
    .title(text!("Agreement (IC1)"))
    .description("All loyal lieutenants obey the same order.")
    .source("Lamport, Shostak & Pease, The Byzantine generals problem, TOPLAS 1982, section 1")
    .severity(9)
    .guarantee(given)
    .claims(&[ClaimFilter::Reached])
    .checker(|scenario| {
        AmongCorrect::check(
            scenario,
            AgreementChecker::new(ORDERS, "{first} obeys {one}, but {second} obeys {other}"),
        )
    })
    .means(Meaning::Termination);

/// Returns whether agreement is guaranteed under these assumptions, and if not, why.
fn given(assumptions: &FaultAssumptions) -> Guarantee {
    let (settings, traitors) = match traitors(assumptions) {
        Ok(settings_and_count) => settings_and_count,
        Err(why) => return why,
    };
    let n = u32::from(assumptions.membership.total());
    let m = tolerated_by_rounds(&settings);
    let why = match settings.algorithm {
        Algorithm::Om if traitors > m && n <= 3 * traitors => Some(oral_bound(traitors)),
        Algorithm::Om => too_few_generals(n, m, traitors)
            .or_else(|| too_few_rounds(traitors, m))
            .or_else(|| private_tie_break(settings.tie, traitors)),
        Algorithm::Sm => too_few_rounds(traitors, m),
        _ => phase_king_bound(&settings, n, traitors).or_else(|| too_few_phases(traitors, m)),
    };
    why.map(|guarantee| super::counting_failed(assumptions, guarantee))
        .or_else(|| untolerated_fault(assumptions))
        .unwrap_or(Guarantee::Promised)
}

/// Withdraws the guarantee if each lieutenant breaks a tie by the order that he received. The proof
/// of OM(m) needs all lieutenants to break a tie in the same way.
fn private_tie_break(tie: Tie, traitors: u32) -> Option<Guarantee> {
    let why =
        "Each lieutenant breaks a tie by the order that he received, which a traitor can vary.";
    (tie == Tie::Own && traitors > 0).then(|| Guarantee::NotNow(t(why).into()))
}
