//! Benchmarks the real command. A picture's time is compared with a plain run's, and each job's
//! time with that of a job a tenth as large.
//!
//! The benchmark prints Markdown tables. Run it on an idle machine.

mod timing;

use serde_json::{Value, json};
use timing::{attempted, timed};

const RUN: &str = "run -";
const STILL: &str = "export figure-html - --page /";
const STRIP: &str = "export story-svg -";

/// Returns the shortest of three timings, in seconds.
fn best(command: &str, scenario: &Value) -> f64 {
    let times = (0..3).map(|_| timed(command, scenario).0);
    times.fold(f64::MAX, f64::min)
}

fn requests(nodes: u32, count: u32) -> Value {
    json!({ "nodes": nodes, "workload": { "requests": count }, "until_ms": 10_000_000 })
}

/// Returns a scenario in which Raft's servers crash and restart in turn.
fn actions(count: u32) -> Value {
    let action = |index: u32| {
        let what = ["crash", "restart"][index as usize % 2];
        json!({ "at_ms": 100 * index + 50, "do": what, "node": index / 2 % 5 })
    };
    let script = Value::from_iter((0..count).map(action));
    json!({ "protocol": "raft", "until_ms": 100 * count, "script": script })
}

fn pictures() {
    println!("| Scenario | `run`, in s | Still, in runs | Strip, in stills |\n|---|--:|--:|--:|");
    for (name, scenario) in [
        ("pBFT, 4 replicas", json!({})),
        ("pBFT, 256 replicas", json!({ "nodes": 256 })),
        ("pBFT, 1,024 replicas", json!({ "nodes": 1024 })),
        ("pBFT, 31 replicas, 2,000 requests", requests(31, 2000)),
        ("Raft, 4,000 actions", actions(4000)),
    ] {
        let [run, still, strip] = [RUN, STILL, STRIP].map(|command| best(command, &scenario));
        let runs = still / run;
        let stills = strip / still;
        println!("| {name} | {run:.2} | {runs:.1} | {stills:.1} |");
    }
}

fn growth() {
    println!(
        "\n| Command | 3,000 requests, in s | Against 300 | 4,000 actions, in s | Against 400 |"
    );
    println!("|---|--:|--:|--:|--:|");
    let formats = ["events-csv", "events-jsonl", "metrics-csv", "stage-svg"];
    let exports = formats.map(|format| format!("export {format} -"));
    let others = [RUN, STILL, STRIP, "link -", "failures -"];
    for command in others.into_iter().chain(exports.iter().map(String::as_str)) {
        let pairs = [
            [300, 3000].map(|count| requests(7, count)),
            [400, 4000].map(actions),
        ];
        let cells = pairs.map(|pair| {
            let [usual, large] = pair.map(|scenario| best(command, &scenario));
            ratio_cells(usual, large)
        });
        println!("| `{command}` | {} |", cells.join(" | "));
    }
}

/// Returns a scenario in which replica 1 lies in one PREPARE of each request.
fn lies(count: u32) -> Value {
    let lie = |index: u32| {
        json!({
            "at_ms": 300 * index, "do": "dictate", "from": 1, "to": 2 + index % 2,
            "kinds": ["prepare"], "choice": "other-digest",
        })
    };
    json!({
        "workload": { "requests": count, "gap_ms": 100 },
        "until_ms": 400 * count + 3000,
        "script": Value::from_iter((0..count).map(lie)),
    })
}

/// Returns a scenario in which pBFT's client writes one new key after another, and reads each back.
fn keys(count: u32) -> Value {
    let request = |index: u32| {
        let mut action = json!({ "at_ms": 1000 + 400 * index, "do": "read", "key": index / 2 });
        if index.is_multiple_of(2) {
            action["do"] = "write".into();
            action["value"] = format!("value-{index:010}").into();
        }
        action
    };
    json!({
        "workload": { "requests": 0 },
        "until_ms": 400 * count + 3000,
        "script": Value::from_iter((0..count).map(request)),
    })
}

