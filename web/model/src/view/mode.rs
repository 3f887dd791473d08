//! What the address has made of the program: the page, a player or a figure, and what that offers.

use crate::run::exercise::Concealment;
use crate::ui::Part;
use std::rc::Rc;

/// How the program appears.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Appearance {
    /// The full page.
    #[default]
    Page,
    /// An embedded run with playback controls, or an embedded lesson.
    Player {
        /// Whether the main settings stand below the controls.
        has_sliders: bool,
    },
    /// An embedded picture of a run's telling instant, with one sentence.
    Figure {
        /// Whether the reader may move its settings.
        has_sliders: bool,
    },
}

/// The restrictions that the URL sets.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Mode {
    /// Whether this is the page, a player or a figure.
    pub appearance: Appearance,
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
    /// Whether it is a part of a host page.
    #[must_use]
    pub const fn is_embedded(&self) -> bool {
        !matches!(self.appearance, Appearance::Page)
    }

    /// Whether it is a figure.
    #[must_use]
    pub const fn is_figure(&self) -> bool {
        matches!(self.appearance, Appearance::Figure { .. })
    }

    /// Whether it is embedded with the main settings.
    #[must_use]
    pub const fn has_sliders(&self) -> bool {
        match self.appearance {
            Appearance::Page => false,
            Appearance::Player { has_sliders } | Appearance::Figure { has_sliders } => has_sliders,
        }
    }

    /// Whether it is a player with the main settings.
    #[must_use]
    pub const fn is_slider_player(&self) -> bool {
        matches!(self.appearance, Appearance::Player { has_sliders: true })
    }

    /// Whether it has the menus, forms and gestures that edit the script, the links and the layout.
    #[must_use]
    pub const fn offers_editors(&self) -> bool {
        !self.locked && !self.is_embedded()
    }

    /// Whether a node can be broken on the stage. In a frame, that comes with the settings.
    #[must_use]
    pub(crate) const fn offers_faults(&self) -> bool {
        !self.locked && (!self.is_embedded() || self.has_sliders())
    }

    /// Whether the caption has the reason for the verdict, since the settings take its panel's room.
    #[must_use]
    pub const fn has_reason_in_caption(&self) -> bool {
        self.has_sliders()
    }

    /// Whether playback tells the stories of faults, and rests on their outcome. A figure has one
    /// instant and one sentence instead.
    #[must_use]
    pub(crate) const fn follows_faults(&self) -> bool {
        !self.is_figure()
    }
}
