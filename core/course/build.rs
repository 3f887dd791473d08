//! Lists the Markdown files of the built-in course for `library`, in the order of their
//! identifiers.

#![expect(
    clippy::disallowed_methods,
    reason = "Cargo passes its folders in the environment"
)]

use std::error::Error;
use std::fmt::Write;
use std::path::PathBuf;
use std::{env, fs};

fn main() -> Result<(), Box<dyn Error>> {
    // `lessons` is a symbolic link, which `cargo package` follows. A checkout without symbolic
    // links has only the folder that it points to.
    let package = PathBuf::from(env::var("CARGO_MANIFEST_DIR")?);
    let folder = ["lessons", "../../course"]
        .into_iter()
        .find(|it| package.join(it).is_dir());
    let folder = folder.ok_or("the folder course/ is missing")?;
    println!("cargo::rerun-if-changed={folder}");
    let mut files = Vec::new();
    for entry in fs::read_dir(package.join(folder))? {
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
    let mut list = String::from("&[\n");
    for (id, name) in files {
        let path = format!("/{folder}/{name}");
        writeln!(
            list,
            "({id:?}, {name:?}, include_str!(concat!(env!(\"CARGO_MANIFEST_DIR\"), {path:?}))),"
        )?;
    }
    fs::write(
        PathBuf::from(env::var("OUT_DIR")?).join("course.rs"),
        list + "]",
    )?;
    Ok(())
}
