// @ts-check
// The URL fragment, which holds the state of the current tab. It is untrusted input:
// invalid values are reported and ignored.

import { languageNames } from './labels.js';
import { bounds, flagsOf, hasFault, initial, paramOf, problemOf, protocolOf, without } from './state.js';

const version = '1';
const maxLength = 120_000; // fits the largest playground text, even if it does not compress

export const tabs = ['race', 'lessons', 'queue', 'redlock', 'code', 'playground'];

// A parameter is written as "p.flag" if its flag is one of these keys, or is a user's own.
const reserved = ['v', 'protocol', 'faults', 'stop', 'for', 'jump', 'jumps', 'properties', 'timing', 'show', 'pair', 'lesson', 'step', 'tab', 'src', 'language', 'file', 'client'];
const keyOf = (/** @type {string} */ flag) => (reserved.includes(flag) ? `p.${flag}` : flag);

/** @param {State} state */
export function fragmentOf(state) {
  const own = state.tab === 'playground';
  const pairs = Object.entries({
    v: version,
    protocol: state.protocol,
    ...Object.fromEntries(Object.entries(state.params).map(([flag, value]) => [own ? `p.${flag}` : keyOf(flag), value])),
    faults: state.faults,
    stop: !own && state.stop,
    for: state.stop in bounds && state.for,
    jump: state.jump,
    jumps: state.jump && String(state.jumps || 1),
    properties: state.properties.join(','),
    timing: (own || state.timing !== 'bounded') && state.timing,
    show: state.show !== 'schedule' && state.show,
    pair: !state.compare && 'off',
    lesson: state.lesson,
    language: state.language,
    file: state.file,
    client: !state.fence && 'unfenced',
    step: String(state.step ?? ''),
    tab: state.tab,
    checked: state.checked && 'yes',
    draft: state.draft,
    src: state.source,
  }).flatMap(([key, value]) => (value ? [[key, value]] : []));
  return '#' + new URLSearchParams(pairs).toString().replaceAll('%2C', ',').replaceAll('%3D', '=');
}

/** @param {string} text */
const quoted = (text) => '“' + (text.length > 60 ? text.slice(0, 60) + '…' : text).replace(/\p{C}/gu, '\ufffd') + '”';

/** @param {string} text @param {string[]} ignored */
function pairsOf(text, ignored) {
  /** @type {Map<string, string>} */
  const pairs = new Map();
  for (const [key, value] of new URLSearchParams(text)) {
    if (pairs.has(key)) ignored.push(`${quoted(key)} appears twice; the first is used`);
    else pairs.set(key, value);
  }
  return pairs;
}

/** @param {string} text @param {(kind: string) => boolean} known */
function faultsProblem(text, known) {
  const valid = ['', 'none', 'default'].includes(text) || text.split(',').every((f) => /^[\w-]+(=\d{1,3})?$/.test(f) && known(f.split('=')[0]));
  return valid ? '' : 'a list of this protocol’s faults, such as pause=1,delay';
}

