//! Exports a sweep as CSV, SVG, a link or an iframe.

use super::table::Props;
use super::{ShownSweep, SweepJob};
use crate::browser::{download, window};
use crate::widgets::dialog::{copy_callback, use_cleared_by};
use quorumscope_engine::t;
use quorumscope_export::Size;
use quorumscope_export::sweep::{csv_header, csv_line, link};
use quorumscope_model::address::share;
use std::rc::Rc;
use yew::prelude::*;

/// The iframe's size in the embed code, in pixels.
const FRAME: (u16, u16) = (800, 560);

/// Renders the buttons that download the results. They are disabled while the sweep is running.
pub(super) fn downloads(shown: &Rc<ShownSweep>, job: &SweepJob) -> Html {
    let is_running = job.is_running();
    let job = job.clone();
    let shown = Rc::clone(shown);
    let name = format!("{}-sweep", shown.sweep().scenario().spec.name);
    let [csv_name, svg_name] = [".csv", ".svg"].map(|extension| format!("{name}{extension}"));
    let [slide, column] = [Size::Slide, Size::Column].map(|size| {
        let shown = Rc::clone(&shown);
        let name = format!("{name}-{}.svg", size.name());
        Callback::from(move |_: MouseEvent| {
            let chart = shown.figure().for_size(size).draw();
            download::save_or_explain(&name, &chart.svg);
        })
    });
    let csv = Callback::from(move |_| {
        job.read(|results| {
            let lines = results.rows().map(|row| csv_line(results.sweep(), row));
            let text = csv_header(results.sweep()) + &lines.collect::<String>();
            download::save_or_explain(&csv_name, &text);
        });
    });
    let svg = Callback::from(move |_| {
        download::save_or_explain(&svg_name, &shown.figure().draw().svg);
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

/// Shows the link to the sweep, and the HTML of a frame that embeds it.
#[component]
pub(super) fn Links(props: &Props) -> Html {
    let fields = [use_node_ref(), use_node_ref()];
    let status = use_state(String::new);
    let shown = &props.shown;
    let fragment = link(shown.sweep(), shown.plan.metric, shown.plan.heat_map);
    use_cleared_by(fragment.as_ref().cloned().unwrap_or_default(), &status);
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
            let embedded = format!("{home}?embed=1{fragment}");
            let title = shown.figure().title();
            let frame =
                share::format_link(share::Format::WebPage, &embedded, &title, "", FRAME, None);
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
