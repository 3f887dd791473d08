//! What a system declares for the audit: its statements, and the offences among them.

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
    /// The offences, in the order of reports.
    pub offences: &'static [Offence],
    /// The names of the kinds of message whose own claims are no statements, so that the audit
    /// cannot find a lie in them.
    pub unexamined: &'static [&'static str],
    /// The properties that a run has only with the audit.
    pub properties: &'static [&'static Property],
    /// Whether statements are signed with these settings. If not, they convince only the node that
    /// received them from their author [3].
    pub is_signed: fn(&Args) -> bool,
    /// Lists the statements in a message of the protocol, nested ones included [1].
    pub read: fn(&dyn Any, &mut Statements<'_>),
    /// The name of a statement's value, if it has one.
    pub value_name: fn(&Audit<'_>, &Statement) -> Option<String>,
    /// A statement in words, without its signer.
    pub describe: fn(&Audit<'_>, &Statement) -> String,
    /// A JSON object with whatever else a reader of the report needs to check a proof.
    pub details: fn(&Audit<'_>, &Statement) -> Value,
    /// The auditor's code.
    pub auditor: Auditor,
}

/// Creates empty transcripts. The auditor is linked only where this value is.
#[derive(Clone, Copy, Debug)]
pub struct Auditor(fn(&'static Accountability, &Scenario) -> Box<dyn Recorder>);

impl Accountability {
    /// No statements; a base for struct updates.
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

    pub(crate) fn open(&'static self, scenario: &Scenario) -> Box<dyn Recorder> {
        (self.auditor.0)(self, scenario)
    }
}

/// A kind of statement, such as a PREPARE.
#[derive(Clone, Copy, Debug)]
pub struct StatementKind {
    /// Its name in reports.
    pub name: &'static str,
    /// Its display name, in English.
    pub title: &'static str,
    /// Whether its `sequence` is a sequence number that readers should see.
    pub has_sequence: bool,
}

/// Something that a node has said. Statements are equal if all fields but `body` are.
///
/// A node that counts its own vote passes it to `Effects::inform` too, so that its transcript has
/// the vote even if it cannot be sent [1].
#[derive(Clone, Debug)]
pub struct Statement {
    /// Its author.
    pub signer: NodeId,
    /// The index into [`Accountability::kinds`].
    pub kind: u8,
    /// The view or round.
    pub view: u32,
    /// The sequence number, or whatever else tells the statements of one view apart.
    pub sequence: u64,
    /// A digest of what it says.
    pub value: u64,
    /// Its contents, where an offence depends on more than the digest.
    pub body: Option<Rc<dyn Any>>,
}

impl Statement {
    /// Its contents, if they have this type.
    #[must_use]
    pub fn body<T: 'static>(&self) -> Option<&T> {
        self.body.as_deref()?.downcast_ref()
    }
}

impl PartialEq for Statement {
    fn eq(&self, other: &Self) -> bool {
        let fields = |it: &Self| (it.signer, it.kind, it.view, it.sequence, it.value);
        fields(self) == fields(other)
    }
}

/// Statements of one signer that no correct node makes.
#[derive(Clone, Copy, Debug)]
pub struct Offence {
    /// Its name in reports.
    pub name: &'static str,
    /// Its display name, in English.
    pub title: &'static str,
    /// The statements that show it.
    pub pattern: Pattern,
    /// What those statements show, as a sentence.
    pub describe: fn(&Audit<'_>, &[&Statement]) -> String,
}

impl Offence {
    /// Whether it is found only in the transcripts of all correct nodes together [6].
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

/// How to recognize an offence. Kinds are indices into [`Accountability::kinds`].
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Pattern {
    /// Two values in statements of one of these kinds, for the same view and sequence number.
    Equivocation(&'static [u8]),
    /// One statement of this kind, for which the function is true under these quorums and settings.
    Invalid(u8, fn(&Statement, Quorums, &Args) -> bool),
    /// One statement of each of two different kinds, for which the function is true.
    Contradiction([u8; 2], fn(&Statement, &Statement) -> bool),
    /// A contradiction at one sequence number, whose second statement is of a later view, and which
    /// no quorum justifies: none has said the same in one view from the first's to before the
    /// second's. Only the transcripts of all correct nodes together show that there is none [6].
    Unjustified([u8; 2], fn(&Statement, &Statement) -> bool),
}

/// The fact that a node reports with `Effects::inform` when its timer expires on a leader [2].
#[derive(Clone, Copy, Debug)]
pub struct Suspects {
    /// The leader.
    pub node: NodeId,
    /// The view or round that it leads.
    pub view: u32,
}
