//! A system's initial view on the page: its preset, speed, panel and main settings.

/// The initial view of a system. It does not affect the meaning of scenarios or links.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Opening {
    /// The preset that the system switcher opens; without one, the default scenario.
    pub preset: Option<&'static str>,
    /// The playback speed in simulated milliseconds per second, if the page's default would not
    /// show the system's main idea within ten seconds.
    pub speed: Option<f64>,
    /// A representative instant, in milliseconds, for the thumbnail in the switcher.
    pub thumbnail_ms: u64,
    /// The panel below the animated view of the nodes.
    pub panel: OpeningPanel,
    /// The settings listed first, by name: a parameter of the system or of its workload, the plural of a
    /// role for its count, `latency`, `loss`, `fifo`, or `byzantine` for the Byzantine nodes and behaviour.
    /// The first three are always in view.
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
    /// The default scenario above its space-time diagram.
    pub const DEFAULT: Self = Self {
        preset: None,
        speed: None,
        thumbnail_ms: 0,
        panel: OpeningPanel::SpaceTime,
        settings: &[],
    };
}
