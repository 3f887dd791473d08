//! Builder methods that replace one field of a struct.

/// Defines a `const` builder method for each listed field. The method returns the struct with that
/// field replaced.
///
/// A method is named after its field, unless the field is listed as `method => field: Type`.
macro_rules! setters {
    ($($field:ident: $type:ty,)*) => {
        $crate::base::setters::setters! { $($field => $field: $type,)* }
    };
    ($($method:ident => $field:ident: $type:ty,)*) => {$(
        #[doc = concat!("Sets [`", stringify!($field), "`](field@Self::", stringify!($field), ").")]
        #[must_use]
        pub const fn $method(self, $method: $type) -> Self {
            Self { $field: $method, ..self }
        }
    )*};
}

pub(crate) use setters;
