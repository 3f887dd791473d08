//! Links and values as people paste and type them.

use super::{assert_rejected, read};
use quorumscope_engine::base::time::Span;
use quorumscope_engine::scenario::Scenario;
use quorumscope_export::{link, source};

#[test]
fn a_readable_link_is_found_inside_a_redirect() {
    let outlook = |target: &str| {
        let escape = |text: String, sign: char| text.replace(sign, &format!("%{:02X}", sign as u8));
        let target = "%:/?=&".chars().fold(target.into(), escape);
        format!(
            "https://eur01.safelinks.protection.outlook.com/?url={target}&data=05%7C02&reserved=0"
        )
    };
    let google =
        "https://www.google.com/url?q=https://example.org/?n%3D7%26f%3D2&source=gmail&ust=17";
    for address in [
        &outlook("https://example.org/?n=7&f=2"),
        google,
        &outlook(google),
    ] {
        assert_eq!(link::open(address), link::open("?n=7&f=2"), "{address}");
        let found = source::link_in(&format!("Dear all,\n\nsee <{address}>.\n\nAda"));
        assert_eq!(found, Ok(Some("?n=7&f=2".into())), "{address}");
    }
    assert_eq!(
        link::open("?n=7&url=https://example.org/?n%3D5"),
        link::open("?n=7")
    );
}

#[test]
fn a_query_needs_no_question_mark_but_a_file_name_is_none() {
    for query in ["n=7&f=2", "latency=20..60", "loss=2.5"] {
        assert_eq!(source::link_in(query), Ok(Some(format!("?{query}"))));
    }
    for name in ["seed=3.yaml", "n=7/run", "colour=red"] {
        assert_eq!(source::link_in(name), Ok(None), "{name}");
    }
}

#[test]
fn a_loss_is_never_rounded() {
    for per_mille in 0..=1000 {
        let query = format!("?loss={}.{}", per_mille / 10, per_mille % 10);
        assert_eq!(
            link::open(&query).unwrap().0.script[0]
                .args
                .number("per_mille"),
            Some(per_mille)
        );
    }
    for loss in ["0.05", "0.01", "2.55", "100.04"] {
        assert!(link::open(&format!("?loss={loss}")).is_err(), "{loss}");
        assert_rejected(&[(&format!("n: 4\nloss: {loss}"), 2, "one decimal")]);
    }
}

#[test]
fn a_mean_time_to_failure_may_outlast_any_run() {
    for (time, days) in [
        ("30 d", 30),
        ("720 h", 30),
        ("1 day", 1),
        ("2 weeks", 14),
        ("10 years", 3650),
    ] {
        let scenario = read(&format!("script: [{{do: wear, mttf: {time}, mttr: 4 h}}]"));
        assert_eq!(
            scenario.script[0].args.span("mttf_ms"),
            Some(Span::from_ms(days * 86_400_000))
        );
        assert_eq!(
            Scenario::from_value(&scenario.canonical()).unwrap(),
            scenario
        );
    }
    assert_eq!(link::open("?until=2d").unwrap().0, read("until: 48 h"));
    assert_rejected(&[("n: 4\nuntil: 30 d", 2, "11 days")]);
}
