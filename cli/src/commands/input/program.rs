//! Collects the JavaScript program that `--code` names for the system `own`.
//!
//! The option accepts files and folders. Relative imports are found by a simple scan of the text,
//! and are followed so that the user only has to name the main file. Because the program becomes
//! part of reports and links, an import is read only if it is a visible file within the current
//! folder or the folder of a `--code` argument.

use super::super::output::open_input;
use super::super::style;
use super::MainFile;
use quorumscope_engine::scenario::code::Code;
use quorumscope_export::source;
use quorumscope_systems::own::{folder, foreign};
use std::fs;
use std::io::Read;
use std::path::{Component, Path, PathBuf};
use walkdir::{DirEntry, WalkDir};

/// The endings that the sandbox tries when it resolves an import. TypeScript files are read too, so
/// that the error can name them.
const ENDINGS: [&str; 7] = [
    "",
    ".js",
    ".json",
    "/index.js",
    "/index.json",
    ".ts",
    "/index.ts",
];

/// A file of the program.
#[derive(Clone)]
struct ProgramFile {
    /// An absolute path.
    path: PathBuf,
    text: String,
    /// Whether the file is loose: named on the command line, but not imported by its path.
    is_loose: bool,
    has_imports: bool,
}

/// Reads the program at `paths`, or returns `None` if there are no paths. The first path provides
/// the main file, and files are named relative to the program's topmost folder.
pub(in crate::commands) fn read(paths: &[PathBuf]) -> Result<Option<(Code, MainFile)>, String> {
    let mut given: Vec<ProgramFile> = Vec::new();
    let mut readable_folders = Vec::from_iter(fs::canonicalize(".").ok());
    for path in paths {
        let sources = if path.is_dir() {
            read_folder(path, given.is_empty())?
        } else {
            vec![read_file(path, true)?]
        };
        readable_folders.extend(if path.is_dir() {
            fs::canonicalize(path).ok()
        } else {
            absolute(path).parent().map(Path::to_owned)
        });
        for source in sources {
            if given.iter().all(|known| known.path != source.path) {
                given.push(source);
            }
        }
    }
    let Some(main) = given.first_mut() else {
        return Ok(None);
    };
    if main.text.trim().is_empty() {
        return Err(format!("{}: the program is empty", paths[0].display()));
    }
    main.is_loose = false;
    // If the first argument is a folder, the main file's name is appended to the path as typed.
    let typed_main_path = match fs::canonicalize(&paths[0]) {
        Ok(root) if root.is_dir() => paths[0].join(name_in(&root, &main.path)),
        _ => paths[0].clone(),
    };
    // A loose file replaces any import with the same base name. The first pass finds the loose
    // files, and the second leaves out the imports that they replace.
    let (mut loose, _) = with_imports(given.clone(), &readable_folders, &[])?;
    loose.retain(|file| file.is_loose);
    let (files, outside) = with_imports(given, &readable_folders, &loose)?;
    for path in outside {
        style::warn(&format!(
            "{} is imported, but not read: it is hidden, or outside the current folder. Add it with --code.",
            path.display()
        ));
    }
    let files = named(files);
    let main = MainFile::new(&files[0].0, &typed_main_path);
    Ok(Some((Code::new(&main.name, files), main)))
}

/// Returns the path with its folder made canonical. The file name is kept, because the file may be
/// a link or a pipe.
fn absolute(path: &Path) -> PathBuf {
    let folder = Path::new(".").join(path.parent().unwrap_or(path));
    let folder = fs::canonicalize(&folder).unwrap_or(folder);
    folder.join(path.file_name().unwrap_or_default())
}

