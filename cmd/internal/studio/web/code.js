// The code panel: code of the lock and of the guard, for what is chosen.

import { html, useState } from './vendor/preact.js';
import { Busy, CopyButton, ErrorNote, download } from './parts.js';
import { useQuery } from './hooks.js';
import { checkRequest, protocolOf } from './state.js';

export function CodeTab({ backend, state, catalog }) {
  const asked = useQuery(backend, 'code', { setup: checkRequest(state, protocolOf(catalog, state.protocol), 'bounded').setup }, {});
  const [name, setName] = useState('');
  const files = (asked.result && asked.result.files) || [];
  const file = files.find((f) => f.name === name) || files[0];
  return html`<p class="lead">Code for <strong>${state.protocol}</strong>, with the guard and durations of the Race tab.</p>
    <${ErrorNote} error=${asked.error} />
    ${asked.busy && !file && html`<${Busy} what="Generating" />`}
    ${!asked.error && asked.result && html`<ul class="notes">${asked.result.notes.map((note) => html`<li key=${note}>${note}</li>`)}</ul>`}
    ${!asked.error && file && html`<${Tabs} label="Files" names=${files.map((f) => f.name)} value=${file.name} onPick=${setName} />
      <div role="tabpanel" id="file-panel" aria-label=${file.name}>
        <div class="buttons file-buttons"><${CopyButton} text=${file.text} label=${'Copy ' + file.name} />
          <button type="button" onClick=${() => download(file)}>Download</button></div>
        <pre class="code" tabindex="0" role="region" aria-label=${'Text of ' + file.name}><code>${file.text}</code></pre>
      </div>`}`;
}

// Tabs is a list of tabs in which the arrow keys move.
export function Tabs({ label, names, value, onPick }) {
  const onKey = (event) => {
    const move = { ArrowLeft: -1, ArrowRight: 1, Home: -names.length, End: names.length }[event.key];
    if (!move) return;
    event.preventDefault();
    const to = Math.max(0, Math.min(names.length - 1, names.indexOf(value) + move));
    onPick(names[to]);
    event.currentTarget.children[to].focus();
  };
  return html`<div class="tabs" role="tablist" aria-label=${label} onKeyDown=${onKey}>${names.map((n) => html`<button type="button" role="tab" key=${n}
    aria-selected=${n === value} aria-controls="file-panel" tabindex=${n === value ? 0 : -1} onClick=${() => onPick(n)}>${n}</button>`)}</div>`;
}
