//! Writes the captions for a figure that shows the map "Which n and f work?".
//!
//! The figure fills in the map row by row. It has one caption for each number of traitors f, and
//! then a conclusion about the whole map.

use super::{Mark, Survey};
use quorumscope_engine::t;
use quorumscope_engine::text::template::list;
use quorumscope_systems::bound_map::{Cell, Cost};

impl Survey {
    fn is_tolerated(&self, cell: Cell) -> bool {
        self.worst(cell)
            .is_some_and(|run| run.mark() == Mark::Tolerated)
    }

    /// Returns the smallest n that tolerates every attack of `f` traitors.
    fn smallest(&self, f: u16) -> Option<u16> {
        self.map.sizes().find(|&n| self.is_tolerated(Cell { n, f }))
    }

    /// Returns the caption of the step that adds the row of `f` traitors.
    pub(crate) fn step(&self, f: u16) -> String {
        if f == 0 {
            let nodes = t(self.map.scenario().spec.roles[0].nouns());
            return t!(
                "Each cell stands for real runs with n {nodes}, of which f are traitors. The lowest row has no traitor.",
                nodes
            );
        }
        let Some(n) = self.smallest(f) else {
            return t!(
                "With {f:# traitor|# traitors}, no n on this map tolerates every attack.",
                f
            );
        };
        let sentence = t!(
            "With {f:# traitor|# traitors}, n = {n} is the smallest size that tolerates every attack.",
            f,
            n
        );
        // Add what goes wrong with one node fewer, if the map has that cell.
        match self.worst(Cell { n: n - 1, f }) {
            Some(run) => {
                let outcome = self.outcome(Some(run));
                let smaller_result = t!("The result for n = {n}: {outcome}.", n = n - 1, outcome);
                format!("{sentence} {smaller_result}")
            }
            None => sentence,
        }
    }

    /// Returns the figure's conclusion: the range of `cost`, if it was measured, or else a
    /// comparison with theory.
    pub(crate) fn point(&self, cost: Option<Cost>) -> String {
        cost.and_then(|cost| self.range_of(cost))
            .unwrap_or_else(|| self.comparison_with_theory())
    }

    /// Returns a sentence with the least and the greatest value of a cost, each with its cell.
    fn range_of(&self, cost: Cost) -> Option<String> {
        let metric = self.metric(cost)?;
        let measured = || {
            self.shown_runs()
                .filter_map(move |run| Some((run.cost(cost)?, run.attempt.cell)))
        };
        let (least, cheapest_cell) = measured().min_by(|a, b| a.0.total_cmp(&b.0))?;
        let (most, dearest_cell) = measured().max_by(|a, b| a.0.total_cmp(&b.0))?;
        let in_cell = |value, Cell { n, f }| {
            let value = quorumscope_scene::text::quantity(metric.unit, value);
            t!("{value} (n = {n}, f = {f})", value, n, f)
        };
        Some(t!(
            "{name} where every attack is tolerated: from {least} to {most}.",
            name = t(metric.title),
            least = in_cell(least, cheapest_cell),
            most = in_cell(most, dearest_cell)
        ))
    }

    /// Returns a sentence that says how well the measured cells agree with the theoretical bound.
    fn comparison_with_theory(&self) -> String {
        let measured = self.shown_runs().filter(|run| run.mark() != Mark::Unknown);
        let cells = Vec::from_iter(measured.map(|run| run.attempt.cell));
        let agrees = |cell: &Cell| self.is_tolerated(*cell) == self.is_within_bound(*cell);
        // If every measured cell agrees with theory, state the formula and the smallest n for each
        // f above 0.
        if let Some(formula) = self.formula()
            && cells.iter().all(agrees)
        {
            let smallest = |f| Some(t!("n = {n} for f = {f}", n = self.smallest(f)?, f));
            let sizes = Vec::from_iter(self.map.traitors().skip(1).filter_map(smallest));
            return t!(
                "Every attack tried is tolerated exactly where {formula}: from {sizes}.",
                formula,
                sizes = list(&sizes)
            );
        }
        let within = || cells.iter().filter(|cell| self.is_within_bound(**cell));
        t!(
            "With these settings, every attack tried is tolerated in {count} of the {all} cells within the bound.",
            count = within().filter(|cell| self.is_tolerated(**cell)).count(),
            all = within().count()
        )
    }

    /// Describes the result of one cell, for a reader who has moved n or f there.
    pub(crate) fn result_in(&self, cell: Cell, cost: Option<Cost>) -> Option<String> {
        let run = self.worst(cell)?;
        let label = self.label(cell, cost);
        if run.attempt.behaviour.is_none() || run.mark() == Mark::Tolerated {
            return Some(label);
        }
        let title = self.attack(run.attempt);
        let attack = t!("The worst attack is “{title}”.", title);
        Some(format!("{label} {attack}"))
    }

    /// Describes the rows up to `last`, for a reader who cannot see the picture.
    pub(crate) fn describe(&self, last: u16, cost: Option<Cost>) -> String {
        let mut sentences = vec![self.subject(cost)];
        for f in self.map.traitors().filter(|f| *f <= last) {
            let row = self.shown_runs().filter(|run| run.attempt.cell.f == f);
            let cell_texts = Vec::from_iter(row.map(|run| {
                let text = cost.and_then(|cost| self.cost_in_words(run, cost));
                let text = text.unwrap_or_else(|| run.mark().meaning().into());
                (run.attempt.cell.n, text)
            }));
            // Neighbouring cells with the same text share one sentence, which gives their range of
            // n.
            for group in cell_texts.chunk_by(|a, b| a.1 == b.1) {
                let (first, text) = &group[0];
                let n = match group {
                    [_, .., (last, _)] => format!("{first}–{last}"),
                    _ => first.to_string(),
                };
                sentences.push(t!("f = {f}, n = {n}: {words}.", f, n, words = text));
            }
        }
        sentences.join(" ")
    }
}
