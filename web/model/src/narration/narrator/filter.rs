//! Filters the event log's lines by category, by node and by a text search.
//!
//! A [`Search`] splits both the query and each line into words and node names. Node names are
//! reduced to one short form, so that a query for `R2` finds "replica 2" and "Replicas 1, 2 and 3".
//! Numbers and node names must match exactly, while other terms may match part of a word.

use quorumscope_engine::model::protocol::{Claim, NodeId};
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::text::template::Arg;
use quorumscope_engine::trace::{Event, EventKind, Recipients};
use quorumscope_engine::{t, text};
use quorumscope_explain::narrator::{Line, Member};

/// The category of an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Category {
    /// Sends and deliveries.
    Messages,
    /// Protocol steps.
    Steps,
    /// Executions and accepted responses.
    Decisions,
    /// Timers.
    Timers,
    /// Script and user actions, random crashes and repairs.
    Faults,
    /// Messages that were lost, and work that was undone.
    Losses,
    /// Property violations.
    Violations,
}

impl Category {
    /// All categories with their display names.
    pub const ALL: [(&'static str, Self); 7] = [
        (text!("Messages"), Self::Messages),
        (text!("Steps"), Self::Steps),
        (text!("Decisions"), Self::Decisions),
        (text!("Timers"), Self::Timers),
        (text!("Faults"), Self::Faults),
        (text!("Losses"), Self::Losses),
        (text!("Violated properties"), Self::Violations),
    ];

    /// Returns the category of an event.
    #[must_use]
    pub const fn of(kind: &EventKind) -> Self {
        match kind {
            EventKind::Sent { .. } | EventKind::Delivered(_) => Self::Messages,
            EventKind::Dropped(..) | EventKind::Claimed(Claim::RolledBack { .. }) => Self::Losses,
            EventKind::TimerSet { .. }
            | EventKind::TimerCancelled { .. }
            | EventKind::TimerFired { .. }
            | EventKind::WorkBegun { .. }
            | EventKind::WorkDone { .. } => Self::Timers,
            EventKind::ActionStarted(_)
            | EventKind::ActionEnded(_)
            | EventKind::RandomCrash
            | EventKind::Repaired => Self::Faults,
            EventKind::Violated { .. } => Self::Violations,
            EventKind::Claimed(Claim::Applied { .. } | Claim::Answered { .. }) => Self::Decisions,
            EventKind::RuleApplied(..)
            | EventKind::Claimed(_)
            | EventKind::Requested { .. }
            | EventKind::Scripted => Self::Steps,
        }
    }
}

/// Template fields that hold counts, which a numeric search ignores.
const COUNTS: [&str; 6] = ["votes", "by", "quorum", "prepares", "weak", "again"];

/// Returns whether the event occurs at the node, or the node is the sender or sole recipient of the
/// event's message.
#[must_use]
pub fn involves(event: &Event, node: NodeId) -> bool {
    let is_endpoint = match event.kind {
        EventKind::Sent {
            to: Recipients::One(to),
            ..
        } => to == node,
        EventKind::Delivered(transit) | EventKind::Dropped(transit, _) => {
            transit.from == node || transit.to == node
        }
        _ => false,
    };
    event.node == node || is_endpoint
}

/// A search query. Word order is ignored, and `R2` is equivalent to `replica 2`.
#[derive(Clone, Debug, PartialEq)]
pub struct Search {
    membership: Membership,
    /// The search terms, with node names in short form.
    terms: Vec<String>,
}

impl Search {
    /// Parses a query.
    #[must_use]
    pub fn new(text: &str, membership: Membership) -> Self {
        let (mut terms, names) = tokenize(text, &membership);
        terms.extend(names);
        for word in &mut terms {
            if let Some(node) = by_letter(word, &membership) {
                *word = numbered(node, &membership);
            }
        }
        Self { membership, terms }
    }

    /// Whether the query is empty.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.terms.is_empty()
    }

