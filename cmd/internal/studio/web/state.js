// @ts-check
// The settings of a tab, their transitions, and the engine requests they stand for.

import { durationOf, secondsOf } from './time.js';

/** The duration that bounds each fault that a schedule can contain. @type {Params} */
export const bounds = { pause: 'max-pause', freeze: 'max-pause', delay: 'max-delay' };

/** The flag for the length of the whole job. */
export const jobTime = 'job-time';

/** The flag for the length of one of its steps, which follows from that. */
export const work = 'work';

/** @param {Catalog} catalog @param {string} [name] */
export const protocolOf = (catalog, name) => catalog.protocols.find((p) => p.name === name) ?? catalog.protocols[0];

/** @param {Protocol} protocol */
export const flagsOf = (protocol) => [...protocol.params, ...protocol.durations];

/** @param {Protocol} protocol @param {string} flag */
export const paramOf = (protocol, flag) => flagsOf(protocol).find((p) => p.flag === flag);

/** @param {Protocol} protocol @param {string} kind */
export const hasFault = (protocol, kind) => protocol.faults.some((f) => f.kind === kind);

/** Names a kind of fault as the terminal does: "a client pause". @param {Protocol} protocol @param {string} kind */
export const faultName = (protocol, kind) => protocol.faults.find((f) => f.kind === kind)?.name ?? kind;

/** @param {Pick<State, 'params'>} state @param {Protocol} protocol @param {string} flag */
export const valueOf = (state, protocol, flag) => (Object.hasOwn(state.params, flag) ? state.params[flag] : paramOf(protocol, flag)?.default ?? '');

/** A time in seconds that clearly outlasts the lease; 0 if there is no lease. @param {State} state @param {Protocol} protocol */
export const pastLease = (state, protocol) => 1.5 * secondsOf(valueOf(state, protocol, protocol.lease)) || 0;

/** @param {Params} params @param {string[]} flags */
export const without = (params, flags) => Object.fromEntries(Object.entries(params).filter(([flag]) => !flags.includes(flag)));

/** Says what a value must be, or '' if it is valid. @param {Partial<Param>} param @param {string} value */
export function problemOf({ kind, values = [], lo = 0, hi = Infinity }, value) {
  switch (kind) {
    case 'choice':
      return values.includes(value) ? '' : `one of ${values.slice(0, 12).join(', ')}${values.length > 12 ? ', …' : ''}`;
    case 'number':
      return /^-?\d{1,9}$/.test(value) && Number(value) >= lo && Number(value) <= hi ? '' : `a number from ${lo} to ${hi}`;
    case 'rate':
      return /^\d{1,6}(\.\d{1,6})?(%|ppm)$/.test(value) ? '' : 'a rate such as 0.1%';
    default:
      return Number.isFinite(secondsOf(value)) ? '' : 'a duration such as 10s or 250ms';
  }
}

/** "pause=1" → "pause". @param {string} fault */
const kindOf = (fault) => fault.split('=')[0];

/** The faults that the checker may inject: "pause" → "pause=1". @param {Pick<State, 'faults'>} state @param {Protocol} protocol */
export function enabledFaults({ faults }, protocol) {
  const list = ['', 'default'].includes(faults) ? protocol.enabledFaults : faults;
  return new Map(list.split(',').filter((f) => f && f !== 'none').map((f) => [kindOf(f), f]));
}

/** The faults that happen in the schedule, such as "pause=1". @param {State} state */
const scheduleFaults = ({ stop, jump, jumps }) => [stop === 'none' ? '' : `${stop}=1`, jump && `clock-jump=${jumps || 1}`].filter(Boolean);

/** The faults whose kinds do not happen in the schedule. @param {State} state @param {Iterable<string>} faults */
export const unscheduled = (state, faults) => [...faults].filter((f) => !scheduleFaults(state).map(kindOf).includes(kindOf(f)));

/**
 * The faults that stay when the schedule changes: those that the user chose, or the special
 * fault that the lock is about.
 * @param {State} state @param {Protocol} protocol
 */
