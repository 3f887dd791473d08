//! Renders votes as a row of marks. A mark's number identifies the voter, and its shape and colour
//! identify the digest that was voted for.

use super::page::{SlotColumn, Votes};
use quorumscope_engine::t;
use quorumscope_explain::narrator::digest as name;
use quorumscope_model::narration::narrator::cells::CellTerms;
use yew::prelude::*;

/// With more votes than this, node ranges replace individual marks.
const MAX_MARKS: usize = 10;

/// Returns the CSS class of a digest, according to its position among the slot's digests.
fn class(column: &SlotColumn, digest: u64) -> &'static str {
    match column.digests.iter().position(|other| *other == digest) {
        Some(0) => "first",
        Some(1) => "second",
        _ => "other",
    }
}

/// Renders the mark of a cell's accepted digest, if the slot has several digests.
pub(super) fn digest_mark(column: &SlotColumn, digest: Option<u64>) -> Html {
    let shown = digest.filter(|_| column.digests.len() > 1);
    let class = shown.map_or("", |digest| class(column, digest));
    html! { <i class={classes!("mark", class)} hidden={shown.is_none()}></i> }
}

/// Renders a row with all votes of one kind.
pub(super) fn row(
    terms: CellTerms,
    kind: &'static str,
    votes: &Votes,
    column: &SlotColumn,
) -> Html {
    let marks: Html = if votes.len() <= MAX_MARKS {
        let mark = |(voter, digest): &(quorumscope_engine::model::protocol::NodeId, u64)| {
            html! { <i class={classes!("mark", class(column, *digest))}>{ voter.to_string() }</i> }
        };
        html! { <>{ for votes.iter().map(mark) }</> }
    } else {
        let of = |wanted: u64| {
            let voters: Vec<u16> = votes
                .iter()
                .filter(|(_, digest)| *digest == wanted)
                .map(|(voter, _)| voter.0)
                .collect();
            html! { <i class={classes!("mark", "many", class(column, wanted))} hidden={voters.is_empty()}>{ format!("{}: {}", voters.len(), ranges(&voters)) }</i> }
        };
        html! { <>{ for column.digests.iter().map(|digest| of(*digest)) }</> }
    };
    let parts = column.digests.iter().map(|digest| name(*digest));
    let parts = parts.reduce(|earlier, last| t!("{some} or {last}", some = earlier, last));
    let kind = terms.kind(kind);
    let title = t!(
        "{kind} votes, for {values}",
        kind,
        values = parts.unwrap_or_default()
    );
    let title = if terms.has_votes() {
        title
    } else {
        t(kind).into()
    };
    html! { <span class="votes" {title} aria-hidden="true"><b>{ kind.get(..1).unwrap_or_default().to_ascii_uppercase() }</b>{ marks }</span> }
}

/// Formats sorted numbers as ranges, such as `0-4 7`.
fn ranges(numbers: &[u16]) -> String {
    let mut parts: Vec<String> = Vec::new();
    let mut rest = numbers;
    while let Some(first) = rest.first() {
        // Count how many numbers follow each other without a gap.
        let length = rest
            .iter()
            .zip(*first..)
            .take_while(|(number, next)| *number == next)
            .count();
        parts.push(match length {
            1 => first.to_string(),
            _ => format!("{first}-{}", rest[length - 1]),
        });
        rest = &rest[length..];
    }
    parts.join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn consecutive_numbers_form_ranges() {
        assert_eq!(ranges(&[0, 1, 2, 4, 6, 7]), "0-2 4 6-7");
        assert_eq!(ranges(&[]), "");
    }
}
