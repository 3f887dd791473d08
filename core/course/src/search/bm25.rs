//! An inverted index that scores words by BM25F (Robertson and Zaragoza, *The Probabilistic
//! Relevance Framework: BM25 and Beyond*, 2009).
//!
//! Each document has four fields: a title, a description, keywords and prose. A stem's occurrences
//! are weighted by their field and discounted by the field's length. [`Index::word`] then tells how
//! rare a word of the query is, and how well it fits each document. The caller combines those
//! numbers into a ranking.

use super::is_typo;
use std::collections::BTreeMap;

/// The saturation parameter, which sets how soon further occurrences of a word stop counting.
const K1: f32 = 1.2;
/// The weight and the length discount of a title, a description, keywords and prose. The discount
/// applies to a field that is long for its kind. Keywords have none, because a keyword is no worse
/// for having others beside it.
const FIELDS: [(f32, f32); 4] = [(3.0, 0.6), (1.0, 0.6), (1.2, 0.0), (0.5, 0.6)];
/// The weight of an inexact match: a stem that only begins with the stem in the query, differs from
/// it by a typo, or is the technical term for it.
const INEXACT: f32 = 0.8;

/// An inverted index.
pub(super) struct Index {
    /// For each stem, its documents and its weighted frequency in each.
    postings: BTreeMap<String, Vec<(usize, f32)>>,
    count: usize,
}

/// The statistics of one word of a query.
pub(super) struct Word {
    /// The word's inverse document frequency.
    pub(super) rarity: f32,
    /// The word's saturated frequency in each document, between 0 and 1.
    pub(super) fits: Vec<f32>,
}

impl Index {
    /// Indexes documents, each of which is given as the stems of its four fields.
    pub(super) fn new(documents: &[[&[String]; FIELDS.len()]]) -> Self {
        let count = documents.len();
        // The mean length of a field is taken over the documents that have that field.
        let mean_lengths: [f32; FIELDS.len()] = std::array::from_fn(|field| {
            let lengths = documents.iter().map(|fields| fields[field].len());
            let filled = lengths.clone().filter(|length| *length > 0).count();
            lengths.sum::<usize>() as f32 / filled as f32
        });
        let mut postings = BTreeMap::<String, Vec<(usize, f32)>>::new();
        for (document, fields) in documents.iter().enumerate() {
            for (field, stems) in fields.iter().enumerate() {
                let (weight, discount) = FIELDS[field];
                // BM25F normalises by length: an occurrence counts for less in a
                // field that is longer than the mean.
                let weight_per_occurrence =
                    weight / (1.0 - discount + discount * stems.len() as f32 / mean_lengths[field]);
                for stem in *stems {
                    let list = postings.entry(stem.clone()).or_default();
                    match list
                        .last_mut()
                        .filter(|(last_document, _)| *last_document == document)
                    {
                        Some((_, frequency)) => *frequency += weight_per_occurrence,
                        None => list.push((document, weight_per_occurrence)),
                    }
                }
            }
        }
        Self { postings, count }
    }

    pub(super) fn has(&self, stem: &str) -> bool {
        self.postings.contains_key(stem)
    }

    /// Looks up a word by its stems in several languages, and by the stems of the `terms` that it
    /// stands for. Only an unknown word is treated as a possible typo. Returns `None` if no
    /// document matches.
    pub(super) fn word(&self, stems: &[String], terms: &[&String]) -> Option<Word> {
        let is_known = !terms.is_empty() || stems.iter().any(|stem| self.has(stem));
        // Accept a slightly longer stem even for a known word, since the stemmer leaves "fails" and
        // "failure" two letters apart.
        let is_similar = |indexed_stem: &str, stem: &str| {
            if is_known {
                stem.len() > 3
                    && indexed_stem.len() <= stem.len() + 2
                    && indexed_stem.starts_with(stem)
            } else {
                indexed_stem.starts_with(stem) || is_typo(indexed_stem, stem)
            }
        };
        let mut fits = vec![0.0; self.count];
        for (indexed_stem, postings) in &self.postings {
            let weight = if stems.contains(indexed_stem) {
                1.0
            } else if terms.contains(&indexed_stem)
                || stems.iter().any(|stem| is_similar(indexed_stem, stem))
            {
                INEXACT
            } else {
                continue;
            };
            postings
                .iter()
                .for_each(|(document, frequency)| fits[*document] += weight * frequency);
        }
        // Saturate the frequencies, and compute the inverse document frequency with BM25's
        // smoothing by 0.5.
        let matching_count = fits.iter().filter(|fit| **fit > 0.0).count() as f32;
        fits.iter_mut().for_each(|fit| *fit /= K1 + *fit);
        (matching_count > 0.0).then(|| Word {
            rarity: libm::logf(
                1.0 + (self.count as f32 - matching_count + 0.5) / (matching_count + 0.5),
            ),
            fits,
        })
    }
}