/// Reads and decodes one file of the program. Fails if the file is too large or is not text.
fn read_file(path: &Path, is_loose: bool) -> Result<ProgramFile, String> {
    /// The number of bytes that suffices to tell that a file is too large, even in UTF-16.
    const MAX_READ: usize = 2 * Code::MAX_BYTES + 4;
    let shown_path = path.display().to_string();
    let mut bytes = Vec::new();
    open_input(path)
        .and_then(|file| file.take(MAX_READ as u64).read_to_end(&mut bytes))
        .map_err(|error| format!("{shown_path}: {error}"))?;
    let text = source::decode(&bytes);
    let is_too_large = text.as_ref().map_or(bytes.len(), String::len) > Code::MAX_BYTES;
    // Four zero bytes in a row near the start mark a binary file. A single zero byte would also
    // match UTF-16.
    let is_binary = bytes.windows(4).take(64).any(|window| window == [0; 4]);
    // Prefer an error that recognises a program in another language.
    if (is_binary || is_too_large || text.is_err())
        && let Some(refusal) = foreign::refusal(&shown_path, if is_binary { &[0] } else { &[] })
    {
        return Err(refusal);
    }
    if is_too_large {
        let max_kb = Code::MAX_BYTES / 1000;
        return Err(format!(
            "{shown_path}: the program is larger than {max_kb} kB; for a bundle, try esbuild's --minify"
        ));
    }
    Ok(ProgramFile {
        path: absolute(path),
        text: text.map_err(|problem| format!("{shown_path}: {problem}"))?,
        is_loose,
        has_imports: false,
    })
}

/// Reads the JavaScript and JSON files in a folder, with the main file first. If `needs_main` is
/// set, a folder without a main file is an error.
fn read_folder(root: &Path, needs_main: bool) -> Result<Vec<ProgramFile>, String> {
    let shown_path = root.display();
    let is_kept = |entry: &DirEntry| {
        entry.depth() == 0 || !folder::is_left_out(&entry.file_name().to_string_lossy())
    };
    let mut all_names = Vec::new();
    let mut sources = Vec::new();
    let mut names_and_texts = Vec::new();
    for entry in WalkDir::new(root)
        .sort_by_file_name()
        .into_iter()
        .filter_entry(is_kept)
    {
        let entry = entry.map_err(|error| error.to_string())?;
        let name = name_in(root, entry.path());
        if entry.file_type().is_file() && folder::is_source(&name) {
            if sources.len() == Code::MAX_FILES {
                let max_files = Code::MAX_FILES;
                return Err(format!(
                    "{shown_path}: a program has at most {max_files} files; name its main file instead"
                ));
            }
            let source = read_file(entry.path(), false)?;
            if name == "package.json"
                && let Err(error) = source.text.parse::<serde_json::Value>()
            {
                return Err(format!("{}: {error}", entry.path().display()));
            }
            names_and_texts.push((name.clone(), source.text.clone()));
            sources.push(source);
        }
        all_names.push(name);
    }
    // Move the main file to the front, or explain why there is none.
    let main = folder::main_file(&names_and_texts);
    match names_and_texts
        .iter()
        .position(|file| Some(file.0.as_str()) == main)
    {
        Some(index) => sources.swap(0, index),
        None if needs_main || sources.is_empty() => {
            let foreign =
                folder::foreign_file(&all_names).map(|name| root.join(name).display().to_string());
            let refusal = foreign.and_then(|path| foreign::refusal(&path.replace('\\', "/"), &[]));
            return Err(refusal.unwrap_or_else(|| if sources.is_empty() {
                format!("{shown_path}: the folder has no JavaScript file")
            } else {
                format!("{shown_path}: no file is named main.js or index.js; write --code FILE --code {shown_path}")
            }));
        }
        None => {}
    }
    Ok(sources)
}

/// Adds the files that `files` import, directly or indirectly. An import is skipped if a `loose`
/// file has its base name. Imports outside `bounds` are not read, and their paths are returned
/// separately.
fn with_imports(
    mut files: Vec<ProgramFile>,
    bounds: &[PathBuf],
    loose: &[ProgramFile],
) -> Result<(Vec<ProgramFile>, Vec<PathBuf>), String> {
    let mut outside = Vec::new();
    // The list is also the work queue. The search stops once there are more files than a program
    // may have.
    let mut next = 0;
    while next < files.len().min(Code::MAX_FILES + 1) {
        let importer = &files[next];
        let paths =
            relative_imports(&importer.text).filter_map(|import| find(&importer.path, import));
        for path in paths.collect::<Vec<_>>() {
            files[next].has_imports = true;
            let is_replaced = loose
                .iter()
                .any(|file| file.path.file_name() == path.file_name());
            match files.iter_mut().find(|file| file.path == path) {
                Some(known) => known.is_loose = false,
                None if is_replaced || outside.contains(&path) => {}
                None if is_within(&path, bounds) => files.push(read_file(&path, false)?),
                None => outside.push(path),
            }
        }
        next += 1;
    }
    Ok((files, outside))
}

