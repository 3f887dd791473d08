//! The address of the primer, which is a static page of the site.

use super::lms::Package;
use super::{language, loader};
use quorumscope_model::ui::LANGUAGES;
use web_sys::Url;

/// The URL of the primer in the page's language. A SCORM package has no primer, and the single file
/// leads to that of its hosted page, if it knows one.
pub(crate) fn url() -> Option<String> {
    let code = language::current();
    let is_translated = LANGUAGES[1..].iter().any(|(known, _)| *known == code);
    let path = if is_translated {
        format!("primer/{code}/")
    } else {
        "primer/".to_owned()
    };
    match loader::parts_folder() {
        Some(_) => Package::current().is_none().then_some(path),
        None => Some(Url::new_with_base(&path, &loader::home()?).ok()?.href()),
    }
}

/// The URL of the section whose link has opened the page, if one has.
pub(crate) fn origin() -> Option<String> {
    let address = loader::initial_address();
    let (_, rest) = address.split_once("&primer=")?;
    let mut anchor = rest.split(|letter: char| !letter.is_ascii_lowercase() && letter != '-');
    Some(format!("{}#{}", url()?, anchor.next()?))
}
