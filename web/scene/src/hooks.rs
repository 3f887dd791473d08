//! The code that the stage calls, but that arrives after the first download.
//!
//! Code is linked into the part whose entry point reaches it. The stage is in the first part, so it
//! calls its optional builders and painters through pointers, and only the part that brings one
//! names it, by calling an `install_` function. A build that is not split starts with all of them.
//!
//! This is a registry and not an argument, because it records which code the process has loaded. A
//! system installs its hooks as it registers, which may be before any state exists, and they hold
//! for every session: the stage, comparisons, previews and exports. A copy in each would have to be
//! renewed after every download. A hook is never removed or changed, so once its parts have arrived
//! a scene depends only on its arguments.
//!
//! Like the engine's registry, the module is in no layer: it holds types of `run`, `scene` and
//! `view`, and they read it.

use crate::run::conflict::{Conflict, Finder, false_messages};
use crate::run::{node_panel as panel_data, tally};
use crate::scene::picture::Picture;
use crate::scene::{atlas, conflict, illustration, node_panel, quiet, schematic};
use crate::ui::TableKind;
use crate::view::table_figure::{AuditProof, BoundFigure, FailureModels, TableFigure};
use quorumscope_engine::model::schematic::Schematic;
use std::cell::Cell;

/// Whether the program arrives in parts.
pub(crate) const IS_SPLIT: bool = cfg!(all(feature = "split", target_arch = "wasm32"));

/// The builders and painters; each is `None` until its part has loaded.
#[derive(Clone, Copy)]
pub(crate) struct Hooks {
    pub(crate) find_conflict: Option<Finder>,
    pub(crate) find_false_messages: Option<false_messages::Finder>,
    pub(crate) conflict_painter: Option<&'static dyn conflict::Painter>,
    pub(crate) build_tally: Option<tally::Builder>,
    pub(crate) draw_handover: Option<node_panel::HandoverPainter>,
    pub(crate) build_votes: Option<panel_data::Builder>,
    pub(crate) read_votes: Option<node_panel::Reader>,
    pub(crate) build_chain: Option<panel_data::Builder>,
    pub(crate) read_chain: Option<node_panel::Reader>,
    pub(crate) build_logs: Option<panel_data::Builder>,
    pub(crate) read_logs: Option<node_panel::Reader>,
    pub(crate) vote_table: Option<&'static dyn node_panel::TablePainter>,
    pub(crate) quiet_nodes: Option<quiet::Painter>,
    pub(crate) map: Option<&'static dyn Picture>,
    pub(crate) illustration: Option<&'static dyn Picture>,
    table_figures: [Option<&'static dyn TableFigure>; TableKind::ALL.len()],
    schematics: [Option<&'static schematic::Kind>; schematic::KINDS.len()],
}

impl Hooks {
    const NONE: Self = Self {
        find_conflict: None,
        find_false_messages: None,
        conflict_painter: None,
        build_tally: None,
        draw_handover: None,
        build_votes: None,
        read_votes: None,
        build_chain: None,
        read_chain: None,
        build_logs: None,
        read_logs: None,
        vote_table: None,
        quiet_nodes: None,
        map: None,
        illustration: None,
        table_figures: [None; TableKind::ALL.len()],
        schematics: [None; schematic::KINDS.len()],
    };

    /// A constant, so that the branch that is not taken links nothing.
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
            .with_table_figures()
            .with_atlas()
            .with_illustrations()
    };

    const fn with_conflicts(mut self) -> Self {
        self.find_conflict = Some(Conflict::find);
        self.find_false_messages = Some(false_messages::find);
        self.conflict_painter = Some(&conflict::Conflicts);
        self
    }

    const fn with_tally(mut self) -> Self {
        self.build_tally = Some(tally::build);
        self.draw_handover = Some(node_panel::DRAW_HANDOVER);
        self
    }

    const fn with_votes(mut self) -> Self {
        self.build_votes = Some(panel_data::votes);
        self.read_votes = Some(node_panel::READ_VOTES);
        self
    }

    const fn with_chain(mut self) -> Self {
        self.build_chain = Some(panel_data::chain);
        self.read_chain = Some(node_panel::READ_CHAIN);
        self
    }

    const fn with_logs(mut self) -> Self {
        self.build_logs = Some(panel_data::logs);
        self.read_logs = Some(node_panel::READ_LOGS);
        self
    }

    const fn with_figures(mut self) -> Self {
        self.vote_table = Some(node_panel::VOTE_TABLE);
        self.quiet_nodes = Some(quiet::unnamed_nodes);
        self
    }

    const fn with_table_figures(mut self) -> Self {
        self.table_figures[TableKind::Failures as usize] = Some(&FailureModels);
        self.table_figures[TableKind::Bound as usize] = Some(&BoundFigure);
        self.table_figures[TableKind::Audit as usize] = Some(&AuditProof);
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

/// The hooks of the parts that have loaded.
pub(crate) fn installed() -> Hooks {
    HOOKS.get()
}

/// Lets the stage find and draw conflicts and partitions.
pub(crate) fn install_conflicts() {
    HOOKS.set(installed().with_conflicts());
}

/// Lets the stage count and draw votes.
pub(crate) fn install_tally() {
    HOOKS.set(installed().with_tally());
}

/// Enables vote tables, for a system that has one.
pub fn install_votes() {
    HOOKS.set(installed().with_votes());
}

/// Enables chains of certificates, for a system that has one.
pub fn install_chain() {
    HOOKS.set(installed().with_chain());
}

/// Enables the grid of logs, for a system that has one.
pub fn install_logs() {
    HOOKS.set(installed().with_logs());
}

/// Lets the stage draw what only figures have: quiet nodes, and the table of votes.
pub(crate) fn install_figures() {
    HOOKS.set(installed().with_figures());
}

/// Lets a figure and its still show a table.
pub(crate) fn install_table_figure(table: &'static dyn TableFigure) {
    let mut hooks = installed();
    hooks.table_figures[table.kind() as usize] = Some(table);
    HOOKS.set(hooks);
}

/// The code of a figure's table, once it has loaded and can make its runs.
pub(crate) fn table_figure(kind: TableKind) -> Option<&'static dyn TableFigure> {
    installed().table_figures[kind as usize].filter(|table| table.is_ready())
}

/// Lets the stage show regions.
pub fn install_atlas() {
    HOOKS.set(installed().with_atlas());
}

/// Enables illustrations, for a system that has one.
pub fn install_illustrations() {
    HOOKS.set(installed().with_illustrations());
}

/// The code of a kind of schematic, once it has loaded.
pub(crate) fn schematic(declared: Schematic) -> Option<&'static schematic::Kind> {
    if const { IS_SPLIT } {
        installed().schematics[schematic::index(declared)]
    } else {
        schematic::Kind::of(Some(declared))
    }
}

/// Enables a system's schematic. `kind` must be a constant, so that no other kind is linked.
pub fn install_schematic(declared: Option<Schematic>, kind: Option<&'static schematic::Kind>) {
    if let Some(declared) = declared {
        let mut hooks = installed();
        hooks.schematics[schematic::index(declared)] = kind;
        HOOKS.set(hooks);
    }
}
