//! Collects the files of a SCORM package, which an instructor uploads to a learning management
//! system.
//!
//! A package holds a copy of this page, the instructor's lessons, a script that reports to the
//! learning management system, and a manifest. The page copies itself by downloading its own files,
//! whose names it reads from its service worker.

use super::package;
use crate::browser::archive::ArchiveEntry;
use crate::browser::lms::manifest::Version;
use crate::browser::{lms, sandbox, site};
use quorumscope_course::curriculum::{Bundle, Curriculum};
use quorumscope_engine::t;
use quorumscope_export::escape;
use quorumscope_systems::Absent;

/// The most characters of a title that the schema of SCORM 1.2 allows.
const MAX_TITLE: usize = 200;
const PAGE: &str = "index.html";
/// The links from a published page to its manual and its figures, which a package does not include.
const MANUAL: &str = r#"<link rel="help" href="manual/">"#;
const FIGURES: &str = r#"<link rel="figures" href="figures/">"#;
/// The package's folder for the lessons.
const LESSONS: &str = "lessons";
/// The download limit for one of the site's files.
const MAX_FILE_BYTES: usize = 100_000_000;

/// Returns whether the page can download its own files. The single-file version cannot, since it
/// has no separate files.
pub(super) fn is_possible() -> bool {
    site::is_served() && crate::browser::loader::parts_folder().is_some()
}

/// Returns all files of the package. `query` is appended to the query that opens the lessons.
pub(super) async fn files(
    version: &Version,
    bundle: &Bundle,
    course: &Curriculum,
    query: &str,
) -> Result<Vec<ArchiveEntry>, String> {
    // List the site's files. The sandbox's files are included only if a lesson runs code.
    let service_worker = download("sw.js").await?;
    let names = site_files(&String::from_utf8_lossy(&service_worker));
    let mut names = names.ok_or(t!("this copy of the page has no list of its files"))?;
    if !runs_code(course) {
        names.retain(|name| !sandbox::FILES.iter().any(|file| name.ends_with(file)));
    }
    // The added script tells the page which course to open and report on.
    let main = site::url(&format!("{LESSONS}/{}", package::main_name(bundle)));
    let start = escape(&format!("?lesson={main}{query}"));
    let script_tag = format!(
        r#"<script src="lms.js" data-scorm="{}" data-course="{}" data-start="{start}"></script>"#,
        version.name,
        escape(&course.id)
    );
    // Collect the page, the site's other files and the lessons.
    let mut entries: Vec<ArchiveEntry> = vec![
        (PAGE.into(), page(&names, &script_tag).await?.into()),
        ("lms.js".into(), lms::SCRIPT.into()),
    ];
    for name in names.into_iter().filter(|name| name != PAGE) {
        let bytes = download(&name).await?;
        entries.push((name, bytes));
    }
    let lessons = package::lesson_files(bundle, package::main_name(bundle)).into_iter();
    entries.extend(lessons.map(|(path, bytes)| (format!("{LESSONS}/{path}"), bytes)));
    // The manifest lists all the other files.
    let urls: Vec<String> = entries.iter().map(|(path, _)| site::url(path)).collect();
    let manifest = manifest(version, course, &start, &urls);
    entries.insert(0, ("imsmanifest.xml".into(), manifest.into()));
    Ok(entries)
}

/// Returns whether any lesson runs the system `own`, which needs the sandbox's files. The system
/// does not have to be loaded.
fn runs_code(course: &Curriculum) -> bool {
    let steps = course.lessons.iter().flat_map(|entry| &entry.lesson.steps);
    steps
        .flat_map(|step| &step.runs)
        .any(|run| match run.scenario() {
            Ok(scenario) => scenario.spec.name == sandbox::SYSTEM,
            Err(error) => matches!(
                error.problem.absent,
                Some(Absent::System(sandbox::SYSTEM) | Absent::Whole(sandbox::SYSTEM))
            ),
        })
}

async fn download(name: &str) -> Result<Vec<u8>, String> {
    let bytes = site::download(name, MAX_FILE_BYTES).await;
    bytes.map_err(|why| format!("{name}: {why}"))
}

/// Extracts the paths of the site's files from the two lists in the source of a built service
/// worker.
fn site_files(worker: &str) -> Option<Vec<String>> {
    // Each list is a JSON array on one line of the script.
    let list = |start: &str| {
        let line = worker.lines().find_map(|line| line.strip_prefix(start))?;
        line.trim_end().strip_suffix(';')
    };
    let mut names: Vec<String> = serde_json::from_str(list("const FILES = ")?).ok()?;
    let lazy: Vec<(String, u64)> = serde_json::from_str(list("const LAZY = ")?).ok()?;
    names.extend(lazy.into_iter().map(|(name, _)| name));
    (names.len() > 1).then_some(names)
}

/// Downloads the `index.html` of the same release as the files in `names`, and inserts `element`
/// before its first script.
async fn page(names: &[String], element: &str) -> Result<String, String> {
    // The folder of the program's files identifies the release.
    let folder = names.iter().find_map(|name| name.split_once('/'));
    let folder = folder.map_or("", |(folder, _)| folder);
    // The service worker serves `index.html` from its cache, which may hold an earlier release.
    for path in [PAGE, ""] {
        let bytes = download(path).await?;
        let page = String::from_utf8_lossy(&bytes);
        if page.contains(folder) {
            let page = page.replacen(MANUAL, "", 1).replacen(FIGURES, "", 1);
            return Ok(page.replacen("<script", &format!("{element}<script"), 1));
        }
    }
    Err(t!("the site has changed, so reload the page").into())
}

/// Returns the SCORM manifest. `start` is the escaped query that opens the lessons.
fn manifest(version: &Version, course: &Curriculum, start: &str, urls: &[String]) -> String {
    let title = escape(&course.title.chars().take(MAX_TITLE).collect::<String>());
    let id = course
        .id
        .replace(|sign: char| !sign.is_ascii_alphanumeric(), "-");
    let urls = Vec::from_iter(urls.iter().map(|url| escape(url)));
    version.manifest(&format!("quorumscope-{id}"), &title, start, &urls)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_title_is_cut_before_it_is_escaped() {
        let mut course = quorumscope_course::library::course();
        course.title = "ä&".repeat(150);
        let title = format!("<title>{}</title>", "ä&amp;".repeat(100));
        assert_eq!(
            manifest(&lms::manifest::V1_2, &course, "", &[])
                .matches(&title)
                .count(),
            2
        );
    }

    #[test]
    fn the_files_come_from_both_lists_of_a_built_service_worker() {
        let built = "const FILES = [\"a.js\"];\r\nconst LAZY = [[\"0f/b.wasm\",3]];\r\n";
        assert_eq!(site_files(built).unwrap(), ["a.js", "0f/b.wasm"]);
        assert_eq!(
            site_files("const FILES = [\"a.js\"];\nconst LAZY = [];"),
            None
        );
        assert_eq!(site_files("<!doctype html>"), None);
    }
}
