//! Tracks who is at the computer, and whether the open work may be shown to them.
//!
//! Several students may share a browser. Its storage says whose work was open last, but that need
//! not be the person who is here now. Work that belongs to a [student](work::student) therefore
//! stays closed until that student signs in to the tab.

use super::{Study, work};
use quorumscope_course::assignment::Learner;
use quorumscope_course::progress::Progress;

/// What somebody entered when they signed in. The default is a visitor who practises without a name.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Visitor {
    /// The keyword of the visitor's assignment. May be empty.
    pub keyword: String,
    /// The visitor's name and ID, as in [`Progress::who`].
    pub who: String,
}

impl Visitor {
    /// Returns the owner of some progress.
    #[must_use]
    pub fn of(progress: &Progress) -> Self {
        Self {
            keyword: progress.course.clone(),
            who: progress.who.clone(),
        }
    }

    /// Serialises the visitor for an entry in the browser's history.
    pub(crate) fn write(&self) -> String {
        format!("{}\n{}", self.keyword, self.who)
    }

    /// Reads what [`Self::write`] wrote.
    pub(crate) fn read(text: &str) -> Option<Self> {
        let (keyword, who) = text.split_once('\n')?;
        Some(Self {
            keyword: keyword.into(),
            who: who.into(),
        })
    }

    /// Returns the visitor's [student](work::student) key, which is empty for practice.
    #[must_use]
    pub fn student(&self) -> String {
        work::student(&Progress {
            who: self.who.clone(),
            course: self.keyword.clone(),
            ..Progress::default()
        })
    }
}

impl Study {
    /// Returns the progress that this browser has stored, even while a result code is being viewed.
    #[must_use]
    pub fn stored_progress(&self) -> &Progress {
        match &self.ownership.suspended {
            Some(suspended) => &suspended.progress,
            None => &self.progress,
        }
    }

    /// Returns whether the name on the progress has been entered since the link was opened, and was
    /// not merely found in storage.
    #[must_use]
    pub fn is_confirmed(&self) -> bool {
        let student = work::student(&self.progress);
        self.ownership.visitor.as_ref().is_some_and(|visitor| {
            visitor.who == self.progress.who || !student.is_empty() && visitor.student() == student
        })
    }

    /// Returns whether the stored work must not be shown or changed until the visitor says who they
    /// are.
    ///
    /// Once students use a browser, this also applies to work without a name. A student who came
    /// without their link would otherwise leave their answers to the next visitor.
    #[must_use]
    pub fn is_locked(&self) -> bool {
        if self.ownership.is_from_lms || self.is_tour() {
            return false;
        }
        let owner = work::student(self.stored_progress());
        match &self.ownership.visitor {
            Some(visitor) => visitor.student() != owner,
            None => self.ownership.has_students || !owner.is_empty(),
        }
    }

    /// Returns whether the form for the name and ID must be shown in place of the page.
    #[must_use]
    pub fn needs_name(&self) -> bool {
        let assignment = self.ownership.assignment.as_ref();
        let is_unmet = assignment.is_some_and(|assignment| !assignment.is_met_by(&self.progress));
        self.ownership.suspended.is_none() && (is_unmet || self.is_locked())
    }

    /// Returns the names on the stored work of students who have no ID. Such work is opened by
    /// name.
    pub fn names_without_id(&self) -> impl Iterator<Item = &str> {
        let others = self.ownership.others.iter().map(|other| &other.progress);
        std::iter::once(&*self.progress)
            .chain(others)
            .filter(|progress| !work::student(progress).is_empty())
            .filter(|progress| work::keywords_agree(&progress.course, self.assigned_keyword()))
            .map(|progress| progress.who.as_str())
            .filter(|who| Learner::of(who).id.is_empty())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::study::Shared;
    use quorumscope_course::library;
    use std::rc::Rc;

    #[test]
    fn work_opens_only_for_its_student_and_practice_asks_only_where_students_work() {
        let mut study = Study::new(Shared::new(library::course()));
        for (stored, signed_in, has_students, is_locked) in [
            ("\n", "", false, false),
            ("\nAda", "", false, false),
            ("\n", "", true, true),
            ("\n", "\n", true, false),
            ("\n", "ds\nA [s1]", true, true),
            ("ds\nA [s1]", "", false, true),
            ("ds\nA [s1]", "\n", true, true),
            ("ds\nA [s1]", "ds\nA [s2]", true, true),
            ("ds\nA [s1]", "\na [S1]", true, false),
            ("ds\nAda", "", false, true),
            ("ds\nAda", "ds\nada", true, false),
        ] {
            let owner = Visitor::read(stored).unwrap();
            assert_eq!(owner.write(), stored);
            study.progress = Rc::new(Progress {
                who: owner.who,
                course: owner.keyword,
                ..Progress::default()
            });
            study.change_ownership(|ownership| {
                ownership.visitor = Visitor::read(signed_in);
                ownership.has_students = has_students;
            });
            assert_eq!(study.needs_name(), is_locked, "{stored:?} {signed_in:?}");
        }
    }
}
