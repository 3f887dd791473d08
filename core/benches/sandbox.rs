//! The speed of a user's JavaScript under wasmi, and with the feature `jit` also under wasmtime.

mod setup;

use criterion::{Criterion, Throughput};
use quorumscope_sandbox::{Address, Host, Input, Limits, Now, Process, Program, Start};
use std::rc::Rc;

const STEPS: u64 = 1000;
const HANDLERS: [(&str, &str); 2] = [
    ("reply", "node.reply(msg, { echo: msg.body.echo });"),
    ("rpc", "node.rpc('n1', msg.body);"),
];

const POLYFILLS: &str = "['assert', 'events', 'fs', 'util'].map(require);
    [AbortSignal, TextEncoder, structuredClone, crypto.subtle, setTimeout.unref];";

fn start(handler: &str) -> Process {
    let code =
        format!("const node = require('quorumscope'); node.on('echo', (msg) => {{ {handler} }});");
    let mut process = Process::new(&Program::new(
        "main.js",
        &[("main.js".into(), code)],
        Limits::default(),
    ));
    let start = Start {
        servers: 3,
        clients: 1,
        ..Start::default()
    };
    assert_eq!(
        process.step(Input::Start(start), Now::default()).failure,
        None
    );
    process
}

/// Sends the program one request, and returns whether it survives.
fn request(process: &mut Process) -> bool {
    let input = Input::Message {
        src: Address::Client(0),
        body: r#"{"type":"echo","echo":"hello","msg_id":1}"#.into(),
    };
    process.step(input, Now::default()).failure.is_none()
}

/// Starts a new server, and sends it [`STEPS`] requests.
fn serve(handler: &str) {
    let mut process = start(handler);
    assert!((0..STEPS).all(|_| request(&mut process)));
}

/// Runs `work` with the given JavaScript host. Uses a new thread, since each thread keeps the
/// instances that it has made.
fn on_host<T: Send>(host: fn() -> Rc<dyn Host>, work: impl FnOnce() -> T + Send) -> T {
    let hosted = || {
        quorumscope_sandbox::install(host());
        work()
    };
    std::thread::scope(|scope| scope.spawn(hosted).join()).expect("the work ends")
}

/// Prints how long wasmtime takes to compile, and how many times as fast it then runs.
#[cfg(feature = "jit")]
#[expect(clippy::disallowed_types, reason = "a benchmark reads the clock")]
fn compare_hosts() {
    use quorumscope_sandbox::{compiler, interpreter};
    let seconds = |work: &dyn Fn()| {
        let began = std::time::Instant::now();
        work();
        began.elapsed().as_secs_f64()
    };
    let compiling = seconds(&|| drop(compiler().instantiate()));
    println!("wasmtime compiles the engine in {compiling:.1} s");
    for (name, handler) in HANDLERS {
        let best = || {
            (0..5)
                .map(|_| seconds(&|| serve(handler)))
                .fold(f64::MAX, f64::min)
        };
        let ratio = on_host(interpreter, best) / on_host(compiler, best);
        println!("{name}: wasmtime is {ratio:.1} times as fast as wasmi");
    }
}

fn main() {
    // A `Criterion` cannot move to another thread.
    let run = |name, host: fn() -> _| {
        on_host(host, || {
            measure(&mut Criterion::default().configure_from_args(), name);
        });
    };
    #[cfg(feature = "jit")]
    {
        compare_hosts();
        run("wasmtime", quorumscope_sandbox::compiler);
    }
    run("wasmi", quorumscope_sandbox::interpreter);
}

fn measure(c: &mut Criterion, host: &str) {
    let mut group = c.benchmark_group(format!("sandbox/{host}"));
    group.sample_size(10);
    group.bench_function("start", |b| b.iter(|| start("")));
    group.bench_function("start with all polyfills", |b| b.iter(|| start(POLYFILLS)));
    group.bench_function("endless loop", |b| {
        b.iter(|| assert!(!request(&mut start("for (;;);"))));
    });
    group.throughput(Throughput::Elements(STEPS));
    for (name, handler) in HANDLERS {
        group.bench_function(name, |b| b.iter(|| serve(handler)));
    }
    group.finish();
}
