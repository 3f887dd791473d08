//! Prompts for a manually controlled Byzantine node.

use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::text::template::{Fields, say};
use quorumscope_engine::world::Awaited;
use quorumscope_engine::{t, text};
use quorumscope_exploration::adversary::SearchOutcome;

/// The prompt's template; it names the message's slot, if any.
const QUESTION: &str = text!(
    "Your Byzantine node, {who}, is about to send {message}[ ({about})]. What does each \
        recipient get?"
);

/// Says whether the user can still violate a property, according to the search so far.
#[must_use]
pub fn describe_search(outcome: SearchOutcome) -> String {
    let SearchOutcome {
        tried,
        violating: won,
        explored_fraction,
        finished,
    } = outcome;
    let percent = format!("{:.0}", explored_fraction * 100.0);
    match (won, finished) {
        (0, true) if explored_fraction < 1.0 => t!(
            "You win if a property is violated. None of the {tried} strategies tested achieves that, and \
                there are too many to test them all.",
            tried
        ),
        (0, true) => t!(
            "You would win if a property were violated, but none of the {tried} remaining strategies \
                achieves that.",
            tried
        ),
        (won, true) if explored_fraction < 1.0 => t!(
            "You win if a property is violated: {won} of the {tried} strategies tested achieve that.",
            won,
            tried
        ),
        (won, true) => t!(
            "You win if a property is violated: {won} of the {tried} remaining strategies achieve that.",
            won,
            tried
        ),
        (0, false) => t!(
            "You win if a property is violated. {share} % of all strategies have been tested, and none \
                achieves that.",
            share = percent
        ),
        (_, false) => t!(
            "You win if a property is violated, and that is possible. {share} % of all strategies have \
                been tested.",
            share = percent
        ),
    }
}

/// Returns the prompt that asks what the node should send, or `None` if no message awaits a choice.
#[must_use]
pub fn question(awaited: &[Awaited], scenario: &Scenario) -> Option<String> {
    let transit = awaited.first()?.transit;
    let kind = scenario.spec.kinds.get(usize::from(transit.kind));
    let about = kind.map(|kind| {
        let fields = Fields::new(&scenario.membership);
        let fields = scenario.spec.labelled(fields, kind.about, transit.label);
        say(scenario.spec.sentences.about(kind.about), &fields).text
    });
    let fields = Fields::new(&scenario.membership)
        .node("who", transit.from)
        .text("message", kind.map_or(text!("a message"), |kind| kind.one))
        .maybe("about", about.filter(|about| !about.is_empty()));
    Some(say(QUESTION, &fields).text)
}
