//! What the address has made of the program: the page, a player or a figure, and what that offers.
//!
//! Only the code that assembles a layout or its features asks for the [`Appearance`]. All other code
//! asks for one of its [`Abilities`], so a new appearance is one row of their table.

use crate::ui::Part;
use quorumscope_session::exercise::Concealment;
use std::rc::Rc;

/// How the program appears.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Appearance {
    /// The full page.
    #[default]
    Page,
    /// An embedded run with playback controls, or an embedded lesson.
    Player,
    /// An embedded picture that tells a run's account, one sentence at a time.
    Figure,
}

/// What an appearance may do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Abilities {
    /// Its layout has the window: a side panel, or one long column on a phone. Otherwise a host page
    /// has fixed its size and chosen its parts.
    pub fills_window: bool,
    /// It can leave its run or lesson for another place.
    pub navigates: bool,
    /// It starts and stops playback unasked.
    pub autoplays: bool,
    /// It has menus and gestures for the links and the layout, and not only for a node.
    pub has_editors: bool,
    /// The reader can go to any instant, and the captions, the outcome and the rests follow.
    pub has_timeline: bool,
    /// It remembers changes: in the address, and for *Undo*.
    pub has_history: bool,
}

impl Appearance {
    const fn abilities(self) -> Abilities {
        let is_page = matches!(self, Self::Page);
        let is_free = !matches!(self, Self::Figure);
        Abilities {
            fills_window: is_page,
            navigates: is_page,
            autoplays: is_page,
            has_editors: is_page,
            has_timeline: is_free,
            has_history: is_free,
        }
    }
}

/// The restrictions that the URL sets.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Mode {
    /// Whether this is the page, a player or a figure.
    pub appearance: Appearance,
    /// Whether the main settings stand below the stage, as only those of a frame can. They take the
    /// room of the reason's panel, so the caption has the reason.
    pub has_sliders: bool,
    /// Whether the page is embedded without a side panel.
    pub hides_side: bool,
    /// Whether the page is embedded without a bottom panel.
    pub hides_bottom: bool,
    /// The parts that the address hides.
    pub hidden: Rc<[Part]>,
    /// Whether the run is read-only.
    pub locked: bool,
    /// How far the run on the stage hides its faults. Only [`Ui::visibility`] reads it.
    pub(crate) concealment: Concealment,
    /// Whether the page was opened by its bare address, and not in a frame.
    pub is_bare: bool,
}

impl Mode {
    /// What its appearance may do.
    #[must_use]
    pub const fn abilities(&self) -> Abilities {
        self.appearance.abilities()
    }

    /// Whether it is a player with the main settings.
    #[must_use]
    pub const fn is_slider_player(&self) -> bool {
        self.has_sliders && matches!(self.appearance, Appearance::Player)
    }

    /// Whether it is a figure in which a diagram, a chart or a table takes the place of the stage.
    #[must_use]
    pub fn is_figure_without_stage(&self) -> bool {
        self.appearance == Appearance::Figure && self.hidden.contains(&Part::Stage)
    }

    /// Whether it has the menus, forms and gestures that edit the script, the links and the layout.
    #[must_use]
    pub const fn offers_editors(&self) -> bool {
        !self.locked && self.abilities().has_editors
    }

    /// Whether a node can be broken on the stage. In a frame, that comes with the settings.
    #[must_use]
    pub(crate) const fn offers_faults(&self) -> bool {
        !self.locked && (self.abilities().has_editors || self.has_sliders)
    }
}
