//! Benchmarks the real command: two threads against one, and the search for each removable rule.
//!
//! The benchmark prints Markdown tables. Run it on an idle machine.

mod threads;
#[path = "../timing/mod.rs"]
mod timing;

use quorumscope_engine::registry;
use quorumscope_systems::LISTED;
use serde_json::json;
use timing::timed;

fn rules() {
    println!("\n| System | Rules found | Most runs | Most seconds |\n|---|--:|--:|--:|");
    for system in LISTED {
        let rules = registry::system(system.name).removable();
        let mut found = 0;
        let mut most_runs = 0;
        let mut most_seconds = 0.0_f64;
        for rule in rules {
            let scenario = json!({ "protocol": system.name, "settings": { "broken": rule.name } });
            let (seconds, told) = timed("search - --seconds 10 --threads 2", &scenario);
            let line = told.lines().find_map(|line| line.strip_prefix("Run "));
            let run = line.and_then(|line| line.split(' ').next()?.parse::<u64>().ok());
            found += usize::from(run.is_some());
            most_runs = most_runs.max(run.unwrap_or(0));
            most_seconds = most_seconds.max(seconds);
        }
        let name = system.name;
        let all = rules.len();
        println!("| {name} | {found} of {all} | {most_runs} | {most_seconds:.1} |");
    }
}

fn main() {
    threads::table();
    rules();
}
