//! The headings and keywords that the imports of Canvas and Brightspace demand in English.
//!
//! `cargo xtask words` skips this file, so that none of them is offered for translation.

/// The columns with which Canvas's import must begin, each with its headings in Canvas's exports.
pub(super) const CANVAS: [(&str, &[&str]); 5] = [
    ("Student", &["student", "name"]),
    ("ID", &["id"]),
    ("SIS User ID", &["sis user id", "sis_id", "sisid"]),
    ("SIS Login ID", &["sis login id"]),
    ("Section", &["section"]),
];

/// The headings that identify the exports of Canvas's classic and new quizzes, even without SIS
/// ids.
pub(super) const CANVAS_SECTION_IDS: [&str; 2] = ["section_id", "sectionids"];
/// The first cell of the row from which Canvas takes the maximum of each assignment.
pub(super) const POINTS_POSSIBLE: &str = "Points Possible";
/// The cell that marks a column without grades, in the row of maximums.
pub(super) const READ_ONLY: &str = "(read only)";

/// The spellings of Brightspace's column of student numbers. An import needs the first.
pub(super) const ORG_DEFINED_ID: [&str; 2] = ["OrgDefinedId", "Org Defined ID"];
/// Brightspace's column of logins.
pub(super) const USERNAME: &str = "Username";
/// The last column of an import into Brightspace.
pub(super) const END_OF_LINE: &str = "End-of-Line Indicator";
