// @ts-check
// The settings of the Race tab: the few that make the race, then the rest by group.

import { html, useMemo, useRef, useState } from './vendor/preact.js';
import { Extras, changer } from './extras.js';
import { Duration, Faults, Fencing, Field, JobTime, Timing, errorAt } from './fields.js';
import { useLatest, useQuery } from './hooks.js';
import { inPageWords, labelOf, mainLabels } from './labels.js';
import { Choice, Disclosure, onValue, sentence } from './parts.js';
import { usePendingChange } from './results.js';
import { boundOf, checkRequest, flagsOf, hasFault, hasToken, isAboutPauses, isOffered, isPreset, jobTime, ofPreset, only, protocolOf, valueOf, withFaults, withJobTime, withParams, withProtocol, withSchedule, without, work } from './state.js';
import { secondsOf } from './time.js';

/** @typedef {TabProps & {errors: (EngineError | undefined)[]}} SettingsProps */

/** The faults that a schedule can have. */
const stops = ['pause', 'freeze', 'delay', 'none'];

/** @param {{protocols: Protocol[], value: string, onPick: (name: string) => void}} props */
export function ProtocolPicker({ protocols, value, onPick }) {
  const options = useMemo(() => {
    const groupOf = (/** @type {Protocol} */ p) => (p.base ? 'Products' : `Protocols: ${p.family}`);
    const sorted = [...protocols.filter((p) => p.base).sort((p, q) => (p.name < q.name ? -1 : 1)), ...protocols.filter((p) => !p.base)];
    return [...new Set(sorted.map(groupOf))].map((group) => html`<optgroup label=${group}>
      ${sorted.filter((p) => groupOf(p) === group).map((p) => html`<option value=${p.name}>${p.name}</option>`)}</optgroup>`);
  }, [protocols]);
  return html`<label class="picker"><span>Product or protocol</span><select id="protocol" value=${value} onChange=${onValue(onPick)}>${options}</select></label>`;
}

/** The remaining parameters that have an effect, by group. @param {SettingsProps} props */
function MoreSettings(props) {
  const { backend, catalog, state, errors } = props;
  const protocol = protocolOf(catalog, state.protocol);
  const change = changer(props);
  const { result, error } = useQuery(backend, 'inspect', checkRequest(state, protocol), { live: true });
  const elsewhere = [protocol.lease, jobTime, boundOf(state, protocol), state.jump && 'max-jump', ...Object.keys(protocol.fixed)];
  const hasEffect = (/** @type {string} */ flag) => !result?.inactive.includes(flag) && !(flag === work && isOffered(state, jobTime));
  const params = flagsOf(protocol).filter(({ flag }) => !elsewhere.includes(flag) && (flag in state.params || hasEffect(flag)));
  const values = { params: { ...result?.implied, ...state.params } };
  return (result || error) && html`<${Disclosure} id="group-Faults" title="Faults"><${Faults} ...${props} protocol=${protocol} /><//>
    ${[...new Set(params.map((p) => p.group))].map((group) => html`<${Disclosure} key=${group} id="group-${group}" title=${group}>
      ${params.filter((p) => p.group === group).map((param) => html`<${Field} key=${protocol.name + param.flag} param=${param} value=${valueOf(values, protocol, param.flag)}
        error=${errorAt(errors, param.flag)} onChange=${(/** @type {string} */ v) => change(param.flag, withParams(state, catalog, { [param.flag]: v }), Boolean(param.values))} />`)}
    <//>`)}`;
}

/**
 * The list of locks. A lock may refuse the lease that is carried over, so the engine sees the
 * settings first. The lock then gets its default, and the note says why.
 * @param {TabProps} props
 */
export function LockPicker(props) {
  const { backend, catalog, state } = props;
  const [pending, setPending] = useState('');
  usePendingChange(pending !== '');
  const latest = useLatest(props);
  const lastPicked = useRef('');
  const pick = async (/** @type {string} */ name) => {
    lastPicked.current = name;
    setPending(name);
    const picked = protocolOf(catalog, name);
    const asked = withProtocol(state, catalog, name);
    const kept = asked.params[picked.lease];
    const error = kept && await backend.ask('inspect', checkRequest(asked, picked, 'bounded')).then(() => undefined, (e) => e);
    if (lastPicked.current !== name) return;

    const next = withProtocol(latest.current.state, catalog, name); // another control may have changed meanwhile
    const change = changer(latest.current);
    setPending('');
    if (!error?.field) return change('lock', next);
    const why = `This lock refuses a lease of ${kept}. ${inPageWords(error, picked)?.message}`;
    return change('lock', { ...next, params: without(next.params, [picked.lease]) }, true, why);
  };
  return html`<${ProtocolPicker} protocols=${catalog.protocols} value=${pending || state.protocol} onPick=${pick} />`;
}

