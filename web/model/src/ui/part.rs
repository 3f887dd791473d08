//! The parts of the page that an address can hide.

/// A value of the parameter `hide`.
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
    /// The settings and the overview.
    Settings,
    /// The panel of faults.
    Faults,
    /// The event log.
    Log,
    /// The inspector.
    Inspect,
    /// The presets.
    Scenarios,
    /// The panel below the stage, with all its tabs.
    Bottom,
    /// The space-time diagram.
    SpaceTime,
    /// The table of node state.
    Table,
    /// The charts.
    Charts,
    /// The critical path.
    Path,
    /// The table of failure models.
    Failures,
    /// The map "Which n and f work?".
    Bound,
}

impl Part {
    /// Every part.
    pub const ALL: [Self; 20] = [
        Self::Header,
        Self::Phases,
        Self::Stage,
        Self::Caption,
        Self::Controls,
        Self::Speed,
        Self::Home,
        Self::Side,
        Self::Settings,
        Self::Faults,
        Self::Log,
        Self::Inspect,
        Self::Scenarios,
        Self::Bottom,
        Self::SpaceTime,
        Self::Table,
        Self::Charts,
        Self::Path,
        Self::Failures,
        Self::Bound,
    ];

    /// Its name in addresses and in the style sheet.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Header => "header",
            Self::Phases => "phases",
            Self::Stage => "stage",
            Self::Caption => "caption",
            Self::Controls => "controls",
            Self::Speed => "speed",
            Self::Home => "home",
            Self::Side => "side",
            Self::Settings => "settings",
            Self::Faults => "faults",
            Self::Log => "log",
            Self::Inspect => "inspect",
            Self::Scenarios => "scenarios",
            Self::Bottom => "bottom",
            Self::SpaceTime => "spacetime",
            Self::Table => "table",
            Self::Charts => "charts",
            Self::Path => "path",
            Self::Failures => "failures",
            Self::Bound => "bound",
        }
    }
}
