//! The point of each preset, in the order of the presets.

use quorumscope_engine::declarations::point::{Picture, PresetPoint};

pub(crate) const ALL: &[PresetPoint] = &[
    PresetPoint::of("parallelism", "n"),
    PresetPoint::of("team-of-four", "n")
        .at(
            4400,
            "Data locality: each map task runs, if possible, on a DataNode that already stores \
             its block. The work goes to the data.",
        )
        .proved_by(
            "faults == 0 and count(rule(name = map, time_ms <= at_ms)) == 8 and count(rule(name = \
             mapped, time_ms <= at_ms)) == 4 and remote_maps <= 1 and tasks == 10",
        ),
    PresetPoint::of("fifteen-words", "reduces:1..4")
        .at(
            2200,
            "Each map task counts the words of one block. The reduce tasks add up these partial \
             counts, so no task reads the whole file.",
        )
        .proved_by(
            "count(rule(name = mapped)) == scenario(\"settings.blocks\") and \
             scenario(\"settings.words\") == 5 and count(rule(name = reduced, time_ms <= at_ms)) \
             == 2 and holds(counts) and all_answered",
        ),
    PresetPoint::of("deer-bear-river", "reduces:1..4")
        .at(
            2300,
            "The shuffle brings all counts of a word to the same reduce task, which sums them: \
             Car 2 and Car 1 make Car 3.",
        )
        .proved_by(
            "report(\"clients.0.state.word_counts.Car\") == 2 + 1 and 2 + 1 == 3 and \
             holds(counts) and delivered(kind = partition) and response(time_ms <= at_ms)",
        ),
    PresetPoint::of("early-shuffle", "early_shuffle")
        .at(
            4400,
            "The reduce tasks fetch map outputs while the last maps still run. They cannot sum \
             yet: any map output may hold any word.",
        )
        .proved_by(
            "delivered(kind = partition, time_ms < at_ms) and last(rule(name = mapped)).time_ms > \
             at_ms and last(rule(name = map)).time_ms < at_ms and first(rule(name = \
             shuffled)).time_ms > last(rule(name = mapped)).time_ms",
        ),
    PresetPoint::of("four-machines", "n:1..16")
        .at(
            8320,
            "Four DataNodes share the map phase, but one runs the reduce task alone. More \
             DataNodes can shorten only the parallel half.",
        )
        .proved_by(
            "near(last(rule(name = mapped)).time_ms - first(rule(name = map)).time_ms, 4000, 50) \
             and count(rule(name = reduced)) == 1 and near(first(rule(name = reduced)).time_ms - \
             first(rule(name = shuffled)).time_ms, 4000, 50) and distinct(rule(name = \
             mapped).node) == 4",
        )
        .on(Picture::Chart("tasks")),
    PresetPoint::of("eight-machines", "n:1..16")
        .at(
            6320,
            "Amdahl's law: eight DataNodes map in 2 s, but seven then idle for the 4 s of the \
             serial reduce task, which limits the speedup.",
        )
        .proved_by(
            "near(last(rule(name = mapped)).time_ms - first(rule(name = map)).time_ms, 2000, 50) \
             and count(rule(name = reduced)) == 1 and near(first(rule(name = reduced)).time_ms - \
             first(rule(name = shuffled)).time_ms, 4000, 50) and distinct(rule(name = \
             mapped).node) == 8",
        )
        .on(Picture::Chart("tasks")),
    PresetPoint::of("worker-dies-mapping", "dead_after_ms")
        .at(
            5700,
            "DataNode 1 sends no more heartbeats, so the NameNode has declared it dead. Its map \
             task runs again on another DataNode.",
        )
        .proved_by(
            "fault(name = crash, time_ms < 3500) and suspected(node = 0, peer = 1, time_ms < \
             at_ms) and count(rule(name = again, time_ms < at_ms)) == 1 and last(rule(name = \
             map)).time_ms < at_ms and last(rule(name = mapped)).time_ms > at_ms and not \
             rule(name = mapped, node = 1)",
        ),
    PresetPoint::of("worker-dies-reducing", "dead_after_ms")
        .at(
            8200,
            "Map outputs stay on the local disk. So the crash of DataNode 1 also loses its \
             finished map tasks, and they run again.",
        )
        .proved_by(
            "count(rule(name = mapped, node = 1, time_ms < first(fault(name = crash)).time_ms)) \
             == 2 and count(rule(name = map, time_ms >= first(suspected(peer = 1)).time_ms, \
             time_ms < at_ms)) == 2 and count(rule(name = mapped, time_ms > at_ms)) == 2",
        ),
    PresetPoint::of("worker-blinks", "none")
        .at(
            7200,
            "DataNode 1 restarts before any timeout expires. Only its new registration tells the \
             NameNode that its tasks must run again.",
        )
        .proved_by(
            "fault(name = restart) and not suspected and count(rule(name = again)) == 2 and \
             first(rule(name = again)).time_ms == first(delivered(kind = register, from = 1, \
             time_ms > 4600)).time_ms",
        )
        .on(Picture::Chart("tasks")),
    PresetPoint::of("straggler", "backups")
        .at(
            13_205,
            "DataNode 1 is slow but still sends heartbeats, so it keeps its tasks. The whole job \
             waits for this straggler.",
        )
        .proved_by(
            "fault(name = weaken) and not suspected and attempts_again == 0 and last(rule(name = \
             mapped)).node == 1 and last(rule(name = reduced)).node == 1 and delivered(kind = \
             heartbeat, from = 1, time_ms > 12000)",
        )
        .on(Picture::Chart("tasks")),
    PresetPoint::of("straggler-backed-up", "backups")
        .at(
            8000,
            "Speculative execution: idle DataNodes rerun the tasks of the slow DataNode 1. The \
             first result wins, and the other attempt is killed.",
        )
        .proved_by(
            "fault(name = weaken) and backups >= 2 and not rule(name = mapped, node = 1) and not \
             rule(name = reduced, node = 1) and count(sent(kind = kill, to = 1, time_ms < at_ms)) \
             == 2 and all_answered",
        )
        .on(Picture::Chart("tasks")),
    PresetPoint::of("old-and-new-workers", "backups")
        .at(
            12_200,
            "LATE reruns the task with the longest time left: the last map of the slow DataNode \
             4. The fast DataNode 1 finishes it first.",
        )
        .proved_by(
            "scenario(\"settings.backups\") == \"late\" and count(rule(name = back-up, time_ms < \
             at_ms)) == 1 and last(rule(name = mapped)).node == 1 and last(rule(name = \
             mapped)).time_ms < at_ms and first(sent(kind = kill)).to == 4",
        )
        .on(Picture::Chart("tasks")),
    PresetPoint::of("master-falls", "restart-the-crashed-node")
        .at(
            6000,
            "All DataNodes and blocks are intact, but only the NameNode assigns tasks. It is a \
             single point of failure: the job stalls.",
        )
        .proved_by(
            "down == 1 and crashes_of(0, 0) == 1 and holds(durable) and not sent(kind = assign, \
             time_ms > first(fault).time_ms) and answered == 0",
        ),
    PresetPoint::of("master-comes-back", "safe_extension_ms")
        .at(
            5600,
            "The NameNode's disk holds no block locations. After its restart it waits in safe \
             mode, while block reports rebuild them.",
        )
        .proved_by(
            "fault(name = restart, time_ms < at_ms) and sent(kind = register, time_ms > 5000, \
             time_ms < at_ms) and first(rule(name = out-of-safe-mode)).time_ms > last(rule(name = \
             registered)).time_ms and first(rule(name = out-of-safe-mode)).time_ms > at_ms",
        ),
    PresetPoint::of("master-loses-its-disk", "none")
        .at(
            6000,
            "The DataNodes still hold every block, but only the NameNode's disk said which file \
             they form. Without that metadata, the file is lost.",
        )
        .proved_by(
            "scenario(\"script.1.keeps\") == \"nothing\" and scenario(\"script.1.node\") == 0 and \
             copies >= 24 and holds(durable) and answered == 0 and not rule(name = map, time_ms > \
             5000)",
        ),
    PresetPoint::of("standby-takes-over", "failover_ms")
        .at(
            13_760,
            "The NameNode stays down, yet the job finishes: the standby took over, with a new \
             epoch and the edit log from a majority of JournalNodes.",
        )
        .proved_by(
            "fault(name = crash, node = 0) and down == 1 and rule(name = take-over, node = 1) and \
             count(delivered(kind = promised, time_ms < 5365)) == 2 and near(first(sent(kind = \
             edit, from = 1)).time_ms, 5365, 1) and rule(name = finish, node = 1) and \
             response(time_ms <= at_ms)",
        )
        .about(&[0, 1, 6]),
    PresetPoint::of("two-masters", "standby")
        .at(
            10_400,
            "The standby took over on a timeout alone, but the NameNode was only cut off. Split \
             brain: both are active, and allocate the same block IDs.",
        )
        .proved_by(
            "rule(name = take-over, node = 1, time_ms < at_ms) and down == 0 and \
             violated(one-master) and reached(name = placed, node = 0, sequence = 7, time_ms <= \
             at_ms) and reached(name = placed, node = 1, sequence = 7, time_ms <= at_ms)",
        )
        .violating(),
    PresetPoint::of("two-masters-and-journals", "standby")
        .at(
            11_335,
            "To take over, the standby needs a majority of JournalNodes. The partition cuts it \
             off from them, so only one NameNode is active.",
        )
        .proved_by(
            "sent(kind = epoch, from = 1, time_ms < at_ms) and lost(kind = epoch, reason = \
             partition) and not delivered(kind = promised) and holds(one-master) and not \
             rule(name = place, node = 1) and rule(name = finish, node = 0)",
        )
        .sending("epoch"),
    PresetPoint::of("two-of-three", "replication")
        .at(
            4060,
            "DataNodes 1 and 2 have lost their disks. With three replicas, every block still has \
             one, from which the NameNode has it copied.",
        )
        .proved_by(
            "count(fault(name = restart, time_ms < at_ms)) == 2 and copies == 3 * 10 and \
             holds(durable) and rule(name = mend, time_ms < at_ms) and short_blocks == 0",
        )
        .on(Picture::Chart("blocks")),
    PresetPoint::of("three-of-three", "replication")
        .at(
            4800,
            "Two blocks had all three replicas on the three failed disks. Nothing is left to \
             copy, so they are lost for good.",
        )
        .proved_by(
            "count(fault(name = restart, time_ms < at_ms)) == 3 and copies == 3 * (8 - 2) and \
             violated(durable) and short_blocks == 2",
        )
        .violating()
        .on(Picture::Chart("blocks")),
    PresetPoint::of("rack-goes-dark", "placement")
        .at(
            5500,
            "A whole rack is down. Rack awareness has put replicas of every block in both racks, \
             so all blocks stay available.",
        )
        .proved_by(
            "scenario(\"settings.placement\") == \"rack-aware\" and count(fault(name = crash, \
             time_ms < at_ms)) == 5 and crashes_of(1, 5) == 5 and holds(readable) and \
             short_blocks == 0",
        )
        .on(Picture::Chart("blocks")),
    PresetPoint::of("rack-goes-dark-random", "placement")
        .at(
            8000,
            "Random placement put all three replicas of 6 blocks in the same rack. That rack is \
             down, so they are unavailable.",
        )
        .proved_by(
            "scenario(\"settings.placement\") == \"random\" and crashes_of(1, 5) == 5 and \
             violated(readable) and short_blocks == 6 and last(rule(name = mend)).time_ms < at_ms",
        )
        .violating()
        .on(Picture::Chart("blocks")),
    PresetPoint::of("rack-returns", "placement")
        .at(
            12_500,
            "When the partition healed, rack awareness moved one replica of each block to the \
             second rack. So they survive the failure of the first.",
        )
        .proved_by(
            "count(rule(name = spread, time_ms > first(healed).time_ms)) == 4 and count(rule(name \
             = too-many)) == 4 and copies == 4 * 3 and count(fault(name = crash, time_ms < \
             at_ms)) == 3 and holds(readable)",
        )
        .on(Picture::Chart("blocks")),
    PresetPoint::of("ten-at-once", "placement")
        .at(
            8500,
            "Random placement uses so many sets of three DataNodes that a large failure likely \
             covers some. These 10 disks held all replicas of 19 blocks.",
        )
        .proved_by(
            "scenario(\"settings.placement\") == \"random\" and count(fault(name = restart, \
             time_ms < at_ms)) == 10 and violated(durable) and short_blocks == 19",
        )
        .violating()
        .on(Picture::Chart("blocks")),
    PresetPoint::of("ten-at-once-in-turn", "placement")
        .at(
            8000,
            "Round-robin placement puts each block on three neighbours. The 10 failed disks \
             include no three neighbours, so no block is lost.",
        )
        .proved_by(
            "scenario(\"settings.placement\") == \"in-turn\" and count(fault(name = restart, \
             time_ms <= at_ms)) == 10 and holds(durable) and short_blocks == 0",
        )
        .on(Picture::Chart("blocks")),
    PresetPoint::of("bad-block", "unverified_writes")
        .at(
            1490,
            "DataNode 1 stored a corrupted replica. Its checksum reveals that on reading, and the \
             NameNode has an intact replica copied.",
        )
        .proved_by(
            "sent(kind = bad-copy, from = 1, time_ms < at_ms) and rule(name = bad, time_ms < \
             at_ms) and sent(kind = replicate, time_ms < at_ms) and sent(kind = delete, to = 1, \
             time_ms > at_ms) and holds(counts)",
        )
        .on(Picture::Chart("blocks")),
    PresetPoint::of("cut-off-but-alive", "dead_after_ms")
        .at(
            6300,
            "DataNode 1 is only cut off, but to the NameNode that looks like a crash. It is \
             declared dead, and its finished map task runs again.",
        )
        .proved_by(
            "down == 0 and lost(from = 1, reason = partition) and suspected(peer = 1, time_ms < \
             at_ms) and rule(name = mapped, node = 1, time_ms < at_ms) and rule(name = again, \
             time_ms < at_ms) and last(rule(name = mapped)).time_ms > at_ms",
        ),
    PresetPoint::of("two-cannot-talk", "fetch_ms")
        .at(
            12_130,
            "DataNodes 1 and 2 send heartbeats, but cannot reach each other. After repeated fetch \
             failures, their map tasks run again.",
        )
        .proved_by(
            "not suspected and lost(kind = fetch, from = 1, to = 2) and lost(kind = fetch, from = \
             2, to = 1) and count(rule(name = silent-source)) >= 12 and count(rule(name = \
             unreachable, time_ms < at_ms)) == 4 and attempts_again == 4",
        )
        .on(Picture::Chart("tasks")),
    PresetPoint::of("six-hundred-and-thirty-seconds", "dead_after_ms")
        .at(
            600_000,
            "HDFS waits 630 s before it declares DataNode 1 dead. That avoids false positives, \
             but the job stalls for ten minutes on one map task.",
        )
        .proved_by(
            "scenario(\"settings.dead_after_ms\") == 630000 and first(suspected(peer = \
             1)).time_ms > at_ms and count(rule(name = mapped, time_ms < 6000)) == 7 and \
             count(rule(name = mapped, time_ms > 630000)) == 1",
        ),
];
