//! A class poll: votes are counted before and after a discussion, then the run gives the answer.

use quorumscope_engine::t;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// The votes for each answer, before and after the discussion.
pub(super) type VoteCounts = Vec<[u32; 2]>;

/// The maximum vote count of one answer.
const MAX_VOTES: u32 = 999;

/// Returns the answer with the most votes in the latest round, or the first of them on a tie.
/// Returns `None` if there are no votes.
pub(super) fn winner(votes: &[[u32; 2]]) -> Option<usize> {
    // The second round counts as soon as it has any vote.
    let round = usize::from(votes.iter().any(|[_, second_round]| *second_round > 0));
    let max = votes.iter().map(|counts| counts[round]).max()?;
    let leader = votes.iter().position(|counts| counts[round] == max);
    leader.filter(|_| max > 0)
}

/// Renders the two vote counts of an answer, with a bar for each.
pub(super) fn counts(votes: &UseStateHandle<VoteCounts>, answer: usize) -> Html {
    let all = |round: usize| votes.iter().map(|counts| counts[round]).sum::<u32>().max(1);
    let count = |round: usize| {
        let value = votes[answer][round];
        let state = votes.clone();
        let oninput = Callback::from(move |event: InputEvent| {
            let field = event.target_unchecked_into::<HtmlInputElement>();
            let mut votes = (*state).clone();
            votes[answer][round] = field.value().parse().unwrap_or(0).min(MAX_VOTES);
            state.set(votes);
        });
        let label = [t!("Show of hands"), t!("Hands after discussion")][round];
        let percent = 100 * value / all(round);
        html! {
            <span key={round.to_string()} class="count">
                <input type="number" min="0" max={MAX_VOTES.to_string()} aria-label={label} value={if value > 0 { value.to_string() } else { String::new() }} {oninput} />
                <span class="bar" style={format!("width: {percent}%")}></span>
            </span>
        }
    };
    html! { <span class="hands">{ for (0..2).map(count) }</span> }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn last_round_decides() {
        assert_eq!(winner(&[[0; 2]; 3]), None);
        assert_eq!(winner(&[[4, 0], [9, 0], [2, 0]]), Some(1));
        assert_eq!(winner(&[[4, 8], [9, 3], [2, 4]]), Some(0));
    }
}
