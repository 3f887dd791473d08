//! Exports a sweep as CSV, SVG, a link or an iframe.

use super::table::Props;
use super::{Job, Shown};
use crate::browser::window;
use crate::widgets::dialog::copy_callback;
use gloo_timers::callback::Timeout;
use quorumscope_core::export::Size;
use quorumscope_core::export::sweep::{csv_header, csv_line, link};
use quorumscope_core::t;
use quorumscope_model::address::share;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Blob, BlobPropertyBag, HtmlAnchorElement, Url};
use yew::prelude::*;

/// How many milliseconds the browser has to begin a download.
const REVOKE_AFTER_MS: u32 = 60_000;
/// The iframe's size in the embed code, in pixels.
const FRAME: (u16, u16) = (800, 560);

fn save(name: &str, media_type: &str, text: &str) -> Option<()> {
    let options = BlobPropertyBag::new();
    options.set_type(media_type);
    let parts = js_sys::Array::of1(&text.into());
    let blob = Blob::new_with_str_sequence_and_options(&parts, &options).ok()?;
    let url = Url::create_object_url_with_blob(&blob).ok()?;
    let anchor: HtmlAnchorElement = window::document()?
        .create_element("a")
        .ok()?
        .unchecked_into();
    anchor.set_href(&url);
    anchor.set_download(name);
    anchor.click();
    Timeout::new(REVOKE_AFTER_MS, move || drop(Url::revoke_object_url(&url))).forget();
    Some(())
}

/// The download buttons for the results; disabled while the sweep is running.
pub(super) fn downloads(shown: &Rc<Shown>, job: &Job) -> Html {
    let (is_running, job, shown) = (job.is_running(), job.clone(), Rc::clone(shown));
    let name = format!("{}-sweep", shown.sweep().scenario().spec.name);
    let [table, picture] = [".csv", ".svg"].map(|end| format!("{name}{end}"));
    let [slide, column] = [Size::Slide, Size::Column].map(|size| {
        let (shown, name) = (Rc::clone(&shown), format!("{name}-{}.svg", size.name()));
        Callback::from(move |_: MouseEvent| {
            let chart = shown.figure().for_size(size).draw();
            save(&name, "image/svg+xml", &chart.svg);
        })
    });
    let csv = Callback::from(move |_| {
        job.read(|results| {
            let lines = results.rows().map(|row| csv_line(results.sweep(), row));
            let text = csv_header(results.sweep()) + &lines.collect::<String>();
            save(&table, "text/csv", &text)
        });
    });
    let svg = Callback::from(move |_| {
        save(&picture, "image/svg+xml", &shown.figure().draw().svg);
    });
    html! {
        <div class="sweep-saves">
            <button type="button" class="button" disabled={is_running} onclick={csv}>{ t!("Save as CSV") }</button>
            <button type="button" class="button" disabled={is_running} onclick={svg}>{ t!("Save as SVG") }</button>
            <button type="button" class="button" disabled={is_running} onclick={slide}>{ t!("Save for a slide") }</button>
            <button type="button" class="button" disabled={is_running} onclick={column}>{ t!("Save for an A4 column") }</button>
        </div>
    }
}

/// The link to the sweep, and the frame that embeds it.
#[component]
pub(super) fn Links(props: &Props) -> Html {
    let (fields, status) = ([use_node_ref(), use_node_ref()], use_state(String::new));
    let shown = &props.shown;
    let fragment = link(shown.sweep(), shown.plan.metric, shown.plan.heat_map);
    let field = |name: &'static str, node: &NodeRef, value: String| {
        html! {
            <div class="sweep-link">
                <textarea ref={node.clone()} readonly=true rows="2" aria-label={name} {value} />
                <button type="button" class="button" onclick={copy_callback(name, node, &status)}>{ t!("Copy: {name}", name) }</button>
            </div>
        }
    };
    let home = window::home().unwrap_or_default();
    let body = match fragment {
        Ok(fragment) => {
            let (embedded, title) = (format!("{home}?embed=1{fragment}"), shown.figure().title());
            let frame = share::format_link("Web page", &embedded, (&title, ""), FRAME);
            html! { <>{ field(t!("Link"), &fields[0], home + &fragment) }{ field(t!("Web page"), &fields[1], frame) }</> }
        }
        Err(problem) => html! { <p>{ problem.to_string() }</p> },
    };
    html! {
        <details>
            <summary>{ t!("Share this sweep") }</summary>
            { body }
            <p role="status">{ (*status).clone() }</p>
        </details>
    }
}
