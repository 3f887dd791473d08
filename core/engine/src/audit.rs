//! The audit: which nodes are suspected, known to be faulty, or proved faulty.
//!
//! With the setting `audit`, a run keeps each server's transcript: the statements that it sent or
//! received. An [`Audit`] finds offences in the transcripts that it is given, and is told nothing
//! else about who is Byzantine. A system declares its statements and offences as its
//! [`Accountability`].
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

/// The most servers that can be audited.
pub const MAX_SERVERS: u16 = 64;

/// The setting that turns the audit on. A system that lists it calls [`check`].
pub const SETTING: Parameter = Parameter::setting(
    "audit",
    "Audit",
    "Keeps what each node sent and received, to tell whom it suspects and what can be proved. The \
        run stays the same.",
    ParameterType::Flag,
    DefaultValue::Flag(false),
);

/// Whether a system has the setting.
#[must_use]
pub fn is_offered(spec: &Spec) -> bool {
    spec.parameters
        .iter()
        .any(|parameter| parameter.name == SETTING.name)
}

/// Whether the setting is on.
#[must_use]
pub fn is_on(settings: &Args) -> bool {
    settings.flag(SETTING.name)
}

/// Rejects an audit of too many servers.
///
/// # Errors
/// Names the limit.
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

/// The same scenario with the audit, for a system that [offers](is_offered) it.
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

/// The audit of a run so far; `None` without the setting.
#[must_use]
pub fn run_audit(world: &dyn World) -> Option<Audit<'_>> {
    let (recorder, correct) = world.recorder()?;
    let transcripts = (recorder as &dyn Any).downcast_ref()?;
    Some(Audit::new(transcripts, world.scenario(), correct))
}

/// When something happened.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Instant {
    pub(crate) at: Time,
    pub(crate) event: EventId,
}

/// What the simulation tells the audit. Behind this trait, the page downloads the auditor only
/// when a run needs it. A message in flight is identified by the number of its body.
pub(crate) trait Recorder: Any {
    fn boxed(&self) -> Box<dyn Recorder>;

    fn sent(
        &mut self,
        scenario: &Scenario,
        body: u32,
        sender: NodeId,
        message: &dyn Any,
        when: Instant,
    );

    /// The body is a garbled message, which is nobody's statement [1].
    fn garbled(&mut self, body: u32);

    fn delivered(&mut self, body: u32, from: NodeId, to: NodeId, when: Instant);

    /// A Byzantine node's false message of this kind has been delivered. No finding depends on
    /// this: it only lets the audit say which lies it has not examined.
    fn forged(&mut self, kind: u8);

    /// A node has reported a fact, perhaps whom it [`Suspects`] or a [`Statement`] of its own.
    fn informed(&mut self, scenario: &Scenario, node: NodeId, fact: &dyn Any, when: Instant);

    /// Gives the checkers of the audit's properties their facts.
    fn brief(&self, monitor: &mut Monitor, scenario: &Scenario, correct: Servers);

    /// The report's field `accountability`.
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
