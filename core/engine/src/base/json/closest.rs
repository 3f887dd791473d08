//! "Did you mean" suggestions by Levenshtein distance.

/// Returns the name that is nearest to `text`, if it is near enough for `text` to be a typo.
pub fn closest<'a>(text: &str, names: &[&'a str]) -> Option<&'a str> {
    let text: String = text
        .chars()
        .take(64)
        .collect::<String>()
        .to_ascii_lowercase();
    let with_distance = |name: &&'a str| {
        let distance = strsim::levenshtein(&text, name);
        // Allow one edit, plus one for every four characters.
        let allowed = 1 + name.len().min(text.len()) / 4;
        (distance <= allowed).then_some((distance, *name))
    };
    let found = names
        .iter()
        .filter_map(with_distance)
        .min_by_key(|(distance, _)| *distance);
    found.map(|(_, name)| name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_near_misses_get_a_suggestion() {
        let names = ["crash", "restart", "partition", "view_timeout_ms"];
        assert_eq!(closest("crahs", &names), Some("crash"));
        assert_eq!(closest("Partitions", &names), Some("partition"));
        assert_eq!(closest("view_timeout", &names), Some("view_timeout_ms"));
        assert_eq!(closest("viewtimeout_ms", &names), Some("view_timeout_ms"));
        assert_eq!(closest("", &names), None);
        assert_eq!(closest("xyzzy", &names), None);
    }
}
