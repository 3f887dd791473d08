// What `runtime/builtins.js` gives to the polyfills, and the packages that have no types.

declare module 'sandbox:runtime' {
  type Timer = { callback: (...args: any[]) => any; args: unknown[]; ms: number; repeats: boolean };
  type Stream = { write(text: unknown): boolean };

  export const stdout: Stream;
  export const stderr: Stream;
  export const timers: Map<number, Timer>;
  export function emit(line: string): void;
  export function format(value: unknown): string;
  export function formatAll(values: unknown[]): string;
  export function hint(text: string): void;
  export function provide(name: string, exports: object): void;
  export function random(): number;
  export function watchTimers(listener: (id: number, timer?: Timer) => void): void;
}

declare module 'path-browserify';
