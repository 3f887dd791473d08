//! Handles for the events and inputs that all systems share, to which a system can attach its own
//! words.

use super::{Declared, DeclaredNames, Wording};
use crate::declarations::cue::Sign;
use crate::declarations::needs::{Condition, ScenarioInput};
use crate::declarations::overview::Brief;
use crate::fault::names;
use crate::text;

const fn event(name: &'static str, sign: Option<Sign>) -> Wording {
    Declared::new((), DeclaredNames::event(Brief::EVENT, name, sign))
}

const fn sign(sign: Sign) -> Wording {
    let subject = DeclaredNames {
        sign: Some(sign),
        ..DeclaredNames::named("")
    };
    Declared::new((), subject)
}

/// A client issues a request.
pub const ASKED: Wording = event("asked", None);
/// A server finishes the work for a request.
pub const WORKED: Wording = event("worked", None);
/// A server executes a slot.
pub const APPLIED: Wording = event("applied", None);
/// A client accepts a response.
pub const ANSWERED: Wording = event("answered", None);
/// A client gives up.
pub const FAILED: Wording = event("failed", None);
/// A node adjusts its clock.
pub const SET_CLOCK: Wording = event("set-clock", None);
/// The script action `event` begins.
pub const EVENT_ACTION: Wording = action(names::EVENT);
/// A scripted event occurs at a node.
pub const HAPPENED: Wording = event("happened", None);
/// A traitor sends a message.
pub const LIE: Wording = event("lie", None);
/// See [`Sign::Suspects`].
pub const SUSPECTS: Wording = event("suspects", Some(Sign::Suspects));
/// See [`Sign::Trusts`].
pub const TRUSTS: Wording = event("trusts", Some(Sign::Trusts));
/// See [`Sign::Retry`].
pub const RETRY: Wording = sign(Sign::Retry);
/// See [`Sign::Leader`].
pub const NEW_LEADER: Wording = sign(Sign::Leader);
/// See [`Sign::Misses`].
pub const MISSES: Wording = sign(Sign::Misses);

/// Declares that a restart has no disk state to lose.
pub const NO_DISK: Wording = inputs(&[
    "restart.keeps=stale",
    "restart.keeps=nothing",
    "restart.lost_writes",
])
.needs(&[Condition::Never(text!(
    "these nodes keep nothing on a disk"
))]);

/// Declares that a restart loses either all of a node's state or none.
pub const ALL_OR_NOTHING: Wording =
    inputs(&["restart.keeps=stale", "restart.lost_writes"]).needs(&[Condition::Never(text!(
        "these nodes lose all of their state or none, so use keeps = nothing"
    ))]);

/// Returns the handle for the absence of a node of the role with this index.
pub const fn absence(role: usize) -> Wording {
    sign(Sign::Absent(role))
}

/// Returns the handle for the start of the named script action.
pub const fn action(name: &'static str) -> Wording {
    Declared::new((), DeclaredNames::event(Brief::ACTION, name, None))
}

/// Returns the handle for inputs that are not settings. See [`ScenarioInput::Paths`].
pub const fn inputs(paths: &'static [&'static str]) -> Wording {
    Declared::new((), DeclaredNames::input("", ScenarioInput::Paths(paths)))
}

/// Returns a handle with which to give a meaning to a metric, a preset, a role, or a parameter of
/// the workload or of an action.
pub const fn named(name: &'static str) -> Wording {
    Declared::new((), DeclaredNames::named(name))
}
