//! How each grade looks, in a verdict and in the table of failure models.

use crate::Ink;
use quorumscope_explain::outcome::Grade;

/// The look of a grade.
#[derive(Clone, Copy, Debug)]
pub struct Look {
    /// The name of its icon.
    pub icon: &'static str,
    /// Its CSS class.
    pub class: &'static str,
    /// Its colour in a picture.
    pub ink: Ink,
}

impl Look {
    /// That of a verdict, where red is kept for violations.
    #[must_use]
    pub const fn of(grade: Grade) -> Self {
        let (icon, class, ink) = match grade {
            Grade::Good => ("check", "good", Ink::Good),
            Grade::Unchecked => ("wait", "open", Ink::Muted),
            Grade::Untested | Grade::Doubtful | Grade::Failed => ("wait", "stalled", Ink::Warn),
            Grade::Violated => ("broken", "bad", Ink::Bad),
        };
        Self { icon, class, ink }
    }

    /// That of a cell, which says whether the system survived. Its icon is a character.
    #[must_use]
    pub const fn in_table(grade: Grade) -> Self {
        let (icon, class, ink) = match grade {
            Grade::Good => ("✓", "good", Ink::Good),
            Grade::Doubtful | Grade::Unchecked => ("!", "doubtful", Ink::Warn),
            Grade::Failed | Grade::Violated => ("✕", "bad", Ink::Bad),
            Grade::Untested => ("–", "absent", Ink::Muted),
        };
        Self { icon, class, ink }
    }
}
