//! Turns the passages of a demo into captions, at a pace that ends the run within about 20 seconds.
//!
//! A demo's run is divided into parts, each of which is either a passage with its own sentence or a
//! beat of a failure's story. Each part gets wall time in proportion to its simulated length,
//! within limits. If the total is too long, all parts are shortened alike, but each still leaves
//! time to read its caption.

use super::beats;
use super::steps::Caption;
use quorumscope_engine::base::time::Time;
use quorumscope_engine::world::World;
use quorumscope_explain::account::passages::{MIN_MS, Part, Passage, Passages, Told};
use quorumscope_explain::narrator::{Line, Tone};
use quorumscope_session::playback::Tempo;
use quorumscope_session::present::Present;

/// The class in the topic of a passage's caption.
pub(crate) const PASSAGE: &str = "passage:";
/// The wall time that a new caption needs for each word, in milliseconds.
pub(crate) const WORD_MS: f64 = 240.0;
/// The most wall time for one passage, in milliseconds. `TOTAL_MS` is the most for all parts
/// together.
const MAX_MS: f64 = 11_000.0;
const TOTAL_MS: f64 = 18_000.0;
/// The least and the most wall time of a beat, in milliseconds.
const BEAT_MS: (f64, f64) = (1_500.0, 4_000.0);
/// The wall time for the rest of the run after its work is done, in milliseconds.
const IDLE_MS: f64 = 400.0;

/// Returns the caption of the present instant, and the wall time in milliseconds that is left for
/// it. Playback ends at `end`.
pub(crate) fn caption(
    passages: &Passages,
    world: &dyn World,
    present: &Present,
    end: Time,
) -> Option<(Caption, f64)> {
    // Returns the end of a part, which is the start of the next part or the end of the work.
    let to = |index: usize| {
        passages
            .parts
            .get(index + 1)
            .map_or(end.min(passages.done), |next| next.from.min(end))
    };
    let wall_ms = |index: usize| {
        let Part { from, told } = &passages.parts[index];
        let length_micros = to(index).since(*from).0 as f64;
        match told {
            Told::Passage(passage) => {
                let speed = passage.step.speed().unwrap_or(passages.speed);
                (length_micros / f64::from(speed)).clamp(MIN_MS, MAX_MS)
            }
            Told::Beat(_) => {
                (length_micros / f64::from(passages.speed)).clamp(BEAT_MS.0, BEAT_MS.1)
            }
        }
    };
    let index = passages
        .parts
        .iter()
        .rposition(|part| part.from <= present.now)?;
    // If the parts together take too long, all are shortened by the same factor.
    let scale = (TOTAL_MS / (0..passages.parts.len()).map(wall_ms).sum::<f64>()).min(1.0);
    let Part { from, told } = &passages.parts[index];
    let place = (present.events.saturating_sub(1), *from);
    let line = match told {
        Told::Passage(Passage { step, event }) => {
            Line::summary(place, Tone::Step, step.sentence(world, event, world.now())?)
        }
        Told::Beat(beat) => beats::line(beat, present),
    };
    // A caption's title is taken in at a glance, so it needs no reading time.
    let reading_ms = (WORD_MS * (line.words() - 1) as f64).max(BEAT_MS.0);
    let (span, total_ms) = if present.now < passages.done {
        (*from..to(index), reading_ms.max(scale * wall_ms(index)))
    } else {
        (passages.done..end, IDLE_MS)
    };
    let remaining_share =
        span.end.since(present.now).0 as f64 / span.end.since(span.start).0 as f64;
    let caption = Caption {
        line,
        topic: (PASSAGE, "", from.0),
        during: span,
        clearest: *from,
        tempo: Tempo::Wait,
        is_sequel: false,
    };
    (present.now < caption.during.end).then_some((caption, total_ms * remaining_share))
}
