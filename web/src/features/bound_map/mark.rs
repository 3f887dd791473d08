//! The signs that stand for outcomes on the map, and their legend.

use super::survey::Survey;
use quorumscope_engine::t;
use quorumscope_explain::outcome::OutcomeKind;
use quorumscope_systems::bound_map::{Cell, Measurement};
use yew::prelude::*;

/// A group of outcomes that share a sign and a colour.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Mark {
    Tolerated,
    NoProgress,
    Violated,
    Timeout,
    Unguaranteed,
    NoEffect,
    Unknown,
}

impl Mark {
    /// All marks, in the order of the legend.
    const ALL: [Self; 7] = [
        Self::Tolerated,
        Self::NoProgress,
        Self::Violated,
        Self::Timeout,
        Self::Unguaranteed,
        Self::NoEffect,
        Self::Unknown,
    ];

    pub(super) const fn of(measurement: Measurement) -> Self {
        match measurement.kind() {
            Some(OutcomeKind::Violated) => Self::Violated,
            Some(OutcomeKind::TimeoutTooShort) => Self::Timeout,
            Some(OutcomeKind::NotAttacked) => Self::NoEffect,
            Some(OutcomeKind::Unguaranteed) => Self::Unguaranteed,
            Some(OutcomeKind::Tolerated | OutcomeKind::Normal) => Self::Tolerated,
            Some(_) => Self::NoProgress,
            None => Self::Unknown,
        }
    }

    /// Its name in the style sheet, and the path of its sign.
    const fn look(self) -> (&'static str, &'static str) {
        match self {
            Self::Tolerated => ("tolerated", "M5 12.5 10 17.5 19 7"),
            Self::NoProgress => ("no-progress", "M4.5 12h.5M11.75 12h.5M19 12h.5"),
            Self::Violated => ("violated", "M4 9h16M4 15h16M16 4 8 20"),
            Self::Timeout => ("timeout", "M7 4h10L7 20h10z"),
            Self::Unguaranteed => ("unguaranteed", "M8 13l3 3 5-7M4 5q-4 7 0 14M20 5q4 7 0 14"),
            Self::NoEffect => ("no-effect", "M12 7a5 5 0 1 0 0 10 5 5 0 0 0 0-10z"),
            Self::Unknown => ("unknown", "M8 12h8"),
        }
    }

    pub(super) const fn name(self) -> &'static str {
        self.look().0
    }

    pub(super) fn sign(self) -> Html {
        html! { <svg viewBox="0 0 24 24" aria-hidden="true"><path d={self.look().1} /></svg> }
    }

    /// Its sign on its colour, to stand beside a text.
    pub(super) fn sample(self) -> Html {
        html! { <span class="map-sample" data-mark={self.name()}>{ self.sign() }</span> }
    }

    fn meaning(self) -> &'static str {
        match self {
            Self::Tolerated => t!("Every attack tried was tolerated"),
            Self::NoProgress => t!("No progress"),
            Self::Violated => t!("Disagreement or a wrong result"),
            Self::Timeout => t(OutcomeKind::TimeoutTooShort.title()),
            Self::Unguaranteed => t(OutcomeKind::Unguaranteed.title()),
            Self::NoEffect => t!("No attack had an effect"),
            Self::Unknown => t!("Not measured"),
        }
    }
}

/// Explains the marks that the map has, the line, and the frame around the current cell.
pub(super) fn legend(survey: &Survey, current: Cell) -> Html {
    let cells = survey.map.attempts().iter().map(|attempt| attempt.cell);
    let worst = cells.filter_map(|cell| survey.worst(cell));
    let used: Vec<Mark> = worst.map(|(_, it)| Mark::of(it)).collect();
    let entry = |mark: Mark| html! { <li>{ mark.sample() }{ mark.meaning() }</li> };
    let Cell { n, f } = current;
    let here = match survey.has(current) {
        true => t!("On the stage: n = {n}, f = {f}", n, f),
        false => t!("On the stage: n = {n}, f = {f}, outside the map", n, f),
    };
    html! {
        <ul class="map-legend" aria-label={t!("Legend")}>
            <li><span class="map-sample line"></span>{ t!("The bound in theory: {formula}", formula = formula(survey)) }</li>
            <li><span class="map-sample current"></span>{ here }</li>
            { for Mark::ALL.into_iter().filter(|it| used.contains(it)).map(entry) }
        </ul>
    }
}

/// The formula of the line, from the least n for one traitor and for two.
fn formula(survey: &Survey) -> String {
    let least = |f| {
        let mut sizes = survey.map.sizes();
        sizes.find(|&n| survey.is_within_bound(Cell { n, f }))
    };
    match (least(1), least(2)) {
        (Some(one), Some(two)) if two == one + 1 => format!("n ≥ f + {}", one - 1),
        (Some(one), Some(two)) => {
            let factor = two - one;
            format!("n ≥ {factor}f + {}", one.saturating_sub(factor))
        }
        _ => String::new(),
    }
}
