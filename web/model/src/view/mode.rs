//! Defines how the program appears, as set by its address: as the full page, an embedded player or
//! a figure.
//!
//! Only the code that assembles a layout or its features asks for the [`Appearance`]. All other
//! code asks for one of its [`Abilities`], so adding an appearance only means defining its
//! abilities.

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
    /// Whether the layout fills the window, with a side panel or as one long column on a phone.
    /// Otherwise a host page has fixed its size and chosen its parts.
    pub fills_window: bool,
    /// Whether the visitor can leave the run or the lesson for another place.
    pub navigates: bool,
    /// Whether playback starts and stops without being asked to.
    pub autoplays: bool,
    /// Whether there are menus and gestures for the links and the layout, and not only for a node.
    pub has_editors: bool,
    /// Whether the reader can go to any instant, with the captions, the outcome and the rests
    /// following along.
    pub has_timeline: bool,
    /// Whether changes are remembered, both in the address and for *Undo*.
    pub has_history: bool,
}

impl Appearance {
    const fn abilities(self) -> Abilities {
        let is_page = matches!(self, Self::Page);
        let is_not_figure = !matches!(self, Self::Figure);
        Abilities {
            fills_window: is_page,
            navigates: is_page,
            autoplays: is_page,
            has_editors: is_page,
            has_timeline: is_not_figure,
            has_history: is_not_figure,
        }
    }
}

/// The restrictions that the URL sets.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Mode {
    /// Whether this is the page, a player or a figure.
    pub appearance: Appearance,
    /// Whether the main settings stand below the stage, which is possible only in a frame. They
    /// take the room of the reason's panel, so the caption has the reason.
    pub has_sliders: bool,
    /// Whether the page is embedded without a side panel.
    pub hides_side: bool,
    /// Whether the page is embedded without a bottom panel.
    pub hides_bottom: bool,
    /// The parts that the address hides.
    pub hidden: Rc<[Part]>,
    /// Whether the run is read-only.
    pub locked: bool,
    /// How far the run on the stage hides its faults. Only `Ui::visibility` reads this field.
    pub(crate) concealment: Concealment,
    /// Whether the page was opened by its bare address, and not in a frame.
    pub is_bare: bool,
}

impl Mode {
    /// Returns what the program may do in its appearance.
    #[must_use]
    pub const fn abilities(&self) -> Abilities {
        self.appearance.abilities()
    }

    /// Returns whether this is a player that shows the main settings.
    #[must_use]
    pub const fn is_slider_player(&self) -> bool {
        self.has_sliders && matches!(self.appearance, Appearance::Player)
    }

    /// Returns whether this is a figure in which a diagram, a chart or a table replaces the stage.
    #[must_use]
    pub fn is_figure_without_stage(&self) -> bool {
        self.appearance == Appearance::Figure && self.hidden.contains(&Part::Stage)
    }

    /// Returns whether the page has the menus, forms and gestures that edit the script, the links
    /// and the layout.
    #[must_use]
    pub const fn offers_editors(&self) -> bool {
        !self.locked && self.abilities().has_editors
    }

    /// Returns whether a node can be broken on the stage. A frame allows this only if it shows the
    /// settings.
    #[must_use]
    pub(crate) const fn offers_faults(&self) -> bool {
        !self.locked && (self.abilities().has_editors || self.has_sliders)
    }
}
