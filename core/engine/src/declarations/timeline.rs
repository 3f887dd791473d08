//! Declares what the command line's timeline reports for a system, besides faults, leaders and
//! results.

/// A system's additions to the timeline. Stages are indices into `Spec::stages`.
#[derive(Clone, Copy, Debug)]
pub struct Timeline {
    /// The names of the rules to report.
    pub rules: &'static [&'static str],
    /// The stages to report even though they are not final.
    pub stages: &'static [u8],
    /// The stages to report in place of the action that caused them.
    pub scripted_stages: &'static [u8],
    /// The actions with which a preset scripts each step of a worked example.
    pub step_actions: &'static [&'static str],
}

impl Timeline {
    /// A timeline without additions, for use as the base of a struct update.
    pub const PLAIN: Self = Self {
        rules: &[],
        stages: &[],
        scripted_stages: &[],
        step_actions: &[],
    };
}
