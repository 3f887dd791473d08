//! The builder methods of a [`Spec`].
//!
//! Every method is `const`, so a system can declare its `Spec` as a constant and set only the
//! fields that differ from the defaults.

use super::{
    ArgumentCheck, Choice, CutDefinition, Focus, Machine, NodeNames, Sentences, Stage, Uses,
    ValueHue, Verb, WRITE_AND_READ, Words, default_machine,
};
use crate::base::problem::Problem;
use crate::base::quorum::Quorums;
use crate::base::setters::setters;
use crate::base::time::Span;
use crate::check::assumptions::FaultAssumptions;
use crate::check::property::Property;
use crate::drawing::illustration::{Illustrate, NodePanel, Stays};
use crate::drawing::schematic::Schematic;
use crate::drawing::stage::{Card, Values};
use crate::fault::{Behaviour, Fault};
use crate::model::decision::Decision;
use crate::model::parameter::{Args, Parameter, ValidationError, Value};
use crate::model::programmable::Programmable;
use crate::model::protocol::{Kind, Label, NodeId, Rule};
use crate::model::spec::Spec;
use crate::model::workload;
use crate::primitives::membership::{Membership, Role};
use crate::scenario::Scenario;
use crate::world::{Start, World};

impl Spec {
    /// Returns a `Spec` in which every other field has its default, for [`Spec::bare`].
    pub(crate) const fn with_defaults(name: &'static str, start: Start) -> Self {
        Self {
            name,
            title: name,
            description: "",
            question: "",
            source: "",
            roles: &[],
            kinds: &[],
            normal_path: &[],
            rules: &[],
            timeouts: &[],
            stages: &[],
            words: Words::NONE,
            sentences: Sentences::PLAIN,
            parameters: &[],
            derived_default: |_, _, _| None,
            check: |_, _| Ok(()),
            quorums: None,
            behaviours: &[],
            why_no_false_messages: "",
            properties: &[],
            workload: workload::PLAIN,
            operation_types: WRITE_AND_READ,
            uses: Uses::MESSAGES,
            machine: default_machine,
            reported: &[],
            response_bound: |_| None,
            choices: &[],
            adversary_choices: |_, _| &[],
            disks: &[],
            slot_name: |_| None,
            decision: None,
            actions: &[],
            check_action: |_, _| Ok(()),
            check_action_settings: |_, _, _| Ok(()),
            is_recipient: |_, _, _| true,
            check_argument: None,
            check_scenario: |_| Ok(()),
            assumptions: |_, _| {},
            trade_off: |_| None,
            focus: |_| Focus::Gravest,
            node_settings: |scenario| scenario.settings.clone(),
            node_names: None,
            fifo: |_| false,
            forced_timeouts: false,
            default_timeout: |_, _, _| None,
            value_name: |_| None,
            mark: |_, _| None,
            cuts: None,
            stays: None,
            values: None,
            value_hue: None,
            illustration: None,
            schematic: None,
            node_panel: None,
            summary_rows: |_| 2,
            has_garbled_messages: false,
            has_votings: false,
            numbers_requests: false,
            optional_values: false,
            view_schedules: false,
            labels_positions: false,
            phrases: &[],
            varied_choices: &[],
            conflicting_choices: &[],
            members_setting: None,
            programmable: None,
            labels: &[],
            start,
        }
    }

