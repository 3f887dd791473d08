//! Renders a screen of the tour as static HTML, which is shown until the app has loaded.
//!
//! The screen has the cards of its real run, and its buttons. It uses the same elements and classes
//! as the feature `screen`, so that nothing moves when the app takes over.
//!
//! A visitor can already make a choice. The choice is the sum of `data-choice` over the pressed
//! buttons and the shown messages; see `web/boot/screen.js`.

use crate::html::prose;
use anyhow::{Context, Result};
use html_escape::encode_double_quoted_attribute as escaped;
use quorumscope_course::lesson::{Evaluation, Lesson, Screen, Step};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_model::plain::{self, Card, PlainRequest, Votes};
use quorumscope_session::session::Session;
use std::cmp::Ordering;

/// The most cards in a row that leaves room for the full count of votes. In a longer row, the count
/// has fewer words.
const MAX_WIDE_CARDS: usize = 4;

/// Renders the whole page for the step with this index.
pub(crate) fn html(lesson: &Lesson, index: usize) -> Result<String> {
    let step = &lesson.steps[index];
    let screen = step
        .screen()
        .filter(|screen| step.has_cards() && !screen.leaves_at_once());
    let screen = screen.with_context(|| format!("{} must be a screen with cards", step.name))?;
    let scenarios = step.scenarios()?;
    let start = Evaluation::new(step, &scenarios).finish()?.start;
    let (class, title) = if screen.opens_full_page {
        ("", &step.title)
    } else {
        ("visually-hidden", &lesson.title)
    };
    let parts = [
        bar(lesson.steps.len(), index),
        tag(
            "div",
            "screen-text",
            &(tag("h1", class, &escaped(title)) + &prose(&step.question)),
        ),
        stage(step, screen, &scenarios, start),
        controls(screen, !screen.addressed(&scenarios[0]).is_empty()),
    ];
    Ok(tag("main", "screen", &parts.concat()))
}

