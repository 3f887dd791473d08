//! The nodes of a cluster: their roles, their IDs and their names.
//!
//! A system declares its [`Role`]s, such as replica and client, and a scenario says how many nodes
//! each role has. The [`Membership`] assigns consecutive IDs in the order of the roles, so the
//! servers come first and the clients follow.
//!
//! A `Membership` is `Copy`, and every node holds one. To allow this, each list of names is stored
//! as a single interned string with one name on each line.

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
    /// The role's identifier, such as `replica`. Text for people uses [`Role::noun`].
    pub name: &'static str,
    /// The role's plural label in the UI, such as `Replicas`.
    pub title: &'static str,
    /// The name of the scenario field that gives the number of nodes. Text for people uses
    /// [`Role::nouns`].
    pub plural: &'static str,
    /// The prefix of short node names, such as `R` in `R2`, unless [`Role::prefix`] overrides it.
    pub letter: char,
    /// Where the role's nodes stand in the layout.
    pub place: Place,
    /// The minimum and maximum number of nodes.
    pub bounds: (u16, u16),
    /// The default number of nodes.
    pub default_count: u16,
    /// Whether the role's nodes issue the requests of the workload.
    pub issues_requests: bool,
    /// Whether the role's nodes are servers, rather than pure clients. Clients are numbered after
    /// all servers.
    pub serves: bool,
    /// Whether the role's nodes can be made Byzantine.
    pub corruptible: bool,
    /// What the role's nodes are called, if its identifiers are not the standard terms.
    pub shown: Option<RoleName>,
}

/// What the nodes of one role are called.
#[derive(Clone, Copy, Debug)]
pub struct RoleName {
    /// The singular in a sentence, such as `load balancer`.
    pub one: &'static str,
    /// The plural.
    pub many: &'static str,
    /// The prefix of a node's number, such as `LB` in `LB0`.
    pub prefix: &'static str,
}

impl Role {
    setters! {
        default_count: u16,
        issues_requests: bool,
    }

    /// A server role that can be made Byzantine. Use it as a base, and override its names, place
    /// and counts.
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

    /// The role of pure clients, which only issue requests.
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

    /// The role of a service that the user's program has called, such as `lin-kv`. No system lists
    /// this role.
    pub const SERVICE: Self = Self {
        name: text!("service node"),
        title: "Services",
        plural: text!("service nodes"),
        letter: 's',
        issues_requests: false,
        ..Self::CLIENT
    };

    /// Returns whether the role's nodes pass the filter.
    #[must_use]
    pub const fn allows(&self, among: NodeFilter) -> bool {
        match among {
            NodeFilter::Any => true,
            NodeFilter::Corruptible => self.corruptible,
            NodeFilter::Serving => self.corruptible && self.serves,
            NodeFilter::Requesting => self.issues_requests,
        }
    }

    /// Returns what one node is called in a sentence, such as `load balancer`.
    #[must_use]
    pub fn noun(&self) -> &'static str {
        self.shown.map_or(self.name, |name| name.one)
    }

    /// Returns what several nodes are called in a sentence, such as `load balancers`.
    #[must_use]
    pub fn nouns(&self) -> &'static str {
        self.shown.map_or(self.plural, |name| name.many)
    }

    /// Returns the prefix of a node's number in its short name, such as `LB`.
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

