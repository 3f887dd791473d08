//! The view "Where the time goes", which shows the critical path of a response as a bar and in
//! words.
//!
//! The critical path is the chain of messages and waits that determined the response's latency.
//! Each link of the chain is a segment of the bar, and pointing at a segment highlights its message
//! or node. A run with regions also gets a table of what moving the leader or losing a region would
//! cost.

mod regions;

use crate::features::{Feature, Slot};
use crate::widgets::{PageContext, icon_button};
use quorumscope_engine::t;
use quorumscope_engine::text::template::capital;
use quorumscope_export::critical_path::{CriticalPath, SegmentKind, SegmentSubject};
use quorumscope_model::action::{Navigation, UiAction};
use quorumscope_model::narration::critical_path::{PathWords, duration, kind_title};
use quorumscope_model::state::Controller;
use quorumscope_model::state::features::critical_path::CriticalPaths;
use quorumscope_model::ui::BottomPanel;
use quorumscope_model::view::critical_path::{PathPanel, Response};
use quorumscope_session::target::Target;
use std::rc::Rc;
use web_sys::HtmlElement;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&CriticalPaths)
    }

    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        let is_open = context.view.ui.bottom.panel == BottomPanel::Path;
        match (slot, context.view.path.as_deref()) {
            (Slot::BottomBar, Some(panel)) => Some(chooser(context, panel)),
            (Slot::Bottom, Some(panel)) => Some(contents(context, panel)),
            (Slot::Bottom, None) if is_open => Some(html! {
                <div class="critical-path"><p class="path-missing">{ t!("The critical path is not shown while a part of the run is hidden.") }</p></div>
            }),
            _ => None,
        }
    }
}

/// Renders the response's latency, and the buttons that go to the previous, the next and the
/// slowest response.
fn chooser(context: &PageContext, panel: &PathPanel) -> Html {
    let show = |response: Option<Response>| {
        response.map_or_else(Callback::noop, |(at, request)| {
            context.on_all(vec![
                UiAction::ShowPathOf(request).into(),
                Navigation::PauseAt(at).into(),
            ])
        })
    };
    let title = panel.path.as_ref().ok().map(|path| {
        let name = context
            .view
            .operations(|operations| operations.name(path.op));
        capital(&t!(
            "{name} takes {time}",
            name,
            time = duration(path.to.since(path.from))
        ))
    });
    html! {
        <div class="path-chooser">
            <b aria-live={if context.view.clock.playing { "off" } else { "polite" }}>{ title }</b>
            { icon_button("left", t!("Previous response"), panel.previous.is_none(), show(panel.previous)) }
            { icon_button("right", t!("Next response"), panel.next.is_none(), show(panel.next)) }
            <button type="button" class="button bare" aria-disabled={panel.slowest.is_none().to_string()} onclick={show(panel.slowest)}>{ t!("Slowest") }</button>
        </div>
    }
}

fn contents(context: &PageContext, panel: &PathPanel) -> Html {
    let path = match &panel.path {
        Ok(path) => html! { <Breakdown context={context.clone()} path={Rc::clone(path)} /> },
        Err(why) => html! { <p class="path-missing">{ *why }</p> },
    };
    let count = panel.unanswered;
    html! {
        <div class="critical-path">
            { path }
            <div class="path-more">
                if count > 0 { <p>{ t!("{count:One request has|# requests have} no response, and so no path.", count) }</p> }
                { panel.placement.as_ref().map(|placement| regions::table(context, placement, panel.is_measuring)) }
            </div>
        </div>
    }
}

#[derive(PartialEq, Properties)]
struct BreakdownProps {
    context: PageContext,
    path: Rc<CriticalPath>,
}

