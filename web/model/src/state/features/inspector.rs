//! Looks up the details of the selected message while the inspector panel is open.

use crate::state::track::Track;
use crate::state::{Controller, Signal, State};
use crate::ui::Panel;
use quorumscope_session::message_details::MessageDetails;
use quorumscope_session::target::Target;
use std::rc::Rc;

/// The details of the selected message.
#[derive(Default)]
pub(crate) struct SelectedMessage {
    details: Option<Rc<MessageDetails>>,
}

impl SelectedMessage {
    pub(crate) fn details(&self) -> Option<Rc<MessageDetails>> {
        self.details.clone()
    }
}

/// The controller that keeps the details of the selected message up to date.
pub struct Inspector;

impl Controller for Inspector {
    fn on(&self, State { track, ui, .. }: &mut State, signal: Signal<'_>) {
        if let Signal::Refreshing = signal {
            track.features.inspector.details = match ui.selection.current {
                Some(target) if ui.side.panel == Panel::Inspect => {
                    look_up(track, target).map(Rc::new)
                }
                _ => None,
            };
        }
    }
}

/// Returns the details of the message that `target` refers to, if there is one.
fn look_up(track: &mut Track, target: Target) -> Option<MessageDetails> {
    let focus = track.selection(Some(target));
    let reader = track.session.reader();
    let fresh = reader.event_log(|log| MessageDetails::open(&focus, log, track.present.events))?;
    // The contents never change, and finding them may take a replay, so reuse them.
    if let Some(previous) = &track.features.inspector.details
        && (previous.transit, previous.sent) == (fresh.transit, fresh.sent)
        && previous.contents.is_some()
    {
        return Some(MessageDetails {
            contents: previous.contents.clone(),
            readable: previous.readable.clone(),
            ..fresh
        });
    }
    track.session.details(&focus)
}
