//! Chooses the markers for which a short timeline has room.

use super::{Tick, TickKind};
use crate::timeline::Timeline;

/// The kinds that compete for room, the most important first.
const RANKS: [TickKind; 7] = [
    TickKind::Violation,
    TickKind::Cause,
    TickKind::Note,
    TickKind::ActionBegan,
    TickKind::ActionEnded,
    TickKind::Round,
    TickKind::Skip,
];

/// Thins out `ticks` until the markers are at least the fraction `gap` of the timeline apart. The
/// more important marker wins. Kinds that are drawn as thin strokes need little room, and are all
/// kept.
#[must_use]
pub fn spaced(ticks: &[Tick], timeline: &Timeline, gap: f64) -> Vec<Tick> {
    let mut kept = Vec::from_iter(
        ticks
            .iter()
            .copied()
            .filter(|(_, kind)| !RANKS.contains(kind)),
    );
    let mut taken: Vec<f64> = Vec::new();
    for rank in RANKS {
        for &(at, kind) in ticks.iter().filter(|(_, kind)| *kind == rank) {
            let place = timeline.fraction(at);
            if taken.iter().all(|other| (other - place).abs() >= gap) {
                taken.push(place);
                kept.push((at, kind));
            }
        }
    }
    kept
}

#[cfg(test)]
mod tests {
    use super::TickKind::{ActionBegan, LaterViolation, Response, Round, Violation};
    use crate::timeline::Lulls;
    use quorumscope_engine::base::time::{Span, Time};

    #[test]
    fn the_more_important_of_two_close_markers_stays() {
        let timeline = Lulls::default().timeline(Time(100_000), Span::from_ms(100), &[]);
        let ticks = [
            (10, Round),
            (12, ActionBegan),
            (13, Response),
            (50, Round),
            (80, Violation),
            (85, LaterViolation),
        ]
        .map(|(at, kind)| (Time(at * 1000), kind));
        let kept = super::spaced(&ticks, &timeline, 0.1);
        assert_eq!(kept, [2, 5, 4, 1, 3].map(|index| ticks[index]));
    }
}
