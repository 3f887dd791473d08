//! The plural rules of each language match Unicode's CLDR.

use icu_plurals::{PluralCategory, PluralRules, PluralRulesOptions};
use quorumscope_engine::text::language::Plurals;
use quorumscope_tests::files::files;

#[test]
fn plural_forms_are_those_of_unicode() {
    let files = files(&["languages"]);
    let codes = files
        .iter()
        .filter_map(|file| file.strip_prefix("languages/")?.strip_suffix(".po"));
    let codes: Vec<&str> = codes.chain(["en"]).collect();
    assert!(codes.len() >= 3, "{codes:?}");
    for code in codes {
        let locale: icu_locale_core::Locale = code.parse().unwrap();
        let rules = PluralRules::try_new(locale.into(), PluralRulesOptions::default()).unwrap();
        let large = [999_999, 1_000_000, 1_000_001, 2_000_000, 30_000_000];
        for number in (0..2000u64).chain(large) {
            let form = match rules.category_for(number) {
                PluralCategory::One => 0,
                PluralCategory::Many => 2,
                _ => 1,
            };
            assert_eq!(Plurals::of(code).form(number), form, "{code} {number}");
        }
    }
}