function lastingFaults(state, protocol) {
  const ordinaryDefaults = state.faults === '' && isAboutPauses(protocol);
  return ordinaryDefaults ? [] : unscheduled(state, enabledFaults(state, protocol).values());
}

/** Checks the faults of the schedule, and some others. @param {State} state @param {string[]} others @returns {State} */
export const withFaults = (state, others) => ({
  ...state, faults: [...scheduleFaults(state), ...unscheduled(state, others)].join(',') || 'none', step: null,
});

/** Reports whether the exhaustive check includes the faults of the schedule. @param {State} state @param {Protocol} protocol */
export function coversSchedule(state, protocol) {
  const enabled = enabledFaults(state, protocol);
  const allows = (/** @type {string} */ kind, /** @type {number} */ n) => enabled.has(kind) && Number(enabled.get(kind)?.split('=')[1] ?? n) >= n;
  return (state.stop === 'none' || allows(state.stop, 1)) && (!state.jump || allows('clock-jump', state.jumps || 1));
}

/** Changes the schedule, and its faults in the check. @param {State} state @param {Protocol} protocol @param {Partial<State>} change */
export const withSchedule = (state, protocol, change) => withFaults({ ...state, ...change }, lastingFaults(state, protocol));

/**
 * Changes parameters. If the protocol fixes one of them, as ttl-fencing fixes its
 * guard, it switches to the closest protocol that allows the change, with otherwise equal values.
 * @param {State} state @param {Catalog} catalog @param {Params} change @returns {State}
 */
export function withParams(state, catalog, change) {
  const protocol = protocolOf(catalog, state.protocol);
  const next = { ...state, params: { ...state.params, ...change }, step: null };
  const allows = (/** @type {Protocol} */ p) => Object.entries(p.fixed).every(([flag, value]) => valueOf(next, protocol, flag) === value);
  if (allows(protocol)) return next;
  const candidates = catalog.protocols.filter((p) => p.spec === protocol.spec && isAboutPauses(p) && allows(p));
  const [general] = candidates.sort((p, q) => Object.keys(q.fixed).length - Object.keys(p.fixed).length);
  if (!general) return next;
  const carried = flagsOf(protocol).filter((p) => p.default !== paramOf(general, p.flag)?.default);
  return {
    ...next, protocol: general.name, faults: state.faults || protocol.enabledFaults,
    params: { ...Object.fromEntries(carried.map((p) => [p.flag, p.default])), ...next.params },
  };
}

/**
 * The job time that its field shows. It is empty if the job may take any time, as under a lease
 * that is renewed, or if a link gives the work time instead.
 * @param {State} state
 */
export const jobTimeOf = ({ params, assumedJob }) => params[jobTime] ?? (params[work] ? '' : assumedJob);

/** Reports whether the tab has a control for the lease or the job time. @param {State} state @param {string} flag */
export const isOffered = ({ inactive }, flag) => inactive?.includes(flag) === false;

/**
 * The parameters of a request. A control gives its value even if that is the default, because
 * `check` treats a given lease or job time differently. Without its control, a value stays out.
 * @param {State} state @param {Protocol} protocol @returns {Params}
 */
function shownParams(state, protocol) {
  const shown = Object.entries({ [protocol.lease]: valueOf(state, protocol, protocol.lease), [jobTime]: jobTimeOf(state) });
  const given = shown.filter(([flag, value]) => value && isOffered(state, flag));
  return { ...without(state.params, state.inactive ?? []), ...Object.fromEntries(given) };
}

/** Sets the job's length, or for '' leaves it to the lock's default. @param {State} state @param {string} length @returns {State} */
export const withJobTime = (state, length) => ({
  ...state, params: length ? { ...state.params, [jobTime]: length } : without(state.params, [jobTime]),
});

/** @type {State} */
const blank = {
  tab: 'race', protocol: '', params: {}, faults: '', properties: [], timing: 'bounded', stop: 'none', for: '15s',
  jump: '', jumps: 0, show: 'schedule', compare: true, lesson: '', step: null, note: null, inactive: null, assumedJob: '',
  source: '', draft: '', checked: false, language: '', file: '', fence: true, isBorrowed: false,
};

