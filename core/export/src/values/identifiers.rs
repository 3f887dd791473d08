//! Detects node numbers that look like another node's name. For example, the number 4 selects N5 if
//! the names count from 1.

use quorumscope_engine::base::json::quoted;
use quorumscope_engine::model::parameter::ParameterType;
use quorumscope_engine::model::protocol::NodeId;
use quorumscope_engine::primitives::membership::Membership;
use quorumscope_engine::t;

/// Whether a type's values are nodes, or lists of them.
pub(crate) const fn takes_nodes(takes: ParameterType) -> bool {
    use ParameterType::{Groups, Members, Node, NodeOrAll, Nodes, Paths};
    matches!(
        takes,
        Node(_) | NodeOrAll | Nodes | Members | Groups | Paths
    )
}

/// A bare node number that is part of another node's name.
pub(crate) struct Confusable {
    number: u16,
    /// The name of the node that the number selects.
    pub(crate) selected: String,
    /// The name that contains the number, which the author may have meant.
    meant: &'static str,
}

impl Confusable {
    /// Returns the possible confusion for a node as it was written, or `None` if there is none.
    pub(crate) fn of(text: &str, membership: &Membership) -> Option<Self> {
        let digits = text.trim();
        let number = digits
            .parse()
            .ok()
            .filter(|number| *number < membership.total())?;
        let meant = membership.name_with_number(digits)?;
        let selected = membership.short(NodeId(number));
        (meant != selected).then_some(Self {
            number,
            selected,
            meant,
        })
    }

    /// Returns the warning, without a full stop.
    pub(crate) fn warning(&self) -> String {
        t!(
            "{number} is a node number, which selects {selected}: write {meant} if you mean that node, or else {selected}",
            number = self.number,
            selected = quoted(&self.selected),
            meant = quoted(self.meant)
        )
    }
}
