//! The event log, a side panel that lists past events with their causes.
//!
//! While playback is paused, the next few events follow in a dimmed style. The log can be filtered
//! by type of event and by node, and searched for text. Clicking a line goes to its event.
//!
//! A run can be very long, so only a limited number of lines around the present is built. The
//! button "Earlier" raises that limit.

mod entry;

use crate::features::{Feature, Slot};
use crate::widgets::PageContext;
use entry::entry;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::model::protocol::{Kind, NodeId};
use quorumscope_engine::t;
use quorumscope_engine::text::language::decimal;
use quorumscope_engine::trace::{Event, EventId};
use quorumscope_explain::narrator::Level;
use quorumscope_explain::narrator::Line;
use quorumscope_model::action::{Action, Navigation, UiAction};
use quorumscope_model::narration::narrator::filter::{Category, Search, involves};
use quorumscope_model::ui::Panel;
use quorumscope_model::view::View;
use quorumscope_session::target::Target;
use quorumscope_session::visibility::Fact;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        (slot == Slot::Panel(Panel::Log)).then(|| html! { <Log ..context.clone() /> })
    }
}

/// The page size: lines shown at first, and added by each click on "Earlier".
const LINES: usize = 60;
/// The maximum number of future lines.
const MAX_FUTURE_LINES: usize = 30;
/// The maximum number of lines that a text search scans.
const MAX_SEARCHED_LINES: usize = 3_000;
/// With more nodes than this, the node dropdown is hidden; the search still finds them.
const MAX_LISTED: usize = 40;

/// The log's filter settings.
#[derive(Clone, Default, PartialEq)]
struct LogFilter {
    query: String,
    category: Option<Category>,
    node: Option<NodeId>,
    /// The number of clicks on "Earlier".
    earlier: usize,
}

/// The lines before the present and after it, and whether there are earlier ones.
struct VisibleLines {
    past: Vec<Line>,
    ahead: Vec<Line>,
    more: bool,
    /// The time of the first retained event, if earlier ones were discarded.
    since: Option<Time>,
}

/// The log panel, with its controls and its list of lines.
#[component]
fn Log(context: &PageContext) -> Html {
    let filter = use_state(LogFilter::default);
    let list = use_node_ref();
    let now_marker = use_node_ref();
    let view = &context.view;
    let lines = visible_lines(view, &filter);
    // The most recently extended line, which the caption also shows.
    let newest = lines.past.iter().max_by_key(|line| line.last.0);
    let newest = newest.map(|line| line.id);
    {
        // Keep the current time visible, scrolling only the panel.
        let list = list.clone();
        let now_marker = now_marker.clone();
        use_effect_with(newest, move |_| {
            if let (Some(list), Some(now_marker)) = (list.cast(), now_marker.cast()) {
                scroll_into_view(&list, &now_marker);
            }
        });
    }
    let onclick = {
        let act = context.act.clone();
        Callback::from(move |event: MouseEvent| {
            if let Some(id) = clicked(&event) {
                act.emit(Action::Navigation(Navigation::GoTo(id)));
                act.emit(Action::Ui(UiAction::Select(Some(Target::Event(id)))));
            }
        })
    };
    let show_earlier = change(&filter, |filter, _: MouseEvent| filter.earlier += 1);
    let is_filtered = *filter != LogFilter::default();
    let empty_message = if is_filtered {
        t!("No event matches.")
    } else {
        t!("No events yet.")
    };
    let now_label = t!(
        "Now, {now} ms. What follows has been computed but not yet shown.",
        now = decimal(view.present.now.ms(), 1)
    );
    html! {
        <div class="logroom">
            { levels(context) }
            { filters(view, &filter) }
            <p class="lead" role="status" hidden={!lines.past.is_empty() || !lines.ahead.is_empty()}>{ empty_message }</p>
            <ol class="log" ref={list} tabindex="0" aria-label={t!("Events, newest last")} {onclick}>
                <li key="earlier" hidden={!lines.more}><button type="button" class="button earlier" onclick={show_earlier}>{ t!("Earlier") }</button></li>
                <li key="since" class="now" hidden={lines.since.is_none()}>{ lines.since.map(truncation_notice) }</li>
                { for lines.past.iter().map(|line| entry(view, line, newest, false)) }
                <li key="now" class="now" ref={now_marker} data-ahead={(!lines.ahead.is_empty()).to_string()}>
                    <span hidden={lines.ahead.is_empty()}>{ now_label }</span>
                </li>
                { for lines.ahead.iter().map(|line| entry(view, line, newest, true)) }
            </ol>
        </div>
    }
}

