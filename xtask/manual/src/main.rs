//! Builds the published manual.
//!
//! `xtask-manual FOLDER QUORUMSCOPE` writes the manual into a folder beside the page. `QUORUMSCOPE`
//! is the path of the command line, which turns the examples into links.
//!
//! The pages are written to be read in the repository. This program adapts their links in a
//! temporary copy, and mdBook renders that copy.

mod contents;
mod examples;
mod links;
mod markdown;

use anyhow::{Context, Result, bail};
use mdbook_driver::MDBook;
use relative_path::{PathExt, RelativePathBuf};
use std::path::{Path, PathBuf};
use walkdir::WalkDir;
use xshell::Shell;

fn main() -> Result<()> {
    let arguments: Vec<PathBuf> = std::env::args_os().skip(1).map(PathBuf::from).collect();
    let [folder, program] = arguments.as_slice() else {
        bail!("usage: xtask-manual FOLDER QUORUMSCOPE");
    };
    let shell = repository()?;
    let scratch = shell.create_temp_dir()?;
    stage(&shell, program, scratch.path())?;
    let mut book = MDBook::load(scratch.path())?;
    book.config.build.build_dir = std::path::absolute(folder)?;
    book.build()?;
    remove_unload_handler(&shell, &book.config.build.build_dir)
}

/// Removes the empty `unload` handler from mdBook's script. Chrome refuses that handler with an
/// error on every page.
fn remove_unload_handler(shell: &Shell, folder: &Path) -> Result<()> {
    const HANDLER: &str = "window.onunload = function() { };";
    for file in shell.read_dir(folder)? {
        let name = file.file_name().unwrap_or_default().to_string_lossy();
        if name.starts_with("book") && name.ends_with(".js") {
            shell.write_file(&file, shell.read_file(&file)?.replace(HANDLER, ""))?;
        }
    }
    Ok(())
}

/// Returns a shell in the root of the repository.
fn repository() -> Result<Shell> {
    let shell = Shell::new()?;
    shell.change_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("../.."));
    Ok(shell)
}

/// Lists the files of the manual, by their paths from the root of the repository.
fn files(shell: &Shell) -> Result<Vec<RelativePathBuf>> {
    let root = shell.current_dir();
    let mut files = Vec::from(links::OUTSIDE_DOCS.map(|(file, _)| file.into()));
    for entry in WalkDir::new(root.join("docs")).sort_by_file_name() {
        let entry = entry?;
        let is_hidden = entry.file_name().as_encoded_bytes().starts_with(b".");
        if entry.file_type().is_file() && !is_hidden {
            files.push(entry.path().relative_to(&root)?);
        }
    }
    Ok(files)
}

/// Writes mdBook's input into the folder `book`: the adapted pages, the table of contents and the
/// theme.
fn stage(shell: &Shell, program: &Path, book: &Path) -> Result<()> {
    let files = files(shell)?;
    let source = book.join("src");
    shell.write_file(source.join("SUMMARY.md"), contents::summary(shell, &files)?)?;
    for file in &files {
        let place = links::place(file).with_context(|| format!("{file} has no place"))?;
        let bytes = match file.extension() {
            Some("md") => {
                let text = links::adapt(shell, file, &shell.read_file(file.as_str())?)?;
                let text = examples::link(shell, program, &links::site(&place), &text);
                text.with_context(|| file.to_string())?.into()
            }
            _ => shell.read_binary_file(file.as_str())?,
        };
        shell.write_file(place.to_path(&source), bytes)?;
    }
    for (from, to) in [
        ("xtask/manual/book.toml", "book.toml"),
        ("xtask/manual/licences.txt", "src/licences.txt"),
        ("xtask/manual/theme/manual.css", "theme/manual.css"),
        (
            "xtask/manual/theme/fonts/fonts.css",
            "theme/fonts/fonts.css",
        ),
        ("static/icon.svg", "theme/favicon.svg"),
    ] {
        shell.write_file(book.join(to), shell.read_binary_file(from)?)?;
    }
    Ok(())
}
