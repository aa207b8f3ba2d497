// @ts-check
// Asks the engine whether the lease and the job time do anything for a lock, and which job it assumes.

import { useQuery } from './hooks.js';
import { usePendingChange } from './results.js';
import { jobTime, paramOf, without } from './state.js';

/**
 * Returns the state of a tab that has controls for the lease and the job time, with `inactive` and `assumedJob` set.
 * @param {Backend} backend @param {State} state @param {Protocol} protocol @returns {State}
 */
export function useOfferedControls(backend, state, protocol) {
  // The assumed job may follow from the lease. All faults count, so that no control comes and goes with them.
  const lease = paramOf(protocol, protocol.lease);
  const params = { ...(lease && { [lease.flag]: lease.default }), ...without(state.params, [jobTime]) };
  const request = { setup: { protocol: protocol.name, params, faults: 'all' }, timing: 'bounded' };
  const query = useQuery(backend, 'inspect', protocol.durations.length > 0 ? request : null, { live: true });
  usePendingChange(query.busy);

  // The check reports an error itself, and meanwhile the controls stay.
  const inactive = [protocol.lease, jobTime].filter((flag) => !paramOf(protocol, flag) || query.result?.inactive.includes(flag));
  return { ...state, inactive, assumedJob: query.error ? '' : query.result?.jobTime ?? '' };
}
