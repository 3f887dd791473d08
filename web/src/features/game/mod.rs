//! The game "Find the traitor".
//!
//! In each numbered *case*, the player reads the logs of some witnesses and picks the messages that
//! prove a node faulty, or answers that the logs prove nothing. The audit feature draws the logs.
//!
//! A case's run is kept off the stage, so that nothing on the page knows its traitors before the
//! player has answered.

mod answer;
mod debrief;

use crate::features::{Feature, Inset, Slot, loader};
use crate::widgets::audit::use_auditor;
use crate::widgets::dialog::{dismissed, focus_when_ready, use_dialog};
use crate::widgets::{PageContext, icon_button};
use quorumscope_engine::audit::Servers;
use quorumscope_engine::model::spec::Spec;
use quorumscope_engine::registry;
use quorumscope_engine::{t, text};
use quorumscope_model::action::UiAction;
use quorumscope_model::evidence::case::{CaseId, File};
use quorumscope_model::ui::{Dialog, MAX_CASE};
use quorumscope_systems::FrontEndFields;
use quorumscope_systems::cases::{self, Ruling};
use quorumscope_systems::comparison::short_title;
use yew::prelude::*;

/// The names of the levels.
const LEVELS: [&str; 3] = [
    text!("level" | "Easy"),
    text!("level" | "Medium"),
    text!("level" | "Hard"),
];

pub(super) struct Entry;

impl Feature for Entry {
    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        (slot == Slot::Dialogs).then(|| html! { <Game ..context.clone() /> })
    }
}

/// The player's answer to a case.
#[derive(Clone, Copy, PartialEq)]
struct Answer {
    case: CaseId,
    accused: Servers,
    ruling: Ruling,
    /// The accused nodes against which the picked messages prove nothing.
    unproved: Servers,
    shows_truth: bool,
}

impl Answer {
    fn is_solved(&self) -> bool {
        self.ruling == Ruling::Solved && self.unproved.is_empty()
    }
}

/// The game's dialog, which stays mounted while it is closed so that the answers are kept.
#[component]
fn Game(context: &PageContext) -> Html {
    let view = &context.view;
    let is_open = view.ui.place.dialog == Some(Dialog::Game);
    let dialog = use_dialog(is_open);
    let key: CaseId = (cases::host(view.scenario.spec.name), view.ui.place.case);
    let placeholder = use_auditor(key.0, is_open);
    let file = use_memo((is_open && placeholder.is_none()).then_some(key), |key| {
        File::open((*key)?)
    });
    let answers = use_state(Vec::<Answer>::new);
    let answer = answers.iter().find(|answer| answer.case == key).copied();
    let record = {
        let answers = answers.clone();
        Callback::from(move |new_answer: Answer| {
            // A new answer replaces the earlier answer to the same case.
            let others = answers
                .iter()
                .filter(|answer| answer.case != new_answer.case)
                .copied();
            answers.set(others.chain([new_answer]).collect());
            focus_when_ready(if new_answer.shows_truth {
                "case-truth"
            } else {
                "case-ruling"
            });
        })
    };
    let solved = answers.iter().filter(|answer| answer.is_solved()).count();
    let picked = use_state(Vec::new);
    let clear = picked.setter();
    use_effect_with((key, is_open), move |_| clear.set(Vec::new()));
    let evidence = |file: &File| {
        let witnesses = Vec::from_iter(file.witnesses.iter());
        let pick = picked.setter().to_callback();
        loader::inset(match answer {
            Some(_) => Inset::Evidence(&file.run.scenario, &witnesses, true),
            None => Inset::Hearing(&file.run.scenario, &witnesses, &pick),
        })
    };
    html! {
        <dialog ref={dialog} class="game" aria-labelledby="game-heading" oncancel={dismissed(context)} onclose={dismissed(context)}>
            <div class="game-top">
                <h2 id="game-heading" tabindex="-1">{ t!("Find the traitor") }</h2>
                if !answers.is_empty() { <span class="score">{ t!("{solved} of {count} solved", solved, count = answers.len()) }</span> }
                { icon_button("cross", t!("Close"), false, context.on(UiAction::ShowDialog(None))) }
            </div>
            { placeholder.unwrap_or_default() }
            if let Some(file) = file.as_ref() {
                <div class="case" key={key.1} data-case={key.1.to_string()} role="group" aria-labelledby="case-title" tabindex="0">
                    <div class="brief">
                        { heading(context, key) }
                        { other_system_note(view.scenario.spec, file) }
                        { answer.map_or_else(|| brief(file), |answer| debrief::debrief(context, file, answer)) }
                    </div>
                    { evidence(file) }
                </div>
                <answer::Controls key={format!("answer-{}", key.1)} file={file.clone()} picked={(*picked).clone()} {answer} {record} next={go_to(context, (cases::next(key.0, key.1) - 1) % MAX_CASE + 1)} />
            }
        </dialog>
    }
}

/// Returns a callback that opens the case `number`, and moves the focus to its title.
fn go_to(context: &PageContext, number: u32) -> Callback<MouseEvent> {
    let act = context.act.clone();
    Callback::from(move |_| {
        act.emit(UiAction::Case(number).into());
        focus_when_ready("case-title");
    })
}

/// Renders the case's number as a link to the case, and a button for the next case of each level.
fn heading(context: &PageContext, case: CaseId) -> Html {
    let (system, number) = case;
    let button = |(level, name): (usize, &'static str)| {
        // Search the later cases first, and then wrap around to the first case.
        let mut candidates = (number + 1..=MAX_CASE).chain(1..=number);
        let next = candidates.find(|candidate| cases::level(system, *candidate) == level)?;
        let is_current = cases::level(system, number) == level;
        Some(
            html! { <button type="button" class="button" aria-pressed={is_current.to_string()} onclick={go_to(context, next)}>{ t(name) }</button> },
        )
    };
    let levels = LEVELS
        .into_iter()
        .take(registry::system(system).cases().levels.len());
    html! {
        <div class="case-top">
            <h3 id="case-title" tabindex="-1"><a href={format!("?protocol={system}&case={number}")} target="_blank">{ t!("Case {number}", number) }</a></h3>
            <div role="group" aria-label={t!("Difficulty")}>{ for levels.enumerate().filter_map(button) }</div>
        </div>
    }
}

/// Says which system the case comes from, if the system on the stage has no cases of its own.
fn other_system_note(shown: &Spec, file: &File) -> Option<Html> {
    let [system, host] = [shown, file.run.scenario.spec].map(short_title);
    (system != host).then(|| {
        html! { <p class="hint">{ t!("{system} has no cases, so this one is from {host}.", system, host) }</p> }
    })
}

/// Renders the instructions that the player gets before answering. They depend only on the system.
fn brief(file: &File) -> Html {
    let rules = registry::system(file.run.scenario.spec.name)
        .cases()
        .rules
        .iter();
    html! {
        <>
            <p><strong>{ t!("Whom can you prove faulty?") }</strong>{ " " }{ t!("There may be no traitor, or several.") }</p>
            <details class="rules">
                <summary>{ t!("What you need to know") }</summary>
                <ul>
                    { for rules.map(|rule| html! { <li>{ t(rule) }</li> }) }
                    <li>{ t!("A dot means no message, which proves nothing: messages get lost. A node without a log may be correct.") }</li>
                </ul>
            </details>
        </>
    }
}
