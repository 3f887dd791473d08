//! The point of each preset, in the order of the presets.

use quorumscope_engine::declarations::point::{Picture, PresetPoint};

pub(crate) const ALL: &[PresetPoint] = &[
    PresetPoint::of("write-then-read", "r"),
    PresetPoint::of("majority-answers", "r")
        .at(
            1275,
            "Replica 2 is down, but the other two are still a majority. Any two majorities \
             overlap, so every read sees the last write.",
        )
        .proved_by(
            "scenario(\"script.0.node\") == 2 and fault(name = crash, time_ms < at_ms) and \
             all_answered and min(response.replies) == 2 and holds(fresh) and response(read = \
             true, time_ms > 1000, time_ms <= at_ms)",
        )
        .about(&[0, 1, 2, 4]),
    PresetPoint::of("read-after-restart", "r"),
    PresetPoint::of("one-copy-is-enough", "r")
        .at(
            263,
            "With R = W = 1, the quorums need not overlap. Client 6 asks a replica that no \
             completed write has reached, and its read is stale.",
        )
        .proved_by(
            "max(response.replies) == 1 and response(node = 6, read = true, time_ms <= at_ms, \
             result = \"0000000000000000\") and response(read = false, time_ms < 150) and \
             violated(fresh)",
        )
        .violating()
        .about(&[0, 1, 6]),
    PresetPoint::of("every-copy-must-have-it", "w")
        .at(
            2081,
            "With W = 3, a write needs every replica. Once one has crashed, all writes time out, \
             while reads with R = 1 still succeed.",
        )
        .proved_by(
            "down == 1 and failure(read = false) and not failure(read = true) and not \
             response(read = false, time_ms > 1100) and response(read = true, time_ms > 2000) and \
             scenario(\"settings.w\") == 3 and scenario(\"settings.r\") == 1",
        ),
    PresetPoint::of("it-will-be-there-soon", "anti_entropy_ms")
        .at(
            5012,
            "Each write reaches one replica, so the replicas differ. Anti-entropy exchanges their \
             versions, and they converge once the writes stop.",
        )
        .proved_by(
            "scenario(\"settings.w\") == 1 and scenario(\"settings.ask\") == \"exact\" and \
             rule(name = compare, time_ms = 5000) and last(response).time_ms < at_ms and \
             rule(name = store, time_ms > at_ms) and holds(converges)",
        )
        .on(Picture::Chart("copies")),
    PresetPoint::of("back-from-the-past", "r")
        .at(
            1384,
            "Overlapping quorums help only if replicas keep their data. Replicas 0 and 1 lost \
             their disks, so their read quorum misses the write.",
        )
        .proved_by(
            "count(fault(name = restart, time_ms < at_ms)) == 2 and scenario(\"script.2.keeps\") \
             == \"nothing\" and response(read = false, time_ms < 800) and response(read = true, \
             time_ms > 1200, time_ms <= at_ms, result = \"0000000000000000\") and violated(fresh)",
        )
        .violating()
        .about(&[0, 1, 2, 3]),
    PresetPoint::of("now-you-see-it", "write_back")
        .at(
            560,
            "An unfinished write has reached only replica 0. Client 4 read the new value there, \
             but client 5 later reads the old one: not linearizable.",
        )
        .proved_by(
            "count(rule(name = store, time_ms > 400, time_ms <= at_ms)) == 1 and rule(name = \
             store, node = 0, time_ms > 400) and response(node = 4, time_ms < 540, result = \
             \"0000000300000002\") and response(node = 5, time_ms = at_ms, result = \
             \"0000000300000001\") and violated(atomic)",
        )
        .violating()
        .about(&[0, 1, 2, 4, 5]),
    PresetPoint::of("written-back", "write_back")
        .at(
            486,
            "Client 4 has seen the new value at replica 0, and writes it back to a quorum before \
             it returns. So no later read can return the old one.",
        )
        .proved_by(
            "rule(name = write-back, node = 4, time_ms < at_ms) and rule(name = store, node = 0, \
             time_ms > 400, time_ms < at_ms) and first(response(node = 4)).time_ms > at_ms and \
             not response(read = true, result = \"0000000300000001\") and holds(atomic)",
        )
        .about(&[0, 1, 2, 4])
        .sending("write"),
    PresetPoint::of("buried-write", "stamp")
        .at(
            1300,
            "Client 4 wrote last, but its own counter gave the write a lower version. The \
             replicas acknowledged it, and discarded it as older.",
        )
        .proved_by(
            "scenario(\"settings.stamp\") == \"own\" and last(rule(name = write)).node == 4 and \
             count(rule(name = older, time_ms > 1100, time_ms < at_ms)) == 3 and response(node = \
             4, read = false) and violated(kept)",
        )
        .violating(),
    PresetPoint::of("skewed-timestamps", "stamp")
        .at(
            400,
            "Client 3's clock is ahead, so the later write of client 4 has the lower timestamp. \
             Under last write wins, the replicas discard it.",
        )
        .proved_by(
            "scenario(\"settings.stamp\") == \"clock\" and scenario(\"script.0.node\") == 3 and \
             scenario(\"script.0.offset_ms\") > 0 and last(rule(name = write)).node == 4 and \
             count(rule(name = older, time_ms > 300, time_ms < at_ms)) == 3 and violated(kept)",
        )
        .violating(),
    PresetPoint::of("siblings", "stamp")
        .at(
            400,
            "Neither client had read the other's write, so neither vector clock covers the other. \
             The replicas keep both values as siblings.",
        )
        .proved_by(
            "count(response(read = false, time_ms < at_ms)) == 2 and not request(read = true, \
             time_ms < at_ms) and count(rule(name = sibling, time_ms < at_ms)) == 3 and \
             holds(kept)",
        ),
    PresetPoint::of("siblings-reconciled", "stamp")
        .at(
            806,
            "Client 3 has read both siblings, so the vector clock of its next write covers both. \
             That write will replace them.",
        )
        .proved_by(
            "rule(name = siblings, node = 3, time_ms < at_ms) and last(rule(name = write)).node \
             == 3 and count(rule(name = store, time_ms > at_ms)) == 3 and not rule(name = \
             sibling, time_ms > at_ms) and report(\"replicas.0.state.keys.0.siblings\") == false",
        )
        .sending("write"),
    PresetPoint::of("neither-written-nor-not", "stamp")
        .at(
            1420,
            "Replica 0 alone is no quorum, so every operation times out. Writes fail while they \
             look up the version, before anything is stored.",
        )
        .proved_by(
            "crashes_of(1, 2) == 2 and crashes_of(0, 0) == 0 and failure(read = false, time_ms < \
             at_ms) and not response(time_ms > 500, time_ms < 1600) and not rule(name = write, \
             time_ms > 450, time_ms < 1600) and not rule(name = store, time_ms > 450, time_ms < \
             1600)",
        ),
    PresetPoint::of("two-sides-write", "w"),
    PresetPoint::of("cut-three-of-five", "r")
        .at(
            1490,
            "CAP: only the side with three replicas has a quorum. Client 6 on the other side \
             times out: unavailable, but never stale.",
        )
        .proved_by(
            "failure(node = 6, time_ms < at_ms) and not failure(node = 5) and response(node = 5, \
             time_ms > 700, time_ms < at_ms) and not response(node = 6, time_ms > 700, time_ms < \
             3000) and min(response.replies) == 3 and holds(fresh)",
        ),
    PresetPoint::of("cut-one-of-five", "w")
        .at(
            5504,
            "CAP: with R = W = 1, both sides of the partition stay available. But each misses the \
             other's writes, so client 6 reads a stale value.",
        )
        .proved_by(
            "max(response.replies) == 1 and all_answered and lost(kind = write, reason = \
             partition, from = 5) and lost(kind = write, reason = partition, from = 6) and \
             near(first(violated(fresh)).time_ms, at_ms, 1) and first(violated(fresh)).node == 6",
        )
        .violating(),
    PresetPoint::of("cut-three-of-four", "r")
        .at(
            1581,
            "A majority of four replicas is three, and each side has only two. All replicas are \
             up, yet both clients time out.",
        )
        .proved_by(
            "servers == 4 and min(response.replies) == 3 and crashes_of(0, 3) == 0 and \
             failure(node = 4, time_ms < at_ms) and failure(node = 5, time_ms < at_ms) and not \
             response(time_ms > 700, time_ms < 2500)",
        ),
    PresetPoint::of("stand-ins", "hint_ms")
        .at(
            1048,
            "Sloppy quorum: replicas 1 and 2 are down, so fallback replicas 3 and 4 accept their \
             writes, and hand them over after the restart.",
        )
        .proved_by(
            "crashes_of(1, 2) == 2 and delivered(kind = hint, to = 3) and delivered(kind = hint, \
             to = 4) and rule(name = hand-over, node = 3, time_ms > 3000) and rule(name = \
             hand-over, node = 4, time_ms > 3000) and all_answered",
        )
        .sending("hint"),
    PresetPoint::of("near-and-far", "r")
        .at(
            630,
            "The replica in Frankfurt has replied at once, but a quorum of two also needs \
             Virginia. So every read costs a 90 ms round trip overseas.",
        )
        .proved_by(
            "scenario(\"latency.model\") == \"regions\" and min(response.replies) == 2 and \
             near(min(response(read = true).latency_ms), 90, 1) and near(max(response(read = \
             true).latency_ms), 90, 1) and delivered(kind = value, from = 0, time_ms > 550, \
             time_ms < at_ms) and delivered(kind = value, from = 1, time_ms > at_ms, time_ms < \
             660)",
        ),
    PresetPoint::of("dies-with-the-primary", "ack")
        .at(
            1640,
            "Replica 0 acknowledged writes before it replicated them, and then crashed. The new \
             primary, replica 1, lacks them: they are lost.",
        )
        .proved_by(
            "scenario(\"settings.ack\") == \"one\" and crashes_of(0, 0) == 1 and rule(name = \
             take-over, node = 1, time_ms < at_ms) and response(time_ms > 1000, time_ms < 1150) \
             and not rule(name = store, node = 1, time_ms > 950, time_ms < 1600) and \
             violated(kept)",
        )
        .violating()
        .on(Picture::Chart("copies")),
    PresetPoint::of("outlives-the-primary", "ack")
        .at(
            1690,
            "A majority stores each acknowledged write. Replica 1 collects the state of a \
             majority before it takes over, so none is lost.",
        )
        .proved_by(
            "scenario(\"settings.ack\") == \"majority\" and rule(name = take-over, node = 1, \
             time_ms < at_ms) and delivered(kind = state, to = 1, time_ms > at_ms) and \
             holds(kept)",
        )
        .about(&[0, 1, 2])
        .sending("state"),
    PresetPoint::of("two-primaries", "ack")
        .at(
            1665,
            "Replica 1 took over, but the old primary is only cut off and still accepts writes. \
             Split brain: client 4 reads a stale value.",
        )
        .proved_by(
            "rule(name = take-over, node = 1, time_ms < at_ms) and down == 0 and response(node = \
             3, read = false, time_ms > 1150, time_ms < at_ms) and \
             near(first(violated(fresh)).time_ms, at_ms, 1) and first(violated(fresh)).node == 4",
        )
        .violating(),
];
