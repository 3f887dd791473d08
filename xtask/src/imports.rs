//! Shortens the names of the functions that a module imports from its script.
//!
//! Each name ends in a hash, which does not compress: together the names are about 3 % of the
//! initial download.

use anyhow::{Result, ensure};
use walrus::Module;

/// Pairs of original and shortened names.
type ShortenedNames = Vec<(String, String)>;

/// Replaces each hashed name by a number.
pub(crate) fn shorten(module: &mut Module) -> ShortenedNames {
    let hashed = module
        .imports
        .iter_mut()
        .filter(|import| import.name.starts_with("__wbg_"));
    let numbered = hashed.enumerate().map(|(number, import)| {
        let short = format!("_{number}");
        (std::mem::replace(&mut import.name, short.clone()), short)
    });
    numbered.collect()
}

/// Applies the short names to the glue script; fails if an original name is missing from it.
pub(crate) fn rename_in_script(mut script: String, names: &ShortenedNames) -> Result<String> {
    for (long, short) in names {
        ensure!(script.contains(long), "the script does not offer {long}");
        script = script.replace(long, short);
    }
    Ok(script)
}