/** @param {Preset} preset @returns {State} */
export const ofPreset = ({ setup, script, timing = blank.timing }) => ({
  ...blank, ...setup, timing, params: without(setup.params, [bounds[script.stop], 'max-jump']),
  stop: script.stop, for: script.for || blank.for, jump: script.jump ?? '', jumps: script.nodes ?? 0,
});

/** The state that runs a check and shows its counterexample. @param {CheckRequest} request @param {Catalog} catalog @returns {State} */
export function ofCheck({ setup, timing, properties }, catalog) {
  const protocol = protocolOf(catalog, setup.protocol);
  const state = { ...blank, ...setup, params: setup.params ?? {}, timing, properties: properties ?? [], show: 'every' };
  const stop = Object.keys(bounds).find((kind) => enabledFaults(state, protocol).has(kind));
  if (!stop) return state;
  // An untimed check has no pause length, so choose one that outlasts the lease.
  const long = timing === 'any' && pastLease(state, protocol);
  return { ...state, stop, for: long ? durationOf(long) : valueOf(state, protocol, bounds[stop]) || blank.for, params: without(state.params, [bounds[stop]]) };
}

/** Reports whether fencing can repair a lock. Redlock's tokens are only designs to study. @param {Protocol} protocol */
export const hasToken = (protocol) => protocol.family !== 'quorum' && Boolean(paramOf(protocol, 'guard')?.values?.includes('reject-lower'));

/** Reports whether a pause tells a protocol's story, rather than a special fault or property. @param {Protocol} protocol */
export function isAboutPauses(protocol) {
  const kinds = [...enabledFaults({ faults: '' }, protocol).keys()];
  if (paramOf(protocol, 'hits')?.default === 'waiters') return false; // its holder never pauses
  const aboutProperty = protocol.properties && !protocol.base; // a product only inherits its list
  return protocol.defaultFaults === 'default' ||
    (!aboutProperty && kinds.includes('pause') && kinds.every((kind) => ['pause', 'delay', 'crash'].includes(kind)));
}

/** The state whose verdict is that of `lockcheck check NAME`. @param {string} name @param {Catalog} catalog @returns {State} */
export function ofProtocol(name, catalog) {
  const state = ofCheck({ setup: { protocol: name, params: {}, faults: '' }, timing: 'any' }, catalog);
  return isAboutPauses(protocolOf(catalog, name)) ? { ...state, show: 'schedule' } : state;
}

/**
 * The lease, the job time and the fencing that the user chose for one protocol, in the flags of another.
 * @param {State} state @param {Protocol} from @param {Protocol} to @returns {Params}
 */
function keptParams(state, from, to) {
  const lease = state.params[from.lease];
  const fenced = state.params.guard === 'reject-lower';
  const canFence = hasToken(to) && paramOf(to, 'guard')?.default === 'none';
  const job = paramOf(to, jobTime) ? only(state.params, [jobTime]) : {};
  return { ...job, ...(lease && to.lease ? { [to.lease]: lease } : {}), ...(fenced && canFence ? { guard: 'reject-lower' } : {}) };
}

/**
 * Asks the Race tab's question of another protocol. One that is about a special fault, or lacks
 * a fault of the schedule, opens with its own check.
 * @param {State} state @param {Catalog} catalog @param {string} name @returns {State}
 */
export function withProtocol(state, catalog, name) {
  const [from, to] = [protocolOf(catalog, state.protocol), protocolOf(catalog, name)];
  const own = { ...ofProtocol(name, catalog), params: keptParams(state, from, to), compare: state.compare };
  const untouched = state.faults === '' && state.timing === 'any';
  const hasKind = (/** @type {string} */ fault) => hasFault(to, kindOf(fault));
  const fitsJump = !state.jump || to.family === from.family;
  const fits = isAboutPauses(to) && to.durations.length > 0 && scheduleFaults(state).every(hasKind) && fitsJump;
  if (untouched || !fits) return own.params[to.lease] ? { ...own, for: state.for } : own;

  const { stop, for: length, jump, jumps, timing } = state;
  const chosenFaults = state.faults === '' ? [] : lastingFaults(state, from);
  return withFaults({ ...own, stop, for: length, jump, jumps, timing }, chosenFaults.filter(hasKind));
}

