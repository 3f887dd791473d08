//! Generates the form for each fault, and converts a filled-in form into a script entry.
//!
//! No fault has a hand-written form. [`parameters`] derives the fields from the fault's declared
//! parameters, and a [`FormDraft`] holds the text typed into them. [`entry`] parses that text into
//! the JSON of a script action, or names the field that is wrong.

pub mod node_lists;
mod validation;

pub mod labels;

use crate::edit::faults;
use crate::edit::number::parse_lenient;
use quorumscope_engine::base::time::{MAX_MS, Time, max_ms_of};
use quorumscope_engine::fault::Fault;
use quorumscope_engine::model::parameter::{Parameter, ParameterType};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_session::target::Target;
use serde_json::{Map, Value};

/// The name of a fault's duration field.
pub const DURATION_FIELD: &str = "until_ms";

/// The raw text of each form field, by parameter name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct FormDraft(Vec<(&'static str, String)>);

impl FormDraft {
    /// Returns the text of a field, or an empty string if the field is unset.
    #[must_use]
    pub fn get(&self, name: &str) -> &str {
        let found = self.0.iter().find(|(parameter, _)| *parameter == name);
        found.map_or("", |(_, text)| text)
    }

    /// Sets the text of a field.
    pub fn set(&mut self, name: &'static str, text: String) {
        match self.0.iter_mut().find(|(parameter, _)| *parameter == name) {
            Some((_, old)) => *old = text,
            None => self.0.push((name, text)),
        }
    }
}

/// Returns the parameters that the form currently shows: those of the fault and of its chosen
/// Byzantine behaviour, if they apply to the draft.
#[must_use]
pub fn parameters(
    fault: &'static Fault,
    draft: &FormDraft,
    spec: &Spec,
) -> Vec<&'static Parameter> {
    let mut parameters: Vec<&'static Parameter> = fault.parameters.iter().collect();
    let behaviour_parameter = fault
        .parameters
        .iter()
        .find(|parameter| parameter.value_type == ParameterType::Behaviour);
    if let Some(parameter) = behaviour_parameter {
        let behaviour = spec.behaviour(draft.get(parameter.name));
        parameters.extend(behaviour.map_or(&[] as &[Parameter], |behaviour| behaviour.parameters));
    }
    parameters.retain(|parameter| {
        fault.uses(parameter, spec) && validation::applies(fault, parameter, draft, spec)
    });
    parameters
}

/// Returns the initial form values, from the defaults and the selection.
///
/// The node has no default, so that no node is crashed by accident.
#[must_use]
pub fn initial_draft(
    fault: &'static Fault,
    selected: Option<Target>,
    scenario: &Scenario,
) -> FormDraft {
    let mut draft = FormDraft::default();
    let first_behaviour = scenario.spec.behaviours.first();
    for parameter in fault.parameters {
        let text = match parameter.value_type {
            ParameterType::Groups if parameter.is_required() => halves(&scenario.membership),
            ParameterType::Behaviour => first_behaviour
                .map_or("", |behaviour| behaviour.name)
                .into(),
            ParameterType::TEXT if parameter.name == "body" => r#"{"type":"read"}"#.into(),
            ParameterType::TEXT if parameter.is_required() => "A".into(),
            ParameterType::Choice([name, ..]) if parameter.is_required() => (*name).into(),
            ParameterType::ByzantineChoice => scenario
                .spec
                .choices
                .first()
                .map_or("", |choice| choice.name)
                .into(),
            _ => continue,
        };
        draft.set(parameter.name, text);
    }
    if let Some((name, text)) = faults::strength(fault, scenario) {
        draft.set(name, text);
    }
    if let Some(target) = selected {
        apply_target(fault, &mut draft, target, &scenario.membership);
    }
    // Prefer the first behaviour that the chosen node is allowed to have.
    let is_allowed = |filter| {
        let node = draft.get("node").parse().map(NodeId);
        node.is_ok_and(|node| scenario.membership.allows(node, filter))
    };
    let first_behaviour = scenario
        .spec
        .behaviours
        .iter()
        .find(|one| is_allowed(one.by));
    if let (Some(first_behaviour), false) = (first_behaviour, draft.get("behaviour").is_empty()) {
        draft.set("behaviour", first_behaviour.name.into());
    }
    draft
}

