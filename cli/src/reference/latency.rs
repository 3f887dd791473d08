//! Describes the latency models and their fields, for `describe` and the JSON Schema. A test
//! compares these descriptions with the scenario parser.

/// The description of a latency model.
pub(crate) struct Model {
    pub(crate) name: &'static str,
    pub(crate) description: &'static str,
    pub(crate) fields: &'static [LatencyField],
}

/// The description of one field of a latency model.
pub(crate) struct LatencyField {
    pub(crate) name: &'static str,
    pub(crate) takes: FieldType,
    /// The default in words; `None` if the field is required.
    pub(crate) default: Option<&'static str>,
    pub(crate) description: &'static str,
}

/// The kind of value that a field of a latency model accepts.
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

impl LatencyField {
    const fn required(name: &'static str, takes: FieldType, description: &'static str) -> Self {
        Self {
            name,
            takes,
            default: None,
            description,
        }
    }

    const fn ms(name: &'static str, description: &'static str) -> Self {
        Self::required(name, FieldType::Ms, description)
    }

    /// Makes the field optional, with this default.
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
        description: "Every message has the same delay.",
        fields: &[LatencyField::ms("ms", "The delay.")],
    },
    Model {
        name: "uniform",
        description: "Uniformly distributed between two bounds, both included.",
        fields: &[
            LatencyField::ms("min_ms", "The shortest delay."),
            LatencyField::ms("max_ms", "The longest delay."),
        ],
    },
    Model {
        name: "normal",
        description: "Normally distributed, and cut off at 0.",
        fields: &[
            LatencyField::ms("mean_ms", "The mean."),
            LatencyField::ms("sd_ms", "The standard deviation."),
        ],
    },
    Model {
        name: "exponential",
        description: "A fixed delay plus an exponentially distributed one.",
        fields: &[
            LatencyField::ms("mean_ms", "The mean of the exponential part."),
            LatencyField::ms("min_ms", "The fixed part.").or("0"),
        ],
    },
    Model {
        name: "pareto",
        description: "Heavy-tailed: most delays are short, and a few are very long.",
        fields: &[
            LatencyField::ms("min_ms", "The shortest delay."),
            LatencyField::required(
                "shape",
                FieldType::Shape,
                "A lower shape gives a heavier tail.",
            ),
            LatencyField::ms("max_ms", "The longest delay.").or("100 × min_ms"),
        ],
    },
    Model {
        name: "regions",
        description: "Half the round trip between the two nodes' regions, plus uniform jitter.",
        fields: &[
            LatencyField::required("places", FieldType::Regions, "The regions."),
            LatencyField::required(
                "of",
                FieldType::Placement,
                "The region of each node, by node number.",
            )
            .or("round robin"),
            LatencyField::required(
                "round_trip_ms",
                FieldType::Matrix,
                "The round-trip time from the region of the row to the region of the column. Required unless all \
                 regions are built in.",
            )
            .or("built in"),
            LatencyField::ms("jitter_ms", "The largest random delay added to a message.").or("0"),
        ],
    },
];
