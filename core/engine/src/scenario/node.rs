//! Parses the ways in which a scenario can name nodes.
//!
//! A node can be given by number (`2`, `S2`, `server 2`), by the name that the scenario gives it,
//! by its role, or as a [`NodeReference`] such as `leader`. Names are always those of the English
//! page, whatever the current language.
//!
//! Much of this module builds error messages, which list the valid nodes and suggest what the
//! author may have meant.

use super::action::ParseContext;
use crate::base::json::{Field, closest, quoted};
use crate::base::problem::Problem;
use crate::fault::reference::indexed_follower;
use crate::fault::{NodeArgument, NodeReference};
use crate::model::protocol::NodeId;
use crate::primitives::membership::{Membership, NodeFilter, Role};
use crate::t;
use crate::text::template::capital;
use std::ops::Range;

/// Parses a document field that names nodes.
#[derive(Clone, Copy)]
pub(super) struct NodeParser<'a> {
    pub(super) context: &'a ParseContext,
    /// Which nodes the field accepts.
    pub(super) among: NodeFilter,
    /// Whether the field accepts references that are resolved during the run.
    pub(super) references: bool,
}

impl NodeParser<'_> {
    /// Reads one node.
    pub(super) fn node(self, field: &Field<'_>) -> Result<NodeId, Problem> {
        self.entry(field, false).map(|nodes| nodes[0])
    }

    /// Reads a non-empty list of distinct nodes, and adds them to `taken`. A node that is already
    /// in `taken` is an error.
    pub(super) fn nodes(
        self,
        field: Field<'_>,
        taken: &mut Vec<NodeId>,
    ) -> Result<Vec<NodeId>, Problem> {
        let empty_error = field.refuse(t!("is empty: it must name at least one node"));
        let start = taken.len();
        for entry in field.list(self.context.membership.total().into())? {
            for node in self.entry(&entry, true)? {
                if taken.contains(&node) {
                    let node = NodeArgument::decode(node).reference().map_or_else(
                        || node.to_string(),
                        |reference| quoted(reference.words()[0]),
                    );
                    return Err(entry.refuse(t!("names node {node} a second time", node)));
                }
                taken.push(node);
            }
        }
        match &taken[start..] {
            [] => Err(empty_error),
            nodes => Ok(nodes.to_vec()),
        }
    }

    /// Returns the nodes that one JSON value names. This is exactly one node, unless `in_list`
    /// allows several.
    pub(super) fn entry(self, field: &Field<'_>, in_list: bool) -> Result<Vec<NodeId>, Problem> {
        let membership = &self.context.membership;
        let text = field.value.as_str().map(str::trim);
        // Try a given name or a number first, then a role, and finally a reference.
        let single_node = match text {
            Some(text) => given(membership, text).or_else(|| numbered(membership, text)),
            None => (field.whole(0, u16::MAX.into()).ok()).map(|index| NodeId(index as u16)),
        };
        let nodes = match (single_node, text) {
            (Some(node), _) => vec![node],
            (None, None) => return Err(self.expected(field)),
            (None, Some(text)) => match role(field, membership, text, in_list)? {
                Some(nodes) => nodes.map(NodeId).collect(),
                None => return Ok(vec![self.reference(field, text, in_list)?]),
            },
        };
        if nodes
            .iter()
            .all(|node| membership.allows(*node, self.among))
        {
            Ok(nodes)
        } else {
            Err(self.out_of_range(field, nodes[0]))
        }
    }

    /// Returns the error for a node number that is not accepted. If an acceptable node has that
    /// number in its name, the error suggests it.
    fn out_of_range(self, field: &Field<'_>, node: NodeId) -> Problem {
        let membership = &self.context.membership;
        let expected = self.expected(field);
        let name = membership.name_with_number(&node.to_string());
        let fits = |name: &&str| {
            given(membership, name)
                .is_some_and(|named_node| membership.allows(named_node, self.among))
        };
        let Some(meant) = name.filter(fits).map(quoted) else {
            return expected;
        };
        let problem = &expected.message;
        field.refuse(t!("{problem}; did you mean {meant}?", problem, meant))
    }

    /// Parses a `NodeReference`, such as `"leader"`, into its placeholder node number.
    fn reference(self, field: &Field<'_>, text: &str, in_list: bool) -> Result<NodeId, Problem> {
        let ParseContext { membership, spec } = self.context;
        // Recognise a reference's own words, an indexed follower, or the system's word for its
        // leader.
        let mut references = NodeReference::ALL.iter().copied();
        let found =
            references.find(|reference| reference.words().iter().any(|word| alike(word, text)));
        let indexed = indexed_follower(text);
        let found = found.or(indexed.map(|_| NodeReference::Follower));
        let system_leader_word = spec.words.leads.filter(|word| alike(word, text));
        let Some(reference) = found.or(system_leader_word.map(|_| NodeReference::Leader)) else {
            return Err(self.unknown(field, text));
        };
        let name = quoted(text);
        // Accept the reference if it can resolve to a node that this field allows, and otherwise
        // say why not.
        let depends_on_leader = reference != NodeReference::Crashed;
        let possible = |node| !depends_on_leader || !membership.is_client(node);
        let why = if depends_on_leader && spec.words.leads.is_none() {
            let system = quoted(spec.name);
            t!("is {name}, but {system} has no leader", name, system)
        } else if !self.references {
            t!("is {name}, which is known only during the run", name)
        } else if reference == NodeReference::Followers && !in_list {
            t!("is {name}, but it takes only one node", name)
        } else if membership.matching(self.among).any(possible) {
            return Ok(indexed.unwrap_or(NodeArgument::Reference(reference).encode()));
        } else {
            return Err(self.expected(field));
        };
        let nodes = self.listed();
        Err(field.refuse(t!("{why}: {nodes}", why, nodes)))
    }

    /// Returns the roles that the field accepts, with their nodes.
    fn parts(self) -> Vec<(&'static Role, Range<u16>)> {
        let parts = self.context.membership.role_ranges();
        let accepted = parts.filter(|(role, nodes)| role.allows(self.among) && !nodes.is_empty());
        accepted.collect()
    }

    /// Describes the accepted roles and their nodes, as in `replicas are 0 to 3; 4 is the client`.
    fn listed(self) -> String {
        let part = |(role, nodes): &(&'static Role, Range<u16>)| match nodes.len() {
            1 => t!(
                "{node} is the {role}",
                node = nodes.start,
                role = role.noun()
            ),
            _ => {
                let roles = role.nouns();
                let first = nodes.start;
                let last = nodes.end - 1;
                t!("{roles} are {first} to {last}", roles, first, last)
            }
        };
        self.parts().iter().map(part).collect::<Vec<_>>().join("; ")
    }

    /// Returns an error that says which nodes the field accepts.
    fn expected(self, field: &Field<'_>) -> Problem {
        match (self.among, self.parts().as_slice()) {
            (NodeFilter::Requesting, []) => {
                field.refuse(t!("names a client, but there are no clients"))
            }
            (NodeFilter::Any, _) => field.must_be(&t!("a node: {nodes}", nodes = self.listed())),
            (_, [(role, nodes)]) => {
                let roles = role.nouns();
                let first = nodes.start;
                let last = nodes.end - 1;
                field.must_be(&t!(
                    "one of the {roles}, from {first} to {last}",
                    roles,
                    first,
                    last
                ))
            }
            _ => field.must_be(&t!("one of these: {nodes}", nodes = self.listed())),
        }
    }

    /// Returns the error for an unknown node name, with the closest match or some valid examples.
    fn unknown(self, field: &Field<'_>, text: &str) -> Problem {
        let ParseContext { membership, spec } = self.context;
        // Collect the names that the author may have meant, and a few examples for when none is
        // close.
        let mut valid_names = Vec::new();
        let mut examples = Vec::new();
        if self.references && self.among != NodeFilter::Requesting {
            let possible = |reference: &&NodeReference| {
                spec.words.leads.is_some() || **reference == NodeReference::Crashed
            };
            for reference in NodeReference::ALL.iter().filter(possible) {
                valid_names.extend(reference.words());
                if *reference != NodeReference::Followers {
                    examples.push(quoted(reference.words()[0]));
                }
            }
        }
        valid_names.extend(membership.given_names().map(|(_, name)| name));
        for (role, nodes) in self.parts() {
            examples.push(quoted(&membership.short(NodeId(nodes.start))));
            // A text that ends in a number means a single node, so do not suggest a role for it.
            if !text.ends_with(|sign: char| sign.is_ascii_digit()) {
                valid_names.extend([role.name, role.noun(), role.plural, role.nouns()]);
            }
        }
        let problem = self.expected(field).message.clone();
        // Compare in lower case, but suggest the name in its original spelling.
        let lowercase_names: Vec<String> = valid_names
            .iter()
            .map(|name| name.to_ascii_lowercase())
            .collect();
        let meant = closest(
            text,
            &lowercase_names
                .iter()
                .map(String::as_str)
                .collect::<Vec<_>>(),
        );
        let meant = meant.and_then(|meant| valid_names.iter().find(|name| alike(name, meant)));
        field.refuse(match meant.map(|name| quoted(name)) {
            Some(meant) => t!("{problem}; did you mean {meant}?", problem, meant),
            None if examples.is_empty() => problem,
            None => {
                let names = examples.join(", ");
                t!(
                    "{problem}; it also takes names such as {names}",
                    problem,
                    names
                )
            }
        })
    }
}

