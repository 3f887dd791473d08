//! Determines which nodes are suspected, known to be faulty, or proved faulty.
//!
//! With the setting `audit`, a run keeps a *transcript* for each server, which holds the statements
//! that the server sent or received. A *statement* is something that a node has said, such as a
//! vote. An *offence* is a combination of one node's statements that no correct node makes, such as
//! two conflicting votes.
//!
//! An [`Audit`] finds offences in the transcripts that it is given, and is told nothing else about
//! who is Byzantine. Each system declares its statements and offences in an [`Accountability`].
//!
//! Bracketed numbers in comments refer to the rules in `docs/reference/audit.md`.

#![allow(rustdoc::broken_intra_doc_links, reason = "`[12]` cites a rule")]

mod auditor;
mod declaration;
pub mod properties;
mod report;
mod servers;
mod transcripts;

pub use auditor::{Audit, Exhibit, Proof, Receipt, Suspicion};
pub use declaration::{Accountability, Offence, Pattern, Statement, StatementKind, Suspects};
pub use servers::Servers;
pub use transcripts::Statements;

use crate::base::time::Time;
use crate::check::monitor::Monitor;
use crate::model::parameter::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError, Value,
};
use crate::model::protocol::NodeId;
use crate::model::spec::Spec;
use crate::primitives::membership::Membership;
use crate::scenario::Scenario;
use crate::t;
use crate::trace::EventId;
use crate::world::World;
use std::any::Any;
use std::fmt;

/// The maximum number of servers that can be audited.
pub const MAX_SERVERS: u16 = 64;

/// The setting that turns the audit on. A system that offers this setting must call [`check`].
pub const SETTING: Parameter = Parameter::setting(
    "audit",
    "Audit",
    "Keeps what each node sent and received, to tell whom it suspects and what can be proved. The \
        run stays the same.",
    ParameterType::Flag,
    DefaultValue::Flag(false),
);

/// Returns whether a system offers the `audit` setting.
#[must_use]
pub fn is_offered(spec: &Spec) -> bool {
    spec.parameters
        .iter()
        .any(|parameter| parameter.name == SETTING.name)
}

/// Returns whether the `audit` setting is on.
#[must_use]
pub fn is_on(settings: &Args) -> bool {
    settings.flag(SETTING.name)
}

/// Checks that the audit, if it is on, can handle the number of servers.
///
/// # Errors
/// Returns an error that names the limit if there are more than [`MAX_SERVERS`] servers.
pub fn check(settings: &Args, membership: &Membership) -> Result<(), ValidationError> {
    if !is_on(settings) || membership.servers() <= MAX_SERVERS {
        return Ok(());
    }
    let message = t!(
        "takes at most {most} servers, not {count}",
        most = MAX_SERVERS,
        count = membership.servers()
    );
    Err(ValidationError::new(SETTING.name, message))
}

/// Returns a copy of the scenario with the audit turned on. The system must [offer](is_offered) the
/// audit.
///
/// # Errors
/// See [`check`].
pub fn enabled(scenario: &Scenario) -> Result<Scenario, ValidationError> {
    let on = Some(Value::Flag(true));
    let settings = scenario.spec.with(&scenario.settings, SETTING.name, on);
    check(&settings, &scenario.membership)?;
    Ok(Scenario {
        settings,
        ..scenario.clone()
    })
}

/// Returns the audit of the run so far, or `None` if the `audit` setting is off.
#[must_use]
pub fn run_audit(world: &dyn World) -> Option<Audit<'_>> {
    let (recorder, correct) = world.recorder()?;
    let transcripts = (recorder as &dyn Any).downcast_ref()?;
    Some(Audit::new(transcripts, world.scenario(), correct))
}

/// A point in a run, given as both a time and an event.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Instant {
    pub(crate) at: Time,
    pub(crate) event: EventId,
}

/// The interface through which the simulation reports to the audit.
///
/// Hiding the auditor behind this trait lets the page download it only when a run needs it. The
/// `body` parameters identify a message in flight by the number of its body.
pub(crate) trait Recorder: Any {
    fn boxed(&self) -> Box<dyn Recorder>;

    /// Records the statements in a message that `sender` has sent.
    fn sent(
        &mut self,
        scenario: &Scenario,
        body: u32,
        sender: NodeId,
        message: &dyn Any,
        when: Instant,
    );

    /// Notes that a message was garbled, so that it is no longer anyone's statement [1].
    fn garbled(&mut self, body: u32);

    /// Adds the statements in a delivered message to the recipient's transcript.
    fn delivered(&mut self, body: u32, from: NodeId, to: NodeId, when: Instant);

    /// Notes that a Byzantine node's false message of this kind has been delivered. No finding
    /// depends on this. It only lets the audit say which lies it has not examined.
    fn forged(&mut self, kind: u8);

    /// Records a fact that a node has reported, if it is a [`Suspects`] or the node's own
    /// [`Statement`].
    fn informed(&mut self, scenario: &Scenario, node: NodeId, fact: &dyn Any, when: Instant);

    /// Passes the audit's findings to the checkers of the audit's properties.
    fn brief(&self, monitor: &mut Monitor, scenario: &Scenario, correct: Servers);

    /// Builds the `accountability` field of the run's report.
    fn report(&self, scenario: &Scenario, correct: Servers) -> serde_json::Value;
}

impl Clone for Box<dyn Recorder> {
    fn clone(&self) -> Self {
        self.boxed()
    }
}

impl fmt::Debug for dyn Recorder {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Recorder")
    }
}
