//! Long loops run on a fixed quarter of their presets and seeds.
//!
//! The variable `UNSAMPLED` lists the systems whose loops run whole, as in `raft,paxos`, or is `all`.
//! The slow tier sets it, and so do the checks of a changed system. A test of stored data or of a
//! golden file does not sample.

use quorumscope_engine::declarations::preset::Preset;
use quorumscope_engine::registry;
use std::ops::{Div, Range};
use std::path::Path;
use std::sync::LazyLock;

const ONE_IN: u8 = 4;
const ALL: &str = "all";

/// Stands for the system in a loop whose seeds draw theirs. It runs whole if any system does.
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

fn is_whole(system: &str) -> bool {
    UNSAMPLED
        .iter()
        .any(|name| name == ALL || name == system || system == MIXED)
}

/// The presets to try, always with those that the list of systems opens.
#[must_use]
pub fn presets() -> Vec<&'static Preset> {
    let systems = registry::known().into_iter();
    systems.flat_map(|spec| presets_of(spec.name)).collect()
}

fn presets_of(system: &'static str) -> impl Iterator<Item = &'static Preset> {
    let all = registry::system(system).presets();
    let mut chosen = Vec::from_iter(part(system, all).map(|preset| preset.name));
    chosen.extend(registry::system(system).opening().preset);
    chosen.extend(
        registry::system(system)
            .demos()
            .iter()
            .map(|demo| demo.name),
    );
    all.iter()
        .copied()
        .filter(move |preset| chosen.contains(&preset.name))
}

/// The seeds to try: the first ones of a range, and at least one.
#[must_use]
pub fn seeds(system: &str, all: Range<u64>) -> Range<u64> {
    all.start..all.start + count(system, all.end - all.start)
}

/// How many of this number of random cases to try.
#[must_use]
pub fn count<T: From<u8> + Div<Output = T> + Ord>(system: &str, all: T) -> T {
    if is_whole(system) {
        all
    } else {
        (all / ONE_IN.into()).max(1.into())
    }
}

/// The items of any other long list to try, from its first on.
pub fn part<I: IntoIterator>(system: &str, all: I) -> std::iter::StepBy<I::IntoIter> {
    all.into_iter()
        .step_by(if is_whole(system) { 1 } else { ONE_IN.into() })
}

/// How often a case must occur in the sample, if it must occur this often in the whole loop.
#[must_use]
pub fn least<T: From<u8> + Div<Output = T> + Ord>(of_all: T) -> T {
    count(ALL, of_all)
}
