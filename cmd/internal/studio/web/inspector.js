// @ts-check
// The state after the current step: beliefs, leases, writes and changed variables.

import { html } from './vendor/preact.js';
import { toneOf } from './outcome.js';
import { sentence } from './parts.js';
import { formatNanos } from './time.js';

/** @param {string} id @param {string[]} heads @param {unknown[][]} rows */
const table = (id, heads, rows) => rows.length > 0 && html`<table id=${id}>
  <thead><tr>${heads.map((head) => html`<th scope="col">${head}</th>`)}</tr></thead>
  <tbody>${rows.map((row) => html`<tr>${row.map((cell) => html`<td>${cell}</td>`)}</tr>`)}</tbody></table>`;

/** @param {boolean} value @param {boolean} known */
const yesNo = (value, known) => (!known ? 'unknown' : value ? 'yes' : 'no');

const verdicts = { good: 'accepted', bad: 'accepted, stale', fenced: 'rejected' };

/** @param {{run: Run, now: number}} props */
export function Inspector({ run: { view, moments, writes }, now }) {
  const m = moments[now];
  const clients = view.clients.map((name, i) => {
    const { believes, holds, token } = view.belief[now][i];
    const lease = m.leases?.find((l) => l.client === name);
    return [name, yesNo(believes, view.known.believes), yesNo(holds, view.known.holds), token, lease && formatNanos(Math.max(0, lease.left))];
  });
  const arrived = writes.filter((w) => w.step <= now).map((w) => [
    `${w.client}, step ${w.step}${w.resource && `, resource ${w.resource}`}`, w.token, html`<b class=${toneOf(w)}>${verdicts[toneOf(w)]}</b>`, w.reason,
  ]);
  return html`<div class="inspector">
    ${m.status && html`<p id="lock-status"><span class="badge">${m.status}</span> ${sentence(m.says)}</p>`}
    ${table('beliefs', ['Client', 'Believes it holds', 'Holds', 'Token', 'Lease left'], clients)}
    ${table('writes', ['Write', 'Token', 'Result', 'Reason'], arrived)}
    ${table('changes', ['Changed variable', 'Before', 'After'], view.steps[now - 1]?.changes ?? [])}
  </div>`;
}
