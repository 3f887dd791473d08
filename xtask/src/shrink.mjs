// Makes wasm modules small: on standard input, a line for each with the file to read and the file to write.
//
// All of them in one process: the optimizer takes longer to start than for most of them.

import { readFileSync, writeFileSync } from 'node:fs';
import binaryen from 'binaryen';
import { namedBySimilarity } from './function-order.mjs';

// What the command line calls -Oz.
binaryen.setOptimizeLevel(2);
binaryen.setShrinkLevel(2);
// The first kilobyte is the far end of the stack, so small offsets can go into loads and stores.
binaryen.setLowMemoryUnused(true);
// Functions that are alike pack better than one that stands for all of them.
binaryen.addPassToSkip('merge-similar-functions');
// Repeated expressions and separate functions also compress better; browsers optimize both themselves.
binaryen.addPassToSkip('local-cse');
binaryen.setOneCallerInlineMaxSize(50);

for (const line of readFileSync(0, 'utf8').split('\n').filter(Boolean)) {
  const [from, to] = line.split('\t');
  const module = binaryen.readBinary(readFileSync(from));
  module.optimize();
  // Rebuilding the control flow saves 0.7 %. Only the main module is worth the time that it takes.
  if (/quorumscope-web_bg\.wasm$/.test(to)) {
    module.runPasses(['flatten', 'rereloop']);
    module.optimize();
    module.optimize();
  }
  module.runPasses(['strip-debug']);
  const ordered = binaryen.readBinary(namedBySimilarity(module.emitBinary(), module.getNumFunctions()));
  ordered.runPasses(['reorder-functions-by-name', 'strip-debug', 'strip-producers', 'strip-target-features']);
  writeFileSync(to, ordered.emitBinary());
  ordered.dispose();
  module.dispose();
}
