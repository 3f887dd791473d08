//! Systems name their message kinds and stages with the constants that `declare!` generates.
//!
//! A bare index still compiles after the declarations are reordered, and then mislabels messages.
//! These tests look for the usual ways of writing one.

use quorumscope_tidy::sources;

/// The texts after which a number is the index of a message kind or of a stage.
const BEFORE_INDEX: [&str; 8] = [
    " kind: ",
    " stage: ",
    "reached(",
    "KINDS[",
    "STAGES[",
    ".sent[",
    "transit.kind == ",
    "stage == ",
];

/// Returns the lines of `code` that have a number where a generated constant belongs.
fn bare_indices<'a>(code: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    let is_number = |text: &str| text.starts_with(|first: char| first.is_ascii_digit());
    let has_number_after = |line: &str, before: &str| line.split(before).skip(1).any(is_number);
    let mut found = Vec::new();
    let mut in_kind_method = false;
    for line in code {
        if line.contains("fn kind(&self) -> usize") {
            in_kind_method = true;
        } else if line == "    }" {
            in_kind_method = false;
        }
        let returns_number =
            in_kind_method && (has_number_after(line, "=> ") || is_number(line.trim_start()));
        if returns_number
            || BEFORE_INDEX
                .iter()
                .any(|before| has_number_after(line, before))
        {
            found.push(line.trim());
        }
    }
    found
}

#[test]
fn no_system_has_a_bare_index() {
    let mut found = Vec::new();
    for source in sources(&["core/systems", "core/bft", "tests/echo"]) {
        for line in bare_indices(source.code()) {
            found.push(format!("{}: {line}", source.path));
        }
    }
    assert!(
        found.is_empty(),
        "use a constant of the declarations' module `index`: {found:#?}"
    );
}

#[test]
fn a_bare_index_is_told_from_other_numbers() {
    let code = [
        "    fn kind(&self) -> usize {",
        "        match self {",
        "            Self::Prepare(_) => 2,",
        "            Self::Ack(1) => index::ACK,",
        "        }",
        "    }",
        "            Self::Prepare(_) => 32,",
        "        out.claim(reached(1, label));",
        "        out.claim(reached(HELD, label(0)));",
    ];
    assert_eq!(
        bare_indices(code.into_iter()),
        ["Self::Prepare(_) => 2,", "out.claim(reached(1, label));"]
    );
}
