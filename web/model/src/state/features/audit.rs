//! Opens and closes the audit of the run on the stage.
//!
//! The audit looks for proofs of misbehaviour in the logs of the servers. Opening it turns the
//! scenario's setting `audit` on. While its panel is open, the page hides the marks that only an
//! outside observer could know.

use crate::action::{Action, Change, Edit};
use crate::state::editing::form;
use crate::state::panels;
use crate::state::workspace;
use crate::state::{Controller, Effect, Signal, State};
use crate::ui::{BottomPanel, Notice, PageRegion, Panel};
use crate::view::table_figure::AuditProof;
use crate::view::table_figure::hooks;
use quorumscope_engine::audit::{self, MAX_SERVERS};
use quorumscope_engine::t;
use quorumscope_session::exercise::Concealment;
use quorumscope_systems as systems;

/// The controller that opens and closes the audit, and lets a figure show the audit's proof.
pub struct Auditing;

impl Controller for Auditing {
    fn start(&self, _: &mut State) {
        hooks::install(&AuditProof);
    }

    fn apply(&self, state: &mut State, action: &Action) -> bool {
        let Action::Change(Change::Audit(pools_all)) = action else {
            return false;
        };
        open_audit(state, *pools_all);
        true
    }

    fn on(&self, state: &mut State, signal: Signal<'_>) {
        if let Signal::Refreshing = signal {
            follow_audit_panel(state);
        }
    }
}

/// Turns the setting `audit` on, as one undo step, and opens the panel. If `pools_all` is true, the
/// logs of all servers are pooled.
fn open_audit(state: &mut State, pools_all: bool) {
    let servers = state.track.scenario.servers();
    if !audit::is_offered(state.track.scenario.spec) || !state.ui.offers(Panel::Audit) {
        return;
    }
    let Ok(audited) = audit::enabled(&state.track.scenario) else {
        state.notice = Some(Notice::error(t!(
            "The audit takes at most {most} servers, and this run has {count}.",
            most = MAX_SERVERS,
            count = servers
        )));
        return;
    };
    if let Some(absent) = systems::absent_auditor() {
        return state.load_then(absent, Change::Audit(pools_all).into());
    }
    form::edit(state, &Edit::standalone(move |_| audited.clone()));
    state.ui.side.panel = Panel::Audit;
    state.ui.selection.current = None;
    // The pool has one bit for each server, so the shift leaves exactly the bits of this run's
    // servers.
    state.ui.selection.pool(if pools_all {
        u64::MAX >> (MAX_SERVERS - servers)
    } else {
        0
    });
    state.emit(Effect::ScrollTo(PageRegion::Panel));
}

/// Hides the observer's marks while the audit panel is shown. Closes the panel once the run is no
/// longer audited.
fn follow_audit_panel(state: &mut State) {
    if state.ui.side.panel == Panel::Audit && !audit::is_on(&state.track.scenario.settings) {
        state.ui.side.panel = Panel::Overview;
    }
    let is_open = state.ui.shown_panel() == Some(Panel::Audit);
    if is_open == state.ui.visibility().shows_audit() {
        return;
    }
    workspace::conceal(
        state,
        if is_open {
            Concealment::Marks
        } else {
            Concealment::None
        },
    );
    if !is_open {
        state.ui.selection.pool(0);
    }
    // Charts show what only the observer knows, so the panel below the stage must be chosen again.
    let is_chart = |panel| matches!(panel, BottomPanel::Chart(_));
    if is_chart(state.ui.bottom.panel) || is_chart(BottomPanel::default_for(&state.track.scenario))
    {
        panels::show_default_bottom_panel(state);
    }
    state.track.refresh(state.flash_span());
    state.update_focus();
}
