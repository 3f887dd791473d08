//! The buttons at the foot of a case in the game. Before the answer, they accuse the nodes whose
//! messages are picked; afterwards, they show the truth or open another case.

use super::Answer;
use quorumscope_engine::audit::{Servers, Statement};
use quorumscope_engine::t;
use quorumscope_model::evidence::case::File;
use quorumscope_model::evidence::names;
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) file: Rc<File>,
    pub(super) picked: Vec<Statement>,
    pub(super) answer: Option<Answer>,
    pub(super) record: Callback<Answer>,
    pub(super) next: Callback<MouseEvent>,
}

#[component]
pub(super) fn Controls(
    Props {
        file,
        picked,
        answer,
        record,
        next,
    }: &Props,
) -> Html {
    if let Some(answer) = *answer {
        let reveal = record.reform(move |_| Answer {
            shows_truth: true,
            ..answer
        });
        return html! {
            <div class="case-foot" key="after">
                <div class="case-actions">
                    if !answer.shows_truth { <button type="button" class="button strong" onclick={reveal}>{ t!("Show the truth") }</button> }
                    <button type="button" class={classes!("button", answer.shows_truth.then_some("strong"))} onclick={next}>{ t!("Another case") }</button>
                </div>
            </div>
        };
    }
    let membership = &file.run.scenario.membership;
    let accused: Servers = picked.iter().map(|statement| statement.signer).collect();
    let give = |accused: Servers| {
        let unproved = file.unproved(picked) & accused;
        let file = Rc::clone(file);
        let record = record.clone();
        Callback::from(move |_| {
            if let Some(ruling) = file.judge(accused) {
                record.emit(Answer {
                    case: file.key,
                    accused,
                    ruling,
                    unproved,
                    shows_truth: false,
                });
            }
        })
    };
    let accusation = if accused.is_empty() {
        t!("Pick a proof").into()
    } else {
        t!("Accuse {nodes}", nodes = names(membership, accused))
    };
    html! {
        <div class="case-foot" key="before">
            <div class="case-actions">
                <button type="button" class="button strong" disabled={accused.is_empty()} onclick={give(accused)}>{ accusation }</button>
                <button type="button" class="button" onclick={give(Servers::NONE)}>{ t!("Cannot tell") }</button>
            </div>
        </div>
    }
}
