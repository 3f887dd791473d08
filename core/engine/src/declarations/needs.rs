//! Declares what a setting, an action's argument or a removable rule needs in order to have an
//! effect.
//!
//! Some inputs of a scenario matter only in combination with others. For example, the size of a
//! message matters only if bandwidth is limited. A [`Need`] records such a dependency, so that a
//! user who sets an ineffective input can be told why it is ignored.

use crate::fault::Family;
use crate::model::parameter::{Parameter, Value};
use crate::model::removable;
use crate::scenario::Scenario;
use crate::{t, text};

/// A requirement that an input must meet to have an effect. An input with several needs must meet
/// them all.
#[derive(Clone, Copy, Debug)]
pub struct Need {
    /// The input that has the need.
    pub input: ScenarioInput,
    /// The conditions that meet the need. Any one of them is enough.
    pub any: &'static [Condition],
}

/// A part of a scenario that can have a [`Need`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScenarioInput {
    /// The setting with this name.
    Setting(&'static str),
    /// The rule with this name, when the setting `broken` removes it.
    RemovedRule(&'static str),
    /// Workload parameters (`keys`), arguments of script actions (`request.key`) or sizes of roles
    /// (`cast.edges`). A path that ends in `=value` matches only that value
    /// (`restart.keeps=stale`).
    Paths(&'static [&'static str]),
}

