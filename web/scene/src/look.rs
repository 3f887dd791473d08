//! Maps each grade of an outcome to an icon, a CSS class and a colour, for verdicts and for the
//! table of failure models.

use crate::Ink;
use quorumscope_explain::outcome::Grade;

/// How a grade is shown.
#[derive(Clone, Copy, Debug)]
pub struct Look {
    /// The name of the icon, or in a table the character that serves as the icon.
    pub icon: &'static str,
    /// The CSS class on the page.
    pub class: &'static str,
    /// The colour in a picture.
    pub ink: Ink,
}

impl Look {
    /// Returns the look of a grade in a verdict, where red is reserved for violations.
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

    /// Returns the look of a grade in a table cell, which says whether the system survived.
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
