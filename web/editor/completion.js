// Completes the `node.` API, which docs/guides/programs.md describes.

import { completionPath } from '@codemirror/lang-javascript';

/** @import { CompletionContext, CompletionResult } from '@codemirror/autocomplete' */

/** The members of each object: name, parameters and description. */
const MEMBERS = new Map([
  ['node', [
    ['id', '', 'The name of this server, such as "n0".'],
    ['ids', '', 'The names of all servers.'],
    ['peers', '', 'The names of the other servers.'],
    ['on', '(type, handler)', 'Calls the handler with { src, dest, body } for each message of this type.'],
    ['send', '(dest, body)', 'Sends a message. Its body needs a type.'],
    ['reply', '(msg, body)', 'Answers a request. The default type is that of the request plus "_ok".'],
    ['rpc', '(dest, body, ms = 1000)', 'Sends a request. Resolves to the body of the reply, or rejects with its code; 0 is a timeout.'],
    ['forward', '(dest, msg)', 'Passes the request of a client on to a server or a service, which then answers that client.'],
    ['f', '', 'The most traitors that n ≥ 3f + 1 allows.'],
    ['sign', '(value)', 'The signature of this server on a value, as a string.'],
    ['verify', '(signer, value, signature)', 'Whether that server has signed the value.'],
    ['intercept', '((dest, body) => body)', 'For a traitor: replaces each message that it sends. Without a result, nothing is sent.'],
    ['disk', '', 'Storage that survives a crash.'],
    ['show', '(object)', 'Shows these fields on the card of this server.'],
  ]],
  ['node.disk', [
    ['get', '(key)', 'Reads a stored value.'],
    ['set', '(key, json)', 'Stores a value that survives a crash.'],
  ]],
]);

/**
 * @param {CompletionContext} context
 * @returns {CompletionResult | null}
 */
export function completeNode(context) {
  const typed = completionPath(context);
  const members = typed && MEMBERS.get(typed.path.join('.'));
  if (!members) return null;
  return {
    from: context.pos - typed.name.length,
    options: members.map(([label, detail, info]) => ({ label, detail, info })),
    validFor: /^\w*$/,
  };
}
