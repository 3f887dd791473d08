//! Writes the manifest of a SCORM package, which tells a learning management system how to launch
//! the lessons.
//!
//! `xtask/release` compiles this file too, for the built-in course.

use std::fmt::Write;

/// The parts of a manifest that differ between the versions of SCORM.
#[derive(PartialEq, Eq)]
pub(crate) struct Version {
    pub(crate) name: &'static str,
    schema: &'static str,
    /// The default XML namespace, and the `adlcp` namespace.
    namespaces: [&'static str; 2],
    /// The XML attribute that marks a resource as reporting to the learning management system.
    attribute: &'static str,
    /// The sequencing rules of the item, and of the organization.
    sequencing: [&'static str; 2],
}

pub(crate) const V1_2: Version = Version {
    name: "1.2",
    schema: "1.2",
    namespaces: [
        "http://www.imsproject.org/xsd/imscp_rootv1p1p2",
        "http://www.adlnet.org/xsd/adlcp_rootv1p2",
    ],
    attribute: "adlcp:scormtype",
    sequencing: ["", ""],
};

pub(crate) const V2004: Version = Version {
    name: "2004",
    schema: "2004 4th Edition",
    namespaces: [
        "http://www.imsglobal.org/xsd/imscp_v1p1",
        "http://www.adlnet.org/xsd/adlcp_v1p3",
    ],
    attribute: "adlcp:scormType",
    sequencing: SEQUENCING,
};

/// SCORM 2004 sequencing rules for the manifest's `item` and `organization`. Without them a
/// learning management system may not launch the item automatically, and may count it as passed
/// when the learner leaves.
const SEQUENCING: [&str; 2] = [
    r#"
        <imsss:sequencing xmlns:imsss="http://www.imsglobal.org/xsd/imsss">
          <imsss:deliveryControls completionSetByContent="true" objectiveSetByContent="true"/>
        </imsss:sequencing>"#,
    r#"
      <imsss:sequencing xmlns:imsss="http://www.imsglobal.org/xsd/imsss">
        <imsss:controlMode choice="true" flow="true"/>
      </imsss:sequencing>"#,
];

impl Version {
    /// Returns the manifest of a package whose lessons open with the query `start`. All arguments
    /// must be escaped for XML.
    ///
    /// The lessons form one item, because a learning management system may take the best of several
    /// items as the grade.
    pub(crate) fn manifest(&self, id: &str, title: &str, start: &str, urls: &[String]) -> String {
        let mut files = String::new();
        for url in urls {
            let _ = writeln!(files, r#"      <file href="{url}"/>"#);
        }
        let Version {
            schema,
            attribute,
            namespaces: [default, adl],
            sequencing: [delivery, flow],
            ..
        } = self;
        format!(
            r#"<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="{id}" version="1" xmlns="{default}" xmlns:adlcp="{adl}">
  <metadata>
    <schema>ADL SCORM</schema>
    <schemaversion>{schema}</schemaversion>
  </metadata>
  <organizations default="course">
    <organization identifier="course">
      <title>{title}</title>
      <item identifier="lessons" identifierref="page" parameters="{start}">
        <title>{title}</title>{delivery}
      </item>{flow}
    </organization>
  </organizations>
  <resources>
    <resource identifier="page" type="webcontent" {attribute}="sco" href="index.html">
{files}    </resource>
  </resources>
</manifest>
"#
        )
    }
}
