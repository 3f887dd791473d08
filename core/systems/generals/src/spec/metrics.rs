//! The metrics that are measured in a run of the Byzantine generals.

use super::vector;
use crate::General;
use crate::order::Order;
use crate::spec::faulty::is_bound;
use crate::spec::settings;
use crate::spec::settings::{Algorithm, messages};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::declarations::closed_form::ClosedForm;
use quorumscope_engine::declarations::metric::{CULPRITS, DROPPED, Metric, Unit};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::world::World;

/// All metrics, in the order in which reports list them.
pub(crate) const ALL: &[&Metric] = &[
    &FOOLED, &ATTACK, &RETREAT, &HOLD, &MESSAGES, &FORMULA, &DROPPED, &CULPRITS,
];

const MESSAGES: Metric = Metric::new("messages", Unit::Count, |world| {
    Some(world.stats().total_sent() as f64)
})
.title("Messages")
.description("Total number of messages sent.");

const FORMULA: Metric = Metric::new("messages_by_formula", Unit::Count, |world| {
    Some(formula(world.scenario()))
})
.title("Predicted messages")
.description(
    "The message count by the algorithm's formula if all generals are loyal; an upper bound for \
     phase king.",
);

/// Returns the number of messages that the algorithm's formula predicts for a run without traitors.
fn formula(scenario: &Scenario) -> f64 {
    let settings = settings::read(&scenario.settings, &scenario.membership);
    let m = settings.rounds / settings.algorithm.rounds_per_phase() - 1;
    let commanders = if settings.interactive_consistency {
        scenario.membership.total()
    } else {
        1
    };
    let per_commander = messages(settings.algorithm, scenario.membership.total(), m);
    per_commander as f64 * f64::from(commanders)
}

/// The formula for the message count. It is exact for OM and SM if nothing fails and every message
/// arrives within its round.
pub(crate) const CLOSED_FORMS: &[ClosedForm] = &[ClosedForm::new(MESSAGES.name, |scenario| {
    let own = settings::read(&scenario.settings, &scenario.membership);
    let is_exact = matches!(own.algorithm, Algorithm::Om | Algorithm::Sm)
        && scenario.script.is_empty()
        && scenario.latency.upper_bound()? < own.round
        && Time::ZERO + own.round.times(own.rounds.into()) <= scenario.until;
    is_exact.then(|| formula(scenario))
})
.written(|scenario| {
    let own = settings::read(&scenario.settings, &scenario.membership);
    match (own.algorithm, own.rounds, own.interactive_consistency) {
        (_, 1, false) => "n − 1",
        (_, 1, true) => "n (n − 1)",
        (Algorithm::Sm, _, false) => "(n − 1)²",
        (Algorithm::Sm, _, true) => "n (n − 1)²",
        (.., false) => "(n − 1) + (n − 1)(n − 2) + …",
        (.., true) => "n ((n − 1) + (n − 1)(n − 2) + …)",
    }
})];

const FOOLED: Metric = Metric::new("fooled", Unit::Count, |world| Some(misled(world) as f64))
    .title("Misled generals")
    .description(
        "Loyal generals who disobey a loyal commander or, if there is none, differ from the loyal \
         majority.",
    );

/// Counts the loyal generals who disobey a loyal commander or, without one, differ from the loyal
/// majority.
///
/// If each general commands in turn, a general counts once, however many of his entries are wrong.
fn misled(world: &dyn World) -> usize {
    let scenario = world.scenario();
    let settings = settings::read(&scenario.settings, &scenario.membership);
    let loyal = vector::loyal(world);
    let decision = |general: &General, commander| {
        if settings.interactive_consistency {
            general.decision_under(commander)
        } else {
            general.decisions.last().map(|(_, order, _)| *order)
        }
    };
    let commanders = if settings.interactive_consistency {
        world.nodes()
    } else {
        1
    };
    let mut is_misled = vec![false; loyal.len()];
    for commander in (0..commanders as u16).map(NodeId) {
        let decisions = Vec::from_iter(loyal.iter().map(|general| decision(general, commander)));
        let support = |order: &Order| {
            decisions
                .iter()
                .filter(|decided| **decided == Some(*order))
                .count()
        };
        let has_commander =
            settings.interactive_consistency || settings.initial_attackers.is_none();
        let correct_order = if has_commander && is_bound(world, commander) {
            Some(settings.order_of(commander))
        } else {
            Order::ALL.into_iter().max_by_key(support)
        };
        for (is_misled, decided) in is_misled.iter_mut().zip(&decisions) {
            *is_misled |= decided.is_some() && *decided != correct_order;
        }
    }
    is_misled.iter().filter(|is_misled| **is_misled).count()
}

const ATTACK: Metric = Metric::new("attack", Unit::Count, |world| obeying(world, Order::Attack))
    .title("Obey ATTACK")
    .description("Loyal generals whose latest decision is ATTACK.");

const RETREAT: Metric = Metric::new("retreat", Unit::Count, |world| {
    obeying(world, Order::Retreat)
})
.title("Obey RETREAT")
.description("Loyal generals whose latest decision is RETREAT.");

const HOLD: Metric = Metric::new("hold", Unit::Count, |world| obeying(world, Order::Hold))
    .title("Obey HOLD")
    .description("Loyal generals whose latest decision is HOLD.");

/// Counts the loyal generals whose latest decision is `order`.
///
/// Returns `None` if each general commands in turn, because they then hold a vector and obey no
/// single order.
fn obeying(world: &dyn World, order: Order) -> Option<f64> {
    let scenario = world.scenario();
    let obeys = |general: &&General| {
        let latest = general.decisions.last();
        latest.is_some_and(|(_, decided, _)| *decided == order)
    };
    let count = vector::loyal(world).into_iter().filter(obeys).count();
    let has_vectors =
        settings::read(&scenario.settings, &scenario.membership).interactive_consistency;
    (!has_vectors).then_some(count as f64)
}
