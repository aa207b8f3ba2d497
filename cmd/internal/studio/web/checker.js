// @ts-check
// What follows the verdict: the advice, what was checked and assumed, and the single
// changes that repair an UNSAFE or break a SAFE.

import { html } from './vendor/preact.js';
import { fresh, useQuery } from './hooks.js';
import { Command, Disclosure, QueryStatus, capital, formatCount, sentence } from './parts.js';
import { enabledFaults, faultName, withoutTiming } from './state.js';
import { Advice, focusVerdict } from './verdict.js';

/** @typedef {{backend: Backend, check: import('./verdict.js').CheckState, request: CheckRequest, protocol: Protocol}} CheckProps */

/** @param {{flags: string, text: string, action: string, onClick: () => void}} props */
function Change({ flags, text, action, onClick }) {
  const click = () => {
    focusVerdict();
    onClick();
  };
  return html`<li><span><code>${flags}</code><br />${sentence(text)}</span>
    <button class="small" data-flags=${flags} onClick=${click}>${action}<span class="sr">: ${flags}</span></button></li>`;
}

/** @param {CheckProps & {onRepair: (remedy: Remedy) => void}} props */
function Repairs(props) {
  const { details } = props.check;
  const remedies = fresh(details)?.remedies;
  // The playground cannot edit a parameter that a library part declares, so such a repair is only a setting.
  const actionOf = (/** @type {Remedy} */ r) => (props.request.setup.source && !r.edits ? 'Try as a setting' : 'Apply');
  const list = (/** @type {boolean} */ helps) => html`<ul class="changes">${remedies?.filter((r) => r.helps === helps)
    .sort((p, q) => Number(Boolean(p.faults)) - Number(Boolean(q.faults))).map((r) => html`<${Change} flags=${r.flags}
      text=${r.says.replace(r.flags, '').replace(/^[:\s]+/, r.faults ? 'Only if no fault ever occurs ' : '')} action=${actionOf(r)} onClick=${() => props.onRepair(r)} />`)}</ul>`;
  return html`<div id="repairs"><h2>What repairs it</h2>
    <${QueryStatus} query=${details} what="Trying repairs" />${list(true)}
    ${remedies?.every((r) => !r.helps) && html`<p class="soft">No single repair was found.</p>`}
    ${remedies?.some((r) => !r.helps) && html`<${Disclosure} id="other-repairs" title="Other changes tried">${list(false)}<//>`}
    ${props.protocol.faults.length > 0 && html`<${Disclosure} id="fault-sets" title="Smallest sets of faults that break it"><${FaultSets} ...${props} /><//>`}
  </div>`;
}

/** @param {CheckProps} props */
function FaultSets({ backend, request: { setup }, protocol }) {
  const query = useQuery(backend, 'faults', { setup: { ...setup, params: withoutTiming(setup.params, protocol), faults: '' } });
  const sets = (query.result?.fault_sets?.minimal ?? []).map((set) => Object.entries(set.faults).map(([kind, n]) => faultName(protocol, kind) + (n === 1 ? '' : ` (${n ?? 'several'} times)`)).join(' and ') || 'no fault at all');
  return html`<${QueryStatus} query=${query} what="Searching" />
    ${fresh(query) && html`<p>${sets.length > 0 ? `With any timing, each of these is enough: ${sets.join('; ')}.` : 'None was found.'}</p>`}`;
}

/** @param {CheckProps & {onBreak: (change: Break) => void}} props */
function BreakingChanges({ backend, check, request, onBreak }) {
  const query = useQuery(backend, 'breaks', check.details.busy ? null : request);
  const result = fresh(query);
  if (result?.tried === 0) return null; // a plain model has no parameter or fault to change
  const items = (result?.breaks ?? []).map((b) => html`<${Change} flags=${b.flags} text="${sentence(b.title)} Then ${b.answer}"
    action="Show counterexample" onClick=${() => onBreak(b)} />`);
  const heading = result && items.length === 0 ? 'No single change was found that breaks it' : 'One change that breaks it';
  return html`<div id="breaks"><h2>${heading}</h2>
    <${QueryStatus} query=${query} what="Trying single changes" />
    <ul class="changes">${items.slice(0, 4)}</ul>
    ${items.length > 4 && html`<${Disclosure} id="more-breaks" title="${items.length - 4} more"><ul class="changes">${items.slice(4)}</ul><//>`}
    ${result && html`<p class="hint">Single changes: ${result.tried}. Breaking: ${items.length}. Undecided within the search budget: ${result.undecided}.</p>`}
  </div>`;
}

/** @param {CheckProps} props */
export function Explanation(props) {
  const { check: { result: check, stale }, request, protocol } = props;
  if (!check || stale) return null;
  const { states, config, properties, assumptions, caveats } = check.result;
  const enabled = enabledFaults(request.setup, protocol);
  const off = protocol.faults.filter((f) => !enabled.has(f.kind)).map((f) => f.name);
  const conditions = caveats.filter((c) => c.kind === 'precondition' || c.fix).map((c) => c.text);
  const assumed = [...assumptions ?? [], ...conditions, ...(off.length > 0 ? [`these faults never occur: ${off.join(', ')}`] : [])];
  return html`<section id="explanation" tabindex="-1" aria-label="Explanation of the verdict">
    <${Advice} check=${props.check} />
    ${check.verdict === 'unsafe' && html`<${Repairs} ...${props} />`}
    ${check.verdict === 'safe' && html`<${BreakingChanges} ...${props} />`}
    <div><h2>What was checked</h2>
      <p>${formatCount(states)} states${config.params.clients && `, ${config.params.clients} clients`}.</p>
      <ul id="checked">${properties.map((p) => html`<li><span class=${p.verdict}>${p.verdict}</span><span><b>${p.name}</b> <span class="soft">${check.meanings[p.name]}</span></span></li>`)}</ul>
      <div id="assumed"><h2>What was assumed</h2>
        <ul>${assumed.map((text) => html`<li>${capital(text)}</li>`)}${assumed.length === 0 && html`<li>The spec states no assumptions</li>`}</ul></div>
      <${Command} text=${check.command} />
    </div>
  </section>`;
}
