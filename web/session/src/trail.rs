//! Computes a short fingerprint of a run, to locate where another run diverges from it.
//!
//! The run's events are cut into equal segments, and a [`Trail`] stores a running hash at the end
//! of each. The first hash that differs shows the segment in which two runs part. A trail can be
//! written as a short text and parsed again.

use quorumscope_engine::base::time::Time;
use quorumscope_engine::trace::{Event, EventKind};
use std::fmt::{self, Display, Formatter};
use std::str::FromStr;

/// The number of equal segments hashed.
const SEGMENTS: usize = 8;
/// The hash multiplier and seed.
const MULTIPLIER: u64 = 0x9FB2_1C65_1E98_DF25;

/// The running hash of a run at the end of each segment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trail {
    /// How many events the run has.
    events: usize,
    /// A hash for each segment; `None` for an incomplete one.
    hashes: [Option<u16>; SEGMENTS],
}

impl Trail {
    /// Returns the fingerprint of a complete run, or `None` if events were evicted from its log.
    #[must_use]
    pub fn of(events: &[Event]) -> Option<Self> {
        let complete = |last: &Event| last.id as usize + 1 == events.len();
        let complete = events.last().is_none_or(complete);
        complete.then(|| Self::with_segments_of(events, events.len()))
    }

    /// Fingerprints a run using the segments of a run of `count` events.
    fn with_segments_of(events: &[Event], count: usize) -> Self {
        let mut hash = MULTIPLIER;
        // Each segment stores the top 16 bits of the running hash.
        let hashes = std::array::from_fn(|segment| {
            let segment =
                events.get(segment_start(segment, count)..segment_start(segment + 1, count))?;
            hash = segment.iter().fold(hash, mix);
            Some((hash >> 48) as u16)
        });
        Self {
            events: count,
            hashes,
        }
    }

    /// Returns the interval in which the run with these `events` diverges from this trail. Returns
    /// `None` if it does not diverge, or cannot be compared.
    #[must_use]
    pub fn divergence(&self, events: &[Event]) -> Option<(Time, Time)> {
        // A run with evicted events cannot be compared.
        Self::of(events)?;
        let other_trail = Self::with_segments_of(events, self.events);
        let at = |index: usize| {
            let event = events.get(index).or(events.last());
            event.map_or(Time::ZERO, |event| event.at)
        };
        let differs = |segment: &usize| other_trail.hashes[*segment] != self.hashes[*segment];
        // If all segments match, a longer run diverges where this trail ends.
        match (0..SEGMENTS).find(differs) {
            Some(segment) => {
                let ends =
                    [segment, segment + 1].map(|segment| at(segment_start(segment, self.events)));
                Some(ends.into())
            }
            None if events.len() > self.events => Some((at(self.events), at(self.events))),
            None => None,
        }
    }
}

/// Returns the index of a segment's first event, in a run of `count` events.
const fn segment_start(segment: usize, count: usize) -> usize {
    (count as u64 * segment as u64 / SEGMENTS as u64) as usize
}

/// Mixes an event into the hash.
fn mix(hash: u64, event: &Event) -> u64 {
    let tag = match &event.kind {
        EventKind::Sent { kind, .. } => 1 << 8 | u64::from(*kind),
        EventKind::Delivered(transit) => 2 << 8 | u64::from(transit.kind),
        EventKind::Dropped(transit, _) => 3 << 8 | u64::from(transit.kind),
        EventKind::Claimed(_) => 4 << 8,
        _ => 0,
    };
    // The shifts put the node and the tag in the high bits, above the low bits of the time.
    let mixed = hash ^ event.at.0 ^ u64::from(event.node.0) << 48 ^ tag << 36;
    mixed.wrapping_mul(MULTIPLIER).rotate_left(29)
}

impl Display for Trail {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "{:x}.", self.events)?;
        let mut hashes = self.hashes.iter().flatten();
        hashes.try_for_each(|hash| write!(f, "{hash:04x}"))
    }
}

impl FromStr for Trail {
    type Err = ();

    fn from_str(text: &str) -> Result<Self, ()> {
        let (events, hashes) = text.split_once('.').ok_or(())?;
        let hash = |segment: usize| {
            let digits = hashes.get(segment * 4..segment * 4 + 4)?;
            u16::from_str_radix(digits, 16).ok()
        };
        let events = u32::from_str_radix(events, 16).map_err(drop)?;
        let hashes: [Option<u16>; SEGMENTS] = std::array::from_fn(hash);
        let complete = hashes.iter().all(Option::is_some);
        let events = events as usize;
        complete.then_some(Self { events, hashes }).ok_or(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::session::Session;
    use quorumscope_engine::scenario::Scenario;

    fn events(document: &str) -> Vec<Event> {
        let scenario = Scenario::parse(document).expect("a scenario");
        let mut session = Session::open(&scenario);
        session.precompute(&mut || true);
        session.reader().event_log(|run| run.events.clone())
    }

    #[test]
    fn a_run_matches_its_own_hashes() {
        let run = events("{}");
        let trail = Trail::of(&run).expect("all of it");
        assert_eq!(trail.to_string().parse(), Ok(trail.clone()));
        assert_eq!(Trail::of(&run[1..]), None);
        assert_eq!(trail.divergence(&run), None);
        for text in ["", "1", "x.00", "10.0123", "é.é"] {
            assert_eq!(text.parse::<Trail>(), Err(()), "{text}");
        }
    }

    #[test]
    fn the_divergence_of_another_run_is_located() {
        let run = events("{}");
        let crash = r#"{ "script": [{ "at_ms": 600, "do": "crash", "node": 2 }] }"#;
        let trail = |run| Trail::of(run).expect("all of it");
        let (from, to) = trail(&run).divergence(&events(crash)).expect("it does");
        assert!(
            from <= Time(600_000) && Time(600_000) <= to,
            "{from} to {to}"
        );
        assert!(to < run.last().expect("an event").at);
        let short = &run[..run.len() / 2];
        assert!(trail(&run).divergence(short).is_some());
        assert!(trail(short).divergence(&run).is_some());
    }
}