/// Fills the fields that match the target and keeps the others.
pub(crate) fn apply_target(
    fault: &'static Fault,
    draft: &mut FormDraft,
    target: Target,
    membership: &Membership,
) {
    let targets_message = fault.targets_message();
    // If an action has both a node and a recipient, the target fills the node.
    let has_node_and_recipient = fault
        .parameters
        .iter()
        .filter(|parameter| parameter.is_required() && ["node", "to"].contains(&parameter.name))
        .count()
        == 2;
    // The target never fills in a third party, such as the member through which the node joins.
    let has_node = fault
        .parameters
        .iter()
        .any(|parameter| parameter.is_required() && parameter.name == "node");
    let is_third_party = |parameter: &Parameter| {
        has_node
            && matches!(parameter.value_type, ParameterType::Node(_))
            && !["node", "to"].contains(&parameter.name)
    };
    for parameter in fault
        .parameters
        .iter()
        .filter(|parameter| !is_third_party(parameter))
        .filter(|parameter| !has_node_and_recipient || parameter.name != "to")
    {
        // A fault on a message takes values only from a selected message, and other faults only
        // from other targets.
        if targets_message != matches!(target, Target::Message(..)) {
            continue;
        }
        if let Some(text) = target_value(parameter, target, membership) {
            draft.set(parameter.name, text);
        }
    }
}

/// Returns the text that the target supplies for a parameter, if any.
fn target_value(parameter: &Parameter, target: Target, membership: &Membership) -> Option<String> {
    let text = match (parameter.value_type, parameter.name, target) {
        (_, "message", Target::Message(message, _)) => message.0.to_string(),
        (ParameterType::Node(_), "to", Target::Message(_, to)) => to.to_string(),
        (ParameterType::NodeOrAll, "from", Target::Link(from, _)) => from.to_string(),
        (ParameterType::NodeOrAll, "to", Target::Link(_, to)) => to.to_string(),
        (ParameterType::NodeOrAll, "from", Target::Node(node)) => node.to_string(),
        (ParameterType::NodeOrAll, "node", Target::Node(node) | Target::Cell(node, _)) => {
            node.to_string()
        }
        (ParameterType::Node(among), _, Target::Node(node) | Target::Cell(node, _))
            if membership.allows(node, among) =>
        {
            node.to_string()
        }
        _ => return None,
    };
    Some(text)
}

/// Splits the servers into two halves, in the syntax of the partition form.
fn halves(membership: &Membership) -> String {
    let list = |from: u16, to: u16| {
        // A custom name may contain separator characters.
        let name = |node| match membership.given_name(node) {
            Some(name)
                if !name
                    .chars()
                    .all(|character| character.is_alphabetic() || character.is_ascii_digit()) =>
            {
                node.to_string()
            }
            _ => membership.short(node),
        };
        let names: Vec<String> = (from..to).map(NodeId).map(name).collect();
        names.join(", ")
    };
    let middle = membership.servers().div_ceil(2);
    format!(
        "{} | {}",
        list(0, middle),
        list(middle, membership.servers())
    )
}

/// Converts a form into a script entry.
///
/// # Errors
/// Returns the invalid parameter's name and an error message.
pub fn entry(
    fault: &'static Fault,
    draft: &FormDraft,
    spec: &Spec,
    now: Time,
) -> Result<Value, (&'static str, String)> {
    let mut entry = Map::new();
    entry.insert("do".into(), fault.name.into());
    for parameter in validation::entry_parameters(fault, draft, spec) {
        let text = draft.get(parameter.name).trim();
        if text.is_empty() {
            // A form has no pattern that could name the message instead.
            let is_required = parameter.is_required() || parameter.name == "message";
            if is_required && parameter.value_type != ParameterType::NodeOrAll {
                return Err((parameter.name, labels::required_message(parameter, spec)));
            }
            continue;
        }
        let value = parse_value(parameter, text).map_err(|message| (parameter.name, message))?;
        entry.insert(parameter.name.into(), value);
    }
    validation::check(fault, &entry)?;
    let duration = draft.get(DURATION_FIELD).trim();
    if fault.has_duration && !duration.is_empty() {
        let until = end_time_ms(duration, now).map_err(|message| (DURATION_FIELD, message))?;
        entry.insert(DURATION_FIELD.into(), until.into());
    }
    Ok(Value::Object(entry))
}

/// Returns the end time in milliseconds of a fault that starts at `now` and lasts for the typed
/// `duration`.
fn end_time_ms(duration: &str, now: Time) -> Result<f64, String> {
    let ms = parse_ms(duration, MAX_MS)?;
    if ms <= 0.0 {
        return Err(
            t!("Type more than 0 ms, or leave it empty to last until the end of the run.").into(),
        );
    }
    // The session applies the action one microsecond (0.001 ms) after `now`. The end is rounded to
    // whole microseconds.
    let until = ((now.0 as f64 / 1000.0 + ms + 0.001) * 1000.0).round() / 1000.0;
    if until > MAX_MS {
        return Err(t!("A run lasts at most {most} ms.", most = MAX_MS));
    }
    Ok(until)
}