    /// Returns whether a line contains every search term.
    #[must_use]
    pub fn matches(&self, line: &Line) -> bool {
        let why = line.why.as_deref().unwrap_or_default();
        let (mut words, mut names) = tokenize(&format!("{} {why}", line.text), &self.membership);
        // Remove the numbers that are mere counts, so that a numeric search does not find them.
        let count_fields = line.args.iter().filter(|(name, _)| COUNTS.contains(name));
        for (_, count) in count_fields.filter(|(_, count)| *count != Arg::Number(1)) {
            let count = count.text(&self.membership);
            let index = words.iter().rposition(|word| *word == count);
            index.map(|index| words.remove(index));
        }
        names.extend(
            line.nodes
                .iter()
                .map(|node| numbered(*node, &self.membership)),
        );
        // A node with a custom name can also be found by its number.
        let mentioned = self
            .membership
            .given_names()
            .filter(|(_, name)| line.text.contains(name));
        names.extend(mentioned.map(|(node, _)| numbered(node, &self.membership)));
        self.terms.iter().all(|term| {
            if self.needs_exact_match(term) {
                names.contains(term) || words.contains(term)
            } else {
                words.iter().any(|word| word.contains(term.as_str()))
            }
        })
    }

    /// If a line groups several nodes' events, makes a click on it seek to the searched node's
    /// event.
    #[must_use]
    pub fn retarget(&self, line: Line) -> Line {
        let is_searched = |member: &&Member| self.mentions(member.node);
        let Some(member) = line.members.iter().rfind(is_searched).copied() else {
            return line;
        };
        Line {
            at: member.at,
            last: (member.id, member.at),
            target: member.id,
            ..line
        }
    }

    /// Returns whether the search names a node, by its number or by its given name.
    fn mentions(&self, node: NodeId) -> bool {
        let name_words = self
            .membership
            .given_name(node)
            .map(|name| tokenize(name, &self.membership).0);
        let typed = |words: Vec<String>| {
            !words.is_empty() && words.iter().all(|word| self.terms.contains(word))
        };
        self.terms.contains(&numbered(node, &self.membership)) || name_words.is_some_and(typed)
    }

    /// Returns whether a word must match exactly, as numbers and node names must.
    fn needs_exact_match(&self, word: &str) -> bool {
        let prefix = word.trim_end_matches(|letter: char| letter.is_ascii_digit());
        let mut roles = self.membership.roles().iter();
        prefix.len() < word.len()
            && (prefix.is_empty() || roles.any(|role| role.prefix().eq_ignore_ascii_case(prefix)))
    }
}

/// Returns a node's short name in lower case, such as `r2`, ignoring any name that the scenario
/// gives the node.
fn numbered(node: NodeId, membership: &Membership) -> String {
    membership.named(&[]).short(node).to_lowercase()
}

/// Parses a node name made of a one-letter role code and a number, as in data files: `b0` for
/// `LB0`.
fn by_letter(word: &str, membership: &Membership) -> Option<NodeId> {
    let mut letters = word.chars();
    let letter = letters.next()?;
    let node = NodeId(letters.as_str().parse().ok()?);
    // The number in a name that the system gives, such as `N8`, is not a node number.
    let has_system_name = membership.named(&[]).given_name(node).is_some();
    (node.0 < membership.total()
        && !has_system_name
        && membership.role(node).letter.eq_ignore_ascii_case(&letter))
    .then_some(node)
}

