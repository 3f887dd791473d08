//! The latency models and their fields. A test compares them with the scenario reader.

/// A latency model.
pub(crate) struct Model {
    pub(crate) name: &'static str,
    pub(crate) says: &'static str,
    pub(crate) fields: &'static [Field],
}

/// A field of a latency model.
pub(crate) struct Field {
    pub(crate) name: &'static str,
    pub(crate) takes: FieldType,
    /// The default in words; `None` if the field is required.
    pub(crate) default: Option<&'static str>,
    pub(crate) says: &'static str,
}

#[derive(Clone, Copy)]
pub(crate) enum FieldType {
    Ms,
    Shape,
    Regions,
    Placement,
    Matrix,
}

impl FieldType {
    pub(crate) const fn in_words(self) -> &'static str {
        match self {
            Self::Ms => "ms",
            Self::Shape => "number, 0.001 to 100",
            Self::Regions => "list of 1 to 64 distinct names",
            Self::Placement => "list of region names or indices",
            Self::Matrix => "square matrix of ms",
        }
    }
}

impl Field {
    const fn required(name: &'static str, takes: FieldType, says: &'static str) -> Self {
        Self {
            name,
            takes,
            default: None,
            says,
        }
    }

    const fn ms(name: &'static str, says: &'static str) -> Self {
        Self::required(name, FieldType::Ms, says)
    }

    const fn or(self, default: &'static str) -> Self {
        Self {
            default: Some(default),
            ..self
        }
    }
}

pub(crate) const MODELS: &[Model] = &[
    Model {
        name: "constant",
        says: "Every message has the same delay.",
        fields: &[Field::ms("ms", "The delay.")],
    },
    Model {
        name: "uniform",
        says: "Uniformly distributed between two bounds, both included.",
        fields: &[
            Field::ms("min_ms", "The shortest delay."),
            Field::ms("max_ms", "The longest delay."),
        ],
    },
    Model {
        name: "normal",
        says: "Normally distributed, and cut off at 0.",
        fields: &[
            Field::ms("mean_ms", "The mean."),
            Field::ms("sd_ms", "The standard deviation."),
        ],
    },
    Model {
        name: "exponential",
        says: "A fixed delay plus an exponentially distributed one.",
        fields: &[
            Field::ms("mean_ms", "The mean of the exponential part."),
            Field::ms("min_ms", "The fixed part.").or("0"),
        ],
    },
    Model {
        name: "pareto",
        says: "Heavy-tailed: most delays are short, and a few are very long.",
        fields: &[
            Field::ms("min_ms", "The shortest delay."),
            Field::required(
                "shape",
                FieldType::Shape,
                "A lower shape gives a heavier tail.",
            ),
            Field::ms("max_ms", "The longest delay.").or("100 × min_ms"),
        ],
    },
    Model {
        name: "regions",
        says: "Half the round trip between the two nodes' regions, plus uniform jitter.",
        fields: &[
            Field::required("places", FieldType::Regions, "The regions."),
            Field::required(
                "of",
                FieldType::Placement,
                "The region of each node, by node number.",
            )
            .or("round robin"),
            Field::required(
                "round_trip_ms",
                FieldType::Matrix,
                "The round-trip time from the region of the row to the region of the column. Required unless all \
                 regions are built in.",
            )
            .or("built in"),
            Field::ms("jitter_ms", "The largest random delay added to a message.").or("0"),
        ],
    },
];
