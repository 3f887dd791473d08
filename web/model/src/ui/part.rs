//! Names the parts of the page that an address can hide with the parameter `hide`.

use super::{BottomPanel, Panel};

/// A part of the page, and a value of the parameter `hide`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The header.
    Header,
    /// The phase bar.
    Phases,
    /// The stage.
    Stage,
    /// The caption, and an author's notes.
    Caption,
    /// The playback controls.
    Controls,
    /// The choice of speed.
    Speed,
    /// The link to the full page.
    Home,
    /// The side panel, with all its tabs.
    Side,
    /// A single tab of the side panel. Hiding the settings also hides the overview.
    SideTab(Panel),
    /// The panel below the stage, with all its tabs.
    Bottom,
    /// A single tab of the panel below the stage. [`Part::CHARTS`] stands for all charts.
    BottomTab(BottomPanel),
}

impl Part {
    /// The tab with the system's charts.
    pub const CHARTS: Self = Self::BottomTab(BottomPanel::Chart(0));

    /// Returns every part.
    #[must_use]
    pub fn all() -> Vec<Self> {
        let mut parts = vec![
            Self::Header,
            Self::Phases,
            Self::Stage,
            Self::Caption,
            Self::Controls,
            Self::Speed,
            Self::Home,
        ];
        for region in [Self::Side, Self::Bottom] {
            parts.push(region);
            parts.append(&mut region.tabs());
        }
        parts
    }

    /// Returns the tabs of this part. Only the side panel and the panel below the stage have any.
    pub(crate) fn tabs(self) -> Vec<Self> {
        match self {
            Self::Side => Panel::tabs().map(Self::SideTab).collect(),
            Self::Bottom => BottomPanel::tabs().map(Self::BottomTab).collect(),
            _ => Vec::new(),
        }
    }

    /// Returns the part's name in addresses and in the style sheet.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Header => "header",
            Self::Phases => "phases",
            Self::Stage => "stage",
            Self::Caption => "caption",
            Self::Controls => "controls",
            Self::Speed => "speed",
            Self::Home => "home",
            Self::Side => "side",
            Self::SideTab(tab) => tab.name().unwrap_or_default(),
            Self::Bottom => "bottom",
            Self::BottomTab(tab) => tab.name().unwrap_or_default(),
        }
    }
}