/// Returns whether two names are equal apart from letter case, spaces, hyphens and underscores.
fn alike(one: &str, other: &str) -> bool {
    fn letters(name: &str) -> impl Iterator<Item = u8> {
        let letters = name.bytes().filter(|byte| !b" -_".contains(byte));
        letters.map(|byte| byte.to_ascii_lowercase())
    }
    letters(one).eq(letters(other))
}

/// Returns the node to which the scenario gives the name `text`, preferring an exact match of case.
fn given(membership: &Membership, text: &str) -> Option<NodeId> {
    let wanted = capital(text);
    let exact = membership.given_names().find(|(_, name)| *name == text);
    let mut names = membership.given_names();
    let found =
        exact.or_else(|| names.find(|(_, name)| capital(name).eq_ignore_ascii_case(&wanted)));
    found.map(|(node, _)| node)
}

/// Returns the node that `text` names by number, as in `2`, `S2`, `server 2` or `node 2`.
fn numbered(membership: &Membership, text: &str) -> Option<NodeId> {
    let prefix = text.trim_end_matches(|sign: char| sign.is_ascii_digit());
    let node = NodeId(text[prefix.len()..].parse().ok()?);
    let role = membership.role(node);
    // Where `N8` is the node with the identifier 8, `N5` must not select node number 5.
    let is_identifier = |name: &str| name.starts_with('N') && alike("N", prefix);
    if membership.default_name(node).is_some_and(is_identifier) {
        return None;
    }
    let words = ["node", &role.prefix(), role.name, role.noun()];
    (prefix.is_empty() || words.iter().any(|known_word| alike(known_word, prefix))).then_some(node)
}

