//! Renders a row of tabs. The caller renders the contents of the open tab.

use quorumscope_engine::t;
use yew::prelude::*;

/// The properties of a tab bar.
#[derive(Clone, PartialEq, Properties)]
pub(crate) struct TabsProps {
    /// The accessible name.
    pub(crate) label: AttrValue,
    /// The id of the tab panel.
    pub(crate) controls: AttrValue,
    /// The English title of each tab, and whether the tab is open.
    pub(crate) tabs: Vec<(&'static str, bool)>,
    /// Called with the index of the chosen tab.
    pub(crate) choose: Callback<usize>,
}

/// Returns the tabs with these titles, of which the tab at index `open` is open.
#[must_use]
pub(crate) fn titles(titles: &[&'static str], open: usize) -> Vec<(&'static str, bool)> {
    let titles = titles.iter().enumerate();
    titles
        .map(|(index, title)| (*title, index == open))
        .collect()
}

/// Scrolls a row that is too narrow for all tabs, so that the tab at `index` is in its middle. The
/// page itself does not scroll.
fn scroll_to(row: &NodeRef, index: usize) -> Option<()> {
    let row = row.cast::<web_sys::Element>()?;
    let middle = |element: &web_sys::Element| {
        let edges = element.get_bounding_client_rect();
        edges.left() + edges.width() / 2.0
    };
    let offset = middle(&row.children().item(index as u32)?) - middle(&row);
    row.set_scroll_left(row.scroll_left() + offset as i32);
    Some(())
}

/// Renders a row of tabs, among which the left and right arrow keys move.
#[component]
pub(crate) fn Tabs(props: &TabsProps) -> Html {
    let count = props.tabs.len();
    let row = use_node_ref();
    let open = props.tabs.iter().position(|(_, open)| *open).unwrap_or(0);
    use_effect_with((row.clone(), open, count), |(row, open, _)| {
        scroll_to(row, *open);
    });
    let onkeydown = {
        let choose = props.choose.clone();
        let row = row.clone();
        Callback::from(move |event: KeyboardEvent| {
            let next = match event.key().as_str() {
                "ArrowRight" => (open + 1) % count,
                "ArrowLeft" => (open + count - 1) % count,
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            choose.emit(next);
            let child = row
                .cast::<web_sys::Element>()
                .and_then(|row| row.children().item(next as u32));
            if let Some(tab) = child {
                let _ = wasm_bindgen::JsCast::unchecked_into::<web_sys::HtmlElement>(tab).focus();
            }
        })
    };
    let tab = |(index, (title, open)): (usize, &(&'static str, bool))| {
        let choose = props.choose.clone();
        html! {
            <button key={*title} type="button" role="tab" class="tab" id={format!("{}-tab-{index}", props.controls)}
                aria-selected={open.to_string()} aria-controls={props.controls.clone()} tabindex={if *open { "0" } else { "-1" }}
                onclick={Callback::from(move |_: MouseEvent| choose.emit(index))}>{ t(title) }</button>
        }
    };
    html! {
        <div class="tabs" role="tablist" aria-label={props.label.clone()} ref={row} {onkeydown}>
            { for props.tabs.iter().enumerate().map(tab) }
        </div>
    }
}