/** @param {SettingsProps} props */
export function Settings(props) {
  const { catalog, state, onState, errors } = props;
  const change = changer(props);
  const protocol = protocolOf(catalog, state.protocol);
  const lease = isOffered(state, protocol.lease) ? valueOf(state, protocol, protocol.lease) : '';
  const labels = mainLabels(state, protocol);
  const kinds = stops.filter((kind) => kind === 'none' || hasFault(protocol, kind));
  const shownFlags = [protocol.lease, jobTime, hasToken(protocol) ? 'guard' : ''];
  const controls = withFaults({ ...state, params: only(state.params, shownFlags), jumps: 1, properties: [] }, []);
  // Moving a slider turns an untimed check into one with these durations and this fault.
  const untouched = state.faults === '' && state.timing === 'any' && state.stop !== 'none' && isAboutPauses(protocol);
  const timed = { ...(untouched ? withSchedule(state, protocol, {}) : state), timing: 'bounded' };
  return html`<section class="settings" aria-label="Settings">
    <p class="hint" id="about">${protocol.title.replace(/,? (no|without) (guard|fencing).*$/, '')}${protocol.base && `, modelled by ${protocol.base}`}.</p>
    ${lease && html`<${Duration} key="ttl ${protocol.name}" id="ttl" label=${labels[protocol.lease]} value=${lease}
      reach=${secondsOf(state.for)} error=${errorAt(errors, protocol.lease)}
      onChange=${(/** @type {string} */ v) => change('lease', withParams(timed, catalog, { [protocol.lease]: v }), false)} />`}
    ${boundOf(state, protocol) && html`<${Duration} key="for ${protocol.name}" id="for" label=${labels[boundOf(state, protocol)]} value=${state.for}
      reach=${secondsOf(lease) + 1} error=${errorAt(errors, 'for', boundOf(state, protocol))} onChange=${(/** @type {string} */ v) => change('length', { ...timed, for: v }, false)} />`}
    ${state.jump && html`<${Duration} id="jump" label=${labels['max-jump']} value=${state.jump} error=${errorAt(errors, 'jump', 'max-jump')}
      onChange=${(/** @type {string} */ jump) => change('jump', { ...timed, jump }, false)} />`}
    ${hasToken(protocol) && html`<div><${Fencing} ...${{ state, protocol }} onPick=${(/** @type {string} */ guard) => change('fencing', withParams(state, catalog, { guard }))} />
      <p class="hint">Each grant has a token. With fencing, storage rejects older tokens. The verdict then names the faults that remain.</p></div>`}
    ${kinds.length > 1 && html`<div><${Choice} legend="Fault of the holder" name="stop" value=${state.stop} options=${kinds.map((kind) => [kind, labelOf(kind)])}
      onPick=${(/** @type {string} */ stop) => change('fault', withSchedule(state, protocol, { stop }))} /><p class="hint">${sentence(protocol.faults.find((f) => f.kind === state.stop)?.help ?? '')}</p></div>`}
    <${Timing} ...${props} protocol=${protocol} />
    <${JobTime} ...${{ state, protocol, errors }} onChange=${(/** @type {string} */ v) => change(jobTime, withJobTime(timed, v), false)} />
    <${Extras} ...${{ state, catalog, onState, controls }} />
    <fieldset><legend>Examples</legend><div class="buttons">${catalog.presets.map((p) => html`<button class="small" data-preset=${p.id} title=${p.text}
      aria-pressed=${isPreset(state, p, protocol)} onClick=${() => onState({ ...ofPreset(p), compare: state.compare }, true)}>${p.title}</button>`)}</div></fieldset>
    <${Disclosure} id="more" title="More settings"><${MoreSettings} ...${props} /><//>
  </section>`;
}
