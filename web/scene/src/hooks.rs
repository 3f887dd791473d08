//! Holds the painters that the stage calls, but that arrive after the first download.
//!
//! The stage is in the first download, so it calls its optional painters through pointers, just as
//! the session calls its optional builders. [`quorumscope_session::hooks`] explains the design.
//! Where a painter needs data that the session builds late, its `install_` function installs that
//! builder too, so that a board never holds what the stage cannot draw.

use crate::picture::Picture;
use crate::{atlas, conflict, illustration, node_panel, quiet, schematic};
use quorumscope_session::hooks::{self as builders, IS_SPLIT};
use quorumscope_session::schematic::KINDS;
use std::cell::Cell;

/// The optional painters. Each is `None` until its code has loaded.
#[derive(Clone, Copy)]
pub(crate) struct Hooks {
    pub(crate) conflict_painter: Option<&'static dyn conflict::ConflictPainter>,
    pub(crate) draw_handover: Option<node_panel::HandoverPainter>,
    pub(crate) read_votes: Option<node_panel::PanelReader>,
    pub(crate) read_chain: Option<node_panel::PanelReader>,
    pub(crate) read_logs: Option<node_panel::PanelReader>,
    pub(crate) vote_table: Option<&'static dyn node_panel::TablePainter>,
    pub(crate) quiet_nodes: Option<quiet::QuietPainter>,
    pub(crate) map: Option<&'static dyn Picture>,
    pub(crate) illustration: Option<&'static dyn Picture>,
    schematics: [Option<schematic::SchematicReader>; KINDS],
}

impl Hooks {
    const NONE: Self = Self {
        conflict_painter: None,
        draw_handover: None,
        read_votes: None,
        read_chain: None,
        read_logs: None,
        vote_table: None,
        quiet_nodes: None,
        map: None,
        illustration: None,
        schematics: [None; KINDS],
    };

    /// The hooks at start-up: none in a build that is split into parts, and otherwise all. This is
    /// a constant, so that the branch that is not taken links no code.
    const AT_START: Self = if IS_SPLIT {
        Self::NONE
    } else {
        Self::NONE
            .with_conflicts()
            .with_tally()
            .with_votes()
            .with_chain()
            .with_logs()
            .with_figures()
            .with_atlas()
            .with_illustrations()
    };

    const fn with_conflicts(mut self) -> Self {
        self.conflict_painter = Some(&conflict::Conflicts);
        self
    }

    const fn with_tally(mut self) -> Self {
        self.draw_handover = Some(node_panel::DRAW_HANDOVER);
        self
    }

    const fn with_votes(mut self) -> Self {
        self.read_votes = Some(node_panel::READ_VOTES);
        self
    }

    const fn with_chain(mut self) -> Self {
        self.read_chain = Some(node_panel::READ_CHAIN);
        self
    }

    const fn with_logs(mut self) -> Self {
        self.read_logs = Some(node_panel::READ_LOGS);
        self
    }

    const fn with_figures(mut self) -> Self {
        self.vote_table = Some(node_panel::VOTE_TABLE);
        self.quiet_nodes = Some(quiet::unnamed_nodes);
        self
    }

    const fn with_atlas(mut self) -> Self {
        self.map = Some(&atlas::Cartographer);
        self
    }

    const fn with_illustrations(mut self) -> Self {
        self.illustration = Some(&illustration::Illustrator);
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

/// Lets the stage find and draw conflicts and partitions.
pub fn install_conflicts() {
    builders::install_conflicts();
    HOOKS.set(installed().with_conflicts());
}

/// Lets the stage count and draw votes.
pub fn install_tally() {
    builders::install_tally();
    HOOKS.set(installed().with_tally());
}

/// Enables vote tables, for a system that has one.
pub fn install_votes() {
    builders::install_votes();
    HOOKS.set(installed().with_votes());
}

/// Enables chains of certificates, for a system that has one.
pub fn install_chain() {
    builders::install_chain();
    HOOKS.set(installed().with_chain());
}

/// Enables the grid of logs, for a system that has one.
pub fn install_logs() {
    builders::install_logs();
    HOOKS.set(installed().with_logs());
}

/// Lets the stage draw what only figures have: quiet nodes, and the table of votes.
pub fn install_figures() {
    HOOKS.set(installed().with_figures());
}

/// Lets the stage show regions.
pub fn install_atlas() {
    HOOKS.set(installed().with_atlas());
}

/// Enables illustrations, for a system that has one.
pub fn install_illustrations() {
    HOOKS.set(installed().with_illustrations());
}

/// Enables a system's schematic. `kind` must be a constant, so that no other kind is linked.
pub fn install_schematic(kind: Option<schematic::Kind>) {
    if let Some(kind) = kind {
        builders::install_schematic(kind.index, kind.build);
        let mut hooks = installed();
        hooks.schematics[kind.index] = Some(kind.read);
        HOOKS.set(hooks);
    }
}

/// Returns the reader for the kind of schematic with this index, or `None` if it has not loaded
/// yet.
pub(crate) fn schematic_reader(kind: usize) -> Option<schematic::SchematicReader> {
    if const { IS_SPLIT } {
        installed().schematics[kind]
    } else {
        Some(schematic::READERS[kind])
    }
}
