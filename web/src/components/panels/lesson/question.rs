//! A question with three answers: one is chosen, then said for good, and the run decides.

use super::poll::{counts, most};
use super::{learn, reply};
use crate::browser::icons::icon;
use crate::components::PageContext;
use crate::study::{Learn, Phase, Study};
use quorumscope_core::course::chapters::whole;
use quorumscope_core::course::{Answer, Step, Task};
use quorumscope_core::t;
use web_sys::HtmlElement;
use yew::prelude::*;

/// What a question is handed.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct QuestionProps {
    /// The page.
    pub(super) context: PageContext,
    /// The place of its chapter.
    pub(super) chapter: usize,
    /// Its own place there.
    pub(super) step: usize,
}

impl QuestionProps {
    /// The step, and its answers.
    fn asked(&self) -> Option<(&'static Step, [Answer; 3])> {
        let step = whole(self.chapter)?.steps.get(self.step)?;
        match step.task {
            Task::Predict { answers, .. } => Some((step, answers)),
            _ => None,
        }
    }
}

/// The question, its answers, and what became of the one that was given.
#[component]
pub(super) fn Question(props: &QuestionProps) -> Html {
    let chosen = use_state(|| None::<usize>);
    let hands = use_state(|| [[0; 2]; 3]);
    let place = use_node_ref();
    let context = &props.context;
    let phase = context.view.ui.study.as_ref().map(|study| study.phase);
    let (waits, told) = (
        phase == Some(Phase::Open),
        matches!(phase, Some(Phase::Told(..))),
    );
    use_guidance(&place, waits, told);
    let (Some(study), Some((step, answers))) = (&context.view.ui.study, props.asked()) else {
        return Html::default();
    };
    let (given, right) = match study.phase {
        Phase::Weighing(answer) | Phase::Running(answer, _) => (Some(answer), None),
        Phase::Told(answer, verdict) => (Some(answer), Some(verdict.right)),
        _ => (None, None),
    };
    let open = given.is_none();
    // Before a class nobody chooses alone: what most believe is held against the run.
    let class = context.view.ui.projector;
    let most = most(&hands).filter(|_| class);
    let choice = |(at, (says, _)): (usize, &(&'static str, &'static str))| {
        let choose = {
            let chosen = chosen.clone();
            Callback::from(move |_: Event| chosen.set(Some(at)))
        };
        let checked = given.or(most).or(*chosen) == Some(at);
        let sign = match right {
            Some(right) if right == at => icon("check"),
            Some(_) if checked => icon("cross"),
            _ => Html::default(),
        };
        let look = classes!(
            "answer",
            checked.then_some("chosen"),
            (right == Some(at)).then_some("right")
        );
        html! {
            <label key={at.to_string()} class={look}>
                <input type="radio" name="answer" {checked} disabled={!open} onchange={choose} />
                <span>{ t(says) }</span>{ sign }
            </label>
        }
    };
    let choice = |answer: (usize, &(&'static str, &'static str))| {
        let counted = class.then(|| counts(&hands, answer.0));
        html! { <>{ choice(answer) }{ counted }</> }
    };
    let onsubmit = {
        let (act, chosen) = (context.act.clone(), most.or(*chosen));
        Callback::from(move |event: SubmitEvent| {
            event.prevent_default();
            if let Some(answer) = chosen {
                act.emit(crate::action::Change::Study(Learn::Commit(answer)).into());
            }
        })
    };
    html! {
        <form class="question" {onsubmit}>
            <fieldset>
                <legend ref={place} tabindex="-1" class="asks">{ t(step.asks) }</legend>
                { for answers.iter().enumerate().map(choice) }
            </fieldset>
            { before(study, props) }
            <button type="submit" class="button strong" hidden={!open} disabled={most.or(*chosen).is_none()}>{ if class { t!("Run it") } else { t!("Submit answer") } }</button>
            <button type="button" class="button" hidden={!matches!(study.phase, Phase::Running(..))} onclick={learn(context, Learn::Show)}>{ t!("Skip to the result") }</button>
            { reply::reply(context, study, step) }
        </form>
    }
}

/// What was answered the first time, for who comes back.
fn before(study: &Study, props: &QuestionProps) -> Html {
    let record = study.progress.of(props.chapter, props.step);
    let first = record.and_then(|record| record.first);
    let Some((_, answers)) = props.asked() else {
        return Html::default();
    };
    let said = first.and_then(|first| answers.get(usize::from(first)));
    let said = said.filter(|_| study.phase == Phase::Open);
    html! {
        <p class="hint" hidden={said.is_none()}>{ said.map(|(says, _)| t!("Your first answer was \"{says}\".", says)) }</p>
    }
}

/// Who came by keyboard, or listens, is at the question first, and at the reply then.
#[hook]
fn use_guidance(place: &NodeRef, waits: bool, told: bool) {
    use_effect_with((waits, told), {
        let place = place.clone();
        move |(_, told)| {
            let Some(place) = place.cast::<HtmlElement>() else {
                return;
            };
            let form = place.closest("form").ok().flatten();
            let reply = form.and_then(|form| form.query_selector(".reply").ok()?);
            match reply.filter(|_| *told) {
                Some(reply) => reply.scroll_into_view_with_bool(false),
                None => drop(place.focus()),
            }
        }
    });
}
