//! The settings of elections: their definitions and their parsed values.

use crate::flaw;
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::model::parameter::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::{declare, t, text};

pub(crate) const MAX_NODES: u16 = 64;

/// The value that nodes compare in an election. A node's identifier need not equal its number.
pub(crate) type Identifier = u16;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Algorithm {
    ChangRoberts,
    RingList,
    Bully,
}

/// The settings of one run.
#[derive(Clone, Debug)]
pub struct Settings {
    pub(crate) algorithm: Algorithm,
    /// The identifiers, by node number.
    pub(crate) ids: Vec<Identifier>,
    pub(crate) starters: u16,
    /// How long a node waits for `ok`, `ack` or `pong`, called T.
    pub(crate) timeout: Span,
    /// How long a node waits for `coordinator` after an `ok`, called W.
    pub(crate) wait: Span,
    pub(crate) probe: Option<Span>,
}

declare!(
    pub(crate) const PARAMETERS: &[Parameter];

    pub(crate) const ALGORITHM: Parameter = Parameter::new(
        "algorithm",
        ParameterType::Choice(&["chang-roberts", "ring-list", "bully"]),
    )
    .title("Algorithm")
    .description(
        "Chang-Roberts passes the highest identifier around a ring. The ring with a list collects \
         all live identifiers. In the bully algorithm, a node challenges all higher ones.",
    )
    .default_value(DefaultValue::Name("bully"))
    .labels(&[
        ("chang-roberts", "Chang-Roberts"),
        ("ring-list", text!("Ring with a list")),
        ("bully", text!("Bully algorithm")),
    ]);

    pub(crate) const IDS: Parameter =
        Parameter::new("ids", ParameterType::Numbers { min: 0, max: 9999 })
            .title("Identifiers")
            .description(
                "A distinct identifier for each node, in ring order. The highest should win. \
                 Default: the node numbers.",
            )
            .default_value(DefaultValue::Nothing)
            .means(Meaning::PerNode(2))
            .means(Meaning::Identifiers);

    pub(crate) const STARTERS: Parameter = Parameter::new(
        "starters",
        ParameterType::Number {
            min: 0,
            max: MAX_NODES as i64,
        },
    )
    .title("Starters")
    .description(
        "How many nodes, from the first, start an election at 0 ms. A number above that of the \
         nodes means all.",
    )
    .default_value(DefaultValue::Number(1));

    pub(crate) const TIMEOUT_MS: Parameter = Parameter::new("timeout_ms", ParameterType::Period)
        .title("Reply timeout")
        .description(
            "T: how long a node waits for ok, ack or pong. It should be at least the longest round \
             trip.",
        )
        .default_value(DefaultValue::Ms(150))
        .means(Meaning::Timeout);

    pub(crate) const WAIT_MS: Parameter = Parameter::new("wait_ms", ParameterType::Period)
        .title("Coordinator timeout")
        .description(
            "W: in the bully algorithm, how long a node waits for the winner after an ok, before \
             it starts again.",
        )
        .default_value(DefaultValue::Ms(500))
        .needs(&[ALGORITHM.is(&["bully"])])
        .means(Meaning::Timeout);

    pub(crate) const PROBE_MS: Parameter = Parameter::new("probe_ms", ParameterType::Span)
        .title("Probe interval")
        .description("How often a node checks that its leader is alive; 0 means never.")
        .default_value(DefaultValue::Ms(1000));

    pub(crate) const BROKEN: Parameter = flaw::SETTING;
);

impl Settings {
    pub(crate) fn read(args: &Args, membership: &Membership) -> Self {
        let given_ids = args.numbers(IDS.name);
        let identifier = |node| {
            given_ids
                .get(usize::from(node))
                .map_or(node, |id| *id as Identifier)
        };
        Self {
            algorithm: match args.name(ALGORITHM.name) {
                Some("chang-roberts") => Algorithm::ChangRoberts,
                Some("ring-list") => Algorithm::RingList,
                _ => Algorithm::Bully,
            },
            ids: (0..membership.total()).map(identifier).collect(),
            starters: (args.number(STARTERS.name).unwrap_or(0) as u16).min(membership.total()),
            timeout: args.span(TIMEOUT_MS.name).unwrap_or_default(),
            wait: args.span(WAIT_MS.name).unwrap_or_default(),
            probe: args.span(PROBE_MS.name).filter(|span| *span > Span::ZERO),
        }
    }

    pub(crate) fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.ids.len() as u16).map(NodeId)
    }

    pub(crate) fn identifier(&self, node: NodeId) -> Identifier {
        self.ids[node.index()]
    }

    pub(crate) fn node_with(&self, identifier: Identifier) -> Option<NodeId> {
        self.nodes()
            .find(|node| self.identifier(*node) == identifier)
    }

    pub(crate) const fn successor(&self, node: NodeId) -> NodeId {
        NodeId((node.0 + 1) % self.ids.len() as u16)
    }

    /// Returns the nodes whose identifiers are higher than that of `node`.
    pub(crate) fn above(&self, node: NodeId) -> impl Iterator<Item = NodeId> {
        self.nodes()
            .filter(move |other| self.identifier(*other) > self.identifier(node))
    }

    /// Returns the nodes whose identifiers are lower than that of `node`.
    pub(crate) fn below(&self, node: NodeId) -> impl Iterator<Item = NodeId> {
        self.nodes()
            .filter(move |other| self.identifier(*other) < self.identifier(node))
    }
}

/// Rejects identifiers that are not one distinct value per node, and positive timeouts or intervals
/// below 1 ms.
pub(crate) fn check(args: &Args, membership: &Membership) -> Result<(), ValidationError> {
    let ids = args.numbers(IDS.name);
    let count = usize::from(membership.total());
    if !ids.is_empty() && ids.len() != count {
        let message = t!("must have one identifier for each node: {count}", count);
        return Err(ValidationError::new(IDS.name, message));
    }
    if let Some(index) = (0..ids.len()).find(|index| ids[..*index].contains(&ids[*index])) {
        let message = t!(
            "must be distinct, but {id} occurs twice",
            id = ids[index].unsigned_abs()
        );
        return Err(ValidationError::new(IDS.name, message));
    }
    for name in [TIMEOUT_MS.name, WAIT_MS.name, PROBE_MS.name] {
        if args
            .span(name)
            .is_some_and(|span| span > Span::ZERO && span < Span::from_ms(1))
        {
            return Err(ValidationError::new(name, t!("must be at least 1 ms")));
        }
    }
    Ok(())
}

/// Names the nodes after their identifiers, unless those are their numbers.
pub(crate) fn node_names(args: &Args, nodes: u16, _seed: u64) -> Vec<String> {
    let ids = args.numbers(IDS.name);
    if ids.iter().copied().eq(0..nodes.into()) {
        Vec::new()
    } else {
        ids.iter().map(|id| format!("N{id}")).collect()
    }
}
