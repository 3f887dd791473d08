//! What the command line's timeline reports of a system, besides faults, leaders and results.

/// A system's additions to the timeline. Stages are indices into `Spec::stages`.
#[derive(Clone, Copy, Debug)]
pub struct Timeline {
    /// The rules that it reports.
    pub rules: &'static [&'static str],
    /// The stages that it reports although they are not final.
    pub stages: &'static [u8],
    /// The stages that it reports in place of the action that caused them.
    pub scripted_stages: &'static [u8],
    /// The actions with which a preset scripts each step of a worked example.
    pub step_actions: &'static [&'static str],
}

impl Timeline {
    /// No additions; a base for struct updates.
    pub const PLAIN: Self = Self {
        rules: &[],
        stages: &[],
        scripted_stages: &[],
        step_actions: &[],
    };
}
