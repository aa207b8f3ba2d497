// @ts-check
// Keeps every setting on screen: those that a tab has no control for, and those that
// changed along with another.

import { html } from './vendor/preact.js';
import { labelOf } from './labels.js';
import { boundOf, checkRequest, enabledFaults, protocolOf, unscheduled, valueOf } from './state.js';

/** The settings as flags of `lockcheck check`. @param {State} state @param {Protocol} protocol */
function flagsIn(state, protocol) {
  const { params } = checkRequest(state, protocol, 'bounded').setup; // a schedule uses durations even if the check does not
  return [
    ...Object.entries(params).map(([flag, value]) => `--${flag} ${value}`),
    `--faults ${[...enabledFaults(state, protocol).values()].sort().join(',') || 'none'}`,
    `--timing ${state.timing}`,
    ...state.properties.map((name) => `--property ${name}`),
  ];
}

/** @type {Params} */
const guardWords = { none: 'off', 'reject-lower': 'on' };

/**
 * The settings in the page's words, by the name that `change` uses for them.
 * @param {State} state @param {Protocol} protocol @param {string[]} flags further parameters to include
 * @returns {Params}
 */
function describe(state, protocol, flags) {
  const guard = valueOf(state, protocol, 'guard');
  return {
    ...Object.fromEntries(flags.map((flag) => [flag, valueOf(state, protocol, flag)])),
    lock: protocol.name,
    lease: valueOf(state, protocol, protocol.lease),
    fencing: guardWords[guard] ?? guard,
    fault: state.stop,
    length: boundOf(state, protocol) && state.for,
    jump: state.jump,
    jumps: state.jump && String(state.jumps || 1),
    timing: state.timing === 'any' ? 'any' : 'these durations',
    'other-faults': unscheduled(state, enabledFaults(state, protocol).values()).join(', '),
    properties: state.properties.join(', ') || 'all',
  };
}

/** Lists the settings that differ, apart from the one that the user changed. @param {State} before @param {State} after @param {Catalog} catalog @param {string} changed */
function sideEffects(before, after, catalog, changed) {
  const [from, to] = [protocolOf(catalog, before.protocol), protocolOf(catalog, after.protocol)];
  const flags = Object.keys({ ...before.params, ...after.params }).filter((flag) => ![from.lease, to.lease, 'guard'].includes(flag));
  const [was, is] = [describe(before, from, flags), describe(after, to, flags)];
  // A length comes and goes with its fault.
  const comesWithFault = (/** @type {string} */ name) => ['length', 'jump'].includes(name) && !(was[name] && is[name]);
  const names = Object.keys(is).filter((name) => name !== changed && was[name] !== is[name] && !comesWithFault(name));
  return names.map((name) => `${labelOf(name)}: ${was[name] || 'none'} → ${is[name] || 'none'}.`).join(' ');
}

/**
 * Returns the function by which a tab's controls change a setting. It notes what else changes.
 * @param {Pick<TabProps, 'state' | 'catalog' | 'onState'>} props
 * @returns {(name: string, next: State, push?: boolean, why?: string) => void}
 */
export const changer = ({ state, catalog, onState }) => (name, next, push = true, why = '') => {
  const text = `${sideEffects(state, next, catalog, name)} ${why}`.trim();
  const isStillDragged = !push && state.note?.name === name;
  const lasting = isStillDragged ? state.note : null;
  onState({ ...next, note: text ? { name, text } : lasting, step: null }, push);
};

/**
 * Shows what the last change did besides, and the settings that the controls do not show.
 * @param {Pick<TabProps, 'state' | 'catalog' | 'onState'> & {controls: State}} props controls has only the settings that they show
 */
export function Extras({ state, catalog, onState, controls }) {
  const protocol = protocolOf(catalog, state.protocol);
  const shown = flagsIn(controls, protocol);
  const extras = flagsIn(state, protocol).filter((flag) => !shown.includes(flag));
  // `check` is stricter about faults that are named, so the lock's own must not look like that.
  const show = (/** @type {string} */ flag) => (flag.startsWith('--faults ') && state.faults === ''
    ? html`<code>--faults default</code> (${flag.replace('--faults ', '').replaceAll(',', ', ')}) `
    : html`<code>${flag}</code> `);
  return (state.note || extras.length > 0) && html`<div class="extras">
    ${state.note && html`<p id="changed" role="status"><b>Also changed.</b> ${state.note.text}</p>`}
    ${extras.length > 0 && html`<p id="extras"><b>Also set:</b> ${extras.map(show)}
      <button class="link" onClick=${() => onState({ ...controls, note: null, step: null }, true)}>Clear</button></p>`}
  </div>`;
}
