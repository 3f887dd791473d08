//! Systems that are fetched when they are asked for: what runs one is a part of the program, and
//! what else there is to see of it is another.
//!
//! What runs the first system is always here.

use crate::browser::language;
use quorumscope_core::engine::base::problem::Problem;
use quorumscope_core::systems::{self, Absent, System};

/// Declares a part of the program that brings a system: with `split` it is fetched, else it is here.
macro_rules! part {
    ($part:ident, $system:expr) => {
        #[cfg(feature = "split")]
        #[wasm_split_helpers::wasm_split($part, fallible)]
        fn $part() -> Result<(), wasm_split_helpers::SplitLoaderError> {
            const BROUGHT: System = $system;
            systems::add(BROUGHT);
            Ok(())
        }
        #[cfg(not(feature = "split"))]
        async fn $part() -> Result<(), ()> {
            systems::add($system);
            Ok(())
        }
    };
}

/// Declares the two parts of each system, and how they are fetched.
macro_rules! systems {
    ($($system:ident $whole:ident,)*) => {
        $(
            part!($system, System::bare(systems::$system::SPEC));
            part!($whole, systems::$system::SYSTEM);
        )*

        /// Fetches what is listed and not here; false if it does not come.
        pub(crate) async fn fetch(absent: Absent) -> bool {
            let (Absent::System(name) | Absent::Whole(name)) = absent;
            // What is not there in another language is said in English.
            language::learn(&format!("-{name}")).await;
            match absent {
                $(
                    Absent::System(name) if name == stringify!($system) => $system().await.is_ok(),
                    Absent::Whole(name) if name == stringify!($system) => $whole().await.is_ok(),
                )*
                _ => false,
            }
        }
    };
}

systems! {
    pbft whole_pbft,
    raft whole_raft,
    service whole_service,
    hadoop whole_hadoop,
    store whole_store,
    cache whole_cache,
    generals whole_generals,
    vote whole_vote,
    detector whole_detector,
    clocks whole_clocks,
    logical whole_logical,
}

/// Reads something that may name what is not here, and fetches it then.
///
/// # Errors
/// What `read` refuses with all that could be fetched.
pub(crate) async fn reading<T>(read: impl Fn() -> Result<T, Problem>) -> Result<T, Problem> {
    loop {
        let problem = match read() {
            Ok(read) => return Ok(read),
            Err(problem) => problem,
        };
        let came = match problem.absent {
            Some(absent) => fetch(absent).await,
            None => false,
        };
        if !came {
            return Err(problem);
        }
    }
}
