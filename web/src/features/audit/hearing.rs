//! A hearing: the user questions witnesses on a stage, and picks the messages that prove guilt.

use super::logs::{self, Picking};
use crate::browser::icons::icon;
use quorumscope_core::engine::audit::{Servers, Statement};
use quorumscope_core::engine::model::protocol::NodeId;
use quorumscope_core::t;
use quorumscope_model::evidence::Evidence;
use quorumscope_model::scene::shapes::on_circle;
use quorumscope_model::text::hundredths;
use std::rc::Rc;
use yew::prelude::*;

/// No proof has more messages.
const MAX_PICKED: usize = 2;
/// More nodes than this do not fit on a circle.
const MAX_RING: u16 = 10;

#[derive(PartialEq, Properties)]
pub(super) struct Props {
    pub(super) evidence: Rc<Evidence>,
    pub(super) on_pick: Callback<Vec<Statement>>,
}

/// The picked messages after a tap on one. A third of one sender takes the place of the first.
fn toggled(picked: &[Statement], tapped: Statement) -> Vec<Statement> {
    let mut all = picked.to_vec();
    let own = Vec::from_iter((0..all.len()).filter(|it| all[*it].signer == tapped.signer));
    if let Some(index) = all.iter().position(|it| *it == tapped) {
        all.remove(index);
        return all;
    }
    if own.len() == MAX_PICKED {
        all.remove(own[0]);
    }
    all.push(tapped);
    all
}

#[component]
pub(super) fn Hearing(Props { evidence, on_pick }: &Props) -> Html {
    let (questioned, picked) = (use_state(Servers::default), use_state(Vec::new));
    let (cast, servers) = (&evidence.cast, evidence.cast.servers());
    let accused: Servers = picked.iter().map(|it: &Statement| it.signer).collect();
    let node = |number| {
        let (node, (x, y)) = (
            NodeId(number),
            on_circle(f32::from(number) / f32::from(servers), 1.0),
        );
        let (is_witness, is_questioned) =
            (evidence.witnesses.contains(node), questioned.contains(node));
        let next = if is_questioned {
            questioned.without(Servers::of(node))
        } else {
            *questioned | Servers::of(node)
        };
        let setter = questioned.setter();
        html! {
            <button type="button" class={classes!("button", accused.contains(node).then_some("accused"))} style={format!("--x:{};--y:{}", hundredths(x), hundredths(y))}
                disabled={!is_witness} aria-pressed={is_witness.then(|| is_questioned.to_string())} onclick={move |_| setter.set(next)}>
                <b>{ cast.short(node) }</b>{ " " }<small>{ if is_witness { t!("witness") } else { t!("no log") } }</small>
            </button>
        }
    };
    let pick = {
        let (picked, on_pick) = (picked.clone(), on_pick.clone());
        Callback::from(move |tapped| {
            let all = toggled(&picked, tapped);
            on_pick.emit(all.clone());
            picked.set(all);
        })
    };
    let picking = Picking {
        questioned: *questioned,
        picked: &picked,
        pick: &pick,
    };
    html! {
        <>
            <div class="stand">
                <div class={classes!("nodes", (servers <= MAX_RING).then_some("ring"))} role="group" aria-label={t!("Witnesses")}>{ for (0..servers).map(node) }</div>
                <p class={classes!("signing", (!evidence.is_signed).then_some("unsigned"))}>
                    if evidence.is_signed { { icon("edit") }{ t!("Messages are signed, so nobody can forge one.") } }
                    else { { icon("broken") }{ t!("Messages are not signed, so the owner of a log could have written any line of it.") } }
                </p>
            </div>
            <div class="testimony">
                <p class="prompt" role="status">{ match questioned.is_empty() {
                    true => t!("Choose a witness, to see what it has received."),
                    false => t!("To prove a node faulty, pick two of its messages that conflict, or one that is invalid."),
                } }</p>
                if !questioned.is_empty() { { logs::logs(evidence, false, Some(picking)) } }
            </div>
        </>
    }
}
