//! Renders the bar above the stage, which has the protocol's phases, the legend of other messages,
//! and the verdict.

use super::legend;
use crate::browser::icons::glyph_icon;
use crate::widgets::PageContext;
use crate::widgets::verdict::verdict;
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::declarations::overview::Occurs;
use quorumscope_engine::t;
use quorumscope_explain::phases::{PhaseProgress, PhaseState};
use quorumscope_model::action::Navigation;
use quorumscope_session::visibility::Fact;
use yew::prelude::*;

/// Renders the bar. In a comparison the bar has no verdict, because each run has its verdict under
/// its own stage.
pub(crate) fn phase_bar(context: &PageContext) -> Html {
    let view = &context.view;
    html! {
        <div class="phase-bar">
            if let Some(name) = view.compared_system() { <b>{ name }</b> }
            if !view.phases.is_empty() {
                <ol aria-label={t!("Phases")}>{ for view.phases.iter().map(|state| phase(context, state)) }</ol>
            }
            { legend::legend(context) }
            if view.comparison.is_none() && view.ui.allows(Fact::OtherNodes) { { verdict(context, view.verdict(), true) } }
        </div>
    }
}

/// Renders only the phases, for a figure. There they are a part of the picture, and cannot be
/// pressed.
pub(crate) fn in_figure(context: &PageContext) -> Html {
    let phases = &context.view.phases;
    html! {
        if !phases.is_empty() {
            <div class="phase-bar"><ol aria-label={t!("Phases")}>{ for phases.iter().map(|state| phase(context, state)) }</ol></div>
        }
    }
}

/// Renders one phase with the icons of its messages. On a page with a timeline, the phase is a
/// button that seeks to it.
fn phase(context: &PageContext, state: &PhaseState) -> Html {
    let view = &context.view;
    let phase = state.phase;
    let kinds = state.kinds(view.present.kinds);
    let descriptions: Vec<String> = kinds
        .clone()
        .map(|(_, kind)| {
            t!(
                "{name}: {story}.",
                name = kind.title,
                story = kind.description
            )
        })
        .collect();
    let onclick = state.start.map(|start| {
        // Seek a little past the phase's start, so that its messages are visibly in flight.
        let later_starts = view
            .phases
            .iter()
            .filter_map(|phase| phase.start)
            .filter(|other| *other > start);
        let length = later_starts
            .min()
            .unwrap_or(Time::NEVER)
            .since(start)
            .min(view.scenario.latency.sampled_mean());
        let pause = view.clock.playing.then_some(Navigation::Toggle);
        context.on_all(
            pause
                .into_iter()
                .chain([Navigation::Seek(start + Span(length.0 / 2))])
                .map(Into::into)
                .collect(),
        )
    });
    let class = classes!(
        (state.progress == PhaseProgress::Done).then_some("done"),
        (phase.occurs == Occurs::LeaderChange).then_some("leader-change")
    );
    let title = descriptions.join("\n");
    let current = (state.progress == PhaseProgress::Current).then_some("step");
    // A phase's first message kind is drawn as a vote if the nodes have a ring for that phase.
    let icon = |index: u8| {
        let board = &view.present.board;
        let first = state.kinds(view.present.kinds).next();
        let is_first = first.is_some_and(|(first, _)| first == index);
        let is_vote = is_first && board.has_rings() && board.rings.has_ring(phase);
        let is_closed = state.progress == PhaseProgress::Done;
        glyph_icon(view.present.spec, index, is_vote.then_some(is_closed))
    };
    let content = html! {
        <><i>{ for kinds.map(|(index, _)| icon(index)) }</i><span>{ t(phase.title) }</span></>
    };
    html! {
        <li key={phase.title} {class}>
            if !view.ui.mode.abilities().has_timeline {
                <span {title} aria-current={current}>{ content }</span>
            } else {
                <button type="button" {title} aria-current={current} aria-disabled={onclick.is_none().then_some("true")} {onclick}>{ content }</button>
            }
        </li>
    }
}
