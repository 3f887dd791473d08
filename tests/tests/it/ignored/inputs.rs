//! Lists everything that a scenario can state, as the registry declares it, with values to try.

use quorumscope_engine::declarations::demo;
use quorumscope_engine::fault::{Behaviour, Family, Fault, actions};
use quorumscope_engine::model::parameter::{Parameter, ParameterType};
use quorumscope_engine::model::removable;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::scenario::Scenario;
use quorumscope_testkit::expected::expected;
use serde_json::{Value, json};

/// The times at which an added action begins, in milliseconds.
const TIMES_MS: [u64; 3] = [0, 130, 1300];

/// A single thing that a scenario can state, such as a setting or an action's argument.
pub(super) struct Input {
    spec: &'static Spec,
    place: Place,
    /// The parameter, or `None` for a behaviour as a whole.
    parameter: Option<&'static Parameter>,
    /// For the setting that removes a rule, that rule.
    choice: Option<&'static str>,
}

#[derive(Clone, Copy)]
enum Place {
    Section(&'static str),
    Action(&'static Fault, Option<&'static Behaviour>),
}

/// Returns the default settings, and then each other value of each choice and flag.
pub(super) fn variants_of(spec: &'static Spec) -> Vec<(&'static str, Value)> {
    let mut all = vec![("", Value::Null)];
    let defaults = Scenario::of(spec).to_value();
    for setting in spec
        .parameters
        .iter()
        .filter(|parameter| parameter.voids_guarantees.is_empty())
    {
        let values = match setting.value_type {
            ParameterType::Flag => vec![json!(false), json!(true)],
            ParameterType::Choice(names) => names.iter().map(|name| json!(name)).collect(),
            ParameterType::Number { min, max } if max == min + 1 => vec![json!(min), json!(max)],
            _ => Vec::new(),
        };
        let others = values.into_iter();
        let others = others.filter(|value| *value != defaults["settings"][setting.name]);
        all.extend(others.map(|value| (setting.name, value)));
    }
    all
}

pub(super) fn inputs_of(spec: &'static Spec) -> Vec<Input> {
    let mut all = Vec::new();
    let mut add = |place, parameter: Option<&'static Parameter>| {
        let choices = match parameter.filter(|parameter| parameter.name == removable::SETTING) {
            Some(rules) => spec.names(rules.value_type).into_iter().map(Some).collect(),
            None => vec![None],
        };
        all.extend(choices.into_iter().map(|choice| Input {
            spec,
            place,
            parameter,
            choice,
        }));
    };
    for (section, parameters) in [("settings", spec.parameters), ("workload", spec.workload)] {
        // A demo only affects the page, whose own tests check that.
        for parameter in parameters
            .iter()
            .filter(|parameter| parameter.name != demo::SETTING)
        {
            add(Place::Section(section), Some(parameter));
        }
    }
    for fault in actions::accepted_by(spec) {
        if fault
            .parameters
            .iter()
            .any(|parameter| parameter.value_type == ParameterType::Behaviour)
        {
            for &behaviour in spec.behaviours {
                let place = Place::Action(fault, Some(behaviour));
                add(place, None);
                // Some arguments only select among a node's messages, and the run warns if no
                // message is left.
                let arguments = behaviour
                    .parameters
                    .iter()
                    .filter(|parameter| !matches!(parameter.name, "kinds" | "to" | "per_mille"));
                arguments.for_each(|argument| add(place, Some(argument)));
            }
        } else if is_up_to_the_system(fault, spec) {
            let arguments = fault.parameters.iter();
            let arguments = arguments.filter(|argument| argument.name != "old_messages");
            for argument in
                arguments.filter(|argument| !matches!(argument.value_type, ParameterType::Node(_)))
            {
                add(Place::Action(fault, None), Some(argument));
            }
        }
    }
    all
}

