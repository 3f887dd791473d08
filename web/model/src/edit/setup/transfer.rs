//! Carries the settings of a run over to another system.

use super::{
    Field, byzantine_nodes, check, current_behaviour, loss, with_count, with_loss, with_traitors,
};
use quorumscope_core::engine::model::knob::{self, Parameter};
use quorumscope_core::engine::model::spec::Spec;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::t;

/// The result of [`transferred`].
pub(crate) struct Transfer {
    /// The other system's default run with the settings; `None` if it took none.
    pub(crate) scenario: Option<Scenario>,
    /// The names of what it could not take.
    pub(crate) left: Vec<&'static str>,
}

/// Gives the system `to` those settings of `from` that differ from its default and `opening` runs.
#[must_use]
pub(crate) fn transferred(from: &Scenario, opening: &Scenario, to: &'static Spec) -> Transfer {
    let spec = from.spec;
    // What an attack has set up is no choice of the user's.
    let plain = |it: &Scenario| with_loss(&with_traitors(it, 0, ""), 0);
    let (own, usual) = (plain(from), [Scenario::of(spec), plain(opening)]);
    let traitors = byzantine_nodes(from);
    let is_attacked = !traitors.is_empty()
        && (from.cast, &from.latency, &traitors)
            != (opening.cast, &opening.latency, &byzantine_nodes(opening));
    let (mut next, mut left, mut is_changed) = (Scenario::of(to), Vec::new(), false);
    for field in Field::all(spec) {
        let (is_chosen, source) = match field {
            Field::Byzantine => (is_attacked, from),
            Field::Loss => (![0, loss(opening)].contains(&loss(from)), from),
            // f means little without its n.
            _ if is_attacked && field.sizes_the_cluster(spec) => (true, &own),
            _ => (usual.iter().all(|it| differs(field, &own, it)), &own),
        };
        if !is_chosen {
            continue;
        }
        let changed = copied(field, source, &next).map(|it| it.with_timeouts_following(&next));
        match changed.filter(|it| check(it).is_ok()) {
            Some(changed) => (next, is_changed) = (changed, true),
            None => left.push(title(field, spec)),
        }
    }
    if !byzantine_nodes(&next).is_empty() && current_behaviour(&next) != current_behaviour(from) {
        left.push(t!("Behaviour"));
    }
    if own.script.len() > usual[1].script.len() {
        left.push(t!("Faults"));
    }
    if usual.iter().all(|it| it.seed != own.seed) {
        (next.seed, is_changed) = (own.seed, true);
    }
    Transfer {
        scenario: is_changed.then_some(next),
        left,
    }
}

fn differs(field: Field, own: &Scenario, usual: &Scenario) -> bool {
    let name = field.name(own.spec);
    // A canonical document has no derived defaults, such as a timeout that follows the latency.
    let is_given = |section: &str| {
        let [own, usual] = [own, usual].map(|it| it.canonical()[section][name].take());
        !own.is_null() && own != usual
    };
    match field {
        Field::Count(role) => own.cast.count(role) != usual.cast.count(role),
        Field::Workload(_) => is_given("workload"),
        Field::System(_) => {
            let value = own.settings.0.get(name);
            value != usual.settings.0.get(name) && value != own.default_timeout(name).as_ref()
        }
        Field::Latency => own.latency != usual.latency,
        Field::Fifo => own.is_fifo() != usual.is_fifo(),
        Field::Processing => own.processing() != usual.processing(),
        Field::Bandwidth => own.bandwidth_kbit() != usual.bandwidth_kbit(),
        Field::Loss | Field::Byzantine => false,
    }
}

/// `to` with the value that a field has in `from`; `None` if its system has no such field.
fn copied(field: Field, from: &Scenario, to: &Scenario) -> Option<Scenario> {
    let (name, mut next) = (field.name(from.spec), to.clone());
    let among = |all: &[Parameter]| all.iter().any(|it| it.name == name).then_some(name);
    match field {
        Field::Count(index) => {
            let (role, count) = (counterpart(index, from, to)?, from.cast.count(index));
            let (least, most) = to.spec.roles[role].bounds;
            return (least..=most)
                .contains(&count)
                .then(|| with_count(to, role, count));
        }
        Field::Workload(_) => {
            let value = from.workload.0.get(name).cloned();
            next.workload = knob::with(
                to.spec.workload,
                &to.workload,
                among(to.spec.workload)?,
                value,
            );
        }
        Field::System(_) => {
            next.settings = to.spec.with(
                &to.settings,
                among(to.spec.knobs)?,
                from.settings.0.get(name).cloned(),
            );
        }
        Field::Latency => next.latency = from.latency.clone(),
        Field::Loss => next = with_loss(to, loss(from)),
        Field::Fifo => next.set_fifo(from.is_fifo()),
        Field::Processing => next.set_processing(from.processing()),
        Field::Bandwidth => next.set_bandwidth_kbit(from.bandwidth_kbit()),
        Field::Byzantine => {
            let behaviour = to
                .spec
                .behaviour(current_behaviour(from))
                .or(to.spec.behaviour(current_behaviour(to)))?;
            let count = byzantine_nodes(from).len();
            return Some(with_traitors(to, count, behaviour.name))
                .filter(|it| byzantine_nodes(it).len() == count);
        }
    }
    Some(next)
}

/// The role of `to` with the name of a role of `from`; the largest roles of servers also match.
fn counterpart(index: usize, from: &Scenario, to: &Scenario) -> Option<usize> {
    let largest = |spec: &Spec| {
        let servers = (0..spec.roles.len())
            .rev()
            .filter(|it| spec.roles[*it].serves);
        servers.max_by_key(|it| spec.roles[*it].usual)
    };
    let by_name = to
        .spec
        .roles
        .iter()
        .position(|it| it.plural == from.spec.roles[index].plural);
    by_name.or(largest(to.spec).filter(|_| largest(from.spec) == Some(index)))
}

fn title(field: Field, spec: &Spec) -> &'static str {
    match field {
        Field::Count(index) => t(spec.roles[index].title),
        Field::Workload(index) => t(spec.workload[index].title),
        Field::System(index) => t(spec.knobs[index].title),
        Field::Latency => t!("Latency"),
        Field::Loss => t!("Message loss"),
        Field::Fifo => t!("FIFO channels"),
        Field::Processing => t!("Processing time"),
        Field::Bandwidth => t!("Uplink bandwidth"),
        Field::Byzantine => t!("Byzantine nodes"),
    }
}
