// The systems of the repository, from their folders, so that no test keeps a list of them.

import { readdirSync } from 'node:fs';

/** The folder with a crate for each system, and the crate `all`, which lists them. */
export const CRATES = new URL('../../core/systems/', import.meta.url);

/** The names of all systems, sorted. */
export const SYSTEMS = readdirSync(CRATES, { withFileTypes: true })
  .filter((entry) => entry.isDirectory() && entry.name !== 'all').map(({ name }) => name).sort();