/// Explains why there are no earlier lines, in a run that is too long to be kept whole.
fn truncation_notice(since: Time) -> String {
    t!(
        "The event log of this long run begins at {since} ms. Go back in time to see earlier events.",
        since = decimal(since.ms(), 1)
    )
}

/// Renders the buttons for the level of detail.
fn levels(context: &PageContext) -> Html {
    let level = context.view.ui.level();
    let choose = |which: Level, title: &'static str, tooltip: &'static str| {
        html! {
            <button type="button" class="button" aria-pressed={(level == which).to_string()} title={tooltip} onclick={context.on(UiAction::SetLevel(which))}>{ title }</button>
        }
    };
    html! {
        <div class="tools" role="group" aria-label={t!("Level of detail")}>
            { choose(Level::Summary, t!("Summary"), t!("Main events only")) }
            { choose(Level::Steps, t!("Steps"), t!("With all messages and rules")) }
            { choose(Level::Paper, t!("Full detail"), t!("Everything, with references to the paper")) }
        </div>
    }
}

/// Renders the menus for the type of event and the node, and the search field.
fn filters(view: &View, filter: &UseStateHandle<LogFilter>) -> Html {
    let oninput = change(filter, |filter, event: InputEvent| {
        filter.query = event.target_unchecked_into::<HtmlInputElement>().value();
    });
    let on_category = change(filter, |filter, event: DomEvent| {
        let index = selected_index(&event);
        filter.category = index.map(|index| Category::ALL[index.min(6)].1);
    });
    let on_node = change(filter, |filter, event: DomEvent| {
        filter.node = selected_index(&event).map(|index| NodeId(index as u16));
    });
    let category = |(name, category): &(&'static str, Category)| {
        html! { <option key={*name} selected={filter.category == Some(*category)}>{ t(name) }</option> }
    };
    let lists_nodes = view.present.actors.len() <= MAX_LISTED;
    let node = |actor: &quorumscope_session::present::Actor| {
        html! { <option key={actor.id.0.to_string()} selected={filter.node == Some(actor.id)}>{ view.name(actor.id) }</option> }
    };
    let listed_actors = if lists_nodes {
        view.present.actors.as_slice()
    } else {
        &[]
    };
    html! {
        <div class="tools" role="group" aria-label={t!("Filters")}>
            <select aria-label={t!("Event type")} onchange={on_category}>
                <option key="all" selected={filter.category.is_none()}>{ t!("All") }</option>
                { for Category::ALL.iter().map(category) }
            </select>
            <select aria-label={t!("Which node")} onchange={on_node} hidden={!lists_nodes}>
                <option key="all" selected={filter.node.is_none()}>{ t!("All nodes") }</option>
                { for listed_actors.iter().map(node) }
            </select>
            <input type="search" aria-label={t!("Search the log")} placeholder={example(view)} value={filter.query.clone()} {oninput} />
        </div>
    }
}

/// Returns the placeholder of the search field, with a node and a message kind of this system as an
/// example.
fn example(view: &View) -> String {
    let node = NodeId(view.scenario.servers().min(3).saturating_sub(1));
    let is_notable = |kind: &&Kind| {
        !kind.narration.is_empty() && view.present.spec.normal_path.contains(&kind.name)
    };
    let kind = view.present.kinds.iter().rfind(is_notable);
    let node = view.short_name(node);
    match kind {
        Some(kind) => t!("Search: {node} {kind}", node, kind = kind.title),
        None => t!("Search: {node}", node),
    }
}

