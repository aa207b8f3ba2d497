// @ts-check
// Decides, for every tab, whether a result is out of date. It is so from the moment that a control
// changes: until the change has reached the request, and then until the engine has responded.

import { createContext, html, useContext, useLayoutEffect, useRef, useState } from './vendor/preact.js';
import { fresh, useQuery } from './hooks.js';

const Pending = createContext({ count: 0, setCount: (/** @type {(count: number) => number} */ _update) => {} });

/** Counts the controls that show something which the requests lack. @param {{children: unknown}} props */
export function PendingChanges({ children }) {
  const [count, setCount] = useState(0);
  return html`<${Pending.Provider} value=${{ count, setCount }}>${children}<//>`;
}

/** Marks all results as out of date while a control is ahead of the requests, as with an invalid text. @param {boolean} isAhead */
export function usePendingChange(isAhead) {
  const { setCount } = useContext(Pending);
  useLayoutEffect(() => {
    if (!isAhead) return undefined;
    setCount((n) => n + 1);
    return () => setCount((n) => n - 1);
  }, [isAhead]);
}

export const useHasPendingChange = () => useContext(Pending).count > 0;

/**
 * Like useQuery, for a result that the page shows. It is also stale during a pending change, and it
 * goes once the request is about another lock or spec.
 * @template {keyof Results} Op
 * @param {Backend} backend @param {Op} op @param {{setup: Setup} & Record<string, unknown> | null} body @param {Parameters<typeof useQuery>[3]} [options]
 * @returns {Query<Results[Op]>}
 */
export function useResult(backend, op, body, options) {
  const query = useQuery(backend, op, body, options);
  const isPending = useHasPendingChange();
  const asked = body?.setup.source ?? body?.setup.protocol;
  const lock = useRef(asked);
  if (fresh(query)) lock.current = asked;

  const isAboutAnother = body !== null && asked !== lock.current;
  if (isAboutAnother) return { ...query, result: undefined, stale: false };
  return { ...query, stale: query.stale || (isPending && query.result !== undefined) };
}
