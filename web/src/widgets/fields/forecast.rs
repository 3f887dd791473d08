//! Warns the user when the forecast says that a run will be very large.

use crate::widgets::PageContext;
use quorumscope_engine::text::language::decimal;
use quorumscope_engine::{t, text};
use yew::prelude::*;

/// The event count from which a run counts as large.
const LARGE: u64 = 1_000_000;

/// Renders a warning if the run is large or will not fit in memory.
pub(crate) fn size_warning(context: &PageContext) -> Html {
    let Some((forecast, fits)) = context.view.forecast else {
        return Html::default();
    };
    if forecast.events < LARGE && fits {
        return Html::default();
    }
    let events = rounded(forecast.events);
    let messages = rounded(forecast.in_flight);
    let consequence = if fits {
        text!("It takes a while to compute, and the event log keeps only the latest part.")
    } else {
        text!("That is more than this page has memory for: the run will stop early.")
    };
    let text = t!(
        "A large run: about {events} events, with up to {messages} messages in flight at once. {then}",
        events,
        messages,
        then = consequence
    );
    html! { <p class="lead" role="status">{ text }</p> }
}

/// Formats a number with two significant digits, such as "1.9 thousand".
fn rounded(number: u64) -> String {
    let unit = match number {
        0..1_000 => return number.to_string(),
        1_000..1_000_000 => 1e3,
        1_000_000..1_000_000_000 => 1e6,
        _ => 1e9,
    };
    let value = number as f64 / unit;
    // The limits are the values that would round up to 10 and to 100.
    let value = match value {
        ..9.95 => decimal(value, 1),
        ..99.5 => format!("{value:.0}"),
        _ => format!("{:.0}", (value / 10.0).round() * 10.0),
    };
    match number {
        0..1_000_000 => t!("{value} thousand", value),
        1_000_000..1_000_000_000 => t!("{value} million", value),
        _ => t!("{value} billion", value),
    }
}

#[cfg(test)]
mod tests {
    use super::rounded;

    #[test]
    fn rounds_to_two_significant_digits() {
        let actual = [999, 1_949, 42_084, 21_990_000, 134_000_000, 2_000_000_000].map(rounded);
        let expected = [
            "999",
            "1.9 thousand",
            "42 thousand",
            "22 million",
            "130 million",
            "2.0 billion",
        ];
        assert_eq!(actual, expected);
    }
}
