//! What a system's parameters, properties and metrics mean to code that names no system.

/// What a declaration [means](super::wording::Declared::means). It can have several meanings.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Meaning {
    /// A setting that lists an entry for each node. From this length on, it sets the number of nodes
    /// in a link or file that leaves that out.
    PerNode(u8),
    /// A setting that lists distinct identifiers. It gets a form field.
    Identifiers,
    /// A setting that lists one weight for all nodes, or one for each. It gets a form field.
    Weights,
    /// A setting that lists a set of nodes for each node, any two of which must intersect.
    Quorums,
    /// A setting that decides how soon a leader is replaced. A sweep of it shows availability.
    FailoverTimeout,
    /// A setting after which a node stops waiting, in a system without an explainer. An outcome names
    /// it if it is shorter than a round trip.
    Timeout,
    /// The plural of the role whose bound compares its capacity with the load.
    Capacity,
    /// A setting that moves the bound on traitors. The map of n and f offers it.
    MovesBound,
    /// The setting that tells the algorithm how many traitors to tolerate, if n does not decide that.
    Tolerance,
    /// The parameter of the workload that selects the problem which the user's program must solve.
    Problem,
    /// A parameter of an action that only names something, so that menus omit its choices.
    Cosmetic,
    /// The property that stays unchecked until the nodes have decided, if not `termination`.
    Termination,
    /// A property that demands agreement on a set of messages, and not on a decision.
    AgreementOnMessages,
    /// The metric that a sweep shows first, if not the mean latency.
    MainMetric,
    /// A preset that plays at the speed of the opening run.
    OpeningSpeed,
}
