//! Resolves the twin of an exported figure, which is the second run shown beside the first.

use crate::address;
use crate::address::share::encoded;
use crate::edit::twin::{Twin, TwinRun};
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::link::{is_parameter, query_of};
use std::rc::Rc;

/// A twin, together with the parameters that name it in a link.
#[derive(Clone, Debug)]
pub(super) struct NamedTwin {
    /// The value of the parameter `twin`.
    pub(super) value: String,
    pub(super) run: Rc<TwinRun>,
    /// The parameter that shows the twin in the full page.
    pub(super) beside: Option<String>,
    /// The first run's parameters, as typed in its link. A twin that is a preset takes over these
    /// parameters, which a packed run would lose.
    pub(super) typed_first: Option<String>,
}

impl NamedTwin {
    /// Derives the twin that `value` names from the run `first`, which was opened by `link`.
    pub(super) fn of(value: &str, first: &Scenario, link: &str) -> Result<Self, String> {
        let pairs = query_of(link).into_iter();
        let typed = pairs.filter(|(name, _)| is_parameter(&name.to_ascii_lowercase()));
        let typed = typed.map(|(name, value)| format!("{}={}", encoded(&name), encoded(&value)));
        let typed = Vec::from_iter(typed).join("&");
        let query = format!("?{typed}");
        let is_typed = !typed.is_empty()
            && address::read(&query).is_ok_and(|requested| requested.scenario == *first);
        let twin = Twin::read(value, if is_typed { &query } else { "" }, first)?;
        let beside = twin
            .variation()
            .map(|_| format!("beside={}", encoded(value)));
        Ok(Self {
            value: value.into(),
            run: Rc::new(twin.run(first)?),
            typed_first: (is_typed && beside.is_none()).then_some(typed),
            beside,
        })
    }
}
