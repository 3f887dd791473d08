//! Times the real command: a picture against a run, and each job against a tenth of it.
//!
//! It prints Markdown tables. Run it on an idle machine.

mod timing;

use serde_json::{Value, json};
use timing::timed;

const RUN: &str = "run -";
const STILL: &str = "export figure-html - --page /";
const STRIP: &str = "export story-svg -";

/// The best of three, in seconds.
fn best(command: &str, scenario: &Value) -> f64 {
    let times = (0..3).map(|_| timed(command, scenario).0);
    times.fold(f64::MAX, f64::min)
}

fn requests(nodes: u32, count: u32) -> Value {
    json!({ "nodes": nodes, "workload": { "requests": count }, "until_ms": 10_000_000 })
}

/// Raft's servers crash and restart in turn.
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
            format!("{large:.2} | {:.1}", large / usual)
        });
        println!("| `{command}` | {} |", cells.join(" | "));
    }
}

fn main() {
    pictures();
    growth();
}
