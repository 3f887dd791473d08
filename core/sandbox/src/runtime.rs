//! What a program sees inside QuickJS: the files of `runtime/`, joined into one function.
//!
//! They are ES modules only for the type checker and the linter. Joined, they share one scope, so
//! each import stands on one line and renames nothing. Any change of code changes tick counts.

/// Each file follows those whose constants it reads while it loads.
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

/// Whether a line holds only a comment, which an interpreted QuickJS would take time to skip.
fn is_comment(line: &str) -> bool {
    let has_code = line
        .split_once("*/")
        .is_some_and(|(_, rest)| !rest.is_empty());
    line.starts_with("//") || (line.starts_with("/**") || line.starts_with('*')) && !has_code
}

/// An expression whose value is the default export of the last file.
pub(crate) fn source() -> String {
    let mut source = String::from("(() => {'use strict';");
    let lines = FILES.iter().flat_map(|file| file.lines());
    for line in lines.map(str::trim_start).filter(|it| !is_comment(it)) {
        match line.strip_prefix("export default") {
            Some(value) => source.extend(["return", value]),
            None if line.starts_with("import ") => continue,
            None => source.push_str(line.strip_prefix("export ").unwrap_or(line)),
        }
        source.push('\n');
    }
    source + "})()"
}
