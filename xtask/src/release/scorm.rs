//! The course as packages for learning management systems: SCORM 1.2 and SCORM 2004.
//!
//! Each is the page as one file, a script that speaks with the system, and a manifest that lists
//! the chapters.

use super::archive;
use crate::{project, site};
use anyhow::{Context, Result};
use serde_json::Value;
use std::fs;

/// What differs between the versions.
struct Version {
    /// The package's name.
    name: &'static str,
    schema: &'static str,
    /// The default namespace, and that of ADL.
    spaces: [&'static str; 2],
    /// What says that a resource talks to the system.
    attribute: &'static str,
}

const VERSIONS: [Version; 2] = [
    Version {
        name: "scorm-1.2.zip",
        schema: "1.2",
        spaces: [
            "http://www.imsproject.org/xsd/imscp_rootv1p1p2",
            "http://www.adlnet.org/xsd/adlcp_rootv1p2",
        ],
        attribute: "adlcp:scormtype",
    },
    Version {
        name: "scorm-2004.zip",
        schema: "2004 4th Edition",
        spaces: [
            "http://www.imsglobal.org/xsd/imscp_v1p1",
            "http://www.adlnet.org/xsd/adlcp_v1p3",
        ],
        attribute: "adlcp:scormType",
    },
];

/// The script that speaks with the system stands before all others.
const SCRIPT: &str = "<script src=\"lms.js\"></script>";

/// Packs the page as one file for each version; gives names and bytes.
pub(super) fn packages(page: &str) -> Result<Vec<site::File>> {
    let list = project::quorumscope(&["chapters", "--json"])?;
    let chapters = list.lines().map(serde_json::from_str);
    let chapters: Vec<Value> = chapters.collect::<Result<_, _>>()?;
    let head = page.find("<script").context("the page has no script")?;
    let page = format!("{}{SCRIPT}{}", &page[..head], &page[head..]);
    let folder = project::target().join("scorm");
    let packed = VERSIONS.iter().map(|version| {
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder)?;
        fs::write(folder.join("index.html"), &page)?;
        fs::copy(project::root().join("static/lms.js"), folder.join("lms.js"))?;
        fs::write(folder.join("imsmanifest.xml"), manifest(version, &chapters))?;
        Ok((version.name.into(), archive::zip(&folder)?))
    });
    packed.collect()
}

fn manifest(version: &Version, chapters: &[Value]) -> String {
    let [space, adl] = version.spaces;
    let item = |(at, chapter): (usize, &Value)| {
        let title = chapter["title"].as_str().unwrap_or_default();
        let title = title.replace('&', "&amp;").replace('<', "&lt;");
        let number = at + 1;
        format!(
            "      <item identifier=\"chapter-{number}\" identifierref=\"page\" parameters=\"?chapter={number}\">\n        \
             <title>{number} · {title}</title>\n      </item>\n"
        )
    };
    let items: String = chapters.iter().enumerate().map(item).collect();
    format!(
        r#"<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="quorumscope" version="1" xmlns="{space}" xmlns:adlcp="{adl}">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>{schema}</schemaversion>
  </metadata>
  <organizations default="course">
    <organization identifier="course">
      <title>Distributed systems, with Quorumscope</title>
{items}    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" {attribute}="sco" href="index.html">
      <file href="index.html"/>
      <file href="lms.js"/>
    </resource>
  </resources>
</manifest>
"#,
        schema = version.schema,
        attribute = version.attribute,
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn a_manifest_lists_each_chapter_in_the_words_of_its_version() {
        let chapters = [json!({"title": "Out & up"}), json!({"title": "It stops"})];
        let [old, new] = VERSIONS.map(|version| manifest(&version, &chapters));
        assert!(old.contains("<schemaversion>1.2<") && old.contains("adlcp:scormtype=\"sco\""));
        assert!(new.contains("2004 4th Edition") && new.contains("adlcp:scormType=\"sco\""));
        for text in [old, new] {
            assert!(text.contains("parameters=\"?chapter=2\""));
            assert!(text.contains("1 · Out &amp; up"));
        }
    }
}
