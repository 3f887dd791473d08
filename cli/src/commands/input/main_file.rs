//! Remembers where the main file of a program for the system `own` is on disk. A run knows only the
//! file's name, but advice to the user needs its path.

use quorumscope_systems::own::foreign::bundle_command;
use std::path::Path;

/// The two names of a main file. Both are empty if the program did not come from `--code`.
#[derive(Clone, Default)]
pub(in crate::commands) struct MainFile {
    /// The file's name within the program.
    pub(in crate::commands) name: String,
    /// The file's path as the user typed it, with `/` as the separator on every platform.
    pub(in crate::commands) path: String,
}

impl MainFile {
    pub(super) fn new(name: &str, path: &Path) -> Self {
        Self {
            name: name.into(),
            path: path.display().to_string().replace('\\', "/"),
        }
    }

    /// Rewrites any bundling command in a run's text to use the file's path, so that the command
    /// works in the current folder.
    pub(in crate::commands) fn with_path(&self, text: &str) -> String {
        text.replace(&bundle_command(&self.name), &bundle_command(&self.path))
    }
}
