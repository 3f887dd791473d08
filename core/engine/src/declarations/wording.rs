//! What viewers say of a rule, a kind of message, a stage, a setting or a property.
//!
//! These words stand in the declaration of their subject, inside [`declare!`](crate::declare). The
//! compiler parts them from it, and sorts them into the system's [`Vocabulary`]. So a protocol that
//! holds a rule links none of its captions.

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

/// The most notes of one declaration. They exist only at compile time, so room costs nothing.
const MAX_NOTES: usize = 6;

/// An item with its words.
#[derive(Clone, Copy, Debug)]
#[must_use]
pub struct Declared<T> {
    /// What a run needs of it.
    pub item: T,
    subject: DeclaredNames,
    notes: [Option<Note>; MAX_NOTES],
}

/// The words of a declaration, without its item.
pub type Wording = Declared<()>;

/// How each table names what is declared. It is `None` for the tables that cannot hold it.
#[derive(Clone, Copy, Debug)]
struct DeclaredNames {
    name: &'static str,
    /// The class of its [`Brief`].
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
        let mut free = 0;
        while self.notes[free].is_some() {
            free += 1;
        }
        self.notes[free] = Some(note);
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

    /// Itself, so that `declare!` takes an item with or without words.
    pub const fn declared(self) -> Self {
        self
    }

    /// Its words alone.
    pub const fn wording(self) -> Wording {
        Declared {
            item: (),
            subject: self.subject,
            notes: self.notes,
        }
    }

    /// The textbook's term for a rule.
    pub const fn term(self, term: &'static str) -> Self {
        self.with(Note::Term((self.subject.name, term)))
    }

    /// Its caption during playback: see [`Brief::caption`]. Kinds of message with the same caption are
    /// told together. A kind that several phases list has one for each.
    pub const fn caption(self, caption: &'static str) -> Self {
        self.brief(Speech::Other, None, caption)
    }

    /// Adds to the caption before this call why its phase is needed: see [`Brief::reason`].
    ///
    /// # Panics
    /// At compile time, if the call before was not for a caption.
    pub const fn reason(mut self, reason: &'static str) -> Self {
        let mut last = MAX_NOTES - 1;
        while last > 0 && self.notes[last].is_none() {
            last -= 1;
        }
        let Some(Note::Brief(brief)) = &mut self.notes[last] else {
            panic!("a reason follows a caption");
        };
        brief.reason = reason;
        self
    }

    /// Leaves it without any caption, since other steps tell it.
    pub const fn untold(self) -> Self {
        self.caption("")
    }

    /// The caption of a proposal or a vote while no values conflict. `{first}` is the value.
    pub const fn speech(self, speech: Speech, caption: &'static str) -> Self {
        self.brief(speech, None, caption)
    }

    /// Its caption where the events of a step pass a test. The first such caption replaces the one
    /// without a condition, in a system without phases.
    pub const fn caption_when(self, condition: BriefCondition, caption: &'static str) -> Self {
        self.brief(Speech::Other, Some(condition), caption)
    }

    /// Its words in the story of a failure.
    pub const fn cue(self, mut cue: Cue) -> Self {
        cue.sign = self.subject.sign.expect("this is no sign of a story");
        self.with(Note::Cue(cue))
    }

    /// Why a kind of message is sent, for beginners.
    pub const fn purpose(self, explanation: fn(&Scenario) -> String) -> Self {
        let kind = self.subject.name;
        self.with(Note::Reason(PhasePurpose { kind, explanation }))
    }

    /// The conditions of which an input needs one to have an effect. Each call adds a further need.
    pub const fn needs(self, any: &'static [Condition]) -> Self {
        let input = self.subject.input.expect("only an input has needs");
        self.with(Note::Need(Need { input, any }))
    }

    /// The name of a property's violation: "Stale read" for "No stale reads".
    pub const fn violation(self, name: &'static str) -> Self {
        self.with(Note::Violation((self.subject.name, name)))
    }

    /// What it means to code that names no system.
    pub const fn means(self, meaning: Meaning) -> Self {
        self.with(Note::Meaning((self.subject.name, meaning)))
    }
}

/// Lets an item take the words that suit it.
macro_rules! declarable {
    ($type:ty, |$name:ident| $subject:expr, $($method:ident($($argument:ident: $of:ty),*)),*) => {
        impl $type {
            /// It, without words so far.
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
