// @ts-check
// Small components and text helpers that every tab uses.

import { html, useEffect, useState } from './vendor/preact.js';

/** Capitalises a leading word, but not a name such as no-stale-write. @param {string} text */
export const capital = (text) => text.replace(/^[a-z](?=[a-z]*(?:'s)?[ ,:])/, (letter) => letter.toUpperCase());

/** @param {string} text */
export const sentence = (text) => text && capital(text).replace(/[^.!?]$/, '$&.');

/** Groups thousands. The first call of toLocaleString would block the page noticeably. @param {number} n */
export const formatCount = (n) => String(n).replace(/\B(?=(\d{3})+$)/g, ',');

/** Adapts a function of a field's value to an event listener. @param {(value: string) => void} use */
export const onValue = (use) => (/** @type {{target: HTMLInputElement}} */ event) => use(event.target.value);

/** Keeps each flag in a text on one line, since a browser may break after any hyphen. @param {string} text */
export const unbroken = (text) => text.split(/(--[a-z][\w-]*)/).map((part, i) => (i % 2 ? html`<span class="flag">${part}</span>` : part));

/** @param {{error?: EngineError}} props */
export function ErrorNote({ error }) {
  return error && html`<p class="error" role="alert">${error.message} ${error.retry && html`<button class="small" onClick=${error.retry}>Retry</button>`}</p>`;
}

/**
 * A group of radio buttons; each option is [value, label].
 * @param {{legend: string, name: string, value: string, options: string[][], onPick: (value: string) => void}} props
 */
export function Choice({ legend, name, value, options, onPick }) {
  return html`<fieldset class="choice"><legend>${legend}</legend>
    <div>${options.map(([v, label]) => html`<label key=${v}>
      <input type="radio" name=${name} value=${v} checked=${v === value} onChange=${() => onPick(v)} />${label}
    </label>`)}</div>
  </fieldset>`;
}

/** A section that is rendered only while it is open. @param {{id: string, title: string, children: unknown}} props */
export function Disclosure({ id, title, children }) {
  const [open, setOpen] = useState(false);
  return html`<details id=${id} onToggle=${(/** @type {{target: HTMLDetailsElement}} */ e) => setOpen(e.target.open)}>
    <summary>${title}</summary>${open && children}
  </details>`;
}

/** @param {TextFile} file */
export function download({ name, type, text }) {
  const href = URL.createObjectURL(new Blob([text], { type }));
  Object.assign(document.createElement('a'), { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 10_000);
}

/** @param {{text: string, label?: string, className?: string}} props */
export function CopyButton({ text, label = 'Copy', className = '' }) {
  const [status, setStatus] = useState('');
  useEffect(() => setStatus(''), [text]);
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(text);
      setStatus('Copied');
    } catch {
      setStatus('The browser blocks copying');
    }
  };
  return html`<span class="copy"><button class=${className} onClick=${copy}>${label}</button> <span role="status" class="hint">${status}</span></span>`;
}

/** @param {{text: string}} props */
export function Command({ text }) {
  return html`<div class="command"><pre><code>${unbroken(text)}</code></pre><${CopyButton} text=${text} className="small" /></div>`;
}

/** @param {{what: string, progress?: Progress, cancel?: () => void}} props */
export function Busy({ what, progress, cancel }) {
  const states = progress?.states ?? 0;
  return html`<p class="busy">${what}… ${states > 1 && `${formatCount(states)} states `}
    ${cancel && html`<button class="small" onClick=${cancel}>Cancel</button>`}</p>`;
}

/** Keeps the place of a run that the engine has not returned yet. @param {{what: string}} props */
export const Placeholder = ({ what }) => html`<div class="panel placeholder"><${Busy} what=${what} /></div>`;

/** Shows that a query is running, was cancelled or failed. @param {{query: Query<unknown>, what: string}} props */
export function QueryStatus({ query, what }) {
  if (query.busy) return html`<${Busy} what=${what} progress=${query.progress} cancel=${query.cancel} />`;
  if (query.cancelled) return html`<p class="cancelled">Cancelled. <button class="small" onClick=${query.retry}>Retry</button></p>`;
  return html`<${ErrorNote} error=${query.error} />`;
}

/** @param {{verdict: string}} props */
export const Verdict = ({ verdict }) => html`<span class="verdict ${verdict}">${verdict.toUpperCase()}</span>`;

export const OutOfDate = () => html`<span class="badge out-of-date">out of date</span>`;
