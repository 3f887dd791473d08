//! The point of each preset, in the order of the presets.

use quorumscope_engine::declarations::point::{Picture, PresetPoint};

pub(crate) const ALL: &[PresetPoint] = &[
    PresetPoint::of("hotstuff-phases", "n").on(Picture::Diagram),
    PresetPoint::of("hotstuff-normal", "n")
        .at(
            251,
            "Votes go to the leader alone, which sends them on as one quorum certificate. So each \
             phase is a star, and not all-to-all.",
        )
        .proved_by(
            "count(sent(kind = prepare-vote, time_ms <= at_ms)) == 3 and count(sent(kind = \
             prepare-vote, to = 0, time_ms <= at_ms)) == 3 and sent(kind = pre-commit, from = 0, \
             copies = 3, time_ms <= at_ms) and not delivered(from > 0, from < 4, to > 0, to < 4, \
             time_ms <= at_ms)",
        )
        .on(Picture::Diagram),
    PresetPoint::of("hotstuff-basic", "phases")
        .at(
            90,
            "The leader collects three rounds of votes: the first certificate prepares the block, \
             the second locks it, and the third commits it.",
        )
        .proved_by(
            "count(reached(name = certified, node = 0, time_ms <= at_ms)) == 3 and \
             first(reached(name = locked)).time_ms == nth(reached(name = certified), 2).time_ms \
             and first(executed).time_ms == nth(reached(name = certified), 3).time_ms and \
             sent(kind = commit-vote) and response(time_ms <= at_ms)",
        )
        .on(Picture::Diagram),
    PresetPoint::of("hotstuff-chained", "variant")
        .at(
            450,
            "Each block carries the quorum certificate of its parent. Three empty blocks follow \
             m1 only to carry these, and the third commits it.",
        )
        .proved_by(
            "count(sent(kind = proposal, time_ms <= at_ms)) == 4 and count(request(time_ms <= \
             at_ms)) == 1 and count(rule(name = chain, sequence = 1, time_ms <= at_ms)) == 4 and \
             first(executed).time_ms == first(sent(kind = proposal, round = 4)).time_ms",
        )
        .about(&[0, 1, 2, 3]),
    PresetPoint::of("hotstuff-pipeline", "clients:1..8")
        .at(
            75,
            "One quorum certificate does the work of three phases: it certifies m3, locks m2 and \
             commits m1. So every view completes a request.",
        )
        .proved_by(
            "reached(name = certified, sequence = 3, time_ms = 70) and reached(name = locked, \
             sequence = 2, time_ms = 70) and executed(sequence = 1, time_ms = 70) and at_ms >= 70 \
             and count(response) == 4 and last(response).time_ms - first(response).time_ms == 3 * \
             20",
        )
        .about(&[0, 1, 2, 3])
        .sending("proposal"),
    PresetPoint::of("hotstuff-uplink", "aggregate_signatures")
        .at(
            1500,
            "The leader alone sends every block to 127 replicas. So its uplink is nearly always \
             busy, and limits the throughput.",
        )
        .proved_by(
            "count(sent(kind = proposal, from = 0, copies = 127)) == count(sent(kind = proposal)) \
             and near(uplink_utilization, 0.98, 0.005)",
        ),
    PresetPoint::of("hotstuff-dead-leader", "view_timeout_ms")
        .at(
            1025,
            "The leader has crashed, and a quorum has timed out. To take over, replica 1 needs \
             only their highest certificates, one message from each.",
        )
        .proved_by(
            "fault(name = crash) and count(rule(name = time-out, time_ms <= at_ms)) == 3 and \
             count(sent(kind = new-view, to = 1, time_ms <= at_ms)) == 2 and first(sent(kind = \
             proposal)).from == 1 and all_answered",
        ),
    PresetPoint::of("hotstuff-never-four", "views_per_leader:1..4")
        .at(
            2200,
            "A commit needs four live leaders in a row, but every fourth view belongs to the \
             crashed replica 3. Blocks are certified, and none commits.",
        )
        .proved_by(
            "down == 1 and sent(kind = new-view, round = 4, to = 3) and sent(kind = new-view, \
             round = 8, to = 3) and count(reached(name = certified, time_ms <= at_ms)) == 4 and \
             rule(name = gap, time_ms <= at_ms) and not executed",
        ),
    PresetPoint::of("hotstuff-lone-qc", "none")
        .at(
            1105,
            "Replica 0 certified m1 and was cut off before it could tell anyone. Now m2 commits \
             at the same height: one certificate decides nothing.",
        )
        .proved_by(
            "reached(name = certified, node = 0, round = 1, sequence = 1) and not delivered(from \
             = 0, time_ms > 25) and executed(round = 2, sequence = 1, time_ms <= at_ms) and \
             first(response).node == 5 and not executed(round = 1)",
        )
        .about(&[0, 1, 2, 3])
        .sending("new-view"),
    PresetPoint::of("hotstuff-hidden-lock", "phases")
        .at(
            35,
            "Only replica 0 has the certificate (QC) for m1: its links are down. With three \
             phases that is no lock yet, so it can still vote for the next leader.",
        )
        .proved_by(
            "reached(name = certified, node = 0, round = 1, time_ms <= at_ms) and not \
             delivered(kind = pre-commit, round = 1) and count(lost(kind = pre-commit, from = 0, \
             round = 1)) == 3 and first(reached(name = locked)).round > 1 and sent(kind = \
             prepare-vote, from = 0, to = 1, round = 2, time_ms > at_ms)",
        )
        .about(&[0, 1, 2])
        .sending("pre-commit"),
    PresetPoint::of("hotstuff-stale-leader", "broken")
        .at(
            1040,
            "The Byzantine leader proposes a rival to the block that replica 0 has committed. The \
             others are locked on that block too, and refuse to vote.",
        )
        .proved_by(
            "executed(node = 0, sequence = 1, time_ms < at_ms) and rule(name = fork, node = 1, \
             sequence = 1, time_ms <= at_ms) and count(rule(name = refuse, time_ms <= at_ms)) == \
             3 and not sent(kind = prepare-vote, round = 2) and holds(agreement)",
        )
        .about(&[0, 1, 2, 3]),
    PresetPoint::of("hotstuff-forking", "views_per_leader:1..4")
        .at(
            85,
            "Byzantine replica 3 built its no-op on the locked block, not on the newest. The \
             voting rule allows that, so the blocks of m2 and m3 will be orphaned.",
        )
        .proved_by(
            "rule(name = fork, node = 3, sequence = 2, time_ms <= at_ms) and last(reached(name = \
             locked, time_ms <= 70)).sequence == 1 and count(rule(name = safe-node, round = 4, \
             time_ms <= at_ms)) == 4 and reached(name = certified, round = 3) and not \
             executed(round = 2) and not executed(round = 3) and executed(round = 4)",
        )
        .about(&[0, 1, 2, 3]),
    PresetPoint::of("hotstuff-broken-locks", "quorum")
        .at(
            1100,
            "Two Byzantine replicas ignore their locks, and form a quorum with replica 3, which \
             never locked. It commits another block than replica 0.",
        )
        .proved_by(
            "byzantine == 2 and count(reached(name = locked, round = 1, node >= 1, node <= 2)) == \
             2 and not reached(name = locked, node = 3, round = 1) and sent(kind = prepare-vote, \
             round = 2, from = 3) and executed(node = 0, round = 1) and violated(agreement).node \
             == 3 and violated(agreement).time_ms <= at_ms",
        )
        .violating()
        .on(Picture::Votes),
    PresetPoint::of("hotstuff-fork", "quorum")
        .at(
            90,
            "Two Byzantine replicas of four vote on both branches, so each branch gets valid \
             certificates. Replicas 2 and 3 commit different blocks.",
        )
        .proved_by(
            "byzantine == 2 and count(reached(name = certified, round = 3, time_ms <= at_ms)) == \
             2 and executed(node = 2, sequence = 1, time_ms <= at_ms) and \
             violated(agreement).node == 3 and violated(agreement).time_ms <= at_ms",
        )
        .violating(),
];
