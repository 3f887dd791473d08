//! The given files of a lab: those that the learner reads but cannot change.

use super::Goal;
use quorumscope_engine::base::json::unknown;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::scenario::code::Code;
use quorumscope_engine::{t, text};

impl Goal {
    /// The names of the files that a lab always takes from its first run.
    #[must_use]
    pub fn given_files(&self) -> &[String] {
        &self.given
    }

    /// Whether a lab always takes the file with this name from its first run.
    #[must_use]
    pub fn is_given(&self, name: &str) -> bool {
        self.given.iter().any(|it| it == name)
    }

    /// The program that is tested for an `attempt`. If any file is given, it has the given files of
    /// the `starter` and those that the attempt lacks, and a given main file stays the main one.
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
            match files.iter_mut().find(|it| it.0 == file.0) {
                Some(known) => known.1.clone_from(&file.1),
                None => files.push(file.clone()),
            }
        }
        let is_fixed = self.is_given(starter.main()) || self.is_given(attempt.main());
        Code::new(if is_fixed { starter } else { attempt }.main(), files)
    }

    /// The name of a given file that has another text in `attempt` than in the `first` run.
    pub(super) fn changed_given_file(
        &self,
        first: &Scenario,
        attempt: &Scenario,
    ) -> Option<String> {
        let starter = first.code()?;
        let code = attempt.code()?;
        let mut given = code.files().iter().filter(|file| self.is_given(&file.0));
        Some(given.find(|it| !starter.files().contains(it))?.0.clone())
    }

    /// The first file of the `starter` that is not given.
    ///
    /// # Errors
    /// Says that there is none, or that a given file is missing.
    pub(super) fn learners_file<'a>(&self, starter: &'a Code) -> Result<&'a str, String> {
        let names: Vec<&str> = starter.files().iter().map(|file| file.0.as_str()).collect();
        if let Some(name) = self.given.iter().find(|it| !names.contains(&it.as_str())) {
            return Err(unknown(text!("file"), name, &names));
        }
        let own = names.into_iter().find(|name| !self.is_given(name));
        own.ok_or_else(|| t!("every file is given, so students have none to write").into())
    }
}
