//! Shows what went wrong in the lab's run: the program's error, violations with their causes, and
//! traitors that never attacked.

use super::{clipped, pause_at};
use crate::widgets::{PageContext, clues};
use quorumscope_engine::analysis::no_effect::warning;
use quorumscope_engine::check::property::Witness;
use quorumscope_engine::fault::names;
use quorumscope_engine::model::programmable::{Diagnosis, diagnose};
use quorumscope_engine::t;
use quorumscope_explain::narrator::ms;
use quorumscope_session::visibility::Fact;
use quorumscope_systems::own::ProgramError;
use yew::prelude::*;

pub(super) fn error(
    context: &PageContext,
    error: &ProgramError,
    onclick: Callback<MouseEvent>,
) -> Html {
    let node = context.view.short_name(error.node);
    let title = match (&error.file, error.line) {
        (Some(file), Some(line)) => t!(
            "{node} stopped at {place}",
            node,
            place = format!("{file}:{line}")
        ),
        _ => t!("{node} stopped", node),
    };
    html! { <div class="lab-error">{ finding(&title, &ms(error.at), &error.message, onclick) }</div> }
}

/// The first violation of each property. The violations stay listed when the user goes back in time
/// to their causes.
#[derive(Default)]
pub(super) struct Violations(Vec<Violation>);

struct Violation {
    property: usize,
    witness: Witness,
    diagnosis: Diagnosis,
}

impl Violations {
    /// Adds the violations that have occurred by the present instant. An error of the program is
    /// shown by [`error`] instead.
    pub(super) fn follow(&mut self, context: &PageContext) {
        let view = &context.view;
        if view.is_over() {
            // Only at the end of the run is it known whether a missing update came late, so
            // diagnose those violations again.
            self.0.retain(|violation| !violation.diagnosis.may_be_late);
        }
        for (property, status) in view.present.properties.iter().enumerate() {
            if let Some(witness) = status.witnesses.first()
                && self
                    .0
                    .iter()
                    .all(|violation| violation.property != property)
                && let Some(diagnosis) = view
                    .world_for(Fact::GlobalState, |world| diagnose(world, property))
                    .flatten()
            {
                let witness = witness.clone();
                self.0.push(Violation {
                    property,
                    witness,
                    diagnosis,
                });
            }
        }
    }

    /// Renders the violations, unless the lesson already explains the run as a failed test.
    pub(super) fn view(&self, context: &PageContext) -> Html {
        let shown = self
            .0
            .iter()
            .filter(|_| clues::of_failed_test(context).is_empty());
        shown
            .filter_map(|violation| violation.view(context))
            .collect()
    }
}

impl Violation {
    fn view(&self, context: &PageContext) -> Option<Html> {
        let present = &context.view.present;
        let witness = &self.witness;
        let spec = present.spec;
        let name = present.properties.get(self.property)?.promise.name;
        let title = spec.violation(name);
        Some(html! {
            <div class="lab-violation">
                { finding(&title, &ms(witness.at), &witness.says, pause_at(context, witness.at)) }
                { clues::list(context, &self.diagnosis.clues) }
            </div>
        })
    }
}

/// At the end of the run, lists each Byzantine server that has done nothing wrong, and what it
/// would have needed in order to attack.
pub(super) fn idle_traitors(context: &PageContext) -> Html {
    let view = &context.view;
    let actions = (0..).zip(&view.scenario.script).filter(|_| view.is_over());
    let attacks = actions.filter(|(_, action)| action.fault.name == names::CORRUPT);
    let notes = attacks.filter_map(|(index, action)| {
        let why = view.world_for(Fact::GlobalState, |world| warning(world, index))??;
        let node = view.short_name(action.args.fixed_node("node")?);
        Some(html! { <p class="lab-idle"><b>{ node }</b>{ " " }{ why }</p> })
    });
    notes.collect()
}

fn finding(title: &str, time: &str, text: &str, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button type="button" class="lab-finding" title={t!("Go to this moment")} {onclick}>
            <b>{ title }</b>{ " " }<small>{ time }</small>{ " " }<span>{ clipped(text) }</span>
        </button>
    }
}
