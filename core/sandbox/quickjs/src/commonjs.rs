//! Turns the ES modules of the pinned packages into CommonJS, which is how polyfills are loaded.
//!
//! The command line builds without Node.js, so no bundler can do this. The conversion knows only the
//! forms that the TypeScript compiler has written into those files, whose hash is checked: each
//! import and each list of exports is on one line, and none renames anything.

/// Converts a file to a CommonJS module. A file without any `export` is returned unchanged.
pub(crate) fn convert(source: &str) -> String {
    let mut text = String::from("'use strict';\n");
    let mut exported = Vec::new();
    for line in source.lines() {
        if let Some(import) = line.strip_prefix("import ")
            && let Some((names, path)) = import.trim_end_matches(';').split_once(" from ")
        {
            text.extend(["const ", names, " = require(", path, ");"]);
        } else if let Some(list) = line.strip_prefix("export {") {
            exported.push(list.trim_end_matches([',', ' ', '}', ';']));
        } else if let Some(declaration) = line.strip_prefix("export ") {
            exported.extend(declared_name(declaration));
            text.push_str(declaration);
        } else {
            text.push_str(line);
        }
        text.push('\n');
    }
    if exported.is_empty() {
        return source.into();
    }
    format!("{text}module.exports = {{ {} }};", exported.join(", "))
}

/// Returns the name in a declaration such as `const NAME =`, `class NAME {` or
/// `async function NAME(`.
fn declared_name(declaration: &str) -> Option<&str> {
    let mut words = declaration.trim_start_matches("async ").split([' ', '(']);
    words.nth(1)
}
