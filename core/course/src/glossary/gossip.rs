//! Terms of epidemic protocols and replicated data types.

use super::Term;
use quorumscope_engine::text;

pub(super) const TERMS: &[Term] = &[
    Term {
        id: "push-and-pull",
        name: text!("Push and pull"),
        synonyms: text!("push-pull"),
        definition: "In a push, a node sends its state to a peer; in a pull, it asks for the \
                     peer's. Pull reaches the last nodes sooner, and push-pull does both in one \
                     call.",
        source: "Demers et al., Epidemic Algorithms, PODC, 1987",
        preset: Some("gossip-counter"),
        chapter: Some("gossip"),
    },
    Term {
        id: "rumour-mongering",
        name: text!("Rumour mongering"),
        synonyms: text!("rumor spreading"),
        definition: "Gossip in which only nodes with news call, and lose interest when peers know \
                     it already. It stops by itself, but may miss some nodes.",
        source: "Demers et al., Epidemic Algorithms, PODC, 1987",
        preset: Some("gossip-residue"),
        chapter: Some("gossip"),
    },
    Term {
        id: "residue",
        name: text!("Residue"),
        synonyms: "",
        definition: "The fraction of nodes that still lack an update when its rumour has died \
                     out.",
        source: "Demers et al., Epidemic Algorithms, PODC, 1987",
        preset: Some("gossip-residue"),
        chapter: Some("gossip"),
    },
    Term {
        id: "strong-eventual-consistency",
        name: text!("Strong eventual consistency"),
        synonyms: text!("SEC"),
        definition: "Every update eventually reaches all replicas, and replicas that have seen \
                     the same updates have the same value.",
        source: "Shapiro et al., SSS, 2011",
        preset: Some("gossip-or-set"),
        chapter: Some("crdts"),
    },
    Term {
        id: "g-counter",
        name: text!("Grow-only counter"),
        synonyms: text!("G-Counter"),
        definition: "A CRDT with an entry for each node, whose value is their sum and whose merge \
                     takes each entry's maximum. A PN-Counter subtracts one such counter from \
                     another.",
        source: "Shapiro et al., Convergent and Commutative Replicated Data Types, 2011",
        preset: Some("gossip-counter"),
        chapter: Some("crdts"),
    },
    Term {
        id: "or-set",
        name: text!("Observed-remove set"),
        synonyms: text!("OR-Set, add-wins set"),
        definition: "A CRDT in which each add has a unique tag, and a remove affects only the \
                     tags that its replica has seen. An add wins over a concurrent remove.",
        source: "Shapiro et al., Convergent and Commutative Replicated Data Types, 2011",
        preset: Some("gossip-or-set"),
        chapter: Some("crdts"),
    },
    Term {
        id: "tombstone",
        name: text!("Tombstone"),
        synonyms: text!("death certificate"),
        definition: "A record that something was deleted. It keeps a merge with an older replica \
                     from bringing the item back.",
        source: "Shapiro et al., Convergent and Commutative Replicated Data Types, 2011",
        preset: Some("gossip-tombstones"),
        chapter: Some("crdts"),
    },
];
