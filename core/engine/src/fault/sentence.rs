//! Describes a script action in one sentence, by filling in its fault's template.
//!
//! The template's fields are the action's arguments, by parameter name. There are three more:
//!
//! - `{kind}` is the noun for one message of the first kind that the action names.
//! - `{about}` gives that message's view and sequence number.
//! - `{settings}` lists the arguments of a Byzantine behaviour.
//!
//! If the message that an action refers to is known, the sentence gives its sender, view and
//! sequence number instead of its `{message}` number.

pub(super) mod brief;

use super::reference::{lists, refers};
use super::{Behaviour, FaultInjection, NodeArgument};
use crate::base::json::quoted;
use crate::fault::names;
use crate::model::key_value::key_name;
use crate::model::parameter::Value;
use crate::model::protocol::{About, Kind, Label, NodeId};
use crate::model::spec::{Choice, Spec};
use crate::scenario::Scenario;
use crate::text::language::numeral;
use crate::text::template::{Arg, Fields, Rendered, capital, list, names, say};
use crate::{t, text};

/// The parts of a sent message that sentences mention.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sending {
    /// The sender of the message.
    pub from: NodeId,
    /// The index of the message's kind.
    pub kind: u8,
    /// The view, sequence number and digest of the message.
    pub label: Label,
}

/// Describes the start of a script action, or its end if `over` is set.
///
/// `sending` is the message that the action refers to, if known. Without it, a lie is described as
/// still to come.
#[must_use]
pub fn sentence(
    action: &FaultInjection,
    scenario: &Scenario,
    sending: Option<Sending>,
    over: bool,
) -> Rendered {
    let planned = planned_lie(action).filter(|_| sending.is_none() && !over);
    say(
        planned.unwrap_or_else(|| template(action, scenario.spec, over)),
        &fields(action, scenario, sending, over),
    )
}

/// Returns the template for a lie that is still to come. When such an action begins, its node only
/// becomes Byzantine, and may send the message much later.
fn planned_lie(action: &FaultInjection) -> Option<&'static str> {
    // Only an action that makes a node lie has such a template.
    action.liar()?;
    Some(match action.args.name("choice")? {
        "genuine" => return None,
        "withhold" => {
            "{From} is Byzantine, and will withhold {kind|a message}[ ({about})] from {to}."
        }
        choice if choice == Choice::EXTRA_VOTE.name => {
            "{From} is Byzantine, and will send {to} {kind|a message}[ ({about})], and {choice}."
        }
        _ => {
            "{From} is Byzantine, and will send {to} {choice} in place of {kind|a message}[ ({about})]."
        }
    })
}

/// Returns the template for the start or end of an action. Corruption that the system cannot
/// deliver is described as plain loss.
fn template(action: &FaultInjection, spec: &Spec, over: bool) -> &'static str {
    let mut args = action.args.clone();
    if !action.delivers_corruption(spec) {
        args.0.remove("checksum");
    }
    let words = if over {
        action.fault.end_template
    } else {
        action.fault.start_template
    };
    words(&args)
}

/// Builds the template fields for an action, as listed in the module documentation.
fn fields<'a>(
    action: &FaultInjection,
    scenario: &'a Scenario,
    sending: Option<Sending>,
    over: bool,
) -> Fields<'a> {
    let spec = scenario.spec;
    let args = &action.args;
    // An argument that is not a parameter of the fault belongs to the Byzantine behaviour, and is
    // listed in `{settings}`.
    let known = |name: &str| {
        action
            .fault
            .parameters
            .iter()
            .any(|parameter| parameter.name == name)
    };
    let mut fields = Fields::new(&scenario.membership);
    let mut settings = Vec::new();
    // By the end of a fault, its node may have lost the role by which the script chose it, so only
    // the start mentions that role.
    let written = if over { action } else { &action.unbound() };
    for (name, value) in &written.args.0 {
        let arg = if refers(value) {
            Some(describe_references(value, args.0.get(name), scenario))
        } else {
            arg(name, value, scenario)
        };
        match arg {
            Some(arg) if known(name) => fields = fields.with(name, arg),
            Some(arg) => settings.push(describe_setting(action, name, &arg, scenario)),
            None => {}
        }
    }
    if matches!(action.fault.name, names::READ | names::WRITE) && scenario.stores_keys() {
        // Add the default key. An explicit key was added earlier and takes precedence.
        fields = fields.text("key", key_name(0));
    }
    // Describe the message that the action refers to. Its kind comes from the action, or else from
    // the message that was sent.
    let named = |name: &&'static str| spec.kinds.iter().find(|kind| kind.name == *name);
    let kind = args.names("kinds").first().and_then(named);
    let sent = sending.map(|sending| (sending.from, sending.kind, sending.label));
    let kind = kind.or_else(|| spec.kinds.get(usize::from(sent?.1)));
    if let Some((from, ..)) = sent {
        fields = fields.node("from", from);
    }
    let label = sent
        .map(|(.., label)| label)
        .or_else(|| message_label(action));
    let about = kind
        .zip(label)
        .map(|(kind, label)| about(scenario, kind, label));
    let about = about.filter(|about| !about.is_empty());
    let settings = Some(list(&settings)).filter(|text| !text.is_empty());
    let fields = fields.maybe("about", about).maybe("settings", settings);
    // A message whose kind is known is named by that kind, instead of by its number.
    match kind {
        Some(kind) if kind.one == kind.name => fields.without("message").text("kind", kind.title),
        Some(kind) => fields.without("message").text("kind", kind.one),
        None => fields,
    }
}

