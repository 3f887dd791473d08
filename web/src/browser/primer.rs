//! Finds the address of the primer, which is a static page of the site.

use super::lms::Package;
use super::{language, loader};
use quorumscope_model::ui::LANGUAGES;
use web_sys::Url;

/// Returns the URL of the primer in the page's language.
///
/// A SCORM package has no primer. The single-file build uses the primer of its hosted page, if it
/// knows that page.
pub(crate) fn url() -> Option<String> {
    let code = language::current();
    // The first language is English, whose primer has no subfolder.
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

/// Returns the URL of the primer's section whose link has opened the page, if the visitor came from
/// the primer.
pub(crate) fn origin() -> Option<String> {
    let address = loader::initial_address();
    let (_, rest) = address.split_once("&primer=")?;
    // The section's name ends at the first character that is not a small letter or a hyphen.
    let mut anchor = rest.split(|letter: char| !letter.is_ascii_lowercase() && letter != '-');
    Some(format!("{}#{}", url()?, anchor.next()?))
}