impl ScenarioInput {
    /// Returns whether this input matches the field `name` with the given value. `prefix` is the
    /// part of the path that names an action or `cast`, or is empty.
    pub(crate) fn is(self, prefix: &str, name: &str, value: &Value) -> bool {
        // A path matches if it consists of the prefix and the name, optionally followed by
        // `=value`.
        let is_meant = |path: &&str| {
            let suffix = path.strip_prefix(prefix);
            match (suffix.and_then(|suffix| suffix.strip_prefix(name)), value) {
                // An argument that is a flag asks for nothing when it is off.
                (Some(""), _) => prefix.is_empty() || *value != Value::Flag(false),
                (Some(suffix), Value::Name(chosen)) => suffix.strip_prefix('=') == Some(chosen),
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
    /// Returns the condition that this choice parameter has one of `values`.
    #[must_use]
    pub const fn is(&self, values: &'static [&'static str]) -> Condition {
        // Check each value against the parameter's choices. A `const fn` cannot use an iterator for
        // this.
        let mut unchecked = values;
        while let [value, others @ ..] = unchecked {
            self.assert_choice(value);
            unchecked = others;
        }
        Condition::Is(self.name, values)
    }

    /// Returns the condition that this parameter is on. See [`Condition::On`].
    #[must_use]
    pub const fn is_on(&self) -> Condition {
        Condition::On(self.name)
    }

    /// Returns the condition that this parameter is at least `least`.
    #[must_use]
    pub const fn at_least(&self, least: i64) -> Condition {
        Condition::AtLeast(self.name, least)
    }
}

/// A condition on a scenario. Most variants name a setting, a workload parameter, or the plural of
/// a role, which stands for its node count.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Condition {
    /// The named choice has one of these values.
    Is(&'static str, &'static [&'static str]),
    /// The named flag is on, the named number or time is above zero, or the named optional setting
    /// is given.
    On(&'static str),
    /// The opposite of `On`.
    Off(&'static str),
    /// The named number is at least this large.
    AtLeast(&'static str, i64),
    /// The input itself is a number of at most this limit. A higher number acts like the limit.
    Within(fn(&Scenario) -> i64),
    /// The whole scenario passes this test. The English sentence is shown if it fails.
    When(fn(&Scenario) -> bool, &'static str),
    /// The input never has an effect in this system. The reason is given as an English clause.
    Never(&'static str),
}

/// The condition for an input that only changes the sizes of messages.
pub const LIMITED_BANDWIDTH: &[Condition] = &[Condition::When(
    |scenario| scenario.bandwidth_kbit().is_some(),
    text!("No effect: sizes matter only if bandwidth_mbit limits the uplinks."),
)];

/// The needs of workload parameters. Each applies to every workload that has the field named in its
/// condition.
pub(crate) const OF_WORKLOADS: &[Need] = &[
    need(&["gap_ms"], &[Condition::Is("arrivals", &["closed"])]),
    need(&["zipf_per_mille"], &[Condition::AtLeast("keys", 2)]),
    need(
        &["concurrency"],
        &[Condition::When(
            |scenario| {
                let scripted = scenario
                    .script
                    .iter()
                    .filter(|action| action.fault.family == Family::Control);
                scenario.workload.number("requests").unwrap_or(0) + scripted.count() as i64
                    >= scenario.concurrency().into()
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
            |scenario| scenario.membership.count(scenario.spec.main_role()) < scenario.servers(),
            text!("No effect: n counts all servers."),
        )],
    ),
    need(
        &["request.key"],
        &[Condition::When(
            |scenario| scenario.workload.0.contains_key("keys") || scenario.stores_keys(),
            text!("No effect: this system's requests have no keys."),
        )],
    ),
    need(
        &["request.read"],
        &[Condition::When(
            |scenario| scenario.workload.0.contains_key("reads_per_mille"),
            text!("No effect: this system has no reads."),
        )],
    ),
    need(
        &["request.work_ms"],
        &[Condition::When(
            |scenario| scenario.workload.0.contains_key("work_ms"),
            text!("No effect: this system's requests have no service time."),
        )],
    ),
];

/// Looks up a setting, a workload parameter or a role's node count by name.
pub(crate) fn lookup(scenario: &Scenario, name: &str) -> Option<Value> {
    let given = (scenario.settings.0.get(name)).or_else(|| scenario.workload.0.get(name));
    let mut roles = scenario.membership.role_ranges();
    let mut count = || roles.find(|(role, _)| role.plural == name);
    (given.cloned()).or_else(|| count().map(|(_, nodes)| Value::Number(nodes.len() as i64)))
}

impl Condition {
    /// Returns whether the condition holds in `scenario`, for an input with the value `input`.
    pub(crate) fn holds(self, scenario: &Scenario, input: &Value) -> bool {
        let is_on = |name| match lookup(scenario, name) {
            None | Some(Value::Flag(false) | Value::Number(0)) => false,
            Some(Value::Span(span)) => span.0 > 0,
            Some(_) => true,
        };
        match self {
            Self::Is(name, values) => {
                matches!(lookup(scenario, name), Some(Value::Name(actual)) if values.contains(&actual))
            }
            Self::On(name) => is_on(name),
            Self::Off(name) => !is_on(name),
            Self::AtLeast(name, least) => {
                matches!(lookup(scenario, name), Some(Value::Number(actual)) if actual >= least)
            }
            Self::Within(most) => {
                !matches!(input, Value::Number(actual) if *actual > most(scenario))
            }
            Self::When(holds, _) => holds(scenario),
            Self::Never(_) => false,
        }
    }

    /// Formats what a scenario must state to meet the condition, in the notation of scenarios.
    fn requirement(self, scenario: &Scenario) -> String {
        match (self, self.subject().and_then(|name| lookup(scenario, name))) {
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

    /// Returns the name of the field that the condition is about, if there is one.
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
    /// Explains why the input is ignored in a scenario that meets none of the conditions.
    pub(crate) fn reason(&self, scenario: &Scenario) -> String {
        match self.any {
            [Condition::When(_, sentence)] => t(sentence).into(),
            [Condition::Never(why)] => t!("No effect: {why}.", why = t(why)),
            [Condition::Within(most)] => t!(
                "It is cut to {most}, the limit of this system.",
                most = most(scenario)
            ),
            conditions => {
                let requirements = conditions
                    .iter()
                    .map(|condition| condition.requirement(scenario));
                let either = |one, other| t!("{one} or {other}", one, other);
                let needs = requirements.reduce(either).unwrap_or_default();
                t!("No effect: it needs {needs}.", needs)
            }
        }
    }
}
