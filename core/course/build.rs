//! The build script that embeds the course's content.
//!
//! The script compiles the glossary, and tells the search where the primer is. It also lists the
//! Markdown files of the built-in course for the module `library`, sorted by their identifiers.

#![expect(
    clippy::disallowed_methods,
    reason = "Cargo passes its folders in the environment"
)]

use std::error::Error;
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs};

/// Returns the path from the package to the repository's folder `name`.
///
/// The package has a symbolic link to the folder, called `link`, which `cargo package` follows. A
/// checkout without symbolic links has only the folder itself.
fn linked(package: &Path, link: &str, name: &str) -> Result<String, String> {
    let paths = [link.to_owned(), format!("../../{name}")];
    let found = paths.into_iter().find(|path| package.join(path).is_dir());
    found.ok_or_else(|| format!("the folder {name}/ is missing"))
}

fn main() -> Result<(), Box<dyn Error>> {
    quorumscope_build::glossary::build();
    let package = PathBuf::from(env::var("CARGO_MANIFEST_DIR")?);
    let primer = linked(&package, "primer", "primer")?;
    println!("cargo::rustc-env=PRIMER_PATH=/{primer}/index.md");
    let folder = linked(&package, "lessons", "course")?;
    println!("cargo::rerun-if-changed={folder}");
    let mut files = Vec::new();
    for entry in fs::read_dir(package.join(&folder))? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        if name.ends_with(".md") {
            let text = fs::read_to_string(entry.path())?;
            let id = text.lines().find_map(|line| line.strip_prefix("id: "));
            let id = id.ok_or_else(|| format!("course/{name} has no line \"id: NAME\""))?;
            files.push((id.trim().to_owned(), name));
        }
    }
    files.sort();
    let mut source = String::from("&[\n");
    for (id, name) in files {
        let path = format!("/{folder}/{name}");
        writeln!(
            source,
            "({id:?}, {name:?}, include_str!(concat!(env!(\"CARGO_MANIFEST_DIR\"), {path:?}))),"
        )?;
    }
    fs::write(
        PathBuf::from(env::var("OUT_DIR")?).join("course.rs"),
        source + "]",
    )?;
    Ok(())
}
