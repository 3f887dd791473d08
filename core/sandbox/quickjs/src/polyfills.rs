//! Joins the polyfills into one text: files of pinned npm packages, and those of `polyfills/`.
//!
//! Each file is a CommonJS module. It follows a line with `////` and the name by which others
//! require it, and comes after the files that it requires. Any change of code changes tick counts.

use std::path::{Path, PathBuf};
use std::{env, fs};

use anyhow::{Result, ensure};

use crate::{PACKAGE_VARIABLE, commonjs, install, sha256};

/// The hash of the files that [`PACKAGES`] lists, in that order.
const SHA256: &str = "314124fd42dad9717b2db7472a8c433fa9b08237270af2b44193d705c49b8a19";
const BANNER: &str = "// Modules of Node.js for programs in the sandbox; see lab-licences.txt.";

/// An npm package.
struct Source {
    name: &'static str,
    /// The pinned version, which must agree with `package.json`.
    version: &'static str,
    licence: &'static str,
    /// The name by which each file is required, and its path.
    files: &'static [(&'static str, &'static str)],
}

const PACKAGES: &[Source] = &[
    Source {
        name: "base64-js",
        version: "1.5.1",
        licence: "LICENSE",
        files: &[("base64-js", "index.js")],
    },
    Source {
        name: "ieee754",
        version: "1.2.1",
        licence: "LICENSE",
        files: &[("ieee754", "index.js")],
    },
    Source {
        name: "buffer",
        version: "6.0.3",
        licence: "LICENSE",
        files: &[("buffer", "index.js")],
    },
    Source {
        name: "events",
        version: "3.3.0",
        licence: "LICENSE",
        files: &[("events", "events.js")],
    },
    Source {
        name: "path-browserify",
        version: "1.0.1",
        licence: "LICENSE",
        files: &[("path-browserify", "index.js")],
    },
    Source {
        name: "@noble/hashes",
        version: "2.5.1",
        licence: "LICENSE",
        files: &[
            ("./utils.js", "utils.js"),
            ("./_u64.js", "_u64.js"),
            ("./_md.js", "_md.js"),
            ("@noble/hashes/sha2.js", "sha2.js"),
            ("@noble/hashes/legacy.js", "legacy.js"),
            ("@noble/hashes/hmac.js", "hmac.js"),
        ],
    },
];

macro_rules! files {
    ($($name:literal),*) => {
        &[$((concat!("./", $name, ".cjs"), include_str!(concat!("../polyfills/", $name, ".cjs")))),*]
    };
}

/// The project's own files, which turn the packages into modules and globals, or stand in where no
/// package fits. Each file comes after those that it requires.
const OWN_FILES: &[(&str, &str)] = files![
    "abort",
    "abort-error",
    "equal",
    "assert",
    "buffer",
    "clone",
    "collation",
    "crypto",
    "events",
    "fs",
    "handles",
    "hashes",
    "path",
    "text",
    "timers",
    "util"
];

/// The polyfills, ready to ship.
#[non_exhaustive]
pub struct Polyfills {
    /// The joined files.
    pub text: String,
    /// The licence of each package, under its name.
    pub licences: String,
}

/// Takes the packages from beside the folder in [`PACKAGE_VARIABLE`] or from the `node_modules` of
/// `root`, or else has npm install them in `scratch`.
///
/// # Errors
/// If npm is needed and fails, or delivers files with another hash.
pub fn fetch_polyfills(root: &Path, scratch: &Path) -> Result<Polyfills> {
    if let Some(engine) = env::var_os(PACKAGE_VARIABLE) {
        return read(&PathBuf::from(engine).join(".."))
            .or_else(|_| read(&root.join("node_modules")));
    }
    // npm removes the packages that one command does not name, so the engine's folder is not shared.
    let scratch = scratch.join("polyfills");
    let installed = || read(&scratch.join("node_modules"));
    let names = PACKAGES
        .iter()
        .map(|package| format!("{}@{}", package.name, package.version));
    read(&root.join("node_modules"))
        .or_else(|_| installed())
        .or_else(|_| install(&names.collect::<Vec<_>>(), &scratch).and_then(|()| installed()))
}

/// Reads the packages from the folder `modules`, checks their hash, and joins them with the
/// project's own files.
fn read(modules: &Path) -> Result<Polyfills> {
    let mut text = BANNER.to_owned();
    let mut licences = String::new();
    let mut originals = String::new();
    for package in PACKAGES {
        let file = |path| fs::read_to_string(modules.join(package.name).join(path));
        for (name, path) in package.files {
            let source = file(*path)?;
            append(&mut text, name, &commonjs::convert(&source));
            originals += &source;
        }
        let heading = format!("==== {} {} ====\n\n", package.name, package.version);
        licences.extend([&heading, &file(package.licence)?, "\n"]);
    }
    let hash = sha256(originals.as_bytes());
    ensure!(
        hash == SHA256,
        "the polyfills have the SHA-256 hash {hash}, not {SHA256}"
    );
    for (name, source) in OWN_FILES {
        append(&mut text, name, source);
    }
    Ok(Polyfills { text, licences })
}

/// Appends a file without its indentation and its comment lines. This is safe because no file has a
/// string of several lines.
fn append(text: &mut String, name: &str, source: &str) {
    text.extend(["\n//// ", name]);
    let mut is_in_comment = false;
    for line in source.lines().map(str::trim) {
        // Keep only what follows the end of a block comment. `None` means that the comment goes on.
        let code = if is_in_comment || line.starts_with("/*") {
            line.split_once("*/").map(|(_, rest)| rest.trim())
        } else {
            Some(line)
        };
        is_in_comment = code.is_none();
        if let Some(code) = code.filter(|code| !code.is_empty() && !code.starts_with("//")) {
            text.extend(["\n", code]);
        }
    }
}