/** Parses a fragment. `ignored` says what was not used, and why. @param {string} fragment @param {Catalog} catalog */
export function stateOf(fragment, catalog) {
  /** @type {string[]} */
  const ignored = [];
  if (fragment.length <= 1) return { state: initial(catalog), ignored };
  if (fragment.length > maxLength) return { state: initial(catalog), ignored: [`the link is longer than ${maxLength} characters`] };
  const pairs = pairsOf(fragment.slice(1), ignored);
  if (pairs.get('v') !== version) return { state: initial(catalog), ignored: [`this page reads only links of version ${version}`] };
  pairs.delete('v');

  /** Removes a key, and returns its value if valid. @param {string} key @param {Partial<Param> | ((value: string) => string)} rule */
  const take = (key, rule = () => '') => {
    const value = pairs.get(key);
    if (value === undefined) return undefined;
    pairs.delete(key);
    const problem = typeof rule === 'function' ? rule(value) : problemOf(rule, value);
    if (problem) ignored.push(`${key}: ${quoted(value)} is not ${problem}`);
    return problem ? undefined : value;
  };
  const oneOf = (/** @type {string[]} */ values) => ({ kind: 'choice', values });

  const bare = [...pairs.keys()].every((key) => key === 'protocol');
  const tab = take('tab', oneOf(tabs)) ?? 'race';
  const state = { ...initial(catalog, tab === 'playground' ? tab : 'race'), tab };
  if (tab === 'playground') {
    state.source = take('src') ?? '';
    state.draft = take('draft') ?? '';
    state.checked = Boolean(take('checked', oneOf(['yes'])));
    state.faults = take('faults', (text) => faultsProblem(text, () => true)) ?? '';
    state.params = Object.fromEntries([...pairs.keys()].filter((key) => key.startsWith('p.')).map((key) => [key.slice(2), take(key) ?? '']));
  } else {
    const protocol = protocolOf(catalog, take('protocol', oneOf(catalog.protocols.map((p) => p.name))) ?? state.protocol);
    const changed = protocol.name !== state.protocol;
    state.protocol = protocol.name;
    if (changed || !bare) state.params = {};
    for (const param of flagsOf(protocol)) {
      const fixed = protocol.fixed[param.flag];
      // A default carried over from a related protocol can be a formula, such as ttl/2.
      const isDefault = (/** @type {string} */ text) => catalog.protocols.some((p) => p.spec === protocol.spec && paramOf(p, param.flag)?.default === text);
      const value = take(keyOf(param.flag), fixed ? oneOf([fixed]) : (text) => (isDefault(text) ? '' : problemOf(param, text)));
      if (value) state.params[param.flag] = value;
    }
    state.faults = take('faults', (text) => faultsProblem(text, (kind) => hasFault(protocol, kind))) ?? (changed || pairs.has('stop') ? '' : state.faults);
    const stops = [...Object.keys(bounds), 'none', ...(tab === 'queue' ? ['crash'] : [])];
    state.stop = take('stop', oneOf(stops)) ?? state.stop;
    state.for = take('for', { kind: 'time' }) ?? state.for;
    state.jump = take('jump', { kind: 'time' }) ?? '';
    state.jumps = Number(take('jumps', { kind: 'number', lo: 1, hi: 7 }) ?? 0);
    state.params = without(state.params, [bounds[state.stop], state.jump && 'max-jump']);
    const known = (/** @type {string} */ name) => catalog.properties.some((p) => p.name === name);
    state.properties = [...new Set(take('properties', (text) => (text.split(',').every(known) ? '' : 'a list of known properties'))?.split(','))];
    state.show = take('show', oneOf(['schedule', 'every', 'auto'])) === 'every' ? 'every' : 'schedule';
    state.compare = !take('pair', oneOf(['off']));
    state.lesson = take('lesson', oneOf(catalog.lessons.map((l) => l.id))) ?? '';
    state.language = take('language', oneOf(Object.keys(languageNames))) ?? '';
    state.file = take('file') ?? '';
    state.fence = !take('client', oneOf(['unfenced']));
  }
  state.timing = take('timing', oneOf(['bounded', 'any'])) ?? state.timing;
  const step = take('step', { kind: 'number', hi: 100_000 });
  state.step = step ? Number(step) : null;
  return { state, ignored: ignored.concat([...pairs.keys()].map((key) => `${quoted(key)} is not a setting of ${state.protocol || 'the playground'}`)) };
}

/** Compresses a text for a link: deflate, then base64url. @param {string} text */
export async function pack(text) {
  const bytes = await new Response(new Blob([text]).stream().pipeThrough(new CompressionStream('deflate'))).arrayBuffer();
  return btoa(Array.from(new Uint8Array(bytes), (byte) => String.fromCharCode(byte)).join('')).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/** Reverses pack. It throws if the data is damaged or expands past the limit. @param {string} packed @param {number} limit */
export async function unpack(packed, limit) {
  const bytes = Uint8Array.from(atob(packed.replaceAll('-', '+').replaceAll('_', '/')), (c) => c.charCodeAt(0));
  let text = '';
  await new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate')).pipeThrough(new TextDecoderStream()).pipeTo(new WritableStream({
    write(chunk) {
      text += chunk;
      if (text.length > limit) throw new RangeError('too large');
    },
  }));
  return text;
}
