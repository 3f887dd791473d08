//! Arranges the statements in the logs as tables, with a row for each log and a column for each
//! signer.
//!
//! There is one table per topic, and the system's [`LogFormat`] says which topic a statement
//! belongs to. Values that compete with each other get different colours and shapes, so that a
//! signer who told different nodes different things stands out.

use quorumscope_engine::audit::{Audit, Receipt, Servers, Statement};
use quorumscope_engine::declarations::log_format::LogFormat;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::registry;
use quorumscope_engine::world::World;
use quorumscope_systems::FrontEndFields;
use std::collections::BTreeMap;

/// The most logs that get a row.
const MAX_ROWS: usize = 8;
/// The most tables, unless proofs cite more.
const MAX_TABLES: usize = 9;

/// A value in a cell.
#[derive(Clone, Debug, PartialEq)]
pub struct Chip {
    /// The value's name.
    pub name: String,
    /// The value's name in a narrow column.
    pub short: String,
    /// The value's position, from 0, among the values that compete with it. The position determines
    /// the colour and shape.
    pub place: usize,
    /// Whether a proof cites the statement.
    pub is_cited: bool,
    /// The statement.
    pub statement: Statement,
}

/// The statements on one topic.
#[derive(Clone, Debug, PartialEq)]
pub struct TopicTable {
    /// The topic.
    pub heading: String,
    /// For each log, the values that it holds from each server.
    pub rows: Vec<(NodeId, Vec<Vec<Chip>>)>,
}

/// The tables that are shown.
#[derive(Clone, Debug, PartialEq)]
pub struct Tables {
    /// The tables that a proof cites, plus the earliest others, in the order of the run.
    pub shown: Vec<TopicTable>,
    /// Whether some tables or rows are left out.
    pub is_excerpt: bool,
}

/// Sorts statements into tables, and names them.
pub(super) struct Reader<'a> {
    pub(super) world: &'a dyn World,
    pub(super) audit: Audit<'a>,
    format: LogFormat,
    topics: BTreeMap<[u64; 3], Vec<&'a Receipt>>,
}

impl<'a> Reader<'a> {
    pub(super) fn new(world: &'a dyn World, audit: Audit<'a>, receipts: &'a [Receipt]) -> Self {
        let format = registry::system(world.scenario().spec.name).log_format();
        let mut topics = BTreeMap::<_, Vec<_>>::new();
        for receipt in receipts {
            let topic = (format.topic)(&receipt.statement);
            topics.entry(topic).or_default().push(receipt);
        }
        Self {
            world,
            audit,
            format,
            topics,
        }
    }

    pub(super) fn heading(&self, statement: &Statement) -> String {
        (self.format.heading)(&self.audit, statement)
    }

    pub(super) fn chip(&self, statement: &Statement, is_cited: bool) -> Chip {
        self.chip_among(&self.ranks(statement), statement, is_cited)
    }

    /// Returns the distinct ranks of the values that compete with a statement's value, each with
    /// the value's name. Returns `None` if the system's values always look the same.
    fn ranks(&self, statement: &Statement) -> Option<Vec<(u64, String)>> {
        let values = self.world.scenario().spec.values;
        if values.is_some_and(|value| value.fixed.is_some()) {
            return None;
        }
        // Values compete across all topics whose keys agree in the first two parts.
        let [first, second, _] = (self.format.topic)(statement);
        let related = self
            .topics
            .range([first, second, 0]..=[first, second, u64::MAX]);
        let mut seen_values = Vec::new();
        let mut ranks = Vec::new();
        for Receipt { statement, .. } in related.flat_map(|(_, receipts)| receipts.iter().copied())
        {
            if !seen_values.contains(&statement.value) {
                seen_values.push(statement.value);
                let (rank, name) = (self.format.value)(self.world, &self.audit, statement);
                if ranks.iter().all(|(other, _)| *other != rank) {
                    ranks.push((rank, name.full));
                }
            }
        }
        Some(ranks)
    }

    /// Returns the chip for a statement's value, given the `ranks` of the competing values.
    fn chip_among(
        &self,
        ranks: &Option<Vec<(u64, String)>>,
        statement: &Statement,
        is_cited: bool,
    ) -> Chip {
        let (rank, mut text) = (self.format.value)(self.world, &self.audit, statement);
        // Different values may have one name, such as "unknown". A number then tells them apart.
        let with_same_name = ranks
            .iter()
            .flatten()
            .filter(|(_, name)| *name == text.full);
        if with_same_name.clone().count() > 1 {
            let number = with_same_name.filter(|(other, _)| *other <= rank).count();
            text = format!("{} {number}", text.full).into();
        }
        let lower =
            |ranks: &Vec<(u64, String)>| ranks.iter().filter(|(other, _)| *other < rank).count();
        Chip {
            short: if text.short.is_empty() {
                text.full.clone()
            } else {
                text.short
            },
            name: text.full,
            // The highest rank is for a statement without a value, which competes with none.
            place: match rank {
                u64::MAX => usize::MAX,
                _ => ranks.as_ref().map_or(rank as usize, lower),
            },
            is_cited,
            statement: statement.clone(),
        }
    }

    /// Builds the table of each topic with a `cited` statement, and of as many other topics as
    /// [`MAX_TABLES`] allows.
    pub(super) fn tables(&self, witnesses: Servers, cited: &[&Statement]) -> Tables {
        let is_cited = |topic: &[u64; 3]| {
            cited
                .iter()
                .any(|statement| (self.format.topic)(statement) == *topic)
        };
        let mut uncited_left =
            MAX_TABLES.saturating_sub(self.topics.keys().filter(|key| is_cited(key)).count());
        let mut shown = Vec::new();
        for (topic, receipts) in &self.topics {
            if is_cited(topic) || uncited_left > 0 {
                uncited_left -= usize::from(!is_cited(topic));
                shown.push(self.table(receipts, witnesses, cited));
            }
        }
        Tables {
            is_excerpt: shown.len() < self.topics.len() || witnesses.len() as usize > MAX_ROWS,
            shown,
        }
    }

    fn table(&self, receipts: &[&Receipt], witnesses: Servers, cited: &[&Statement]) -> TopicTable {
        let first_statement = &receipts[0].statement;
        let ranks = self.ranks(first_statement);
        let servers = self.world.scenario().servers();
        let row = |holder: NodeId| {
            let mut cells = vec![Vec::new(); servers.into()];
            for Receipt { statement, .. } in receipts
                .iter()
                .copied()
                .filter(|receipt| receipt.holder == holder)
            {
                if let Some(cell) = cells.get_mut(statement.signer.index()) {
                    cell.push(self.chip_among(&ranks, statement, cited.contains(&statement)));
                }
            }
            (holder, cells)
        };
        TopicTable {
            heading: self.heading(first_statement),
            rows: witnesses.iter().take(MAX_ROWS).map(row).collect(),
        }
    }
}