/// Parses a field's text according to the parameter's type.
fn parse_value(parameter: &Parameter, text: &str) -> Result<Value, String> {
    Ok(match parameter.value_type {
        ParameterType::Node(_) | ParameterType::NodeOrAll => parse_node(text),
        ParameterType::Votes => parse_integer(text, 1, i64::from(u16::MAX))?,
        // A key that is not a number is passed on as text.
        ParameterType::Number { .. } if parameter.name == "key" && parse_lenient(text).is_err() => {
            text.into()
        }
        ParameterType::Number { min, max } => match labels::units_per_percent(parameter) {
            Some(units_per_percent) => parse_percent(text, min, max, units_per_percent)?,
            None => parse_integer(text, min, max)?,
        },
        ParameterType::Numbers { min, max } => text
            .split(',')
            .map(|part| parse_integer(part.trim(), min, max))
            .collect::<Result<_, _>>()?,
        ParameterType::Nodes | ParameterType::Members => parse_nodes(text),
        ParameterType::Groups | ParameterType::Paths => text.split('|').map(parse_nodes).collect(),
        ParameterType::Span => parse_ms(text, max_ms_of(parameter.name))?.into(),
        ParameterType::Period => match parse_ms(text, max_ms_of(parameter.name))? {
            0.0 => return Err(t!("Type more than 0 ms.").into()),
            ms => ms.into(),
        },
        ParameterType::Choice(_)
        | ParameterType::ByzantineChoice
        | ParameterType::Disk
        | ParameterType::Behaviour => text.into(),
        ParameterType::Kinds => {
            Value::Array(text.split(',').map(|name| name.trim().into()).collect())
        }
        ParameterType::Flag => Value::Bool(text == "true"),
    })
}

/// Parses a comma-separated node list. Spaces also separate, unless they are part of a name:
/// `server 2`.
fn parse_nodes(text: &str) -> Value {
    let mut nodes = Vec::new();
    for part in text.split([',', ';']) {
        // In `R0 R1`, every word ends in a digit, and so names a node of its own.
        let numbered = |word: &str| word.ends_with(|character: char| character.is_ascii_digit());
        if part.split_whitespace().all(numbered) {
            nodes.extend(part.split_whitespace().map(parse_node));
        } else {
            nodes.push(parse_node(part.trim()));
        }
    }
    nodes.into()
}

/// Parses a node's number. Any other text is kept as a name for the scenario parser to resolve.
fn parse_node(text: &str) -> Value {
    text.parse::<u16>()
        .map_or_else(|_| text.into(), Value::from)
}

fn parse_integer(text: &str, min: i64, max: i64) -> Result<Value, String> {
    let number = parse_lenient(text)?;
    if number.fract() == 0.0 && (min as f64..=max as f64).contains(&number) {
        return Ok((number as i64).into());
    }
    Err(t!("Type a whole number from {min} to {max}.", min, max))
}

/// Parses a percentage into scenario units.
fn parse_percent(text: &str, min: i64, max: i64, units_per_percent: i64) -> Result<Value, String> {
    let text = text.trim_end_matches(['%', ' ']);
    let exact = parse_lenient(text)? * units_per_percent as f64;
    let integer = exact.round();
    // The percentage must be a whole number of units, apart from floating-point error.
    if (exact - integer).abs() < 1e-6 && (min as f64..=max as f64).contains(&integer) {
        return Ok((integer as i64).into());
    }
    let min = min as f64 / units_per_percent as f64;
    let max = max as f64 / units_per_percent as f64;
    Err(t!(
        "Type a percentage from {min} to {max}, in steps of {step}.",
        min,
        max,
        step = 1.0 / units_per_percent as f64
    ))
}