/// The number of nodes in each role, together with the names of the nodes. Node IDs are assigned in
/// the order of the roles.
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
    /// The names of the services, one on each line. These names are a result of the run, so they
    /// are neither compared nor written.
    pub(crate) service_names: &'static str,
    /// The scenario's names for the requests m1, m2 and so on, one per line.
    request_names: &'static str,
    /// The time in which a server handles one message, in microseconds.
    pub(crate) processing: u32,
    /// The bandwidth of a server's uplink in kbit/s; 0 if it is unlimited.
    pub(crate) bandwidth: u32,
    /// Whether checkers count only crashed and Byzantine nodes as faulty, as they did before
    /// version 0.17.0. This flag is not part of any document.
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

    /// Creates a membership with the default number of nodes in each role.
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

    /// Returns a copy with `count` nodes in the role at `index`. An index out of range changes
    /// nothing.
    ///
    /// The nodes that remain keep their names, even if their IDs change.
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
        // Carry each explicit name over to the ID that its node now has.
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

    /// Returns the entries of the scenario's field `request_names`, each with its request's number.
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

    /// Returns the name that the system gives to a node, such as `N8` for the identifier 8.
    pub(crate) fn default_name(&self, node: NodeId) -> Option<&'static str> {
        line(self.default_names, node).or_else(|| self.address(node))
    }

    /// Returns the name that the scenario, or else the system, gives to a node.
    #[must_use]
    pub fn given_name(&self, node: NodeId) -> Option<&'static str> {
        self.explicit_name(node).or_else(|| self.default_name(node))
    }

    /// Returns a node's entry in the scenario's field `names`.
    pub fn explicit_name(&self, node: NodeId) -> Option<&'static str> {
        line(self.names, node)
    }

    /// Returns a node's address in the style of Maelstrom, such as `c0`, where each role counts
    /// from 0. Returns `None` unless the roles have Maelstrom's letters, `n` and `c`.
    fn address(&self, node: NodeId) -> Option<&'static str> {
        let [Role { letter: 'n', .. }, Role { letter: 'c', .. }] = self.roles else {
            return None;
        };
        if let Some(service) = node.0.checked_sub(self.total) {
            return line(self.service_names, NodeId(service));
        }
        // Clients are numbered from 0 again, after the servers.
        let number = node.0.checked_sub(self.servers).unwrap_or(node.0);
        Some(interned(&format!("{}{number}", self.role(node).letter)))
    }

    /// Returns the named nodes with their names, in ascending order of ID.
    pub fn given_names(&self) -> impl Iterator<Item = (NodeId, &'static str)> + use<> {
        let this = *self;
        let mut explicit = self.names.split('\n');
        let mut defaults = self.default_names.split('\n');
        (0..)
            .map(NodeId)
            .map_while(move |node| {
                // An explicit name comes first, then the system's name, and then the node's
                // address. The iteration ends with the first node that has no line and no address.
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

    /// Returns the first name that consists of some letters and this number, such as `N7` or `P7`
    /// for 7.
    pub fn name_with_number(&self, digits: &str) -> Option<&'static str> {
        let mut names = self.given_names().map(|(_, name)| name);
        names
            .find(|name| name.trim_start_matches(|sign: char| sign.is_ascii_alphabetic()) == digits)
    }

    /// Returns the entries of the scenario's field `names`.
    pub(crate) fn explicit_names(&self) -> impl Iterator<Item = (NodeId, &'static str)> + use<> {
        let lines = (0..).map(NodeId).zip(self.names.split('\n'));
        lines.filter(|(_, name)| !name.is_empty())
    }

    /// Returns the system's roles.
    #[must_use]
    pub const fn roles(&self) -> &'static [Role] {
        self.roles
    }

    /// Returns the number of nodes in the role at `index`.
    #[must_use]
    pub fn count(&self, index: usize) -> u16 {
        self.counts.get(index).copied().unwrap_or(0)
    }

    /// Returns whether each role has as many nodes as in `other`. Unlike `==`, this ignores names,
    /// processing time and bandwidth.
    #[must_use]
    pub fn has_sizes_of(&self, other: &Self) -> bool {
        self.counts == other.counts
    }

    /// Returns the node IDs of the role at `index`.
    #[must_use]
    pub fn nodes_of(&self, index: usize) -> Range<u16> {
        let first: u16 = self.counts.iter().take(index).sum();
        first..first + self.count(index)
    }

    /// Returns each role with its node IDs.
    pub fn role_ranges(&self) -> impl Iterator<Item = (&'static Role, Range<u16>)> + '_ {
        let nodes = (0..self.roles.len()).map(|index| self.nodes_of(index));
        self.roles.iter().zip(nodes)
    }

    /// Returns the node IDs of the largest server role, or of the last such role if several tie.
    #[must_use]
    pub fn peers(&self) -> Range<u16> {
        let serving = self.role_ranges().filter(|(role, _)| role.serves);
        let largest = serving.map(|(_, nodes)| nodes).max_by_key(Range::len);
        largest.unwrap_or_default()
    }

    /// Returns the number of nodes.
    #[must_use]
    pub const fn total(&self) -> u16 {
        self.total
    }

    /// Returns the node IDs of the services that a run has used so far, in order of first use.
    ///
    /// Services follow all other nodes and do not count towards [`Self::total`]. No filter accepts
    /// a service, so no action can name one.
    #[must_use]
    pub fn services(&self) -> Range<u16> {
        // Each service's name ends with a line break.
        let line_ends = self.service_names.bytes().filter(|byte| *byte == b'\n');
        self.total..self.total + line_ends.count() as u16
    }

    /// Returns the number of servers, which are the nodes that are not pure clients. Servers have
    /// the lowest IDs.
    #[must_use]
    pub const fn servers(&self) -> u16 {
        self.servers
    }

    /// Returns the number of pure clients.
    #[must_use]
    pub const fn clients(&self) -> u16 {
        self.total - self.servers
    }

    /// Returns the index of a node's role. An ID out of range gets the last role.
    #[must_use]
    pub fn role_index(&self, node: NodeId) -> usize {
        let found = (0..self.roles.len()).find(|index| self.nodes_of(*index).contains(&node.0));
        found.unwrap_or(self.roles.len().saturating_sub(1))
    }

    /// Returns the role of a node.
    #[must_use]
    pub fn role(&self, node: NodeId) -> &'static Role {
        if self.services().contains(&node.0) {
            &Role::SERVICE
        } else {
            &self.roles[self.role_index(node)]
        }
    }

    /// Returns the ID that a node has in the resized membership `to`, if the node still exists
    /// there.
    #[must_use]
    pub fn moved(&self, node: NodeId, to: &Self) -> Option<NodeId> {
        let role = self.role_index(node);
        let index_in_role = node.0.checked_sub(self.nodes_of(role).start)?;
        let nodes = to.nodes_of(role);
        (index_in_role < to.count(role)).then(|| NodeId(nodes.start + index_in_role))
    }

    /// Returns whether a node is a pure client, or a service of the user's program.
    #[must_use]
    pub const fn is_client(&self, node: NodeId) -> bool {
        node.0 >= self.servers
    }

    /// Returns a node's lane in a space-time diagram. Clients come first, as papers draw them.
    #[must_use]
    pub const fn lane(&self, node: NodeId) -> u16 {
        // A service keeps its ID as its lane, after all clients and servers.
        match node.0.checked_sub(self.servers) {
            Some(_) if node.0 >= self.total => node.0,
            Some(client) => client,
            None => node.0 + self.clients(),
        }
    }

    /// Returns all nodes in the row order of diagrams: clients, then servers, then services.
    pub fn lanes(&self) -> impl Iterator<Item = NodeId> + use<> {
        let clients = self.servers..self.total();
        (clients.chain(0..self.servers).chain(self.services())).map(NodeId)
    }

    /// Returns whether a node exists and passes the filter.
    #[must_use]
    pub fn allows(&self, node: NodeId, among: NodeFilter) -> bool {
        node.0 < self.total() && self.role(node).allows(among)
    }

    /// Returns the nodes that pass the filter.
    pub fn matching(&self, among: NodeFilter) -> impl Iterator<Item = NodeId> + '_ {
        (0..self.total())
            .map(NodeId)
            .filter(move |node| self.allows(*node, among))
    }

    /// Returns the singular and the plural noun for the servers. If the servers have several roles,
    /// the nouns are `node` and `nodes`.
    #[must_use]
    pub fn serving(&self) -> (&'static str, &'static str) {
        let mut serving = self.roles.iter().filter(|role| role.serves);
        match (serving.next(), serving.next()) {
            (Some(role), None) => (role.noun(), role.nouns()),
            _ => (text!("node"), text!("nodes")),
        }
    }

    /// Returns what a node is called where its role is clear: its given name, or else its number,
    /// such as `2`.
    pub fn bare_name(&self, node: NodeId) -> String {
        self.given_name(node)
            .map_or_else(|| node.to_string(), String::from)
    }

    /// Returns a node's short name: its given name, or else a name such as `R2`.
    #[must_use]
    pub fn short(&self, node: NodeId) -> String {
        let numbered = || format!("{}{node}", self.role(node).prefix());
        self.given_name(node).map_or_else(numbered, String::from)
    }
}

/// Returns a node's line in a list of names, unless that line is empty.
fn line(names: &'static str, node: NodeId) -> Option<&'static str> {
    let name = names.split('\n').nth(node.index());
    name.filter(|name| !name.is_empty())
}
