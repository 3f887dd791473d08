//! The old names of structs, by their old module.
//!
//! The compiler warns of a deprecated alias, and not of a deprecated re-export. An alias cannot
//! stand for a trait, call a tuple constructor or import variants, so those names are re-exports.

pub(super) mod cast {
    /// Renamed to [`crate::engine::model::membership::Membership`].
    #[deprecated(since = "0.5.0", note = "use `engine::model::membership::Membership`")]
    pub type Cast = crate::engine::model::membership::Membership;
}

pub(super) mod chronicle {
    /// Renamed to [`crate::engine::trace::event_log::EventLog`].
    #[deprecated(since = "0.5.0", note = "use `engine::trace::event_log::EventLog`")]
    pub type Chronicle = crate::engine::trace::event_log::EventLog;

    /// Renamed to [`crate::engine::trace::event_log::NoEffectActions`].
    #[deprecated(
        since = "0.5.0",
        note = "use `engine::trace::event_log::NoEffectActions`"
    )]
    pub type IdleOrders = crate::engine::trace::event_log::NoEffectActions;
}

pub(super) mod conditions {
    /// Renamed to [`crate::engine::network::MessagePattern`].
    #[deprecated(since = "0.5.0", note = "use `engine::network::MessagePattern`")]
    pub type Likeness = crate::engine::network::MessagePattern;

    /// Renamed to [`crate::engine::network::Network`].
    #[deprecated(since = "0.5.0", note = "use `engine::network::Network`")]
    pub type Conditions = crate::engine::network::Network;

    /// Renamed to [`crate::engine::network::PacketFate`].
    #[deprecated(since = "0.5.0", note = "use `engine::network::PacketFate`")]
    pub type Verdict = crate::engine::network::PacketFate;

    /// Renamed to [`crate::engine::network::ByzantineRule`].
    #[deprecated(since = "0.5.0", note = "use `engine::network::ByzantineRule`")]
    pub type TraitorRule = crate::engine::network::ByzantineRule;

    /// Renamed to [`crate::engine::network::ByzantinePlan`].
    #[deprecated(since = "0.5.0", note = "use `engine::network::ByzantinePlan`")]
    pub type Treason = crate::engine::network::ByzantinePlan;
}

pub(super) mod fault {
    /// Renamed to [`crate::engine::fault::FaultInjection`].
    #[deprecated(since = "0.5.0", note = "use `engine::fault::FaultInjection`")]
    pub type Order = crate::engine::fault::FaultInjection;
}

pub(super) mod history {
    /// Renamed to [`crate::engine::trace::annotation::TimedAnnotation`].
    #[deprecated(
        since = "0.5.0",
        note = "use `engine::trace::annotation::TimedAnnotation`"
    )]
    pub type Past = crate::engine::trace::annotation::TimedAnnotation;
}

pub(super) mod knob {
    /// Renamed to [`crate::engine::model::knob::ValidationError`].
    #[deprecated(since = "0.5.0", note = "use `engine::model::knob::ValidationError`")]
    pub type Misfit = crate::engine::model::knob::ValidationError;
}

pub(super) mod outlook {
    /// Renamed to [`crate::engine::check::assumptions::FaultAssumptions`].
    #[deprecated(
        since = "0.5.0",
        note = "use `engine::check::assumptions::FaultAssumptions`"
    )]
    pub type Outlook = crate::engine::check::assumptions::FaultAssumptions;
}

pub(super) mod portrait {
    /// Renamed to [`crate::engine::model::node_view::ArrivalStats`].
    #[deprecated(since = "0.5.0", note = "use `engine::model::node_view::ArrivalStats`")]
    pub type Rhythm = crate::engine::model::node_view::ArrivalStats;

    /// Renamed to [`crate::engine::model::node_view::NodeDetails`].
    #[deprecated(since = "0.5.0", note = "use `engine::model::node_view::NodeDetails`")]
    pub type Portrait = crate::engine::model::node_view::NodeDetails;

    /// Renamed to [`crate::engine::model::node_view::NodeSummary`].
    #[deprecated(since = "0.5.0", note = "use `engine::model::node_view::NodeSummary`")]
    pub type Sketch = crate::engine::model::node_view::NodeSummary;
}

pub(super) mod promise {
    /// Renamed to [`crate::engine::check::property::CheckContext`].
    #[deprecated(since = "0.5.0", note = "use `engine::check::property::CheckContext`")]
    pub type Hearing<'a> = crate::engine::check::property::CheckContext<'a>;

