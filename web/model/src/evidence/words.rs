//! Puts the evidence into sentences, for the audit panel and for its figure.

use super::{Evidence, Finding, Message, names};
use quorumscope_engine::t;
use quorumscope_engine::text::template::list;

/// The most characters for which the sentence of a figure has room.
const MAX_SENTENCE: usize = 190;

impl Evidence {
    /// Returns the headline of a finding.
    #[must_use]
    pub fn charge(&self, finding: &Finding) -> String {
        let node = self.cast.name(finding.culprit);
        let offence = finding.title;
        if self.is_signed {
            t!("Proved against {node}: {offence}", node, offence)
        } else {
            t!("Known of {node}, but not proved: {offence}", node, offence)
        }
    }

    /// Lists the lies that the audit has not examined, such as "a false REPLY".
    pub(super) fn lies(&self) -> Option<String> {
        let lie = |kind: &&str| t!("a false {kind}", kind = t(kind));
        let lies = Vec::from_iter(self.unexamined.iter().map(lie));
        (!lies.is_empty()).then(|| list(&lies))
    }

    /// Returns a warning if the run has a lie that the audit has not examined.
    #[must_use]
    pub fn caveat(&self) -> Option<String> {
        Some(t!(
            "This run has {lies}, which the audit did not examine. It does not check such messages, so it cannot prove who lied in them.",
            lies = self.lies()?
        ))
    }

    /// Returns the sentence to show if there is no finding.
    #[must_use]
    pub fn no_proof(&self) -> &'static str {
        if self.unexamined.is_empty() {
            t!("These logs prove no offence.")
        } else {
            t!("The messages that the audit does check prove no offence.")
        }
    }

    /// Explains why the logs may prove nothing although a node is faulty.
    pub(super) fn limit(&self) -> &'static str {
        if self.is_signed {
            t!(
                "Only a node's own signed messages can convict it, so delay and silence leave no proof."
            )
        } else {
            t!("Messages are not signed, so the owner of a log could have written any line of it.")
        }
    }

    /// Returns a figure's captions before its conclusion: one for each message of the first
    /// finding.
    pub(crate) fn steps(&self) -> Vec<String> {
        let Some(finding) = self.findings.first() else {
            return Vec::new();
        };
        let step = |(index, message): (usize, &Message)| {
            let nodes = names(&self.cast, message.held_by);
            let count = message.held_by.len();
            let node = self.cast.name(finding.culprit);
            let what = t!(
                "{heading}: {value}",
                heading = message.heading,
                value = message.value.name
            );
            if index == 0 {
                t!(
                    "The {count:log of|logs of} {nodes} {count:holds|hold} a message from {node}. {what}.",
                    count,
                    nodes,
                    node,
                    what
                )
            } else {
                t!(
                    "The {count:log of|logs of} {nodes} {count:holds|hold} another message from {node}. {what}.",
                    count,
                    nodes,
                    node,
                    what
                )
            }
        };
        Vec::from_iter(finding.messages.iter().enumerate().map(step))
    }

    /// Returns the last caption of a figure, which is its conclusion.
    pub(crate) fn point(&self) -> String {
        let Some(finding) = self.findings.first() else {
            let without_lie = || format!("{} {}", self.no_proof(), self.limit());
            return self.caveat().unwrap_or_else(without_lie);
        };
        let conclusion = if self.is_signed {
            t!("Its own signatures prove that it is faulty.")
        } else {
            t!("Without signatures, that convinces only the recipient.")
        };
        let full_caption = format!("{} {conclusion}", finding.explanation);
        // The picture also shows the verdict, so a long caption can omit it.
        if full_caption.chars().count() > MAX_SENTENCE {
            return finding.explanation.clone();
        }
        full_caption
    }

    /// Describes the picture of a step, for a reader who cannot see it.
    pub(crate) fn describe(&self, step: usize) -> String {
        let mut sentences = self.steps();
        if step < sentences.len() {
            sentences.truncate(step + 1);
            return sentences.join(" ");
        }
        sentences.push(match self.findings.first() {
            Some(finding) => format!("{}.", self.charge(finding)),
            None => self.no_proof().into(),
        });
        sentences.extend(self.other_culprits());
        sentences.extend(self.caveat());
        sentences.join(" ")
    }

    /// Returns a sentence that names the culprits other than the culprit of the first finding, if
    /// there are any.
    pub(super) fn other_culprits(&self) -> Option<String> {
        let first_culprit = self.findings.first()?.culprit;
        let culprits = self.findings.iter().map(|finding| finding.culprit);
        let nodes = names(
            &self.cast,
            culprits.filter(|node| *node != first_culprit).collect(),
        );
        (!nodes.is_empty()).then(|| t!("The logs also show an offence of {nodes}.", nodes))
    }
}
