//! The texts of the fault forms: field labels, titles of choices, placeholders and error messages.
//!
//! Most texts are derived from a parameter's name and type, so that a new fault gets a usable form
//! without an entry here.

use super::DURATION_FIELD;
use quorumscope_engine::model::parameter::{Parameter, ParameterType};
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::{t, text};
use quorumscope_scene::text::capital;

/// Labels derived from parameter names, listed so that they are extracted for translation.
#[cfg(test)]
const FIELDS: &[&str] = &[
    text!("After"),
    text!("Ahead"),
    text!("Arrival time"),
    text!("Attack"),
    text!("Behaviour"),
    text!("Both ways"),
    text!("Camps"),
    text!("Capacity"),
    text!("Cause"),
    text!("Checksum"),
    text!("Choice"),
    text!("Client"),
    text!("Conflicting real requests"),
    text!("Delay"),
    text!("Direction"),
    text!("Distribution"),
    text!("Extra delay"),
    text!("File"),
    text!("Fork depth"),
    text!("From"),
    text!("From round"),
    text!("Give up when behind by"),
    text!("Groups"),
    text!("Handles first"),
    text!("Hold"),
    text!("How"),
    text!("Interval"),
    text!("Jitter"),
    text!("Keeps"),
    text!("Key"),
    text!("Lost writes"),
    text!("MTTF"),
    text!("MTTR"),
    text!("Members"),
    text!("Message"),
    text!("Message name"),
    text!("Message types"),
    text!("Name"),
    text!("Node"),
    text!("Offset"),
    text!("Main role only"),
    text!("Old messages"),
    text!("One way"),
    text!("Peer"),
    text!("Percentage"),
    text!("Read"),
    text!("Received as"),
    text!("Recipients"),
    text!("Requests per client"),
    text!("Result"),
    text!("Retreat"),
    text!("Sequence number"),
    text!("Service time"),
    text!("State"),
    text!("To"),
    text!("Unverified by"),
    text!("Value"),
    text!("View"),
    text!("Within"),
    text!("Work"),
];

/// Returns the translated label of a parameter's field, with its unit.
#[must_use]
pub fn label(parameter: &Parameter) -> String {
    let name = match parameter.name {
        DURATION_FIELD => t!("Duration").into(),
        _ if !parameter.title.is_empty() => t(parameter.title).into(),
        "both" => t("Both ways").into(),
        "first" => t!("Handles first").into(),
        "per_client" => t!("Requests per client").into(),
        "per_mille" => t!("Percentage").into(),
        "ppm" => t!("Clock drift, %").into(),
        "mttf_ms" => t!("MTTF").into(),
        "mttr_ms" => t!("MTTR").into(),
        "kinds" => t!("Message types").into(),
        "service_ms" => t!("Service time").into(),
        "extra_ms" => t!("Extra delay").into(),
        "spread_ms" => t!("Jitter").into(),
        "tail" => t!("Distribution").into(),
        "every_ms" => t!("Interval").into(),
        "arrives_ms" => t!("Arrival time, ms").into(),
        "sequence" => t!("Sequence number").into(),
        name => t(&capital(name.trim_end_matches("_ms")).replace('_', " ")).to_string(),
    };
    let unit = if matches!(
        parameter.value_type,
        ParameterType::Span | ParameterType::Period
    ) {
        ", ms"
    } else {
        ""
    };
    format!("{name}{unit}")
}

/// Returns how many scenario units make one percent, for a field that is entered as a percentage.
#[must_use]
pub(crate) fn units_per_percent(parameter: &Parameter) -> Option<i64> {
    match parameter.name {
        "per_mille" => Some(10),
        "ppm" => Some(10_000),
        _ => None,
    }
}

/// Returns the translated title of a choice.
#[must_use]
pub fn title<'a>(choice: &'a str, spec: &Spec) -> &'a str {
    match choice {
        "router-queue-overflow" => t!("Router queue overflow"),
        "receive-buffer-overflow" => t!("Receive buffer overflow"),
        "corruption" => t!("Corruption in transit"),
        "send" => t!("Outgoing messages"),
        "receive" => t!("Incoming messages"),
        "even" => t!("Uniform"),
        "exponential" => t!("Exponential"),
        "pareto" => t!("Heavy tail (Pareto)"),
        "everything" => t!("Everything"),
        "stale" => t!("Stale state (last writes lost)"),
        "nothing" => t!("Nothing"),
        "messages" => t!("Waiting messages"),
        "timers" => t!("Overdue timers"),
        "invented-result" => t!("An invented result"),
        "drop" => t!("Drop it"),
        "delay" => t!("Delay it"),
        "duplicate" => t!("Duplicate it"),
        other => t(spec.title_of(other).unwrap_or(other)),
    }
}

/// Returns the name and title of each choice of a parameter. An optional parameter's default is
/// omitted.
#[must_use]
pub fn choices(parameter: &Parameter, spec: &Spec) -> Vec<(String, String)> {
    let names = match parameter.value_type {
        ParameterType::Kinds | ParameterType::Behaviour => Vec::new(),
        value_type => spec.names(value_type),
    };
    let names = names.into_iter();
    let offered =
        names.filter(|name| parameter.is_required() || default_choice(parameter, spec) != *name);
    offered
        .map(|name| (name.into(), title(name, spec).into()))
        .collect()
}

