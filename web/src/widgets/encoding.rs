//! Lets the user choose the encoding of a file that is not Unicode.
//!
//! The first attempt to read such a file fails, and the [`Decoder`] remembers the line that it
//! could not read. The page then shows that line in each common encoding, and reads the file again
//! with the encoding that the user picks.

use crate::browser::js::method;
use js_sys::{Array, Function, JSON, Reflect, Uint8Array};
use quorumscope_engine::t;
use quorumscope_export::source::{NamedEncoding, with_encoding};
use std::cell::{OnceCell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

/// The encodings that editors and spreadsheets write in each region, separated by spaces.
const ENCODINGS: &str = "windows-1252 windows-1250 windows-1251 windows-1253 windows-1254 windows-1255 \
    windows-1256 windows-1257 windows-1258 windows-874 iso-8859-2 koi8-r macintosh shift_jis gb18030 big5 \
    euc-kr utf-16le utf-16be";
/// How many characters of a line are shown in each encoding.
const SAMPLE: usize = 32;

thread_local! {
    /// The choice of encodings that the page's notice shows while the notice has
    /// `offers_encodings`.
    pub(crate) static OF_NOTICE: RefCell<Option<Html>> = const { RefCell::new(None) };
}

/// Reads files in the encoding that the user has chosen, if any.
pub(crate) struct Decoder(Rc<ChosenEncoding>);

struct ChosenEncoding {
    encoding: Option<&'static str>,
    /// The first line that could not be read.
    refused: OnceCell<Vec<u8>>,
}

/// Decodes bytes with the browser's `TextDecoder`. If `is_strict` is true, invalid bytes yield
/// `None` instead of replacement characters.
fn decode(encoding: &str, bytes: &[u8], is_strict: bool) -> Option<String> {
    let class: Function = Reflect::get(&js_sys::global(), &"TextDecoder".into())
        .ok()?
        .unchecked_into();
    let options = JSON::parse(&format!("{{\"fatal\":{is_strict}}}")).ok()?;
    let decoder = Reflect::construct(&class, &Array::of2(&encoding.into(), &options)).ok()?;
    method(&decoder, "decode", &[Uint8Array::from(bytes).into()])
        .ok()?
        .as_string()
}

impl NamedEncoding for ChosenEncoding {
    fn decode(&self, bytes: &[u8]) -> Option<String> {
        decode(self.encoding?, bytes, true)
    }

    fn ask(&self, message: String, line: &[u8]) -> String {
        self.refused.get_or_init(|| line.into());
        t!(
            "{why}, or choose the encoding that reads right",
            why = message
        )
    }
}

impl Decoder {
    pub(crate) fn new(encoding: Option<&'static str>) -> Self {
        Self(Rc::new(ChosenEncoding {
            encoding,
            refused: OnceCell::new(),
        }))
    }

    /// Calls `read`, a function that reads files, with this encoding in effect.
    pub(crate) fn apply<T>(&self, read: impl FnOnce() -> T) -> T {
        with_encoding(self.0.clone(), read)
    }

    /// Returns whether a file was refused because it is a text in another encoding.
    pub(crate) fn has_refused(&self) -> bool {
        self.0.refused.get().is_some()
    }

    /// Renders the choice among encodings, if a file needs one.
    pub(crate) fn choice(&self, on_choose: Callback<&'static str>) -> Option<Html> {
        let line = self.0.refused.get()?.clone();
        Some(html! { <Choice {line} {on_choose} /> })
    }
}

#[derive(PartialEq, Properties)]
struct Props {
    line: Vec<u8>,
    on_choose: Callback<&'static str>,
}

/// Renders a list that shows the unreadable line in each encoding, since few people know the name
/// of their file's encoding.
#[component]
fn Choice(props: &Props) -> Html {
    let select = use_node_ref();
    let option = |encoding: &'static str| {
        let line = decode(encoding, &props.line, false).unwrap_or_default();
        // The sample begins shortly before the first character that is not ASCII, where the
        // encodings differ.
        let first_non_ascii = line
            .chars()
            .position(|letter| !letter.is_ascii())
            .unwrap_or(0);
        let sample: String = line
            .chars()
            .skip(first_non_ascii.saturating_sub(SAMPLE / 4))
            .take(SAMPLE)
            .collect();
        let selected = ENCODINGS.starts_with(encoding);
        html! { <option value={encoding} {selected}>{ format!("{sample} ({encoding})") }</option> }
    };
    let field = select.clone();
    let onclick = props.on_choose.filter_reform(move |_: MouseEvent| {
        let chosen = field.cast::<HtmlSelectElement>()?.value();
        ENCODINGS.split(' ').find(|encoding| *encoding == chosen)
    });
    html! {
        <span class="encodings">
            <select ref={select} aria-label={t!("Encoding")}>{ for ENCODINGS.split(' ').map(option) }</select>
            <button type="button" class="button" onclick={Callback::from(move |click| _ = onclick.emit(click))}>{ t!("Open") }</button>
        </span>
    }
}
