//! The point of each preset, in the order of the presets.

use quorumscope_engine::declarations::point::{Picture, PresetPoint};

pub(crate) const ALL: &[PresetPoint] = &[
    PresetPoint::of("snapshot-in-flight", "algorithm"),
    PresetPoint::of("snapshot-bank", "algorithm")
        .at(
            179,
            "Transfers never pause, so the recorded balances miss $22. The markers catch it in \
             the channels, and the snapshot counts exactly $300.",
        )
        .proved_by(
            "recorded_in_channels == 22 and recorded_total == 300 and total == 300 and sent(kind \
             = transfer, time_ms > 100, time_ms < at_ms) and count(reached(name = complete, \
             time_ms <= at_ms)) == servers",
        ),
    PresetPoint::of("snapshot-token", "algorithm")
        .at(
            25,
            "Both nodes record that they do not have the token, here $1. Only the channel state \
             shows that it still exists.",
        )
        .proved_by(
            "total == 1 and recorded_total == 1 and recorded_in_channels == 1 and \
             count(reached(name = complete, time_ms <= at_ms)) == servers",
        ),
    PresetPoint::of("snapshot-never-occurred", "fifo")
        .at(
            50,
            "The snapshot has node 1's payment, but not node 0's earlier one. That state never \
             occurred, yet it is consistent: the payments were concurrent.",
        )
        .proved_by(
            "first(sent(kind = transfer, from = 0)).time_ms < first(sent(kind = transfer, from = \
             1)).time_ms and first(reached(name = recorded, node = 0)).time_ms < first(sent(kind \
             = transfer, from = 0)).time_ms and first(reached(name = recorded, node = 1)).time_ms \
             > first(sent(kind = transfer, from = 1)).time_ms and first(delivered(kind = \
             transfer)).time_ms > last(sent(kind = transfer)).time_ms and holds and end_ms <= \
             at_ms",
        )
        .on(Picture::Diagram),
    PresetPoint::of("snapshot-no-fifo", "fifo")
        .at(
            50,
            "Without FIFO channels, node 0's $10 overtakes its marker. Both nodes count that \
             money, so the snapshot has $210 instead of $200.",
        )
        .proved_by(
            "first(sent(kind = marker, from = 0)).time_ms < first(sent(kind = transfer, from = \
             0)).time_ms and first(delivered(kind = transfer, from = 0)).time_ms < \
             first(delivered(kind = marker, from = 0)).time_ms and recorded_total == 210 and \
             total == 200 and end_ms <= at_ms",
        )
        .violating()
        .on(Picture::Diagram),
    PresetPoint::of("snapshot-two-initiators", "n")
        .at(
            20,
            "Nodes 0 and 2 both start the snapshot. Each node records only once, so their markers \
             merge into one consistent cut with the right total.",
        )
        .proved_by(
            "rule(name = initiate, node = 0) and rule(name = initiate, node = 2) and \
             count(reached(name = recorded)) == servers and snapshots == 1 and holds and \
             recorded_total == total and end_ms <= at_ms",
        )
        .on(Picture::Diagram),
    PresetPoint::of("snapshot-ring", "topology")
        .at(
            40,
            "On a ring, the marker must visit each node in turn. Node 0 records its incoming \
             channel until the marker returns, and so catches the $10.",
        )
        .proved_by(
            "scenario(\"settings.topology\") == \"ring\" and messages(marker) == servers and \
             reached(name = in-channel, node = 0) and recorded_in_channels == 10 and \
             delivered(kind = marker, from = 3, to = 0, time_ms = at_ms) and reached(name = \
             complete, node = 0, time_ms = at_ms)",
        )
        .on(Picture::Diagram),
    PresetPoint::of("snapshot-lost-marker", "none")
        .at(
            30,
            "The marker from node 0 to node 2 was lost, and nobody resends it. So node 2 records \
             that channel forever, and the snapshot never completes.",
        )
        .proved_by(
            "lost(kind = marker, from = 0, to = 2, time_ms < at_ms) and count(sent(kind = marker, \
             from = 0)) == 1 and not reached(name = complete, node = 2) and violated(termination)",
        )
        .violating()
        .about(&[0, 2]),
    PresetPoint::of("snapshot-naive-loses", "algorithm")
        .at(
            15,
            "Node 0 records before the $10 arrives, and node 1 after it has left. Without channel \
             state, the snapshot has $290 instead of $300.",
        )
        .proved_by(
            "first(sent(kind = transfer, from = 1)).time_ms < first(reached(name = recorded, node \
             = 1)).time_ms and first(delivered(kind = transfer, to = 0)).time_ms > \
             first(reached(name = recorded, node = 0)).time_ms and recorded_in_channels == 0 and \
             recorded_total == 290 and total == 300 and end_ms <= at_ms",
        )
        .violating()
        .on(Picture::Diagram),
    PresetPoint::of("snapshot-naive-creates", "algorithm")
        .at(
            60,
            "Node 1 pays $10 after recording, and node 2 receives it before recording. This \
             inconsistent cut counts the money twice: $310 instead of $300.",
        )
        .proved_by(
            "first(sent(kind = transfer, from = 1)).time_ms > first(reached(name = recorded, node \
             = 1)).time_ms and first(delivered(kind = transfer, to = 2)).time_ms < \
             first(reached(name = recorded, node = 2)).time_ms and violated(consistent-cut) and \
             recorded_total == 310 and total == 300 and end_ms <= at_ms",
        )
        .violating()
        .on(Picture::Diagram),
];
