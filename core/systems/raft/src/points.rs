//! The point of each preset, in the order of the presets.

use quorumscope_engine::declarations::point::{Picture, PresetPoint};

pub(crate) const ALL: &[PresetPoint] = &[
    PresetPoint::of("one-leader-one-log", "n")
        .at(
            1176,
            "The elected leader, server 4, commits a command as soon as a majority stores it. It \
             does not wait for the slower followers.",
        )
        .proved_by(
            "elected(node = 4) and count(elected) == 1 and rule(name = commit, node = 4, sequence \
             = 2, time_ms <= at_ms) and count(delivered(kind = appended, sequence = 2, time_ms <= \
             at_ms)) == 2 and servers == 5 and faults == 0",
        ),
    PresetPoint::of("raft-failover", "n"),
    PresetPoint::of("the-leader-crashes", "crash-the-leader")
        .at(
            3000,
            "A crash of the leader costs about one election timeout: server 1 is the first to \
             miss the heartbeats, and wins term 2.",
        )
        .proved_by(
            "elected(node = 0, round = 1) and fault(name = crash, time_ms = 1500) and \
             first(rule(name = stand, round = 2)).node == 1 and near(first(elected(node = 1, \
             round = 2)).time_ms - 1500, 600, 150)",
        )
        .on(Picture::Chart("terms")),
    PresetPoint::of("two-of-five-are-down", "crash-the-leader")
        .at(
            1775,
            "Two servers are down, but the other three are a majority, so commands still commit: \
             2f + 1 servers tolerate f crashes.",
        )
        .proved_by(
            "down == 2 and servers == 2 * down + 1 and rule(name = commit, time_ms > 1500, \
             time_ms <= at_ms) and all_answered",
        ),
    PresetPoint::of("three-of-five-are-down", "n")
        .at(
            7200,
            "Two votes of five elect nobody, so term after term passes without a leader. Raft \
             resumes only when a third server restarts.",
        )
        .proved_by(
            "servers == 5 and faults(crash) == 3 and count(rule(name = stand, time_ms > 1500, \
             time_ms < 6000)) == 4 and not elected(time_ms > 1500, time_ms < 6000) and fault(name \
             = restart, time_ms = 6000) and rule(name = commit, time_ms > 6000, time_ms <= at_ms)",
        )
        .on(Picture::Chart("terms")),
    PresetPoint::of("all-lose-patience-at-once", "election_max_ms")
        .at(
            2900,
            "With identical timeouts, all servers become candidates at once and vote for \
             themselves. This split vote repeats in every term.",
        )
        .proved_by(
            "scenario(\"settings.election_min_ms\") == scenario(\"settings.election_max_ms\") and \
             count(rule(name = stand)) == servers * distinct(rule(name = stand).time_ms) and not \
             rule(name = vote) and not elected",
        )
        .on(Picture::Chart("terms")),
    PresetPoint::of("a-little-chance", "election_max_ms")
        .at(
            2000,
            "Random timeouts break the tie: after two split votes, server 3 times out early \
             enough to collect a majority.",
        )
        .proved_by(
            "not elected(round < 3) and rule(name = voted, round = 1) and rule(name = voted, \
             round = 2) and first(rule(name = stand, round = 3)).node == 3 and elected(node = 3, \
             round = 3, time_ms <= at_ms)",
        )
        .on(Picture::Chart("terms")),
    PresetPoint::of("too-impatient", "latency")
        .at(
            5000,
            "Messages take about as long as the election timeout. Most elections fail, and a \
             winner is deposed before its first commit.",
        )
        .proved_by(
            "faults == 0 and max(delivered.latency_ms) > 400 and count(elected(time_ms <= at_ms)) \
             == 2 and max(rule(name = stand, time_ms <= at_ms).round) == 9 and not rule(name = \
             commit, time_ms <= at_ms)",
        )
        .on(Picture::Chart("terms")),
    PresetPoint::of("leaders-of-two-terms", "partition.duration_ms")
        .at(
            3900,
            "Servers 0 and 2 both act as leader, in different terms. Only server 2 reaches a \
             majority, so only its entries commit.",
        )
        .proved_by(
            "elected(node = 0, round = 1) and elected(node = 2, round = 2) and not rule(name = \
             newer-term, node = 0, time_ms <= at_ms) and rule(name = write, node = 0, time_ms > \
             1500) and not rule(name = commit, node = 0, time_ms > 1500) and rule(name = commit, \
             node = 2, time_ms <= at_ms)",
        ),
    PresetPoint::of("a-leader-that-was", "reads")
        .at(
            4560,
            "Server 0 does not know that server 1 has replaced it and committed a write. It \
             answers a read from its own state: a stale value.",
        )
        .proved_by(
            "not rule(name = newer-term, node = 0, time_ms <= at_ms) and elected(node = 1, round \
             = 2) and response(read = false, time_ms > 2500, time_ms < 4500) and sent(kind = \
             reply, from = 0, time_ms > 4500, time_ms <= at_ms) and violated(linearizable)",
        )
        .violating()
        .about(&[0, 1, 6])
        .sending("reply"),
    PresetPoint::of("do-i-still-lead", "reads")
        .at(
            4558,
            "With ReadIndex, server 0 must hear from a majority before it answers a read. Cut \
             off, it cannot, so it returns no stale value.",
        )
        .proved_by(
            "rule(name = confirm, node = 0, time_ms > 4500, time_ms <= at_ms) and lost(from = 0, \
             reason = partition, time_ms > at_ms) and not sent(kind = reply, from = 0, time_ms > \
             4500) and holds(linearizable)",
        )
        .about(&[0, 6]),
    PresetPoint::of("back-with-a-later-term", "pre_vote")
        .at(
            5200,
            "Cut off, server 4 raises its term with every failed election. When it rejoins, that \
             term forces a healthy leader to step down.",
        )
        .proved_by(
            "count(rule(name = stand, node = 4, time_ms < 4000)) == 5 and not elected(node = 4) \
             and faults(crash) == 0 and elected(node = 0, round = 1) and rule(name = newer-term, \
             node = 0, round = 7, time_ms > 4000, time_ms <= at_ms)",
        )
        .on(Picture::Chart("terms")),
    PresetPoint::of("ask-before-you-stand", "pre_vote")
        .at(
            4048,
            "With PreVote, server 4 first asks whether it could win. So it stayed in term 1 while \
             cut off, and its return does not depose the leader.",
        )
        .proved_by(
            "rule(name = would-vote, node = 4, time_ms > 4000, time_ms <= at_ms) and \
             faults(partition) == 1 and not rule(name = stand, round > 1) and count(elected) == 1",
        )
        .about(&[0, 4])
        .sending("ask-first"),
    PresetPoint::of("a-leader-that-hears-nobody", "check_quorum")
        .at(
            2990,
            "With CheckQuorum, a leader that hears from no majority steps down by itself. Server \
             0 has left term 3 before server 1 wins term 4.",
        )
        .proved_by(
            "rule(name = alone, node = 0, time_ms <= at_ms) and last(elected(time_ms <= \
             at_ms)).node == 1 and elected(node = 0, round = 3) and rule(name = alone, node = \
             0).time_ms < elected(node = 1, round = 4).time_ms",
        )
        .on(Picture::Chart("terms")),
    PresetPoint::of("every-fifth-is-lost", "omit.per_mille")
        .at(
            2485,
            "An entry for server 1 was lost. The others are a majority, so it commits anyway, and \
             the leader sends it again.",
        )
        .proved_by(
            "lost(kind = append, to = 1, sequence = 3, time_ms <= at_ms) and rule(name = commit, \
             sequence = 3, time_ms <= at_ms) and first(delivered(kind = append, to = 1, sequence \
             = 3)).time_ms > at_ms and first(delivered(kind = append, to = 1, sequence = \
             3)).time_ms - first(delivered(kind = append, to = 1, sequence = 3)).latency_ms < \
             at_ms",
        )
        .about(&[1, 4])
        .sending("append"),
    PresetPoint::of("too-late-for-the-log", "snapshot_every")
        .at(
            6088,
            "The entries that server 4 missed are already compacted. So the leader sends it a \
             snapshot of the state instead.",
        )
        .proved_by(
            "rule(name = compact, node = 0, time_ms < 6000) and fault(name = restart, time_ms = \
             6000) and sent(kind = install-snapshot, to = 4, time_ms > 6000, time_ms <= at_ms) \
             and state_transfer(node = 4, time_ms > at_ms)",
        )
        .about(&[0, 4])
        .sending("install-snapshot"),
    PresetPoint::of("three-become-five", "change")
        .at(
            2575,
            "In joint consensus, an entry needs a majority of the old three servers and of the \
             new five. So the two groups cannot decide apart.",
        )
        .proved_by(
            "scenario(\"settings.voters\") == 3 and servers == 5 and count(rule(name = change, \
             time_ms <= at_ms)) == 1 and count(rule(name = change)) == 2 and actions == 1 and \
             delivered(kind = appended, from = 2, sequence = 6, time_ms <= at_ms) and \
             first(rule(name = commit, sequence >= 6)).time_ms > at_ms",
        )
        .sending("appended"),
    PresetPoint::of("one-server-at-a-time", "change")
        .at(
            2515,
            "The leader adds only server 3, and refuses more until that commits. With one \
             server's difference, old and new majorities always overlap.",
        )
        .proved_by(
            "count(rule(name = change, time_ms <= at_ms)) == 1 and rule(name = no-change, time_ms \
             <= at_ms) and rule(name = one-by-one) and scenario(\"settings.voters\") == 3 and \
             sent(kind = append, to = 3, time_ms <= at_ms) and not sent(kind = append, to = 4, \
             time_ms <= at_ms)",
        )
        .about(&[0, 3])
        .sending("append"),
    PresetPoint::of("the-leader-is-to-go", "none")
        .at(
            2105,
            "Server 0 replicates a configuration that no longer includes it. It keeps leading \
             until that is committed, and only then steps down.",
        )
        .proved_by(
            "rule(name = change, node = 0, sequence = 6, time_ms <= at_ms) and rule(name = leave, \
             node = 0, time_ms > at_ms) and first(rule(name = commit, node = 0, sequence = \
             6)).time_ms == first(rule(name = leave)).time_ms",
        )
        .sending("append"),
    PresetPoint::of("removed-leader-still-needed", "cut.duration_ms")
        .at(
            2393,
            "Server 1 missed the entry that removes server 0, and its log is too short to win. So \
             server 0 must lead once more, to commit its own removal.",
        )
        .proved_by(
            "rule(name = change, node = 0) and rule(name = worse-log, node = 0) and rule(name = \
             still-needed, node = 0) and elected(node = 0, round = 4, time_ms <= at_ms) and \
             rule(name = leave, node = 0, time_ms > at_ms) and not elected(node = 1, time_ms <= \
             at_ms)",
        ),
    PresetPoint::of("a-leader-hands-over", "none")
        .at(
            2025,
            "The leader sends TimeoutNow to server 3, whose log is up to date. It will start an \
             election at once, so nobody waits for a timeout.",
        )
        .proved_by(
            "sent(kind = timeout-now, to = 3, time_ms <= at_ms) and first(delivered(kind = \
             timeout-now)).time_ms == first(rule(name = stand, node = 3)).time_ms and \
             elected(node = 3, time_ms < at_ms + 100) and not rule(name = worse-log)",
        )
        .about(&[0, 3])
        .sending("timeout-now"),
    PresetPoint::of("election-restriction", "broken")
        .at(
            115,
            "Server 2 lacks the entry of term 10, so the others deny it their votes. Only a \
             candidate with an up-to-date log can become leader.",
        )
        .proved_by(
            "scenario(\"settings.logs.0.1\") == 10 and rule(name = stand, node = 2, time_ms <= \
             at_ms) and count(rule(name = worse-log, time_ms <= at_ms)) == servers - 1 and not \
             elected(node = 2)",
        )
        .sending("vote"),
    PresetPoint::of("figure-7", "by_term")
        .at(
            255,
            "The leader steps back one entry per rejection until the logs match, and overwrites \
             the rest. Server 5 is repaired, server 6 not yet.",
        )
        .proved_by(
            "count(rule(name = gap, node = 6)) == 7 and first(rule(name = gap, node = \
             6)).sequence == 10 and last(rule(name = gap, node = 6)).sequence == 4 and rule(name \
             = overwrite, node = 6, sequence = 4) and rule(name = overwrite, node = 5, time_ms <= \
             at_ms) and not rule(name = overwrite, node = 6, time_ms <= at_ms)",
        )
        .on(Picture::Chart("logs")),
    PresetPoint::of("figure-7-by-terms", "by_term")
        .at(
            165,
            "With fast backtracking, the leader skips a whole term per rejection. Two rejections \
             find where the log of server 6 diverges.",
        )
        .proved_by(
            "scenario(\"settings.by_term\") and count(rule(name = gap, node = 6)) == 2 and \
             count(rule(name = gap, node = 6, time_ms <= at_ms)) == 2 and rule(name = overwrite, \
             node = 6, sequence = 4)",
        )
        .on(Picture::Chart("logs")),
    PresetPoint::of("figure-8-overwritten", "broken")
        .at(
            680,
            "The entry of term 2 is on a majority, yet not committed: server 4, whose log ends in \
             term 3, can still win and overwrite it.",
        )
        .proved_by(
            "rule(name = write, node = 0, round = 2, sequence = 2) and rule(name = write, node = \
             4, round = 3) and delivered(kind = appended, from = 2, sequence = 2, time_ms <= \
             at_ms) and not rule(name = commit, node = 0, sequence >= 2) and elected(node = 4, \
             time_ms > at_ms) and count(erased(round = 2, sequence = 2, time_ms > at_ms)) == 2",
        ),
    PresetPoint::of("figure-8-committed", "none")
        .at(
            760,
            "An entry of the leader's own term reaches a majority, and commits the older entry \
             with it. Server 4 can no longer win an election.",
        )
        .proved_by(
            "rule(name = commit, node = 0, round = 4, sequence = 3, time_ms <= at_ms) and \
             elected(node = 0, round = 4) and executed(node = 0, round = 2, sequence = 2, time_ms \
             > 700) and rule(name = worse-log, time_ms > at_ms) and not elected(node = 4, time_ms \
             > at_ms)",
        ),
    PresetPoint::of("a-vote-forgotten", "n:3..4")
        .at(
            150,
            "Server 2 forgot its vote in a restart, and voted again. Now term 1 has two leaders: \
             a vote must be stored on disk.",
        )
        .proved_by(
            "fault(name = restart, time_ms = 125) and count(voted(node = 2, round = 1)) == 2 and \
             count(elected(round = 1, time_ms <= at_ms)) == 2 and violated",
        )
        .violating()
        .on(Picture::Votes),
    PresetPoint::of("a-vote-forgotten-among-four", "n:3..4")
        .at(
            145,
            "Server 2 votes twice, but majorities of four servers share two. Server 3 remembers \
             its vote, and denies server 1 a majority.",
        )
        .proved_by(
            "servers == 4 and count(voted(node = 2, round = 1)) == 2 and rule(name = voted, node \
             = 3, time_ms <= at_ms) and rule(name = stand, node = 1) and not elected(node = 1)",
        )
        .about(&[1, 2, 3])
        .sending("vote"),
    PresetPoint::of("an-empty-disk-votes", "n")
        .at(
            2056,
            "Server 2 lost its disk, and so votes for server 1, which lacks the committed \
             entries. Only the crashed server 0 still has them.",
        )
        .proved_by(
            "rule(name = commit, node = 0, sequence = 2) and erased(node = 2, time_ms = 1500) and \
             voted(node = 2, peer = 1, time_ms <= at_ms) and elected(node = 1) and \
             violated(leader-completeness) and crashes_of(0, 0) == 1",
        )
        .violating()
        .sending("vote"),
    PresetPoint::of("one-who-appoints-itself", "none")
        .at(
            3056,
            "A Raft leader never proves its votes. Byzantine server 4 just claims to lead, and \
             servers 1 to 3 delete committed entries for it.",
        )
        .proved_by(
            "byzantine == 1 and not voted(peer = 4, node != 4) and sent(kind = append, from = 4, \
             time_ms <= at_ms) and count(erased(time_ms <= at_ms)) == 3 and \
             violated(committed-stays) and count(erased(node >= 1, node <= 3, time_ms <= at_ms)) \
             == 3",
        )
        .violating(),
    PresetPoint::of("a-leader-with-two-stories", "none")
        .at(
            1300,
            "Server 0, the Byzantine leader, sends different entries for index 2. Followers never \
             compare their logs, so they diverge unnoticed.",
        )
        .proved_by(
            "byzantine == 1 and delivered(kind = append, from = 0, sequence = 2, lie = true) and \
             not delivered(from > 0, from < 5, to > 0, to < 5) and violated(state-machine-safety) \
             and count(executed(sequence = 2, node > 0, time_ms <= at_ms)) == 4",
        )
        .violating()
        .on(Picture::Chart("logs")),
    PresetPoint::of("same-liar-raft-and-pbft", "none")
        .at(
            310,
            "Raft's followers trust their leader and never compare its proposals. One \
             equivocating leader makes them apply different entries.",
        )
        .proved_by(
            "servers == 4 and byzantine == 1 and delivered(kind = append, from = 0, lie = true) \
             and not delivered(from > 0, from < 4, to > 0, to < 4) and \
             violated(state-machine-safety) and count(executed(sequence = 1, node > 0, time_ms <= \
             at_ms)) == 3",
        )
        .violating()
        .on(Picture::Chart("logs")),
    PresetPoint::of("a-term-far-ahead", "none")
        .at(
            700,
            "Byzantine server 4 has answered with term 1001, so server 0 had to give up its \
             election. That happens every time, and nothing commits.",
        )
        .proved_by(
            "byzantine == 1 and delivered(kind = vote, from = 4, to = 0, round = 1001, lie = \
             true, time_ms <= at_ms) and rule(name = newer-term, node = 0, round = 1001, time_ms \
             <= at_ms) and not delivered(from = 4, kind = vote, lie = false) and count(rule(name \
             = newer-term, node = 0, round > 1000)) >= 4 and not rule(name = commit)",
        ),
    PresetPoint::of("one-server-is-believed", "none")
        .at(
            1209,
            "A Raft client trusts a single reply. So it accepts a false result from the Byzantine \
             leader, although all logs agree.",
        )
        .proved_by(
            "delivered(kind = reply, from = 0, lie = true, time_ms <= at_ms) and response(replies \
             = 1, time_ms <= at_ms) and violated(answer) and holds(log-matching)",
        )
        .violating(),
];