/// Returns whether a fault's effect depends on the system. The arguments of all other actions shape
/// the network and the clocks in the same way for every system. The run warns of such a fault if it
/// affects no message.
fn is_up_to_the_system(fault: &Fault, spec: &Spec) -> bool {
    spec.owns(fault)
        || fault.family == Family::Control
        || matches!(fault.name, "restart" | "weaken")
}

impl Input {
    /// Returns the input's name, as a system's declaration of needs writes it.
    pub(super) fn name(&self) -> String {
        let owner = match self.place {
            Place::Section(_) => String::new(),
            Place::Action(fault, behaviour) => {
                format!(
                    "{}.",
                    behaviour.map_or(fault.name, |behaviour| behaviour.name)
                )
            }
        };
        let choice = self
            .choice
            .map(|rule| format!("={rule}"))
            .unwrap_or_default();
        format!(
            "{owner}{}{choice}",
            self.parameter.map_or("", |parameter| parameter.name)
        )
    }

    /// Returns the input's value in the scenario's last action, if the input is a choice of that
    /// action.
    pub(super) fn choice_in(&self, scenario: &Scenario) -> Option<String> {
        let parameter = self.parameter.filter(|_| self.is_of_action())?;
        let is_choice = matches!(
            parameter.value_type,
            ParameterType::Choice([_, ..]) | ParameterType::Disk
        );
        let value = scenario.script.last()?.args.name(parameter.name);
        value.filter(|_| is_choice).map(String::from)
    }

    pub(super) fn is_rule(&self) -> bool {
        self.parameter
            .is_some_and(|parameter| parameter.name == removable::SETTING)
    }

    pub(super) const fn is_of_action(&self) -> bool {
        matches!(self.place, Place::Action(..))
    }

    /// Returns whether the input is a whole action, so that the scenario without it has one action
    /// less.
    pub(super) const fn adds_action(&self) -> bool {
        self.parameter.is_none()
    }

    pub(super) fn is_tried_under(&self, setting: &str) -> bool {
        match (self.place, self.parameter) {
            (Place::Section(_), Some(parameter)) => parameter.name != setting,
            (Place::Action(_, Some(_)), Some(_)) => setting.is_empty(),
            _ => true,
        }
    }

    /// Returns the paths under which a warning may name the input.
    pub(super) fn path(&self, scenario: &Scenario) -> Vec<String> {
        let name = self
            .parameter
            .map_or("behaviour", |parameter| parameter.name);
        match self.place {
            Place::Section(section) => vec![format!("{section}.{name}"), name.into()],
            Place::Action(..) => vec![format!("script[{}].{name}", scenario.script.len() - 1)],
        }
    }

    /// Returns pairs of documents, one without the input and one with it.
    pub(super) fn pairs(&self, base: &Value) -> Vec<(Value, Value)> {
        let Ok(scenario) = Scenario::from_value(base) else {
            return Vec::new();
        };
        let values = match (self.choice, self.parameter) {
            (Some(choice), _) => vec![json!(choice)],
            (None, Some(parameter)) => self.samples(parameter, &scenario),
            (None, None) => vec![Value::Null],
        };
        let name = self.parameter.map_or("", |parameter| parameter.name);
        let mut all = Vec::new();
        let Place::Action(fault, behaviour) = self.place else {
            let Place::Section(section) = self.place else {
                unreachable!()
            };
            let mut without = base.clone();
            without[section]
                .as_object_mut()
                .map(|object| object.remove(name));
            without.as_object_mut().unwrap().remove(name);
            without
                .as_object_mut()
                .unwrap()
                .retain(|_, field| !field.is_null());
            for value in values {
                let mut with = without.clone();
                with[section][name] = value;
                all.push((without.clone(), with));
            }
            return all;
        };
        let added = |action: &Value| {
            let mut document = base.clone();
            let script = base["script"].as_array().into_iter().flatten();
            document["script"] = script.chain([action]).cloned().collect();
            document
        };
        for action in self.actions(fault, behaviour, &scenario) {
            if self.adds_action() {
                all.push((base.clone(), added(&action)));
                continue;
            }
            for value in &values {
                let mut with = action.clone();
                with[name] = value.clone();
                all.push((added(&action), added(&with)));
            }
        }
        all
    }

