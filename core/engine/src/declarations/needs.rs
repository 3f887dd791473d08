//! What a setting, an action's argument or a removable rule needs in order to have an effect.

use crate::fault::Family;
use crate::model::parameter::{Parameter, Value};
use crate::model::removable;
use crate::scenario::Scenario;
use crate::{t, text};

/// An input that has an effect only if one of some conditions holds. One with several needs has to
/// meet them all.
#[derive(Clone, Copy, Debug)]
pub struct Need {
    /// The input.
    pub input: ScenarioInput,
    /// The conditions, of which one is enough.
    pub any: &'static [Condition],
}

/// What has a [`Need`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScenarioInput {
    /// The setting with this name.
    Setting(&'static str),
    /// The rule with this name, as the value of `broken`.
    RemovedRule(&'static str),
    /// Workload parameters (`keys`), arguments of script actions (`request.key`) and sizes of roles
    /// (`cast.edges`). With `=value` appended, only that value is meant (`restart.keeps=stale`).
    Paths(&'static [&'static str]),
}

impl ScenarioInput {
    /// Whether it is this field with this value. The `prefix` is that of an action or of `cast`.
    pub(crate) fn is(self, prefix: &str, name: &str, value: &Value) -> bool {
        let is_meant = |path: &&str| {
            let rest = path.strip_prefix(prefix);
            match (rest.and_then(|rest| rest.strip_prefix(name)), value) {
                // An argument that is a flag states nothing when it is off.
                (Some(""), _) => prefix.is_empty() || *value != Value::Flag(false),
                (Some(rest), Value::Name(chosen)) => rest.strip_prefix('=') == Some(chosen),
                _ => false,
            }
        };
        match self {
            Self::Setting(setting) => (prefix, name) == ("", setting),
            Self::RemovedRule(rule) => name == removable::SETTING && *value == Value::Name(rule),
            Self::Paths(paths) => paths.iter().any(is_meant),
        }
    }
}

const fn need(paths: &'static [&'static str], any: &'static [Condition]) -> Need {
    let input = ScenarioInput::Paths(paths);
    Need { input, any }
}

impl Parameter {
    /// The condition that this choice has one of these values.
    #[must_use]
    pub const fn is(&self, values: &'static [&'static str]) -> Condition {
        let mut unchecked = values;
        while let [value, others @ ..] = unchecked {
            self.assert_choice(value);
            unchecked = others;
        }
        Condition::Is(self.name, values)
    }

    /// See [`Condition::On`].
    #[must_use]
    pub const fn is_on(&self) -> Condition {
        Condition::On(self.name)
    }

    /// See [`Condition::AtLeast`].
    #[must_use]
    pub const fn at_least(&self, least: i64) -> Condition {
        Condition::AtLeast(self.name, least)
    }
}

