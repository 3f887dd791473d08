//! A hearing, in which the user reads the witnesses' logs and picks the messages that prove a node
//! faulty.

use super::logs::{self, Picking};
use crate::browser::icons::icon;
use quorumscope_engine::audit::Statement;
use quorumscope_engine::t;
use quorumscope_model::evidence::Evidence;
use std::rc::Rc;
use yew::prelude::*;

/// The most messages that can be picked from one sender. No proof needs more.
const MAX_PICKED: usize = 2;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) evidence: Rc<Evidence>,
    pub(super) on_pick: Callback<Vec<Statement>>,
}

/// Returns the picked messages after the user has tapped the message `tapped`.
///
/// Tapping a picked message unpicks it. A third message from one sender replaces the first.
fn toggled(picked: &[Statement], tapped: Statement) -> Vec<Statement> {
    let mut statements = picked.to_vec();
    let same_signer_indices = Vec::from_iter(
        (0..statements.len()).filter(|index| statements[*index].signer == tapped.signer),
    );
    if let Some(index) = statements.iter().position(|statement| *statement == tapped) {
        statements.remove(index);
        return statements;
    }
    if same_signer_indices.len() == MAX_PICKED {
        statements.remove(same_signer_indices[0]);
    }
    statements.push(tapped);
    statements
}

#[component]
pub(super) fn Hearing(Props { evidence, on_pick }: &Props) -> Html {
    let picked = use_state(Vec::new);
    let pick = {
        let picked = picked.clone();
        let on_pick = on_pick.clone();
        Callback::from(move |tapped| {
            let new_picks = toggled(&picked, tapped);
            on_pick.emit(new_picks.clone());
            picked.set(new_picks);
        })
    };
    let picking = Picking {
        picked: &picked,
        pick: &pick,
    };
    html! {
        <div class="testimony">
            <p class={classes!("signing", (!evidence.is_signed).then_some("unsigned"))}>
                if evidence.is_signed { { icon("edit") }{ t!("Messages are signed, so nobody can forge one.") } }
                else { { icon("broken") }{ t!("Messages are not signed, so the owner of a log could have written any line of it.") } }
            </p>
            <p class="prompt">{ t!("To prove a node faulty, pick two of its messages that conflict, or one that is invalid.") }</p>
            { logs::logs(evidence, false, Some(picking)) }
        </div>
    }
}
