//! Fits the window of the diagram to the events of one run, or of two runs that share a time axis.
//!
//! The window widens with the run until it holds [`MESSAGES`] messages, and then scrolls. It ends
//! where the run does. While playback is paused, the window extends back to the latest messages, so
//! that it is never blank.
//!
//! An [`Extent`] summarises the few times of a run that this needs.

use super::{SPAN_LIMITS, Window};
use quorumscope_engine::base::time::Time;
use quorumscope_engine::trace::{Event, EventKind, event_index};
use quorumscope_session::present::Present;
use quorumscope_session::session::Session;
use quorumscope_session::time_scale::TimeScale;

/// The number of messages that fill a window, and the number kept visible while paused.
const MESSAGES: usize = 60;
const RECENT_MESSAGES: usize = 30;
/// The maximum number of events that a search reads.
const MAX_SCAN: usize = 2_000;
/// During playback the window is at most this many times its default width.
const MAX_GROWTH: f64 = 8.0;
/// The room beside the outermost events, as a fraction of the width.
const MARGIN: f64 = 0.06;

/// The time range of a run's visible events, in microseconds.
#[derive(Clone, Copy, Debug)]
pub struct Extent {
    /// How long the first [`MESSAGES`] messages take, or infinity while there are fewer.
    fill_time: f64,
    /// When the first message arrives, or 0 if there is none.
    first: f64,
    /// When the earliest and the latest of the recent messages were sent.
    recent: Option<(f64, f64)>,
    /// The time of the last event, or infinity if that is unknown or hidden.
    end: f64,
    /// The end of the run that the window's size is based on. That may be another run, with another
    /// latency.
    usual_end: f64,
}

/// Returns when a message was sent and when it arrived or was lost, or `None` for any other event.
fn flight(event: &Event) -> Option<(f64, f64)> {
    match event.kind {
        EventKind::Delivered(transit) | EventKind::Dropped(transit, _) => {
            Some((transit.sent.0 as f64, event.at.0 as f64))
        }
        _ => None,
    }
}

impl Extent {
    /// Measures the extent of a run at `present`. With `hide_future`, later events are ignored.
    #[must_use]
    pub fn of(session: &Session, present: &Present, hide_future: bool) -> Self {
        let is_complete = session.horizon().1;
        session.reader().event_log(|log| {
            let past = &log.events[..event_index(&log.events, present.events)];
            let visible = if hide_future { past } else { &log.events[..] };
            let time = |event: &Event| event.at.0 as f64;
            let arrivals = || {
                visible
                    .iter()
                    .take(MAX_SCAN)
                    .filter_map(flight)
                    .map(|times| times.1)
            };
            // Where every event has a timestamp, fewer messages fill the window.
            let messages = if present.spec.uses.events {
                MESSAGES / 6
            } else {
                MESSAGES
            };
            let fill_time = arrivals().nth(messages).or(visible.get(MAX_SCAN).map(time));
            let latest_flights = past.iter().rev().take(MAX_SCAN).filter_map(flight);
            let sent = latest_flights
                .take(RECENT_MESSAGES)
                .map(|(sent, _)| (sent, sent));
            let final_event = visible.last().filter(|_| is_complete && !hide_future);
            Self {
                fill_time: fill_time.unwrap_or(f64::INFINITY) - visible.first().map_or(0.0, time),
                first: arrivals().next().unwrap_or(0.0),
                recent: sent.reduce(|range, times| (range.0.min(times.0), range.1.max(times.1))),
                end: final_event.map_or(f64::INFINITY, time),
                usual_end: final_event.map_or(f64::INFINITY, time),
            }
        })
    }

    /// Converts the extent to positions on `scale`.
    pub fn on(self, scale: &TimeScale) -> Self {
        let position = |micros| scale.position(micros);
        Self {
            fill_time: position(self.fill_time),
            first: position(self.first),
            recent: self
                .recent
                .map(|times| (position(times.0), position(times.1))),
            end: position(self.end),
            usual_end: position(self.usual_end),
        }
    }

    /// Returns this extent, changed so that its window is `factor` times as wide as that of
    /// `other`.
    pub fn sized_like(self, other: Self, factor: f64) -> Self {
        Self {
            fill_time: other.fill_time * factor,
            usual_end: other.end * factor,
            ..self
        }
    }
}

