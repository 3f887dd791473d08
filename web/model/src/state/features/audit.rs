//! The audit of the run on the stage: turns it on, and hides the observer's marks while it is open.

use crate::action::{Action, Change, Edit};
use crate::run::exercise::Concealment;
use crate::state::{Controller, Effect, Signal, State};
use crate::ui::{BottomPanel, Notice, PageRegion, Panel};
use quorumscope_core::engine::audit::{self, MAX_SERVERS};
use quorumscope_core::{systems, t};

/// Opens and closes the audit.
pub struct Auditing;

impl Controller for Auditing {
    fn apply(&self, state: &mut State, action: &Action) -> bool {
        let Action::Change(Change::Audit(pools_all)) = action else {
            return false;
        };
        state.open_audit(*pools_all);
        true
    }

    fn on(&self, state: &mut State, signal: Signal<'_>) {
        if let Signal::Refreshing = signal {
            state.follow_audit_panel();
        }
    }
}

impl State {
    /// Turns the setting on, as one step that can be undone, and opens the panel.
    fn open_audit(&mut self, pools_all: bool) {
        let servers = self.track.scenario.servers();
        if !audit::is_offered(self.track.scenario.spec) || !self.ui.offers(Panel::Audit) {
            return;
        }
        let Ok(audited) = audit::enabled(&self.track.scenario) else {
            self.notice = Some(Notice::error(t!(
                "The audit takes at most {most} servers, and this run has {count}.",
                most = MAX_SERVERS,
                count = servers
            )));
            return;
        };
        if let Some(absent) = systems::absent_auditor() {
            return self.load_then(absent, Change::Audit(pools_all).into());
        }
        self.edit(&Edit::standalone(move |_| audited.clone()));
        self.ui.side.panel = Panel::Audit;
        self.ui.selection.current = None;
        self.ui.selection.pool(if pools_all {
            u64::MAX >> (MAX_SERVERS - servers)
        } else {
            0
        });
        self.emit(Effect::ScrollTo(PageRegion::Panel));
    }

    /// Hides the marks while the panel is shown. It closes once the run is no longer audited.
    fn follow_audit_panel(&mut self) {
        if self.ui.side.panel == Panel::Audit && !audit::is_on(&self.track.scenario.settings) {
            self.ui.side.panel = Panel::Overview;
        }
        let is_open = self.ui.shown_panel() == Some(Panel::Audit);
        if is_open == self.ui.visibility().shows_audit() {
            return;
        }
        self.conceal(if is_open {
            Concealment::Marks
        } else {
            Concealment::None
        });
        if !is_open {
            self.ui.selection.pool(0);
        }
        // Charts show what only the observer knows.
        let is_chart = |panel| matches!(panel, BottomPanel::Chart(_));
        if is_chart(self.ui.bottom.panel) || is_chart(BottomPanel::of(&self.track.scenario)) {
            self.show_default_bottom_panel();
        }
        self.track.refresh(self.flash_span());
        self.update_focus();
    }
}
