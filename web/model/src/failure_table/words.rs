//! The headings, labels and footnotes of the failure table.

use super::hearing::MAX_EVENTS;
use super::{FailureTable, Row};
use crate::edit::variation::{self, Variation};
use quorumscope_engine::base::time::{Span, Time};
use quorumscope_engine::drawing::stage::duration;
use quorumscope_engine::fault::brief;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::scenario::Scenario;
use quorumscope_engine::t;
use quorumscope_engine::text::template::capital;
use quorumscope_explain::outcome::{Grade, OutcomeKind};
use quorumscope_systems::comparison::short_title;

/// The most faults that the note on omitted faults names.
const MAX_NAMED: usize = 3;

pub(super) fn too_long() -> String {
    t!(
        "The table needs runs of at most {most} events. Choose fewer nodes or fewer requests.",
        most = MAX_EVENTS
    )
}

/// Returns the title of each result column: the system and its size, or the setting in which the
/// column differs.
pub(super) fn columns(bases: &[Scenario], beside: &[Variation]) -> Vec<String> {
    let system = |scenario: &Scenario| {
        let peers = scenario.membership.peers();
        let size = scenario
            .membership
            .role(NodeId(peers.start))
            .counted(peers.len() as u16);
        format!("{}, {size}", short_title(scenario.spec))
    };
    let other_titles = beside
        .iter()
        .zip(&bases[1..])
        .map(|(variation, base)| match variation {
            Variation::Setting(..) => variation::title(&bases[0], variation),
            _ => system(base),
        });
    [system(&bases[0])]
        .into_iter()
        .chain(other_titles)
        .collect()
}

pub(super) fn time(at: Time) -> String {
    duration(Span(at.0))
}

impl FailureTable {
    /// Returns a server's name, followed by its office if the server is the leader.
    #[must_use]
    pub fn name(&self, node: NodeId) -> String {
        let name = self.base.membership.name(node);
        let office = self.base.spec.words.leads;
        match office.filter(|_| self.leader == Some(node)).map(t) {
            Some(office) if !name.to_lowercase().contains(&office.to_lowercase()) => {
                format!("{name} ({office})")
            }
            _ => name,
        }
    }

    /// Returns the heading of the first column, which says which node fails and when.
    #[must_use]
    pub fn subject(&self) -> String {
        let node = capital(&self.name(self.node));
        t!("{node} fails at {time}", node, time = time(self.at))
    }

    /// Returns the heading of the column of timelines.
    #[must_use]
    pub fn hearing(&self) -> String {
        match self.witness {
            Some(witness) => t!(
                "What {node} hears from it",
                node = self.base.membership.name(witness)
            ),
            None => t!("No node hears from it").into(),
        }
    }

    /// Returns the labels for both ends of the timelines.
    #[must_use]
    pub fn axis(&self) -> [String; 2] {
        [self.window.start, self.window.end].map(time)
    }

    /// Describes a row's timeline in words.
    #[must_use]
    pub fn heard_in(&self, row: &Row) -> String {
        if row.scenario.is_none() {
            return String::new();
        }
        let count = row
            .heard
            .iter()
            .filter(|message| message.at >= self.at)
            .count();
        let words = t!(
            "{count:# message|# messages} after {time}",
            count,
            time = time(self.at)
        );
        match self.same.as_ref().filter(|_| row.is_like_crash) {
            Some(same) => t!(
                "{words}; like a crash until {time}",
                words,
                time = time(same.end)
            ),
            None => words,
        }
    }

    /// Explains the highlighted period, if there is one.
    #[must_use]
    pub fn marked_stretch_note(&self) -> Option<String> {
        let same = self.same.as_ref()?;
        let witness = self.witness?;
        Some(t!(
            "Until {time}, {node} hears the same from it in {count} runs. It cannot tell them apart, so a timeout is a guess.",
            time = time(same.end),
            node = self.base.membership.name(witness),
            count = self.rows.iter().filter(|row| row.is_like_crash).count()
        ))
    }

    /// Explains the tall marks, if there are any.
    #[must_use]
    pub fn traitor_note(&self) -> Option<&'static str> {
        let mut heard = self.rows.iter().flat_map(|row| &row.heard);
        (heard.any(|message| message.is_from_traitor))
            .then(|| t!("Tall marks come from the traitor. No timeout detects a lie."))
    }

    /// Returns the note that each cell is an example and not a guarantee.
    #[must_use]
    pub fn caveat(&self) -> String {
        t!(
            "Each result is one run, with seed {seed}: an example, not a guarantee.",
            seed = self.base.seed
        )
    }

    /// Returns a warning if the scenario fails even without a fault.
    pub(super) fn fails_anyway(&self) -> Option<&'static str> {
        let fails = self.rows[0].cells.iter().any(|cell| {
            cell.grade <= Grade::Failed || cell.kind == Some(OutcomeKind::RequestsFailed)
        });
        fails.then(|| {
            t!("This scenario fails without any fault, so compare each row with the first.")
        })
    }

    /// Returns the notes that say whether the first row fails, and why a failure model has no run.
    #[must_use]
    pub fn reasons(&self) -> Vec<String> {
        let mut notes = Vec::from_iter(self.fails_anyway().map(String::from));
        for row in &self.rows {
            let cells = row.cells.iter().zip(&self.columns);
            for (cell, column) in
                cells.filter(|cell| cell.0.kind.is_none() && !cell.0.story.is_empty())
            {
                let title = row.class.title();
                notes.push(match self.columns.len() {
                    1 => format!("{title}: {}", cell.story),
                    _ => format!("{title} ({column}): {}", cell.story),
                });
            }
        }
        notes
    }

    /// Returns a note on the scenario's own faults, which the table leaves out. Returns `None` if
    /// the scenario has no faults, or is one of the rows.
    #[must_use]
    pub fn left_out(&self, scenario: &Scenario) -> Option<String> {
        let own_faults = Vec::from_iter(
            scenario
                .script
                .iter()
                .filter(|action| !action.is_in_baseline()),
        );
        if own_faults.is_empty() || self.row_of(scenario).is_some() {
            return None;
        }
        let descriptions = own_faults.iter().take(MAX_NAMED);
        let descriptions =
            descriptions.map(|action| brief(&action.unbound(), scenario, false, None));
        let ellipsis = if own_faults.len() > MAX_NAMED {
            " …"
        } else {
            ""
        };
        Some(t!(
            "Each row has one failure, so the table leaves out the scenario's own {count:fault|# faults}: {faults}",
            count = own_faults.len(),
            faults = Vec::from_iter(descriptions).join(" ") + ellipsis
        ))
    }
}