/// Describes an argument that contains references, adding the actual nodes once they are known, as
/// in `the leader (server 4)`.
fn describe_references(written: &Value, bound: Option<&Value>, scenario: &Scenario) -> Arg {
    let bound = bound.filter(|bound| *bound != written).map(lists);
    let group = |(group_index, entries): (usize, &[NodeId])| {
        let references = entries
            .iter()
            .filter_map(|node| NodeArgument::decode(*node).reference());
        let mut phrases: Vec<String> = references
            .map(|reference| reference.phrase(scenario.spec).into())
            .collect();
        let bound = bound.as_ref().map(|groups| groups[group_index]);
        // Separate the nodes that the script gave by number from those to which the references were
        // resolved.
        let mut literal_nodes = bound.unwrap_or(entries).to_vec();
        literal_nodes
            .retain(|node| NodeArgument::decode(*node).fixed().is_some() && entries.contains(node));
        let mut resolved_nodes = bound.unwrap_or_default().to_vec();
        resolved_nodes.retain(|node| !literal_nodes.contains(node));
        if !resolved_nodes.is_empty() {
            let nodes = names(&resolved_nodes, &scenario.membership);
            phrases = vec![format!("{} ({nodes})", list(&phrases))];
        }
        if !literal_nodes.is_empty() {
            phrases.push(names(&literal_nodes, &scenario.membership));
        }
        if phrases.is_empty() {
            t!("no node").into()
        } else {
            list(&phrases)
        }
    };
    let groups: Vec<String> = lists(written).into_iter().enumerate().map(group).collect();
    Arg::Text(groups.join(" | "))
}

/// Returns the view and sequence number by which an action identifies a single message.
fn message_label(action: &FaultInjection) -> Option<Label> {
    let number = |name| action.args.number(name).map(i64::unsigned_abs);
    Some(Label {
        view: u32::try_from(number("view")?).ok()?,
        sequence: number("sequence")?,
        digest: 0,
    })
}

/// Describes a message's subject, such as its slot and view. The result is empty for a request,
/// whose client is unknown here.
fn about(scenario: &Scenario, kind: &Kind, label: Label) -> String {
    match kind.about {
        About::Request => String::new(),
        about => {
            let fields = scenario
                .spec
                .labelled(Fields::new(&scenario.membership), about, label);
            say(scenario.spec.sentences.about(about), &fields).text
        }
    }
}

