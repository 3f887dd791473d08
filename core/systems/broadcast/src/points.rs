//! The point of each preset, in the order of the presets.

use quorumscope_engine::declarations::point::{Picture, PresetPoint};

pub(crate) const ALL: &[PresetPoint] = &[
    PresetPoint::of("broadcast-sender-crash", "algorithm")
        .at(
            10,
            "Node 0 crashed after reaching only node 1. In best-effort broadcast nobody relays, \
             so node 2 never delivers what node 1 did.",
        )
        .proved_by(
            "fault(name = crash, time_ms < at_ms) and reached(name = delivered, node = 1, time_ms \
             <= at_ms) and not reached(name = delivered, node = 2) and messages(relay) == 0 and \
             violated(agreement)",
        )
        .violating(),
    PresetPoint::of("broadcast-eager", "algorithm")
        .at(
            15,
            "Node 0 crashed after reaching only node 1. But each node relays what it first \
             receives, so node 2 gets the message too.",
        )
        .proved_by(
            "fault(name = crash, time_ms < at_ms) and lost(kind = data, to = 2) and rule(name = \
             relay, node = 1, time_ms < at_ms) and delivered(kind = relay, from = 1, to = 2) and \
             reached(name = delivered, node = 2)",
        ),
    PresetPoint::of("full-queue", "omit.capacity"),
    PresetPoint::of("broadcast-fifo", "algorithm")
        .at(
            35,
            "Node 0's second message has overtaken its first. FIFO broadcast keeps each sender's \
             order, so node 2 holds 0.2 back until 0.1 arrives.",
        )
        .proved_by(
            "broadcasts == 2 and reached(name = held, node = 2, sequence = 2, time_ms < at_ms) \
             and first(delivered(to = 2, sequence = 1)).time_ms > at_ms and \
             report(\"nodes.2.state.delivered.0\") == \"0.1\" and \
             report(\"nodes.2.state.delivered.1\") == \"0.2\"",
        )
        .about(&[0, 2]),
    PresetPoint::of("broadcast-not-causal", "algorithm")
        .at(
            60,
            "Node 1 sent 1.1 after delivering 0.1, yet node 2 delivers 1.1 first. FIFO broadcast \
             orders only the messages of one sender.",
        )
        .proved_by(
            "report(\"nodes.1.state.delivered.0\") == \"0.1\" and \
             report(\"nodes.1.state.delivered.1\") == \"1.1\" and \
             report(\"nodes.2.state.delivered.0\") == \"1.1\" and \
             report(\"nodes.2.state.delivered.1\") == \"0.1\" and reached(name = delivered, node \
             = 2, time_ms < at_ms) and holds(fifo-order) and violated(causal-order)",
        )
        .violating(),
    PresetPoint::of("broadcast-question", "algorithm"),
    PresetPoint::of("broadcast-causal", "algorithm")
        .at(
            40,
            "The vectors of 1.1 and 0.2 show that both follow 0.1. So node 2 holds them back \
             until 0.1 arrives, which preserves causal order.",
        )
        .proved_by(
            "count(reached(name = held, node = 2, time_ms < at_ms)) == 2 and first(reached(name = \
             delivered, node = 2)).time_ms > at_ms and report(\"nodes.2.state.delivered.0\") == \
             \"0.1\" and report(\"nodes.2.state.delivered.1\") == \"1.1\" and \
             report(\"nodes.2.state.delivered.2\") == \"0.2\" and holds(causal-order)",
        ),
    PresetPoint::of("broadcast-not-total", "algorithm")
        .at(
            12,
            "Causal broadcast does not order concurrent messages. Nodes 1 and 2 each deliver \
             their own first, so their orders differ.",
        )
        .proved_by(
            "report(\"nodes.1.state.delivered.0\") == \"1.1\" and \
             report(\"nodes.1.state.delivered.1\") == \"2.1\" and \
             report(\"nodes.2.state.delivered.0\") == \"2.1\" and \
             report(\"nodes.2.state.delivered.1\") == \"1.1\" and holds(causal-order) and \
             violated(total-order) and end_ms <= at_ms",
        )
        .violating()
        .about(&[1, 2]),
    PresetPoint::of("broadcast-sequencer", "algorithm")
        .at(
            22,
            "The sequencer, node 0, numbers both concurrent messages. Every node delivers by \
             number, even a sender, so all have the same order.",
        )
        .proved_by(
            "count(rule(name = sequence, node = 0)) == 2 and \
             report(\"nodes.0.state.delivered.0\") == \"1.1\" and \
             report(\"nodes.0.state.delivered.1\") == \"2.1\" and \
             report(\"nodes.1.state.delivered.0\") == \"1.1\" and \
             report(\"nodes.1.state.delivered.1\") == \"2.1\" and \
             report(\"nodes.2.state.delivered.0\") == \"1.1\" and \
             report(\"nodes.2.state.delivered.1\") == \"2.1\" and end_ms <= at_ms",
        ),
    PresetPoint::of("broadcast-sequencer-crash", "algorithm")
        .at(
            20,
            "The sequencer crashed before it could number node 2's message, so nobody ever \
             delivers that. It is a single point of failure.",
        )
        .proved_by(
            "lost(kind = submit, from = 2, to = 0, reason = crashed, time_ms <= at_ms) and \
             count(rule(name = sequence)) == 1 and not reached(name = delivered, sequence = \
             2000001) and violated(validity)",
        )
        .violating()
        .on(Picture::Diagram),
    PresetPoint::of("broadcast-lamport", "algorithm")
        .at(
            16,
            "Nodes 1 and 2 hold both messages back until node 0 acknowledges: before that, one \
             with a lower timestamp could still come from it.",
        )
        .proved_by(
            "count(reached(name = held, node = 1, time_ms < at_ms)) == 2 and count(reached(name = \
             held, node = 2, time_ms < at_ms)) == 2 and first(reached(name = delivered, node = \
             1)).time_ms == first(delivered(from = 0, to = 1)).time_ms and first(reached(name = \
             delivered, node = 2)).time_ms == first(delivered(from = 0, to = 2)).time_ms and \
             first(delivered(from = 0)).time_ms > at_ms and holds(total-order)",
        ),
    PresetPoint::of("broadcast-no-fifo", "fifo")
        .at(
            35,
            "Node 1's acknowledgement overtook its message 1.1. So node 0 expected nothing \
             earlier and delivered 2.1 first, unlike the others.",
        )
        .proved_by(
            "delivered(kind = ack, from = 1, to = 0, time_ms < at_ms) and first(delivered(kind = \
             data, from = 1, to = 0)).time_ms > at_ms and reached(name = delivered, node = 0, \
             time_ms < at_ms) and report(\"nodes.0.state.delivered.0\") == \"2.1\" and \
             report(\"nodes.0.state.delivered.1\") == \"1.1\" and \
             report(\"nodes.1.state.delivered.0\") == \"1.1\" and \
             report(\"nodes.2.state.delivered.0\") == \"1.1\"",
        ),
];
