//! The macro in which a system declares its rules, kinds, stages, settings and properties.

/// Declares the items of one list, each as a constant with all its words.
///
/// ```text
/// declare!(
///     /// All rules.
///     pub(crate) const ALL: &[&Rule];
///
///     pub(crate) const UNOPPOSED: &Rule = Rule::new("ok-timeout", Number)
///         .description("{Who} {who:has|have} received no ok in time.")
///         .term("Reply timeout")
///         .caption("Timeout: no higher node has answered {who}.");
/// );
/// ```
///
/// The macro defines each constant without its [words](crate::declarations::wording), and the list
/// in the order of the declarations. The words go into the constant `WORDING`, for use in
/// [`vocabulary!`](crate::vocabulary). Depending on the list, it defines more:
///
/// - A list followed by `type Index = u8;` gets the module `index`, with each item's position in
///   the list.
/// - A list of `RemovableRule`s gets the setting `broken`, as `SETTING`. Each of its constants is
///   only the rule's name.
/// - Every other list gets the module `name`, with each item's name as a constant for use in
///   patterns.
#[macro_export]
macro_rules! declare {
    (
        $(#[$about:meta])* $shown:vis const $list:ident: &[RemovableRule];
        $($(#[$doc:meta])* $vis:vis const $name:ident: RemovableRule = $declared:expr;)*
    ) => {
        $crate::declare!(@wording RemovableRule, $($name = $declared;)*);
        $($(#[$doc])* $vis const $name: &str = Declarations::$name.item.name;)*
        $(#[$about])* $shown const $list: &[RemovableRule] = &[$(Declarations::$name.item),*];
        pub(crate) const SETTING: $crate::model::parameter::Parameter = {
            use $crate::model::removable::{NONE, parameter};
            parameter(&[NONE, $($name),*])
        };
    };
    (
        $(#[$about:meta])* $shown:vis const $list:ident: &[&$type:ident];
        $($(#[$doc:meta])* $vis:vis const $name:ident: &$of:ident = $declared:expr;)*
    ) => {
        $crate::declare!(@wording $type, $($name = $declared;)*);
        $($(#[$doc])* $vis const $name: &$of = &Declarations::$name.item;)*
        $(#[$about])* $shown const $list: &[&$type] = &[$($name),*];
        $crate::declare!(@names $($name)*);
    };
    (
        $(#[$about:meta])* $shown:vis const $list:ident: &[$type:ident];
        type Index = $index:ty;
        $($(#[$doc:meta])* $vis:vis const $name:ident: $of:ident = $declared:expr;)*
    ) => {
        $crate::declare!(
            $(#[$about])* $shown const $list: &[$type];
            $($(#[$doc])* $vis const $name: $of = $declared;)*
        );
        #[allow(dead_code, reason = "no code need ask for an item's place")]
        pub(crate) mod index {
            #[allow(non_camel_case_types, clippy::upper_case_acronyms, reason = "they are constants")]
            enum Place { $($name),* }
            $(pub(crate) const $name: $index = Place::$name as $index;)*
        }
    };
    (
        $(#[$about:meta])* $shown:vis const $list:ident: &[$type:ident];
        $($(#[$doc:meta])* $vis:vis const $name:ident: $of:ident = $declared:expr;)*
    ) => {
        $crate::declare!(@wording $type, $($name = $declared;)*);
        $($(#[$doc])* $vis const $name: $of = Declarations::$name.item;)*
        $(#[$about])* $shown const $list: &[$type] = &[$($name),*];
        $crate::declare!(@names $($name)*);
    };
    (@wording $type:ty, $($name:ident = $declared:expr;)*) => {
        // Associated constants can reuse the names of the module's constants without hiding those
        // from `$declared`.
        struct Declarations;
        impl Declarations {
            $(const $name: $crate::declarations::wording::Declared<$type> = $declared.declared();)*
        }
        pub(crate) const WORDING: &[$crate::declarations::wording::Wording] =
            &[$(Declarations::$name.wording()),*];
    };
    (@names $($name:ident)*) => {
        #[allow(dead_code, reason = "no code need match a name")]
        pub(crate) mod name {
            $(pub(crate) const $name: &str = super::$name.name;)*
        }
    };
}
