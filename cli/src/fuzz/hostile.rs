//! Generates malformed input: truncated links, bit flips, decompression bombs, extreme numbers and
//! noise.

use super::{file, json};
use crate::soak::{Plan, scenario};
use crate::{SeededRng, pick};
use base64::Engine as _;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use miniz_oxide::deflate::compress_to_vec;
use quorumscope_engine::declarations::preset::Preset;
use quorumscope_export::link::{LinkExtras, MAX_CODE, decode, encode, find_in};
use quorumscope_systems::{self as systems, presets};
use rand::RngExt;

/// Decompressed sizes of the bombs: just above the limit, and far above it.
const BOMBS: [usize; 3] = [1_000_001, 4_000_000, 40_000_000];
/// The maximum nesting depth generated; a recursive parser must stop long before it.
const MAX_DEPTH: usize = 100_000;
/// Query parameter names, valid and invalid.
const NAMES: [&str; 20] = [
    "preset",
    "protocol",
    "n",
    "nodes",
    "clients",
    "seed",
    "quorum",
    "latency",
    "requests",
    "gap",
    "until",
    "timeout",
    "batch",
    "loss",
    "f",
    "behaviour",
    "s",
    "embed",
    "t",
    "",
];
const BASE64_ALPHABET: &[u8] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/// The seed corpus that inputs are mutated from.
pub struct Seeds {
    codes: Vec<String>,
    documents: Vec<String>,
    bombs: Vec<String>,
}

impl Seeds {
    /// Builds the corpus from the presets, some random scenarios, and the links in `corpus`, one
    /// per line.
    #[must_use]
    pub fn new(corpus: &str) -> Self {
        let corpus_codes = corpus.split_whitespace().filter_map(find_in);
        let mut codes: Vec<String> = corpus_codes.map(String::from).collect();
        let random_scenarios = (0..32).map(|seed| scenario(Plan::Safety, &[], seed));
        let preset_scenarios = presets::known().into_iter().map(Preset::scenario);
        codes.extend(
            preset_scenarios
                .chain(random_scenarios)
                .map(|s| encode(&s, &LinkExtras::default())),
        );
        let decoded = codes.iter().filter_map(|code| decode(code).ok());
        let documents = decoded.map(|(scenario, _)| scenario.to_value().to_string());
        Self {
            documents: documents.collect(),
            codes,
            bombs: BOMBS.map(bomb).to_vec(),
        }
    }
}

/// Returns a link code that decompresses to about `length` bytes.
fn bomb(length: usize) -> String {
    encode_text(&format!("{{\"view\":\"{}\"}}", " ".repeat(length)))
}

/// Compresses and encodes arbitrary text as a link code.
fn encode_text(text: &str) -> String {
    let bytes = compress_to_vec(text.as_bytes(), 1);
    format!("1.{}", BASE64_URL_SAFE_NO_PAD.encode(bytes))
}

/// Generates one input, in a form that a user could paste.
pub(super) fn text(seeds: &Seeds, rng: &mut SeededRng) -> String {
    // A fifth of the inputs are scenario files, and the rest are mostly damaged links.
    if rng.random_ratio(1, 5) {
        let index = rng.random_range(0..seeds.documents.len());
        return file::text(&seeds.documents[index], rng);
    }
    let code = || seeds.codes.iter();
    let one = |rng: &mut SeededRng| code().nth(rng.random_range(0..seeds.codes.len()));
    let base = one(rng).cloned().unwrap_or_default();
    // The width of each range is the weight of that kind of damage, in thousandths.
    let code = match rng.random_range(0..1_000) {
        0 => seeds.bombs[rng.random_range(0..seeds.bombs.len())].clone(),
        1..=2 => deeply_nested(rng),
        3..=5 => oversized(&base, rng),
        6..=250 => truncate(&base, rng),
        251..=500 => replace_characters(base, rng),
        501..=800 => {
            let index = rng.random_range(0..seeds.documents.len());
            encode_text(&json::mutate(&seeds.documents[index], rng))
        }
        801..=960 => return query(rng),
        961..=980 => flip_bits(&base, rng),
        _ => return noise(rng, 200),
    };
    // Present the code bare, or in one of the forms of a link.
    match rng.random_range(0..4) {
        0 => code,
        1 => format!("https://quorumscope.example/?embed=1#s={code}"),
        2 => format!("?s={code}&t=1"),
        _ => format!("#s={code}"),
    }
}

