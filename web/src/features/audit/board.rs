//! The evidence board, which shows the logs of some witnesses at the end of a run.
//!
//! The game and the lessons embed the board, for a run that is not on the stage. The board either
//! displays the logs, with or without the proofs in them, or holds a hearing, in which the user
//! picks the incriminating messages.

use super::hearing::Hearing;
use super::{findings, logs};
use crate::widgets::audit::use_auditor;
use quorumscope_engine::audit::{Servers, Statement};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_model::evidence::Evidence;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) scenario: Rc<Scenario>,
    pub(super) witnesses: Servers,
    /// Whether the proofs are shown.
    pub(super) is_revealed: bool,
    /// Turns the board into a hearing, if set. The callback receives all picked messages after each
    /// change.
    pub(super) on_pick: Option<Callback<Vec<Statement>>>,
}

#[component]
pub(super) fn Board(props: &Props) -> Html {
    let placeholder = use_auditor(props.scenario.spec.name, true);
    // The logs are read only once the auditor has loaded.
    let input = placeholder
        .is_none()
        .then(|| (Rc::clone(&props.scenario), props.witnesses));
    let evidence = use_memo(input, |input| {
        let (scenario, witnesses) = input.as_ref()?;
        Evidence::at_end(scenario, *witnesses).map(Rc::new)
    });
    let contents = match (placeholder, evidence.as_ref()) {
        (Some(placeholder), _) => placeholder,
        (None, None) => {
            html! { <p role="alert">{ t!("This run is too large to show its logs.") }</p> }
        }
        (None, Some(evidence)) => match props.on_pick.clone() {
            Some(on_pick) => html! { <Hearing evidence={Rc::clone(evidence)} {on_pick} /> },
            None => html! {
                <>
                    if props.is_revealed { { findings::findings(evidence, None) } }
                    { logs::logs(evidence, props.is_revealed, None) }
                </>
            },
        },
    };
    html! { <div class={classes!("evidence", props.on_pick.is_some().then_some("hearing"))}>{ contents }</div> }
}
