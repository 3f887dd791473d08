//! Starts and talks to one Web Worker of the pool.
//!
//! Each worker runs the worker module, a second wasm module that has every system. The module is
//! compiled once and sent to each worker together with the task. The worker then receives job
//! numbers, and returns one JSON result for each, in order. It answers `true` when it is ready or
//! still busy, and `false` when it has failed. The other side of this exchange is `worker.js`.

use crate::browser::js::method;
use crate::browser::window::{self, Deadline};
use crate::browser::{language, loader};
use gloo_events::EventListener;
use js_sys::{Array, Function, JSON, Promise, Reflect, Uint8Array, WebAssembly};
use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, EventTarget, MessageEvent, Response, Url};

const MAX_WORKERS: f64 = 8.0;
/// The most instances of the JavaScript engine that may exist at once. Chromium allows a page and
/// its workers about 120 wasm memories, including those of our own modules.
const MAX_INSTANCES: usize = 100;
/// A worker with jobs that is silent for this many milliseconds counts as crashed.
const TIMEOUT_MS: f64 = 15_000.0;

thread_local! {
    /// The program, once it has loaded.
    static PROGRAM: RefCell<Option<Program>> = const { RefCell::new(None) };
    /// How many compilations of the program are in progress.
    static COMPILING: Cell<u32> = const { Cell::new(0) };
}

/// The scripts and wasm module of the workers, downloaded and compiled once for all of them.
#[derive(Clone)]
pub(super) struct Program {
    /// The URLs of the worker script and of the module's JavaScript bindings.
    scripts: (String, String),
    module: JsValue,
}

impl Program {
    /// Downloads and compiles the program, unless that is already done. Fails if the wasm file is
    /// unreachable, or absent as in the single-file build.
    pub(super) async fn load() -> Result<Self, JsValue> {
        if let Some(program) = PROGRAM.with_borrow(Clone::clone) {
            return Ok(program);
        }
        // Download and compile the wasm module.
        let global = js_sys::global();
        let folder = loader::parts_folder();
        let folder = Url::new_with_base(&folder.ok_or(JsValue::NULL)?, &window::base_url())?.href();
        let request = method(
            &global,
            "fetch",
            &[format!("{folder}worker_bg.wasm").into()],
        )?;
        let response: Response = await_promise(&request).await?.dyn_into()?;
        let bytes = await_promise(&method(&response, "arrayBuffer", &[])?).await?;
        COMPILING.set(COMPILING.get() + 1);
        let compiled = await_promise(&WebAssembly::compile(&bytes)).await;
        COMPILING.set(COMPILING.get() - 1);
        let module = compiled?;
        // The worker's script is part of this binary, and is served from a blob URL.
        let source = Array::of1(&include_str!("worker.js").into());
        let options = JSON::parse(r#"{"type":"text/javascript"}"#)?;
        let source = Blob::new_with_str_sequence_and_options(&source, options.unchecked_ref())?;
        let script = Url::create_object_url_with_blob(&source)?;
        let scripts = (script, format!("{folder}worker.js"));
        let program = Self { scripts, module };
        PROGRAM.set(Some(program.clone()));
        Ok(program)
    }

    pub(super) fn is_compiling() -> bool {
        COMPILING.get() > 0
    }
}

async fn await_promise(promise: &JsValue) -> Result<JsValue, JsValue> {
    JsFuture::from(Promise::resolve(promise)).await
}

/// Returns how many workers to start. That is one for each core, as far as the browser allows each
/// worker this many `instances` of the JavaScript engine.
pub(super) fn count(instances: usize) -> usize {
    let cores = web_sys::window().map_or(1.0, |window| window.navigator().hardware_concurrency());
    // The main thread holds two runs, which need their instances too.
    let allowed = (MAX_INSTANCES / instances.max(1)).saturating_sub(2);
    (cores.min(MAX_WORKERS) as usize).min(allowed).max(1)
}

/// A Web Worker, which is terminated when this value is dropped.
pub(super) struct Worker {
    target: EventTarget,
    inbox: Array,
    /// The deadline for the worker's next message. `None` until the worker is ready.
    deadline: Option<Deadline>,
    /// The jobs that the worker has been given and has not finished, in order.
    pub(super) jobs: VecDeque<u64>,
    _listeners: [EventListener; 2],
}

impl Worker {
    /// Starts a worker on a task. `wake` is called on each message or error from the worker.
    pub(super) fn start(
        program: &Program,
        kind: &str,
        task: &str,
        catalogues: &[Uint8Array],
        wake: &Rc<dyn Fn()>,
    ) -> Result<Self, JsValue> {
        let class: Function = Reflect::get(&js_sys::global(), &"Worker".into())?.dyn_into()?;
        let (script_url, bindings_url) = &program.scripts;
        let target = Reflect::construct(&class, &Array::of1(&script_url.into()))?;
        let target: EventTarget = target.unchecked_into();
        let inbox = Array::new();
        // Messages queue up in the inbox. An error is queued as `false`, which reports a failure.
        let listeners = ["message", "error"].map(|name| {
            let inbox = inbox.clone();
            let wake = wake.clone();
            EventListener::new(&target, name, move |event| {
                let message = event.dyn_ref().map_or(JsValue::FALSE, MessageEvent::data);
                inbox.push(&message);
                wake();
            })
        });
        let worker = Self {
            target,
            inbox,
            deadline: None,
            jobs: VecDeque::new(),
            _listeners: listeners,
        };
        // The first message holds everything that the worker needs, in the order that `worker.js`
        // expects.
        let init = Array::of4(
            &bindings_url.into(),
            &program.module,
            &kind.into(),
            &task.into(),
        );
        init.push(&quorumscope_browser_sandbox::engine());
        init.push(&quorumscope_browser_sandbox::polyfills());
        init.push(&language::current().into());
        for catalogue in catalogues {
            init.push(catalogue);
        }
        method(&worker.target, "postMessage", &[init.into()])?;
        Ok(worker)
    }

    pub(super) const fn is_ready(&self) -> bool {
        self.deadline.is_some()
    }

    /// Sends a job to the worker.
    pub(super) fn submit(&mut self, job: u64) {
        if self.jobs.is_empty() {
            self.deadline = Some(window::deadline(TIMEOUT_MS));
        }
        self.jobs.push_back(job);
        // If posting fails, the job times out like any other.
        drop(method(&self.target, "postMessage", &[(job as f64).into()]));
    }

    /// Delivers the results received so far. Returns false if the worker has failed; [`Self::jobs`]
    /// then holds its unfinished jobs.
    pub(super) fn collect(&mut self, mut result: impl FnMut(u64, serde_json::Value)) -> bool {
        while self.inbox.length() > 0 {
            let message = self.inbox.shift();
            self.deadline = Some(window::deadline(TIMEOUT_MS));
            // The message `true` only shows that the worker is alive.
            if message.as_bool() == Some(true) {
                continue;
            }
            // Any other message must be the JSON result of the oldest job, or else the worker has
            // failed.
            let value = message.as_string().and_then(|text| text.parse().ok());
            let Some((value, job)) = value.and_then(|value| Some((value, self.jobs.pop_front()?)))
            else {
                return false;
            };
            result(job, value);
        }
        true
    }

    /// Returns whether the worker has jobs, and has been silent for too long.
    pub(super) fn is_overdue(&self) -> bool {
        !self.jobs.is_empty() && self.deadline.is_some_and(|deadline| deadline.passed())
    }
}

impl Drop for Worker {
    fn drop(&mut self) {
        drop(method(&self.target, "terminate", &[]));
    }
}