    /// Returns the action with its required arguments, at several nodes and times.
    fn actions(&self, fault: &Fault, behaviour: Option<&Behaviour>, of: &Scenario) -> Vec<Value> {
        let own = behaviour.map_or(&[][..], |behaviour| behaviour.parameters);
        let mut all = Vec::new();
        for (turn, at) in TIMES_MS.into_iter().cycle().take(6).enumerate() {
            let mut action = json!({ "do": fault.name, "at_ms": at });
            let required = fault
                .parameters
                .iter()
                .chain(own)
                .filter(|parameter| parameter.is_required());
            for (place, parameter) in required.enumerate() {
                let values = self.samples(parameter, of);
                let value = values.get((turn / 2 + place) % values.len().max(1));
                action[parameter.name] = value.cloned().unwrap_or_default();
            }
            if let Some(behaviour) = behaviour {
                action["behaviour"] = behaviour.name.into();
            }
            if self.name() == "restart.lost_writes" {
                action["keeps"] = "stale".into();
            }
            all.push(action);
        }
        all
    }

    fn samples(&self, parameter: &Parameter, of: &Scenario) -> Vec<Value> {
        let servers = i64::from(of.servers());
        let within = |min: i64, max: i64| {
            let mut all =
                Vec::from([2, 1, 0, 3, 40, 500, 5000].map(|number: i64| number.clamp(min, max)));
            all.dedup();
            all
        };
        match parameter.value_type {
            ParameterType::Node(among) => {
                let all: Vec<_> = of
                    .membership
                    .matching(among)
                    .map(|node| json!(node))
                    .collect();
                let some = [all.first(), all.get(all.len() / 2), all.last(), all.get(1)];
                some.into_iter().flatten().cloned().collect()
            }
            ParameterType::NodeOrAll => vec![json!(0), json!(1)],
            ParameterType::Nodes | ParameterType::Members => {
                let last = of.total_nodes() - 1;
                vec![json!([1]), json!([0, 1]), json!([0, 1, 2]), json!([last])]
            }
            ParameterType::Groups => vec![json!([[1], [2, 3]]), json!([[1], [2]])],
            ParameterType::Paths => {
                let everybody: Value = (0..servers).collect();
                let each = (0..servers).map(|_| everybody.clone());
                vec![
                    json!([[0, 1]]),
                    json!([[0, 1, 0]]),
                    json!([[0, 1, 2]]),
                    each.collect(),
                ]
            }
            ParameterType::Span | ParameterType::Period => {
                [7, 90, 1, 700, 9000].map(Value::from).into()
            }
            ParameterType::Number { min, max } => {
                within(min, max).into_iter().map(Value::from).collect()
            }
            ParameterType::Numbers { min, max } => {
                let each = |step: i64| {
                    (0..servers)
                        .map(|server| (min + (servers - server) * step).min(max))
                        .collect()
                };
                let single = within(min, max).into_iter().map(Value::from);
                [each(1), each(7)].into_iter().chain(single).collect()
            }
            ParameterType::Votes => vec![json!(1), json!(servers)],
            // An argument that is off is the same as none.
            ParameterType::Flag if self.is_of_action() => vec![json!(true)],
            ParameterType::Flag => vec![json!(true), json!(false)],
            ParameterType::Kinds => of
                .spec
                .kinds
                .iter()
                .take(4)
                .map(|kind| json!([kind.name]))
                .collect(),
            ParameterType::TEXT => {
                let own = expected(self.spec.name).text_samples.remove(parameter.name);
                own.into_iter().chain([json!("Q"), json!("b")]).collect()
            }
            takes => self
                .spec
                .names(takes)
                .into_iter()
                .map(Value::from)
                .collect(),
        }
    }
}
