//! Describes a script action in one sentence, from its fault's template.
//!
//! The template's fields are the action's arguments, by parameter name. In addition there are `{kind}`,
//! one message of the first kind named; `{about}`, that message's view and sequence numbers; and
//! `{settings}`, the arguments of a behaviour. If the message that an action refers to is known,
//! the sentence gives its sender and those numbers instead of its `{message}` number.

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
    /// The sender.
    pub from: NodeId,
    /// Index of its kind.
    pub kind: u8,
    /// Its view, sequence number and digest.
    pub label: Label,
}

/// Describes a script action, or its end if `over`. `sending` is the message that the action refers
/// to, if known. Without it, a lie is told as one that is still to come.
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

/// The template for the start of a lie. Its node only becomes Byzantine then, and may send the
/// message much later.
fn planned_lie(action: &FaultInjection) -> Option<&'static str> {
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

fn fields<'a>(
    action: &FaultInjection,
    scenario: &'a Scenario,
    sending: Option<Sending>,
    over: bool,
) -> Fields<'a> {
    let spec = scenario.spec;
    let args = &action.args;
    let known = |name: &str| {
        action
            .fault
            .parameters
            .iter()
            .any(|parameter| parameter.name == name)
    };
    let mut fields = Fields::new(&scenario.membership);
    let mut settings = Vec::new();
    // By the end of a fault, its node may have lost the role by which the script has chosen it.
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
        // The default key. An explicit key was added earlier and takes precedence.
        fields = fields.text("key", key_name(0));
    }
    let named = |name: &&'static str| spec.kinds.iter().find(|kind| kind.name == *name);
    let kind = args.names("kinds").first().and_then(named);
    let found = sending.map(|sending| (sending.from, sending.kind, sending.label));
    let kind = kind.or_else(|| spec.kinds.get(usize::from(found?.1)));
    if let Some((from, ..)) = found {
        fields = fields.node("from", from);
    }
    let label = found
        .map(|(.., label)| label)
        .or_else(|| message_label(action));
    let about = kind
        .zip(label)
        .map(|(kind, label)| about(scenario, kind, label));
    let about = about.filter(|about| !about.is_empty());
    let settings = Some(list(&settings)).filter(|all| !all.is_empty());
    let fields = fields.maybe("about", about).maybe("settings", settings);
    match kind {
        Some(kind) if kind.one == kind.name => fields.without("message").text("kind", kind.title),
        Some(kind) => fields.without("message").text("kind", kind.one),
        None => fields,
    }
}

/// Describes an argument with symbolic node names, adding the actual nodes once known: `the leader
/// (server 4)`.
fn describe_references(written: &Value, bound: Option<&Value>, scenario: &Scenario) -> Arg {
    let bound = bound.filter(|bound| *bound != written).map(lists);
    let group = |(place, entries): (usize, &[NodeId])| {
        let references = entries
            .iter()
            .filter_map(|node| NodeArgument::decode(*node).reference());
        let mut phrases: Vec<String> = references
            .map(|reference| reference.phrase(scenario.spec).into())
            .collect();
        let bound = bound.as_ref().map(|groups| groups[place]);
        let mut numbered = bound.unwrap_or(entries).to_vec();
        numbered
            .retain(|node| NodeArgument::decode(*node).fixed().is_some() && entries.contains(node));
        let mut meant = bound.unwrap_or_default().to_vec();
        meant.retain(|node| !numbered.contains(node));
        if !meant.is_empty() {
            let nodes = names(&meant, &scenario.membership);
            phrases = vec![format!("{} ({nodes})", list(&phrases))];
        }
        if !numbered.is_empty() {
            phrases.push(names(&numbered, &scenario.membership));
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

/// The view and sequence number by which an action identifies a single message.
fn message_label(action: &FaultInjection) -> Option<Label> {
    let number = |name| action.args.number(name).map(i64::unsigned_abs);
    Some(Label {
        view: u32::try_from(number("view")?).ok()?,
        sequence: number("sequence")?,
        digest: 0,
    })
}

/// Describes a message's subject, such as its slot and view; empty for a request, whose client is
/// unknown here.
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

/// Formats a parameter's value for a sentence; `None` for an unset flag.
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

/// The label of a setting's value, or its identifier in plain words if it has no label.
fn choice(spec: &Spec, parameter: &str, name: &str) -> String {
    let label = spec.choice_label(parameter, name);
    if label == capital(t(name)) {
        phrase(spec, name).map_or_else(|| plain(name), Into::into)
    } else {
        label
    }
}

/// A system's own words for a parameter or a choice.
fn phrase(spec: &Spec, name: &str) -> Option<&'static str> {
    crate::base::table::lookup(spec.phrases, name)
}

/// A behaviour's argument with its name, unless it is self-explanatory, as `client 5` and the
/// groups of an equivocation are.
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
    // Two behaviours may give one name different units.
    let own_name = format!(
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
        _ => match phrase(scenario.spec, &own_name).or_else(|| phrase(scenario.spec, name)) {
            Some(phrase) => t(phrase).replace("{value}", &value),
            None => format!("{} {value}", plain(name)),
        },
    }
}

/// Lowercases a title's first letter, for use within a sentence; covers Latin-1 only.
pub(super) fn lower(title: &str) -> String {
    let mut letters = title.chars();
    let first = letters.next().map(|letter| match letter {
        // In Latin-1, a lowercase letter is 32 code points after its capital.
        'À'..='Ö' | 'Ø'..='Þ' => char::from(letter as u8 + 32),
        _ => letter.to_ascii_lowercase(),
    });
    first.into_iter().chain(letters).collect()
}

/// A scenario identifier as words. Those used in sentences are listed here to be translated.
fn plain(name: &str) -> String {
    match name {
        "corruption" => text!("corruption").into(),
        "router-queue-overflow" => "router queue overflow".into(),
        "receive-buffer-overflow" => "receive buffer overflow".into(),
        name => name.trim_end_matches("_ms").replace(['_', '-'], " "),
    }
}
