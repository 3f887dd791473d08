//! Cluster membership: the roles of a system and the number of nodes in each.

use crate::base::interning::interned;
use crate::base::setters::setters;
use crate::mark_text as text;
use crate::primitives::node::NodeId;
use std::ops::Range;

/// The most roles that a system may have.
pub(crate) const MAX_ROLES: usize = 6;

/// A role that nodes can have, such as replica or client.
#[derive(Clone, Copy, Debug)]
pub struct Role {
    /// Its identifier, such as `replica`; people see [`Role::noun`].
    pub name: &'static str,
    /// Its plural label in the UI, such as `Replicas`.
    pub title: &'static str,
    /// The field of the scenario that counts them; people see [`Role::nouns`].
    pub plural: &'static str,
    /// The prefix of short node names, such as `R` in `R2`, unless [`Role::prefix`] overrides it.
    pub letter: char,
    /// Its position in the layout.
    pub place: Place,
    /// The minimum and maximum number of nodes.
    pub bounds: (u16, u16),
    /// The default number of nodes.
    pub default_count: u16,
    /// Whether it issues the requests of the workload.
    pub issues_requests: bool,
    /// Whether it is a server, that is, not a pure client. Clients are numbered after all servers.
    pub serves: bool,
    /// Whether it can be made Byzantine.
    pub corruptible: bool,
    /// What its nodes are called, if its identifiers are not the standard terms.
    pub shown: Option<RoleName>,
}

/// What the nodes of one role are called.
#[derive(Clone, Copy, Debug)]
pub struct RoleName {
    /// The singular in a sentence: `load balancer`.
    pub one: &'static str,
    /// The plural.
    pub many: &'static str,
    /// The prefix of a node's number: `LB` for `LB0`.
    pub prefix: &'static str,
}

impl Role {
    setters! {
        default_count: u16,
        issues_requests: bool,
    }

    /// A server role that can be made Byzantine; override its names, place and counts.
    pub const SERVES: Self = Self {
        name: text!("node"),
        title: "Nodes",
        plural: text!("nodes"),
        letter: 'N',
        place: Place::Ring,
        bounds: (1, 1024),
        default_count: 4,
        issues_requests: false,
        serves: true,
        corruptible: true,
        shown: None,
    };

    /// Pure clients: they only issue requests.
    pub const CLIENT: Self = Self {
        name: text!("client"),
        title: "Clients",
        plural: text!("clients"),
        letter: 'C',
        place: Place::Beside,
        bounds: (0, 64),
        default_count: 1,
        issues_requests: true,
        serves: false,
        corruptible: false,
        shown: None,
    };

    /// A node that the user's program has called, such as `lin-kv`. No system lists this role.
    pub const SERVICE: Self = Self {
        name: text!("service node"),
        title: "Services",
        plural: text!("service nodes"),
        letter: 's',
        issues_requests: false,
        ..Self::CLIENT
    };

    /// Whether its nodes pass the filter.
    #[must_use]
    pub const fn allows(&self, among: NodeFilter) -> bool {
        match among {
            NodeFilter::Any => true,
            NodeFilter::Corruptible => self.corruptible,
            NodeFilter::Serving => self.corruptible && self.serves,
            NodeFilter::Requesting => self.issues_requests,
        }
    }

    /// What one node is called in a sentence: `load balancer`.
    #[must_use]
    pub fn noun(&self) -> &'static str {
        self.shown.map_or(self.name, |name| name.one)
    }

    /// What several are called in a sentence: `load balancers`.
    #[must_use]
    pub fn nouns(&self) -> &'static str {
        self.shown.map_or(self.plural, |name| name.many)
    }

    /// The prefix of a node's number in its short name: `LB`.
    #[must_use]
    pub fn prefix(&self) -> String {
        (self.shown).map_or_else(|| self.letter.into(), |name| name.prefix.into())
    }
}

/// Which nodes a parameter accepts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NodeFilter {
    /// Any node.
    Any,
    /// Nodes whose role can be made Byzantine.
    Corruptible,
    /// Nodes whose role can be made Byzantine and is not a pure client.
    Serving,
    /// Nodes whose role issues requests.
    Requesting,
}

