//! The point of each preset, in the order of the presets.

use quorumscope_engine::declarations::point::{Picture, PresetPoint};

pub(crate) const ALL: &[PresetPoint] = &[
    PresetPoint::of("commit-normal", "crash-the-coordinator")
        .at(
            25,
            "All participants have voted yes, so the coordinator logs its decision and sends \
             commit. Until it arrives, they hold their locks.",
        )
        .proved_by(
            "count(delivered(kind = vote-yes, time_ms <= at_ms)) == 3 and reached(name = \
             committed, node = 0, time_ms <= at_ms) and sent(kind = commit, time_ms <= at_ms) and \
             count(reached(name = committed, time_ms > at_ms)) == 3",
        ),
    PresetPoint::of("commit-vote-no", "n")
        .at(
            25,
            "Participant 2 has voted no, so the coordinator tells all to abort. A commit needs \
             every vote, not just a majority.",
        )
        .proved_by(
            "sent(kind = vote-no, from = 2, time_ms < at_ms) and count(sent(kind = vote-yes)) == \
             2 and sent(kind = abort, from = 0, time_ms <= at_ms) and aborted == 3",
        ),
    PresetPoint::of("commit-retried", "acks")
        .at(
            140,
            "The acknowledgement of participant 1 was lost, so the coordinator sends commit \
             again. That is safe: committing is idempotent.",
        )
        .proved_by(
            "lost(kind = ack, from = 1, time_ms < at_ms) and rule(name = resend, time_ms <= \
             at_ms) and count(delivered(kind = commit, to = 1)) == 2 and count(reached(name = \
             committed, node = 1)) == 1",
        )
        .on(Picture::Diagram),
    PresetPoint::of("commit-blocked", "phases").on(Picture::Diagram),
    PresetPoint::of("commit-cooperative", "cooperative")
        .at(
            275,
            "The coordinator is down, but participant 1 knows the decision. The others have asked \
             their peers, and learn it from participant 1.",
        )
        .proved_by(
            "fault(name = crash, time_ms < at_ms) and down == 1 and count(rule(name = ask, \
             time_ms < at_ms)) == 2 and count(sent(kind = commit, from = 1, time_ms <= at_ms)) == \
             2 and committed == 3",
        ),
    PresetPoint::of("commit-coordinator-log", "broken")
        .at(
            105,
            "Participant 1 has already committed. The restarted coordinator finds that decision \
             in its log and repeats it, so all agree.",
        )
        .proved_by(
            "reached(name = committed, node = 1, time_ms < at_ms) and fault(name = restart, node \
             = 0, time_ms < at_ms) and rule(name = resend, node = 0, time_ms <= at_ms) and \
             committed == 3",
        ),
    PresetPoint::of("commit-participant-log", "broken")
        .at(
            55,
            "Participant 2 restarts and finds its yes vote in its log. The others may have \
             committed, so it asks instead of aborting.",
        )
        .proved_by(
            "sent(kind = vote-yes, from = 2) and fault(name = restart, node = 2, time_ms < at_ms) \
             and rule(name = ask, node = 2, time_ms <= at_ms) and aborted == 0 and committed == 3",
        ),
    PresetPoint::of("commit-beside-paxos", "phases")
        .at(
            400,
            "Two-phase commit has no majority to fall back on: every participant is up, but all \
             stay in doubt without the coordinator.",
        )
        .proved_by(
            "fault(name = crash, node = 0, time_ms < at_ms) and down == 1 and in_doubt == 3 and \
             violated(termination)",
        )
        .violating(),
    PresetPoint::of("commit-3pc", "phases")
        .at(
            45,
            "An extra precommit round tells every participant that all voted yes before anyone \
             commits. So a backup could finish the job.",
        )
        .proved_by(
            "count(reached(name = precommitted, time_ms < at_ms)) == 4 and last(reached(name = \
             precommitted)).time_ms < first(reached(name = committed)).time_ms and faults == 0 \
             and committed == 3",
        ),
    PresetPoint::of("commit-3pc-abort", "phases")
        .at(
            285,
            "Participant 1 takes over and finds nobody precommitted. So the crashed coordinator \
             cannot have committed, and aborting is safe.",
        )
        .proved_by(
            "fault(name = crash, node = 0) and rule(name = take-over, node = 1) and rule(name = \
             none-precommitted, node = 1, time_ms <= at_ms) and count(reached(name = committed)) \
             == 0 and aborted == 3",
        ),
    PresetPoint::of("commit-3pc-takeover", "phases")
        .at(
            285,
            "Participant 1 is precommitted, so it knows that all voted yes. It replaces the \
             crashed coordinator and leads the others to commit.",
        )
        .proved_by(
            "fault(name = crash, node = 0) and reached(name = precommitted, node = 1, time_ms < \
             at_ms) and rule(name = some-precommitted, node = 1, time_ms <= at_ms) and sent(kind \
             = commit, from = 1) and committed == 3",
        ),
    PresetPoint::of("commit-3pc-partition", "phases")
        .at(
            660,
            "Each side of the partition takes the other for crashed. The precommitted side \
             commits and the other aborts: agreement is violated.",
        )
        .proved_by(
            "fault(name = partition) and down == 0 and reached(name = precommitted, node = 1) and \
             reached(name = committed, node = 1, time_ms <= at_ms) and count(reached(name = \
             aborted, time_ms <= at_ms)) == 2 and violated(agreement)",
        )
        .violating(),
];
