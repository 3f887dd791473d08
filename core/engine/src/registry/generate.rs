//! Generates the struct `System`, its columns and the methods that read them, from the table of
//! fields in `system.rs`.
//!
//! # Why each field has its own column
//!
//! A *column* is a constant array with one field's value for each listed system. The page's splitter
//! sees every such array as a separate symbol, and puts a symbol into the downloads that can reach
//! it. So a download that reads only `topic` gets only the topics.
//!
//! One struct, `Columns`, does point to all the arrays. Link-time optimization replaces
//! `registry().columns.topic` by the address of that one array, after which no code refers to the
//! struct. This works only while each method names its column directly. A reference to `Columns`
//! that is stored or passed on would link every field of every system into its reader.

/// Builds the column with the value `$value` for each of the first `$rows` of `$systems`.
#[doc(hidden)]
#[macro_export]
macro_rules! system_column {
    ($systems:expr, $rows:expr, $type:ty = $default:expr, |$system:ident| $value:expr) => {
        // The compiler evaluates this block, so the program holds the array but not `$systems`.
        const {
            &{
                let default: $type = $default;
                let mut column = [default; $rows];
                let mut row = 0;
                while row < column.len() {
                    let $system = &$systems[row];
                    column[row] = $value;
                    row += 1;
                }
                column
            }
        }
    };
}

/// Defines a method of `Entry` that finds a value in its column with the lookup `$read`.
macro_rules! column_method {
    (
        $read:ident, $(#[$doc:meta])*
        $name:ident: $type:ty = $default:expr, |$system:ident| $value:expr
    ) => {
        $(#[$doc])*
        #[must_use]
        pub fn $name(self) -> $type {
            const DEFAULT: $type = $default;
            self.$read(registry().columns.$name, |$system| $value).unwrap_or(DEFAULT)
        }
    };
}

/// Receives the table of fields, whose documentation explains the groups.
macro_rules! define_system {
    (
        front_end { $($(#[$front_doc:meta])* $front:ident: $front_type:ty = $front_default:expr,)* }
        always { $($(#[$always_doc:meta])* $always:ident: $always_type:ty = $always_default:expr,)* }
        deferred { $($(#[$late_doc:meta])* $late:ident: $late_type:ty = $late_default:expr,)* }
        gallery {
            $($(#[$gallery_doc:meta])* $gallery:ident: $gallery_type:ty = $gallery_default:expr,)*
        }
        mixed { $($(#[$mixed_doc:meta])* $mixed:ident: $mixed_type:ty = $mixed_default:expr,)* }
        derived always { $(
            $(#[$fact_doc:meta])* $fact:ident: $fact_type:ty = $fact_default:expr,
            from |$fact_system:ident| $fact_value:expr,
        )* }
        derived deferred { $(
            $(#[$piece_doc:meta])* $piece:ident: $piece_type:ty = $piece_default:expr,
            from |$piece_system:ident| $piece_value:expr,
        )* }
    ) => {
        /// A complete system: the [`Spec`] that runs it, and all that only viewers need.
        ///
        /// Start from [`System::bare`], and set the fields that the system has.
        #[derive(Clone, Copy, Debug)]
        pub struct System {
            /// The specification, which has all that a run needs.
            pub spec: &'static Spec,
            $($(#[$gallery_doc])* pub $gallery: $gallery_type,)*
            $($(#[$mixed_doc])* pub $mixed: $mixed_type,)*
            $($(#[$always_doc])* pub $always: $always_type,)*
            $($(#[$late_doc])* pub $late: $late_type,)*
            $($(#[$front_doc])* pub $front: $front_type,)*
        }

        impl System {
            /// Returns a system with only its specification and the default metrics, as a base for
            /// struct updates.
            #[must_use]
            pub const fn bare(spec: &'static Spec) -> Self {
                Self {
                    spec,
                    $($gallery: $gallery_default,)*
                    $($mixed: $mixed_default,)*
                    $($always: $always_default,)*
                    $($late: $late_default,)*
                    $($front: $front_default,)*
                }
            }

            pub(super) const fn copy_gallery_fields(&mut self, from: &Self) {
                $(self.$gallery = from.$gallery;)*
            }

            pub(super) const fn copy_deferred_fields(&mut self, from: &Self) {
                $(self.$late = from.$late;)*
            }
        }

        /// The column of each `always` and `deferred` value, with its rows in menu order.
        #[derive(Debug)]
        pub struct Columns {
            $(pub(super) $always: &'static [$always_type],)*
            $(pub(super) $fact: &'static [$fact_type],)*
            $(pub(super) $late: &'static [$late_type],)*
            $(pub(super) $piece: &'static [$piece_type],)*
        }

        impl Columns {
            /// Builds the columns of a list of `LISTED` systems. Only the first `LINKED` systems
            /// have rows in the `deferred` columns.
            #[must_use]
            pub const fn new<L: List, const LISTED: usize, const LINKED: usize>() -> Self {
                Self {
                    $($always: system_column!(
                        L::SYSTEMS, LISTED, $always_type = $always_default, |system| system.$always
                    ),)*
                    $($fact: system_column!(
                        L::SYSTEMS, LISTED, $fact_type = $fact_default, |$fact_system| $fact_value
                    ),)*
                    $($late: system_column!(
                        L::SYSTEMS, LINKED, $late_type = $late_default, |system| system.$late
                    ),)*
                    $($piece: system_column!(
                        L::SYSTEMS, LINKED, $piece_type = $piece_default, |$piece_system| $piece_value
                    ),)*
                }
            }
        }

        /// The `always` fields, which can be read whether or not the system is loaded.
        impl Entry<'_> {
            $(column_method!(
                read, $(#[$always_doc])*
                $always: $always_type = $always_default, |system| system.$always
            );)*
            $(column_method!(
                read, $(#[$fact_doc])*
                $fact: $fact_type = $fact_default, |$fact_system| $fact_value
            );)*
        }

        /// The `deferred` fields. In the split page, reading one before it has arrived panics.
        impl Entry<'_> {
            $(column_method!(
                read_deferred, $(#[$late_doc])*
                $late: $late_type = $late_default, |system| system.$late
            );)*
            $(column_method!(
                read_deferred, $(#[$piece_doc])*
                $piece: $piece_type = $piece_default, |$piece_system| $piece_value
            );)*
        }

        /// The `gallery` fields, which have their default values until the system is complete.
        impl Entry<'_> {
            $(
                $(#[$gallery_doc])*
                #[must_use]
                pub fn $gallery(self) -> $gallery_type {
                    self.registration().map_or($gallery_default, |system| system.$gallery)
                }
            )*
        }
    };
}

pub(super) use {column_method, define_system};
