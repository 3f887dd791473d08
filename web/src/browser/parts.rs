//! Downloads the code of systems, and registers it.
//!
//! Each system has two parts, which are chunks of wasm. For Raft, the part `raft` is the protocol
//! with its `Spec`, and `whole_raft` adds the fields that only viewers need (see [`Part`]). Only
//! start-up loads a first part alone, so the player never meets a system whose declarations are
//! missing.
//!
//! The default system's protocol is in the main chunk, so it can always run. The auditor, with the
//! statements and offences of all systems, is one more part.

use crate::browser::tasks::TaskGuard;
use crate::browser::{language, sandbox};
use quorumscope_course::lesson::Step;
use quorumscope_engine::drawing::illustration::NodePanel;
use quorumscope_engine::drawing::schematic::Schematic;
use quorumscope_engine::registry::{self, Entry, LoadState, Part};
use quorumscope_scene::schematic::Kind;
use quorumscope_systems::{self as systems, Absent};

/// Installs the hooks that a system needs, and then registers the system. The conditions are
/// constant, so that each hook is linked only into the parts that need it.
macro_rules! register {
    ($system:ident, $value:expr) => {
        const PART: &Part = &$value;
        const PANEL: Option<NodePanel> = systems::$system::SPEC.node_panel;
        if const { systems::$system::SPEC.is_programmable() } {
            quorumscope_browser_sandbox::install();
        }
        if const { systems::$system::SPEC.illustration.is_some() } {
            quorumscope_scene::hooks::install_illustrations();
        }
        const SCHEMATIC: Option<Schematic> = systems::$system::SPEC.schematic;
        if const { SCHEMATIC.is_some() } {
            quorumscope_scene::hooks::install_schematic(const { Kind::of(SCHEMATIC) });
        }
        if const { matches!(PANEL, Some(NodePanel::Votes(_))) } {
            quorumscope_scene::hooks::install_votes();
        }
        if const { matches!(PANEL, Some(NodePanel::Chain(_))) } {
            quorumscope_scene::hooks::install_chain();
        }
        if const { matches!(PANEL, Some(NodePanel::Logs(_))) } {
            quorumscope_scene::hooks::install_logs();
        }
        registry::load(PART);
    };
}

/// Declares the split point that registers a system. Without the feature `split`, this is a plain
/// function.
macro_rules! part {
    ($part:ident, $name:ident, $value:expr) => {
        #[cfg(feature = "split")]
        #[wasm_split_helpers::wasm_split($part, fallible)]
        fn $part() -> Result<(), wasm_split_helpers::SplitLoaderError> {
            register!($name, $value);
            Ok(())
        }
        #[cfg(not(feature = "split"))]
        async fn $part() -> Result<(), ()> {
            register!($name, $value);
            Ok(())
        }
    };
}

/// Declares the two parts of each system, and [`fetch_part`].
macro_rules! system_parts {
    ($($system:ident,)*) => {
        pastey::paste! {
            $(
                part!($system, $system, Part::first(systems::$system::SPEC));
                part!([<whole_ $system>], $system, systems::second_part(&systems::$system::SYSTEM));
            )*

            fn register_auditor() {
                $(
                    if let Some(declared) = const { systems::$system::SYSTEM.accountability } {
                        systems::add_accountability(stringify!($system), declared);
                    }
                )*
            }

            /// Fetches one part of a listed system, and returns whether it has loaded.
            async fn fetch_part(absent: Absent) -> bool {
                let _guard = TaskGuard::new();
                let (Absent::System(name) | Absent::Whole(name)) = absent;
                if name == systems::AUDITOR {
                    return auditor().await.is_ok();
                }
                if name == systems::polyfills::NAME {
                    return sandbox::load_polyfills().await;
                }
                // A registered system must be able to run, so the JavaScript engine is loaded
                // first.
                if name == sandbox::SYSTEM && !sandbox::load().await {
                    return false;
                }
                // Texts whose translation does not load are shown in English. Those of the default
                // system are in the main catalogue.
                if name != systems::first().name {
                    language::load(&format!("-{name}")).await;
                }
                match absent {
                    $(
                        Absent::System(name) if name == stringify!($system) => {
                            $system().await.is_ok()
                        }
                        Absent::Whole(name) if name == stringify!($system) => {
                            [<whole_ $system>]().await.is_ok()
                        }
                    )*
                    _ => false,
                }
            }
        }
    };
}

quorumscope_systems::for_each_system!(system_parts);

#[cfg(feature = "split")]
#[wasm_split_helpers::wasm_split(auditor, fallible)]
fn auditor() -> Result<(), wasm_split_helpers::SplitLoaderError> {
    register_auditor();
    Ok(())
}

#[cfg(not(feature = "split"))]
#[expect(clippy::unused_async, reason = "it stands in for a split point")]
async fn auditor() -> Result<(), ()> {
    register_auditor();
    Ok(())
}

/// Fetches, in order, the parts that start-up needs to play a run. Returns false as soon as a part
/// does not load.
pub(crate) async fn fetch_to_play(missing: Vec<Absent>) -> bool {
    for absent in missing {
        if !fetch_part(absent).await {
            return false;
        }
    }
    true
}

/// Fetches the second part of each system that [`fetch_to_play`] has loaded. Returns false if that
/// fails.
pub(crate) async fn complete_systems() -> bool {
    let entries = registry::known()
        .into_iter()
        .map(|spec| registry::system(spec.name));
    let half_loaded = entries.filter(|system| system.state() == LoadState::Runnable);
    fetch_to_play(half_loaded.filter_map(Entry::missing_to_show).collect()).await
}

/// Fetches what is absent, and returns whether it has loaded. A system is always fetched whole,
/// even if only its first part was asked for.
pub(crate) async fn fetch(absent: Absent) -> bool {
    let (Absent::System(name) | Absent::Whole(name)) = absent;
    fetch_part(Absent::Whole(name)).await
}

/// Fetches parts in order. Returns false as soon as a part does not load.
pub(crate) async fn fetch_all(missing: Vec<Absent>) -> bool {
    for absent in missing {
        if !fetch(absent).await {
            return false;
        }
    }
    true
}

/// Fetches the systems that a step of a lesson runs. Returns false as soon as a system does not
/// load.
pub(crate) async fn fetch_for(step: &Step) -> bool {
    fetch_while(&|| step.scenarios().err()?.problem.absent).await
}

/// Fetches whatever `missing` names, until it names nothing. Returns false as soon as a part does
/// not load, or is still missing after its download.
pub(crate) async fn fetch_while(missing: &dyn Fn() -> Option<Absent>) -> bool {
    let mut previous = None;
    while let Some(absent) = missing() {
        if previous.replace(absent) == Some(absent) || !fetch(absent).await {
            return false;
        }
    }
    true
}
