//! The given files of a lab, which the learner can read but not change.
//!
//! A lab's first run holds the starter program. The tests always take the given files from that
//! starter, so a learner's edits to them have no effect.

use super::Goal;
use quorumscope_engine::base::json::unknown;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::code::Code;
use quorumscope_engine::{t, text};

impl Goal {
    /// Returns the names of the files that a lab always takes from its first run.
    #[must_use]
    pub fn given_files(&self) -> &[String] {
        &self.given
    }

    /// Returns whether the lab always takes the file with this name from its first run.
    #[must_use]
    pub fn is_given(&self, name: &str) -> bool {
        self.given.iter().any(|given| given == name)
    }

    /// Returns the program that is tested for a learner's `attempt`.
    ///
    /// If the lab has no given files, this is the attempt itself. Otherwise the `starter` supplies
    /// the given files and any file that the attempt lacks. If either program's main file is given,
    /// the starter's main file is used.
    #[must_use]
    pub fn program(&self, starter: &Code, attempt: &Code) -> Code {
        if self.given.is_empty() {
            return attempt.clone();
        }
        let mut files = starter.files().to_vec();
        for file in attempt
            .files()
            .iter()
            .filter(|file| !self.is_given(&file.0))
        {
            match files.iter_mut().find(|existing| existing.0 == file.0) {
                Some(existing) => existing.1.clone_from(&file.1),
                None => files.push(file.clone()),
            }
        }
        let uses_starter_main = self.is_given(starter.main()) || self.is_given(attempt.main());
        Code::new(
            if uses_starter_main { starter } else { attempt }.main(),
            files,
        )
    }

    /// Returns the name of a given file whose text in `attempt` differs from its text in the
    /// `first` run.
    pub(super) fn changed_given_file(
        &self,
        first: &Scenario,
        attempt: &Scenario,
    ) -> Option<String> {
        let starter = first.code()?;
        let code = attempt.code()?;
        let mut given = code.files().iter().filter(|file| self.is_given(&file.0));
        Some(
            given
                .find(|file| !starter.files().contains(file))?
                .0
                .clone(),
        )
    }

    /// Returns the name of the first file of the `starter` that is not given, and that the learner
    /// therefore writes.
    ///
    /// # Errors
    /// Fails if every file is given, or if a given file is missing from the starter.
    pub(super) fn learners_file<'a>(&self, starter: &'a Code) -> Result<&'a str, String> {
        let names: Vec<&str> = starter.files().iter().map(|file| file.0.as_str()).collect();
        if let Some(name) = self
            .given
            .iter()
            .find(|given| !names.contains(&given.as_str()))
        {
            return Err(unknown(text!("file"), name, &names));
        }
        let not_given = names.into_iter().find(|name| !self.is_given(name));
        not_given.ok_or_else(|| t!("every file is given, so students have none to write").into())
    }
}