/// Returns a scenario in which Raft's servers pause in turn, under steady requests.
fn pauses(count: u32) -> Value {
    let pause = |index: u32| {
        let at = 1000 + 400 * index;
        json!({ "at_ms": at, "until_ms": at + 200, "do": "pause", "node": index % 5 })
    };
    json!({
        "protocol": "raft",
        "workload": { "requests": count, "gap_ms": 200 },
        "until_ms": 400 * count + 3000,
        "script": Value::from_iter((0..count).map(pause)),
    })
}

/// Returns a scenario in which the two generals' messages are duplicated by faults that all
/// overlap.
fn overlapping_faults(count: u32) -> Value {
    let fault = |index: u32| {
        let at = f64::from(500 * index) / f64::from(count);
        json!({ "at_ms": at, "until_ms": 900, "do": "duplicate" })
    };
    let script = Value::from_iter((0..count).map(fault));
    json!({ "protocol": "armies", "settings": { "acks": 10 }, "script": script })
}

/// Returns a scenario whose actions each pause all 1,024 replicas, so that the expanded script is
/// too long and is refused.
fn too_many_pauses(count: u32) -> Value {
    let pause = |index: u32| json!({ "at_ms": 10 * index, "until_ms": 10 * index + 5, "do": "pause", "node": "replicas" });
    json!({ "nodes": 1024, "script": Value::from_iter((0..count).map(pause)) })
}

/// Returns two table cells: the time for the larger of two inputs, and the ratio of the two times.
fn ratio_cells(usual: f64, large: f64) -> String {
    format!("{large:.2} | {:.1}", large / usual)
}

fn long_scripts() {
    println!("\n| Script | Command | 5,000 actions, in s | Against 500 |\n|---|---|--:|--:|");
    let lengths = [500, 5000];
    for (name, scenarios) in [
        ("lies", lengths.map(lies)),
        ("keys", lengths.map(keys)),
        ("pauses", lengths.map(pauses)),
        ("overlapping faults", lengths.map(overlapping_faults)),
    ] {
        for command in [RUN, STILL, STRIP, "export stage-svg -"] {
            let [usual, large] = scenarios.each_ref().map(|scenario| best(command, scenario));
            println!("| {name} | `{command}` | {} |", ratio_cells(usual, large));
        }
    }
    let [usual, large] = lengths.map(|count| {
        let (seconds, _, is_refused) = attempted(RUN, &too_many_pauses(count));
        assert!(is_refused, "the script should exceed the limit");
        seconds
    });
    println!("| refused | `{RUN}` | {} |", ratio_cells(usual, large));
}

/// Returns the link of a figure that changes its latency three times, and opens at the last
/// position.
fn further_positions(requests: u32) -> Value {
    let figure = "figure=latency:10..400&then=latency:20,latency:30,latency:40&present=99";
    format!("?requests={requests}&until=1000000&{figure}").into()
}

/// Returns a scenario in which one more replica crashes than pBFT tolerates, so that the outcome
/// names all of them as its cause.
fn lost_quorum(tolerated: u32) -> Value {
    let crash = |node: u32| json!({ "do": "crash", "node": node });
    json!({ "nodes": 3 * tolerated + 1, "script": Value::from_iter((0..=tolerated).map(crash)) })
}

fn maps_and_figures() {
    println!("\n| Job | Large input, in s | Against the usual one |\n|---|--:|--:|");
    let map = "export bound-csv -";
    for (name, command, scenarios) in [
        (
            "the map, 30 requests against 3",
            map,
            [3, 30].map(|count| requests(4, count)),
        ),
        (
            "the map, oral generals against pBFT",
            map,
            [json!({}), json!({ "protocol": "generals" })],
        ),
        (
            "`then`, 300 requests against 30",
            STILL,
            [30, 300].map(further_positions),
        ),
        (
            "an ending, 41 crashes against 5",
            STILL,
            [4, 40].map(lost_quorum),
        ),
    ] {
        let [usual, large] = scenarios.map(|scenario| best(command, &scenario));
        println!("| {name} | {} |", ratio_cells(usual, large));
    }
}

fn main() {
    pictures();
    growth();
    long_scripts();
    maps_and_figures();
}
