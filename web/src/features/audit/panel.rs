//! The audit's side panel, in which the user chooses logs and sees what they show.

use super::{chosen, findings, logs};
use crate::widgets::PageContext;
use quorumscope_engine::audit::{MAX_SERVERS, Servers};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_explain::narrator::ms;
use quorumscope_model::action::{Navigation, UiAction};
use quorumscope_model::evidence::{Evidence, names};
use quorumscope_model::view::View;
use std::rc::Rc;
use yew::prelude::*;

/// The evidence that was last read from the logs, cached together with the inputs that produced it.
struct Reading {
    scenario: Rc<Scenario>,
    chosen: Servers,
    events: u64,
    evidence: Option<Rc<Evidence>>,
}

impl Reading {
    /// Returns whether the cached evidence can still be shown.
    ///
    /// The cache survives a step back in time, so that a proof stays visible while the user follows
    /// its links. During playback, the run may grow by a sixteenth before it is read again, so a
    /// long run is read at growing intervals.
    fn serves(&self, view: &View) -> bool {
        let slack = if view.clock.playing {
            self.events / 16
        } else {
            0
        };
        (&self.scenario, self.chosen) == (&view.scenario, chosen(view))
            && (view.clock.busy || view.present.events <= self.events + slack)
    }
}

#[component]
pub(super) fn AuditPanel(context: &PageContext) -> Html {
    let view = &context.view;
    let chosen = chosen(&context.view);
    let cache = use_mut_ref(|| None::<Reading>);
    let reading = cache.take().filter(|cached| cached.serves(view));
    let reading = reading.unwrap_or_else(|| Reading {
        scenario: Rc::clone(&view.scenario),
        chosen,
        events: view.present.events,
        evidence: view.evidence(chosen).map(Rc::new),
    });
    let evidence = reading.evidence.clone().filter(|_| !chosen.is_empty());
    cache.replace(Some(reading));
    html! {
        <div class="audit">
            <p class="lead">{ t!("Choose a node to see the run through its log. Choose more to pool their logs.") }</p>
            { choice(context, chosen) }
            { evidence.map(|evidence| contents(context, &evidence, chosen)) }
            <p class="aside">{ t!("Wrong replies and states are not examined. Delay and silence leave no proof.") }</p>
        </div>
    }
}

/// Renders a toggle button for each server's log, and one for all logs.
fn choice(context: &PageContext, chosen: Servers) -> Html {
    let membership = &context.view.scenario.membership;
    let bits = context.view.ui.selection.witnesses;
    let servers = membership.servers().clamp(1, MAX_SERVERS);
    let button = |label: String, is_on: bool, bits: u64| {
        html! { <button type="button" class="button" aria-pressed={is_on.to_string()} onclick={context.on(UiAction::Witnesses(bits))}>{ label }</button> }
    };
    // Each button sends the bit mask that should follow a press, here with one server's bit
    // flipped.
    let log = |node| {
        button(
            membership.short(NodeId(node)),
            chosen.contains(NodeId(node)),
            bits ^ 1 << node,
        )
    };
    // "All logs" clears the mask if it is full, and otherwise sets every server's bit.
    let has_all = chosen.len() == u32::from(servers);
    let toggle_all_bits = if has_all {
        0
    } else {
        u64::MAX >> (MAX_SERVERS - servers)
    };
    html! {
        <div class="witnesses" role="group" aria-label={t!("Logs to pool")}>
            { button(t!("All logs").into(), has_all, toggle_all_bits) }{ for (0..servers).map(log) }
        </div>
    }
}

/// Renders the findings and the logs, below a line that says how far the logs reach and who refused
/// to hand one in.
fn contents(context: &PageContext, evidence: &Evidence, chosen: Servers) -> Html {
    let refusing = chosen.without(evidence.witnesses);
    html! {
        <div class="evidence">
            <p class="aside extent">
                <span role="status">
                    { t!("The logs up to {at}.", at = ms(evidence.until)) }
                    if !refusing.is_empty() { { " " }{ t!("No log is handed in by {nodes}, which proves nothing.", nodes = names(&evidence.cast, refusing)) } }
                </span>
                <button type="button" class="button bare" aria-disabled={context.view.is_over().to_string()} onclick={context.on(Navigation::End)}>{ t!("To the end") }</button>
            </p>
            if !evidence.witnesses.is_empty() {
                { findings::findings(evidence, Some(context)) }
                { logs::logs(evidence, true, None) }
            }
        </div>
    }
}
