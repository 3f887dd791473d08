//! The columns of the table of views, and the macro that turns its rows into an enum.
//!
//! The macro generates one method for each column, and each method picks its values from the rows
//! at compile time. A table that existed at run time would put all titles and requirements into the
//! first download part, which needs only the names.

/// A row of the table of views.
pub(super) struct Declaration<Requirement: 'static> {
    /// The view's name in the parameter `view`, or `None` if that parameter cannot open the view.
    pub(super) name: Option<&'static str>,
    /// The code under which packed links and the browser's storage hold the view. A code must never
    /// change, because existing links contain it. The list is empty if the view is never stored, and
    /// has one code for each index if the view has an index.
    pub(super) codes: &'static [&'static str],
    /// The view's title, in English.
    pub(super) title: &'static str,
    /// The folder in `web/src/features/` that draws the view. Each such folder is one download
    /// part, which the page loads when the view opens.
    pub(super) feature: Option<&'static str>,
    /// What the view shows.
    pub(super) content: Content,
    /// Whether the view is one of the regular tabs of its region. The parameter `hide` accepts the
    /// name of a tab, and a `view` that names some tabs of a region hides the others.
    pub(super) is_tab: bool,
    /// The conditions that must all hold for the page to offer the view.
    pub(super) requires: &'static [Requirement],
}

/// What a view shows, which decides where the view is withheld.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Content {
    /// The events or the state of the run on the stage. The frame of an exercise may show it.
    Run,
    /// An analysis of the run, which could give away the answer to an exercise. Below the stage,
    /// `hide=charts` hides it too.
    Analysis,
    /// An analysis that simulates runs of its own. The view is withheld like any analysis, and the
    /// next visit does not reopen it.
    OwnRuns,
    /// Controls that change the run. A read-only page hides them, and embed code never names them.
    Editor,
}

/// Declares an enum of views with one variant for each row, and one method for each column.
macro_rules! declare_views {
    (
        $(#[$enum_doc:meta])*
        pub enum $views:ident requires $requirement:ty {
            $($(#[$doc:meta])* $variant:ident $(($index:ty))? => $row:expr,)*
        }
    ) => {
        $(#[$enum_doc])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $views {
            $($(#[$doc])* $variant $(($index))?,)*
        }

        impl $views {
            /// All views, in the order of their rows. A view with an index has the index 0.
            pub const ALL: &[Self] = &[$(Self::$variant $((<$index>::MIN))?,)*];

            /// Returns the view's row. Call this only at compile time, or all rows will be linked.
            const fn row(self) -> Declaration<$requirement> {
                match self { $(Self::$variant { .. } => $row,)* }
            }

            /// Returns the view's name in the parameter `view`, if that parameter can open it.
            #[must_use]
            pub const fn name(self) -> Option<&'static str> {
                match self {
                    $(Self::$variant { .. } => const { Self::$variant $((<$index>::MIN))?.row().name },)*
                }
            }

            const fn codes(self) -> &'static [&'static str] {
                match self {
                    $(Self::$variant { .. } => const { Self::$variant $((<$index>::MIN))?.row().codes },)*
                }
            }

            /// Returns the view's title, in English.
            #[must_use]
            pub const fn title(self) -> &'static str {
                match self {
                    $(Self::$variant { .. } => const { Self::$variant $((<$index>::MIN))?.row().title },)*
                }
            }

            /// Returns the name of the feature that the page loads when the view opens.
            #[must_use]
            pub const fn feature(self) -> Option<&'static str> {
                match self {
                    $(Self::$variant { .. } => const { Self::$variant $((<$index>::MIN))?.row().feature },)*
                }
            }

            /// Returns what the view shows.
            #[must_use]
            pub const fn content(self) -> Content {
                match self {
                    $(Self::$variant { .. } => const { Self::$variant $((<$index>::MIN))?.row().content },)*
                }
            }

            /// Returns whether the view is one of the regular tabs of its region.
            #[must_use]
            pub const fn is_tab(self) -> bool {
                match self {
                    $(Self::$variant { .. } => const { Self::$variant $((<$index>::MIN))?.row().is_tab },)*
                }
            }

            /// Returns the conditions that must all hold for the page to offer the view.
            pub(crate) const fn requirements(self) -> &'static [$requirement] {
                match self {
                    $(Self::$variant { .. } => const { Self::$variant $((<$index>::MIN))?.row().requires },)*
                }
            }
        }
    };
}
pub(super) use declare_views;