/// Returns the nodes of the role that `text` names, if it names one. Only a plural within a list
/// may stand for several nodes.
fn role(
    field: &Field<'_>,
    membership: &Membership,
    text: &str,
    in_list: bool,
) -> Result<Option<Range<u16>>, Problem> {
    for (role, nodes) in membership.role_ranges() {
        let is_plural = alike(role.plural, text) || alike(role.nouns(), text);
        if !(is_plural || alike(role.name, text) || alike(role.noun(), text)) {
            continue;
        }
        let name = quoted(text);
        let roles = role.nouns();
        let count = nodes.len();
        let short = |node| quoted(&membership.short(NodeId(node)));
        return match count {
            0 => Err(field.refuse(t!("is {name}, but there are no {roles}", name, roles))),
            2.. if !(is_plural && in_list) => Err(field.refuse(t!(
                "is {name}, but there are {count} {roles}: name one, from {first} to {last}",
                name,
                count,
                roles,
                first = short(nodes.start),
                last = short(nodes.end - 1)
            ))),
            _ => Ok(Some(nodes)),
        };
    }
    // Whatever a system calls them, all nodes but the clients are servers.
    let servers = 0..membership.servers();
    let fits = servers.len() == 1 || in_list && !servers.is_empty();
    Ok((fits && alike("servers", text)).then_some(servers))
}
