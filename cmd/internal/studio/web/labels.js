// @ts-check
// What the page calls the settings, and the engine's errors in those words.

import { sentence } from './parts.js';
import { boundOf, flagsOf, paramOf } from './state.js';

/** Turns a flag into a label: "Renew deadline". @param {string} flag */
export const labelOf = (flag) => flag.replaceAll('-', ' ').replace(/\bttl\b/, 'TTL').replace(/^./, (letter) => letter.toUpperCase());

/** The labels of the fields that are always on screen, by flag. @param {State} state @param {Protocol} protocol @returns {Params} */
export const mainLabels = (state, protocol) => ({
  [protocol.lease]: protocol.lease === 'ttl' ? 'Lease TTL' : labelOf(protocol.lease),
  [boundOf(state, protocol)]: `${labelOf(state.stop)} length`,
  'max-jump': 'Jump length',
});

/** @type {Params} */
export const languageNames = { go: 'Go', java: 'Java', javascript: 'JavaScript', python: 'Python' };

/** @type {Params} */
const relations = { '<': 'less than', '<=': 'at most', '>': 'more than', '>=': 'at least' };

/**
 * Rewrites an error of the engine, which speaks of flags, for someone who sees the page.
 * @param {EngineError | undefined} error @param {Protocol} protocol @param {Params} [labels] where they differ from labelOf
 * @returns {EngineError | undefined}
 */
export function inPageWords(error, protocol, labels = {}) {
  if (!error?.field) return error;
  const [, setting] = /^setup\.params\.(.+)/.exec(error.field) ?? [];
  if (setting && !paramOf(protocol, setting)) { // only the playground's parameters come and go
    return { name: error.name, field: error.field, message: `The spec has no parameter “${setting}”. Press Reset to clear the settings.` };
  }
  const label = (/** @type {string} */ name) => {
    const flag = name.replace(/^--/, '').toLowerCase().replaceAll('_', '-');
    return flagsOf(protocol).some((p) => p.flag === flag) ? `“${labels[flag] ?? labelOf(flag)}”` : name;
  };
  const named = (/** @type {string} */ text) => text.replace(/--[a-z][\w-]*|\b[A-Z][A-Z\d_]+\b/g, label);
  const prefix = `${protocol.name}: `;
  const text = error.message.startsWith(prefix) ? error.message.slice(prefix.length) : error.message;
  const [, why, left, relation, right, values] = /^(.*): (.+) ([<>]=?) (.+) is false with (.+?)(?: \(with .*)?$/.exec(text) ?? [];
  const known = values?.split(' and ') ?? []; // of the sides that name a duration
  const side = (/** @type {string} */ expression) => (/[A-Z]/.test(expression) ? `${named(expression)} (${known.shift()})` : expression);
  const message = why ? `${side(left)} must be ${relations[relation]} ${side(right)}: ${why}` : named(text);
  return { name: error.name, field: error.field, message: sentence(message) };
}