/// Formats a parameter's value for a sentence, or returns `None` for a flag that is off.
fn arg(parameter: &str, value: &Value, scenario: &Scenario) -> Option<Arg> {
    let spec = scenario.spec;
    let title = |name: &str| {
        let kind = spec.kinds.iter().find(|kind| kind.name == name);
        t(kind.map_or(name, |kind| kind.title)).to_string()
    };
    let percent = |share: f64| numeral(&format!("{share} %"));
    Some(match value {
        Value::Node(node) => Arg::Nodes(vec![*node]),
        Value::Nodes(nodes) if nodes.is_empty() => Arg::Text(text!("no node").into()),
        Value::Nodes(nodes) => Arg::Nodes(nodes.clone()),
        Value::Groups(groups) => Arg::Sides(groups.clone()),
        Value::Span(span) => Arg::Text(span.to_string()),
        // Thousandths and millionths are both shown as percentages.
        Value::Number(number) => match parameter {
            "per_mille" => Arg::Text(percent(*number as f64 / 10.0)),
            "ppm" => Arg::Text(percent(number.unsigned_abs() as f64 / 1e4)),
            "key" if spec.takes_values() => Arg::Text(key_name(*number as u32)),
            "value" => Arg::Text(number.to_string()),
            _ => Arg::Number(number.unsigned_abs()),
        },
        Value::Numbers(numbers) => {
            let numbers: Vec<String> = numbers.iter().map(ToString::to_string).collect();
            Arg::Text(list(&numbers))
        }
        Value::Name(name) => Arg::Text(match parameter {
            "behaviour" => spec
                .behaviour(name)
                .map_or((*name).into(), Behaviour::predicate_phrase),
            "choice" => spec.title_of(name).unwrap_or(name).into(),
            "keeps" => spec
                .title_of(name)
                .map_or_else(|| plain(name), |title| lower(t(title))),
            "cause" => plain(name),
            "value" if spec.takes_values() => quoted(name),
            "body" | "value" | "name" | "message_name" | "received_as" => (*name).into(),
            _ => choice(spec, parameter, name),
        }),
        Value::Names(names) => {
            let titles: Vec<String> = names.iter().map(|name| title(name)).collect();
            Arg::Text(list(&titles))
        }
        Value::Flag(true) => Arg::Text(text!("yes").into()),
        Value::Flag(false) => return None,
    })
}

/// Returns the label of a setting's value, or its identifier in plain words if it has no label.
fn choice(spec: &Spec, parameter: &str, name: &str) -> String {
    let label = spec.choice_label(parameter, name);
    // A label that is just the capitalized name means that the value has no label of its own.
    if label == capital(t(name)) {
        phrase(spec, name).map_or_else(|| plain(name), Into::into)
    } else {
        label
    }
}

/// Returns a system's own phrase for a parameter or a choice, if it has one.
fn phrase(spec: &Spec, name: &str) -> Option<&'static str> {
    crate::base::table::lookup(spec.phrases, name)
}

/// Describes an argument of a behaviour, with its name unless the value is self-explanatory, like
/// `client 5` or the groups of an equivocation.
fn describe_setting(action: &FaultInjection, name: &str, arg: &Arg, scenario: &Scenario) -> String {
    let value = arg.text(&scenario.membership);
    let membership = &scenario.membership;
    let is_self_explanatory = match arg {
        Arg::Sides(_) => true,
        Arg::Nodes(nodes) => nodes
            .first()
            .is_some_and(|node| membership.role(*node).name == name),
        _ => false,
    };
    // Try the phrase for this behaviour first, since two behaviours may use one name with different
    // units.
    let qualified_name = format!(
        "{}.{name}",
        action.args.name("behaviour").unwrap_or_default()
    );
    match name {
        _ if is_self_explanatory => value,
        "split_clients" => t!("with conflicting real requests").into(),
        "to" => t!("to {value}", value),
        "kinds" => t!("types {value}", value),
        "per_mille" => t!("fraction {value}", value),
        "delay_ms" => t!("delay {value}", value),
        "after_ms" => t!("after {value}", value),
        _ => match phrase(scenario.spec, &qualified_name).or_else(|| phrase(scenario.spec, name)) {
            Some(phrase) => t(phrase).replace("{value}", &value),
            None => format!("{} {value}", plain(name)),
        },
    }
}

/// Lowercases a title's first letter, for use within a sentence. Only Latin-1 letters are handled.
pub(super) fn lower(title: &str) -> String {
    let mut letters = title.chars();
    let first_letter = letters.next().map(|letter| match letter {
        // In Latin-1, a lowercase letter is 32 code points after its capital.
        'À'..='Ö' | 'Ø'..='Þ' => char::from(letter as u8 + 32),
        _ => letter.to_ascii_lowercase(),
    });
    first_letter.into_iter().chain(letters).collect()
}

/// Turns an identifier from a scenario into words. Identifiers that appear in sentences are listed
/// here so that they get translated.
fn plain(name: &str) -> String {
    match name {
        "corruption" => text!("corruption").into(),
        "router-queue-overflow" => "router queue overflow".into(),
        "receive-buffer-overflow" => "receive buffer overflow".into(),
        name => name.trim_end_matches("_ms").replace(['_', '-'], " "),
    }
}
