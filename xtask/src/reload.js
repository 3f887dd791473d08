// Reloads the page when `cargo xtask serve --watch` has a newer build. It is never in `dist/`.

const POLL_MS = 500;
const loaded = new URL(import.meta.url).search.slice(1);

/**
 * The version of the build that is served, or the loaded one while the server does not answer.
 * @returns {Promise<string>}
 */
async function served() {
  try {
    const response = await fetch(new URL('reload.txt', import.meta.url));
    return response.ok ? await response.text() : loaded;
  } catch {
    return loaded;
  }
}

while (await served() === loaded) {
  await new Promise((resolve) => { setTimeout(resolve, POLL_MS); });
}
location.reload();
