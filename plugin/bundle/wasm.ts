/** The types of Node do not have it. */
declare const WebAssembly: { Module: new (bytes: Uint8Array) => object };

/** V8 optimizes a function of WebAssembly after it has run about so many bytes. */
const BUDGET = { usual: 13_000_000, raised: 2_000_000_000 };

/**
 * Takes the place of `WebAssembly.Module`, with which undici compiles its parser of HTTP. V8 would optimize that parser after a few answers.
 * That takes 30 ms, for which even the exit waits, so it pays only after thousands of answers.
 */
export function LateOptimizedWasm(bytes: Uint8Array): object {
  const { setFlagsFromString } = process.getBuiltinModule('node:v8');
  setFlagsFromString(`--wasm-tiering-budget=${BUDGET.raised}`);
  try {
    return new WebAssembly.Module(bytes);
  } finally {
    // With other flags, V8 rejects all cached code.
    setFlagsFromString(`--wasm-tiering-budget=${BUDGET.usual}`);
  }
}
