//! The presets of clock synchronization.

use quorumscope_engine::declarations::preset::{Chapter, Expect, Preset};

/// All presets, in the order in which the preset gallery lists them.
pub(super) const ALL: &[&Preset] = &[
    &RESYNC, &APART, &FAIR, &LOPSIDED, &EXERCISE, &MINIMUM, &FILTER, &AVERAGE, &FALSE, &BACK,
    &SLOWED,
];

const HOLDS: Expect = Expect {
    breaks: &[],
    answered: (0, 0),
    view: (0, u32::MAX),
    drops: &[],
};

/// Without slewing, clocks that are ahead are stepped back.
const NOT_MONOTONIC: Expect = Expect {
    breaks: &["monotonic"],
    ..HOLDS
};

const fn preset(
    (name, title): (&'static str, &'static str),
    story: &'static str,
    watch: &'static str,
    document: &'static str,
) -> Preset {
    Preset {
        name,
        title,
        chapter: Chapter::Timing,
        story,
        watch,
        document,
        counterpart: None,
        expects: HOLDS,
    }
}

const RESYNC: Preset = preset(
    (
        "drift-and-resync",
        "Drifting clocks need regular synchronization",
    ),
    "Three clocks start behind and run 4 to 10 % too slow, a clock drift far beyond that of real \
        quartz. Once a second, each node asks the time server and sets its clock by Cristian's \
        algorithm: the reply's timestamp plus half the round-trip time.",
    "Each clock jumps to within its error bound, then falls behind again.",
    r#"
{
  "protocol": "clocks",
  "cast": {"servers": 1, "nodes": 3},
  "until_ms": 6000,
  "script": [
    {"do": "drift", "node": 1, "ppm": -40000},
    {"do": "drift", "node": 2, "ppm": -70000},
    {"do": "drift", "node": 3, "ppm": -100000}] }"#,
);

const APART: Preset = preset(
    ("drifting-apart", "Clock drift causes clock skew"),
    "All clocks start on time and are never synchronized. With clock drift, one gains 1 ms per \
        second and another loses as much. After a minute their difference, the clock skew, is 120 \
        ms.",
    "Two clocks drift away from true time in opposite directions.",
    r#"
{
  "protocol": "clocks",
  "cast": {"servers": 1, "nodes": 2},
  "until_ms": 60000,
  "settings": {"mode": "none", "spread_ms": 0},
  "script": [
    {"do": "drift", "node": 1, "ppm": 1000},
    {"do": "drift", "node": 2, "ppm": -1000}] }"#,
);

const FAIR: Preset = preset(
    ("cristian-fair", "Cristian's algorithm with symmetric delay"),
    "In Cristian's algorithm, a node sets its clock to the server's timestamp plus half the \
        round-trip time (RTT). Request and reply each take 30 ms here, so the estimate is exact.",
    "Clocks start up to 500 ms behind, and are on time after one reply.",
    r#"
{
  "protocol": "clocks",
  "until_ms": 3000,
  "latency": {"model": "constant", "ms": 30} }"#,
);

const LOPSIDED: Preset = preset(
    (
        "cristian-lopsided",
        "Cristian's algorithm with asymmetric delay",
    ),
    "The request takes 10 ms and the reply 50 ms. Cristian's algorithm assumes RTT/2 = 30 ms, so \
        the clock ends up 20 ms behind. A node measures only the round trip, so it cannot detect \
        asymmetric delay.",
    "The nodes agree with each other, but all are 20 ms behind the time server.",
    r#"
{
  "protocol": "clocks",
  "until_ms": 3000,
  "latency": {"model": "constant", "ms": 10},
  "script": [{"do": "slow", "from": 0, "extra_ms": 40}] }"#,
);

const EXERCISE: Preset = preset(
    (
        "cristian-three-round-trips",
        "Cristian's algorithm: the best of three round trips",
    ),
    "An exercise from Coulouris et al.: a node measures round-trip times of 22, 25 and 20 ms. The \
        fastest reply carries the timestamp 10:54:28.342. By Cristian's algorithm, the node sets its \
        clock to 10:54:28.352, with an error bound of ±10 ms.",
    "After the third reply, the card shows the new time and its error bound.",
    r#"
{
  "protocol": "clocks",
  "cast": {"servers": 1, "nodes": 1},
  "until_ms": 500,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"round_trips": "22, 25, 20", "time_of_day": "10:54:28.285"} }"#,
);

