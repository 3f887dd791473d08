//! Lists the questions that students often ask, and where the course answers each of them.
//!
//! The introduction of `course/questions.md` lists the questions that a step answers. A test checks
//! that both lists agree.

use quorumscope_engine::text;

/// Where a question is answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Answer {
    /// In a step: the identifier of its chapter, and its number.
    Step(&'static str, usize),
    /// In the table of failure models.
    FailureModels,
    /// On the short route through the course.
    Route,
}

/// A common question. The texts are in English.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Question {
    /// The wording of the question.
    pub text: &'static str,
    /// Other words that students use to ask the question, separated by commas.
    pub keywords: &'static str,
    /// Where the question is answered.
    pub answer: Answer,
}

const fn question(text: &'static str, keywords: &'static str, answer: Answer) -> Question {
    Question {
        text,
        keywords,
        answer,
    }
}

/// All common questions.
pub const QUESTIONS: &[Question] = &[
    question(
        text!("Why is COMMIT needed, after PREPARE?"),
        text!(
            "pBFT, third phase, last, second, extra, three phases, skip, enough, purpose, necessary, redundant, without"
        ),
        Answer::Step("questions", 1),
    ),
    question(
        text!("Why 3f + 1 replicas, and not a majority?"),
        text!(
            "2f + 1, nodes, pBFT, BFT, Byzantine, bound, third, two thirds, minimum, enough, simple, half, four"
        ),
        Answer::Step("questions", 2),
    ),
    question(
        text!("May f replicas lie while f others are absent?"),
        text!(
            "lying, liars, Byzantine, malicious, nodes, crashed, offline, down, silent, unavailable, slow, both, same time, at once, 2f, six, 6, tolerate"
        ),
        Answer::Step("questions", 3),
    ),
    question(
        text!("Why do three generals fail?"),
        text!(
            "3, one traitor, 1, impossible, impossibility, proof, unsolvable, agree, commander, lieutenant"
        ),
        Answer::Step("generals", 2),
    ),
    question(
        text!("Why 2f + 1 votes, but only f + 1 replies?"),
        text!("client, wait, matching, responses, answers, quorum, enough, pBFT"),
        Answer::Step("pbft", 7),
    ),
    question(
        text!("Does pBFT contradict FLP?"),
        text!(
            "impossibility, impossible, theorem, asynchronous, partial synchrony, consensus, liveness, violate, circumvent, around"
        ),
        Answer::Step("pbft", 8),
    ),
    question(
        text!("Which bound holds with signatures?"),
        text!(
            "signed messages, sign, authenticated, digital, cryptography, 3f + 1, still, traitors, tolerate, fewer"
        ),
        Answer::Step("questions", 4),
    ),
    question(
        text!("Why does Bitcoin tolerate up to a half?"),
        text!("50, 51, 33, percent, third, Nakamoto, proof of work, blockchain, mining, BFT, pBFT"),
        Answer::Step("questions", 5),
    ),
    question(
        text!("How does anyone know f?"),
        text!(
            "choose, pick, decide, determine, set, value, come from, assumption, advance, practice, actual, number, faulty"
        ),
        Answer::Step("questions", 6),
    ),
    question(
        text!("Why f + 1 rounds?"),
        text!("lower bound, m + 1, t + 1, fewer, faster, least, synchronous, agreement"),
        Answer::Step("questions", 7),
    ),
    question(
        text!("Why so many oral messages?"),
        text!("OM, algorithm, exponential, complexity, cost, count, number, expensive, send"),
        Answer::Step("generals", 6),
    ),
    question(
        text!("What if the primary equivocates?"),
        text!(
            "leader, lies, malicious, faulty, Byzantine, sends, different, conflicting, contradictory, messages, requests, pre-prepare, backups, pBFT"
        ),
        Answer::Step("pbft", 3),
    ),
    question(
        text!("A correct replica missed a request: is that a violation?"),
        text!(
            "honest, node, left behind, out, lags, lagging, dark, never, safety, correctness, break, catch up"
        ),
        Answer::Step("questions", 8),
    ),
    question(
        text!("Are requests executed again after a view change?"),
        text!(
            "already, twice, re-executed, redo, rerun, replayed, committed, lost, undone, rolled back, new primary, new view"
        ),
        Answer::Step("questions", 9),
    ),
    question(
        text!("What does pBFT survive that Raft does not?"),
        text!(
            "versus, difference, compare, crash, Byzantine, faults, failures, tolerate, handle, Paxos"
        ),
        Answer::Step("questions", 10),
    ),
    question(
        text!("How do the failure models differ?"),
        text!(
            "types, kinds, classes, faults, difference, versus, compare, crash, fail-stop, fail-restart, fail-silent, omission, timing, partition, Byzantine"
        ),
        Answer::FailureModels,
    ),
    question(
        text!("What should I revise for an exam?"),
        text!("short route, revision sheet, summary, overview, two hours, quick, start"),
        Answer::Route,
    ),
];