/// The position of a role's nodes in the layout.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// On the ring.
    Ring,
    /// Beside the ring.
    Beside,
    /// In the middle of the ring.
    Centre,
    /// In a separate row, numbered from the top.
    Tier(u8),
}

/// The number of nodes in each role; node IDs are assigned in role order.
#[derive(Clone, Copy, Debug)]
pub struct Membership {
    roles: &'static [Role],
    counts: [u16; MAX_ROLES],
    servers: u16,
    total: u16,
    /// The scenario's node names, one per line; an empty line means that the node is unnamed.
    names: &'static str,
    /// The system's names for unnamed nodes, in the same format. They follow from the rest of the
    /// scenario, so they are neither compared nor written.
    default_names: &'static str,
    /// The names of the services, one per line. They are a result of the run, so
    /// they too are neither compared nor written.
    pub(crate) service_names: &'static str,
    /// The scenario's names for the requests m1, m2 and so on, one per line.
    request_names: &'static str,
    /// The time in which a server handles one message, in microseconds.
    pub(crate) processing: u32,
    /// The bandwidth of a server's uplink in kbit/s; 0 if it is unlimited.
    pub(crate) bandwidth: u32,
    /// Whether only crashed and Byzantine nodes count as faulty. No document holds it.
    pub(crate) has_former_fault_model: bool,
}

impl PartialEq for Membership {
    fn eq(&self, other: &Self) -> bool {
        self.counts == other.counts
            && self.names == other.names
            && self.request_names == other.request_names
            && (self.processing, self.bandwidth) == (other.processing, other.bandwidth)
    }
}

impl Membership {
    /// The empty membership: no roles and no nodes.
    pub const EMPTY: Self = Self {
        roles: &[],
        counts: [0; MAX_ROLES],
        servers: 0,
        total: 0,
        names: "",
        default_names: "",
        service_names: "",
        request_names: "",
        processing: 0,
        bandwidth: 0,
        has_former_fault_model: false,
    };

    /// The default number of nodes in each role.
    #[must_use]
    pub fn with_default_counts(roles: &'static [Role]) -> Self {
        let mut counts = [0; MAX_ROLES];
        for (count, role) in counts.iter_mut().zip(roles) {
            *count = role.default_count;
        }
        Self::of(roles, counts)
    }

    fn of(roles: &'static [Role], counts: [u16; MAX_ROLES]) -> Self {
        let total = counts.iter().sum();
        let clients = roles.iter().zip(counts).filter(|(role, _)| !role.serves);
        let clients: u16 = clients.map(|(_, count)| count).sum();
        Self {
            roles,
            counts,
            servers: total - clients,
            total,
            ..Self::EMPTY
        }
    }

    /// Sets the node count of the role at `index`; an index out of range changes nothing.
    ///
    /// Nodes that remain keep their names.
    #[must_use]
    pub fn with(self, index: usize, count: u16) -> Self {
        let mut counts = self.counts;
        if index < self.roles.len()
            && let Some(slot) = counts.get_mut(index)
        {
            *slot = count;
        }
        let resized = Self {
            request_names: self.request_names,
            processing: self.processing,
            bandwidth: self.bandwidth,
            has_former_fault_model: self.has_former_fault_model,
            ..Self::of(self.roles, counts)
        };
        if self.names.is_empty() {
            return resized;
        }
        let mut names = vec![""; resized.total.into()];
        for (node, name) in self.explicit_names() {
            if let Some(moved) = self.moved(node, &resized) {
                names[moved.index()] = name;
            }
        }
        resized.named(&names)
    }

    /// Replaces the names of the nodes, by node number; an empty name leaves a node unnamed.
    ///
    /// A name must not contain a line break.
    #[must_use]
    pub fn named(self, names: &[&str]) -> Self {
        Self {
            names: interned(names.join("\n").trim_end()),
            ..self
        }
    }

    /// Replaces the names of the requests m1, m2 and so on.
    pub(crate) fn with_request_names(self, names: &[&str]) -> Self {
        Self {
            request_names: interned(&names.join("\n")),
            ..self
        }
    }

    /// The entries of the scenario's field `request_names`, each with its request's number.
    pub fn request_names(&self) -> impl Iterator<Item = (u64, &'static str)> + use<> {
        (1..).zip(self.request_names.lines())
    }

