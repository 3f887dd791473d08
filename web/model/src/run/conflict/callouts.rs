//! Which violation the stage marks. A figure has one sentence, so it marks no other than that tells.

use crate::run::present::Present;
use quorumscope_core::engine::check::property::PropertyStatus;

/// The violation whose facts stand at their nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Callouts {
    /// The one that has just happened, or else the gravest.
    #[default]
    Any,
    /// The first one of the property with this index.
    First(usize),
    Off,
}

impl Callouts {
    /// The instant without the other violations; `None` if there is nothing to leave out.
    pub(super) fn narrowed(self, present: &Present) -> Option<Present> {
        if self == Self::Any || present.properties.iter().all(PropertyStatus::holds) {
            return None;
        }
        let mut statuses = present.properties.to_vec();
        for (index, status) in statuses.iter_mut().enumerate() {
            let is_marked = self == Self::First(index);
            status.witnesses.truncate(usize::from(is_marked));
        }
        Some(Present {
            properties: statuses.into(),
            ..present.clone()
        })
    }
}