/// Parses a number of milliseconds from 0 to `max_ms`, with at most three decimals.
fn parse_ms(text: &str, max_ms: f64) -> Result<f64, String> {
    let ms = parse_lenient(text)?;
    if !(0.0..=max_ms).contains(&ms) {
        return Err(t!("Type milliseconds from 0 to {most}.", most = max_ms));
    }
    if (ms * 1000.0).round() / 1000.0 != ms {
        return Err(t!("Type milliseconds with at most three decimals.").into());
    }
    Ok(ms)
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_engine::fault::actions;
    use quorumscope_engine::model::protocol::NodeId;
    use quorumscope_engine::scenario::{Scenario, action_from_value};
    use quorumscope_engine::trace::MessageId;

    /// Fills in a fault's form and converts it into a script entry.
    fn submit(
        fault: &str,
        typed: &[(&'static str, &str)],
    ) -> Result<Value, (&'static str, String)> {
        let fault = actions::find(fault).expect("a fault");
        let mut draft = initial_draft(fault, None, &Scenario::default());
        for (parameter, text) in typed {
            draft.set(parameter, (*text).into());
        }
        entry(fault, &draft, quorumscope_systems::first(), Time(5))
    }

    fn rejection(fault: &str, typed: &[(&'static str, &str)]) -> (&'static str, String) {
        submit(fault, typed).expect_err("it makes no sense")
    }

    #[test]
    fn every_form_error_names_a_parameter() {
        let scenario = Scenario::default();
        for fault in actions::ALL {
            let draft = initial_draft(fault, Some(Target::Node(NodeId(2))), &scenario);
            match entry(fault, &draft, quorumscope_systems::first(), Time(5)) {
                Ok(entry) => {
                    if let Err(problem) = action_from_value(&entry, &scenario, "") {
                        assert!(!problem.path.is_empty(), "{}: {problem}", fault.name);
                    }
                }
                Err((parameter, _)) => {
                    assert!(fault.parameters.iter().any(|k| k.name == parameter));
                }
            }
        }
    }

    #[test]
    fn groups_are_written_with_bars() {
        let fault = actions::find("partition").unwrap();
        let draft = initial_draft(
            fault,
            None,
            &Scenario {
                membership: Scenario::default().membership.with(0, 5),
                ..Scenario::default()
            },
        );
        assert_eq!(draft.get("groups"), "R0, R1, R2 | R3, R4");
        let entry = entry(fault, &draft, quorumscope_systems::first(), Time::ZERO).unwrap();
        let names = serde_json::json!([["R0", "R1", "R2"], ["R3", "R4"]]);
        assert_eq!(entry["groups"], names);
        let mixed = submit("partition", &[("groups", "0 r1 | replica 2;C4")]).unwrap();
        let action = action_from_value(&mixed, &Scenario::default(), "").unwrap();
        let groups = [[0, 1], [2, 4]].map(|group| group.map(NodeId));
        assert_eq!(action.args.groups("groups"), groups);
    }

    #[test]
    fn node_is_required() {
        for fault in ["crash", "restart", "silence", "corrupt"] {
            assert_eq!(rejection(fault, &[]).0, "node", "{fault}");
        }
        assert!(submit("crash", &[("node", "2")]).is_ok());
    }

    #[test]
    fn target_fills_only_matching_fields() {
        let fault = actions::find("slow").unwrap();
        let mut draft = initial_draft(fault, None, &Scenario::default());
        draft.set("extra_ms", "123".into());
        apply_target(
            fault,
            &mut draft,
            Target::Node(NodeId(2)),
            &Scenario::default().membership,
        );
        assert_eq!((draft.get("from"), draft.get("extra_ms")), ("2", "123"));
        apply_target(
            fault,
            &mut draft,
            Target::Link(NodeId(1), NodeId(3)),
            &Scenario::default().membership,
        );
        assert_eq!((draft.get("from"), draft.get("to")), ("1", "3"));
        let fault = actions::find("tamper").unwrap();
        let mut draft = initial_draft(fault, Some(Target::Node(NodeId(2))), &Scenario::default());
        assert_eq!(draft.get("to"), "", "a node is no message");
        apply_target(
            fault,
            &mut draft,
            Target::Message(MessageId(9), NodeId(1)),
            &Scenario::default().membership,
        );
        assert_eq!((draft.get("message"), draft.get("to")), ("9", "1"));
    }

    #[test]
    fn rates_are_entered_in_percent() {
        let omit = |share| submit("omit", &[("node", "1"), ("per_mille", share)]);
        assert_eq!(omit("2.5").unwrap()["per_mille"], 25);
        assert_eq!(omit("100 %").unwrap()["per_mille"], 1000);
        let (parameter, expected) = rejection("omit", &[("node", "1"), ("per_mille", "0.25")]);
        assert_eq!(parameter, "per_mille");
        assert_eq!(
            expected,
            "Type a percentage from 0 to 100, in steps of 0.1."
        );
        let fast = submit("drift", &[("node", "1"), ("ppm", "100")]).unwrap();
        assert_eq!(fast["ppm"], 1_000_000, "twice as fast");
    }

    #[test]
    fn numbers_are_parsed_as_in_settings() {
        let slow = submit("slow", &[("extra_ms", "1,5")]).unwrap();
        assert_eq!(slow["extra_ms"], 1.5);
        let duration = submit("slow", &[("extra_ms", "1 000"), (DURATION_FIELD, "2,5")]).unwrap();
        assert_eq!(
            (&duration["extra_ms"], &duration[DURATION_FIELD]),
            (&1000.0.into(), &2.506.into())
        );
        for (text, expected) in [
            ("-5", "from 0 to"),
            ("0", "more than 0"),
            ("100000000000", "from 0 to"),
            ("soon", "is not a number"),
        ] {
            let (parameter, message) =
                rejection("silence", &[("node", "1"), (DURATION_FIELD, text)]);
            assert_eq!(parameter, DURATION_FIELD);
            assert!(message.contains(expected), "{text}: {message}");
        }
    }
}
