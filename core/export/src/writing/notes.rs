//! The notes of a scenario in exported diagrams: numbered markers, and a list of their texts.

use super::text::wrap;
use crate::Stretch;
use quorumscope_engine::scenario::Note;
use quorumscope_engine::world::World;

/// Returns the notes in a time range. A range that reaches the end of the run also includes the
/// notes after it.
pub(crate) fn notes_in(world: &dyn World, stretch: Stretch) -> Vec<Note> {
    let to_the_end = world.ended() && stretch.to >= world.now();
    let mut notes = world.scenario().notes();
    notes.retain(|note| stretch.holds(note.at) || to_the_end && note.at > stretch.to);
    notes
}

/// Returns the markers for notes at these ascending positions. A marker is a number such as `1`, or
/// a range such as `2–4` for notes closer together than `apart`.
pub(crate) fn markers(places: &[f64], apart: f64) -> Vec<(f64, String)> {
    let mut markers = Vec::new();
    let mut first = 0;
    while let Some(place) = places.get(first) {
        let is_near = |other: &&f64| (**other - place).abs() < apart;
        let end = first + places[first..].iter().take_while(is_near).count();
        markers.push(match end - first {
            1 => (*place, end.to_string()),
            _ => (*place, format!("{}–{end}", first + 1)),
        });
        first = end;
    }
    markers
}

/// Wraps the notes into the lines of a list. The first line of each note comes with the note's
/// number.
pub(crate) fn list(notes: &[Note], size: f64, width: f64) -> Vec<(Option<usize>, String)> {
    let mut list = Vec::new();
    for (number, note) in (1..).zip(notes) {
        let mut number = Some(number);
        let lines = wrap(&format!("{}: {}", note.at, note.text), size, width);
        list.extend(lines.into_iter().map(|line| (number.take(), line)));
    }
    list
}
