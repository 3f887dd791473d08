//! The words with which viewers describe a rule, a kind of message, a stage, a setting or a
//! property.
//!
//! An author writes these words next to their subject, inside [`declare!`](crate::declare), by
//! chaining methods such as [`Declared::caption`]. Each call attaches a [`Note`] to the
//! declaration.
//!
//! At compile time, the notes are separated from their subjects and sorted into the system's
//! [`Vocabulary`]. Protocol code that uses a rule therefore links none of the rule's captions.

mod declare;
pub mod shared;
mod vocabulary;

use super::cue::{Cue, Sign};
use super::lesson::PhasePurpose;
use super::meaning::Meaning;
use super::needs::{Condition, Need, ScenarioInput};
use super::overview::{Brief, BriefCondition, Speech};
use crate::check::property::Property;
use crate::model::parameter::Parameter;
use crate::model::protocol::{Kind, Rule};
use crate::model::removable::RemovableRule;
use crate::model::spec::Stage;
use crate::scenario::Scenario;
pub use vocabulary::{Blanks, Note, Vocabulary};

/// The maximum number of notes on one declaration. Declarations exist only at compile time, so
/// spare room costs nothing.
const MAX_NOTES: usize = 6;

/// An item, such as a rule or a setting, together with the words that describe it.
#[derive(Clone, Copy, Debug)]
#[must_use]
pub struct Declared<T> {
    /// The item itself, which is all that a run needs.
    pub item: T,
    subject: DeclaredNames,
    notes: [Option<Note>; MAX_NOTES],
}

/// The words of a declaration, without its item.
pub type Wording = Declared<()>;

/// The keys by which the tables of a [`Vocabulary`] refer to a declared item. A key is `None` if
/// its table cannot hold such an item.
#[derive(Clone, Copy, Debug)]
struct DeclaredNames {
    name: &'static str,
    /// The class of the item's [`Brief`].
    class: Option<&'static str>,
    sign: Option<Sign>,
    input: Option<ScenarioInput>,
}

impl DeclaredNames {
    const fn named(name: &'static str) -> Self {
        Self {
            name,
            class: None,
            sign: None,
            input: None,
        }
    }

    const fn event(class: &'static str, name: &'static str, sign: Option<Sign>) -> Self {
        Self {
            class: Some(class),
            sign,
            ..Self::named(name)
        }
    }

    const fn input(name: &'static str, input: ScenarioInput) -> Self {
        Self {
            input: Some(input),
            ..Self::named(name)
        }
    }
}

impl<T: Copy> Declared<T> {
    const fn new(item: T, subject: DeclaredNames) -> Self {
        Self {
            item,
            subject,
            notes: [None; MAX_NOTES],
        }
    }

    const fn with(mut self, note: Note) -> Self {
        let mut free_index = 0;
        while self.notes[free_index].is_some() {
            free_index += 1;
        }
        self.notes[free_index] = Some(note);
        self
    }

    const fn brief(
        self,
        speech: Speech,
        condition: Option<BriefCondition>,
        caption: &'static str,
    ) -> Self {
        self.with(Note::Brief(Brief {
            class: self.subject.class.expect("only an event has a caption"),
            name: self.subject.name,
            caption,
            reason: "",
            speech,
            condition,
        }))
    }

    /// Returns `self`, so that `declare!` can accept an item both with and without words.
    pub const fn declared(self) -> Self {
        self
    }

    /// Returns the words without the item.
    pub const fn wording(self) -> Wording {
        Declared {
            item: (),
            subject: self.subject,
            notes: self.notes,
        }
    }

    /// Sets the textbook term for a rule.
    pub const fn term(self, term: &'static str) -> Self {
        self.with(Note::Term((self.subject.name, term)))
    }

    /// Adds a caption for playback. See [`Brief::caption`].
    ///
    /// Kinds of message that have the same caption are described together. A kind that several
    /// phases list needs one caption for each.
    pub const fn caption(self, caption: &'static str) -> Self {
        self.brief(Speech::Other, None, caption)
    }