fn truncate(code: &str, rng: &mut SeededRng) -> String {
    let mut damaged = code.to_owned();
    damaged.truncate(rng.random_range(0..=code.len()));
    // Sometimes append a tail of the code, which removes or repeats a part in the middle.
    if rng.random_ratio(1, 3) {
        damaged.push_str(&code[code.len() - rng.random_range(0..=code.len())..]);
    }
    damaged
}

fn replace_characters(code: String, rng: &mut SeededRng) -> String {
    let mut bytes = code.into_bytes();
    for _ in 0..rng.random_range(1..=8) {
        let at = rng.random_range(0..bytes.len());
        bytes[at] = if rng.random_ratio(1, 20) {
            rng.random_range(0..128)
        } else {
            pick(rng, BASE64_ALPHABET)
        };
    }
    String::from_utf8_lossy(&bytes).into_owned()
}

/// Flips a few bits of the compressed payload.
fn flip_bits(code: &str, rng: &mut SeededRng) -> String {
    let packed = code.strip_prefix("1.").unwrap_or(code);
    let mut bytes = BASE64_URL_SAFE_NO_PAD.decode(packed).unwrap_or_default();
    for _ in 0..rng.random_range(1..=4) {
        if bytes.is_empty() {
            break;
        }
        let at = rng.random_range(0..bytes.len());
        bytes[at] ^= 1 << rng.random_range(0..8);
    }
    format!("1.{}", BASE64_URL_SAFE_NO_PAD.encode(bytes))
}

/// Repeats a code until it has about the maximum accepted length, or more.
fn oversized(code: &str, rng: &mut SeededRng) -> String {
    let times = (MAX_CODE + rng.random_range(0..MAX_CODE)) / code.len().max(1);
    code.repeat(times)
}

fn deeply_nested(rng: &mut SeededRng) -> String {
    let depth = rng.random_range(100..=MAX_DEPTH);
    let (open, close) = pick(
        rng,
        &[("[", "]"), ("{\"a\":", "}"), ("{\"script\":[", "]}")],
    );
    let mut text = format!("{{\"script\":{}", open.repeat(depth));
    if rng.random_ratio(1, 2) {
        text.push('1');
        text.push_str(&close.repeat(depth));
        text.push('}');
    }
    encode_text(&text)
}

/// Returns a link whose query parameters have arbitrary values.
fn query(rng: &mut SeededRng) -> String {
    let mut text = String::from("https://quorumscope.example/?");
    let known = presets::known();
    for _ in 0..rng.random_range(0..8) {
        let value = match rng.random_range(0..6) {
            0 => known[rng.random_range(0..known.len())].name.into(),
            1 => json::number(rng),
            2 => format!("{}..{}", json::number(rng), json::number(rng)),
            3 => rng.random_range(0..20).to_string(),
            4 => pick(
                rng,
                &[
                    "two-faced",
                    "silent",
                    "puppet",
                    systems::first().name,
                    "2.5%",
                    "%zz%4",
                ],
            )
            .into(),
            _ => noise(rng, 20),
        };
        text.push_str(&format!("{}={value}&", pick(rng, &NAMES)));
    }
    text
}

/// Returns random Unicode text.
fn noise(rng: &mut SeededRng, max_length: u64) -> String {
    let length = rng.random_range(0..max_length);
    let character = |rng: &mut SeededRng| match rng.random_range(0..4) {
        0 => char::from(rng.random_range(0..128)),
        1 => pick(rng, &['#', '?', '=', '&', '%', '.', '1', 's', '{', '"']),
        _ => char::from_u32(rng.random_range(0..0x11_0000)).unwrap_or('\u{fffd}'),
    };
    (0..length).map(|_| character(rng)).collect()
}
