//! Shows the progress bar of a long command on standard error, if that is a terminal.

use indicatif::{ProgressBar, ProgressStyle};
use std::io::{self, IsTerminal};
use std::time::{Duration, Instant};

/// The time before the bar appears, so that quick work shows none.
const DELAY: Duration = Duration::from_secs(2);
const REDRAW: Duration = Duration::from_millis(100);
const LENGTH: u64 = 1000;

/// A bar that appears after [`DELAY`], and is cleared when it is dropped.
pub(super) struct Progress {
    /// When to draw next; `None` for never.
    due: Option<Instant>,
    bar: Option<ProgressBar>,
}

impl Progress {
    pub(super) fn new(is_wanted: bool) -> Self {
        let is_shown = is_wanted && io::stderr().is_terminal();
        Self {
            due: is_shown.then(|| Instant::now() + DELAY),
            bar: None,
        }
    }

    /// Redraws the bar if a redraw is due. `state` is called only then, and returns the fraction
    /// done and a message.
    pub(super) fn show(&mut self, state: impl FnOnce() -> (f64, String)) {
        if self.due.is_none_or(|due| Instant::now() < due) {
            return;
        }
        self.due = Some(Instant::now() + REDRAW);
        let (fraction, text) = state();
        let bar = self.bar.get_or_insert_with(|| {
            let style = ProgressStyle::with_template("[{bar:20}] {wide_msg}");
            let style = style.unwrap_or_else(|_| ProgressStyle::default_bar());
            ProgressBar::new(LENGTH)
                .with_style(style.progress_chars("=> "))
                .with_message(text.clone())
        });
        bar.update(|state| state.set_pos((fraction * LENGTH as f64) as u64));
        bar.set_message(text);
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        if let Some(bar) = &self.bar {
            bar.finish_and_clear();
        }
    }
}

/// Formats the speed of some runs. A low speed is given as seconds per run, so that it never rounds
/// to 0.
pub(super) fn speed(runs: u64, time: Duration) -> String {
    let rate = runs as f64 / time.as_secs_f64();
    match runs {
        0 => "no run has finished".into(),
        _ if rate >= 10.0 => format!("{rate:.0} runs per second"),
        _ if rate >= 1.0 => format!("{rate:.1} runs per second"),
        _ => format!("{:.1} seconds per run", rate.recip()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slow_speed_is_not_rounded_to_zero() {
        let in_ten_seconds = |runs| speed(runs, Duration::from_secs(10));
        assert_eq!(in_ten_seconds(1234), "123 runs per second");
        assert_eq!(in_ten_seconds(16), "1.6 runs per second");
        assert_eq!(in_ten_seconds(4), "2.5 seconds per run");
        assert_eq!(in_ten_seconds(0), "no run has finished");
    }
}
