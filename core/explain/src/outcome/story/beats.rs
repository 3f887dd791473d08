//! Gives each beat of a story an interval of time.
//!
//! The events of a story can follow each other too quickly to be seen. Beats are therefore shifted
//! so that they do not overlap, and their lengths are based on the message delay.

use super::{Beat, BeatRole};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::model::protocol::NodeId;
use std::ops::Range;

/// Beats in order, each of which lasts long enough to be seen.
pub(super) struct Beats {
    pub(super) all: Vec<Beat>,
    pub(super) delay: Span,
}

impl Beats {
    pub(super) fn add(&mut self, part: BeatRole, at: Time, sentence: String, nodes: &[NodeId]) {
        self.insert(Beat::new(part, at..at, sentence, nodes.to_vec()));
    }

    /// Adds a beat after the others. A wait keeps its end, and is left out if it has no room.
    pub(super) fn insert(&mut self, mut beat: Beat) {
        let is_wait = beat.part == BeatRole::Wait;
        let min_length = Span(self.delay.0 / 4);
        let Range { mut start, mut end } = beat.during;
        // Start late enough for the previous beat to be seen.
        if let Some(previous) = self.all.last() {
            let room = end.since(previous.during.start);
            let min_gap = if is_wait {
                // The messages of the last beat arrive first, unless the wait is as short as that.
                start = start.min(Time(end.0 - room.min(self.delay).0 / 2));
                self.delay.min(Span(room.0 / 2))
            } else {
                min_length
            };
            start = start.max(previous.during.start + min_gap);
            if previous.part == BeatRole::Wait {
                start = start.max(previous.during.end);
            }
        }
        if !is_wait {
            end = start + self.delay;
        } else if end.since(start) < min_length {
            return;
        }
        // A short gap would only make another caption flicker.
        if let Some(previous) = self.all.last_mut()
            && start.since(previous.during.end) < self.delay
        {
            previous.during.end = start;
        }
        beat.during = start..end;
        self.all.push(beat);
    }

    /// Returns the beats that begin before `end`, cut off at that instant.
    pub(super) fn until(mut self, end: Time) -> Vec<Beat> {
        self.all.retain(|beat| beat.during.start < end);
        for beat in &mut self.all {
            beat.during.end = beat.during.end.min(end);
        }
        self.all
    }
}