/**
 * Applies the controls of the Queue or Redlock tab to another lock, which adds the special fault that it is about.
 * @param {State} controls only what those controls show @param {Protocol} to @returns {State}
 */
export function withLock(controls, to) {
  const next = { ...controls, protocol: to.name, params: without(controls.params, Object.keys(to.fixed)), faults: '' };
  return withSchedule(next, to, {});
}

/** Keeps some parameters. @param {Params} params @param {string[]} flags */
export const only = (params, flags) => Object.fromEntries(Object.entries(params).filter(([flag]) => flags.includes(flag)));

/** Opens the Code tab on the lock of another tab. @param {State} state @returns {State} */
export const ofLock = ({ protocol, params }) => ({ ...blank, tab: 'code', protocol, params: without(params, [jobTime]), isBorrowed: true });

/** The state in which a tab first opens. @param {Catalog} catalog @returns {State} */
export function initial(catalog, tab = 'race') {
  switch (tab) {
    case 'playground':
      return { ...blank, tab, timing: '' };
    case 'queue':
      return { ...blank, tab, protocol: 'zkqueue', faults: 'none', timing: 'any' };
    case 'redlock':
      return { ...ofPreset(catalog.presets.find((p) => p.setup.protocol === tab) ?? catalog.presets[0]), tab };
    default:
      return { ...ofPreset(catalog.presets[0]), tab };
  }
}

/** @param {State} state @param {Preset} preset @param {Protocol} protocol */
export function isPreset(state, preset, protocol) {
  const other = ofPreset(preset);
  return other.protocol === state.protocol && JSON.stringify(scriptOf(other)) === JSON.stringify(scriptOf(state)) &&
    flagsOf(protocol).every((p) => valueOf(other, protocol, p.flag) === valueOf(state, protocol, p.flag));
}

/** @param {State} state @returns {Script} */
const scriptOf = ({ stop, for: length, jump, jumps }) => ({ stop, for: bounds[stop] ? length : '0s', ...(jump ? { jump, nodes: jumps || 1 } : {}) });

/** The request for the one schedule that the settings describe. @param {State} state @param {Protocol} protocol */
export const runRequest = (state, protocol) => ({
  setup: { protocol: state.protocol, params: shownParams(state, protocol), faults: '' },
  script: scriptOf(state),
});

/**
 * Drops the durations, for a check of any timing. One that turns on a feature stays, or that check would be of another lock.
 * @param {Params} params @param {Protocol} protocol
 */
export const withoutTiming = (params, protocol) => without(params, protocol.durations.filter((d) => !d.impliesFeature).map((d) => d.flag));

/** The flag that bounds the selected fault, or ''. @param {State} state @param {Protocol} protocol */
export const boundOf = (state, protocol) => paramOf(protocol, bounds[state.stop])?.flag ?? '';

/**
 * The request to check every schedule. The schedule's exact durations become upper bounds of the faults that it checks.
 * @param {State} state @param {Protocol} protocol @returns {CheckRequest}
 */
export function checkRequest(state, protocol, timing = state.timing) {
  let params = shownParams(state, protocol);
  const checks = (/** @type {string} */ kind) => enabledFaults(state, protocol).has(kind);
  if (boundOf(state, protocol) && checks(state.stop)) params[boundOf(state, protocol)] = state.for;
  if (state.jump && paramOf(protocol, 'max-jump') && checks('clock-jump')) params['max-jump'] = state.jump;
  if (timing === 'any') params = withoutTiming(params, protocol);
  return { setup: { protocol: state.protocol, params, faults: state.faults }, timing, properties: state.properties };
}