const MINIMUM: Preset = preset(
    (
        "cristian-minimum-delay",
        "Cristian's algorithm with a minimum delay",
    ),
    "The round-trip times are 22, 25 and 20 ms, and every message is known to take at least 8 ms. \
        Cristian's algorithm still sets the clock to 10:54:28.352, but the error bound shrinks from \
        ±10 ms to RTT/2 − 8 ms = ±2 ms.",
    "The time is the same as without a minimum delay, and the error bound is smaller.",
    r#"
{
  "protocol": "clocks",
  "cast": {"servers": 1, "nodes": 1},
  "until_ms": 500,
  "latency": {"model": "constant", "ms": 10},
  "settings": {"round_trips": "22, 25, 20", "min_delay_ms": 8, "time_of_day": "10:54:28.285"} }"#,
);

const FILTER: Preset = preset(
    ("ntp-filter", "NTP filters out network jitter"),
    "Message delays vary (jitter), and a few are very long. NTP keeps the last 8 samples and \
        uses the one with the smallest error bound: half its round-trip delay, plus a little for its age.",
    "Slow replies do not disturb the clocks.",
    r#"
{
  "protocol": "clocks",
  "until_ms": 18000,
  "latency": {"model": "exponential", "min_ms": 10, "mean_ms": 15},
  "settings": {"mode": "ntp", "process_ms": 30} }"#,
);

const AVERAGE: Preset = Preset {
    expects: NOT_MONOTONIC,
    ..preset(
        ("nobody-knows-the-time", "The Berkeley algorithm"),
        "No node has an accurate clock. In the Berkeley algorithm, a coordinator polls all clocks, \
            averages them and sends each node its adjustment. This is internal synchronization: the \
            clocks agree with each other, not with true time.",
        "The clocks converge on their average.",
        r#"
{
  "protocol": "clocks",
  "until_ms": 5000,
  "latency": {"model": "constant", "ms": 20},
  "settings": {"mode": "berkeley", "slew": false} }"#,
    )
};

const FALSE: Preset = Preset {
    expects: NOT_MONOTONIC,
    ..preset(
        ("one-false-clock", "Berkeley: a fault-tolerant average"),
        "One clock is set 5 s ahead. The Berkeley algorithm takes a fault-tolerant average: it uses \
            only clocks within 1 s of each other, so the outlier is ignored.",
        "Four clocks agree, and the outlier is corrected.",
        r#"
{
  "protocol": "clocks",
  "until_ms": 5000,
  "latency": {"model": "constant", "ms": 20},
  "settings": {"mode": "berkeley", "gamma_ms": 1000, "slew": false},
  "script": [{"do": "set-clock", "node": 4, "offset_ms": 5000}] }"#,
    )
};

const BACK: Preset = Preset {
    counterpart: Some("slowed-down"),
    expects: NOT_MONOTONIC,
    ..preset(
        ("step-back", "Stepping a clock back violates monotonicity"),
        "A clock is 300 ms ahead and is stepped back at once. This violates monotonicity: the same \
            times occur twice, so a later event can get an earlier timestamp.",
        "One clock jumps backwards.",
        r#"
{
  "protocol": "clocks",
  "until_ms": 3000,
  "latency": {"model": "constant", "ms": 20},
  "settings": {"slew": false},
  "script": [{"at_ms": 1500, "do": "set-clock", "node": 1, "offset_ms": 300}] }"#,
    )
};

const SLOWED: Preset = Preset {
    counterpart: Some("step-back"),
    ..preset(
        ("slowed-down", "Slewing keeps a clock monotonic"),
        "A clock is 300 ms ahead. With slewing it never steps back: it runs 0.05 % (500 ppm) slower \
            until it is on time. Correcting 300 ms takes 10 minutes. Real NTP would step an offset above \
            125 ms.",
        "The clock stays ahead, and its offset shrinks slowly.",
        r#"
{
  "protocol": "clocks",
  "until_ms": 60000,
  "latency": {"model": "constant", "ms": 20},
  "script": [{"at_ms": 1500, "do": "set-clock", "node": 1, "offset_ms": 300}] }"#,
    )
};
