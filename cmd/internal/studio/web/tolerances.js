// @ts-check
// The three figures that lease settings are chosen by.

import { html } from './vendor/preact.js';
import { fresh } from './hooks.js';
import { Command, QueryStatus, capital } from './parts.js';
import { useResult } from './results.js';

/** @param {{backend: Backend, request: CheckRequest}} props */
export function Tolerances({ backend, request: { setup } }) {
  const query = useResult(backend, 'tolerances', { setup: { ...setup, faults: '' } }, { wait: 150 });
  const result = fresh(query);
  return html`<${QueryStatus} query=${query} what="Finding the limits" />
    ${result && html`<dl class="figures">${result.figures.map(({ label, texts }) => html`<dt>${label}</dt>
      <dd>${texts.map((text) => html`<div>${capital(text)}</div>`)}</dd>`)}</dl><${Command} text=${result.command} />`}`;
}
