// @ts-check
// The sides of the Race tab: each has a check, and the run that illustrates it.

import { useLayoutEffect, useState } from './vendor/preact.js';
import { fresh } from './hooks.js';
import { useResult } from './results.js';
import { checkRequest, coversSchedule, protocolOf, runRequest } from './state.js';
import { evidenceOf, useCheck, useShown } from './verdict.js';

/**
 * Plays the schedule of some settings, checks all others, and chooses the run to show.
 * @param {TabProps} props
 * @param {State | null} state null asks for nothing
 * @param {{selected: boolean}} options
 */
export function useSide({ backend, catalog }, state, { selected }) {
  const protocol = protocolOf(catalog, state?.protocol);
  const schedule = useResult(backend, 'run', state && protocol.scripted ? runRequest(state, protocol) : null, { live: true });
  // When the page opens, the selected schedule has the engine to itself.
  const [started, setStarted] = useState(false);
  useLayoutEffect(() => setStarted(started || !selected || !schedule.busy), [schedule.busy]);
  const excluded = Boolean(state && !coversSchedule(state, protocol));
  // The other side has no verdict bar, and only shows the exceptions to a SAFE.
  const explained = selected ? undefined : excluded ? [] : ['safe'];
  const request = state && started ? checkRequest(state, protocol) : null;
  const check = useCheck(backend, request, explained);
  const shown = useShown(schedule, check, !protocol.scripted || state?.show === 'every');
  const unplayable = protocol.unscripted ?? shown.unplayable;
  const evidence = { ...evidenceOf(check), busy: check.query.busy || !started, excluded };
  return { ...shown, run: !unplayable || shown.isFound ? shown.run : undefined, check, evidence, started, unplayable, request };
}

/**
 * Gives a SAFE side its example, if it has no schedule or the other side shows a counterexample. The example
 * follows that. The schedule would end well for another reason, as if fencing had kept a session alive.
 * @param {Backend} backend @param {ReturnType<typeof useSide>} side @param {ReturnType<typeof useSide>} opposite
 */
export function useExample(backend, side, opposite) {
  const isWanted = side.check.result?.verdict === 'safe' && (opposite.isFound || Boolean(side.unplayable));
  const query = useResult(backend, 'check', isWanted && side.request ? { ...side.request, brief: true, example: true } : null);
  const hasNone = fresh(query) !== undefined && !query.result?.example;
  if (!isWanted || hasNone) return { ...side, example: false };
  return { ...side, run: query.result?.example, stale: query.stale, busy: side.busy || query.busy, error: side.error ?? query.error, example: true };
}

/** Who acts in each step, when, and with which fault. @param {Run} run */
const eventsOf = ({ view, moments }) => view.steps.map((step, i) => `${view.parties[step.lane].name} ${moments[i + 1].seconds} ${step.fault ?? ''}`);

/** Reports whether two runs follow one script, or else agree until one of them ends. @param {Run} one @param {Run} other */
export function isSameSchedule(one, other) {
  const areScripted = one.intro !== '' && other.intro !== '';
  const [shorter, longer] = [eventsOf(one), eventsOf(other)].sort((p, q) => p.length - q.length);
  return areScripted || shorter.every((event, i) => event === longer[i]);
}
