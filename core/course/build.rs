//! Lists the Markdown files of the built-in course for `library`.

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
    let mut names = Vec::new();
    for entry in fs::read_dir(package.join(folder))? {
        let file = entry?.file_name();
        names.extend(file.to_string_lossy().strip_suffix(".md").map(String::from));
    }
    names.sort();
    let mut list = String::from("&[\n");
    for name in names {
        let path = format!("/{folder}/{name}.md");
        writeln!(
            list,
            "({name:?}, include_str!(concat!(env!(\"CARGO_MANIFEST_DIR\"), {path:?}))),"
        )?;
    }
    fs::write(
        PathBuf::from(env::var("OUT_DIR")?).join("course.rs"),
        list + "]",
    )?;
    Ok(())
}
