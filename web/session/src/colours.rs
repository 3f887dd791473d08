//! Chooses the colours of messages, and of the requests that a text names.
//!
//! A request or a value has a single colour at any instant, so that the viewer can recognise it on
//! cards, on messages and in text. While two values conflict, the colours of the conflict replace
//! the usual colours.

use crate::conflict::{Conflict, Look};
use crate::present::{Present, is_drawn};
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::drawing::stage::Hue;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::trace::Transit;
use quorumscope_engine::trace::event_log::EventLog;
use std::ops::Range;

/// Returns the colour of a message. This is the colour of its value where colours stand for values,
/// and otherwise the colour of its kind.
pub fn of_message(
    scenario: &Scenario,
    log: &EventLog,
    conflict: Option<&Conflict>,
    transit: &Transit,
) -> Hue {
    let spec = scenario.spec;
    let conflict = conflict.filter(|conflict| conflict.has_values());
    let look = conflict.zip(spec.values).and_then(|(conflict, values)| {
        // Requests and replies state no value, so they take the look of the operation that they
        // carry.
        conflict.look_of(log, values, transit).or_else(|| {
            let operations = Operations::new(scenario, Some(log));
            let name = operations.compact(&operations.carried(transit)?.to_string());
            Some(conflict.look_named(&name).unwrap_or(Look::Other))
        })
    });
    let own = || (spec.value_hue?)(scenario, log, transit);
    let look = look.or_else(|| Look::of_kind(spec, transit.kind));
    (look.map(Look::hue).or_else(own)).unwrap_or_else(|| spec.kind_hue(transit.kind))
}

/// Returns the colour of each message in flight. Messages that the stage does not draw are grey,
/// which saves looking up their values.
#[must_use]
pub(crate) fn of_flights(
    scenario: &Scenario,
    log: &EventLog,
    conflict: Option<&Conflict>,
    present: &Present,
    is_local: bool,
) -> Vec<Hue> {
    let stride = if is_local {
        1
    } else {
        present.drawing_stride()
    };
    let flights = present.flights.iter();
    Vec::from_iter(flights.map(|flight| {
        if is_drawn(&flight.transit, stride) {
            of_message(scenario, log, conflict, &flight.transit)
        } else {
            Hue::SLATE
        }
    }))
}

/// Finds the names of requests in `text`, such as `m3`. Returns the byte range of each name, and
/// the colour that the request has on the stage.
#[must_use]
pub fn requests_in(text: &str, present: &Present, is_local: bool) -> Vec<(Range<usize>, Hue)> {
    let conflict = present
        .board
        .conflict_for(is_local)
        .filter(|conflict| conflict.has_values());
    let mut mentions = Vec::new();
    let mut start = 0;
    let mut in_word = false;
    while let Some(letter) = text[start..].chars().next() {
        // A request's name can begin only at the start of a word.
        let request = (!in_word).then(|| request_at(&text[start..], present));
        let Some((name, usual_hue)) = request.flatten() else {
            (start, in_word) = (start + letter.len_utf8(), letter.is_alphanumeric());
            continue;
        };
        let look = conflict.map(|conflict| conflict.look_named(name).unwrap_or(Look::Other));
        mentions.push((start..start + name.len(), look.map_or(usual_hue, Look::hue)));
        start += name.len();
    }
    mentions
}

/// Returns the name of the request with which `text` begins, if any, and the colour that the
/// request has while no values conflict.
pub fn request_at<'a>(text: &'a str, present: &Present) -> Option<(&'a str, Hue)> {
    let is_end = |rest: &str| !rest.starts_with(char::is_alphanumeric);
    // A name that the scenario gives takes priority, and the longest such name wins.
    let given_names = present.membership.shown_request_names();
    let given_names =
        given_names.filter(|(_, name)| text.strip_prefix(name.as_str()).is_some_and(is_end));
    if let Some((number, name)) = given_names.max_by_key(|(_, name)| name.len()) {
        return Some((&text[..name.len()], Hue::of_request(number)));
    }
    let word = text.split(|sign: char| !sign.is_alphanumeric()).next()?;
    let hue = own_colour(word).filter(|_| present.spec.numbers_requests)?;
    Some((word, hue))
}

/// Returns the colour of a numbered request such as `m3`. The variant `m3b` takes the colour of the
/// next number.
fn own_colour(name: &str) -> Option<Hue> {
    let rest = name.strip_prefix('m')?;
    let number = rest.strip_suffix('b').unwrap_or(rest);
    let variant = u64::from(number != rest);
    Some(Hue::of_request(
        u64::from(number.parse::<u32>().ok()?) + variant,
    ))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::Session;
    use quorumscope_engine::base::time::{Span, Time};
    use quorumscope_engine::drawing::stage::Row;
    use quorumscope_systems as systems;

    #[test]
    fn a_named_request_has_the_colour_of_its_number() {
        let document = serde_json::json!({ "request_names": ["pay", "pay B"] });
        let session = Session::open(&Scenario::from_value(&document).unwrap());
        let text = "Repay, pay B, payer, pay and m3.";
        let found = requests_in(text, &session.present(Span::ZERO), false);
        let found = Vec::from_iter(found.into_iter().map(|(range, hue)| (&text[range], hue)));
        let hues = [
            ("pay B", Hue::ORANGE),
            ("pay", Hue::BLUE),
            ("m3", Hue::GREEN),
        ];
        assert_eq!(found, hues);
    }

    #[test]
    fn a_request_has_one_colour_on_cards_on_messages_and_in_text() {
        let numbering = systems::ALL
            .iter()
            .filter(|system| system.spec.numbers_requests);
        for system in numbering {
            let mut session = Session::open(&Scenario::of(system.spec));
            let mut names = Vec::new();
            for ms in (0..3000).step_by(20) {
                session.advance(Time(ms * 1000), &mut || true);
                let present = session.present(Span::ZERO);
                let board = &present.board;
                let cells =
                    board
                        .cards
                        .iter()
                        .flat_map(|card| &card.rows)
                        .flat_map(|row| match row {
                            Row::Cells(cell_row) => &cell_row.cells[..],
                            _ => &[],
                        });
                let labels = board.labels.iter().zip(&board.hues);
                let labels =
                    labels.map(|(label, hue)| (&label.text.short, label.hue.unwrap_or(*hue)));
                for (text, hue) in cells.map(|cell| (&cell.text.full, cell.hue)).chain(labels) {
                    for (range, in_text) in requests_in(text, &present, false) {
                        assert_eq!(hue, in_text, "{}: {text} at {ms} ms", system.spec.name);
                        names.push(text[range].to_owned());
                    }
                }
            }
            assert!(names.contains(&"m3".into()), "{}", system.spec.name);
        }
    }
}
