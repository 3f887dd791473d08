//! Chooses the presets of a system that the gallery lists first.

use quorumscope_engine::declarations::preset::Preset;

/// The largest number of a system's presets that are listed before *More scenarios*.
const MAX_FEATURED: usize = 12;

/// Returns the preset names in `featured.txt`, which lists the most useful presets of the systems
/// that have too many to show at once.
fn chosen() -> impl Iterator<Item = &'static str> {
    let lines = include_str!("featured.txt").lines();
    lines
        .filter(|line| !line.starts_with('#'))
        .flat_map(str::split_whitespace)
}

/// Splits a system's presets into those to list first and the rest. If `featured.txt` names fewer
/// than twelve, the earliest of the others fill the remaining places.
pub(super) fn split(presets: &[&'static Preset]) -> (Vec<&'static Preset>, Vec<&'static Preset>) {
    if presets.len() <= MAX_FEATURED {
        return (presets.to_vec(), Vec::new());
    }
    let mut featured = presets.to_vec();
    // The sort is stable, so it moves the chosen presets to the front and otherwise keeps the
    // order.
    featured.sort_by_cached_key(|preset| !chosen().any(|name| name == preset.name));
    let rest = featured.split_off(MAX_FEATURED);
    // The presets of one chapter are brought together, so that its heading appears only once.
    featured.sort_by_key(|preset| {
        let mut in_order = presets.iter();
        in_order.position(|other| other.chapter == preset.chapter)
    });
    (featured, rest)
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_engine::registry;
    use quorumscope_systems::LISTED;

    fn names(presets: &[&'static Preset]) -> Vec<&'static str> {
        presets.iter().map(|preset| preset.name).collect()
    }

    #[test]
    fn each_preset_is_listed_once_and_at_most_twelve_of_a_system_come_first() {
        for system in LISTED {
            let all = registry::system(system.name).presets();
            let (first, rest) = split(all);
            assert_eq!(first.len(), all.len().min(12), "{}", system.name);
            assert_eq!(names(&first).first(), names(all).first());
            for demo in registry::system(system.name).demos() {
                assert!(names(&first).contains(&demo.name), "{}", demo.name);
            }
            let mut listed = names(&[first, rest].concat());
            let mut expected = names(all);
            listed.sort_unstable();
            expected.sort_unstable();
            assert_eq!(listed, expected);
        }
    }

    #[test]
    fn each_chosen_name_is_a_preset_that_comes_first() {
        let first = LISTED
            .iter()
            .map(|system| split(registry::system(system.name).presets()).0);
        let first = names(&Vec::from_iter(first.flatten()));
        let others = Vec::from_iter(chosen().filter(|name| !first.contains(name)));
        assert_eq!(others, [""; 0]);
        assert_ne!(chosen().count(), 0);
    }
}
