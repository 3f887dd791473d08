//! The properties of the workloads.
//!
//! Apart from `no-errors`, the checkers see only the requests and replies of clients, so they work
//! for any program. Each implements `HistoryCheck`, and applies to only some of the workloads.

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

use crate::spec::no_errors;
use crate::spec::workload::Workload;
pub(crate) use history_checker::Deadline;
use history_checker::{CLAIMS, Clash, HistoryCheck, checker, clash};
use quorumscope_engine::check::property::Property;
use quorumscope_engine::declarations::facts::Violation;
use quorumscope_engine::model::spec::Focus;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;
use quorumscope_engine::{declare, text};
use settling::Settling;

/// Returns the client operations behind a violation, or `None` if the property is not about client
/// operations.
pub(crate) fn operations<'a>(violation: &Violation<'a>) -> Option<&'a Clash> {
    match violation.property {
        name::VALIDITY => clash::<validity::Validity>(violation),
        name::PROGRESS => clash::<progress::Progress>(violation),
        name::UNIQUE => clash::<pairs::Unique>(violation),
        name::CONVERGENCE => clash::<convergence::Convergence>(violation),
        name::LINEARIZABLE => clash::<linearizable::Linearizable>(violation),
        name::AGREEMENT => clash::<pairs::Agreement>(violation),
        name::EXCLUSION => clash::<pairs::Exclusion>(violation),
        name::BROADCAST_VALIDITY => clash::<broadcast::BroadcastValidity>(violation),
        name::INTEGRITY => clash::<broadcast::Integrity>(violation),
        name::CONSISTENCY => clash::<broadcast::Consistency>(violation),
        name::TOTALITY => clash::<broadcast::Totality>(violation),
        _ => None,
    }
}

/// Returns whether a property applies to a scenario's workload and latency.
pub(crate) fn applies(scenario: &Scenario, property: &Property) -> bool {
    fn of<C: HistoryCheck>(scenario: &Scenario) -> bool {
        C::applies_to(Workload::of(scenario))
            && (!C::IS_LIVENESS || Settling::new(scenario).is_latency_low)
    }
    match property.name {
        name::PROGRESS => of::<progress::Progress>(scenario),
        name::UNIQUE => of::<pairs::Unique>(scenario),
        name::CONVERGENCE => of::<convergence::Convergence>(scenario),
        name::LINEARIZABLE => of::<linearizable::Linearizable>(scenario),
        name::AGREEMENT => of::<pairs::Agreement>(scenario),
        name::EXCLUSION => of::<pairs::Exclusion>(scenario),
        name::BROADCAST_VALIDITY => of::<broadcast::BroadcastValidity>(scenario),
        name::INTEGRITY => of::<broadcast::Integrity>(scenario),
        name::CONSISTENCY => of::<broadcast::Consistency>(scenario),
        name::TOTALITY => of::<broadcast::Totality>(scenario),
        _ => true,
    }
}

/// Selects the most specific property that has been checked, which is the last in `ALL`.
pub(crate) fn focus(world: &dyn World) -> Focus {
    let most_specific = world.properties().iter().rfind(|status| status.checked);
    most_specific.map_or(Focus::Gravest, |status| {
        Focus::Property(status.promise.name)
    })
}

declare!(
    /// All properties. Those that apply to every workload come first.
    pub(crate) const ALL: &[&Property];

    pub(crate) const NO_ERRORS: &Property = no_errors::NO_ERRORS;

    pub(crate) const VALIDITY: &Property = Property::builder("validity")
        .title(text!("Validity"))
        .description(
            "A reply has the right form, and holds only values that clients have submitted.",
        )
        .source("Maelstrom, Workloads")
        .severity(8)
        .claims(CLAIMS)
        .checker(checker::<validity::Validity>);

    pub(crate) const PROGRESS: &Property = Property::builder("progress")
        .title(text!("Liveness"))
        .description(
            "A request succeeds if there was no fault from the settling time before it until its \
             end.",
        )
        .source("Alpern and Schneider 1985")
        .severity(3)
        .claims(CLAIMS)
        .checker(checker::<progress::Progress>);

    pub(crate) const UNIQUE: &Property = Property::builder("unique")
        .title(text!("Unique IDs"))
        .description("No ID is returned twice.")
        .source("Maelstrom, Workloads")
        .severity(7)
        .claims(CLAIMS)
        .checker(checker::<pairs::Unique>)
        .violation(text!("Duplicate ID"));

    pub(crate) const CONVERGENCE: &Property = Property::builder("convergence")
        .title(text!("Convergence"))
        .description(
            "After the settling time without faults, a read reflects every update that was \
             acknowledged before that time.",
        )
        .source("Shapiro et al. 2011")
        .severity(5)
        .claims(CLAIMS)
        .checker(checker::<convergence::Convergence>);

    pub(crate) const LINEARIZABLE: &Property = Property::builder("linearizable")
        .title(text!("Linearizability"))
        .description(
            "Each operation on a key appears to take effect at one instant between its request and \
             its reply.",
        )
        .source("Herlihy and Wing 1990")
        .severity(7)
        .claims(CLAIMS)
        .checker(checker::<linearizable::Linearizable>);

    pub(crate) const AGREEMENT: &Property = Property::builder("agreement")
        .title(text!("Agreement"))
        .description("All proposals return the same value.")
        .source("Lamport 2001")
        .severity(7)
        .claims(CLAIMS)
        .checker(checker::<pairs::Agreement>);

    pub(crate) const EXCLUSION: &Property = Property::builder("exclusion")
        .title(text!("Mutual exclusion"))
        .description(
            "At most one client holds the lock, from the grant until it first sends a release.",
        )
        .source("Dijkstra 1965")
        .severity(7)
        .claims(CLAIMS)
        .checker(checker::<pairs::Exclusion>);

    pub(crate) const BROADCAST_VALIDITY: &Property = Property::builder("broadcast-validity")
        .title(text!("Broadcast validity"))
        .description(
            "After the settling time, every correct server has delivered what a correct server has \
             broadcast.",
        )
        .source("Cachin, Guerraoui and Rodrigues 2011")
        .severity(4)
        .claims(CLAIMS)
        .checker(checker::<broadcast::BroadcastValidity>);

    pub(crate) const INTEGRITY: &Property = Property::builder("integrity")
        .title(text!("Integrity"))
        .description(
            "A correct server delivers at most once in each broadcast, and from a correct sender \
             only what that has broadcast.",
        )
        .source("Cachin, Guerraoui and Rodrigues 2011")
        .severity(7)
        .claims(CLAIMS)
        .checker(checker::<broadcast::Integrity>);

    pub(crate) const CONSISTENCY: &Property = Property::builder("consistency")
        .title(text!("Consistency"))
        .description("No two correct servers deliver different messages in the same broadcast.")
        .source("Cachin, Guerraoui and Rodrigues 2011")
        .severity(7)
        .claims(CLAIMS)
        .checker(checker::<broadcast::Consistency>);

    pub(crate) const TOTALITY: &Property = Property::builder("totality")
        .title(text!("Totality"))
        .description(
            "The settling time after one correct server has delivered in a broadcast, every \
             correct server has.",
        )
        .source("Cachin, Guerraoui and Rodrigues 2011")
        .severity(5)
        .claims(CLAIMS)
        .checker(checker::<broadcast::Totality>);
);
