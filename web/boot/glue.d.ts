// The globals that wasm-bindgen's scripts define in the single file.

export {};

declare global {
  function page_module(options: { module_or_path: ArrayBuffer }): Promise<unknown>;
  function worker_module(options: { module_or_path: ArrayBuffer }): Promise<unknown>;
}