/// Splits a text into words and short node names.
fn tokenize(text: &str, membership: &Membership) -> (Vec<String>, Vec<String>) {
    let mut words = Vec::new();
    let mut names = Vec::new();
    let mut current_prefix = None;
    let mut text = text.to_lowercase();
    let ends = |c: char| !(c.is_alphanumeric() || c == '#' || c == '-');
    // A role's name of several words, such as `load balancer`, becomes one word.
    let mut hyphenate = |name| {
        let name = t(name).to_lowercase();
        let joined = name.replace(' ', "-");
        if joined != name {
            text = text.replace(&name, &joined);
        }
        joined
    };
    let roles = membership.roles().iter();
    let roles = roles.map(|role| {
        (
            role.prefix(),
            [role.noun(), role.nouns()].map(&mut hyphenate),
        )
    });
    let roles: Vec<(String, [String; 2])> = roles.collect();
    let role = |word: &str| {
        let found = roles
            .iter()
            .find(|(_, names)| names.iter().any(|name| name == word));
        found.map(|(prefix, _)| prefix.as_str())
    };
    // The connectives within a list of node numbers.
    let list_templates = ["{some} and {last}", "{first} to {last}"].map(t);
    let continues_list = |word: &str| {
        list_templates
            .iter()
            .any(|list| list.split(' ').any(|part| part == word))
    };
    // After a role's name, each number is the name of a node, until the list of numbers ends.
    for word in text.split(ends).filter(|word| !word.is_empty()) {
        let is_number = word.bytes().all(|byte| byte.is_ascii_digit());
        current_prefix = match (role(word), current_prefix) {
            (Some(current_prefix), _) => Some(current_prefix),
            (None, current_prefix) if is_number || continues_list(word) => current_prefix,
            _ => None,
        };
        match current_prefix {
            Some(current_prefix) if is_number => {
                // `replica 2` is one name, and not a word and a number.
                words.pop_if(|last: &mut String| roles.iter().any(|(_, names)| names[0] == *last));
                names.push(format!("{current_prefix}{word}").to_lowercase());
            }
            _ => words.push(word.into()),
        }
    }
    (words, names)
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_engine::base::time::Time;
    use quorumscope_engine::scenario::Scenario;
    use quorumscope_explain::narrator::Tone;

    fn line(text: &str) -> Line {
        let member = |node: u16| Member {
            id: 10 + u64::from(node),
            at: Time(node.into()),
            node: NodeId(node),
        };
        Line {
            beat: None,
            id: 10,
            at: Time::ZERO,
            last: (12, Time(2)),
            target: 12,
            members: [0, 1, 2].map(member).to_vec(),
            nodes: Vec::new(),
            tone: Tone::Step,
            text: text.into(),
            why: None,
            args: Vec::new(),
        }
    }

    fn search(text: &str) -> Search {
        Search::new(text, Scenario::default().membership)
    }

    #[test]
    fn words_are_found_in_any_order_and_nodes_by_either_name() {
        let line = line("Replica 2 sends commit to replicas 0, 1 and 13: number 3 in view 0.");
        for found in [
            "",
            "R2 commit",
            "commit replica 2",
            "COMM r0",
            "replica 13",
            "number 3",
            "view sends",
        ] {
            assert!(search(found).matches(&line), "{found}");
        }
        for missed in ["R3", "replica 3", "prepare", "R1 reply", "number 13", "c2"] {
            assert!(!search(missed).matches(&line), "{missed}");
        }
    }

    #[test]
    fn every_node_is_found_by_its_name_its_short_name_and_its_letter() {
        for preset in quorumscope_systems::presets::known() {
            let membership = preset.scenario().membership;
            for (role, nodes) in membership
                .role_ranges()
                .filter(|(_, nodes)| !nodes.is_empty())
            {
                let node = NodeId(nodes.start);
                let narrated = line(&format!("A message for {} is lost.", membership.name(node)));
                // Where the system names its nodes, `N1` may be another node than number 1.
                let is_numbered = membership.named(&[]).given_name(node).is_none();
                let lettered = is_numbered.then(|| format!("{}{node}", role.letter));
                for name in [membership.name(node), membership.short(node)]
                    .into_iter()
                    .chain(lettered)
                {
                    assert!(
                        Search::new(&name, membership).matches(&narrated),
                        "{}: {name}",
                        preset.name
                    );
                }
            }
        }
    }

    #[test]
    fn numeric_search_ignores_vote_counts() {
        let line = |slot: u64| Line {
            args: vec![("slot", Arg::Number(slot)), ("votes", Arg::Number(3))],
            ..line(&format!(
                "Replica 2 is prepared for number {slot}: 3 replicas have accepted the same request."
            ))
        };
        assert!(search("R2 prepared 3").matches(&line(3)));
        assert!(!search("R2 prepared 3").matches(&line(1)));
        assert!(search("R2 prepared 1").matches(&line(1)));
    }

    #[test]
    fn grouped_line_targets_the_searched_node() {
        let narrated = line("Replicas 0, 1 and 2 are prepared for number 3.");
        let one = search("R1 prepared").retarget(narrated.clone());
        assert_eq!((one.id, one.target, one.at), (10, 11, Time(1)));
        assert_eq!(search("prepared").retarget(narrated.clone()), narrated);
    }
}