/// Shows the bar, the total time of each kind of segment, and a sentence about the chosen segment
/// or the whole path.
///
/// Segments can be too narrow to hit, so the whole bar is a single slider that steps through them.
#[function_component]
fn Breakdown(BreakdownProps { context, path }: &BreakdownProps) -> Html {
    let chosen_state = use_state_eq(|| None::<usize>);
    let chosen = chosen_state.filter(|chosen_state| *chosen_state < path.segments.len());
    let words = PathWords {
        scenario: &context.view.scenario,
        kinds: context.view.present.kinds,
    };
    let act = context.act.clone();
    let shared_path = Rc::clone(path);
    let choose = Callback::from(move |index: Option<usize>| {
        let target = index
            .and_then(|index| shared_path.segments.get(index))
            .map(|segment| match segment.subject {
                SegmentSubject::Message(transit, _) => Target::Message(transit.message, transit.to),
                _ => Target::Node(segment.nodes[0]),
            });
        chosen_state.set(index);
        act.emit(UiAction::Hover(target).into());
    });
    let index = chosen.unwrap_or(0);
    let last = path.segments.len().saturating_sub(1);
    let onkeydown = arrow_keys(index, last, choose.clone());
    let on_keyboard_focus = choose.clone();
    // Only focus from the keyboard chooses a segment.
    let onfocus = Callback::from(move |event: FocusEvent| {
        let bar = event.target_unchecked_into::<HtmlElement>();
        if bar.matches(":focus-visible") == Ok(true) {
            on_keyboard_focus.emit(Some(index));
        }
    });
    // A segment that was chosen by touch stays chosen until the bar loses the focus.
    let onpointerleave = choose
        .reform(move |event: PointerEvent| chosen.filter(|_| event.pointer_type() == "touch"));
    let description = path
        .segments
        .get(index)
        .map(|segment| words.describe(segment));
    let kinds = SegmentKind::ALL
        .into_iter()
        .filter(|kind| path.total(*kind).0 > 0);
    let totals = kinds.map(|kind| html! {
        <li><i data-kind={kind.name()}></i>{ kind_title(kind) }{ " " }<b>{ duration(path.total(kind)) }</b></li>
    });
    html! {
        <>
            <div class="path-bar" role="slider" tabindex="0" aria-label={t!("Segment of the critical path")}
                aria-valuemin="0" aria-valuemax={last.to_string()} aria-valuenow={index.to_string()} aria-valuetext={description.clone()}
                {onkeydown} {onfocus} onblur={choose.reform(|_| None)} {onpointerleave}>
                { segments(path, words, chosen, &choose) }
            </div>
            <ul class="path-totals">{ for totals }</ul>
            <p class="path-sentence">{ chosen.and(description).unwrap_or_else(|| words.summary(path)) }</p>
        </>
    }
}

fn arrow_keys(
    index: usize,
    last: usize,
    choose: Callback<Option<usize>>,
) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        choose.emit(Some(match &*event.key() {
            "ArrowRight" | "ArrowUp" => last.min(index + 1),
            "ArrowLeft" | "ArrowDown" => index.saturating_sub(1),
            "Home" => 0,
            "End" => last,
            _ => return,
        }));
        event.prevent_default();
    })
}

/// Renders the segments of the bar, each as wide as its duration. Network hops are numbered.
fn segments(
    path: &CriticalPath,
    words: PathWords<'_>,
    chosen: Option<usize>,
    choose: &Callback<Option<usize>>,
) -> Html {
    let mut hops = 0;
    let rendered = path.segments.iter().enumerate().map(|(index, segment)| {
        let is_hop = segment.kind == SegmentKind::Network;
        hops += u32::from(is_hop);
        html! {
            <div class={classes!((chosen == Some(index)).then_some("chosen"))} data-kind={segment.kind.name()}
                style={format!("flex-grow:{}", segment.span().0)} onmouseover={choose.reform(move |_| Some(index))}>
                <p>if is_hop { <i>{ hops }</i> }<b>{ words.title(segment) }</b><span>{ duration(segment.span()) }</span></p>
                <small>{ words.place(segment) }</small>
            </div>
        }
    });
    rendered.collect()
}
