//! The point of each preset, in the order of the presets.

use quorumscope_engine::declarations::point::PresetPoint;

pub(crate) const ALL: &[PresetPoint] = &[
    PresetPoint::of("election-probes", "crash-the-leader")
        .at(
            325,
            "Node 4 has won, as the highest node. The others keep probing it, since only a \
             missing reply would reveal a crash.",
        )
        .proved_by(
            "reached(name = elected, node = 4, time_ms < at_ms) and servers == 5 and \
             distinct(sent(kind = ping, to = 4, time_ms <= at_ms).from) == 4 and sent(kind = \
             ping, time_ms > at_ms)",
        ),
    PresetPoint::of("election-failover", "algorithm"),
    PresetPoint::of("election-bully", "algorithm")
        .at(
            165,
            "Node 7 is down, so no higher node answers the challenge of node 6. It wins, and \
             announces that to all lower nodes.",
        )
        .proved_by(
            "fault(name = crash, node = 7) and down == 1 and count(delivered(kind = ok, to = 6)) \
             == 0 and rule(name = ok-timeout, node = 6, time_ms <= at_ms) and sent(kind = \
             coordinator, from = 6, copies = 6, time_ms <= at_ms)",
        ),
    PresetPoint::of("election-ring", "starters")
        .at(
            105,
            "Each node passes on the higher of its own identifier and the one it receives. So \
             only 28 gets all the way round, and N28 wins.",
        )
        .proved_by(
            "count(rule(name = drop-lower)) == 2 and count(rule(name = forward-higher, time_ms <= \
             at_ms)) == 8 and count(rule(name = own-identifier)) == 1 and \
             report(\"nodes.0.state.leader\") == 28",
        ),
    PresetPoint::of("election-ring-worst", "algorithm")
        .at(
            15,
            "All nodes start, and the identifiers descend along the ring. Each travels on until \
             N8 stops it: 36 election messages, or O(n²).",
        )
        .proved_by(
            "count(sent(kind = election, time_ms = 0)) == 8 and count(rule(name = drop-lower, \
             node = 0)) == 7 and count(rule(name = drop-lower)) == 7 and messages(election) == 36",
        ),
    PresetPoint::of("election-ring-list", "algorithm")
        .at(
            215,
            "Both lists skip the crashed node 7 and collect the same live identifiers. So two \
             concurrent elections pick the same winner, node 6.",
        )
        .proved_by(
            "fault(name = crash, node = 7) and count(rule(name = skip-successor, node = 6, \
             time_ms <= at_ms)) == 2 and count(rule(name = append-identifier, time_ms <= at_ms)) \
             == 12 and count(rule(name = list-complete)) == 2 and distinct(reached(name = \
             elected).node) == 1 and reached(name = elected, node = 6)",
        )
        .sending("election"),
    PresetPoint::of("election-second-crash", "broken")
        .at(
            525,
            "Node 2 replied ok, but crashed before it could win. No winner is announced, so node \
             0 times out and starts the election again.",
        )
        .proved_by(
            "sent(kind = ok, from = 2) and fault(name = crash, node = 2, time_ms < at_ms) and \
             count(sent(kind = coordinator, time_ms <= at_ms)) == 0 and rule(name = \
             coordinator-timeout, node = 0, time_ms <= at_ms) and count(reached(name = started, \
             node = 0, time_ms <= at_ms)) == 2",
        ),
    PresetPoint::of("election-returns", "latency")
        .at(
            655,
            "Node 7 has restarted and takes over, as the highest node. Until its announcement \
             reaches node 6, there are two leaders.",
        )
        .proved_by(
            "fault(name = restart, node = 7) and reached(name = elected, node = 6, time_ms < \
             at_ms) and reached(name = elected, node = 7, time_ms <= at_ms) and \
             first(delivered(kind = coordinator, from = 7, to = 6)).time_ms > at_ms and \
             violated(one-leader)",
        )
        .violating()
        .about(&[6, 7]),
    PresetPoint::of("election-partition", "algorithm")
        .at(
            170,
            "A partition looks like a crash of the other side. The bully algorithm needs no \
             majority, so nodes 2 and 5 both become leaders.",
        )
        .proved_by(
            "fault(name = partition) and down == 0 and reached(name = elected, node = 2, time_ms \
             <= at_ms) and reached(name = elected, node = 5, time_ms <= at_ms) and leaders == 2 \
             and violated",
        )
        .violating(),
];
