//! The point of each preset, in the order of the presets.

use quorumscope_engine::declarations::point::PresetPoint;

pub(crate) const ALL: &[PresetPoint] = &[
    PresetPoint::of("paxos-normal", "crash-an-acceptor")
        .at(
            35,
            "A is chosen, since a majority has accepted it in one ballot. No node knows that \
             until the replies reach proposer 3.",
        )
        .proved_by(
            "count(reached(name = accepted, round = 1, time_ms <= at_ms)) == 3 and \
             first(reached(name = decided)).time_ms > at_ms and reached(name = decided, node = 3) \
             and scenario(\"script.0.value\") == \"A\" and ballots == 1",
        )
        .about(&[0, 1, 2, 3])
        .sending("accepted"),
    PresetPoint::of("paxos-two-values", "crash-an-acceptor"),
    PresetPoint::of("paxos-adopt", "prepare_quorum")
        .at(
            125,
            "Proposer 4 wanted Y. But any majority includes an acceptor that holds the chosen X, \
             so it must propose X.",
        )
        .proved_by(
            "rule(name = adopt, node = 4, round = 1, time_ms <= at_ms) and count(reached(name = \
             accepted, round = 1)) == 2 and first_chosen_ms < 100 and sent(kind = accept, from = \
             4, time_ms <= at_ms) and holds(agreement)",
        )
        .about(&[4, 0, 1, 2])
        .sending("accept"),
    PresetPoint::of("paxos-not-chosen", "none")
        .at(
            240,
            "Two acceptors hold X, but from different ballots. Only a majority in one ballot \
             chooses a value, so Y could still win.",
        )
        .proved_by(
            "count(reached(name = accepted, time_ms <= at_ms)) == 3 and distinct(reached(name = \
             accepted).round) == 3 and rule(name = adopt, node = 5, round = 10) and reached(name \
             = accepted, node = 1, round = 11) and chosen == 0",
        )
        .about(&[0, 1, 2]),
    PresetPoint::of("paxos-highest", "broken")
        .at(
            215,
            "The promises report A from ballot 10 and B from ballot 11. Proposer 5 must adopt B: \
             only the higher ballot can have chosen a value.",
        )
        .proved_by(
            "reached(name = accepted, node = 0, round = 10) and reached(name = accepted, node = \
             2, round = 11) and count(sent(kind = promise, to = 5, time_ms <= at_ms)) == 2 and \
             rule(name = adopt, node = 5, round = 11)",
        )
        .about(&[5, 0, 2])
        .sending("promise"),
    PresetPoint::of("paxos-late-accept", "slow.extra_ms:0..150")
        .at(
            119,
            "Acceptors 0 and 1 have promised ballot 2, so they will refuse the late A of ballot \
             1. Otherwise both A and B would be chosen.",
        )
        .proved_by(
            "count(reached(name = promised, round = 2, node <= 1, time_ms <= at_ms)) == 2 and \
             sent(kind = accept, round = 1, time_ms <= at_ms) and count(sent(kind = nack, round = \
             2, to = 3, time_ms > at_ms)) == 2 and not reached(name = accepted, round = 1) and \
             count(reached(name = accepted, round = 2)) == 2",
        )
        .about(&[3, 0, 1])
        .sending("accept"),
    PresetPoint::of("paxos-raise", "broken")
        .at(
            139,
            "Acceptor 0 never got the prepare of ballot 2, but accepting B raised its promise. So \
             the late A cannot overwrite the chosen B.",
        )
        .proved_by(
            "not delivered(kind = prepare, to = 0, round = 2) and reached(name = accepted, node = \
             0, round = 2, time_ms < at_ms) and sent(kind = nack, from = 0, to = 3, round = 2, \
             time_ms > at_ms) and first_chosen_ms < at_ms and not reached(name = accepted, round \
             = 1)",
        )
        .about(&[3, 0])
        .sending("accept"),
    PresetPoint::of("paxos-disk-value", "broken")
        .at(
            115,
            "Acceptor 1 has restarted, and still reports X from stable storage. It is the only \
             link between the old majority and the new one.",
        )
        .proved_by(
            "fault(name = restart, time_ms < at_ms) and sent(kind = promise, from = 1, to = 4, \
             time_ms <= at_ms) and reached(name = accepted, node = 1, round = 1) and not \
             reached(name = accepted, node = 2, round = 1) and not sent(kind = promise, from = 0, \
             to = 4) and rule(name = adopt, node = 4, round = 1)",
        )
        .about(&[4, 1, 2])
        .sending("promise"),
    PresetPoint::of("paxos-disk-promise", "broken")
        .at(
            119,
            "Acceptor 1 has restarted, but its promise for ballot 11 is on stable storage. So it \
             will still refuse the late X of ballot 10.",
        )
        .proved_by(
            "reached(name = promised, node = 1, round = 11, time_ms < 112) and fault(name = \
             restart, time_ms = 112) and delivered(kind = accept, to = 1, round = 10, time_ms > \
             112) and sent(kind = nack, from = 1, to = 3, round = 11, time_ms > at_ms)",
        )
        .about(&[3, 1])
        .sending("accept"),
    PresetPoint::of("paxos-duel", "backoff_ms:0..100")
        .at(
            195,
            "Each proposer's prepare overtakes the other's accept requests, which are then \
             refused. The ballots rise, and nothing is ever chosen.",
        )
        .proved_by(
            "distinct(sent(kind = prepare, time_ms <= at_ms).from) == 2 and sent(kind = nack, to \
             = 3, time_ms <= at_ms) and sent(kind = nack, to = 4, time_ms <= at_ms) and not \
             reached(name = accepted) and ballots > 10 and chosen == 0",
        )
        .about(&[0, 1, 2, 3, 4])
        .sending("nack"),
    PresetPoint::of("paxos-multi", "none")
        .at(
            350,
            "No promise reported a value for slot 2, so B cannot have been chosen. The new \
             leader, proposer 4, fills that gap with a no-op.",
        )
        .proved_by(
            "rule(name = gap, node = 4, sequence = 2, time_ms <= at_ms) and count(reached(name = \
             accepted, sequence = 2, time_ms < 300)) == 1 and count(reached(name = accepted, \
             sequence = 2, time_ms > 300, time_ms <= at_ms)) == 3",
        )
        .about(&[0, 1, 2, 4]),
    PresetPoint::of("paxos-beside-raft", "crash-an-acceptor")
        .at(
            1705,
            "The leader skipped the prepare phase for B. After its crash, proposer 4 must run \
             that phase once, to learn what the acceptors have accepted.",
        )
        .proved_by(
            "count(sent(kind = prepare, from = 3)) == 1 and sent(kind = accept, from = 3, \
             sequence = 2) and fault(name = crash, time_ms < at_ms) and count(sent(kind = \
             prepare, from = 4)) == 1 and sent(kind = prepare, from = 4, time_ms <= at_ms) and \
             chosen == 3",
        ),
];
