//! Builds the runtime that a program sees inside QuickJS, by joining the files of `runtime/` into
//! one function.
//!
//! The files are ES modules only for the type checker and the linter. Once joined, they share one
//! scope, so each import must stand on one line and rename nothing. Any change of their code
//! changes tick counts.

/// The files of the runtime. Each comes after the files whose constants it reads while it loads.
const FILES: &[&str] = &[
    include_str!("runtime/cluster.js"),
    include_str!("runtime/output.js"),
    include_str!("runtime/next-tick.js"),
    include_str!("runtime/console.js"),
    include_str!("runtime/timers.js"),
    include_str!("runtime/signatures.js"),
    include_str!("runtime/library.js"),
    include_str!("runtime/stdin.js"),
    include_str!("runtime/process.js"),
    include_str!("runtime/builtins.js"),
    include_str!("runtime/native.js"),
    include_str!("runtime/files.js"),
    include_str!("runtime/export-names.js"),
    include_str!("runtime/held.js"),
    include_str!("runtime/es-modules.js"),
    include_str!("runtime/modules.js"),
    include_str!("runtime/main.js"),
];

/// Returns whether a line holds only a comment, which an interpreted QuickJS would take time to
/// skip.
fn is_comment(line: &str) -> bool {
    let has_code = line
        .split_once("*/")
        .is_some_and(|(_, rest)| !rest.is_empty());
    line.starts_with("//") || (line.starts_with("/**") || line.starts_with('*')) && !has_code
}

/// Returns the runtime as one expression, whose value is the default export of the last file.
pub(crate) fn source() -> String {
    let mut source = String::from("(() => {'use strict';");
    let lines = FILES.iter().flat_map(|file| file.lines());
    for line in lines.map(str::trim_start).filter(|line| !is_comment(line)) {
        match line.strip_prefix("export default") {
            Some(value) => source.extend(["return", value]),
            None if line.starts_with("import ") => continue,
            None => source.push_str(line.strip_prefix("export ").unwrap_or(line)),
        }
        source.push('\n');
    }
    source + "})()"
}
