//! Tags that tell generic code what a system's parameters, properties and metrics mean.
//!
//! Forms, sweeps and explanations never name a system, so they look for these tags instead.

/// What a declaration [means](super::wording::Declared::means) to generic code. A declaration can
/// have several meanings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Meaning {
    /// A setting that lists an entry for each node. If the list has at least this length, it
    /// determines the number of nodes in a link or file that omits that number.
    PerNode(u8),
    /// A setting that lists distinct identifiers, and gets a form field.
    Identifiers,
    /// A setting that lists either one weight for all nodes or one for each, and gets a form field.
    Weights,
    /// A setting that lists a set of nodes for each node, any two of which must intersect.
    Quorums,
    /// A setting that decides how soon a leader is replaced. A sweep of it shows availability.
    FailoverTimeout,
    /// A setting for the time after which a node stops waiting, in a system without an explainer.
    /// An outcome mentions this setting if it is shorter than a round trip.
    Timeout,
    /// The plural of the role whose bound compares its capacity with the load.
    Capacity,
    /// A setting that changes how many traitors are tolerated. The map of n and f offers this
    /// setting.
    MovesBound,
    /// The setting that tells the algorithm how many traitors to tolerate, if n does not decide that.
    Tolerance,
    /// The parameter of the workload that selects the problem which the user's program must solve.
    Problem,
    /// A parameter of an action that only names something, so that menus omit its choices.
    Cosmetic,
    /// The property that stays unchecked until the nodes have decided, if its name is not
    /// `termination`.
    Termination,
    /// A property that demands agreement on a set of messages, and not on a decision.
    AgreementOnMessages,
    /// The metric that a sweep shows first, in place of the mean latency.
    MainMetric,
    /// A preset that plays at the speed of the opening run.
    OpeningSpeed,
}