/// Returns the literal relative paths in a text's `import`, `export … from` and `require`. Computed
/// paths are not found.
fn relative_imports(text: &str) -> impl Iterator<Item = &str> {
    text.match_indices(['\'', '"', '`'])
        .filter_map(|(index, quote)| {
            let before = &text[..index];
            let after = &text[index + 1..];
            // Every quote is a candidate. The path is the text up to the closing quote, if that
            // text starts with a dot.
            let path = after.starts_with('.').then(|| after.split_once(quote))??.0;
            let line = before.rsplit('\n').next()?.trim_start();
            let keyword = before.trim_end().trim_end_matches('(').trim_end();
            let is_import = ["from", "import", "require"]
                .iter()
                .any(|word| keyword.ends_with(word));
            let is_comment = ["//", "/*", "*"]
                .iter()
                .any(|marker| line.starts_with(marker));
            (is_import && !is_comment).then_some(path)
        })
}

/// Resolves a relative import to an existing source file.
fn find(importer: &Path, relative: &str) -> Option<PathBuf> {
    let folder = importer.parent()?;
    let relative = relative.replace('\\', "/");
    let relative = match relative.rsplit('/').next() {
        Some("" | "." | "..") => format!("{relative}/index"),
        _ => relative,
    };
    // TypeScript code imports its own files with the ending `.js`.
    let typescript = relative
        .strip_suffix(".js")
        .map(|stem| format!("{stem}.ts"));
    let names = ENDINGS
        .iter()
        .map(|ending| format!("{relative}{ending}"))
        .chain(typescript);
    let is_code = |text: &String| {
        folder::is_script(text)
            || text.ends_with(".json")
            || foreign::language_of(text) == Some(foreign::TYPESCRIPT)
    };
    let mut paths = names
        .filter(is_code)
        .map(|name| without_dots(&folder.join(name)));
    paths.find(|path| path.is_file())
}

/// Resolves the `..` components of a path without consulting the file system.
fn without_dots(path: &Path) -> PathBuf {
    let mut plain = PathBuf::new();
    for part in path.components() {
        match part {
            Component::ParentDir => drop(plain.pop()),
            part => plain.push(part),
        }
    }
    plain
}

/// Returns whether a file lies in one of the folders, and is not hidden there. Every file that is
/// read ends up in a report or a link, so a stranger's program must not be able to import any other
/// file.
fn is_within(path: &Path, bounds: &[PathBuf]) -> bool {
    let is_visible = |rest: &Path| {
        rest.iter()
            .all(|part| !part.to_string_lossy().starts_with('.'))
    };
    fs::canonicalize(path).is_ok_and(|real| {
        bounds
            .iter()
            .any(|bound| real.strip_prefix(bound).is_ok_and(is_visible))
    })
}

/// Returns each file's name within the program, and its text. A loose file from another folder is
/// placed beside the main file, unless it has imports or the name is taken.
fn named(mut files: Vec<ProgramFile>) -> Vec<(String, String)> {
    let main_folder = files[0]
        .path
        .parent()
        .map(Path::to_owned)
        .unwrap_or_default();
    for index in 1..files.len() {
        let file = &files[index];
        let path_beside_main = main_folder.join(file.path.file_name().unwrap_or_default());
        let is_stray = file.is_loose && !file.has_imports && !file.path.starts_with(&main_folder);
        if is_stray && files.iter().all(|file| file.path != path_beside_main) {
            files[index].path = path_beside_main;
        }
    }
    // The names are relative to the deepest folder that contains all files.
    let root = main_folder
        .ancestors()
        .find(|root| files.iter().all(|file| file.path.starts_with(root)));
    let root = root.unwrap_or(&main_folder);
    files
        .into_iter()
        .map(|file| (name_in(root, &file.path), file.text))
        .collect()
}

/// Returns a file's path relative to `root`, with `/` as the separator on every platform.
fn name_in(root: &Path, path: &Path) -> String {
    let parts = path.strip_prefix(root).unwrap_or(path).components();
    let names = parts.filter(|part| matches!(part, Component::Normal(_)));
    let names: Vec<_> = names
        .map(|name| name.as_os_str().to_string_lossy())
        .collect();
    names.join("/")
}
