//! The point of each preset, in the order of the presets.

use quorumscope_engine::declarations::point::{Picture, PresetPoint};

pub(crate) const ALL: &[PresetPoint] = &[
    PresetPoint::of("mutex-contention", "algorithm"),
    PresetPoint::of("mutex-central", "algorithm")
        .at(
            45,
            "The server has granted the lock to node 1, and queues node 2 until the release. An \
             entry costs only a request, a grant and a release.",
        )
        .proved_by(
            "reached(name = entered, node = 1, time_ms < at_ms) and rule(name = queue, time_ms < \
             at_ms) and first(sent(kind = grant, to = 2)).time_ms == first(delivered(kind = \
             release, from = 1)).time_ms and first(sent(kind = release)).time_ms > at_ms and \
             messages_per_entry == 3",
        ),
    PresetPoint::of("mutex-token-ring", "n:6..12")
        .at(
            35,
            "Only the token's holder may enter. Node 2 has just missed it, so it must wait a \
             whole lap, although the critical section is empty.",
        )
        .proved_by(
            "sent(kind = token, from = 2, time_ms = 20) and reached(name = requested, node = 2, \
             time_ms = 25) and not reached(name = entered, time_ms <= at_ms) and \
             first(reached(name = entered, node = 2)).time_ms == nth(delivered(kind = token, to = \
             2), 2).time_ms",
        ),
    PresetPoint::of("mutex-lamport", "fifo")
        .at(
            25,
            "Both requests have timestamp 1, so the lower node number wins. Every queue has the \
             same order: node 0 enters, and node 1 waits.",
        )
        .proved_by(
            "scenario(\"settings.algorithm\") == \"lamport\" and count(reached(name = requested, \
             round = 1)) == 2 and count(delivered(kind = request, time_ms < at_ms)) == 4 and \
             reached(name = entered, node = 0, time_ms < at_ms) and first(reached(name = entered, \
             node = 1)).time_ms > at_ms and holds",
        ),
    PresetPoint::of("mutex-no-fifo", "fifo")
        .at(
            65,
            "Node 0's acknowledgement overtook its request, so node 1 saw no earlier request and \
             entered. Without FIFO channels, both are inside.",
        )
        .proved_by(
            "first(delivered(kind = ack, from = 0, to = 1)).time_ms < first(delivered(kind = \
             request, from = 0, to = 1)).time_ms and first(reached(name = entered, node = \
             1)).time_ms < first(delivered(kind = request, from = 0, to = 1)).time_ms and \
             count(reached(name = entered, time_ms <= at_ms)) == 2 and not reached(name = exited, \
             time_ms <= at_ms)",
        )
        .violating()
        .about(&[0, 1])
        .on(Picture::Diagram),
    PresetPoint::of("mutex-ricart-agrawala", "acquire.timestamp:1..20")
        .at(
            15,
            "The lower timestamp wins: node 2, with 12, replies at once. Node 0, with 8, defers \
             its reply until it has left the critical section.",
        )
        .proved_by(
            "reached(name = requested, node = 0, round = 8) and reached(name = requested, node = \
             2, round = 12) and sent(kind = reply, from = 2, to = 0, time_ms = 10) and rule(name \
             = defer, node = 0, time_ms <= at_ms) and first(sent(kind = reply, from = 0)).time_ms \
             == first(reached(name = exited, node = 0)).time_ms",
        )
        .about(&[0, 2])
        .sending("reply"),
    PresetPoint::of("mutex-maekawa", "broken")
        .at(
            30,
            "Nodes 0 and 3 each hold a vote that the other needs. Node 3 has the later request, \
             so it returns node 2's vote, which averts a deadlock.",
        )
        .proved_by(
            "delivered(kind = grant, from = 1, to = 0, time_ms < at_ms) and delivered(kind = \
             grant, from = 2, to = 3, time_ms < at_ms) and sent(kind = relinquish, from = 3, to = \
             2, time_ms < at_ms) and first(delivered(kind = relinquish)).time_ms > at_ms and \
             first(reached(name = entered)).node == 0 and waiting == 0",
        ),
    PresetPoint::of("mutex-deadlock", "broken")
        .at(
            10,
            "Each node has voted for itself and waits for the vote of the next. No vote is ever \
             taken back, so this cycle is a deadlock.",
        )
        .proved_by(
            "distinct(rule(name = vote-taken, time_ms <= at_ms).node) == servers and \
             messages(grant) == 0 and messages(inquire) == 0 and entries == 0 and waiting == \
             servers and violated(progress)",
        )
        .violating(),
    PresetPoint::of("mutex-paused-client", "lease_ms")
        .at(
            530,
            "Node 0 outlived its lease, so node 1 entered too. Fencing limits the harm: the \
             storage has seen token 2, and rejects the write with token 1.",
        )
        .proved_by(
            "rule(name = lease-expiry) and most_inside == 2 and reached(name = accepted, round = \
             2, time_ms < at_ms) and reached(name = rejected, round = 1, time_ms = at_ms) and \
             delivered(kind = write, from = 0, time_ms = at_ms)",
        )
        .on(Picture::Diagram),
];
