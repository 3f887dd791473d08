//! The audit, which shows what the chosen nodes suspect, know and can prove from their logs.
//!
//! A node is *suspected* when a timer expired while another node waited for it. It is *known* to be
//! faulty when unsigned messages show its offence, which convinces only their recipient. It is
//! *proved* faulty when those messages are signed.
//!
//! The feature provides a side panel, marks on the stage and a figure. The game and the lessons
//! embed its evidence board as an `Inset`.

mod board;
mod figure;
mod findings;
mod hearing;
mod logs;
mod marks;
mod panel;

use crate::browser::theme::Theme;
use crate::features::{Feature, Inset, Slot};
use crate::widgets::{PageContext, table_figure};
use quorumscope_engine::audit::{MAX_SERVERS, Servers};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_model::state::features::audit::Auditing;
use quorumscope_model::state::{Controller, State};
use quorumscope_model::ui::Panel;
use quorumscope_model::view::View;
use quorumscope_model::view::table_figure::AuditProof;
use std::rc::Rc;
use yew::prelude::*;

pub(super) struct Entry;

impl Feature for Entry {
    fn controller(&self) -> Option<&'static dyn Controller> {
        Some(&Auditing)
    }

    fn paint(&self, state: &mut State, theme: &Rc<Theme>) {
        table_figure::paint(state, theme, &AuditProof);
    }

    fn view(&self, slot: Slot, context: &PageContext) -> Option<Html> {
        Some(match slot {
            Slot::Panel(Panel::Audit) => html! { <panel::AuditPanel ..context.clone() /> },
            Slot::Bottom if table_figure::is_shown(&context.view, &AuditProof) => {
                html! { <figure::AuditFigure ..context.clone() /> }
            }
            Slot::Overlay if context.view.ui.visibility().shows_audit() => {
                marks::marks(&context.view)
            }
            _ => return None,
        })
    }

    fn inset(&self, inset: Inset<'_>) -> Option<Html> {
        let (scenario, witnesses, is_revealed, on_pick) = match inset {
            Inset::Evidence(scenario, witnesses, is_revealed) => {
                (scenario, witnesses, is_revealed, None)
            }
            Inset::Hearing(scenario, witnesses, on_pick) => {
                (scenario, witnesses, false, Some(on_pick.clone()))
            }
            _ => return None,
        };
        let witnesses: Servers = witnesses.iter().copied().collect();
        Some(
            html! { <board::Board scenario={Rc::clone(scenario)} {witnesses} {is_revealed} {on_pick} /> },
        )
    }
}

/// Returns the servers whose logs the user has chosen.
fn chosen(view: &View) -> Servers {
    let servers = 0..view.scenario.servers().min(MAX_SERVERS);
    // The selection is a bit mask, with one bit for each server.
    let chosen = servers.filter(|node| view.ui.selection.witnesses >> node & 1 == 1);
    chosen.map(NodeId).collect()
}
