//! The colours of messages, and of the requests that a text names. Each thing has one at an instant.

use crate::run::conflict::{Conflict, Look};
use crate::run::present::Present;
use quorumscope_core::analysis::operations::Operations;
use quorumscope_core::engine::model::stage::Hue;
use quorumscope_core::engine::scenario::Scenario;
use quorumscope_core::engine::trace::Transit;
use quorumscope_core::engine::trace::event_log::EventLog;
use std::ops::Range;

/// The colour of a message: that of its value where colours stand for values, or else of its kind.
pub(crate) fn of_message(
    (scenario, log): (&Scenario, &EventLog),
    conflict: Option<&Conflict>,
    transit: &Transit,
) -> Hue {
    let (spec, conflict) = (scenario.spec, conflict.filter(|it| it.has_values()));
    let look = conflict
        .zip(spec.extensions().values)
        .and_then(|(conflict, values)| {
            // Requests and replies state no value, but are about one.
            conflict.look_of(log, values, transit).or_else(|| {
                let names = Operations::new(scenario, Some(log));
                let name = names.compact(&names.carried(transit)?.to_string());
                Some(conflict.look_named(&name).unwrap_or(Look::Other))
            })
        });
    let own = || (spec.extensions().value_hue?)(scenario, log, transit);
    let look = look.or_else(|| Look::of_kind(spec, transit.kind));
    (look.map(Look::hue).or_else(own)).unwrap_or_else(|| spec.kind_hue(transit.kind))
}

/// The names such as `m3` in a text, each with the colour that it has on the stage.
#[must_use]
pub fn requests_in(text: &str, present: &Present, is_local: bool) -> Vec<(Range<usize>, Hue)> {
    let conflict = present
        .board
        .conflict_for(is_local)
        .filter(|it| it.has_values());
    let mut found = Vec::new();
    let mut start = 0;
    for word in text.split_inclusive(|it: char| !it.is_alphanumeric()) {
        let name = word.trim_end_matches(|it: char| !it.is_alphanumeric());
        if let Some(own) = own_colour(name).filter(|_| present.spec.extensions().numbers_requests) {
            let look = conflict.map(|it| it.look_named(name).unwrap_or(Look::Other));
            found.push((start..start + name.len(), look.map_or(own, Look::hue)));
        }
        start += word.len();
    }
    found
}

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
    use crate::run::session::Session;
    use quorumscope_core::engine::base::time::{Span, Time};
    use quorumscope_core::engine::model::stage::Row;
    use quorumscope_core::systems;

    #[test]
    fn a_request_has_one_colour_on_cards_on_messages_and_in_text() {
        let numbering = systems::ALL
            .iter()
            .filter(|it| it.spec.extensions().numbers_requests);
        for system in numbering {
            let (mut session, mut names) = (Session::open(&Scenario::of(system.spec)), Vec::new());
            for ms in (0..3000).step_by(20) {
                session.advance(Time(ms * 1000), &mut || true);
                let present = session.present(Span::ZERO);
                let board = &present.board;
                let cells = board
                    .cards
                    .iter()
                    .flat_map(|it| &it.rows)
                    .flat_map(|row| match row {
                        Row::Cells(it) => &it.cells[..],
                        _ => &[],
                    });
                let labels = board.labels.iter().zip(&board.hues);
                let labels = labels.map(|(it, hue)| (&it.text.short, it.hue.unwrap_or(*hue)));
                for (text, hue) in cells.map(|it| (&it.text.full, it.hue)).chain(labels) {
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
