//! Measures the speed-up from a second thread, in two example systems.

use super::timed;
use serde_json::json;

pub(super) fn table() {
    const RUNS: u32 = 4000;
    println!("| Command | System | Runs per second, one thread | Two threads, relative |");
    println!("|---|---|--:|--:|");
    let sweep = format!(
        "sweep - --vary workload.gap_ms=20..400:20 --seeds {}",
        RUNS / 20
    );
    for command in [format!("search - --runs {RUNS}"), sweep] {
        for system in ["pbft", "raft"] {
            let scenario = json!({ "protocol": system });
            let time = |threads| timed(&format!("{command} --threads {threads}"), &scenario).0;
            let pairs = [(); 3].map(|()| (time(1), time(2)));
            let best =
                |side: fn(&(f64, f64)) -> f64| pairs.iter().map(side).fold(f64::MAX, f64::min);
            let one = best(|pair| pair.0);
            let two = best(|pair| pair.1);
            let name = command.split(' ').next().unwrap_or_default();
            let rate = f64::from(RUNS) / one;
            let ratio = one / two;
            println!("| `{name}` | {system} | {rate:.0} | {ratio:.2} |");
        }
    }
}