impl Window {
    /// Fits the window to these runs at `now`, unless the user has panned or zoomed.
    #[must_use]
    pub fn fitted(self, runs: &[Extent], now: Time, paused: bool) -> Self {
        let Some(default_width) = self.default_span.filter(|_| self.follow) else {
            return self;
        };
        let max_of = |field: fn(&Extent) -> f64| runs.iter().map(field).fold(0.0, f64::max);
        let now = now.0 as f64;
        let end = max_of(|run| run.end);
        let fill_time = max_of(|run| run.fill_time);
        let default_width = default_width.max(SPAN_LIMITS.0);
        let width = fill_time.clamp(default_width, default_width * MAX_GROWTH);
        let lookahead = default_width * (1.0 - Self::PLAYHEAD);
        let usual_end = max_of(|run| run.usual_end);
        let with_margin = |time: f64| time + time.min(width) * MARGIN;
        // The playhead stays in view for a while after the last event.
        let max_right = with_margin(end.max(now.min(end * 1.5)).max(usual_end.min(width)));
        // A short run fills the window from the start. A longer one begins with the default width.
        let is_short = usual_end <= (default_width * 1.5).min(width);
        let min_right = if is_short {
            with_margin(usual_end)
        } else {
            default_width
        };
        let mut right = if end > 0.0 {
            (now + lookahead).max(min_right).min(max_right)
        } else {
            default_width
        };
        let mut from = (right - width * (1.0 + MARGIN)).max(0.0);
        // While paused, reach back to the recent messages, or forward to the first, so that the
        // window is not blank.
        for run in runs.iter().filter(|_| paused) {
            match run.recent {
                Some((earliest, latest)) if latest < from || fill_time > now => {
                    from = from.min(earliest - (right - earliest) * MARGIN).max(0.0);
                }
                Some(_) => {}
                None if run.first > right => right = run.first + (run.first - from) * MARGIN,
                None => {}
            }
        }
        let span = (right - from).max(SPAN_LIMITS.0);
        Self { from, span, ..self }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_engine::base::time::Span;
    use quorumscope_systems::presets;
    use quorumscope_testkit::sample;

    fn precomputed(preset: &str) -> (Session, Window) {
        let scenario = presets::find(preset).expect("a preset").scenario();
        let mut session = Session::open(&scenario);
        let mut slices = 0;
        session.precompute(&mut || {
            slices += 1;
            slices < 20
        });
        (session, Window::initial(&scenario, Span::from_ms(10)))
    }

    fn extent(session: &mut Session, at: Time, hide_future: bool) -> Extent {
        session.seek(at);
        session.continue_move(&mut || true);
        Extent::of(session, &session.present(Span::ZERO), hide_future)
    }

    /// Returns how many messages lie wholly in the window, and how many the run has.
    fn shown(session: &Session, window: Window) -> (usize, usize) {
        let inside =
            |times: &(f64, f64)| times.0 >= window.from && times.1 <= window.from + window.span;
        session.reader().event_log(|log| {
            let all = log.events.iter().filter_map(flight);
            (all.clone().filter(inside).count(), all.count())
        })
    }

    #[test]
    #[ignore = "slow tier"]
    fn paused_diagram_is_never_blank() {
        for preset in sample::presets() {
            let (mut session, window) = precomputed(preset.name);
            let end = session.horizon().0;
            for now in [0, 35, 70, 100].map(|percent| Time(end.0 * percent / 100)) {
                let window = window.fitted(&[extent(&mut session, now, false)], now, true);
                let (visible, all) = shown(&session, window);
                assert!(
                    visible > 0 || all == 0,
                    "{} at {now}: {window:?}",
                    preset.name
                );
            }
        }
    }

    #[test]
    fn a_short_run_fills_the_width() {
        let (mut session, window) = precomputed("snapshot-in-flight");
        let window = window.fitted(
            &[extent(&mut session, Time::ZERO, false)],
            Time::ZERO,
            false,
        );
        let (visible, all) = shown(&session, window);
        assert_eq!(visible, all);
        assert!(
            window.span < session.horizon().0.0 as f64 * 1.1,
            "{window:?}"
        );
    }

    #[test]
    fn a_shared_axis_shows_messages_of_both_runs() {
        let now = Time(1_200_000);
        let mut runs = ["raft-failover", "snapshot-in-flight"].map(precomputed);
        let extents = runs.each_mut().map(|run| extent(&mut run.0, now, false));
        let window = runs[0].1.fitted(&extents, now, true);
        assert!(runs.iter().all(|run| shown(&run.0, window).0 > 0));
    }

    #[test]
    fn fitting_ignores_hidden_future_and_keeps_manual_windows() {
        for preset in ["snapshot-in-flight", "raft-failover"] {
            let (mut session, window) = precomputed(preset);
            let hidden = [extent(&mut session, Time::ZERO, true)];
            assert_eq!(window.fitted(&hidden, Time::ZERO, true), window);
            let open = [extent(&mut session, Time(20_000), false)];
            for chosen in [window.panned(0.5), window.zoomed(2.0, 0.5)] {
                assert_eq!(chosen.fitted(&open, Time(20_000), true), chosen);
            }
        }
    }
}
