//! Where the main file of a program for the system `own` is on disk. A run knows only its name.

use quorumscope_systems::own::foreign::bundle_command;
use std::path::Path;

/// The two names of a main file. Both are empty if the program did not come from `--code`.
#[derive(Clone, Default)]
pub(in crate::commands) struct MainFile {
    /// Its name in the program.
    pub(in crate::commands) name: String,
    /// Its path as it was typed, with `/` on every system.
    pub(in crate::commands) path: String,
}

impl MainFile {
    pub(super) fn new(name: &str, path: &Path) -> Self {
        Self {
            name: name.into(),
            path: path.display().to_string().replace('\\', "/"),
        }
    }

    /// A text from a run, with a bundling command that works in the current folder.
    pub(in crate::commands) fn with_path(&self, text: &str) -> String {
        text.replace(&bundle_command(&self.name), &bundle_command(&self.path))
    }
}
