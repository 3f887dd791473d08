//! Fills in the fields of the narrator's templates: the actors, the recipients, and the subject of
//! a message or rule.

use super::Narrator;
use super::digest;
use super::participants::Participants;
use quorumscope_engine::analysis::operations::Operations;
use quorumscope_engine::model::protocol::{About, Kind, Label, NodeId, Op, value_name};
use quorumscope_engine::text::template::{Fields, Rendered, say};
use quorumscope_engine::trace::Event;

impl Narrator<'_> {
    /// Returns the kind of message with this index.
    pub fn kind(&self, kind: u8) -> Option<&'static Kind> {
        self.scenario.spec.kinds.get(usize::from(kind))
    }

    /// Returns how to interpret the label of a message of this kind.
    pub fn label_meaning(&self, kind: u8, label: Label) -> About {
        match self.kind(kind).map_or(About::Number, |kind| kind.about) {
            About::Number if self.is_position(label.digest) => About::State,
            about => about,
        }
    }

    /// Returns whether a label with this digest names only a position in the log, and no entry.
    fn is_position(&self, digest: u64) -> bool {
        digest == 0 && self.scenario.spec.labels_positions
    }

    /// Returns the introductory sentence for messages of this kind, if there is one.
    pub(super) fn beginner_template(&self, kind: u8) -> Option<&'static str> {
        let template = self.kind(kind)?.narration;
        (!template.is_empty()).then_some(template)
    }

    /// Returns the display names of the run's operations.
    pub const fn operations(&self) -> Operations<'_> {
        Operations::new(self.scenario, self.event_log)
    }

    /// Returns the display name of a timer or a kind of work.
    pub fn word(&self, name: &'static str) -> &'static str {
        self.scenario.spec.word(name)
    }

    /// Returns an empty set of template fields.
    pub(super) const fn fields(&self) -> Fields<'_> {
        Fields::new(&self.scenario.membership)
    }

    /// Returns the `who` and `to` fields of a group of events.
    pub(super) fn who(&self, participants: &Participants) -> Fields<'_> {
        let fields = self.fields().nodes("who", &participants.nodes);
        fields.nodes("to", &participants.to)
    }

    /// Adds template fields for a message's or rule's `Label`. `ends` lists the nodes involved,
    /// among which the requesting client is looked up.
    pub(super) fn labelled<'b>(
        &self,
        fields: Fields<'b>,
        about: About,
        label: Label,
        ends: &[NodeId],
    ) -> Fields<'b> {
        let membership = &self.scenario.membership;
        let requesting_client = ends
            .iter()
            .find(|node| membership.role(**node).issues_requests);
        let op = requesting_client
            .filter(|_| about == About::Request)
            .map(|client| Op::plain(*client, label.sequence as u32, false));
        let value = (about == About::Number).then(|| self.value(label.digest));
        let fields = fields.maybe("op", op.map(|op| self.operations().name(op)));
        let fields = self.scenario.spec.labelled(fields, about, label);
        fields.maybe("value", value.flatten())
    }

    /// Adds the quorum sizes, if the system has quorums.
    pub(super) fn with_quorums<'b>(&self, fields: Fields<'b>) -> Fields<'b> {
        match self.scenario.quorums() {
            Some(quorums) => fields
                .number("quorum", quorums.quorum)
                .number("prepares", quorums.prepares())
                .number("weak", quorums.weak()),
            None => fields,
        }
    }

    /// Describes a `Label` (view, sequence number and value), including the digest if `exact`.
    pub fn about(&self, about: About, label: Label, ends: &[NodeId], exact: bool) -> Rendered {
        let value = match (about, label.digest) {
            (About::View, _) | (About::State | About::Request, 0) => None,
            (_, value) => exact.then(|| digest(value)),
        };
        let fields = self.fields().maybe("digest", value);
        let fields = self.labelled(fields, about, label, ends);
        say(self.scenario.spec.sentences.about(about), &fields)
    }

    /// Returns the name of the value with this digest, if a message has carried that value.
    fn value(&self, digest: u64) -> Option<String> {
        if digest == 0 {
            return (!self.is_position(digest)).then(|| self.scenario.spec.sentences.null.into());
        }
        let ops = self.event_log?.value(digest)?;
        Some(self.ops_name(ops))
    }

    /// Returns the name of the value that consists of `ops`.
    pub(super) fn ops_name(&self, ops: &[Op]) -> String {
        match ops {
            [] => self.scenario.spec.sentences.null.into(),
            operations => self.operations().resolve(&value_name(operations)),
        }
    }

    /// Returns whether the event's node was Byzantine at the time.
    pub(super) fn is_byzantine_at(&self, event: &Event) -> bool {
        let behaviour = self.scenario.behaviour_of(event.node, event.at);
        behaviour.is_some()
    }
}