/// An event of the browser, not of the run.
type DomEvent = web_sys::Event;

/// Returns the index of the selected option, not counting the leading "All". Returns `None` if
/// "All" is selected.
fn selected_index(event: &DomEvent) -> Option<usize> {
    let select: HtmlSelectElement = event.target()?.dyn_into().ok()?;
    usize::try_from(select.selected_index() - 1).ok()
}

/// Returns a callback that edits the filter with the function `how`.
fn change<E: 'static>(
    filter: &UseStateHandle<LogFilter>,
    how: impl Fn(&mut LogFilter, E) + 'static,
) -> Callback<E> {
    let filter = filter.clone();
    Callback::from(move |event| {
        let mut changed = (*filter).clone();
        how(&mut changed, event);
        filter.set(changed);
    })
}

/// Returns the past lines that match the filter and, while playback is paused, the future ones.
fn visible_lines(view: &View, filter: &LogFilter) -> VisibleLines {
    let search = Search::new(&filter.query, view.scenario.membership);
    let wanted = |event: &Event| {
        filter
            .category
            .is_none_or(|category| Category::of(&event.kind) == category)
            && filter.node.is_none_or(|node| involves(event, node))
    };
    let limit = LINES * (1 + filter.earlier);
    // A text search discards lines, so it must read more lines than it shows.
    let scan_count = if search.is_empty() {
        limit
    } else {
        MAX_SEARCHED_LINES.max(limit)
    };
    view.story(wanted, |story| {
        let happened = view.present.events as usize;
        let story = story.scale_scan_limit(1 + filter.earlier);
        let mut past = story.before(happened, scan_count);
        // Earlier lines may exist if the scan stopped at either of its limits.
        let has_earlier = past.len() == scan_count || happened > story.scan_limit();
        past.retain(|line| search.matches(line));
        let surplus = past.len().saturating_sub(limit);
        past.drain(..surplus);
        let past = past.into_iter().map(|line| search.retarget(line)).collect();
        let mut ahead = if view.clock.playing || !view.ui.allows(Fact::Outcome) {
            Vec::new()
        } else if search.is_empty() {
            story.after(happened, MAX_FUTURE_LINES)
        } else {
            story.after(happened, MAX_SEARCHED_LINES / 10)
        };
        ahead.retain(|line| search.matches(line));
        ahead.truncate(MAX_FUTURE_LINES);
        // A future line that groups several events links to the first of them.
        let first = |line: Line| Line {
            target: line.id,
            ..line
        };
        let ahead = ahead.into_iter().map(|line| search.retarget(first(line)));
        let ahead = ahead.collect();
        let has_earlier = has_earlier || surplus > 0;
        VisibleLines {
            past,
            ahead,
            more: has_earlier,
            since: if has_earlier {
                None
            } else {
                view.log_kept_since()
            },
        }
    })
}

/// Scrolls the current-time marker near the list's bottom, unless it is already visible.
fn scroll_into_view(list: &HtmlElement, now: &HtmlElement) {
    let offset = now.offset_top() - list.offset_top();
    let top = list.scroll_top();
    let height = list.client_height();
    let bottom = offset + now.offset_height();
    // Leave room for some future lines.
    let future_room = if now.next_element_sibling().is_some() {
        height / 4
    } else {
        0
    };
    if offset < top || bottom > top + height - future_room {
        list.set_scroll_top(bottom + future_room - height);
    }
}

/// Returns the ID of the event whose line was clicked.
fn clicked(event: &MouseEvent) -> Option<EventId> {
    let target = event.target()?.dyn_into::<Element>().ok()?;
    let entry = target.closest("[data-event]").ok()??;
    entry.get_attribute("data-event")?.parse().ok()
}
