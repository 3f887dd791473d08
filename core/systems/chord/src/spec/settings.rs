//! The settings of Chord: their definitions, their parsed values and their limits.

use crate::circle::{Circle, Id, Peer};
use crate::flaw;
use crate::spec::actions::has_lookups;
use quorumscope_engine::base::rng::{Rng, Stream};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::declarations::meaning::Meaning;
use quorumscope_engine::declarations::needs::Condition::When;
use quorumscope_engine::model::parameter::{
    Args, DefaultValue, Parameter, ParameterType, ValidationError, Value,
};
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::shared::timeouts::fitting;
use quorumscope_engine::{declare, t, text};

pub(crate) const MAX_ID: i64 = Id::MAX as i64;
const IDENTIFIERS: ParameterType = ParameterType::Numbers {
    min: 0,
    max: MAX_ID,
};
const USUAL_TIMEOUT_MS: u64 = 150;

declare!(
    pub(crate) const PARAMETERS: &[Parameter];

    pub(crate) const BITS: Parameter =
        Parameter::new("bits", ParameterType::Number { min: 3, max: 16 })
            .title("Identifier bits")
            .description(
                "The number m of bits in an identifier, and of fingers. Default: 6, or more if the \
                 nodes need them.",
            )
            .default_value(DefaultValue::Nothing);

    pub(crate) const IDS: Parameter = Parameter::new("ids", IDENTIFIERS)
        .title("Identifiers")
        .description("A distinct identifier for each node, by node number. Default: random ones.")
        .default_value(DefaultValue::Nothing)
        .means(Meaning::PerNode(2))
        .means(Meaning::Identifiers);

    pub(crate) const OUTSIDE: Parameter = Parameter::new("outside", ParameterType::Nodes)
        .title("Not yet members")
        .description("The nodes that are outside the ring until they join. Default: none.")
        .default_value(DefaultValue::Nothing);

    pub(crate) const KEYS: Parameter = Parameter::new("keys", IDENTIFIERS)
        .title("Stored keys")
        .description(
            "The identifiers of the keys that their owners store at the start. Default: none.",
        )
        .default_value(DefaultValue::Nothing)
        .means(Meaning::Identifiers);

    pub(crate) const SUCCESSORS: Parameter =
        Parameter::new("successors", ParameterType::Number { min: 1, max: 20 })
            .title("Successors")
            .description(
                "The length r of a successor list. The guarantees need r + 1 initial members. \
                 Default: 2, or 1 for up to two members.",
            )
            .default_value(DefaultValue::Nothing);

    pub(crate) const ROUTING: Parameter = Parameter::new(
        "routing",
        ParameterType::Choice(&["iterative", "recursive"]),
    )
    .title("Routing")
    .description(
        "In an iterative lookup, the origin asks each node in turn. In a recursive one, each node \
         forwards the request.",
    )
    .default_value(DefaultValue::Name("iterative"))
    .labels(&[
        ("iterative", text!("Iterative")),
        ("recursive", text!("Recursive")),
    ])
    .needs(&[When(
        has_lookups,
        text!("No effect: no node looks up a key."),
    )]);

    pub(crate) const FINGERS: Parameter = Parameter::new("fingers", ParameterType::Flag)
        .title("Finger tables")
        .description("Lookups use fingers. Without them, they go from successor to successor.")
        .default_value(DefaultValue::Flag(true));

    pub(crate) const LOOKUPS: Parameter = Parameter::new(
        "lookups",
        ParameterType::Number {
            min: 0,
            max: 10_000,
        },
    )
    .title("Random lookups")
    .description(
        "How many random keys each initial member looks up, one at a random time in each second.",
    )
    .default_value(DefaultValue::Number(1));

    pub(crate) const STABILIZE_MS: Parameter = Parameter::new("stabilize_ms", ParameterType::Span)
        .title("Stabilization period")
        .description(
            "How often a member checks its successor and refreshes one finger; 0 means only by \
             script.",
        )
        .default_value(DefaultValue::Ms(1000));

    pub(crate) const TIMEOUT_MS: Parameter = Parameter::new("timeout_ms", ParameterType::Period)
        .title("Timeout")
        .description("A node that does not answer within this time is treated as dead.")
        .default_value(DefaultValue::Ms(USUAL_TIMEOUT_MS))
        .means(Meaning::Timeout);

    pub(crate) const BROKEN: Parameter = flaw::SETTING;
);