    setters! {
        title: &'static str,
        source: &'static str,
        roles: &'static [Role],
        rules: &'static [&'static Rule],
        stages: &'static [Stage],
        quorums: Option<fn(&Args, &Membership) -> Quorums>,
        behaviours: &'static [&'static Behaviour],
        workload: &'static [Parameter],
        machine: fn(&Scenario, NodeId) -> Machine,
        decision: Option<&'static Decision>,
    }

    setters! {
        description: &'static str,
        question: &'static str,
        normal_path: &'static [&'static str],
        timeouts: &'static [&'static str],
        parameters: &'static [Parameter],
        derived_default: fn(&str, &Args, &Membership) -> Option<Value>,
        why_no_false_messages: &'static str,
        properties: &'static [&'static Property],
        operation_types: &'static [Verb],
        response_bound: fn(&Scenario) -> Option<Span>,
        adversary_choices: fn(&Args, &Membership) -> &'static [&'static str],
        slot_name: fn(u64) -> Option<String>,
    }

    setters! {
        message_kinds => kinds: &'static [Kind],
        terminology => words: Words,
        narration => sentences: Sentences,
        validator => check: fn(&Args, &Membership) -> Result<(), ValidationError>,
        features => uses: Uses,
        reported_facts => reported: &'static [&'static str],
        byzantine_choices => choices: &'static [Choice],
        disk_images => disks: &'static [Choice],
    }

    /// Names the nodes that the scenario leaves unnamed, from the settings, the number of nodes and
    /// the seed. A node whose entry is empty or missing keeps its number.
    #[must_use]
    pub const fn node_names(mut self, names: NodeNames) -> Self {
        self.node_names = Some(names);
        self
    }

    /// Lets the stage show conflicting values.
    #[must_use]
    pub const fn values(mut self, values: &'static Values) -> Self {
        self.values = Some(values);
        self
    }

    /// Declares that corrupted messages can arrive.
    #[must_use]
    pub const fn with_garbled_messages(mut self) -> Self {
        self.has_garbled_messages = true;
        self
    }

    /// Declares that the system has votings, so that the stage leaves room for their count of
    /// votes.
    #[must_use]
    pub const fn with_votings(mut self) -> Self {
        self.has_votings = true;
        self
    }

    /// Adds a panel that shows what one node knows.
    #[must_use]
    pub const fn node_panel(mut self, panel: NodePanel) -> Self {
        self.node_panel = Some(panel);
        self
    }

    /// Replaces the cards by a picture of the mechanism.
    #[must_use]
    pub const fn schematic(mut self, schematic: Schematic) -> Self {
        self.schematic = Some(schematic);
        self
    }

    /// Colours messages by the values that they carry, and not by their kinds.
    #[must_use]
    pub const fn value_hue(mut self, hue: ValueHue) -> Self {
        self.value_hue = Some(hue);
        self
    }

    /// Limits the recipients of an action's messages.
    #[must_use]
    pub const fn is_recipient(mut self, test: fn(&Scenario, NodeId, NodeId) -> bool) -> Self {
        self.is_recipient = test;
        self
    }

    /// Lets a `write` give its call an argument.
    #[must_use]
    pub const fn check_argument(mut self, check: ArgumentCheck) -> Self {
        self.check_argument = Some(check);
        self
    }

    setters! {
        actions: &'static [&'static Fault],
        check_action: fn(&Args, &Membership) -> Result<(), ValidationError>,
        check_action_settings: fn(&Args, &Args, &Membership) -> Result<(), ValidationError>,
        check_scenario: fn(&Scenario) -> Result<(), Problem>,
        assumptions: fn(&dyn World, &mut FaultAssumptions),
        trade_off: fn(&Scenario) -> Option<&'static str>,
        focus: fn(&dyn World) -> Focus,
        node_settings: fn(&Scenario) -> Args,
        fifo: fn(&Args) -> bool,
        forced_timeouts: bool,
        default_timeout: fn(&str, &Args, Span) -> Option<Span>,
        value_name: fn(u64) -> Option<String>,
        mark: fn(u8, Label) -> Option<String>,
        cuts: Option<CutDefinition>,
        stays: Option<Stays>,
        illustration: Option<Illustrate>,
        summary_rows: fn(&Card) -> usize,
        numbers_requests: bool,
        optional_values: bool,
        view_schedules: bool,
        labels_positions: bool,
        phrases: &'static [(&'static str, &'static str)],
        varied_choices: &'static [&'static str],
        conflicting_choices: &'static [&'static str],
        members_setting: Option<&'static str>,
        labels: &'static [(&'static str, &'static str)],
        programmable: Option<&'static Programmable>,
    }
}
