// @ts-check
// The playground's menu of models and drafts. It is no <select>, because that picks on every arrow key.

import { html } from './vendor/preact.js';
import { isRefused } from './draft-store.js';

/** @typedef {import('./draft-store.js').Draft} Draft */

/** Names a draft by its protocol, or else by its first line. @param {string} text */
const nameOf = (text) => (/^--! protocol +(\S+)/m.exec(text)?.[1] ?? text.trim().split('\n')[0]).slice(0, 40);

/** @param {number} time */
const dateOf = (time) => new Date(time).toString().slice(4, 24); // "Mar 05 2026 14:03:22"

/** @param {{catalog: Catalog, drafts: Draft[], onText: (draft: {id?: string, text: string}) => void, onSpec: (name: string) => void}} props */
export function StartFrom({ catalog, drafts, onText, onSpec }) {
  const item = (/** @type {string} */ id, /** @type {unknown} */ label, /** @type {() => void} */ pick) => html`<button
    data-model=${id} popovertarget="models" popovertargetaction="hide" onClick=${pick}>${label}</button>`;
  const specs = (/** @type {string[]} */ names) => [...new Set(names)].map((name) => item(name, `${name}.murphi`, () => onSpec(name)));
  const describe = (/** @type {Draft} */ draft) => html`<span>${nameOf(draft.text)}${isRefused(draft) && html` <span class="badge caveat">not stored</span>`}</span>
    ${draft.time && html` <span class="hint">${dateOf(draft.time)}</span>`}${draft.line && html` <code class="hint">${draft.line}</code>`}`;
  return html`<button id="start-from" popovertarget="models">Start from…</button>
    <div id="models" popover="auto">
      ${item('starter', 'The starter model', () => onText({ text: catalog.starter }))}
      ${drafts.length > 0 && html`<h2>Your drafts, with their last edit</h2>`}
      ${drafts.map((draft, i) => item(`draft-${i + 1}`, describe(draft), () => onText(draft)))}
      <h2>Short models of the core locks</h2>${specs(catalog.textbook)}
      <h2>Library specs</h2>${specs(catalog.protocols.map((p) => p.spec))}
    </div>`;
}
