//! The point of each preset, in the order of the presets.

use quorumscope_engine::declarations::point::PresetPoint;

pub(crate) const ALL: &[PresetPoint] = &[
    PresetPoint::of("own-set", "loss"),
    PresetPoint::of("own-lost-update", "isolate.duration_ms")
        .at(
            1500,
            "The partition has healed, but the program sends each element only once. What was \
             lost meanwhile never arrives, so the sets stay different.",
        )
        .proved_by(
            "healed(time_ms < at_ms) and lost(kind = merge, reason = partition) and \
             messages(merge) == 2 * messages(add) and violated(convergence)",
        )
        .violating()
        .about(&[0, 1, 2]),
    PresetPoint::of("own-anti-entropy", "isolate.duration_ms")
        .at(
            2015,
            "Every two seconds each server sends its whole set. This anti-entropy repairs what \
             the partition lost, so the sets converge.",
        )
        .proved_by(
            "lost(kind = merge, reason = partition) and count(sent(kind = merge, time_ms = 2000)) \
             == 6 and count(sent(kind = merge, time_ms = 4000)) == 6 and holds(convergence)",
        )
        .about(&[0, 1, 2])
        .sending("merge"),
    PresetPoint::of("own-lin-kv", "none")
        .at(
            856,
            "The servers keep no state, and lin-kv always answers from its latest. So n0 and n2 \
             both read the last write: that is linearizability.",
        )
        .proved_by(
            "sent(kind = read_ok, from = 6, to = 0, time_ms > 800, time_ms <= at_ms) and \
             sent(kind = read_ok, from = 6, to = 2, time_ms > 800, time_ms <= at_ms) and \
             report(\"clients.0.state.history.2.reply.value\") == 1 and \
             report(\"clients.2.state.history.2.reply.value\") == 1 and holds(linearizable)",
        )
        .sending("read_ok"),
    PresetPoint::of("own-seq-kv", "none")
        .at(
            846,
            "The service seq-kv gives n0 a value that n2 has already overwritten. Sequential \
             consistency allows this stale read, but linearizability does not.",
        )
        .proved_by(
            "sent(kind = write_ok, from = 6, to = 2, time_ms < 500) and sent(kind = read_ok, from \
             = 6, to = 0, time_ms > 800, time_ms <= at_ms) and \
             report(\"clients.0.state.history.2.reply.value\") == 4 and \
             report(\"clients.2.state.history.2.reply.value\") == 1 and violated(linearizable)",
        )
        .violating()
        .sending("read_ok"),
    PresetPoint::of("own-split-vote", "f")
        .at(
            259,
            "The Byzantine n0 sent its greater value only to n3. Each server decides the greatest \
             that it has seen, so n3 disagrees with n1 and n2.",
        )
        .proved_by(
            "byzantine == 1 and sent(kind = vote, from = 0, to = 3) and \
             report(\"servers.3.state.shown.greatest\") == 1001 and \
             report(\"servers.1.state.shown.greatest\") == 4 and \
             report(\"servers.2.state.shown.greatest\") == 4 and violated(agreement).time_ms <= \
             at_ms",
        )
        .violating()
        .about(&[0, 1, 2, 3]),
    PresetPoint::of("own-signed-vote", "latency")
        .at(
            130,
            "The Byzantine n0 sent its greater value only to n3. But n3 signs and relays it, so \
             all correct servers will decide the same value.",
        )
        .proved_by(
            "byzantine == 1 and count(sent(kind = vote, from = 3, time_ms > 97, time_ms < 98)) == \
             2 and report(\"servers.1.state.shown.greatest\") == 1001 and \
             report(\"servers.2.state.shown.greatest\") == 1001 and \
             report(\"servers.3.state.shown.greatest\") == 1001 and holds(agreement)",
        )
        .about(&[0, 1, 2, 3]),
];