    /// Adds to the preceding caption the reason why its phase is needed. See [`Brief::reason`].
    ///
    /// # Panics
    /// Panics at compile time if the preceding call did not add a caption.
    pub const fn reason(mut self, reason: &'static str) -> Self {
        let mut last_note = MAX_NOTES - 1;
        while last_note > 0 && self.notes[last_note].is_none() {
            last_note -= 1;
        }
        let Some(Note::Brief(brief)) = &mut self.notes[last_note] else {
            panic!("a reason follows a caption");
        };
        brief.reason = reason;
        self
    }

    /// Suppresses the item's caption, for an event that other steps already describe.
    pub const fn untold(self) -> Self {
        self.caption("")
    }

    /// Adds the caption for a proposal or a vote, which is used while no values conflict. In the
    /// template, `{first}` is the value.
    pub const fn speech(self, speech: Speech, caption: &'static str) -> Self {
        self.brief(speech, None, caption)
    }

    /// Adds a caption for steps whose events pass `condition`. In a system without phases, the
    /// first caption that matches replaces the unconditional one.
    pub const fn caption_when(self, condition: BriefCondition, caption: &'static str) -> Self {
        self.brief(Speech::Other, Some(condition), caption)
    }

    /// Adds the sentences that describe the item in the story of a failure.
    pub const fn cue(self, mut cue: Cue) -> Self {
        cue.sign = self.subject.sign.expect("this is no sign of a story");
        self.with(Note::Cue(cue))
    }

    /// Adds an explanation for beginners of why a kind of message is sent.
    pub const fn purpose(self, explanation: fn(&Scenario) -> String) -> Self {
        let kind = self.subject.name;
        self.with(Note::Reason(PhasePurpose { kind, explanation }))
    }

    /// Declares that the input has an effect only if one of these conditions holds. Each call adds
    /// a further need.
    pub const fn needs(self, any: &'static [Condition]) -> Self {
        let input = self.subject.input.expect("only an input has needs");
        self.with(Note::Need(Need { input, any }))
    }

    /// Sets the name for a violation of a property, such as "Stale read" for "No stale reads".
    pub const fn violation(self, name: &'static str) -> Self {
        self.with(Note::Violation((self.subject.name, name)))
    }

    /// Tags the item with a meaning that generic code can act on.
    pub const fn means(self, meaning: Meaning) -> Self {
        self.with(Note::Meaning((self.subject.name, meaning)))
    }
}

/// Gives an item type the listed methods of [`Declared`], so that words can be chained directly
/// onto an item.
macro_rules! declarable {
    ($type:ty, |$name:ident| $subject:expr, $($method:ident($($argument:ident: $of:ty),*)),*) => {
        impl $type {
            /// Wraps the item in a declaration that has no words yet.
            pub const fn declared(self) -> Declared<Self> {
                let $name = self.name;
                Declared::new(self, $subject)
            }

            $(
                #[doc = concat!("See [`Declared::", stringify!($method), "`].")]
                pub const fn $method(self, $($argument: $of),*) -> Declared<Self> {
                    self.declared().$method($($argument),*)
                }
            )*
        }
    };
}

declarable!(
    Rule,
    |name| DeclaredNames::event(Brief::RULE, name, Some(Sign::Rule(name))),
    term(term: &'static str)
);
declarable!(
    Kind,
    |name| DeclaredNames::event(Brief::MESSAGE, name, None),
    caption(caption: &'static str),
    speech(speech: Speech, caption: &'static str),
    purpose(explanation: fn(&Scenario) -> String)
);
declarable!(
    Stage,
    |name| DeclaredNames::event(Brief::STAGE, name, Some(Sign::Stage(name))),
    caption(caption: &'static str),
    untold(),
    cue(cue: Cue)
);
declarable!(
    Parameter,
    |name| DeclaredNames::input(name, ScenarioInput::Setting(name)),
    needs(any: &'static [Condition]),
    means(meaning: Meaning)
);
declarable!(
    RemovableRule,
    |name| DeclaredNames::input(name, ScenarioInput::RemovedRule(name)),
    needs(any: &'static [Condition])
);
declarable!(
    Property,
    |name| DeclaredNames::named(name),
    violation(name: &'static str),
    means(meaning: Meaning)
);
