//! A chapter on paper, through the browser's print: its questions, with or without what is right, and
//! a diagram to fill in.

use super::right_of;
use quorumscope_core::course::chapters::whole;
use quorumscope_core::course::{Step, Task};
use quorumscope_core::{t, text};
use yew::prelude::*;

/// Rows and columns of the diagram: a line for each node, and a line every so often.
const LANES: [&str; 5] = [text!("client"), "0", "1", "2", "3"];
const COLUMNS: u32 = 10;

/// What it is handed.
#[derive(Clone, PartialEq, Properties)]
pub(super) struct SheetProps {
    /// The place of the chapter.
    pub(super) chapter: usize,
}

/// Buttons that print a chapter, and the sheet while that goes on.
#[component]
pub(super) fn Sheet(props: &SheetProps) -> Html {
    let printed = use_state(|| None::<bool>);
    use_effect_with(*printed, {
        let printed = printed.clone();
        move |solved| {
            if solved.is_some() {
                // The browser goes on when its own dialog is closed.
                if let Some(window) = web_sys::window() {
                    let _ = window.print();
                }
                printed.set(None);
            }
        }
    });
    let body = web_sys::window()
        .and_then(|window| window.document())
        .and_then(|document| document.body());
    let print = |solved: bool| {
        let printed = printed.clone();
        Callback::from(move |_: MouseEvent| printed.set(Some(solved)))
    };
    let paper = printed
        .zip(body)
        .map(|(solved, body)| create_portal(paper(props.chapter, solved), body.into()));
    html! {
        <>
            <button type="button" class="button" onclick={print(false)}>{ t!("Print the questions") }</button>{ " " }
            <button type="button" class="button" onclick={print(true)}>{ t!("Print with answers") }</button>
            { paper }
        </>
    }
}

fn paper(chapter: usize, solved: bool) -> Html {
    let Some(one) = whole(chapter) else {
        return Html::default();
    };
    let question = |(at, step): (usize, &Step)| {
        let answers = match step.task {
            Task::Predict { answers, .. } => answers.to_vec(),
            _ => Vec::new(),
        };
        let right = right_of(step);
        let mark = |says: &str| {
            if solved && says == right {
                "☒"
            } else {
                "☐"
            }
        };
        html! {
            <li key={at.to_string()}>
                <p>{ t(step.asks) }</p>
                { for answers.iter().map(|(says, _)| html! { <p class="option">{ mark(says) }{ " " }{ t(says) }</p> }) }
                <p class="why">{ if solved { t(step.why) } else { t!("Why? ") } }</p>
            </li>
        }
    };
    html! {
        <figure id="figure-to-print" class="sheet">
            <h1>{ format!("{} · {}", chapter + 1, t(one.title)) }</h1>
            <p>{ t(one.story) }</p>
            <ol>{ for one.steps.iter().enumerate().map(question) }</ol>
            <p>{ t(one.explain) }</p>
            { diagram() }
            <p class="why">{ if solved { t(one.teacher) } else { "" } }</p>
        </figure>
    }
}

/// Lanes without a message, to draw a run into.
fn diagram() -> Html {
    let (width, lane) = (700, 34);
    let line = |(at, name): (usize, &&str)| {
        let y = (lane * (at as u32 + 1)).to_string();
        html! {
            <g key={*name}>
                <text x="0" y={y.clone()} font-size="12">{ t(name) }</text>
                <path d={format!("M50 {y}H{width}")} stroke="#000" fill="none" />
            </g>
        }
    };
    let height = lane * (LANES.len() as u32 + 1);
    let tick = |column: u32| format!("M{} 10V{height}", 50 + column * (width - 50) / COLUMNS);
    let ticks: String = (0..=COLUMNS).map(tick).collect();
    html! {
        <svg viewBox={format!("0 0 {width} {height}")} role="img" aria-label={t!("An empty space-time diagram")}>
            <path d={ticks} stroke="#bbb" fill="none" />
            { for LANES.iter().enumerate().map(line) }
        </svg>
    }
}