fn tag(name: &str, class: &str, content: &str) -> String {
    format!(r#"<{name} class="{class}">{content}</{name}>"#)
}

const fn only_if(holds: bool, text: &str) -> &str {
    if holds { text } else { "" }
}

/// Renders the inert progress bar, with a dot for each of the `steps`.
fn bar(steps: usize, current: usize) -> String {
    let dot = |index: usize| match index.cmp(&current) {
        Ordering::Less => r#"<li><button class="past"></button></li>"#,
        Ordering::Equal => r#"<li><button aria-current="step"></button></li>"#,
        Ordering::Greater => "<li><button></button></li>",
    };
    let dots: String = (0..steps).map(dot).collect();
    format!(r#"<div class="screen-bar" inert aria-hidden="true"><ol>{dots}</ol></div>"#)
}

/// Renders the stage at `start`: the cards of the step's run, and those of the second run if there
/// is one.
fn stage(step: &Step, screen: &Screen, scenarios: &[Scenario], start: Time) -> String {
    let mut content = String::new();
    let mut columns = 1;
    let is_pair = step.beside().is_some();
    for index in [0].into_iter().chain(step.beside()) {
        let (cards, mut rows) = rows(screen, &scenarios[index], start);
        let all = || cards.iter().flatten();
        // Show a key to the votes if the first run has both a traitor and votes.
        if index == 0 && all().any(|card| card.is_traitor) && all().any(|card| card.votes.is_some())
        {
            let keys = [
                ("cast", t!("honest vote")),
                ("cast lie", t!("traitor's vote")),
            ];
            let keys = keys
                .map(|(class, text)| tag("span", "", &(tag("i", class, "") + &escaped(text))))
                .concat();
            content = format!(r#"<p class="ballot hue-5" aria-hidden="true">{keys}</p>"#);
        }
        if is_pair {
            rows = tag(
                "div",
                "screen-run",
                &(tag("h2", "", &escaped(&step.runs[index].label)) + &rows),
            );
        }
        columns = columns.max(cards[1].len());
        content += &rows;
    }
    let pair = only_if(is_pair, "pair");
    let label = escaped(t!("Stage"));
    let loading = escaped(t!("Loading…"));
    let wait =
        format!(r#"<p class="screen-wait" role="status"><span hidden><i></i>{loading}</span></p>"#);
    format!(
        r#"<section class="screen-stage {pair}" aria-label="{label}" style="--columns:{columns}">{content}{wait}</section>"#
    )
}

/// Returns the cards of a run at the step's start, and their HTML, which includes a button for each
/// of the traitor's messages.
fn rows(screen: &Screen, scenario: &Scenario, start: Time) -> ([Vec<Card>; 2], String) {
    let mut session = Session::open(scenario);
    session.seek(start);
    session.continue_move(&mut || true);
    let reader = session.reader();
    let present = session.present(Span::ZERO);
    let cards = reader.with_world(|world| plain::cards(world, &present, &screen.details, false));
    // Each recipient has a button for each of two clients' requests, of which the second starts
    // hidden. Showing the second sets the recipient's bit in the choice.
    let message = |recipient: &str, recipient_bit: usize, client: usize| {
        let request = reader.with_world(|world| PlainRequest::of_client(client, world, &present));
        let label = t!(
            "{recipient} gets: {content}",
            recipient,
            content = request.name
        );
        let look = look(&request);
        let label = escaped(&label);
        let name = escaped(&request.name);
        let choice = client << recipient_bit;
        let hidden = only_if(client > 0, "hidden");
        format!(
            r#"<button class="tell {look}" aria-label="{label}" data-choice="{choice}" {hidden}>{name}</button>"#
        )
    };
    let is_narrow = cards.iter().any(|row| row.len() > MAX_WIDE_CARDS);
    let item = |node_card: &Card| {
        let recipient_bit = screen
            .addressed(scenario)
            .iter()
            .position(|node| *node == node_card.node);
        let messages = recipient_bit.map(|recipient_bit| {
            message(&node_card.name, recipient_bit, 0) + &message(&node_card.name, recipient_bit, 1)
        });
        tag(
            "li",
            "",
            &(messages.unwrap_or_default()
                + &card(node_card, &node_card.spoken(&present), is_narrow)),
        )
    };
    let row = |row: &Vec<Card>| tag("ul", "", &row.iter().map(item).collect::<String>());
    let html = cards.iter().map(row).collect();
    (cards, html)
}

fn look(request: &PlainRequest) -> String {
    format!(
        "hue-{} {}",
        request.hue.0,
        only_if(request.is_round(), "round")
    )
}

fn card(card: &Card, spoken: &str, is_narrow: bool) -> String {
    let span = |class, text: &str| tag("span", class, &escaped(text));
    let timer = format!(r#"<i style="--passed:0"></i>{}"#, escaped(t!("timer")));
    let mut content = span("name", &card.name) + &span("role", card.role);
    content.extend(card.votes.as_ref().map(|vote| votes(vote, is_narrow)));
    content.extend(card.timer.map(|_| tag("span", "timer", &timer)));
    content += only_if(!card.is_traitor, &span("record", card.state));
    let traitor = only_if(card.is_traitor, "traitor");
    let down = only_if(card.is_down, "down");
    let spoken = escaped(spoken);
    format!(
        r#"<div class="node {traitor} {down}" role="img" aria-label="{spoken}">{content}</div>"#
    )
}

fn votes(votes: &Votes, is_narrow: bool) -> String {
    let held = votes.voters.len();
    let needed = votes.needed;
    let text = if is_narrow {
        t!("{held} of {needed}", held, needed)
    } else {
        t!("{held} of {needed} votes", held, needed)
    };
    let slot = |index: usize| {
        let voter = votes.voters.get(index);
        tag(
            "i",
            voter.map_or("", |voter| if voter.1 { "cast lie" } else { "cast" }),
            "",
        )
    };
    let slots = tag("span", "", &(0..needed).map(slot).collect::<String>());
    let look = votes.request.as_ref().map(look).unwrap_or_default();
    tag(
        "span",
        &format!("ballot {look}"),
        &(slots + &escaped(&text)),
    )
}

/// Renders the buttons below the stage. `chooses_messages` says whether the visitor chooses the
/// traitor's messages.
fn controls(screen: &Screen, chooses_messages: bool) -> String {
    let mut rows = screen.rows(0);
    let strong = only_if(rows.is_empty(), "strong");
    let has_rows = rows.len() > 1;
    // A screen without choices of its own gets a single button.
    if rows.is_empty() {
        let prompt = match screen.prompt.as_str() {
            "" if chooses_messages => t!("Tap a message to change it."),
            prompt => prompt,
        };
        rows.push((
            prompt,
            vec![(
                if chooses_messages {
                    t!("Send")
                } else {
                    t!("Play")
                },
                0,
            )],
        ));
    }
    let button = |&(label, choice): &(&str, usize)| {
        let label = escaped(label);
        let pressed = only_if(has_rows && choice == 0, r#"aria-pressed="true""#);
        format!(
            r#"<button class="button {strong}" data-choice="{choice}" {pressed}>{label}</button>"#
        )
    };
    let mut content = String::new();
    for (prompt, buttons) in rows {
        let prompt = escaped(prompt);
        let buttons = buttons.iter().map(button).collect::<String>();
        content += &format!(
            r#"<div role="group" aria-label="{prompt}"><span>{prompt}</span>{buttons}</div>"#
        );
    }
    // This button is invisible, and only reserves its space.
    let onward = escaped(if screen.opens_full_page || screen.is_required {
        screen.next.as_str()
    } else {
        t!("Continue")
    });
    let onward = format!(r#"<button class="button onward bare" disabled>{onward}</button>"#);
    let class = only_if(has_rows, "rows");
    format!(
        r#"<div class="screen-controls translate {class}" translate="yes">{content}{onward}</div>"#
    )
}