    /// Renamed to [`crate::engine::check::property::EnvironmentChange`].
    #[deprecated(
        since = "0.5.0",
        note = "use `engine::check::property::EnvironmentChange`"
    )]
    pub type Change<'a> = crate::engine::check::property::EnvironmentChange<'a>;

    /// Renamed to [`crate::engine::check::property::Evaluation`].
    #[deprecated(since = "0.5.0", note = "use `engine::check::property::Evaluation`")]
    pub type Settled = crate::engine::check::property::Evaluation;

    /// Renamed to [`crate::engine::check::property::EvaluationContext`].
    #[deprecated(
        since = "0.5.0",
        note = "use `engine::check::property::EvaluationContext`"
    )]
    pub type Settling<'a> = crate::engine::check::property::EvaluationContext<'a>;

    /// Renamed to [`crate::engine::check::property::Property`].
    #[deprecated(since = "0.5.0", note = "use `engine::check::property::Property`")]
    pub type Promise = crate::engine::check::property::Property;

    /// Renamed to [`crate::engine::check::property::PropertyStatus`].
    #[deprecated(
        since = "0.5.0",
        note = "use `engine::check::property::PropertyStatus`"
    )]
    pub type Standing = crate::engine::check::property::PropertyStatus;
}

pub(super) mod property {
    /// Renamed to [`crate::engine::check::property::PropertyStatus`].
    #[deprecated(
        since = "0.5.0",
        note = "use `engine::check::property::PropertyStatus`"
    )]
    pub type Promise = crate::engine::check::property::PropertyStatus;
}

pub(super) mod protocol {
    /// Renamed to [`crate::engine::model::protocol::NodeContext`].
    #[deprecated(since = "0.5.0", note = "use `engine::model::protocol::NodeContext`")]
    pub type Seat<S = crate::systems::pbft::Settings> =
        crate::engine::model::protocol::NodeContext<S>;

    /// Moved to [`crate::systems::pbft::Settings`].
    #[deprecated(since = "0.5.0", note = "use `systems::pbft::Settings`")]
    pub type Settings = crate::systems::pbft::Settings;
}

pub(super) mod recorded {
    /// Renamed to [`crate::export::recorded::ReplayComparison`].
    #[deprecated(since = "0.5.0", note = "use `export::recorded::ReplayComparison`")]
    pub type Verdict = crate::export::recorded::ReplayComparison;
}

pub(super) mod stamps {
    /// Renamed to [`crate::analysis::logical_time::LamportTimestamp`].
    #[deprecated(
        since = "0.5.0",
        note = "use `analysis::logical_time::LamportTimestamp`"
    )]
    pub type Stamp = crate::analysis::logical_time::LamportTimestamp;

    /// Renamed to [`crate::analysis::logical_time::LogicalTime`].
    #[deprecated(since = "0.5.0", note = "use `analysis::logical_time::LogicalTime`")]
    pub type Stamps = crate::analysis::logical_time::LogicalTime;
}

pub(super) mod trace {
    /// Renamed to [`crate::engine::trace::Transit`].
    #[deprecated(since = "0.5.0", note = "use `engine::trace::Transit`")]
    pub type Passage = crate::engine::trace::Transit;
}

pub(super) mod trying {
    /// Renamed to [`crate::analysis::adversary::AdversarySearch`].
    #[deprecated(since = "0.5.0", note = "use `analysis::adversary::AdversarySearch`")]
    pub type Trying = crate::analysis::adversary::AdversarySearch;

    /// Renamed to [`crate::analysis::adversary::SearchOutcome`].
    #[deprecated(since = "0.5.0", note = "use `analysis::adversary::SearchOutcome`")]
    pub type Prospect = crate::analysis::adversary::SearchOutcome;
}

pub(super) mod workload {
    /// Renamed to [`crate::engine::model::workload::ServiceTime`].
    #[deprecated(since = "0.5.0", note = "use `engine::model::workload::ServiceTime`")]
    pub type Effort = crate::engine::model::workload::ServiceTime;
}

pub(super) mod world {
    /// Renamed to [`crate::engine::world::NodeStatus`].
    #[deprecated(since = "0.5.0", note = "use `engine::world::NodeStatus`")]
    pub type Condition = crate::engine::world::NodeStatus;
}
