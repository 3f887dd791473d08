//! Reads the state of the SCORM package that contains the page.
//!
//! SCORM is the format in which a course is uploaded to a learning management system (LMS). The
//! script `static/lms.js` talks to the LMS, and publishes the state that this module reads.

pub(crate) mod manifest;

use js_sys::Reflect;
use quorumscope_course::assignment::Learner;
use quorumscope_course::curriculum::Curriculum;

/// The script that a package adds to the page, to report progress to the LMS.
pub(crate) const SCRIPT: &str = include_str!("../../../static/lms.js");

/// The state of the SCORM package.
pub(crate) struct Package {
    /// The identifier of the package's course, or `None` for the built-in course.
    course: Option<String>,
    /// The URL query that opens the package's lessons.
    pub(crate) home: String,
    /// Whether a learning management system has launched the package.
    pub(crate) is_launched: bool,
    /// The learner's name and ID, if the LMS provides them.
    pub(crate) learner: Learner,
    /// The error code from `lms.js` if progress is not being saved; otherwise empty.
    pub(crate) problem: String,
}

impl Package {
    /// Returns the package's present state, or `None` if the page is not in a package.
    pub(crate) fn current() -> Option<Self> {
        let state = Reflect::get(&js_sys::global(), &"quorumscopeLms".into()).ok()?;
        let state = state.is_object().then_some(state)?;
        let field = |name: &str| Reflect::get(&state, &name.into()).unwrap_or_default();
        let [name, id] = ["name", "learner"].map(|key| field(key).as_string().unwrap_or_default());
        Some(Self {
            learner: Learner::new(&name, &id),
            course: field("course").as_string(),
            home: field("home").as_string()?,
            is_launched: field("found").is_truthy(),
            problem: field("problem").as_string()?,
        })
    }

    /// Returns the package's present state, if a learning management system has launched the page.
    pub(crate) fn launched() -> Option<Self> {
        Self::current().filter(|package| package.is_launched)
    }

    /// Returns whether `curriculum` is the package's own, which is the only one whose progress the
    /// LMS stores.
    pub(crate) fn contains(&self, curriculum: &Curriculum) -> bool {
        // For the built-in course, both sides are `None`.
        self.course.as_ref() == (!curriculum.is_built_in).then_some(&curriculum.id)
    }
}