/// The settings of one run.
#[derive(Clone, Debug)]
pub struct Settings {
    pub(crate) bits: u8,
    /// The identifier of each node, indexed by node number.
    ids: Vec<Id>,
    outside: Vec<NodeId>,
    /// The initial members.
    pub(crate) initial: Circle,
    pub(crate) keys: Vec<Id>,
    pub(crate) successors: usize,
    pub(crate) is_recursive: bool,
    pub(crate) uses_fingers: bool,
    pub(crate) lookups: u32,
    /// The period of stabilization, or zero if nodes stabilize only by script.
    pub(crate) period: Span,
    pub(crate) timeout: Span,
    nodes: u16,
}

impl Settings {
    pub(crate) fn of(scenario: &Scenario) -> Self {
        let mut settings = Self::read(&scenario.settings, scenario.membership.total());
        settings.place_nodes(scenario.seed);
        settings
    }

    /// Parses the settings that do not depend on the seed. [`Self::place_nodes`] adds the rest.
    pub(crate) fn read(args: &Args, nodes: u16) -> Self {
        let list = |name| {
            args.numbers(name)
                .iter()
                .map(|number| *number as Id)
                .collect()
        };
        Self {
            bits: bits(args, nodes),
            ids: list(IDS.name),
            outside: args.nodes(OUTSIDE.name).to_vec(),
            initial: Circle::default(),
            keys: list(KEYS.name),
            successors: successors(args, nodes),
            is_recursive: args.name(ROUTING.name) == Some("recursive"),
            uses_fingers: args.flag(FINGERS.name),
            lookups: args.number(LOOKUPS.name).unwrap_or(0) as u32,
            period: args.span(STABILIZE_MS.name).unwrap_or_default(),
            timeout: args.span(TIMEOUT_MS.name).unwrap_or_default(),
            nodes,
        }
    }

    /// Forms the initial ring. If the scenario gives no identifiers, chooses random ones and
    /// assigns them in ascending order of node number.
    pub(crate) fn place_nodes(&mut self, seed: u64) {
        let rng = Rng::new(seed, Stream::Nodes);
        let mut attempt = 0;
        debug_assert!(
            u32::from(self.nodes) <= self.size(),
            "the circle has room for all nodes"
        );
        while self.ids.len() < usize::from(self.nodes).min(self.size() as usize) {
            let id = self.wrap(rng.draw(u32::MAX, 0, attempt));
            attempt += 1;
            // An identifier that is already taken is skipped, and the list stays sorted.
            if let Err(index) = self.ids.binary_search(&id) {
                self.ids.insert(index, id);
            }
        }
        for node in (0..self.nodes)
            .map(NodeId)
            .filter(|node| !self.outside.contains(node))
        {
            self.initial.insert(self.peer(node));
        }
    }

    pub(crate) fn peer(&self, node: NodeId) -> Peer {
        Peer {
            id: self.ids[node.index()],
            node,
        }
    }

    /// Returns the node through which `joiner` tries to join: the first contact, or the contact
    /// after the `silent` one. The initial members come first and then the other nodes, each group
    /// in order of node number.
    pub(crate) fn contact(&self, joiner: Peer, silent: Option<Peer>) -> Peer {
        let is_outside = |node: &NodeId| self.outside.contains(node);
        let others = (0..self.nodes)
            .map(NodeId)
            .filter(|node| *node != joiner.node);
        let members = others.clone().filter(|node| !is_outside(node));
        let mut contacts = members.chain(others.filter(is_outside));
        let first = contacts.clone().next();
        // `find` advances the iterator past the silent contact. After the last contact, the search
        // wraps round to the first.
        let next = silent.and_then(|silent| {
            contacts
                .find(|member| *member == silent.node)
                .and(contacts.next())
        });
        next.or(first).map_or(joiner, |node| self.peer(node))
    }

    /// Returns the number of identifiers, 2^m.
    pub(crate) const fn size(&self) -> u32 {
        1 << self.bits
    }

    /// Reduces a number modulo 2^m, to an identifier.
    pub(crate) const fn wrap(&self, number: u64) -> Id {
        (number & (self.size() as u64 - 1)) as Id
    }

