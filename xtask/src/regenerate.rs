//! `cargo xtask regenerate`: rewrites the files that are generated from a system.
//!
//! These files are written by the tests that normally compare them, so this task runs those tests
//! with `UPDATE_GOLDENS` set.

use crate::unit_tests;
use anyhow::Result;
use xshell::cmd;
use xtask::project;

/// Filters for the tests in the programs `it` and `cli` that write generated files.
const INTEGRATION_TESTS: [&str; 5] = [
    "goldens::",
    "reference::",
    "the_corpus_has_every_feature_of_this_version",
    "runs_refute_only_the_known_outcomes",
    "the_table_of_every_system_is_unchanged",
];

/// Filters for the unit tests of the page and its model that write generated files. The last three
/// take minutes, unless `SYSTEMS` selects one system.
const UNIT_TESTS: [&str; 5] = [
    "the_names_of_the_buttons_are_unchanged",
    "page::stills::",
    "the_figures_of_presets_and_experiments_are_unchanged",
    "every_button_gives_a_story_that_rests_in_time",
    "the_stories_of_the_opening_runs_and_experiments_are_unchanged_and_brief",
];

/// Rewrites a system's goldens, the reference, the schema and the stills, and stores the links of
/// new presets.
pub(crate) fn run(system: &str) -> Result<()> {
    let shell = project::shell()?;
    shell.set_var("UPDATE_GOLDENS", "1");
    shell.set_var("KEEP_LINKS", "1");
    shell.set_var("SYSTEMS", system);
    let libraries = unit_tests::selection(&["quorumscope-model".to_owned()]);
    for (targets, filters) in [
        // Check the presets first. With a mistake in a preset, all other tests fail without naming
        // its line.
        (
            "--test it",
            &["presets::every_file_opens_as_its_preset"][..],
        ),
        ("--test it --test cli", &INTEGRATION_TESTS),
        (&libraries, &UNIT_TESTS),
    ] {
        let targets = targets.split(' ');
        cmd!(
            shell,
            "cargo test --locked --no-fail-fast {targets...} -- --include-ignored --quiet {filters...}"
        )
        .run()?;
    }
    Ok(())
}
