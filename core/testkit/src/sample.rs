//! Shortens long test loops, by running them on a fixed quarter of their presets and seeds.
//!
//! The environment variable `UNSAMPLED` lists the systems whose loops run in full, as in
//! `raft,paxos`, or is `all`. The slow tier of tests sets the variable, and so do the checks of a
//! changed system. A test of stored data or of a golden file never samples.

use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::registry;
use std::ops::{Div, Range};
use std::path::Path;
use std::sync::LazyLock;

const ONE_IN: u8 = 4;
const ALL: &str = "all";

/// The name to use in place of a system, in a loop whose seeds choose the system. Such a loop runs
/// in full if any system does.
pub const MIXED: &str = "";

#[expect(
    clippy::disallowed_methods,
    reason = "it selects runs, and changes none"
)]
static UNSAMPLED: LazyLock<Vec<String>> = LazyLock::new(|| {
    let list = std::env::var("UNSAMPLED").unwrap_or_default();
    let systems = Path::new(env!("CARGO_MANIFEST_DIR")).with_file_name("systems");
    let names = Vec::from_iter(list.split_terminator(',').map(String::from));
    for name in &names {
        assert!(
            name == ALL || systems.join(name).is_dir(),
            "UNSAMPLED: {name} is no system"
        );
    }
    names
});

/// Returns whether the loops of this system run in full.
fn is_whole(system: &str) -> bool {
    UNSAMPLED
        .iter()
        .any(|name| name == ALL || name == system || system == MIXED)
}

/// Returns the presets to try. The sample always includes the presets that the list of systems
/// opens.
#[must_use]
pub fn presets() -> Vec<&'static Preset> {
    let systems = registry::known().into_iter();
    systems.flat_map(|spec| presets_of(spec.name)).collect()
}

fn presets_of(system: &'static str) -> impl Iterator<Item = &'static Preset> {
    let all_presets = registry::system(system).presets();
    let mut chosen = Vec::from_iter(part(system, all_presets).map(|preset| preset.name));
    chosen.extend(registry::system(system).opening().preset);
    chosen.extend(
        registry::system(system)
            .demos()
            .iter()
            .map(|demo| demo.name),
    );
    all_presets
        .iter()
        .copied()
        .filter(move |preset| chosen.contains(&preset.name))
}

/// Returns the seeds to try: the first seeds of the range, and at least one.
#[must_use]
pub fn seeds(system: &str, all: Range<u64>) -> Range<u64> {
    all.start..all.start + count(system, all.end - all.start)
}

/// Returns how many of `all` random cases to try.
#[must_use]
pub fn count<T: From<u8> + Div<Output = T> + Ord>(system: &str, all: T) -> T {
    if is_whole(system) {
        all
    } else {
        (all / ONE_IN.into()).max(1.into())
    }
}

/// Returns the items of any other long list to try, beginning with its first item.
pub fn part<I: IntoIterator>(system: &str, all: I) -> std::iter::StepBy<I::IntoIter> {
    all.into_iter()
        .step_by(if is_whole(system) { 1 } else { ONE_IN.into() })
}

/// Returns how often a case must occur in the sample, if it must occur `of_all` times in the whole
/// loop.
#[must_use]
pub fn least<T: From<u8> + Div<Output = T> + Ord>(of_all: T) -> T {
    count(ALL, of_all)
}
