//! The faults that apply to the selection, derived from their parameters.
//!
//! A fault applies to a node if it has a node parameter, to a link if it has `from` and `to`, and
//! to a message if it has `message`. A new fault needs no change here.

mod common;

use crate::edit::faults::is_offered;
pub use common::{CommonFault, common};
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::registry;

use crate::edit::forms::{FormDraft, entry, initial_draft, parameters};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::fault::actions;
use quorumscope_engine::fault::{Family, Fault};
use quorumscope_engine::model::parameter::{Parameter, ParameterType};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::primitives::membership::NodeFilter;
use quorumscope_engine::scenario::{Scenario, action_from_value};
use quorumscope_engine::t;
use quorumscope_session::target::Target;

/// An applicable fault and its variants.
#[derive(Clone, Debug)]
pub struct ApplicableFault {
    /// The fault.
    pub fault: &'static Fault,
    /// The form, prefilled from the selection.
    pub draft: FormDraft,
    /// Named variants that need no further input; empty if the form must be filled in.
    pub variants: Vec<(String, FormDraft)>,
}

/// Returns all faults that apply to the selected `target`, or the faults of the whole run if
/// nothing is selected.
#[must_use]
pub fn applicable(target: Option<Target>, scenario: &Scenario) -> Vec<ApplicableFault> {
    let fitting = actions::accepted_by(scenario.spec).filter(|fault| fits(fault, target, scenario));
    fitting
        .map(|fault| for_target(fault, target, scenario))
        .collect()
}

/// Prepares the form and the variants of a fault for the selected `target`.
#[must_use]
pub(crate) fn for_target(
    fault: &'static Fault,
    target: Option<Target>,
    scenario: &Scenario,
) -> ApplicableFault {
    let draft = initial_draft(fault, target, scenario);
    let variants = ready_variants(fault, &draft, target, scenario);
    ApplicableFault {
        fault,
        draft,
        variants,
    }
}

fn has(fault: &Fault, fits: impl Fn(&Parameter) -> bool) -> bool {
    fault.parameters.iter().any(fits)
}

fn named(name: &'static str) -> impl Fn(&Parameter) -> bool {
    move |parameter| parameter.name == name
}

/// Returns whether the target is a service, a link of a service, or a message to a service. No
/// fault applies to these targets.
fn is_service(target: Option<Target>, scenario: &Scenario) -> bool {
    let node = match target {
        Some(Target::Node(node) | Target::Cell(node, _) | Target::Message(_, node)) => node,
        // Services have the highest node numbers, so only the higher end needs checking.
        Some(Target::Link(from, to)) => from.max(to),
        _ => return false,
    };
    scenario.membership.services().contains(&node.0)
}

/// Whether a fault can be done to what is selected.
#[must_use]
pub fn fits(fault: &Fault, target: Option<Target>, scenario: &Scenario) -> bool {
    if !is_offered(fault, scenario) || is_service(target, scenario) {
        return false;
    }
    let targets_message = fault.targets_message();
    let targets_link = has(fault, named("from")) && has(fault, named("to")) && !targets_message;
    let node = |id: NodeId| {
        scenario.lets_perform(fault, id)
            && has(fault, |parameter| match parameter.value_type {
                ParameterType::Node(among) => scenario.membership.allows(id, among),
                ParameterType::NodeOrAll => parameter.name == "node",
                _ => false,
            })
    };
    match target {
        // A Byzantine lie has no form. Instead, the menu lists the lies that the sender can tell.
        Some(Target::Message(..)) => targets_message && fault.family != Family::Byzantine,
        Some(Target::Link(..)) => targets_link,
        Some(Target::Node(id) | Target::Cell(id, _)) => {
            !targets_message && (targets_link || node(id))
        }
        Some(Target::Event(_)) => false,
        // With nothing selected, only faults of the whole run fit, which name no message, link or
        // arbitrary node.
        None => {
            !targets_message
                && !targets_link
                && !has(fault, |parameter| {
                    matches!(
                        parameter.value_type,
                        ParameterType::Node(NodeFilter::Corruptible | NodeFilter::Any)
                    )
                })
        }
    }
}

/// Returns the variants that need no further input: one per choice, or one per direction of a link.
fn ready_variants(
    fault: &'static Fault,
    draft: &FormDraft,
    target: Option<Target>,
    scenario: &Scenario,
) -> Vec<(String, FormDraft)> {
    let variants = match target {
        Some(Target::Link(from, to)) => directions(draft, from, to, scenario),
        // A system-specific action that requires more than a node needs the form.
        _ if scenario.spec.owns(fault)
            && has(fault, |parameter| {
                parameter.is_required() && parameter.name != "node"
            }) =>
        {
            Vec::new()
        }
        _ => choices(fault, draft, scenario.spec),
    };
    let is_complete = |draft: &FormDraft| {
        let needs_behaviour = has(fault, |parameter| {
            parameter.value_type == ParameterType::Behaviour
        });
        let action = entry(fault, draft, scenario.spec, Time::ZERO);
        let is_valid = |action| action_from_value(&action, scenario, "").is_ok();
        !needs_behaviour && action.is_ok_and(is_valid)
    };
    variants
        .into_iter()
        .filter(|(_, draft)| is_complete(draft))
        .collect()
}

