//! Describes the picture of a figure in words, as the alternative text of its image.

use super::View;
use crate::ui::BottomPanel;
use quorumscope_engine::declarations::chart::Plot;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_scene::description::{describe, headline};
use quorumscope_session::present::Present;

impl View {
    /// Describes a run's stage, or the panel that replaces the stage.
    pub(crate) fn describe_picture(
        &self,
        panel: BottomPanel,
        scenario: &Scenario,
        present: &Present,
        plot: Option<&Plot>,
    ) -> String {
        let description = match (panel, plot) {
            (BottomPanel::SpaceTime, _) => t!(
                "Space-time diagram of {nodes}: a line for each node, an arrow for each message.",
                nodes = self.membership_of(scenario)
            ),
            (BottomPanel::Chart(_), Some(plot)) => {
                let chart = self.chart().map_or(t!("Chart"), |chart| t(chart.title));
                format!("{chart}: {}", plot.caption)
            }
            _ if present.board.is_vote_table() => describe(present, None),
            _ => {
                let stage = describe(present, None);
                format!("{} {}", first_sentences(&stage), headline(present, None))
            }
        };
        description.trim().into()
    }
}

/// Shortens a description to its first sentences, because a screen reader cannot skip within the
/// text of an image.
fn first_sentences(text: &str) -> &str {
    /// The text is cut at the first end of a sentence after this many bytes.
    const ENOUGH: usize = 250;
    let mut ends = text.match_indices(". ").map(|(stop, _)| stop + 1);
    ends.find(|end| *end >= ENOUGH)
        .map_or(text, |end| &text[..end])
}
