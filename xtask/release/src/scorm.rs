//! Packages the course for learning management systems (LMS), in SCORM 1.2 and SCORM 2004.
//!
//! Each package holds the single-file page, the LMS adapter script, the licence notices and a
//! manifest.

#[path = "../../../web/src/browser/lms/manifest.rs"]
mod manifest;

use crate::{archive, licences};
use anyhow::{Context, Result};
use manifest::{V1_2, V2004, Version};
use std::fs;
use xtask::{project, site};

const VERSIONS: [Version; 2] = [V1_2, V2004];
const TITLE: &str = "Distributed systems, with Quorumscope";
/// The query that opens the list of chapters.
const START: &str = "?course=1";

/// Packages the single-file page for each SCORM version; returns file names and contents.
pub(crate) fn packages(page: &str) -> Result<Vec<site::File>> {
    let head = page.find("<script").context("the page has no script")?;
    let (head, rest) = page.split_at(head);
    let folder = project::target().join("scorm");
    let notices = licences::of_page()?;
    let packed = VERSIONS.iter().map(|version| {
        let name = version.name;
        // The LMS adapter must run before all other scripts.
        let page = format!(
            r#"{head}<script src="lms.js" data-scorm="{name}" data-start="{START}"></script>{rest}"#
        );
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder)?;
        fs::write(folder.join("index.html"), page)?;
        fs::write(folder.join(site::LICENCES), &notices)?;
        fs::copy(project::root().join("static/lms.js"), folder.join("lms.js"))?;
        fs::write(folder.join("imsmanifest.xml"), manifest(version))?;
        Ok((format!("scorm-{name}.zip"), archive::zip(&folder)?))
    });
    packed.collect()
}

fn manifest(version: &Version) -> String {
    let files = ["index.html", "lms.js", site::LICENCES].map(String::from);
    version.manifest("quorumscope", TITLE, START, &files)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_manifest_has_one_item_in_the_words_of_its_version() {
        let [old, new] = VERSIONS.map(|version| manifest(&version));
        assert!(old.contains("<schemaversion>1.2<") && old.contains("adlcp:scormtype=\"sco\""));
        assert!(new.contains("2004 4th Edition") && new.contains("adlcp:scormType=\"sco\""));
        assert!(!old.contains("imsss") && new.contains("objectiveSetByContent=\"true\""));
        for text in [old, new] {
            assert_eq!(text.matches("<item ").count(), 1);
        }
    }
}
