//! The methods that read the `front_end` fields of a system, such as its closed forms.
//!
//! The fields are declared with all others, in `core/engine/src/registry/system.rs`. Only their
//! columns are built here instead of in the engine's registry. The page's worker holds everything
//! in that registry, and would otherwise download these fields without ever reading them.

use crate::list::ALL;
use quorumscope_engine::registry::Entry;
use quorumscope_engine::{system_column, system_fields};

/// Receives the table of fields, and uses its first group.
macro_rules! define_methods {
    (front_end { $($(#[$doc:meta])* $name:ident: $type:ty = $default:expr,)* } $($others:tt)*) => {
        /// The `front_end` fields of a system's [`Entry`], which can be read whether or not the
        /// system is loaded.
        pub trait FrontEndFields {
            $($(#[$doc])* fn $name(self) -> $type;)*
        }

        impl FrontEndFields for Entry<'_> {
            $(fn $name(self) -> $type {
                const DEFAULT: $type = $default;
                const COLUMN: &[$type] =
                    system_column!(ALL, ALL.len(), $type = DEFAULT, |system| system.$name);
                self.read(COLUMN, |system| system.$name).unwrap_or(DEFAULT)
            })*
        }
    };
}

system_fields!(define_methods);
