//! Decides which views the page offers, by evaluating the requirements that the table of views
//! (`ui/views.rs`) lists for each.

use super::{Ui, View};
use crate::ui::views::{BottomRequirement, SideRequirement};
use crate::ui::{BottomPanel, Panel, Part};
use quorumscope_engine::text;
use quorumscope_session::visibility::Fact;
use quorumscope_systems::bound_map::traitor_bound;

impl Ui {
    /// Returns whether the page offers a side panel.
    #[must_use]
    pub fn offers(&self, panel: Panel) -> bool {
        let hidden = &self.mode.hidden;
        let mut requirements = panel.requirements().iter();
        !self.mode.hides_side
            && !hidden.contains(&Part::Side)
            && !hidden.contains(&Part::SideTab(panel))
            && requirements.all(|requirement| self.meets(*requirement))
    }

    fn meets(&self, requirement: SideRequirement) -> bool {
        match requirement {
            SideRequirement::SettingsOnFullPage => {
                self.mode.abilities().fills_window
                    && !self.mode.hidden.contains(&Part::SideTab(Panel::Settings))
            }
            SideRequirement::InCourse => self.place.study.is_some(),
            SideRequirement::OutsideCourse => self.place.study.is_none(),
            SideRequirement::VisibleScript => self.allows(Fact::Script),
        }
    }
}

impl View {
    /// Returns whether the visitor may open a view below the stage.
    #[must_use]
    pub fn offers(&self, panel: BottomPanel) -> bool {
        let mut requirements = panel.requirements().iter();
        !panel.is_hidden_by(&self.ui.mode.hidden)
            && requirements.all(|requirement| self.meets(*requirement))
    }

    fn meets(&self, requirement: BottomRequirement) -> bool {
        let ui = &self.ui;
        let mode = &ui.mode;
        match requirement {
            BottomRequirement::BottomRegion => {
                !mode.hides_bottom && !mode.hidden.contains(&Part::Bottom)
            }
            BottomRequirement::StageOnFullPage => {
                mode.abilities().fills_window && !mode.hidden.contains(&Part::Stage)
            }
            BottomRequirement::WideWindow => ui.viewport.wide,
            BottomRequirement::Offered(other) => self.offers(other),
            BottomRequirement::OpenedByAddress => false,
            BottomRequirement::OutsideCourse => ui.place.study.is_none(),
            BottomRequirement::EditableRun => !mode.locked,
            BottomRequirement::VisibleFaults => ui.allows(Fact::Faults),
            BottomRequirement::VisibleScriptAndOutcome => ui.allows_failure_table(),
            BottomRequirement::OtherRuns => ui.allows_other_runs(),
            BottomRequirement::LogSlots => self.present.spec.words.slot.is_some(),
            BottomRequirement::Clients => self.scenario.membership.clients() > 0,
            BottomRequirement::TraitorBound => traitor_bound(&self.scenario).is_some(),
        }
    }

    /// Returns the views below the stage that the visitor can choose from, with their titles in
    /// English. The open view is always listed, even if the page would not offer it.
    pub fn bottom_panels(&self) -> Vec<(BottomPanel, &'static str)> {
        let open_panel = self.ui.bottom.panel;
        let mut listed = Vec::new();
        for &panel in BottomPanel::ALL {
            match panel {
                BottomPanel::Chart(_) if self.offers(panel) => {
                    for (index, chart) in (0..).zip(self.charts()) {
                        listed.push((BottomPanel::Chart(index), chart.title));
                    }
                }
                BottomPanel::Chart(_) => {}
                _ if panel == open_panel || self.offers(panel) => {
                    listed.push((panel, self.title_of(panel)));
                }
                _ => {}
            }
        }
        // An open chart is missing from the list while the system's charts are still loading.
        if listed.iter().all(|(panel, _)| *panel != open_panel) {
            listed.insert(0, (open_panel, open_panel.title()));
        }
        listed
    }

    fn title_of(&self, panel: BottomPanel) -> &'static str {
        // Only systems with quorums have replica logs; in others the table lists blocks, keys or
        // rounds.
        if panel == BottomPanel::Table && self.present.spec.quorums.is_some() {
            text!("Table of replica logs")
        } else {
            panel.title()
        }
    }
}
