//! Builds the columns of a table of votes. In a large cluster, voters who acted alike share a
//! column.

use quorumscope_engine::base::sorted::insertion_sort_by_key;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::t;
use quorumscope_explain::outcome::figure::VoteCounts;

/// A column, which stands for one or more voters with the same votes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Column {
    /// The voters, in ascending order.
    pub voters: Vec<NodeId>,
    /// Whether the voters are Byzantine.
    pub is_traitor: bool,
    /// Whether the voters are faulty in another way.
    is_faulty: bool,
    /// Whether the table marks the voters.
    pub is_marked: bool,
    /// For each row, the values that each of the voters voted for.
    pub cells: Vec<Vec<usize>>,
}

impl Column {
    /// Returns the column's heading: a name, two names, a range of names, or else the first name
    /// and an ellipsis.
    #[must_use]
    pub fn title(&self, membership: &Membership) -> String {
        let name = |node: &NodeId| membership.short(*node);
        match &self.voters[..] {
            [first, second] => format!("{}, {}", name(first), name(second)),
            [first, .., last] if usize::from(last.0 - first.0) < self.voters.len() => {
                format!("{}–{}", name(first), name(last))
            }
            [first, _, ..] => format!("{}, …", name(first)),
            few => few.iter().map(name).collect(),
        }
    }

    /// Returns the note below the heading, which says whether the voters are traitors, and how many
    /// there are.
    #[must_use]
    pub fn note(&self) -> String {
        match (self.is_traitor, self.voters.len()) {
            (true, 1) => t!("traitor").into(),
            (true, count) => t!("{count} traitors", count),
            (false, 1) if self.is_faulty => t!("faulty").into(),
            (false, count) if self.is_faulty => t!("{count} faulty", count),
            (false, 1) => t!("correct").into(),
            (false, count) => t!("{count} correct", count),
        }
    }
}

/// Returns a column for each voter, or for each group of equal voters if there are more than `max`
/// voters. Marked columns come first, so that one frame can hold them all.
#[must_use]
pub fn columns(table: &VoteCounts, max: usize) -> Vec<Column> {
    let mut columns: Vec<Column> = Vec::new();
    for &voter in &table.voters {
        let cells = table.rows.iter().map(|row| row.votes_of(voter).collect());
        let new_column = Column {
            voters: vec![voter],
            is_traitor: table.traitors.contains(&voter),
            is_faulty: table.faulty.contains(&voter),
            is_marked: table.marked.contains(&voter),
            cells: cells.collect(),
        };
        let is_alike = |column: &&mut Column| {
            (column.is_traitor, column.is_marked, &column.cells)
                == (
                    new_column.is_traitor,
                    new_column.is_marked,
                    &new_column.cells,
                )
                && column.is_faulty == new_column.is_faulty
        };
        match columns.iter_mut().find(is_alike) {
            Some(column) if table.voters.len() > max => column.voters.push(voter),
            _ => columns.push(new_column),
        }
    }
    insertion_sort_by_key(&mut columns, |column| !column.is_marked);
    columns
}

#[cfg(test)]
mod tests {
    use super::*;
    use quorumscope_engine::base::time::Time;
    use quorumscope_engine::scenario::Scenario;
    use quorumscope_engine::world::open;
    use quorumscope_explain::outcome;
    use quorumscope_explain::outcome::figure::Figure;
    use quorumscope_systems::attack::{leading, with_servers, with_traitors};

    #[test]
    fn a_crashed_general_is_not_called_correct() {
        let text =
            r#"{"protocol": "generals", "script": [{"do": "crash", "node": 3, "at_ms": 0}]}"#;
        let scenario = Scenario::parse(text).unwrap();
        let outcome =
            outcome::explain_blocking(&*outcome::finished(&scenario, u64::MAX).unwrap()).unwrap();
        let Some(Figure::Votes(table)) = outcome.figure() else {
            panic!("{outcome:?}");
        };
        for column in columns(table, 7) {
            assert_eq!(column.note() == "faulty", column.voters == [NodeId(3)]);
        }
    }

    #[test]
    fn a_large_fork_has_a_column_for_the_traitors_and_one_for_each_side() {
        let cluster = with_servers(&Scenario::default(), 16);
        let scenario = with_traitors(&cluster, 6, leading(cluster.spec)[0]);
        let mut world = open(&scenario);
        world.run_until(Time::NEVER, u64::MAX);
        let outcome = outcome::explain_blocking(world.as_ref()).unwrap();
        let Some(Figure::Votes(table)) = outcome.figure() else {
            panic!("{outcome:?}");
        };
        let grouped = columns(table, 7);
        let sizes = grouped
            .iter()
            .map(|column| (column.voters.len(), column.is_traitor));
        assert_eq!(Vec::from_iter(sizes), [(6, true), (5, false), (5, false)]);
        assert_eq!(grouped[0].cells, [[0], [1]]);
        let titles = grouped
            .iter()
            .map(|column| column.title(&scenario.membership));
        assert_eq!(Vec::from_iter(titles), ["R0, …", "R1–R5", "R6–R10"]);
        assert_eq!(columns(table, 16).len(), 16);
    }
}
