//! The panels that can be shown below the stage.

use super::View;
use crate::ui::{BottomPanel, Part};
use crate::visibility::Fact;
use quorumscope_engine::declarations::chart::Chart;
use quorumscope_engine::text;
use quorumscope_systems::bound_map::traitor_bound;

const PANELS: [(BottomPanel, &str); 4] = [
    (BottomPanel::SpaceTime, text!("Space-time diagram")),
    (BottomPanel::Table, text!("Table of node state")),
    (BottomPanel::Both, text!("Diagram and table")),
    (BottomPanel::Hidden, text!("No diagram")),
];

impl View {
    /// Whether the visitor may open the map "Which n and f work?".
    #[must_use]
    pub fn offers_bound_map(&self) -> bool {
        let mode = &self.ui.mode;
        let is_hidden = |part| mode.hidden.contains(&part);
        let has_room = !mode.hides_bottom && !is_hidden(Part::Bottom) && !is_hidden(Part::Bound);
        has_room && self.ui.allows_other_runs() && traitor_bound(&self.scenario).is_some()
    }

    /// The panels to choose from, with their titles in English.
    pub fn bottom_panels(&self) -> Vec<(BottomPanel, &'static str)> {
        let ui = &self.ui;
        let spec = self.present.spec;
        let chosen = ui.bottom.panel;
        let shown = |part| !ui.mode.hidden.contains(&part);
        let available = [
            shown(Part::SpaceTime),
            spec.words.slot.is_some() && shown(Part::Table),
        ];
        let (panels, titles) = offered(chosen, ui.viewport.wide, available, self.charts());
        let mut all: Vec<_> = panels.into_iter().zip(titles).collect();
        // Only systems with quorums have replica logs; in others the table lists blocks, keys or
        // rounds.
        for (panel, title) in &mut all {
            if *panel == BottomPanel::Table && spec.quorums.is_some() {
                *title = text!("Table of replica logs");
            }
        }
        let has_paths =
            self.scenario.membership.clients() > 0 && shown(Part::Path) && ui.allows(Fact::Faults);
        if has_paths || chosen == BottomPanel::Path {
            all.insert(
                all.len() - 1,
                (BottomPanel::Path, text!("Where the time goes")),
            );
        }
        if ui.offers_failure_table() || chosen == BottomPanel::Failures {
            all.insert(
                all.len() - 1,
                (BottomPanel::Failures, text!("Failure models")),
            );
        }
        if self.offers_bound_map() || chosen == BottomPanel::Bound {
            all.insert(
                all.len() - 1,
                (BottomPanel::Bound, text!("Which n and f work?")),
            );
        }
        // Omit "No diagram" in an embed, whose parts the host chooses, and if the stage is hidden
        // too.
        if chosen != BottomPanel::Hidden
            && (!ui.mode.abilities().fills_window || !shown(Part::Stage))
        {
            all.pop();
        }
        // The system's charts may still be loading.
        if all.iter().all(|(panel, _)| *panel != chosen) {
            all.insert(0, (chosen, text!("Chart")));
        }
        all
    }
}

/// The panels on offer; the side-by-side one only if there is room or a link chose it.
fn offered(
    chosen: BottomPanel,
    wide: bool,
    [diagram, table]: [bool; 2],
    charts: &[&Chart],
) -> (Vec<BottomPanel>, Vec<&'static str>) {
    let is_available = |panel: BottomPanel| {
        (diagram || !panel.has(BottomPanel::SpaceTime)) && (table || !panel.has(BottomPanel::Table))
    };
    let is_offered = |panel: BottomPanel| {
        chosen == panel || is_available(panel) && (panel != BottomPanel::Both || wide)
    };
    let mut all: Vec<_> = PANELS
        .into_iter()
        .filter(|(panel, _)| is_offered(*panel))
        .collect();
    let charts = (0..)
        .map(BottomPanel::Chart)
        .zip(charts.iter().map(|chart| chart.title));
    // "Hidden" stays last.
    let last = all.len().saturating_sub(1);
    all.splice(last..last, charts);
    all.into_iter().unzip()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn split_view_is_offered_if_wide_or_already_chosen() {
        let both = |chosen, wide| {
            offered(chosen, wide, [true; 2], &[])
                .1
                .contains(&"Diagram and table")
        };
        assert!(!both(BottomPanel::Table, false));
        assert!(both(BottomPanel::Table, true));
        assert!(both(BottomPanel::Both, false));
        let bare = offered(BottomPanel::SpaceTime, true, [true, false], &[]).1;
        assert_eq!(bare, ["Space-time diagram", "No diagram"], "without slots");
        assert!(
            BottomPanel::Both.has(BottomPanel::Table)
                && BottomPanel::Both.has(BottomPanel::SpaceTime)
        );
        assert!(
            !BottomPanel::Table.has(BottomPanel::SpaceTime)
                && !BottomPanel::Both.has(BottomPanel::Hidden)
        );
    }
}
