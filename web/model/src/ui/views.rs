//! The table of views: the panels below the stage and the side panels.
//!
//! Each view is declared here once, and everything else reads its row: the parameters `view` and
//! `hide`, packed links, the list of panels and their commands, and the loader, which downloads the
//! feature that draws an open view. [`Declaration`] explains the columns.
//!
//! The rows are plain data, so that every layer of the crate can read them. `view/availability.rs`
//! evaluates their requirements against the state of the page.

mod declaration;
mod lookup;

pub use declaration::Content;

use declaration::{Declaration, declare_views};
use quorumscope_engine::text;

declare_views! {
    /// A view below the stage. The page lists these views in the order of their rows.
    pub enum BottomPanel requires BottomRequirement {
        /// The space-time diagram.
        SpaceTime => Declaration {
            name: Some("spacetime"),
            codes: &["spacetime"],
            title: text!("Space-time diagram"),
            feature: Some("diagram"),
            content: Content::Run,
            is_tab: true,
            requires: &[],
        },
        /// The table with a row for each node and a column for each log slot.
        Table => Declaration {
            name: Some("table"),
            codes: &["ledger"],
            title: text!("Table of node state"),
            feature: Some("logs"),
            content: Content::Run,
            is_tab: true,
            requires: &[BottomRequirement::LogSlots],
        },
        /// The diagram and the table, side by side. The features of those two views draw it.
        Both => Declaration {
            name: None,
            codes: &["both"],
            title: text!("Diagram and table"),
            feature: None,
            content: Content::Run,
            is_tab: false,
            requires: &[
                BottomRequirement::WideWindow,
                BottomRequirement::Offered(BottomPanel::SpaceTime),
                BottomRequirement::Offered(BottomPanel::Table),
            ],
        },
        /// The system's chart with this index. Once the system has loaded, the page shows the
        /// chart's own title.
        Chart(u8) => Declaration {
            name: Some("charts"),
            codes: &[
                "chart-1", "chart-2", "chart-3", "chart-4", "chart-5", "chart-6", "chart-7", "chart-8",
            ],
            title: text!("Chart"),
            feature: Some("charts"),
            content: Content::Analysis,
            is_tab: true,
            requires: &[BottomRequirement::VisibleFaults],
        },
        /// The critical path of a response, with the diagram.
        Path => Declaration {
            name: Some("path"),
            codes: &["path"],
            title: text!("Where the time goes"),
            feature: Some("critical_path"),
            content: Content::Analysis,
            is_tab: true,
            requires: &[BottomRequirement::Clients, BottomRequirement::VisibleFaults],
        },
        /// The table of failure models. In the course only a step opens this table, because it would
        /// answer the questions of other steps.
        Failures => Declaration {
            name: Some("failures"),
            codes: &["failures"],
            title: text!("Failure models"),
            feature: Some("failure_table"),
            content: Content::OwnRuns,
            is_tab: true,
            requires: &[
                BottomRequirement::BottomRegion,
                BottomRequirement::EditableRun,
                BottomRequirement::OutsideCourse,
                BottomRequirement::VisibleScriptAndOutcome,
            ],
        },
        /// The map "Which n and f work?".
        Bound => Declaration {
            name: Some("bound"),
            codes: &["bound"],
            title: text!("Which n and f work?"),
            feature: Some("bound_map"),
            content: Content::OwnRuns,
            is_tab: true,
            requires: &[
                BottomRequirement::BottomRegion,
                BottomRequirement::OtherRuns,
                BottomRequirement::TraitorBound,
            ],
        },
        /// The audit's proof, which only a figure shows here. The page has it in [`Panel::Audit`].
        Audit => Declaration {
            name: Some("audit"),
            codes: &[],
            title: text!("Audit: who lied?"),
            feature: Some("audit"),
            content: Content::OwnRuns,
            is_tab: false,
            requires: &[BottomRequirement::OpenedByAddress],
        },
        /// No view: the stage has all the room.
        Hidden => Declaration {
            name: None,
            codes: &["hidden"],
            title: text!("No diagram"),
            feature: None,
            content: Content::Run,
            is_tab: false,
            requires: &[BottomRequirement::StageOnFullPage],
        },
    }
}