/// A condition on a setting, a workload parameter, or the node count of a role by its plural.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Condition {
    /// A choice has one of these values.
    Is(&'static str, &'static [&'static str]),
    /// A flag is on, a number or a time is above zero, or an optional setting is given.
    On(&'static str),
    /// The opposite of `On`.
    Off(&'static str),
    /// A number is at least this.
    AtLeast(&'static str, i64),
    /// The input itself is a number of at most this limit. A higher one acts like the limit.
    Within(fn(&Scenario) -> i64),
    /// A test of the whole scenario, and a sentence in English for when it fails.
    When(fn(&Scenario) -> bool, &'static str),
    /// Nothing in this system gives it an effect, for this reason: a clause in English.
    Never(&'static str),
}

/// What an input needs that only changes the sizes of messages.
pub const LIMITED_BANDWIDTH: &[Condition] = &[Condition::When(
    |it| it.bandwidth_kbit().is_some(),
    text!("No effect: sizes matter only if bandwidth_mbit limits the uplinks."),
)];

/// The needs of every workload that has the field in their condition.
pub(crate) const OF_WORKLOADS: &[Need] = &[
    need(&["gap_ms"], &[Condition::Is("arrivals", &["closed"])]),
    need(&["zipf_per_mille"], &[Condition::AtLeast("keys", 2)]),
    need(
        &["concurrency"],
        &[Condition::When(
            |it| {
                let scripted = it
                    .script
                    .iter()
                    .filter(|action| action.fault.family == Family::Control);
                it.workload.number("requests").unwrap_or(0) + scripted.count() as i64
                    >= it.concurrency().into()
            },
            text!("A client has fewer requests than it may have in flight: raise requests."),
        )],
    ),
];

/// The needs of the actions that all systems share.
pub(crate) const OF_ACTIONS: &[Need] = &[
    need(
        &["wear.main_role"],
        &[Condition::When(
            |it| it.membership.count(it.spec.main_role()) < it.servers(),
            text!("No effect: n counts all servers."),
        )],
    ),
    need(
        &["request.key"],
        &[Condition::When(
            |it| it.workload.0.contains_key("keys") || it.stores_keys(),
            text!("No effect: this system's requests have no keys."),
        )],
    ),
    need(
        &["request.read"],
        &[Condition::When(
            |it| it.workload.0.contains_key("reads_per_mille"),
            text!("No effect: this system has no reads."),
        )],
    ),
    need(
        &["request.work_ms"],
        &[Condition::When(
            |it| it.workload.0.contains_key("work_ms"),
            text!("No effect: this system's requests have no service time."),
        )],
    ),
];

/// A setting, a workload parameter or a role's node count, by name.
pub(crate) fn lookup(scenario: &Scenario, name: &str) -> Option<Value> {
    let given = (scenario.settings.0.get(name)).or_else(|| scenario.workload.0.get(name));
    let mut roles = scenario.membership.role_ranges();
    let mut count = || roles.find(|(role, _)| role.plural == name);
    (given.cloned()).or_else(|| count().map(|(_, nodes)| Value::Number(nodes.len() as i64)))
}

impl Condition {
    /// Whether it holds for an input with this value.
    pub(crate) fn holds(self, scenario: &Scenario, input: &Value) -> bool {
        let is_on = |name| match lookup(scenario, name) {
            None | Some(Value::Flag(false) | Value::Number(0)) => false,
            Some(Value::Span(span)) => span.0 > 0,
            Some(_) => true,
        };
        match self {
            Self::Is(name, values) => {
                matches!(lookup(scenario, name), Some(Value::Name(it)) if values.contains(&it))
            }
            Self::On(name) => is_on(name),
            Self::Off(name) => !is_on(name),
            Self::AtLeast(name, least) => {
                matches!(lookup(scenario, name), Some(Value::Number(it)) if it >= least)
            }
            Self::Within(most) => !matches!(input, Value::Number(it) if *it > most(scenario)),
            Self::When(holds, _) => holds(scenario),
            Self::Never(_) => false,
        }
    }

    /// What a scenario must state, in its own notation.
    fn requirement(self, scenario: &Scenario) -> String {
        match (self, self.subject().and_then(|it| lookup(scenario, it))) {
            (Self::Is(name, values), _) => format!("{name} = {}", values.join(" | ")),
            (Self::On(name), Some(Value::Flag(_))) => format!("{name} = true"),
            (Self::On(name), Some(_)) => format!("{name} > 0"),
            (Self::On(name), None) => name.into(),
            (Self::Off(name), Some(Value::Flag(_))) => format!("{name} = false"),
            (Self::Off(name), Some(Value::Number(_) | Value::Span(_))) => format!("{name} = 0"),
            (Self::AtLeast(name, least), _) => format!("{name} ≥ {least}"),
            (Self::Off(name), _) => t!("no {name}", name),
            (Self::Within(_) | Self::When(..) | Self::Never(_), _) => String::new(),
        }
    }

    /// The field that it is about.
    #[must_use]
    pub const fn subject(self) -> Option<&'static str> {
        match self {
            Self::Is(name, _) | Self::On(name) | Self::Off(name) | Self::AtLeast(name, _) => {
                Some(name)
            }
            Self::Within(_) | Self::When(..) | Self::Never(_) => None,
        }
    }
}

impl Need {
    /// Why an input is ignored in a scenario that meets none of the conditions.
    pub(crate) fn reason(&self, scenario: &Scenario) -> String {
        match self.any {
            [Condition::When(_, sentence)] => t(sentence).into(),
            [Condition::Never(why)] => t!("No effect: {why}.", why = t(why)),
            [Condition::Within(most)] => t!(
                "It is cut to {most}, the limit of this system.",
                most = most(scenario)
            ),
            any => {
                let each = any.iter().map(|it| it.requirement(scenario));
                let either = |one, other| t!("{one} or {other}", one, other);
                let needs = each.reduce(either).unwrap_or_default();
                t!("No effect: it needs {needs}.", needs)
            }
        }
    }
}