/// Returns the choice that applies when the field is left unset, or an empty string if there is
/// none.
fn default_choice(parameter: &Parameter, spec: &Spec) -> &'static str {
    match parameter.name {
        "first" => "messages",
        "keeps" => "everything",
        "direction" => "send",
        "result" => "invented-result",
        "tail" => "even",
        _ => match parameter.value_type {
            // A behaviour that offers several of the system's lies tells the first.
            ParameterType::Choice([first, ..])
                if spec.choices.iter().any(|choice| choice.name == *first) =>
            {
                first
            }
            _ => "",
        },
    }
}

/// Returns the value and title of both options of a boolean field, the default first.
#[must_use]
pub fn flag_options(parameter: &Parameter) -> [(&'static str, &'static str); 2] {
    if parameter.name == "checksum" {
        return [("", t!("Yes (default)")), ("false", t!("No"))];
    }
    [("", t!("No (default)")), ("true", t!("Yes"))]
}

/// Returns the text that an unset field shows.
#[must_use]
pub fn placeholder(parameter: &Parameter, spec: &Spec) -> String {
    match (parameter.value_type, parameter.name) {
        (ParameterType::NodeOrAll | ParameterType::Kinds, _) => t!("All").into(),
        (_, "cause") => t!("Queue overflow (default)").into(),
        (ParameterType::Node(NodeFilter::Requesting), _) if !parameter.is_required() => {
            t!("The first (default)").into()
        }
        (ParameterType::Choice([_, ..]) | ParameterType::Disk, _) if !parameter.is_required() => {
            t!(
                "{choice} (default)",
                choice = title(default_choice(parameter, spec), spec)
            )
        }
        _ if !parameter.is_required() => t!("Default").into(),
        _ => t!("Choose…").into(),
    }
}

/// Returns the prefix of node names in examples. The prefix is empty if there are several server
/// roles, since plain numbers work for all of them.
#[must_use]
pub fn prefix(spec: &Spec) -> String {
    let serving = spec.roles.iter().filter(|role| role.serves);
    match (serving.count(), spec.roles.first()) {
        (1, Some(role)) => role.prefix(),
        _ => String::new(),
    }
}

/// Returns the error message for an empty required field.
#[must_use]
pub(crate) fn required_message(parameter: &Parameter, spec: &Spec) -> String {
    match (parameter.value_type, parameter.name) {
        (_, "message") => t!("Choose a message that is in flight.").into(),
        (ParameterType::Node(NodeFilter::Corruptible), _) => {
            let mut roles = spec.roles.iter().filter(|role| role.corruptible);
            // Name the role only if no other role can be corrupted.
            let only_role = roles.next().filter(|_| roles.next().is_none());
            t!(
                "Choose a {node}.",
                node = t(only_role.map_or(text!("node"), |role| role.noun()))
            )
        }
        (ParameterType::Node(_) | ParameterType::NodeOrAll, _) => t!("Choose a node.").into(),
        (ParameterType::Span | ParameterType::Period, _) => {
            t!("Type a number of milliseconds.").into()
        }
        (ParameterType::Number { .. }, _) => t!("Type a whole number.").into(),
        (ParameterType::Groups, _) => {
            let letter = prefix(spec);
            let [a, b, c, d] = [0, 1, 2, 3].map(|node| format!("{letter}{node}"));
            t!(
                "Name at least two groups, with a bar between them: {a}, {b} | {c}, {d}.",
                a,
                b,
                c,
                d
            )
        }
        _ => t!("Choose one.").into(),
    }
}

/// Formats a scenario parser error for the form.
#[must_use]
pub fn error_message(message: &str) -> String {
    t!(
        "This value {problem}.",
        problem = message.trim_end_matches('.')
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_engine::fault::actions;
    use quorumscope_systems as systems;

    #[test]
    fn every_choice_has_a_title_and_every_field_a_placeholder() {
        let spec = systems::first();
        let parameters = actions::ALL.iter().flat_map(|fault| fault.parameters);
        let more = spec
            .behaviours
            .iter()
            .flat_map(|behaviour| behaviour.parameters);
        for parameter in parameters.chain(more) {
            for (name, title) in choices(parameter, spec) {
                // Only the name of a message has a hyphen.
                let words = spec.kinds.iter().fold(title.to_string(), |words, kind| {
                    words.replace(kind.title, "")
                });
                assert!(!words.contains('-') && title != name, "{name}: {title}");
            }
            assert!(
                !placeholder(parameter, spec).starts_with(' '),
                "{}",
                parameter.name
            );
            assert!(!label(parameter).contains('_'));
        }
    }

    #[test]
    fn field_labels_are_listed_for_translation() {
        let faults = actions::ALL.iter().flat_map(|fault| fault.parameters);
        let behaviours = systems::known()
            .into_iter()
            .flat_map(|spec| spec.behaviours);
        for parameter in faults.chain(behaviours.flat_map(|behaviour| behaviour.parameters)) {
            let label = label(parameter);
            let name = label.trim_end_matches(", ms");
            assert!(FIELDS.contains(&name) || name.ends_with('%'), "{name}");
        }
    }

    #[test]
    fn default_is_offered_once() {
        let restart = actions::find("restart").unwrap();
        let keeps = restart
            .parameters
            .iter()
            .find(|parameter| parameter.name == "keeps");
        let keeps = keeps.unwrap();
        let spec = systems::first();
        assert_eq!(placeholder(keeps, spec), "Everything (default)");
        assert!(
            choices(keeps, spec)
                .iter()
                .all(|(name, _)| name != "everything")
        );
    }
}
