//! Writes the captions for a figure that shows the failure table.
//!
//! The figure has one step for each row, whose caption says what fails, how the failure looks to
//! the witness, and what the result is. A final step draws the conclusion.

use super::hearing::first_difference;
use super::words::time;
use super::{Class, FailureTable, Row, TableLine};
use quorumscope_engine::t;
use quorumscope_explain::outcome::Grade;

/// The most characters in a caption. A longer caption omits what the witness hears, which the
/// picture shows too.
const MAX_LENGTH: usize = 190;

impl FailureTable {
    /// Returns the rows in the order in which they are shown.
    pub(crate) fn shown_rows(&self) -> impl Iterator<Item = &Row> {
        self.lines().into_iter().filter_map(|line| match line {
            TableLine::Row(row) => Some(row),
            TableLine::Heading(_) => None,
        })
    }

    /// Returns a row's caption: what fails, how the failure looks, and what the result is.
    pub(crate) fn step(&self, row: &Row) -> String {
        let cell = &row.cells[0];
        if row.scenario.is_none() {
            return format!("{}: {}", row.class.title(), cell.story);
        }
        let fault = self.fault(row.class);
        let result = t!("Result: {words}.", words = &cell.words);
        let full_caption = self
            .look(row)
            .map(|look| format!("{fault} {look} {result}"));
        full_caption
            .filter(|full_caption| full_caption.chars().count() <= MAX_LENGTH)
            .unwrap_or_else(|| format!("{fault} {result}"))
    }

    /// Describes what a row's script does, in words that are true even if the fault has no effect.
    fn fault(&self, class: Class) -> String {
        let node = self.base.membership.name(self.node);
        match class {
            Class::None => t!("First, {node} does not fail.", node),
            Class::FailStop => t!("Fail-stop: {node} crashes and stays down.", node),
            Class::FailSilent => t!("Fail-silent: {node} runs, but sends nothing.", node),
            Class::FailRestart => t!("Fail-restart: {node} crashes, and restarts later.", node),
            Class::Byzantine => t!("Byzantine failure: {node} becomes a traitor.", node),
            Class::Partition => t!("Partition: {node} is cut off from all others.", node),
            Class::Timing => t!("Timing failure: what {node} sends is late.", node),
            Class::RouterQueue => t!(
                "Omission: what {node} sends is lost if a router's queue is full.",
                node
            ),
            Class::ReceiveBuffer => t!(
                "Omission: what {node} receives is lost if its buffer is full.",
                node
            ),
            Class::Corruption => t!(
                "Omission: what {node} sends is lost if it is corrupted.",
                node
            ),
        }
    }

    /// Describes what the witness can tell from the messages that it has received in a row.
    fn look(&self, row: &Row) -> Option<String> {
        let node = self.base.membership.name(self.witness?);
        let crash = self
            .rows
            .iter()
            .find(|candidate| candidate.class == Class::FailStop)?;
        let differs_at = first_difference(&row.heard, &crash.heard);
        Some(match row.class {
            Class::None => t!("Each mark is a message from it to {node}.", node),
            Class::FailStop => t!("To {node}, its messages just stop.", node),
            _ if row.is_like_crash && self.window.contains(&differs_at) => t!(
                "To {node}, that looks like a crash until {time}.",
                node,
                time = time(differs_at)
            ),
            _ if row.is_like_crash => t!("To {node}, that looks like a crash.", node),
            _ if row.heard.len() <= crash.heard.len() => return None,
            _ if row.heard.iter().any(|heard| heard.is_from_traitor) => {
                t!("{Node} still hears from it: the tall marks.", node)
            }
            _ => t!("{Node} still hears from it.", node),
        })
    }

    /// Returns the figure's conclusion: which failures look alike, and which the system survives.
    pub(crate) fn point(&self) -> String {
        let lookalike_sentence = self.same.as_ref().zip(self.witness).map(|(same, witness)| {
            t!(
                "Until {time}, {count} failures look the same to {node}, so a timeout is a guess.",
                time = time(same.end),
                count = self.rows.iter().filter(|row| row.is_like_crash).count(),
                node = self.base.membership.name(witness)
            )
        });
        Vec::from_iter(
            lookalike_sentence
                .into_iter()
                .chain([self.tolerance_summary()]),
        )
        .join(" ")
    }

    fn tolerance_summary(&self) -> String {
        if let Some(warning) = self.fails_anyway() {
            return warning.into();
        }
        let is_tested =
            |row: &&Row| row.class != Class::None && row.cells[0].grade != Grade::Untested;
        let tested = self.rows.iter().filter(is_tested);
        let tested_count = tested.clone().count();
        let failed = Vec::from_iter(tested.filter(|row| row.cells[0].grade <= Grade::Failed));
        match failed[..] {
            [only] if tested_count > 2 => t!(
                "In these runs, the system survives every failure but one: {title}.",
                title = only.class.title()
            ),
            _ => t!(
                "In these runs, the system survives {some} of {count:# failure|# failures}.",
                some = tested_count - failed.len(),
                count = tested_count
            ),
        }
    }

    /// Describes the picture of a step, for a reader who cannot see it.
    pub(crate) fn describe(&self, step: usize) -> String {
        let row = |row: &Row| {
            let title = row.class.title();
            let cell = &row.cells[0];
            match &*self.heard_in(row) {
                "" => format!("{title}: {}.", cell.words),
                heard => format!("{title}: {heard}; {}: {}.", cell.meaning(), cell.words),
            }
        };
        let rows = Vec::from_iter(self.shown_rows().take(step + 1).map(row)).join(" ");
        let title = t!("Failure models");
        let system = &self.columns[0];
        let subject = self.subject();
        let hearing = self.hearing();
        format!("{title}: {system}. {subject}. {hearing}. {rows}")
    }
}
