//! The plain stage of a screen: a card for each node, and buttons with which the learner chooses
//! the messages that a traitor sends.

use super::{ScreenPage, painter};
use crate::browser::icons::icon;
use crate::widgets::lesson::translatable::translatable;
use crate::widgets::node_label::node_label;
use crate::widgets::tell::content_button;
use quorumscope_engine::t;
use quorumscope_model::plain::{Card, PlainRequest, PlainRun, Votes};
use quorumscope_model::study::{CourseAction, Phase};
use quorumscope_scene::description::describe;
use quorumscope_session::present::Present;
use yew::prelude::*;

/// The most cards in a row that have the full wording for their count of votes.
const MAX_WIDE_CARDS: usize = 4;

/// Returns the CSS classes that give an element the colour and shape of a request.
fn look(request: &PlainRequest) -> Classes {
    let shape = request.is_round().then_some("round");
    classes!(format!("hue-{}", request.hue.0), shape)
}

/// Renders the cards of each shown run, in front of the canvas with their links.
pub(super) fn stage(page: &ScreenPage<'_>, is_busy: bool) -> Html {
    let view = &page.context.view;
    let runs = &page.study.runs;
    if !runs.screen.has_cards {
        return ordinary(page);
    }
    let has_begun = matches!(page.study.phase, Phase::Running(_) | Phase::Explained(_));
    let cards =
        |run: &PlainRun, present: &Present| run.cards(present, &page.screen.details, has_begun);
    let first_cards = cards(&view.plain_run(), &view.present);
    let all = || first_cards.iter().flatten();
    let has_lies = all().any(|card| card.is_traitor) && all().any(|card| card.votes.is_some());
    let addressed = runs
        .given
        .as_ref()
        .map(|scenario| page.screen.addressed(scenario));
    let addressed = addressed.unwrap_or_default();
    let mut columns = first_cards[1].len().max(1);
    // Each addressed node has one bit of the choice, which selects the client whose request the
    // traitor sends to it.
    let message = |card: &Card| {
        let bit = addressed.iter().position(|node| *node == card.node)?;
        let client = runs.choice >> bit & 1;
        let request = view.plain_run().request(client, &view.present);
        let class = classes!(look(&request), is_busy.then_some("sent"));
        let onclick = page.act(CourseAction::Prepare(runs.choice ^ 1 << bit));
        Some(content_button(&card.name, &request.name, class, onclick))
    };
    let mut shown = rows(&first_cards, &view.present, &message);
    if let Some((run, present)) = painter::second_run(runs, view.present.now) {
        let second_cards = cards(&run, &present);
        columns = columns.max(second_cards[1].len());
        let both_runs = [shown, rows(&second_cards, &present, &|_| None)]
            .into_iter()
            .enumerate();
        shown = both_runs
            .map(|(index, rows)| labelled(page, index, rows))
            .collect();
    }
    let class = classes!("screen-stage", runs.screen.second.as_ref().map(|_| "pair"));
    html! {
        <section {class} aria-label={t!("Stage")} style={format!("--columns:{columns}")}>
            <canvas ref={painter::canvas()} aria-hidden="true"></canvas>
            if has_lies {
                <p class="ballot hue-5" aria-hidden="true">
                    <span><i class="cast"></i>{ translatable(t!("honest vote")) }</span>
                    <span><i class="cast lie"></i>{ translatable(t!("traitor's vote")) }</span>
                </p>
            }
            { shown }
        </section>
    }
}

/// Renders the space for the page's ordinary stage. That stage is inert on a screen, so this
/// element describes it to screen readers.
fn ordinary(page: &ScreenPage<'_>) -> Html {
    let view = &page.context.view;
    let labels = view
        .present
        .actors
        .iter()
        .map(|actor| node_label(view, actor, 0));
    html! {
        <section class="screen-stage ordinary" aria-label={t!("Stage")}>
            <div class="visually-hidden">
                <p>{ describe(&view.present, None) }</p>
                { for labels.map(|label| html! { <p>{ label }</p> }) }
            </div>
        </section>
    }
}

/// Renders one of two runs, under its label and its verdict.
fn labelled(page: &ScreenPage<'_>, index: usize, rows: Html) -> Html {
    let result = page.result().and_then(|result| result.result);
    let verdict = result.and_then(|result| page.screen.verdicts(result).get(index));
    let verdict = verdict.map(|(words, has_failed)| {
        let sign = icon(if *has_failed { "cross" } else { "check" });
        html! { <b class={has_failed.then_some("failed")}>{ sign }{ translatable(words) }</b> }
    });
    html! { <div class="screen-run"><h2>{ translatable(&*page.study.runs.labels[index]) }{ " " }{ verdict }</h2>{ rows }</div> }
}

fn rows(cards: &[Vec<Card>], present: &Present, message: &dyn Fn(&Card) -> Option<Html>) -> Html {
    let is_narrow = cards.iter().any(|row| row.len() > MAX_WIDE_CARDS);
    let node = |shown: &Card| {
        html! { <li key={shown.node.0.to_string()}>{ message(shown) }{ card(shown, shown.spoken(present), is_narrow) }</li> }
    };
    let row = |cards: &Vec<Card>| html! { <ul>{ for cards.iter().map(node) }</ul> };
    cards.iter().map(row).collect()
}

fn card(card: &Card, spoken: String, is_narrow: bool) -> Html {
    let class = classes!(
        "node",
        card.is_traitor.then_some("traitor"),
        card.is_down.then_some("down")
    );
    let timer = card.timer.map(|timer| {
        let style = format!("--passed:{:.2}", timer.passed_ms / timer.length_ms.max(1.0));
        html! { <span class="timer"><i {style}></i>{ timer.text().unwrap_or_else(|| t!("timer").into()) }</span> }
    });
    let record = match card.executed.as_ref().filter(|_| !card.is_down) {
        Some(request) => html! { <b class={look(request)}>{ icon("check") }{ &request.name }</b> },
        None => card.state.into(),
    };
    html! {
        <div {class} data-node={card.node.0.to_string()} role="img" aria-label={spoken}>
            <span class="name">{ &card.name }</span>
            <span class="role">{ card.role }</span>
            { card.votes.as_ref().map(|ballot| votes(ballot, is_narrow)) }
            { timer }
            if !card.is_traitor { <span class="record">{ record }</span> }
        </div>
    }
}

/// Renders a box for each vote of a quorum. A traitor's vote is filled with the traitor's dark
/// colour.
fn votes(votes: &Votes, is_narrow: bool) -> Html {
    let look = votes.request.as_ref().map(look);
    let slot = |index: usize| {
        let voter = votes.voters.get(index);
        let class = voter.map(|voter| if voter.1 { "cast lie" } else { "cast" });
        html! { <i {class}></i> }
    };
    let held = votes.voters.len();
    let needed = votes.needed;
    let count = if is_narrow {
        t!("{held} of {needed}", held, needed)
    } else {
        t!("{held} of {needed} votes", held, needed)
    };
    html! {
        <span class={classes!("ballot", look)}>
            <span>{ for (0..needed).map(slot) }</span>
            { count }
        </span>
    }
}