    /// Returns `id` + 2^`index` on the circle. The owner of that identifier is the finger with this
    /// zero-based index.
    pub(crate) const fn finger_start(&self, id: Id, index: u8) -> Id {
        self.wrap(id as u64 + (1 << index))
    }
}

/// Returns the number m of identifier bits. The default is 6, or more if the nodes need them.
fn bits(args: &Args, nodes: u16) -> u8 {
    let needed = nodes.next_power_of_two().ilog2();
    args.number(BITS.name).unwrap_or(needed.max(6).into()) as u8
}

pub(crate) fn initial_members(args: &Args, nodes: u16) -> usize {
    usize::from(nodes).saturating_sub(args.nodes(OUTSIDE.name).len())
}

/// Returns the length r of a successor list. The default is 2, or 1 for up to two initial members.
pub(crate) fn successors(args: &Args, nodes: u16) -> usize {
    let default = initial_members(args, nodes).clamp(2, 3) - 1;
    args.number(SUCCESSORS.name)
        .map_or(default, |number| number as usize)
}

/// Returns the value of a setting whose default depends on the number of nodes.
pub(crate) fn derived_default(name: &str, args: &Args, membership: &Membership) -> Option<Value> {
    match name {
        name::BITS => Some(Value::Number(bits(args, membership.total()).into())),
        name::SUCCESSORS => Some(Value::Number(successors(args, membership.total()) as i64)),
        _ => None,
    }
}

pub(crate) fn default_timeout(name: &str, _: &Args, delay: Span) -> Option<Span> {
    (name == TIMEOUT_MS.name)
        .then(|| fitting(Span::from_ms(USUAL_TIMEOUT_MS), Span::ZERO, 2, delay))
}

pub(crate) fn node_names(args: &Args, nodes: u16, seed: u64) -> Vec<String> {
    let mut settings = Settings::read(args, nodes);
    settings.place_nodes(seed);
    settings.ids.iter().map(|id| format!("N{id}")).collect()
}

/// Rejects settings that do not fit together, such as too few identifiers for the nodes, or a ring
/// without members.
pub(crate) fn check(args: &Args, membership: &Membership) -> Result<(), ValidationError> {
    let node_count = membership.total();
    let bits = bits(args, node_count);
    let members = initial_members(args, node_count);
    let refuse = |name, message: &str| Err(ValidationError::new(name, message));
    if u32::from(node_count) > 1 << bits {
        return refuse(
            BITS.name,
            &t!(
                "gives too few identifiers for {count} nodes",
                count = node_count
            ),
        );
    } else if ![0, node_count.into()].contains(&args.numbers(IDS.name).len()) {
        return refuse(
            IDS.name,
            &t!(
                "must have one identifier for each node: {count}",
                count = node_count
            ),
        );
    } else if members == 0 {
        return refuse(OUTSIDE.name, t!("must leave at least one member"));
    }
    for name in [STABILIZE_MS.name, TIMEOUT_MS.name] {
        if args
            .span(name)
            .is_some_and(|span| span > Span::ZERO && span < Span::from_ms(1))
        {
            return refuse(name, t!("must be at least 1 ms"));
        }
    }
    check_identifiers(IDS.name, args.numbers(IDS.name), bits)?;
    check_identifiers(KEYS.name, args.numbers(KEYS.name), bits)
}

pub(crate) fn check_action(
    action: &Args,
    settings: &Args,
    membership: &Membership,
) -> Result<(), ValidationError> {
    check_identifiers(
        "key",
        action.number("key").as_slice(),
        bits(settings, membership.total()),
    )
}

/// Checks that the identifiers in the field `name` are distinct, and fit into `bits` bits.
fn check_identifiers(name: &'static str, ids: &[i64], bits: u8) -> Result<(), ValidationError> {
    let mut seen = vec![false; 1 << bits];
    for &id in ids {
        let message = match seen
            .get_mut(id as usize)
            .map(|was_seen| std::mem::replace(was_seen, true))
        {
            Some(false) => continue,
            Some(true) => t!("lists the identifier {id} twice", id),
            None => t!(
                "must be below {count}, because identifiers have {bits} bits",
                count = seen.len(),
                bits
            ),
        };
        return Err(ValidationError::new(name, message));
    }
    Ok(())
}
