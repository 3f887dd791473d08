//! Runs test files in `tests/browser/`, whole or in part.
//!
//! Each file runs in its own Node process, whose cost is measured. A file's report is printed in
//! one piece, so that the reports of files that run together do not mix.

use crate::{browser, costs, project};
use anyhow::{Result, ensure};
use rayon::prelude::*;
use std::path::Path;

/// A selection of the tests in one file.
pub struct Selection {
    /// The file's name in `tests/browser/`.
    pub file: String,
    /// The complete titles of the tests. Empty to select all tests of the file.
    pub titles: Vec<String>,
}

/// Runs these tests on the page in the folder `page`, and on a release's files in `downloads`.
pub fn run_selected(files: &[Selection], page: &Path, downloads: Option<&Path>) -> Result<()> {
    // Two files at a time: a browser often waits, and one alone would leave a core idle.
    let pool = rayon::ThreadPoolBuilder::new().num_threads(2).build()?;
    let failure = |selection: &Selection| {
        Some(format!(
            "{}: {:#}",
            selection.file,
            selection.run(page, downloads).err()?
        ))
    };
    let failures: Vec<_> = pool.install(|| files.iter().par_bridge().filter_map(failure).collect());
    ensure!(failures.is_empty(), failures.join("; "));
    Ok(())
}

impl Selection {
    /// Selects all tests of a file.
    pub const fn whole(file: String) -> Self {
        let titles = Vec::new();
        Self { file, titles }
    }

    /// Runs the tests, and prints their report in one piece.
    fn run(&self, page: &Path, downloads: Option<&Path>) -> Result<()> {
        let shell = project::shell()?;
        let runner = costs::runner(Some(&self.file));
        let output = browser::with_browsers(shell.cmd(&runner[0]).args(&runner[1..]))
            .env("QUORUMSCOPE_PAGE", page)
            .envs(downloads.map(|folder| ("RELEASED", folder)))
            .env_remove("FORCE_COLOR")
            .args(["node", "--test", "--test-reporter=spec"])
            .args(self.titles.iter().map(|title| selector(title)))
            .arg(format!("tests/browser/{}", self.file))
            .ignore_status()
            .output()?;
        let bytes = [output.stdout, output.stderr].concat();
        let report = String::from_utf8_lossy(&bytes);
        println!("\n-- {}\n{}", self.file, report.trim_end());
        costs::record_browser_tests(&self.file, &report)?;
        ensure!(output.status.success(), "a test failed");
        // Node succeeds even if a pattern matches no test.
        let missing = Vec::from_iter(
            self.titles
                .iter()
                .filter(|title| !has_passed(&report, title)),
        );
        ensure!(missing.is_empty(), "selected, but not run: {missing:?}");
        Ok(())
    }
}

/// Returns Node's argument that selects the test with exactly this title.
fn selector(title: &str) -> String {
    let escape = |character| r"\^$.*+?()[]{}|/".contains(character).then_some('\\');
    let characters = title
        .chars()
        .flat_map(|character| [escape(character), Some(character)]);
    format!(
        "--test-name-pattern=^{}$",
        String::from_iter(characters.flatten())
    )
}

fn has_passed(report: &str, title: &str) -> bool {
    let mut passed = report.lines().filter_map(|line| {
        line.strip_prefix("✔ ")?
            .strip_suffix("ms)")?
            .rsplit_once(" (")
    });
    passed.any(|(reported, _)| reported == title)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_title_is_matched_literally() {
        assert_eq!(selector("?n=3f+1"), r"--test-name-pattern=^\?n=3f\+1$");
    }

    #[test]
    fn a_renamed_or_skipped_test_has_not_passed() {
        let report = "✔ it plays (dark) (1.5ms)\n﹣ it stops (0.1ms) # SKIP\n";
        assert!(has_passed(report, "it plays (dark)"));
        assert!(!has_passed(report, "it plays") && !has_passed(report, "it stops"));
    }
}
