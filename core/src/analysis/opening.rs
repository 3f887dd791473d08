//! How the page opens a system: with which run, which chart, and which settings first.

/// What the page shows first of a system. Scenarios and links mean what they mean without it.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Opening {
    /// The preset that the system switcher opens; without one, the default scenario.
    pub preset: Option<&'static str>,
    /// Its speed in simulated milliseconds per second, where the page's own choice would not show
    /// the system's idea within ten seconds.
    pub speed: Option<f64>,
    /// A telling instant of it, in milliseconds, for the picture in the switcher.
    pub still_ms: u64,
    /// What lies below the stage.
    pub panel: Panel,
    /// The settings that come first, by name: a knob of the system or of its workload, the plural
    /// of a role for its count, `latency`, `loss`, or `byzantine` for who lies and how.
    pub settings: &'static [&'static str],
}

/// What lies below the stage until somebody chooses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Panel {
    /// The space-time diagram.
    SpaceTime,
    /// The same as the main picture, with more room than the stage.
    LargeSpaceTime,
    /// The chart at this place among the system's charts.
    Chart(u8),
}

impl Opening {
    /// The default scenario above its space-time diagram.
    pub const DEFAULT: Self = Self {
        preset: None,
        speed: None,
        still_ms: 0,
        panel: Panel::SpaceTime,
        settings: &[],
    };
}
