//! Builds the options for the dropdowns in a fault's form.
//!
//! The options depend on the parameter's type. They may be nodes, named choices, Byzantine
//! behaviours, message kinds, or the messages that are in flight or held back.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::{Family, Fault};
use quorumscope_engine::model::parameter::{Parameter, ParameterType};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::t;
use quorumscope_engine::text::language::decimal;
use quorumscope_engine::trace::Transit;
use quorumscope_model::edit::forms::{FormDraft, labels};
use quorumscope_model::view::View;
use quorumscope_session::intercepted::Awaited;

/// The maximum number of options in a dropdown.
const MAX_OPTIONS: usize = 200;

/// An option of a dropdown.
pub(super) struct SelectOption {
    pub(super) key: String,
    pub(super) title: String,
    /// The form values that are set when this option is selected.
    pub(super) writes: Vec<(&'static str, String)>,
}

/// A dropdown's options and the selected index.
pub(super) struct DropdownOptions {
    pub(super) all: Vec<SelectOption>,
    pub(super) selected: usize,
}

/// Returns the options for a parameter, or `None` if the parameter needs a text field.
pub(super) fn options_for(
    view: &View,
    fault: &'static Fault,
    parameter: &'static Parameter,
    draft: &FormDraft,
) -> Option<DropdownOptions> {
    let spec = view.scenario.spec;
    let empty_option = SelectOption {
        key: String::new(),
        title: labels::placeholder(parameter, spec),
        writes: vec![(parameter.name, String::new())],
    };
    // Choosing a message sets both its number and its recipient, so these options are built apart.
    if parameter.name == "message" {
        let mut entries = vec![empty_option];
        entries.extend(messages(view, fault));
        let selected_key = message_key(draft);
        let selected = entries
            .iter()
            .position(|one| one.key == selected_key)
            .unwrap_or(0);
        return Some(DropdownOptions {
            all: entries,
            selected,
        });
    }
    let mut entries: Vec<(String, String)> = Vec::new();
    // Every list but that of a flag begins with an empty option.
    if parameter.value_type != ParameterType::Flag {
        entries.push((String::new(), labels::placeholder(parameter, spec)));
    }
    entries.extend(names(view, fault, parameter, draft)?);
    let value = draft.get(parameter.name);
    let selected = entries
        .iter()
        .position(|(key, _)| key == value)
        .unwrap_or(0);
    let one = |(key, title): (String, String)| SelectOption {
        writes: vec![(parameter.name, key.clone())],
        key,
        title,
    };
    let entries = entries.into_iter().map(one).collect();
    Some(DropdownOptions {
        all: entries,
        selected,
    })
}

/// Returns the value and title of each option, without the default option. Returns `None` if the
/// parameter's type has no list of options.
fn names(
    view: &View,
    fault: &'static Fault,
    parameter: &'static Parameter,
    draft: &FormDraft,
) -> Option<Vec<(String, String)>> {
    let spec = view.scenario.spec;
    let some = |among: NodeFilter| {
        let membership = &view.scenario.membership;
        let is_able =
            |node: &_| parameter.name != "node" || view.scenario.lets_perform(fault, *node);
        let nodes = membership.matching(among).filter(is_able).take(MAX_OPTIONS);
        nodes
            .map(|id| (id.to_string(), view.name(id)))
            .collect::<Vec<_>>()
    };
    let own = |(key, title): (&str, &str)| (key.to_string(), title.to_string());
    Some(match parameter.value_type {
        ParameterType::Node(among) => some(among),
        ParameterType::NodeOrAll => some(NodeFilter::Any),
        ParameterType::Choice([_, ..]) | ParameterType::Disk | ParameterType::ByzantineChoice => {
            match held(view, fault, draft) {
                // A message that a Byzantine node holds back has its own list of possible contents.
                Some(held) => {
                    let title =
                        |choice: &&str| ((*choice).into(), labels::title(choice, spec).into());
                    held.choices.iter().map(title).collect()
                }
                None => labels::choices(parameter, spec),
            }
        }
        ParameterType::Behaviour => {
            let membership = &view.scenario.membership;
            let node = draft.get("node").parse().map(NodeId);
            // Until a node is chosen, every behaviour is offered except those of requesting nodes.
            let able = |by: NodeFilter| {
                node.as_ref().map_or(by != NodeFilter::Requesting, |node| {
                    membership.allows(*node, by)
                })
            };
            let candidates = spec
                .behaviours
                .iter()
                .filter(|behaviour| able(behaviour.by));
            candidates
                .map(|behaviour| own((behaviour.name, t(behaviour.title))))
                .collect()
        }
        ParameterType::Kinds => {
            let candidates = view.present.kinds.iter();
            candidates
                .map(|kind| own((kind.name, t(kind.title))))
                .collect()
        }
        ParameterType::Flag => labels::flag_options(parameter).map(own).into(),
        _ => return None,
    })
}

/// Returns whether a fault sets the contents of a message that a Byzantine node holds back.
pub(super) fn sets_held_message(fault: &Fault) -> bool {
    fault.targets_message() && fault.family == Family::Byzantine
}

/// Returns an option for each message that a fault can target: those in flight, or those that a
/// Byzantine node holds back.
fn messages(view: &View, fault: &Fault) -> Vec<SelectOption> {
    let one = |transit: &Transit, title: String| SelectOption {
        key: key(transit.message.0, transit.to.0),
        title,
        writes: vec![
            ("message", transit.message.0.to_string()),
            ("to", transit.to.to_string()),
        ],
    };
    if sets_held_message(fault) {
        let held = view.present.awaited.iter().take(MAX_OPTIONS);
        return held
            .map(|held| {
                let label = view.message_label(&held.transit);
                one(&held.transit, t!("{letter}, held back", letter = label))
            })
            .collect();
    }
    let flights = view.present.flights.iter().take(MAX_OPTIONS);
    flights
        .map(|flight| {
            let label = view.message_label(&flight.transit);
            let at = decimal(flight.arrives_at.ms(), 1);
            let title = if flight.arrives_at == Time::NEVER {
                t!("{letter}, held back", letter = label)
            } else if flight.waits {
                t!("{letter}, delivered {at} ms", letter = label, at)
            } else {
                t!("{letter}, arrives {at} ms", letter = label, at)
            };
            one(&flight.transit, title)
        })
        .collect()
}

fn key(message: u64, to: u16) -> String {
    format!("{message} to {to}")
}

/// Returns the key of the message that is selected in the form.
fn message_key(draft: &FormDraft) -> String {
    format!("{} to {}", draft.get("message"), draft.get("to"))
}

/// Returns the selected message, if it is still in flight or held back.
pub(super) fn selected_message(view: &View, fault: &Fault, draft: &FormDraft) -> Option<Transit> {
    let selected_key = message_key(draft);
    let flights = view.present.flights.iter().map(|flight| flight.transit);
    let held = view.present.awaited.iter().map(|held| held.transit);
    let mut candidates: Box<dyn Iterator<Item = Transit>> = if sets_held_message(fault) {
        Box::new(held)
    } else {
        Box::new(flights)
    };
    candidates.find(|transit| key(transit.message.0, transit.to.0) == selected_key)
}

/// Returns the held message that the form targets, if any.
fn held<'a>(view: &'a View, fault: &Fault, draft: &FormDraft) -> Option<&'a Awaited> {
    let transit = selected_message(view, fault, draft).filter(|_| sets_held_message(fault))?;
    let mut held = view.present.awaited.iter();
    held.find(|held| held.transit == transit)
}
