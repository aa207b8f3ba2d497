// @ts-check
// Form fields for the parameters, durations and faults of a protocol.

import { html, useContext, useLayoutEffect, useRef, useState } from './vendor/preact.js';
import { Replacements } from './hooks.js';
import { labelOf } from './labels.js';
import { Choice, onValue, sentence } from './parts.js';
import { usePendingChange } from './results.js';
import { enabledFaults, isOffered, jobTime, jobTimeOf, problemOf, valueOf, work } from './state.js';
import { durationOf, secondsOf, spaced, withUnit } from './time.js';

/** The engine's error about one of the flags. @param {(EngineError | undefined)[]} errors @param {string[]} flags */
export const errorAt = (errors, ...flags) => errors.find((e) => flags.some((flag) => e?.field?.endsWith('.' + flag)));

/** @typedef {{id: string, value: string, onChange: (value: string) => void, error?: Error}} FieldProps */

/**
 * A text box that keeps what is typed and passes on valid values. One with a placeholder may be empty.
 * @param {FieldProps & {param: Partial<Param>, label?: string, placeholder?: string}} props
 */
function TextBox({ id, param, label, placeholder, value, onChange, error }) {
  const [text, setText] = useState(value);
  const parse = (/** @type {string} */ typed) => (param.kind === 'time' ? withUnit(typed) : typed.trim());
  // An invalid text never became the value, so other settings replace it even if they have the same value.
  useLayoutEffect(() => setText((typed) => (parse(typed) === value ? typed : value)), [value, useContext(Replacements)]);
  const problemIn = (/** @type {string} */ typed) => (placeholder && parse(typed) === '' ? '' : problemOf(param, parse(typed)));
  const problem = text === value ? '' : problemIn(text);
  const note = problem ? `Enter ${problem}.` : error?.message;
  usePendingChange(Boolean(note));
  const type = (/** @type {string} */ typed) => {
    setText(typed);
    if (!problemIn(typed)) onChange(parse(typed));
  };
  return html`<input type="text" id=${id} aria-label=${label} value=${text} placeholder=${placeholder} spellcheck=${false} autocomplete="off" aria-invalid=${Boolean(note)}
      aria-describedby=${note && `${id}-error`} onInput=${onValue(type)} onBlur=${() => problem || setText(value)} />
    ${note && html`<p class="error" role="alert" id="${id}-error">${note}</p>`}`;
}

/** A slider with the exact value beside it. It reaches at least `reach` seconds. @param {FieldProps & {label: string, reach?: number}} props */
export function Duration({ id, label, reach = 0, ...field }) {
  const seconds = secondsOf(field.value) || 0;
  // The scale does not shrink for a value that the slider has set: that would move the thumb under the pointer.
  const scale = useRef({ max: 0, dragged: '' }).current;
  if (field.value !== scale.dragged) scale.dragged = '';
  const needed = 30 * Math.ceil(Math.max(1, seconds, reach || 0) / 30);
  scale.max = scale.dragged ? Math.max(scale.max, needed) : needed;
  const drag = (/** @type {string} */ position) => {
    scale.dragged = durationOf(Number(position));
    field.onChange(scale.dragged);
  };
  return html`<div class="field"><label for=${id}>${label}</label>
    <${TextBox} id="${id}-text" label="${label}, exact value" param=${{ kind: 'time' }} ...${field} />
    <input id=${id} type="range" min="0" max=${scale.max} step="0.5" value=${seconds} aria-valuetext=${spaced(field.value)} onInput=${onValue(drag)} />
  </div>`;
}

/**
 * The length of the user's job. It may be empty only where that assumes no length.
 * @param {{state: State, protocol: Protocol, errors: (EngineError | undefined)[], onChange: (value: string) => void}} props
 */
export function JobTime({ state, protocol, errors, onChange }) {
  const meaningOfEmpty = state.assumedJob ? state.params[work] && 'by Work' : 'any';
  return isOffered(state, jobTime) && html`<div class="field"><label for="job-text">Job time</label>
    <${TextBox} key=${protocol.name} id="job-text" param=${{ kind: 'time' }} placeholder=${meaningOfEmpty} value=${jobTimeOf(state)}
      error=${errorAt(errors, jobTime)} onChange=${onChange} />
    <p class="hint">From acquiring to the last write.</p>
  </div>`;
}

/** @param {FieldProps & {param: Param}} props */
export function Field(props) {
  const { param, value, onChange } = props;
  const id = 'p-' + param.flag;
  return html`<div class="field"><label for=${id}>${labelOf(param.flag)}</label>
    ${param.values
      ? html`<select id=${id} value=${value} onChange=${onValue(onChange)}>${param.values.map((v) => html`<option value=${v}>${v}</option>`)}</select>`
      : html`<${TextBox} ...${props} id=${id} />`}
    <p class="hint">${sentence(param.help)}</p>
  </div>`;
}

/** @param {TabProps & {protocol: Protocol}} props */
export function Faults({ state, protocol, onState }) {
  const enabled = enabledFaults(state, protocol);
  const toggle = (/** @type {string} */ kind) => {
    if (!enabled.delete(kind)) enabled.set(kind, kind);
    onState({ ...state, faults: [...enabled.values()].join(',') || 'none', note: null, step: null }, true);
  };
  return protocol.faults.length > 0 && html`<fieldset class="faults"><legend>Faults that the checker injects</legend>
    ${protocol.faults.map(({ kind, help }) => html`<label class="check" key=${kind}>
      <input type="checkbox" name=${kind} checked=${enabled.has(kind)} onChange=${() => toggle(kind)} />
      <span>${enabled.get(kind) ?? kind} <span class="hint">${help}</span></span></label>`)}
  </fieldset>`;
}

/** @param {TabProps & {protocol: Protocol}} props */
export function Timing({ state, protocol, onState }) {
  return (protocol.durations.length > 0 || state.timing === 'bounded') && html`<${Choice} legend="Check with" name="timing" value=${state.timing || protocol.timing}
    options=${[['bounded', 'These durations'], ['any', 'Any timing']]} onPick=${(/** @type {string} */ timing) => onState({ ...state, timing, note: null, step: null }, true)} />`;
}

/** A guard other than the usual fencing is a third option. @param {{state: State, protocol: Protocol, onPick: (guard: string) => void}} props */
export function Fencing({ state, protocol, onPick }) {
  const guard = valueOf(state, protocol, 'guard');
  const options = [['none', 'Off'], ['reject-lower', 'On']];
  if (!options.some(([value]) => value === guard)) options.push([guard, guard]);
  return html`<${Choice} legend="Fencing" name="guard" value=${guard} options=${options} onPick=${onPick} />`;
}
