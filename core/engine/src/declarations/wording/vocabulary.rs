//! Sorts a system's words into tables by their use, at compile time.
//!
//! The declarations hold [`Note`]s of all kinds. [`vocabulary!`](crate::vocabulary) gathers them
//! and builds one table for each kind.

use super::{MAX_NOTES, Wording};
use crate::declarations::cue::Cue;
use crate::declarations::lesson::PhasePurpose;
use crate::declarations::meaning::Meaning;
use crate::declarations::needs::{Need, ScenarioInput};
use crate::declarations::overview::{Brief, Speech};

// Defines [`Vocabulary`], [`Note`] and [`Blanks`] from a single list of tables.
macro_rules! tables {
    ($($(#[$doc:meta])* $table:ident: $note:ident($type:ty) = $blank:expr,)*) => {
        /// The words of a system, as built by [`vocabulary!`](crate::vocabulary).
        ///
        /// The tables are separate, so that each is linked only into the part of the page that
        /// reads it.
        #[derive(Clone, Copy, Debug)]
        pub struct Vocabulary {
            $($(#[$doc])* pub $table: &'static [$type],)*
        }

        /// An entry in one of the tables of a [`Vocabulary`].
        #[derive(Clone, Copy, Debug)]
        pub enum Note {
            $($(#[$doc])* $note($type),)*
        }

        /// A placeholder entry for each table, with which the table is initialised before it is
        /// filled.
        #[derive(Clone, Copy, Debug)]
        pub struct Blanks {
            $($(#[$doc])* pub $table: $type,)*
        }

        impl Note {
            /// A blank entry for each table.
            pub const BLANK: Blanks = Blanks { $($table: $blank,)* };
        }

        impl Vocabulary {
            /// The vocabulary without any words.
            pub const NONE: Self = Self { $($table: &[],)* };
        }
    };
}

tables! {
    /// The textbook's term for a rule, by its name.
    terms: Term((&'static str, &'static str)) = ("", ""),
    /// The captions during playback.
    briefs: Brief(Brief) = Brief { class: "", name: "", caption: "", reason: "", speech: Speech::Other, condition: None },
    /// The words for the events in the story of a failure.
    cues: Cue(Cue) = Cue::recovery(""),
    /// The purposes of kinds of message.
    reasons: Reason(PhasePurpose) = PhasePurpose { kind: "", explanation: |_| String::new() },
    /// What inputs need in order to have an effect.
    needs: Need(Need) = Need { input: ScenarioInput::Paths(&[]), any: &[] },
    /// The name of a property's violation, by the property's name.
    violations: Violation((&'static str, &'static str)) = ("", ""),
    /// What parameters, properties and metrics mean, by their names.
    meanings: Meaning((&'static str, Meaning)) = ("", Meaning::Cosmetic),
}

impl Note {
    /// Returns the notes of all these declarations, in order. `COUNT` must be the result of
    /// [`Self::room`].
    #[must_use]
    pub const fn all<const COUNT: usize>(lists: &[&[Wording]]) -> [Option<Self>; COUNT] {
        let mut all = [None; COUNT];
        let mut unfilled = all.as_mut_slice();
        let mut lists = lists;
        // Each declaration fills `MAX_NOTES` places. A `const fn` cannot use iterators, so the
        // slices are walked with patterns.
        while let [list, other_lists @ ..] = lists {
            let mut declarations = *list;
            while let [wording, others @ ..] = declarations {
                let (slots, rest) = unfilled.split_at_mut(MAX_NOTES);
                slots.copy_from_slice(&wording.notes);
                (unfilled, declarations) = (rest, others);
            }
            lists = other_lists;
        }
        all
    }

    /// Returns the maximum number of notes that these declarations can have.
    #[must_use]
    pub const fn room(lists: &[&[Wording]]) -> usize {
        match lists {
            [] => 0,
            [list, others @ ..] => list.len() * MAX_NOTES + Self::room(others),
        }
    }
}

/// Builds a [`Vocabulary`] from lists of [`Wording`]s, such as the `WORDING` that each
/// [`declare!`](crate::declare) defines.
#[macro_export]
macro_rules! vocabulary {
    (@table $table:ident, $note:ident) => {{
        const COUNT: usize = {
            let mut count = 0;
            let mut notes = NOTES;
            while let [note, others @ ..] = notes {
                count += matches!(note, Some(Note::$note(_))) as usize;
                notes = others;
            }
            count
        };
        &const {
            let mut table = [Note::BLANK.$table; COUNT];
            let mut filled = 0;
            let mut notes = NOTES;
            while let [note, others @ ..] = notes {
                if let Some(Note::$note(entry)) = note {
                    table.as_mut_slice()[filled] = *entry;
                    filled += 1;
                }
                notes = others;
            }
            table
        }
    }};
    ($($list:expr),* $(,)?) => {{
        use $crate::declarations::wording::{Note, Vocabulary, Wording};
        const LISTS: &[&[Wording]] = &[$($list),*];
        const NOTES: &[Option<Note>] = &Note::all::<{ Note::room(LISTS) }>(LISTS);
        Vocabulary {
            terms: $crate::vocabulary!(@table terms, Term),
            briefs: $crate::vocabulary!(@table briefs, Brief),
            cues: $crate::vocabulary!(@table cues, Cue),
            reasons: $crate::vocabulary!(@table reasons, Reason),
            needs: $crate::vocabulary!(@table needs, Need),
            violations: $crate::vocabulary!(@table violations, Violation),
            meanings: $crate::vocabulary!(@table meanings, Meaning),
        }
    }};
}
