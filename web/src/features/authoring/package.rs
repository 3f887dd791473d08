//! A lesson's bundle as ordinary files.

use crate::browser::archive::File;
use crate::browser::site;
use quorumscope_course::curriculum::{Bundle, MAX_BUNDLE};
use quorumscope_model::study::OwnLessons;

/// The bundle plus any missing images that can be downloaded, by their paths relative to the main
/// file.
pub(crate) async fn with_images(own: &OwnLessons) -> Bundle {
    let mut bundle = own.bundle.clone();
    let Some(path) = &own.path else {
        return bundle;
    };
    for image in bundle.missing_images() {
        let bytes = site::download(&site::sibling_path(path, &image), MAX_BUNDLE).await;
        if let Some((media_type, bytes)) = Bundle::image_type(&image).zip(bytes.ok())
            && let Some(url) = site::data_url(media_type, &bytes)
        {
            bundle.files.insert(image, url);
        }
        // Stop at the size limit; parsing the bundle reports the error.
        if bundle.files.values().map(String::len).sum::<usize>() > MAX_BUNDLE {
            break;
        }
    }
    bundle
}

/// The name under which the main file is saved, which `?lesson=` must accept.
pub(crate) fn main_name(bundle: &Bundle) -> &str {
    let name = bundle.main.as_str();
    match site::is_inside(name) && !name.contains('/') && site::is_lesson_name(name) {
        true => name,
        false => "lesson.md",
    }
}

/// The files of a bundle. It may come from anybody's link, so only lessons and images below its
/// folder are included.
pub(crate) fn lesson_files(bundle: &Bundle) -> Vec<File> {
    let main = main_name(bundle);
    let others = bundle.files.iter().filter_map(|(path, text)| {
        if *path == bundle.main || path == main || !site::is_inside(path) {
            return None;
        }
        let bytes = match Bundle::image_type(path) {
            Some(_) => site::data_url_bytes(text)?,
            None => site::is_lesson_name(path).then(|| text.clone().into_bytes())?,
        };
        Some((path.clone(), bytes))
    });
    let main = (main.into(), bundle.text().into());
    std::iter::once(main).chain(others).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_file_leaves_the_folder_or_is_a_program() {
        let mut bundle = Bundle::new("../course.md", "main");
        for path in ["week 1/a.md", "../b.md", "/c.md", "d.js"] {
            bundle.files.insert(path.into(), "text".into());
        }
        let paths: Vec<_> = lesson_files(&bundle).into_iter().map(|it| it.0).collect();
        assert_eq!(paths, ["lesson.md", "week 1/a.md"]);
    }
}
