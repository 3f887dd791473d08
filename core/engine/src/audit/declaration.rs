//! The types with which a system tells the audit about its statements and offences.
//!
//! The auditor knows nothing of any protocol. A system supplies a function that extracts
//! [`Statement`]s from its messages, and describes each [`Offence`] as a [`Pattern`] of those
//! statements.

use super::transcripts::Transcripts;
use super::{Audit, Recorder, Statements};
use crate::base::quorum::Quorums;
use crate::check::property::Property;
use crate::model::parameter::Args;
use crate::model::protocol::NodeId;
use crate::scenario::Scenario;
use serde_json::Value;
use std::any::Any;
use std::rc::Rc;

/// The statements and offences of a system. Start from [`Accountability::NONE`].
#[derive(Clone, Copy, Debug)]
pub struct Accountability {
    /// The kinds of statement, which [`Statement::kind`] indexes.
    pub kinds: &'static [StatementKind],
    /// The offences, in the order in which reports list them.
    pub offences: &'static [Offence],
    /// The names of the message kinds whose own claims are not recorded as statements. The audit
    /// cannot find a lie in such a message.
    pub unexamined: &'static [&'static str],
    /// The properties that are checked only when the audit is on.
    pub properties: &'static [&'static Property],
    /// Returns whether statements are signed under the given settings. An unsigned statement
    /// convinces only the node that received it from its author [3].
    pub is_signed: fn(&Args) -> bool,
    /// Lists the statements in a message of the protocol, nested ones included [1].
    pub read: fn(&dyn Any, &mut Statements<'_>),
    /// Returns the name of a statement's value, if it has one.
    pub value_name: fn(&Audit<'_>, &Statement) -> Option<String>,
    /// Describes a statement in words, without its signer.
    pub describe: fn(&Audit<'_>, &Statement) -> String,
    /// Returns a JSON object with any further details that a reader of the report needs to check a
    /// proof.
    pub details: fn(&Audit<'_>, &Statement) -> Value,
    /// The entry point to the auditor's code, which [`Accountability::NONE`] supplies.
    pub auditor: Auditor,
}

/// A function that creates empty transcripts. The auditor's code is linked only into binaries that
/// contain this value.
#[derive(Clone, Copy, Debug)]
pub struct Auditor(fn(&'static Accountability, &Scenario) -> Box<dyn Recorder>);

impl Accountability {
    /// A declaration without statements or offences, for use as the base of a struct update.
    pub const NONE: Self = Self {
        kinds: &[],
        offences: &[],
        unexamined: &[],
        properties: &[],
        is_signed: |_| true,
        read: |_, _| {},
        value_name: |_, _| None,
        describe: |_, _| String::new(),
        details: |_, _| Value::Null,
        auditor: Auditor(|declared, scenario| Box::new(Transcripts::new(declared, scenario))),
    };

    /// Creates the recorder for a new run.
    pub(crate) fn open(&'static self, scenario: &Scenario) -> Box<dyn Recorder> {
        (self.auditor.0)(self, scenario)
    }
}

/// A kind of statement, such as a PREPARE.
#[derive(Clone, Copy, Debug)]
pub struct StatementKind {
    /// The name of the kind in reports.
    pub name: &'static str,
    /// The display name of the kind, in English.
    pub title: &'static str,
    /// Whether [`Statement::sequence`] is a sequence number that readers should see.
    pub has_sequence: bool,
}

/// Something that a node has said, such as a vote. Equality ignores `body`.
///
/// A node that counts its own vote also passes the vote to `Effects::inform`, so that its
/// transcript has the vote even if it cannot be sent [1].
#[derive(Clone, Debug)]
pub struct Statement {
    /// The node that made the statement.
    pub signer: NodeId,
    /// The kind of the statement, as an index into [`Accountability::kinds`].
    pub kind: u8,
    /// The view or round.
    pub view: u32,
    /// The sequence number, or whatever else tells the statements of one view apart.
    pub sequence: u64,
    /// A digest of what the statement says.
    pub value: u64,
    /// The full contents of the statement, for offences that depend on more than the digest.
    pub body: Option<Rc<dyn Any>>,
}

impl Statement {
    /// Returns the contents of the statement, if they have the type `T`.
    #[must_use]
    pub fn body<T: 'static>(&self) -> Option<&T> {
        self.body.as_deref()?.downcast_ref()
    }
}

impl PartialEq for Statement {
    fn eq(&self, other: &Self) -> bool {
        let fields = |statement: &Self| {
            (
                statement.signer,
                statement.kind,
                statement.view,
                statement.sequence,
                statement.value,
            )
        };
        fields(self) == fields(other)
    }
}

/// A kind of misbehaviour: a combination of one signer's statements that no correct node makes.
#[derive(Clone, Copy, Debug)]
pub struct Offence {
    /// The name of the offence in reports.
    pub name: &'static str,
    /// The display name of the offence, in English.
    pub title: &'static str,
    /// The pattern of statements that shows the offence.
    pub pattern: Pattern,
    /// Explains in a sentence what the given statements show.
    pub describe: fn(&Audit<'_>, &[&Statement]) -> String,
}

impl Offence {
    /// Returns whether the offence can be found only by pooling the transcripts of all correct
    /// nodes [6].
    #[must_use]
    pub(crate) const fn needs_all_transcripts(&self) -> bool {
        matches!(self.pattern, Pattern::Unjustified(..))
    }
}

impl PartialEq for Offence {
    fn eq(&self, other: &Self) -> bool {
        self.name == other.name
    }
}

/// A rule for recognising an offence. Each `u8` is an index into [`Accountability::kinds`].
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Pattern {
    /// Two statements with different values but the same view, sequence number and kind. The kind
    /// is one of those listed.
    Equivocation(&'static [u8]),
    /// A single statement of the given kind, which the function finds invalid under the run's
    /// quorums and settings.
    Invalid(u8, fn(&Statement, Quorums, &Args) -> bool),
    /// Two statements, one of each of two different kinds, which the function finds contradictory.
    Contradiction([u8; 2], fn(&Statement, &Statement) -> bool),
    /// A contradiction at one sequence number that no quorum justifies.
    ///
    /// The second statement belongs to a later view than the first. It is justified if a quorum
    /// said the same thing in a single view, from the first statement's view up to but excluding
    /// the second's. Only the transcripts of all correct nodes together can show that no such
    /// quorum exists [6].
    Unjustified([u8; 2], fn(&Statement, &Statement) -> bool),
}

/// The fact that a node reports with `Effects::inform` when its timer expires on a leader [2].
#[derive(Clone, Copy, Debug)]
pub struct Suspects {
    /// The suspected leader.
    pub node: NodeId,
    /// The view or round that the suspect leads.
    pub view: u32,
}
