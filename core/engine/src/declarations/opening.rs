//! A system's initial view on the page: its preset, speed, panel and main settings.

/// How a system first appears on the page. None of this affects the meaning of scenarios or links.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Opening {
    /// The preset that the system switcher opens, or `None` for the default scenario.
    pub preset: Option<&'static str>,
    /// The playback speed in simulated milliseconds per second, if the page's default would not
    /// show the system's main idea within ten seconds.
    pub speed: Option<f64>,
    /// A representative instant, in milliseconds, for the thumbnail in the switcher.
    pub thumbnail_ms: u64,
    /// The panel below the animated view of the nodes.
    pub panel: OpeningPanel,
    /// The names of the settings to list first, of which the first three are always in view.
    ///
    /// Each is a setting or workload parameter, the plural of a role for its count, `latency`,
    /// `loss`, `fifo`, or `byzantine` for the Byzantine nodes and their behaviour.
    pub settings: &'static [&'static str],
}

/// The panel shown below the animated view of the nodes, until the user picks another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OpeningPanel {
    /// The space-time diagram.
    SpaceTime,
    /// The space-time diagram as the main view, larger than the animated view of the nodes.
    LargeSpaceTime,
    /// The system's chart with this index.
    Chart(u8),
}

impl Opening {
    /// The opening that shows the default scenario above its space-time diagram.
    pub const DEFAULT: Self = Self {
        preset: None,
        speed: None,
        thumbnail_ms: 0,
        panel: OpeningPanel::SpaceTime,
        settings: &[],
    };
}
