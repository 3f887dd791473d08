//! Holds pointers to the code that fills a board but arrives after the first download.
//!
//! The page's wasm is split into parts, and code is linked into the part whose entry point reaches
//! it. The board is built in the first part, so it calls its optional builders through pointers.
//! Only the part that brings a builder names that builder, by calling an `install_` function. A
//! build that is not split starts with all builders installed. The hooks of the scene crate install
//! each builder together with the painter of its data.
//!
//! The hooks are a global registry and not an argument, because they record which code the process
//! has loaded. A system installs its hooks as it registers, which may be before any state exists.
//! The hooks then apply to every session: the stage, comparisons, previews and exports. A copy in
//! each session would have to be renewed after every download. A hook is never removed or changed,
//! so once its parts have arrived, a board depends only on its run.

use crate::conflict::{Conflict, ConflictFinder, false_messages};
use crate::{node_panel, schematic, tally};
use std::cell::Cell;

/// Whether the program arrives in parts.
pub const IS_SPLIT: bool = cfg!(all(feature = "split", target_arch = "wasm32"));

/// The builders; each is `None` until its part has loaded.
#[derive(Clone, Copy)]
pub(crate) struct Hooks {
    pub(crate) find_conflict: Option<ConflictFinder>,
    pub(crate) find_false_messages: Option<false_messages::FalseMessageFinder>,
    pub(crate) build_tally: Option<tally::TallyBuilder>,
    pub(crate) build_votes: Option<node_panel::PanelBuilder>,
    pub(crate) build_chain: Option<node_panel::PanelBuilder>,
    pub(crate) build_logs: Option<node_panel::PanelBuilder>,
    schematics: [Option<schematic::Builder>; schematic::KINDS],
}

impl Hooks {
    const NONE: Self = Self {
        find_conflict: None,
        find_false_messages: None,
        build_tally: None,
        build_votes: None,
        build_chain: None,
        build_logs: None,
        schematics: [None; schematic::KINDS],
    };

    /// The hooks before any download. This is a constant, so that the branch that is not taken
    /// links no code.
    const AT_START: Self = if IS_SPLIT {
        Self::NONE
    } else {
        Self::NONE
            .with_conflicts()
            .with_tally()
            .with_votes()
            .with_chain()
            .with_logs()
    };

    const fn with_conflicts(mut self) -> Self {
        self.find_conflict = Some(Conflict::find);
        self.find_false_messages = Some(false_messages::find);
        self
    }

    const fn with_tally(mut self) -> Self {
        self.build_tally = Some(tally::build);
        self
    }

    const fn with_votes(mut self) -> Self {
        self.build_votes = Some(node_panel::votes);
        self
    }

    const fn with_chain(mut self) -> Self {
        self.build_chain = Some(node_panel::chain);
        self
    }

    const fn with_logs(mut self) -> Self {
        self.build_logs = Some(node_panel::logs);
        self
    }
}

thread_local! {
    static HOOKS: Cell<Hooks> = const { Cell::new(Hooks::AT_START) };
}

/// Returns the hooks of the parts that have loaded.
pub(crate) fn installed() -> Hooks {
    HOOKS.get()
}

/// Lets a board find conflicts and false messages.
pub fn install_conflicts() {
    HOOKS.set(installed().with_conflicts());
}

/// Lets a board count votes.
pub fn install_tally() {
    HOOKS.set(installed().with_tally());
}

/// Lets a board hold a system's table of votes.
pub fn install_votes() {
    HOOKS.set(installed().with_votes());
}

/// Lets a board hold a system's chain of certificates.
pub fn install_chain() {
    HOOKS.set(installed().with_chain());
}

/// Lets a board hold a system's grid of logs.
pub fn install_logs() {
    HOOKS.set(installed().with_logs());
}

/// Lets a board hold the kind of schematic with this [index](schematic::index).
pub fn install_schematic(kind: usize, build: schematic::Builder) {
    let mut hooks = installed();
    hooks.schematics[kind] = Some(build);
    HOOKS.set(hooks);
}

/// Returns the builder of the kind of schematic with this index, or `None` if it has not loaded
/// yet.
pub(crate) fn schematic_builder(kind: usize) -> Option<schematic::Builder> {
    if const { IS_SPLIT } {
        installed().schematics[kind]
    } else {
        Some(schematic::BUILDERS[kind])
    }
}
