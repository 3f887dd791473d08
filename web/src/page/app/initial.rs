//! The state of the user interface when the page opens.

use crate::address::options::Options;
use crate::browser::theme;
use crate::edit::setup::sampled_mean;
use crate::page::startup::from_seconds;
use crate::scene::spacetime::Window;
use crate::ui::{BottomPanel, Level, Panel, StepUnit};
use crate::view::state::{
    BottomState, Dialogs, FaultTools, Mode, Preferences, Selection, SideState, Timeline, Ui,
    Viewport,
};
use quorumscope_core::engine::scenario::Scenario;

/// The initial UI state for the URL's options.
pub(super) fn ui(options: &Options, scenario: &Scenario, reduced_motion: bool) -> Ui {
    let names_panel = Panel::ALL
        .iter()
        .any(|(name, _)| options.views.contains(name));
    Ui {
        mode: Mode {
            embed: options.embed,
            hides_side: options.is_bare_frame() && !names_panel,
            hidden: options.hidden.as_slice().into(),
            locked: options.locked,
            hides_faults: options.hides_faults,
        },
        preferences: Preferences {
            level: Level::Summary,
            theme: theme::current(),
            reduced_motion,
            shortcuts: !options.no_shortcuts,
            projector: options.projector,
        },
        viewport: Viewport::UNMEASURED,
        selection: Selection::default(),
        side: SideState {
            panel: first_panel(options),
            expanded: Vec::new(),
            latencies: Vec::new(),
            scenario_chosen: false,
        },
        bottom: BottomState::new(
            first_bottom_panel(options, scenario),
            Window::initial(scenario, sampled_mean(&scenario.latency)),
        ),
        timeline: Timeline {
            hovered: None,
            loop_range: options
                .loop_range
                .map(|(from, to)| (from_seconds(from), from_seconds(to)))
                .unzip(),
            step_unit: StepUnit::Event,
        },
        tools: FaultTools::default(),
        dialogs: Dialogs::default(),
        comparison: options.comparison.clone(),
        tour: None,
        study: None,
    }
}

/// The panel that the address names, or else the overview.
fn first_panel(options: &Options) -> Panel {
    let named = Panel::ALL
        .iter()
        .find(|(name, _)| options.views.contains(name));
    named.map_or(Panel::Overview, |(_, panel)| *panel)
}

/// The bottom panel that the URL selects, or else the system's default.
fn first_bottom_panel(options: &Options, scenario: &Scenario) -> BottomPanel {
    let wants = |name| options.views.contains(&name);
    match (wants("spacetime"), wants("ledger")) {
        (true, _) => BottomPanel::SpaceTime,
        (_, true) => BottomPanel::Table,
        _ if !options.shows_bottom_panel() || wants("ring") && !wants("charts") => {
            BottomPanel::Hidden
        }
        _ => BottomPanel::default_visible(scenario, &options.hidden, options.hides_faults),
    }
}
