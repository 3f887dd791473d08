//! The point of each preset, in the order of the presets.

use quorumscope_engine::declarations::point::PresetPoint;

pub(crate) const ALL: &[PresetPoint] = &[
    PresetPoint::of("gossip-push", "spread"),
    PresetPoint::of("gossip-pull", "spread")
        .at(
            1995,
            "With pull, every node that lacks the update asks for it. Once most peers have it, \
             nearly every such call succeeds, so the end comes fast.",
        )
        .proved_by(
            "messages(push) == 0 and messages(pull) > 0 and count(reached(name = merged, time_ms \
             <= 1400)) > 0.7 * servers and count(reached(name = merged, time_ms <= at_ms)) == \
             servers - 1",
        ),
    PresetPoint::of("gossip-thousand", "n")
        .at(
            1795,
            "The update spreads exponentially, so 8 rounds reach a thousand nodes, although each \
             makes only one call per round.",
        )
        .proved_by(
            "servers == 1000 and rounds == 8 and count(reached(name = merged, time_ms <= at_ms)) \
             == servers - 1 and count(reached(name = merged, time_ms <= 1000)) > 9 * \
             count(reached(name = merged, time_ms <= 600)) and count(rule(name = random-call, \
             time_ms <= at_ms)) == 8 * servers",
        ),
    PresetPoint::of("gossip-residue", "k")
        .at(
            480,
            "A node stops spreading a rumour once it calls a peer that knew it. Only node 1 goes \
             on: if it stops too, nodes 5 and 6 are the residue.",
        )
        .proved_by(
            "count(rule(name = lose-interest, time_ms <= at_ms)) == count(rule(name = \
             already-known)) and rule(name = lose-interest) and servers == 7 and \
             count(delivered(to = 5)) == 0 and count(delivered(to = 6)) == 0 and \
             distinct(rule(name = lose-interest).node) == 4 and delivered(kind = rumour, to = 1) \
             and not rule(name = lose-interest, node = 1)",
        ),
    PresetPoint::of("gossip-counter", "broken")
        .at(
            280,
            "Each node counts in its own entry, and a merge takes the maximum of each. So both \
             concurrent increments count, and neither twice.",
        )
        .proved_by(
            "count(reached(name = updated, time_ms = 0)) == 2 and \
             report(\"nodes.2.state.increments.0\") == 1 and \
             report(\"nodes.2.state.increments.1\") == 1 and min(report(\"nodes.*.state.value\")) \
             == 2 and max(report(\"nodes.*.state.value\")) == 2 and last(reached(name = \
             merged)).time_ms <= at_ms",
        ),
    PresetPoint::of("gossip-register", "broken")
        .at(
            160,
            "Two concurrent writes have equal Lamport counters, so the higher node number wins. B \
             will overwrite A, which is silently lost.",
        )
        .proved_by(
            "count(reached(name = updated, time_ms = 0)) == 2 and report(\"nodes.0.state.value\") \
             == \"B\" and report(\"nodes.1.state.value\") == \"B\" and \
             report(\"nodes.2.state.value\") == \"B\" and report(\"nodes.0.state.timestamp.1\") \
             == 1 and first(reached(name = merged, node = 0)).time_ms > at_ms",
        ),
    PresetPoint::of("gossip-or-set", "broken")
        .at(
            540,
            "A remove deletes only the tags that its node has seen. Node 0 removed tag 0.1, but \
             the concurrent add 1.1 survives: A stays.",
        )
        .proved_by(
            "report(\"nodes.0.state.tombstones.0\") == \"0.1\" and \
             report(\"nodes.0.state.tags.0\") == \"1.1\" and report(\"nodes.0.state.value.0\") == \
             \"A\" and report(\"nodes.2.state.value.0\") == \"A\" and last(reached(name = \
             merged)).time_ms <= at_ms",
        ),
    PresetPoint::of("gossip-tombstones", "broken")
        .at(
            320,
            "Node 0 keeps the removed tag as a tombstone. So a merge with node 1, which still has \
             A, deletes A there instead of reviving it.",
        )
        .proved_by(
            "count(reached(name = updated, node = 0, time_ms < at_ms)) == 2 and reached(name = \
             merged, node = 1, time_ms < at_ms) and reached(name = merged, node = 1, time_ms > \
             at_ms) and report(\"nodes.0.state.tombstones.0\") == \"0.1\" and \
             report(\"nodes.1.state.tombstones.0\") == \"0.1\" and holds(right-value)",
        )
        .about(&[0, 1]),
    PresetPoint::of("gossip-overdraft", "none")
        .at(
            480,
            "Nodes 0 and 1 each saw 10 and withdrew 8. The replicas converge, but below zero: a \
             CRDT cannot enforce such a limit.",
        )
        .proved_by(
            "count(reached(name = updated, time_ms = 200)) == 2 and \
             min(report(\"nodes.*.state.value\")) == 10 - 2 * 8 and \
             max(report(\"nodes.*.state.value\")) == 10 - 2 * 8 and last(reached(name = \
             merged)).time_ms <= at_ms",
        ),
    PresetPoint::of("gossip-beside-raft", "partition.duration_ms")
        .at(
            590,
            "A CRDT stays available in a partition: both sides accept updates at once. The price \
             is that their values differ until it heals.",
        )
        .proved_by(
            "reached(name = updated, node = 0, time_ms = 400) and reached(name = updated, node = \
             2, time_ms = 450) and first(healed).time_ms > at_ms and first(reached(name = merged, \
             node = 2)).time_ms > first(healed).time_ms and residue == 0",
        ),
    PresetPoint::of("gossip-rumour", "k")
        .at(
            3162,
            "Each node stops once it calls a peer that already knows. So the rumour dies out \
             early, and 20 % of the nodes never hear it.",
        )
        .proved_by(
            "count(rule(name = lose-interest)) == 80 and count(rule(name = already-known, time_ms \
             <= at_ms)) == 80 and residue == 0.2",
        )
        .violating(),
    PresetPoint::of("gossip-naive-set", "data_type")
        .at(
            540,
            "Nodes 0 and 2 have seen the same updates, but disagree. In a plain set, add and \
             remove do not commute, so their order matters.",
        )
        .proved_by(
            "report(\"nodes.0.state.seen\") == 3 and report(\"nodes.2.state.seen\") == 3 and \
             violated(strong-convergence) and last(reached(name = merged)).time_ms <= at_ms",
        )
        .violating()
        .about(&[0, 2]),
];
