//! Optimises wasm modules for size with binaryen, and caches the results.
//!
//! The cache is keyed by a digest of the input module and of binaryen's configuration, so a rebuild
//! optimises only the modules that have changed. Entries that go unused for a week are deleted.

use crate::{project, site};
use anyhow::{Result, ensure};
use rayon::prelude::*;
use std::fs;
use std::path::{Path, PathBuf};
use std::time::{Duration, SystemTime};
use xshell::cmd;

/// The files that determine the output besides the module: binaryen's options and its version.
pub const CONFIGURATION: [&str; 3] = [
    "xtask/src/shrink.mjs",
    "xtask/src/function-order.mjs",
    "package-lock.json",
];
/// How long an unused output is kept.
const LIFETIME: Duration = Duration::from_secs(7 * 24 * 3600);

/// Optimizes each file in place.
pub fn shrink(files: &[PathBuf]) -> Result<()> {
    let configuration = CONFIGURATION.map(|name| project::root().join(name));
    cached(
        files,
        &configuration,
        &project::target().join("binaryen"),
        optimize,
    )
}

/// Replaces each file that is in `cache` by its stored output. The other files are passed to
/// `transform`, which changes them in place, and are then added to the cache.
fn cached(
    files: &[PathBuf],
    configuration: &[PathBuf],
    cache: &Path,
    transform: impl FnOnce(Vec<&PathBuf>) -> Result<()>,
) -> Result<()> {
    fs::create_dir_all(cache)?;
    let mut misses = Vec::new();
    for file in files {
        let entry = cache.join(site::digest_of(configuration.iter().chain([file]))?);
        // A hit renews the entry's modification time, which counts as its last use.
        if fs::copy(&entry, file).is_ok() {
            fs::File::options()
                .write(true)
                .open(entry)?
                .set_modified(SystemTime::now())?;
        } else {
            misses.push((file, entry));
        }
    }
    transform(misses.iter().map(|(file, _)| *file).collect())?;
    for (file, entry) in misses {
        // An interrupted build must not leave half an entry.
        let partial = entry.with_extension("partial");
        fs::copy(file, &partial)?;
        fs::rename(partial, entry)?;
    }
    // Delete the entries that have not been used for a while.
    for entry in fs::read_dir(cache)?.flatten() {
        let used = entry.metadata().and_then(|metadata| metadata.modified());
        if used.is_ok_and(|time| time + LIFETIME < SystemTime::now()) {
            let _ = fs::remove_file(entry.path());
        }
    }
    Ok(())
}

/// Runs binaryen on the files, in parallel.
fn optimize(mut files: Vec<&PathBuf>) -> Result<()> {
    let size = |file: &Path| fs::metadata(file).map_or(0, |data| data.len());
    files.sort_by_key(|file| std::cmp::Reverse(size(file)));
    // Start one process per core. Dealing out the sorted files in turn balances the load.
    let workers = rayon::current_num_threads().min(files.len());
    (0..workers).into_par_iter().try_for_each(|worker| {
        let batch = files.iter().skip(worker).step_by(workers);
        let batch = batch.map(|file| format!("{0}\t{0}\n", file.display()));
        let shell = project::shell()?;
        let batch = batch.collect::<String>();
        // Binaryen warns hundreds of times about debug names, which it then strips.
        let binaryen = cmd!(shell, "node xtask/src/shrink.mjs").stdin(batch);
        let output = binaryen.ignore_status().output()?;
        let stderr = String::from_utf8_lossy(&output.stderr);
        ensure!(output.status.success(), "binaryen failed: {stderr}");
        Ok(())
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_new_input_or_configuration_is_optimized() {
        let folder = project::shell().unwrap().create_temp_dir().unwrap();
        let [module, script, cache] = ["a", "b", "c"].map(|name| [folder.path().join(name)]);
        for (input, options, misses) in [("x", "1", 1), ("y", "1", 1), ("x", "1", 0), ("x", "2", 1)]
        {
            fs::write(&module[0], input).unwrap();
            fs::write(&script[0], options).unwrap();
            let output = [input, options].concat();
            let transform = |files: Vec<&PathBuf>| {
                assert_eq!(files.len(), misses, "{output}");
                Ok(files.iter().try_for_each(|file| fs::write(file, &output))?)
            };
            cached(&module, &script, &cache[0], transform).unwrap();
            assert_eq!(fs::read_to_string(&module[0]).unwrap(), output);
        }
    }
}
