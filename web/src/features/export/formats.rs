//! The table of export formats that the files dialog offers, with the title and description of
//! each.

use quorumscope_engine::text;

/// A kind of file.
#[derive(Debug, PartialEq)]
pub(super) struct ExportFormat {
    pub(super) name: &'static str,
    pub(super) title: &'static str,
    pub(super) description: &'static str,
}

/// The most useful formats, which the dialog shows first. The others are behind *More formats*.
const FEATURED: [&str; 6] = ["stage-png", "story-png", "svg", "print", "film", "scenario"];

impl ExportFormat {
    pub(super) fn is_featured(&self) -> bool {
        FEATURED.contains(&self.name)
    }

    /// Returns whether the format captures the screen, and so includes both runs of a comparison.
    pub(super) fn is_on_screen(&self) -> bool {
        matches!(
            self.name,
            "stage-png"
                | "stage-svg"
                | "story-png"
                | "story-svg"
                | "reason-svg"
                | "chart-png"
                | "chart-svg"
                | "film"
                | "gif"
        )
    }
}

const fn export_format(
    name: &'static str,
    title: &'static str,
    description: &'static str,
) -> ExportFormat {
    ExportFormat {
        name,
        title,
        description,
    }
}

/// All export formats, by group.
pub(super) const EXPORT_FORMATS: [(&str, &[ExportFormat]); 5] = [
    (
        text!("Images"),
        &[
            export_format(
                "stage-png",
                text!("Stage (PNG)"),
                text!("As it is now, for slides."),
            ),
            export_format(
                "stage-svg",
                text!("Stage (SVG)"),
                text!("As it is now, sharp at any size."),
            ),
            export_format(
                "story-png",
                text!("Step by step (PNG)"),
                text!(
                    "Three to six pictures with captions, which show the phases of the run or the steps of a failure."
                ),
            ),
            export_format(
                "story-svg",
                text!("Step by step (SVG)"),
                text!("The same pictures with captions, sharp at any size."),
            ),
            export_format(
                "reason-svg",
                text!("Reason (SVG)"),
                text!("Why the run has its outcome: the picture and the sentences."),
            ),
            export_format(
                "diagram-png",
                text!("Space-time diagram (PNG)"),
                text!("For slides and documents."),
            ),
            export_format(
                "svg",
                text!("Space-time diagram (SVG)"),
                text!("For papers and print, sharp at any size."),
            ),
            export_format(
                "svg-stamps",
                text!("With logical clocks (SVG)"),
                text!("The diagram with each event's Lamport timestamp and vector clock."),
            ),
            export_format(
                "chart-svg",
                text!("Chart (SVG)"),
                text!("The one that is open below the stage."),
            ),
            export_format(
                "chart-png",
                text!("Chart (PNG)"),
                text!("The same, for slides."),
            ),
            export_format(
                "print",
                text!("Print or PDF"),
                text!("The diagram with caption, legend and link."),
            ),
        ],
    ),
    (
        text!("Animations"),
        &[
            export_format(
                "film",
                text!("Video"),
                text!("The time range at the current playback speed, in at most 30 s."),
            ),
            export_format(
                "gif",
                "GIF",
                text!("The time range as a moving picture, for sites that do not accept video."),
            ),
        ],
    ),
    (
        text!("Diagrams as source text"),
        &[
            export_format(
                "mermaid",
                "Mermaid",
                text!("For notes, wikis and README files."),
            ),
            export_format("tikz", "TikZ", text!("For LaTeX.")),
        ],
    ),
    (
        text!("Exam sheets"),
        &[
            export_format(
                "exam-svg",
                text!("Exam sheet (SVG)"),
                text!("The diagram and a table of its events, without timestamps."),
            ),
            export_format(
                "solution-svg",
                text!("Exam solution (SVG)"),
                text!("The same with all timestamps filled in."),
            ),
            export_format("exam-tikz", text!("Exam sheet (TikZ)"), text!("For LaTeX.")),
            export_format(
                "solution-tikz",
                text!("Exam solution (TikZ)"),
                text!("For LaTeX."),
            ),
            export_format(
                "stamps-csv",
                text!("Timestamps (CSV)"),
                text!("Each event with its Lamport timestamp and vector clock."),
            ),
        ],
    ),
    (
        text!("Data"),
        &[
            export_format(
                "scenario",
                text!("Scenario (JSON)"),
                text!("The whole run, to open again."),
            ),
            export_format(
                "trace",
                text!("Recorded trace"),
                text!("Scenario and events: open it elsewhere to check that the run is the same."),
            ),
            export_format(
                "events-csv",
                text!("Events (CSV)"),
                text!("Everything that happened, for spreadsheets."),
            ),
            export_format(
                "events-jsonl",
                text!("Events (JSON lines)"),
                text!("Everything that happened, for programs."),
            ),
            export_format(
                "metrics-csv",
                text!("Metrics (CSV)"),
                text!("Counts and latencies, for spreadsheets."),
            ),
            export_format(
                "metrics-json",
                text!("Metrics (JSON)"),
                text!("Counts and latencies, for programs."),
            ),
            export_format(
                "charts-csv",
                text!("Charts (CSV)"),
                text!("All charts at the end of the time range, as tables."),
            ),
            export_format(
                "critical-path-csv",
                text!("Critical paths (CSV)"),
                text!("Where the time of each response went, segment by segment."),
            ),
            export_format(
                "shiviz",
                text!("ShiViz log"),
                text!("Vector clocks, for ShiViz."),
            ),
        ],
    ),
];

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_export as export;

    #[test]
    fn every_format_is_offered() {
        let named = |name: &str| {
            EXPORT_FORMATS
                .iter()
                .flat_map(|(_, formats)| *formats)
                .any(|export_format| export_format.name == name)
        };
        assert!(export::ALL.iter().all(|format| named(format.name)));
        assert!(FEATURED.into_iter().all(named));
    }
}
