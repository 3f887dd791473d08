//! Finds out whether the site has the folders `figures` and `manual`, and the files in them.
//!
//! Only a published site has these folders, and its host may still leave them out. The hooks here
//! therefore download a file to see whether it exists.

use crate::browser::{language, site, tasks, window};
use quorumscope_model::ui::LANGUAGES;
use yew::prelude::*;

/// The size limit of a download, in bytes. No file that the page looks for is larger.
const MAX_BYTES: usize = 2_000_000;

/// Whether a site has a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Published {
    Unknown,
    No,
    /// The site has the file, at this absolute address.
    At(String),
}

/// Looks for a file of the folder `figures`, in the page's language.
#[hook]
pub(crate) fn use_published(name: Option<String>) -> Published {
    let path = name.zip(figures_folder());
    use_file(path.map(|(name, folder)| folder + &name))
}

/// Returns the address of the gallery of figures in the page's language, if the site has the
/// gallery.
#[hook]
pub(crate) fn use_figures() -> Option<String> {
    use_folder(figures_folder())
}

/// Returns the address of the manual, if the site has the manual.
#[hook]
pub(crate) fn use_manual() -> Option<String> {
    use_folder(announced("link[rel=help]"))
}

/// Returns `folder` until its first page turns out to be missing. Waiting for the answer instead
/// would make the links appear late, and move the items of an open menu.
#[hook]
fn use_folder(folder: Option<String>) -> Option<String> {
    let first_page = use_file(folder.as_ref().map(|folder| format!("{folder}index.html")));
    folder.filter(|_| first_page != Published::No)
}

/// Looks for a file of the site. A file whose name ends in `.svg` must be a picture, since some hosts
/// answer for a missing file with their home page.
#[hook]
fn use_file(path: Option<String>) -> Published {
    let checked_file = use_state_eq(|| None::<(String, bool)>);
    let setter = checked_file.setter();
    use_effect_with(path.clone(), move |path| {
        let Some(path) = path.clone() else { return };
        tasks::spawn(async move {
            let bytes = site::download(&path, MAX_BYTES).await;
            let is_there =
                bytes.is_ok_and(|bytes| !path.ends_with(".svg") || bytes.starts_with(b"<svg"));
            setter.set(Some((path, is_there)));
        });
    });
    match (path, &*checked_file) {
        (Some(path), Some((checked, true))) if path == *checked => {
            Published::At(site::sibling_path(&window::base_url(), &path))
        }
        (Some(path), Some((checked, false))) if path == *checked => Published::No,
        (Some(_), _) => Published::Unknown,
        (None, _) => Published::No,
    }
}

/// Returns the folder that a `<link>` element of the page names. The build adds that element when
/// it writes the folder.
fn announced(selector: &str) -> Option<String> {
    let link = window::document()?.query_selector(selector).ok()??;
    link.get_attribute("href")
}

/// Returns the folder of the figures in the page's language.
fn figures_folder() -> Option<String> {
    let folder = announced("link[rel=figures]")?;
    let code = language::current();
    let is_translated = LANGUAGES[1..].iter().any(|(known, _)| *known == code);
    Some(if is_translated {
        format!("{folder}{code}/")
    } else {
        folder
    })
}