    /// Replaces the names that the system gives to unnamed nodes, one per line.
    pub(crate) const fn with_default_names(self, default_names: &'static str) -> Self {
        Self {
            default_names,
            ..self
        }
    }

    /// The name that the system gives to a node, such as `N8` for the identifier 8.
    pub(crate) fn default_name(&self, node: NodeId) -> Option<&'static str> {
        line(self.default_names, node).or_else(|| self.address(node))
    }

    /// The name that the scenario, or else the system, gives to a node.
    #[must_use]
    pub fn given_name(&self, node: NodeId) -> Option<&'static str> {
        self.explicit_name(node).or_else(|| self.default_name(node))
    }

    /// A node's entry in the scenario's field `names`.
    pub fn explicit_name(&self, node: NodeId) -> Option<&'static str> {
        line(self.names, node)
    }

    /// Maelstrom's address of a node, such as `c0`, if the roles have its letters. Each role counts from 0.
    fn address(&self, node: NodeId) -> Option<&'static str> {
        let [Role { letter: 'n', .. }, Role { letter: 'c', .. }] = self.roles else {
            return None;
        };
        if let Some(service) = node.0.checked_sub(self.total) {
            return line(self.service_names, NodeId(service));
        }
        let number = node.0.checked_sub(self.servers).unwrap_or(node.0);
        Some(interned(&format!("{}{number}", self.role(node).letter)))
    }

    /// The named nodes with their names, in ascending order.
    pub fn given_names(&self) -> impl Iterator<Item = (NodeId, &'static str)> + use<> {
        let this = *self;
        let mut explicit = self.names.split('\n');
        let mut defaults = self.default_names.split('\n');
        (0..)
            .map(NodeId)
            .map_while(move |node| {
                let line = match (explicit.next(), defaults.next()) {
                    (None | Some(""), Some(default)) => Some(default),
                    (explicit, _) => explicit,
                };
                let name = match line {
                    Some("") => this.address(node),
                    Some(name) => Some(name),
                    None => Some(this.address(node)?),
                };
                Some(name.map(|name| (node, name)))
            })
            .flatten()
    }

    /// The first name that is this number after some letters, such as `N7` or `P7` for 7.
    pub fn name_with_number(&self, digits: &str) -> Option<&'static str> {
        let mut names = self.given_names().map(|(_, name)| name);
        names
            .find(|name| name.trim_start_matches(|sign: char| sign.is_ascii_alphabetic()) == digits)
    }

    /// The entries of the scenario's field `names`.
    pub(crate) fn explicit_names(&self) -> impl Iterator<Item = (NodeId, &'static str)> + use<> {
        let all = (0..).map(NodeId).zip(self.names.split('\n'));
        all.filter(|(_, name)| !name.is_empty())
    }

    /// The roles.
    #[must_use]
    pub const fn roles(&self) -> &'static [Role] {
        self.roles
    }

    /// The number of nodes in the role at `index`.
    #[must_use]
    pub fn count(&self, index: usize) -> u16 {
        self.counts.get(index).copied().unwrap_or(0)
    }

    /// Whether each role has as many nodes as in `other`. Unlike `==`, it ignores names and costs.
    #[must_use]
    pub fn has_sizes_of(&self, other: &Self) -> bool {
        self.counts == other.counts
    }

    /// The node IDs of the role at `index`.
    #[must_use]
    pub fn nodes_of(&self, index: usize) -> Range<u16> {
        let first: u16 = self.counts.iter().take(index).sum();
        first..first + self.count(index)
    }

    /// Each role with its node IDs.
    pub fn role_ranges(&self) -> impl Iterator<Item = (&'static Role, Range<u16>)> + '_ {
        let nodes = (0..self.roles.len()).map(|index| self.nodes_of(index));
        self.roles.iter().zip(nodes)
    }

    /// The node IDs of the largest server role; the last such role in a tie.
    #[must_use]
    pub fn peers(&self) -> Range<u16> {
        let serving = self.role_ranges().filter(|(role, _)| role.serves);
        let max = serving.map(|(_, nodes)| nodes).max_by_key(Range::len);
        max.unwrap_or_default()
    }

    /// How many nodes there are.
    #[must_use]
    pub const fn total(&self) -> u16 {
        self.total
    }

    /// The node IDs of the services that a run has met, in order of first use. They follow all
    /// other nodes, are not in [`Self::total`], and pass no filter, so no action can name them.
    #[must_use]
    pub fn services(&self) -> Range<u16> {
        let ends = self.service_names.bytes().filter(|byte| *byte == b'\n');
        self.total..self.total + ends.count() as u16
    }

    /// The number of servers: nodes that are not pure clients. They have the lowest IDs.
    #[must_use]
    pub const fn servers(&self) -> u16 {
        self.servers
    }

    /// The number of pure clients.
    #[must_use]
    pub const fn clients(&self) -> u16 {
        self.total - self.servers
    }

    /// The index of a node's role; the last role for an ID out of range.
    #[must_use]
    pub fn role_index(&self, node: NodeId) -> usize {
        let found = (0..self.roles.len()).find(|index| self.nodes_of(*index).contains(&node.0));
        found.unwrap_or(self.roles.len().saturating_sub(1))
    }

    /// The role of a node.
    #[must_use]
    pub fn role(&self, node: NodeId) -> &'static Role {
        if self.services().contains(&node.0) {
            &Role::SERVICE
        } else {
            &self.roles[self.role_index(node)]
        }
    }

    /// The ID of a node in the resized membership `to`, if it still exists there.
    #[must_use]
    pub fn moved(&self, node: NodeId, to: &Self) -> Option<NodeId> {
        let role = self.role_index(node);
        let place = node.0.checked_sub(self.nodes_of(role).start)?;
        let nodes = to.nodes_of(role);
        (place < to.count(role)).then(|| NodeId(nodes.start + place))
    }

    /// Whether a node is a pure client, or a service of the user's program.
    #[must_use]
    pub const fn is_client(&self, node: NodeId) -> bool {
        node.0 >= self.servers
    }

    /// A node's lane in a space-time diagram: clients come first, as papers draw them.
    #[must_use]
    pub const fn lane(&self, node: NodeId) -> u16 {
        match node.0.checked_sub(self.servers) {
            Some(_) if node.0 >= self.total => node.0,
            Some(client) => client,
            None => node.0 + self.clients(),
        }
    }

    /// All nodes in the row order of diagrams: clients, then servers, then services.
    pub fn lanes(&self) -> impl Iterator<Item = NodeId> + use<> {
        let clients = self.servers..self.total();
        (clients.chain(0..self.servers).chain(self.services())).map(NodeId)
    }

    /// Whether a node exists and passes the filter.
    #[must_use]
    pub fn allows(&self, node: NodeId, among: NodeFilter) -> bool {
        node.0 < self.total() && self.role(node).allows(among)
    }

    /// The nodes that pass the filter.
    pub fn matching(&self, among: NodeFilter) -> impl Iterator<Item = NodeId> + '_ {
        (0..self.total())
            .map(NodeId)
            .filter(move |node| self.allows(*node, among))
    }

    /// The singular and plural noun for the servers: `node` and `nodes` if they have several roles.
    #[must_use]
    pub fn serving(&self) -> (&'static str, &'static str) {
        let mut serving = self.roles.iter().filter(|role| role.serves);
        match (serving.next(), serving.next()) {
            (Some(role), None) => (role.noun(), role.nouns()),
            _ => (text!("node"), text!("nodes")),
        }
    }

    /// What a node is called where its role is clear: `2`, or its given name.
    pub fn bare_name(&self, node: NodeId) -> String {
        self.given_name(node)
            .map_or_else(|| node.to_string(), String::from)
    }

    /// A node's short name: `R2`, or its given name.
    #[must_use]
    pub fn short(&self, node: NodeId) -> String {
        let numbered = || format!("{}{node}", self.role(node).prefix());
        self.given_name(node).map_or_else(numbered, String::from)
    }
}

/// A node's line in a list of names, unless it is empty.
fn line(names: &'static str, node: NodeId) -> Option<&'static str> {
    let name = names.split('\n').nth(node.index());
    name.filter(|name| !name.is_empty())
}