declare_views! {
    /// A view in the side panel. The tabs appear in the order of their rows.
    pub enum Panel requires SideRequirement {
        /// The main settings, the experiments and the list of the other panels. The main settings
        /// are a feature of their own, because a player shows them without this panel.
        Overview => Declaration {
            name: Some("overview"),
            codes: &[],
            title: text!("Overview"),
            feature: Some("experiments"),
            content: Content::Editor,
            is_tab: false,
            requires: &[SideRequirement::SettingsOnFullPage, SideRequirement::OutsideCourse],
        },
        /// The open step of the course. The action that opens the course has loaded its feature.
        Lesson => Declaration {
            name: None,
            codes: &[],
            title: text!("Lesson"),
            feature: None,
            content: Content::Run,
            is_tab: false,
            requires: &[SideRequirement::InCourse],
        },
        /// The scenario's settings.
        Settings => Declaration {
            name: Some("settings"),
            codes: &["setup"],
            title: text!("Settings"),
            feature: Some("settings"),
            content: Content::Editor,
            is_tab: true,
            requires: &[],
        },
        /// Fault injection.
        Faults => Declaration {
            name: Some("faults"),
            codes: &["break"],
            title: text!("Faults"),
            feature: Some("faults"),
            content: Content::Editor,
            is_tab: true,
            requires: &[],
        },
        /// The event log.
        Log => Declaration {
            name: Some("log"),
            codes: &["story"],
            title: text!("Event log"),
            feature: Some("events"),
            content: Content::Run,
            is_tab: true,
            requires: &[],
        },
        /// The inspector of the selection.
        Inspect => Declaration {
            name: Some("inspect"),
            codes: &["inspect"],
            title: text!("Inspect"),
            feature: Some("inspector"),
            content: Content::Run,
            is_tab: true,
            requires: &[],
        },
        /// The presets. Their descriptions would reveal the answers of the course.
        Presets => Declaration {
            name: Some("scenarios"),
            codes: &["gallery"],
            title: text!("Scenarios"),
            feature: Some("gallery"),
            content: Content::Editor,
            is_tab: true,
            requires: &[SideRequirement::OutsideCourse],
        },
        /// The comparison with another run. The course chooses its own runs to compare.
        Comparison => Declaration {
            name: Some("comparison"),
            codes: &["comparison"],
            title: text!("Side by side"),
            feature: Some("compare"),
            content: Content::Analysis,
            is_tab: false,
            requires: &[SideRequirement::OutsideCourse],
        },
        /// The audit, which shows what the chosen nodes suspect, know and can prove.
        Audit => Declaration {
            name: None,
            codes: &[],
            title: text!("Audit this run"),
            feature: Some("audit"),
            content: Content::Analysis,
            is_tab: false,
            requires: &[SideRequirement::OutsideCourse, SideRequirement::VisibleScript],
        },
    }
}

/// A condition under which the page offers a view below the stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum BottomRequirement {
    /// The page has its region below the stage.
    BottomRegion,
    /// The full page is open and shows the stage. In a frame, the host page chooses the parts.
    StageOnFullPage,
    /// The window has room for two views side by side.
    WideWindow,
    /// The page offers this other view.
    Offered(BottomPanel),
    /// The visitor can never choose the view; only an address opens it.
    OpenedByAddress,
    /// No lesson is open.
    OutsideCourse,
    /// The page is not read-only.
    EditableRun,
    /// The run's faults may be shown.
    VisibleFaults,
    /// The run's script, its future and its charts may be shown.
    VisibleScriptAndOutcome,
    /// The page may make and show runs other than the one on the stage.
    OtherRuns,
    /// The system's nodes have numbered slots, such as those of a log.
    LogSlots,
    /// The scenario has clients.
    Clients,
    /// The system tolerates a limited number of Byzantine nodes.
    TraitorBound,
}

/// A condition under which the page offers a side panel.
///
/// These conditions are separate from [`BottomRequirement`] because the player evaluates them after
/// every action. With one type, the player would have to download the code of all conditions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SideRequirement {
    /// The full page is open, and the address does not hide the settings.
    SettingsOnFullPage,
    /// A lesson is open.
    InCourse,
    /// No lesson is open.
    OutsideCourse,
    /// The run's script may be shown.
    VisibleScript,
}

#[cfg(test)]
mod tests;
