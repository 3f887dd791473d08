//! A plot of measured values beside their prediction.

use crate::drawing::stage::{Hue, Text};

/// A measured curve over a predicted one. Both axes are linear, and y starts at 0.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct PredictionPlot {
    /// What the y axis counts, such as `Infected nodes`.
    pub title: Text,
    /// What the x axis counts, such as `round`.
    pub x_label: String,
    /// The x value at which each curve starts. Each further value is one step to the right.
    pub first_x: u32,
    /// The top of the y axis.
    pub max_y: u32,
    /// The values measured so far, of which there are at most a few hundred.
    pub measured: Vec<f32>,
    /// The predicted values; empty if no prediction applies.
    pub predicted: Vec<f32>,
    /// The colour of the measured curve.
    pub hue: Hue,
}
