//! The plain stage: the cards, and the messages that the learner chooses for a traitor.

use super::{Page, painter};
use crate::browser::icons::icon;
use crate::widgets::tell::tell;
use quorumscope_core::t;
use quorumscope_model::run::plain::{self, Card, Request, Votes};
use quorumscope_model::study::{CourseAction, Phase};
use yew::prelude::*;

/// The classes that give an element the colour and the shape of a request.
fn look(request: &Request) -> Classes {
    let shape = request.is_round().then_some("round");
    classes!(format!("hue-{}", request.hue.0), shape)
}

/// The two rows of cards, in front of the canvas with their links.
pub(super) fn stage(page: &Page<'_>, is_busy: bool) -> Html {
    let (view, runs) = (&page.context.view, &page.study.runs);
    let has_begun = matches!(page.study.phase, Phase::Running(_) | Phase::Explained(_));
    let details = &page.screen.details;
    let rows = (view.reader).with_world(|it| plain::cards(it, &view.present, details, has_begun));
    let addressed = runs.given.as_ref().map(|it| page.screen.addressed(it));
    let addressed = addressed.unwrap_or_default();
    let message = |card: &Card| {
        let bit = addressed.iter().position(|it| *it == card.node)?;
        let client = runs.choice >> bit & 1;
        let request = (view.reader).with_world(|it| Request::of_client(client, it, &view.present));
        let class = classes!(look(&request), is_busy.then_some("sent"));
        let onclick = page.act(CourseAction::Prepare(runs.choice ^ 1 << bit));
        Some(tell(&card.name, &request.name, class, onclick))
    };
    let node = |it: &Card| {
        html! { <li key={it.node.0.to_string()}>{ message(it) }{ card(it, it.spoken(&view.present)) }</li> }
    };
    let all = || rows.iter().flatten();
    let has_lies = all().any(|it| it.is_traitor) && all().any(|it| it.votes.is_some());
    let row = |cards: &Vec<Card>| html! { <ul>{ for cards.iter().map(node) }</ul> };
    html! {
        <section class="screen-stage" aria-label={t!("Stage")} style={format!("--columns:{}", rows[1].len().max(1))}>
            <canvas ref={painter::canvas()} aria-hidden="true"></canvas>
            if has_lies {
                <p class="ballot hue-5" aria-hidden="true">
                    <span><i class="cast"></i>{ t!("honest vote") }</span>
                    <span><i class="cast lie"></i>{ t!("traitor's vote") }</span>
                </p>
            }
            { for rows.iter().map(row) }
        </section>
    }
}

fn card(card: &Card, spoken: String) -> Html {
    let class = classes!(
        "node",
        card.is_traitor.then_some("traitor"),
        card.is_down.then_some("down")
    );
    let timer = card.timer.map(|it| {
        let style = format!("--passed:{:.2}", it.passed_ms / it.length_ms.max(1.0));
        html! { <span class="timer"><i {style}></i>{ it.text().unwrap_or_else(|| t!("timer").into()) }</span> }
    });
    let record = match card.executed.as_ref().filter(|_| !card.is_down) {
        Some(it) => html! { <b class={look(it)}>{ icon("check") }{ &it.name }</b> },
        None => card.state.into(),
    };
    html! {
        <div {class} data-node={card.node.0.to_string()} role="img" aria-label={spoken}>
            <span class="name">{ &card.name }</span>
            <span class="role">{ card.role }</span>
            { card.votes.as_ref().map(votes) }
            { timer }
            if !card.is_traitor { <span class="record">{ record }</span> }
        </div>
    }
}

/// A box for each vote of a quorum. A traitor's vote has its dark colour inside.
fn votes(votes: &Votes) -> Html {
    let look = votes.request.as_ref().map(look);
    let slot = |index: usize| {
        let voter = votes.voters.get(index);
        let class = voter.map(|it| if it.1 { "cast lie" } else { "cast" });
        html! { <i {class}></i> }
    };
    let (held, needed) = (votes.voters.len(), votes.needed);
    html! {
        <span class={classes!("ballot", look)}>
            <span>{ for (0..needed).map(slot) }</span>
            { t!("{held} of {needed} votes", held, needed) }
        </span>
    }
}
