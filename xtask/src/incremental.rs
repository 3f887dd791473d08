//! Turns off Cargo's incremental cache for someone who only runs the project. The cache costs a
//! first build about a fifth of its time.
//!
//! Cargo's own commands, `serve --watch` and the tests of a change or a system always use the
//! cache. Once the cache exists, the code is evidently being edited, so every task shares that
//! build.

use crate::{project, tools};
use std::path::Path;
use std::sync::atomic::{AtomicBool, Ordering};
use xshell::Shell;

const VARIABLE: &str = "CARGO_INCREMENTAL";

static IS_OFF: AtomicBool = AtomicBool::new(false);

/// Turns the cache off for the commands of this task, unless the cache exists or the user has set
/// `CARGO_INCREMENTAL`.
pub fn skip_unless_editing() {
    let is_wanted = std::env::var_os(VARIABLE).is_some() || has_cache(&project::target());
    IS_OFF.store(!is_wanted, Ordering::Relaxed);
}

/// Passes the choice of [`skip_unless_editing`] on to the commands of a shell.
pub(crate) fn configure(shell: &Shell) {
    if IS_OFF.load(Ordering::Relaxed) {
        shell.set_var(VARIABLE, "0");
    }
}

fn has_cache(target: &Path) -> bool {
    let folders = [target.to_owned(), target.join(tools::WASM)];
    let caches = folders
        .iter()
        .flat_map(|folder| folder.join("debug/incremental").read_dir());
    let mut crates = caches.flatten().flatten().map(|entry| entry.file_name());
    crates.any(|name| name.to_string_lossy().starts_with("quorumscope_engine-"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_cache_of_the_engine_shows_that_the_code_is_edited() {
        let shell = project::shell().unwrap();
        for platform in ["", tools::WASM] {
            let target = shell.create_temp_dir().unwrap();
            let caches = target.path().join(platform).join("debug/incremental");
            for (name, expected) in [("xtask-1", false), ("quorumscope_engine-1", true)] {
                shell.create_dir(caches.join(name)).unwrap();
                assert_eq!(has_cache(target.path()), expected, "{name}");
            }
        }
    }
}
