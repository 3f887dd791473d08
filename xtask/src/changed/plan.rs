//! Maps changed paths to the checks that they need.
//!
//! The tests of a system or a feature, and a changed test file itself, are found by name.
//! `tests/changed.json` covers all other paths: it lists path prefixes together with the checks
//! that they select, and all matching entries count. A path that nothing matches selects the whole
//! quick tier.

use crate::{browser_tests, steps, subjects, unit_tests};
use anyhow::{Context, Result, bail};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use xtask::project;

const FILE: &str = "tests/changed.json";

/// The contents of `tests/changed.json`: for each list of prefixes, the names of its checks by
/// kind. Spaces separate both prefixes and names.
type Table = BTreeMap<String, BTreeMap<String, String>>;
type Names = BTreeSet<String>;

/// The checks that a change needs.
#[derive(Debug, Default)]
pub(super) struct Plan {
    /// Whole steps of `cargo xtask test`.
    pub(super) steps: Names,
    /// The changed systems, each of which has a test program.
    pub(super) systems: Names,
    /// Other Rust test programs.
    pub(super) programs: Names,
    /// Modules of the program `it`.
    pub(super) modules: Names,
    /// The packages whose unit tests run.
    pub(super) libraries: Names,
    /// The build tools whose unit tests run. These packages use another Cargo profile.
    pub(super) tools: Names,
    /// Test files in `tests/browser/`, without their extensions.
    pub(super) browser: Names,
    /// The paths that nothing maps, which select the quick tier.
    unknown: Names,
}

fn table() -> Result<Table> {
    serde_json::from_str(&project::shell()?.read_file(FILE)?).context(FILE)
}

/// Returns the name of the file or folder in `parent` that `path` leads through, without any
/// extensions.
fn name_in<'a>(parent: &str, path: &'a str) -> Option<&'a str> {
    path.strip_prefix(parent)?.split(['/', '.']).next()
}

fn exists(path: &str) -> bool {
    project::root().join(path).is_file()
}

impl Plan {
    pub(super) fn of(paths: &[&str]) -> Result<Self> {
        let table = table()?;
        let mut plan = Self::default();
        for path in paths {
            plan.add_lints(path);
            let is_test = plan.add_test_file(path);
            if !is_test {
                plan.add_subject(path)?;
            }
            // A changed test file matches only prefixes that name tests, and not those of the
            // sources around it.
            let matches =
                |prefix: &str| path.starts_with(prefix) && (!is_test || prefix.contains("tests/"));
            let rules = Vec::from_iter(table.iter().filter_map(|(prefixes, checks)| {
                prefixes.split(' ').any(matches).then_some(checks)
            }));
            if rules.is_empty() && !is_test {
                plan.unknown.insert((*path).into());
                plan.steps.extend(steps::QUICK.map(String::from));
            }
            for (kind, names) in rules.into_iter().flatten() {
                plan.names(kind)?.extend(names.split(' ').map(String::from));
            }
        }
        plan.add_unit_tests_of_systems()?;
        plan.browser
            .retain(|stem| !browser_tests::SLOW_ONLY.contains(&&**stem));
        Ok(plan)
    }

    fn names(&mut self, kind: &str) -> Result<&mut Names> {
        Ok(match kind {
            "steps" => &mut self.steps,
            "systems" => &mut self.systems,
            "programs" => &mut self.programs,
            "modules" => &mut self.modules,
            "libraries" => &mut self.libraries,
            "tools" => &mut self.tools,
            "browser" => &mut self.browser,
            _ => bail!("{FILE}: {kind} is no kind of check"),
        })
    }

    /// Adds the linters for a path's file type. The linters read everything, but Cargo rechecks
    /// only the crates that a change reaches.
    fn add_lints(&mut self, path: &str) {
        let lints: &[&str] = match path.rsplit('.').next() {
            Some("rs" | "toml") => &["tidy", "fmt", "clippy"],
            Some("js" | "mjs" | "cjs" | "ts" | "css") => &["tidy", "js"],
            _ => &["tidy"],
        };
        self.steps.extend(lints.iter().map(|name| (*name).into()));
    }

    /// Selects the test at `path`, if the path is a test file. Returns whether it is.
    fn add_test_file(&mut self, path: &str) -> bool {
        if let Some(stem) = name_in("tests/browser/", path)
            && path.ends_with(".test.mjs")
            && exists(path)
            && !browser_tests::SLOW_ONLY.contains(&stem)
        {
            self.browser.insert(stem.into());
        } else if let Some(module) = name_in("tests/tests/it/", path)
            && module != "main"
            && exists(&format!("tests/tests/it/{module}.rs"))
        {
            self.modules.insert(module.into());
        } else if let Some(system) = name_in("core/systems/", path)
            && path.starts_with(&format!("core/systems/{system}/tests/{system}/"))
            && exists(path)
        {
            self.systems.insert(system.into());
        } else {
            return false;
        }
        true
    }

    /// Adds the tests of the system or the feature to which `path` belongs.
    fn add_subject(&mut self, path: &str) -> Result<()> {
        let among = |names: Vec<String>, parent| {
            names
                .into_iter()
                .find(|name| Some(&**name) == name_in(parent, path))
        };
        if let Some(system) = among(subjects::systems(), "core/systems/") {
            if exists(&format!("tests/browser/{system}.test.mjs")) {
                self.browser.insert(system.clone());
            }
            self.systems.insert(system);
        }
        if let Some(feature) = among(subjects::features(), "web/src/features/") {
            let files = subjects::browser_files(&feature)?;
            self.browser.extend(
                files
                    .iter()
                    .filter_map(|file| name_in("", file))
                    .map(String::from),
            );
        }
        Ok(())
    }

    fn add_unit_tests_of_systems(&mut self) -> Result<()> {
        if !self.systems.is_empty() {
            let tested = unit_tests::packages()?;
            let packages = self
                .systems
                .iter()
                .map(|name| format!("quorumscope-{name}"));
            self.libraries
                .extend(packages.filter(|package| tested.contains(package)));
        }
        Ok(())
    }
}

impl fmt::Display for Plan {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let lists = [
            ("unknown paths, which select the quick tier", &self.unknown),
            ("steps", &self.steps),
            ("systems", &self.systems),
            ("unit tests", &(&self.libraries | &self.tools)),
            ("test programs", &self.programs),
            ("modules of `it`", &self.modules),
            ("browser files", &self.browser),
        ];
        for (title, names) in lists.iter().filter(|(_, names)| !names.is_empty()) {
            let names = Vec::from_iter(names.iter().map(String::as_str));
            writeln!(out, "{title}: {}", names.join(" "))?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod readers;
#[cfg(test)]
mod tests;
