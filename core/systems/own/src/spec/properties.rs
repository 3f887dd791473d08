//! The properties of the workloads. Their checkers see only the requests and replies of clients.

mod broadcast;
mod conflict;
mod convergence;
mod history_checker;
mod linearizable;
mod pairs;
mod progress;
mod register;
mod settling;
mod sums;
mod validity;

use crate::spec::no_errors::NO_ERRORS;
use crate::spec::workload::Workload;
use history_checker::{CLAIMS, Clash, HistoryCheck, checker, clash};
use quorumscope_engine::check::property::Property;
use quorumscope_engine::declarations::facts::Violation;
use quorumscope_engine::model::extensions::Focus;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use settling::Settling;

pub(crate) use history_checker::Deadline;

/// The operations of a violation of a workload's property.
pub(crate) fn operations<'a>(violation: &Violation<'a>) -> Option<&'a Clash> {
    match violation.property {
        "validity" => clash::<validity::Validity>(violation),
        "progress" => clash::<progress::Progress>(violation),
        "unique" => clash::<pairs::Unique>(violation),
        "convergence" => clash::<convergence::Convergence>(violation),
        "linearizable" => clash::<linearizable::Linearizable>(violation),
        "agreement" => clash::<pairs::Agreement>(violation),
        "exclusion" => clash::<pairs::Exclusion>(violation),
        "broadcast-validity" => clash::<broadcast::BroadcastValidity>(violation),
        "integrity" => clash::<broadcast::Integrity>(violation),
        "consistency" => clash::<broadcast::Consistency>(violation),
        "totality" => clash::<broadcast::Totality>(violation),
        _ => None,
    }
}

/// Whether a property applies to a scenario's workload and latency.
pub(crate) fn applies(scenario: &Scenario, property: &Property) -> bool {
    fn of<C: HistoryCheck>(scenario: &Scenario) -> bool {
        C::applies_to(Workload::of(scenario))
            && (!C::IS_LIVENESS || Settling::new(scenario).is_latency_low)
    }
    match property.name {
        "progress" => of::<progress::Progress>(scenario),
        "unique" => of::<pairs::Unique>(scenario),
        "convergence" => of::<convergence::Convergence>(scenario),
        "linearizable" => of::<linearizable::Linearizable>(scenario),
        "agreement" => of::<pairs::Agreement>(scenario),
        "exclusion" => of::<pairs::Exclusion>(scenario),
        "broadcast-validity" => of::<broadcast::BroadcastValidity>(scenario),
        "integrity" => of::<broadcast::Integrity>(scenario),
        "consistency" => of::<broadcast::Consistency>(scenario),
        "totality" => of::<broadcast::Totality>(scenario),
        _ => true,
    }
}

/// The most specific property that has been checked.
pub(crate) fn focus(world: &dyn World) -> Focus {
    let last = world.properties().iter().rfind(|status| status.checked);
    last.map_or(Focus::Gravest, |status| {
        Focus::Property(status.promise.name)
    })
}

/// Those of every workload come first.
pub(crate) const ALL: &[&Property] = &[
    &NO_ERRORS,
    &Property::builder("validity")
        .description("A reply has the right form, and holds only values that clients have submitted.")
        .source("Maelstrom, Workloads")
        .severity(8)
        .claims(CLAIMS)
        .checker(checker::<validity::Validity>),
    &Property::builder("progress")
        .description("A request succeeds if there was no fault from the settling time before it until its end.")
        .source("Alpern and Schneider 1985")
        .severity(3)
        .claims(CLAIMS)
        .checker(checker::<progress::Progress>),
    &Property::builder("unique")
        .description("No ID is returned twice.")
        .source("Maelstrom, Workloads")
        .severity(7)
        .claims(CLAIMS)
        .checker(checker::<pairs::Unique>),
    &Property::builder("convergence")
        .description("After the settling time without faults, a read reflects every update that was acknowledged before that time.")
        .source("Shapiro et al. 2011")
        .severity(5)
        .claims(CLAIMS)
        .checker(checker::<convergence::Convergence>),
    &Property::builder("linearizable")
        .description("Each operation on a key appears to take effect at one instant between its request and its reply.")
        .source("Herlihy and Wing 1990")
        .severity(7)
        .claims(CLAIMS)
        .checker(checker::<linearizable::Linearizable>),
    &Property::builder("agreement")
        .description("All proposals return the same value.")
        .source("Lamport 2001")
        .severity(7)
        .claims(CLAIMS)
        .checker(checker::<pairs::Agreement>),
    &Property::builder("exclusion")
        .description("At most one client holds the lock, from the grant until it first sends a release.")
        .source("Dijkstra 1965")
        .severity(7)
        .claims(CLAIMS)
        .checker(checker::<pairs::Exclusion>),
    &Property::builder("broadcast-validity")
        .description("After the settling time, every correct server has delivered what a correct server has broadcast.")
        .source("Cachin, Guerraoui and Rodrigues 2011")
        .severity(4)
        .claims(CLAIMS)
        .checker(checker::<broadcast::BroadcastValidity>),
    &Property::builder("integrity")
        .description("A correct server delivers at most once in each broadcast, and from a correct sender only what that has broadcast.")
        .source("Cachin, Guerraoui and Rodrigues 2011")
        .severity(7)
        .claims(CLAIMS)
        .checker(checker::<broadcast::Integrity>),
    &Property::builder("consistency")
        .description("No two correct servers deliver different messages in the same broadcast.")
        .source("Cachin, Guerraoui and Rodrigues 2011")
        .severity(7)
        .claims(CLAIMS)
        .checker(checker::<broadcast::Consistency>),
    &Property::builder("totality")
        .description("The settling time after one correct server has delivered in a broadcast, every correct server has.")
        .source("Cachin, Guerraoui and Rodrigues 2011")
        .severity(5)
        .claims(CLAIMS)
        .checker(checker::<broadcast::Totality>),
];
