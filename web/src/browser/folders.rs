//! Lists the files that a user drops on the page or chooses in a file picker, including the files
//! inside folders.

use super::js::method;
use js_sys::{Array, Promise, Reflect};
use quorumscope_engine::t;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{DataTransfer, File, FileList};

/// The maximum number of entries in a folder, including its subfolders.
const MAX_ENTRIES: usize = 20_000;

/// A file or folder that a user has given to the page.
#[derive(Clone)]
pub(crate) enum FileSource {
    File(File),
    /// A dropped folder, as a `FileSystemDirectoryEntry`.
    Dropped(JsValue),
    /// The files of a folder chosen in the file picker; each carries its relative path.
    Picked(Vec<File>),
}

impl FileSource {
    /// Returns the files and folders of a drop or a paste. Call this during the event, since the
    /// browser gives no access afterwards.
    pub(crate) fn from_transfer(data: &DataTransfer) -> Vec<Self> {
        let item = |item: JsValue| match method(&item, "webkitGetAsEntry", &[]) {
            Ok(entry) if is_folder(&entry) => Some(Self::Dropped(entry)),
            _ => {
                let file = method(&item, "getAsFile", &[]).ok()?;
                file.dyn_into().ok().map(Self::File)
            }
        };
        let items = Array::from(&field(data, "items"));
        items.iter().filter_map(item).collect()
    }

    /// Returns the selection of a file or folder picker.
    pub(crate) fn picked(list: &FileList) -> Vec<Self> {
        let files: Vec<File> = (0..list.length()).filter_map(|at| list.get(at)).collect();
        // Only files from a folder picker have a relative path.
        if files.first().is_some_and(|file| !path(file).is_empty()) {
            vec![Self::Picked(files)]
        } else {
            files.into_iter().map(Self::File).collect()
        }
    }

    pub(crate) fn name(&self) -> String {
        match self {
            Self::File(file) => file.name(),
            Self::Dropped(folder) => text(folder, "name"),
            Self::Picked(files) => {
                let first = files.first().map(path).unwrap_or_default();
                first.split('/').next().unwrap_or_default().into()
            }
        }
    }

    /// Returns the files with their paths, sorted by name and without hidden files. A file is
    /// `None` if the browser cannot open it.
    ///
    /// Fails if a folder has too many entries.
    pub(crate) async fn files(&self) -> Result<Vec<(String, Option<File>)>, String> {
        let mut files = match self {
            Self::File(file) => vec![(file.name(), Some(file.clone()))],
            Self::Dropped(folder) => walk(folder).await?,
            Self::Picked(files) if files.len() > MAX_ENTRIES => return Err(too_many_files()),
            Self::Picked(files) => {
                let files = files.iter().map(|file| (path(file), Some(file.clone())));
                // The chosen folder itself may have a hidden name, so the first component is
                // skipped.
                let visible = files.filter(|(path, _)| !path.split('/').skip(1).any(is_hidden));
                visible.collect()
            }
        };
        files.sort_by(|(one, _), (other, _)| one.split('/').cmp(other.split('/')));
        Ok(files)
    }
}

/// Collects the visible files in a dropped folder and its subfolders.
async fn walk(folder: &JsValue) -> Result<Vec<(String, Option<File>)>, String> {
    let mut stack = vec![(text(folder, "name"), folder.clone())];
    let mut files = Vec::new();
    let mut entry_count = 0;
    while let Some((path, entry)) = stack.pop() {
        if !is_folder(&entry) {
            let file = call_with_callbacks(&entry, "file").await;
            files.push((path, file.and_then(|file| file.dyn_into().ok())));
            continue;
        }
        let Some(entries) = entries(&entry).await else {
            files.push((path, None));
            continue;
        };
        entry_count += entries.len();
        if entry_count > MAX_ENTRIES {
            return Err(too_many_files());
        }
        let named_entries = entries
            .into_iter()
            .map(|entry| (text(&entry, "name"), entry));
        let visible = named_entries.filter(|(name, _)| !is_hidden(name));
        stack.extend(visible.map(|(name, entry)| (format!("{path}/{name}"), entry)));
    }
    Ok(files)
}

/// Reads all entries of a folder, which the browser delivers in batches.
async fn entries(folder: &JsValue) -> Option<Vec<JsValue>> {
    let reader = method(folder, "createReader", &[]).ok()?;
    let mut entries = Vec::new();
    loop {
        let batch = Array::from(&call_with_callbacks(&reader, "readEntries").await?);
        if batch.length() == 0 || entries.len() > MAX_ENTRIES {
            return Some(entries);
        }
        entries.extend(batch.iter());
    }
}

/// Calls a method that takes a callback for success and one for failure.
async fn call_with_callbacks(object: &JsValue, name: &str) -> Option<JsValue> {
    let promise = Promise::new(&mut |resolve, reject| {
        if method(object, name, &[resolve.into(), reject.clone().into()]).is_err() {
            let _: Result<JsValue, JsValue> = reject.call0(&JsValue::NULL);
        }
    });
    JsFuture::from(promise).await.ok()
}

fn too_many_files() -> String {
    t!(
        "the folder has more than {most} files: choose a smaller one",
        most = MAX_ENTRIES
    )
}

/// Returns whether an entry is hidden, or is the metadata that macOS adds to archives.
fn is_hidden(name: &str) -> bool {
    name.starts_with('.') || name == "__MACOSX"
}

fn is_folder(entry: &JsValue) -> bool {
    field(entry, "isDirectory").is_truthy()
}

fn path(file: &File) -> String {
    text(file, "webkitRelativePath")
}

fn text(object: &JsValue, name: &str) -> String {
    field(object, name).as_string().unwrap_or_default()
}

fn field(object: &JsValue, name: &str) -> JsValue {
    Reflect::get(object, &name.into()).unwrap_or_default()
}
