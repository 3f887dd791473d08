//! Reads the README and the guides for contributors.

use crate::read;

/// The paths of the README and the guides, from the repository root.
pub const DOCUMENTS: [&str; 11] = [
    "README.md",
    "ARCHITECTURE.md",
    "CONTRIBUTING.md",
    "docs/maintainers/testing.md",
    "docs/maintainers/performance.md",
    "docs/maintainers/translating.md",
    "docs/maintainers/loading.md",
    "docs/maintainers/places.md",
    "docs/maintainers/simulation.md",
    "docs/maintainers/analyses.md",
    "docs/maintainers/system-crates.md",
];

/// Fails with a line for each fault that `look` finds in a document.
pub fn check(look: impl Fn(&str) -> Vec<String>) {
    let faults = |name: &&str| -> Vec<String> {
        let found = look(&read(name)).into_iter();
        found.map(|fault| format!("{name}: {fault}")).collect()
    };
    let found: Vec<String> = DOCUMENTS.iter().flat_map(faults).collect();
    assert!(found.is_empty(), "{found:#?}");
}

/// Returns the bodies of the fenced blocks in a language.
pub fn blocks<'a>(text: &'a str, language: &str) -> Vec<&'a str> {
    let fenced = text.split("```").skip(1).step_by(2);
    let split = fenced.filter_map(|block| block.split_once('\n'));
    split
        .filter(|(word, _)| *word == language)
        .map(|(_, body)| body)
        .collect()
}

/// Returns the inline code spans outside fenced blocks.
pub fn spans(text: &str) -> Vec<&str> {
    let prose = text.split("```").step_by(2);
    prose
        .flat_map(|part| part.split('`').skip(1).step_by(2))
        .collect()
}
