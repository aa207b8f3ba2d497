// @ts-check
// Asks the engine whether the lease and the job time do anything for a lock.

import { useQuery } from './hooks.js';
import { usePendingChange } from './results.js';
import { jobTime, only, paramOf } from './state.js';

/**
 * Returns the state of a tab that has controls for the lease and the job time, with `inactive` set.
 * @param {Backend} backend @param {State} state @param {Protocol} protocol @returns {State}
 */
export function useOfferedControls(backend, state, protocol) {
  // Any values will do for the two, and with fixed ones a moving slider sends no request.
  const samples = Object.entries({ [protocol.lease]: paramOf(protocol, protocol.lease)?.default, [jobTime]: '1s' }).filter(([flag]) => paramOf(protocol, flag));
  const params = { ...only(state.params, protocol.params.map((p) => p.flag)), ...Object.fromEntries(samples) };
  const request = { setup: { protocol: protocol.name, params, faults: 'all' }, timing: 'bounded' };
  const query = useQuery(backend, 'inspect', samples.length > 0 ? request : null, { live: true });
  usePendingChange(query.busy);

  const unused = query.error ? [] : query.result?.inactive ?? []; // the check reports the error
  return { ...state, inactive: [protocol.lease, jobTime].filter((flag) => !paramOf(protocol, flag) || unused.includes(flag)) };
}
