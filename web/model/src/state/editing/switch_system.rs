//! Switching systems: the new one has its own run, speed and chart.

use crate::action::Change;
use crate::edit::setup::transfer::transferred;
use crate::edit::setup::{byzantine_nodes, opening_run};
use crate::playback::{Command, Pace};
use crate::state::follow::Cue;
use crate::state::{State, settings};
use crate::ui::{Notice, Panel};
use crate::view::interface::{BottomState, Selection};
use crate::visibility::Fact;
use quorumscope_core::analysis::comparable::family;
use quorumscope_core::analysis::opening::Opening;
use quorumscope_core::engine::base::time::Time;
use quorumscope_core::{systems, t};
use std::rc::Rc;

impl State {
    /// Plays a system once it is loaded: its opening run, which within a family takes the settings
    /// that the user has chosen. Undo brings the earlier run back.
    pub(crate) fn change_system(&mut self, name: &Rc<str>) {
        let preset = Opening::of(name).preset;
        let absent = match preset {
            Some(_) => systems::unseen(name),
            None => systems::absent(name),
        };
        if let Some(absent) = absent {
            return self.load_then(absent, Change::System(Rc::clone(name)).into());
        }
        let Some(spec) = systems::find(name) else {
            return;
        };
        let from = &self.track.scenario;
        // The settings of a lesson, or of a preset without an attack, are its author's.
        let is_own = self.ui.place.study.is_none()
            && self.ui.allows(Fact::Script)
            && (self.track.preset.is_none() || !byzantine_nodes(from).is_empty());
        let is_related = from.spec != spec && family(name).contains(&from.spec.name);
        let (scenario, left) = if is_own && is_related {
            transferred(from, spec)
        } else {
            (opening_run(spec), Vec::new())
        };
        self.leave_system();
        settings::reset(self, preset);
        self.ui.side.scenario_chosen = false;
        self.open_scenario(&scenario);
        if is_own && is_related {
            settings::begin_search(self, &scenario);
        }
        if !left.is_empty() {
            self.notice = Some(Notice::info(t!(
                "Not carried over to this system: {names}. Undo restores the earlier run.",
                names = left.join("; ")
            )));
        }
        // An opening run answers no question, so reduced motion shows its start, as its link does.
        self.follow(if scenario == opening_run(spec) {
            Cue::Passage(Time::ZERO, Time::ZERO)
        } else {
            Cue::Story
        });
        self.restore_bottom_panel();
    }

    /// Closes what belongs to the current system: the course, a comparison, a loop and the speed.
    pub(crate) fn leave_system(&mut self) {
        self.explore();
        if matches!(
            self.ui.side.panel,
            Panel::Lesson | Panel::Comparison | Panel::Inspect | Panel::Audit
        ) {
            self.ui.side.panel = Panel::Overview;
        }
        self.ui.comparison = None;
        self.compared.clear();
        self.update_min_end();
        (self.ui.timeline.loop_range, self.ui.tools.partitioning) = ((None, None), false);
        self.playback
            .apply(Command::RestorePace(Pace::Steady, self.playback.rate()));
        self.playback.apply(Command::ForgetSpeed);
    }

    /// Clears what referred to the nodes and charts of the previous system.
    pub(crate) fn on_system_changed(&mut self) {
        self.track.session.show_ghost(false);
        let ui = &mut self.ui;
        ui.selection = Selection::default();
        ui.bottom = BottomState::new(ui.bottom.panel, ui.bottom.window);
        (ui.tools.fault, ui.tools.draft, self.edits.action_error) = (None, None, None);
        self.fit_speed();
    }
}