/// The three variants of a link fault: forward, reverse and both directions.
fn directions(
    draft: &FormDraft,
    from: NodeId,
    to: NodeId,
    scenario: &Scenario,
) -> Vec<(String, FormDraft)> {
    let short = |node: NodeId| scenario.membership.short(node);
    let variant = |title: String, from: NodeId, to: NodeId, both: &str| {
        let mut directed_draft = draft.clone();
        directed_draft.set("from", from.to_string());
        directed_draft.set("to", to.to_string());
        directed_draft.set("both", both.into());
        (title, directed_draft)
    };
    vec![
        variant(t!("both ways").into(), from, to, "true"),
        variant(format!("{} → {}", short(from), short(to)), from, to, ""),
        variant(format!("{} → {}", short(to), short(from)), to, from, ""),
    ]
}

/// Returns one variant per value if the fault has exactly one choice parameter. Otherwise the draft
/// itself is the only variant.
fn choices(fault: &'static Fault, draft: &FormDraft, spec: &Spec) -> Vec<(String, FormDraft)> {
    let mut choice_parameters = parameters(fault, draft, spec)
        .into_iter()
        .filter(|parameter| !registry::system(spec.name).means(parameter.name, Meaning::Cosmetic))
        .filter_map(|parameter| match parameter.value_type {
            ParameterType::Choice([_, ..]) | ParameterType::Disk => {
                Some((parameter.name, spec.names(parameter.value_type)))
            }
            _ => None,
        });
    // The pattern matches only if there is exactly one such parameter.
    let (Some((parameter, names)), None) = (choice_parameters.next(), choice_parameters.next())
    else {
        return vec![(String::new(), draft.clone())];
    };
    let variant = |name: &'static str| {
        let mut chosen = draft.clone();
        chosen.set(parameter, name.into());
        (name.to_string(), chosen)
    };
    names.into_iter().map(variant).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_engine::trace::MessageId;

    /// Faults and their variants for a target in the default run.
    fn offered(target: Option<Target>) -> Vec<(&'static str, Vec<String>)> {
        let name = |(name, _): (String, FormDraft)| name;
        applicable(target, &Scenario::default())
            .into_iter()
            .map(|offer| {
                (
                    offer.fault.name,
                    offer.variants.into_iter().map(name).collect(),
                )
            })
            .collect()
    }

    fn variants_of(target: Target, fault: &str) -> Vec<String> {
        let all = offered(Some(target));
        let found = all.into_iter().find(|(name, _)| *name == fault);
        found.unwrap_or_else(|| panic!("{fault} does not fit")).1
    }

    #[test]
    fn crash_and_restart_variants_need_no_form() {
        let node = Target::Node(NodeId(2));
        assert_eq!(variants_of(node, "crash"), [""]);
        assert_eq!(
            variants_of(node, "restart"),
            ["everything", "stale", "checkpoint", "nothing"]
        );
        assert!(
            variants_of(node, "corrupt").is_empty(),
            "a behaviour is chosen in the form"
        );
        assert_eq!(variants_of(node, "slow"), [""]);
    }

    #[test]
    fn a_link_is_cut_in_one_direction_or_both() {
        let link = Target::Link(NodeId(0), NodeId(2));
        assert_eq!(
            variants_of(link, "cut"),
            ["both ways", "R0 → R2", "R2 → R0"]
        );
        assert!(offered(Some(link)).iter().all(|(name, _)| *name != "crash"));
    }

    #[test]
    fn drop_and_duplicate_need_no_form() {
        let message = Target::Message(MessageId(3), NodeId(1));
        assert_eq!(
            offered(Some(message)),
            [("tamper", vec!["drop".into(), "duplicate".into()])]
        );
    }

    #[test]
    fn client_gets_requests_and_client_behaviours() {
        let client = Target::Node(NodeId(4));
        assert_eq!(variants_of(client, "request"), [""]);
        let scenario = Scenario::default();
        let corrupt = actions::find("corrupt").expect("a traitor is made by an order");
        assert!(fits(corrupt, Some(client), &scenario));
        let first = for_target(corrupt, Some(client), &scenario).draft;
        let behaviour = scenario.spec.behaviour(first.get("behaviour"));
        assert!(behaviour.is_some_and(|first| scenario.membership.allows(NodeId(4), first.by)));
    }

    #[test]
    fn every_fault_fits_something_unless_the_system_has_no_use_for_it() {
        let all = [
            None,
            Some(Target::Node(NodeId(0))),
            Some(Target::Node(NodeId(4))),
            Some(Target::Link(NodeId(0), NodeId(1))),
            Some(Target::Message(MessageId(3), NodeId(1))),
        ];
        let scenario = Scenario::default();
        for fault in actions::ALL.iter().filter(|fault| fault.name != "dictate") {
            let does_something = is_offered(fault, &scenario);
            let offered = all.iter().any(|target| fits(fault, *target, &scenario));
            assert_eq!(offered, does_something, "{}", fault.name);
        }
    }
}
