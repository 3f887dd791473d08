//! The lesson editor's Format tab, a short reference to the lesson format with an example of each
//! construct.

use quorumscope_engine::{t, text};
use yew::prelude::*;

/// A group's title, and its examples, each paired with an explanation.
type Group = (&'static str, &'static [(&'static str, &'static str)]);

const GROUPS: [Group; 5] = [
    (
        text!("Structure"),
        &[
            (
                "---\nlesson: 1\nid: week3\ntitle: Quorums\n---",
                text!("Begins the file. Result codes name the lesson by its id."),
            ),
            (
                "## Two crashes {#two}",
                text!("Begins a step with this title and id."),
            ),
            (
                "### Explanation",
                text!("What follows is shown after the answer."),
            ),
            (
                "## Key points\n## For instructors",
                text!("These sections are not steps."),
            ),
            (
                "[quorum](term:quorum)\n[Raft](chapter:raft)\n![A ring](ring.png)",
                text!("A glossary term, a link to a chapter, and an image."),
            ),
            (
                "$W > \\frac{N}{2}$\n\nGifford[^1]\n\n[^1]: 1979.",
                text!("A formula in LaTeX, and a footnote."),
            ),
            ("## Summary {.no-run}", text!("A step without a run.")),
            (
                "{{ latency_mean_ms : 1 }}",
                text!("A figure from the run, here with one decimal."),
            ),
        ],
    ),
    (
        text!("Runs"),
        &[
            (
                "```run\nprotocol: raft\nnodes: 5\n```",
                text!("A scenario. A step without one has the runs of the step before it."),
            ),
            (
                "preset: crashed-primary\nfaults:\n  - { do: crash, node: 1 }",
                text!("Starts from a preset, and adds actions. Nodes are numbered from 0."),
            ),
            (
                "```run large\nlike: small\nlabel: Seven servers\nnodes: 7\n```",
                text!(
                    "A named run that changes an earlier one. A step's second run is shown beside its first."
                ),
            ),
        ],
    ),
    (
        text!("Tasks"),
        &[
            (
                "- [ ] Wrong\n  > Reply\n- [x] Correct",
                text!("Multiple choice. The fields below go into the step's task block."),
            ),
            (
                "answer: messages(prepare)\ntolerance: 5%\nunit: messages",
                text!("Students enter a number."),
            ),
            (
                "point: first(lost)",
                text!("Students select one of these events."),
            ),
            (
                "goal: violated(agreement)\nallow: faults\nmax_faults: 2\nsolution:\n  faults: […]",
                text!(
                    "Students change the run until the goal holds. The check runs your solution."
                ),
            ),
            (
                "witnesses: [1, 3]",
                text!(
                    "Students read these servers' logs, and accuse the nodes that the logs prove faulty."
                ),
            ),
            (
                "seeds: personal\ncases:\n  - script: […]\n    witnesses: [0, 2]",
                text!(
                    "Changes to an accusation's run. Each student of an assignment gets one case."
                ),
            ),
            (
                "answer: own words",
                text!("Students write an answer, then see the model answer."),
            ),
            (
                "layout: plain\nchoices:\n  - { label: Seven, nodes: 7 }\nresults:\n  - when: all_answered",
                text!(
                    "One screen with a plain stage and a button for each choice. The explanation is a list of the results."
                ),
            ),
        ],
    ),
    (
        text!("Fields of any task"),
        &[
            (
                "claims: all_answered",
                text!("Conditions that the run must meet for your text to be true."),
            ),
            (
                "start: 500\nstop: first(response)",
                text!("Where the run starts and stops: a time in ms, or an event."),
            ),
            (
                "view: spacetime",
                text!(
                    "What is shown with the answer: spacetime, table, stage or the name of a chart."
                ),
            ),
            (
                "show:\n  - label: Mean latency\n    figure: latency_mean_ms\n    unit: ms\n  - label: Lost messages\n    count: lost\n  - label: First request\n    from: request\n    to: response",
                text!(
                    "The evidence for the answer: a figure, a count of highlighted events, or an interval."
                ),
            ),
            (
                "plot:\n  vary: { n: 3..9 }\n  metric: latency_mean_ms\n  seeds: 5",
                text!("A parameter sweep of the first run, plotted with the answer."),
            ),
            (
                "seeds: fixed",
                text!("The step holds only for its own seed."),
            ),
        ],
    ),
    (
        text!("Queries"),
        &[
            (
                "answered, messages, faults, end_ms, latency_p99_ms",
                text!("Metrics of the first run."),
            ),
            (
                "holds, violated(agreement)",
                text!("Whether all properties hold, or one is violated."),
            ),
            (
                "sent, delivered, lost, request, response, elected, fault",
                text!("Some types of event."),
            ),
            (
                "count(lost(to = 2))\nlast(response).time_ms",
                text!("Conditions in brackets select events, and a dot reads a field."),
            ),
            (
                "large.messages > 2 * messages and holds",
                text!("A run's name selects that run. Put spaces around operators."),
            ),
        ],
    ),
];

pub(super) fn panel() -> Html {
    let entry = |(example, meaning): &(&'static str, &'static str)| {
        html! { <><dt><code>{ *example }</code></dt><dd>{ t(meaning) }</dd></> }
    };
    let group = |(title, entries): Group| {
        html! { <><h3>{ t(title) }</h3><dl>{ for entries.iter().map(entry) }</dl></> }
    };
    html! { <div class="draft-reference">{ for GROUPS.map(group) }</div> }
}
