//! Reads the files and folders that the user drops on the lab or chooses, and turns them into a
//! program.
//!
//! Only JavaScript can run in the lab. A file in another language, a binary or a file that is too
//! large is refused with an explanation.

use super::{Lab, Message};
use crate::browser::folders::FileSource;
use crate::browser::tasks;
use crate::widgets::encoding::Decoder;
use js_sys::Uint8Array;
use quorumscope_engine::scenario::code::Code;
use quorumscope_engine::t;
use quorumscope_export::source;
use quorumscope_model::edit::program_drafts::Files;
use quorumscope_systems::own::{folder, foreign};
use wasm_bindgen_futures::JsFuture;
use web_sys::File;
use yew::html::Scope;

/// Returns whether a dropped file or folder is meant for the lab, even if it cannot run there.
pub(super) fn is_program(source: &FileSource) -> bool {
    let name = source.name();
    !matches!(source, FileSource::File(_))
        || folder::is_script(&name)
        || foreign::language_of(&name).is_some()
        || matches!(
            name.rsplit('.').next(),
            Some("exe" | "jar" | "class" | "wasm")
        )
}

/// Adds files and folders to the program. A single folder that the program does not import replaces
/// the program instead.
pub(super) fn read(sources: Vec<FileSource>, encoding: Option<&'static str>, link: Scope<Lab>) {
    let draft = link.get_component().map(|lab| lab.draft.files.clone());
    tasks::spawn(async move {
        let decoder = Decoder::new(encoding);
        let lab = link.clone();
        let message = change(&sources, &draft.unwrap_or_default(), &decoder).await;
        let retry = move |chosen| read(sources.clone(), Some(chosen), lab.clone());
        let refuse = |reason| Message::Refuse(reason, decoder.choice(retry.into()));
        link.send_message(message.unwrap_or_else(refuse));
    });
}

/// Reads `sources`, and returns the message that adds them to the draft or replaces the draft.
async fn change(
    sources: &[FileSource],
    draft: &Files,
    decoder: &Decoder,
) -> Result<Message, String> {
    // Read the source files. All paths are collected too, to recognise a project in another
    // language.
    let mut paths = Vec::new();
    let mut files = Files::new();
    for source in sources {
        let is_single_file = matches!(source, FileSource::File(_));
        for (path, file) in source.files().await? {
            if files.len() > Code::MAX_FILES {
                return Err(t!(
                    "A program has at most {most} files.",
                    most = Code::MAX_FILES
                ));
            }
            if is_single_file || folder::is_source(&path) {
                files.push((path.clone(), text(&path, file, decoder).await?));
            }
            paths.push(path);
        }
    }
    // Only a single folder can replace the program.
    let name = match sources {
        [FileSource::File(_)] => None,
        [only] => Some(only.name()),
        _ => None,
    };
    let Some(name) = name.filter(|name| files.is_empty() || !imports(draft, name)) else {
        return Ok(Message::Add(files));
    };
    // The folder is a whole program. Make the paths relative to the folder, and put the main file
    // first.
    for path in paths
        .iter_mut()
        .chain(files.iter_mut().map(|file| &mut file.0))
    {
        *path = path.split_once('/').map_or("", |parts| parts.1).into();
    }
    let main = folder::main_file(&files);
    if let Some(refusal) = folder::foreign_file(&paths)
        .filter(|_| main.is_none())
        .and_then(refusal)
    {
        return Err(refusal);
    }
    // If no main file is recognised, the first script takes its place.
    let main_index = files
        .iter()
        .position(|file| main.map_or(folder::is_script(&file.0), |main| main == file.0));
    files.swap(
        main_index.ok_or_else(|| t!("{name} has no JavaScript file.", name))?,
        0,
    );
    Ok(Message::Replace(files))
}

/// Returns whether a program's text mentions a relative path into `folder`.
fn imports(program: &Files, folder: &str) -> bool {
    let paths = ['/', '\'', '"'].map(|end| format!("./{folder}{end}"));
    program
        .iter()
        .any(|(_, text)| paths.iter().any(|path| text.contains(path)))
}

/// Explains why a file cannot run, if its extension belongs to another language.
fn refusal(name: &str) -> Option<String> {
    Some(match foreign::language_of(name)? {
        foreign::TYPESCRIPT => t!(
            "{name} is TypeScript. Bundle the program, and run bundle.mjs instead: {command}",
            name,
            command = foreign::bundle_command(name)
        ),
        language => t!(
            "{name} is {language} code. Only JavaScript runs here.",
            name,
            language
        ),
    })
}

/// Reads a source file as text, or explains why it cannot be part of a program.
async fn text(name: &str, file: Option<File>, decoder: &Decoder) -> Result<String, String> {
    if let Some(refusal) = refusal(name) {
        return Err(refusal);
    }
    let unreadable = || t!("{name} could not be read as text.", name);
    let file = file.ok_or_else(unreadable)?;
    // Only as many bytes as a program may have are read, which suffices to recognise a binary.
    let head = file.slice_with_i32_and_i32(0, Code::MAX_BYTES as i32);
    let buffer = JsFuture::from(head.map_err(|_| unreadable())?.array_buffer()).await;
    let bytes = Uint8Array::new(&buffer.map_err(|_| unreadable())?).to_vec();
    if source::is_binary(&bytes) && source::decode(&bytes).is_err() {
        return Err(t!(
            "{name} is not UTF-8 text. Compiled programs do not run here: only JavaScript does.",
            name
        ));
    }
    if file.size() > Code::MAX_BYTES as f64 {
        return Err(t!(
            "{name} is too large: a program has at most 200 kB.",
            name
        ));
    }
    let text = decoder.apply(|| source::decode(&bytes));
    text.map_err(|problem| format!("{name}: {problem}."))
}
