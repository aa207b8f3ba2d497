// @ts-check
// Hooks for engine requests and window events.

import { createContext, useLayoutEffect, useRef, useState } from './vendor/preact.js';

/** Counts how often the settings were replaced as a whole: by a button, a link, Back or Forward. */
export const Replacements = createContext(0);

/** Repeats every failed request of the page, since one cause, such as a stopped server, fails many. */
const retryFailed = () => window.dispatchEvent(new Event('retry'));

/**
 * Sends a request, and again whenever its body changes. The previous result stays,
 * marked stale, until a new one arrives.
 *
 * A change normally aborts the running request and waits `wait` milliseconds. With
 * `live` the running request finishes and the latest follows, so that results keep
 * coming while a slider moves.
 *
 * @template {keyof Results} Op
 * @param {Backend} backend
 * @param {Op} op
 * @param {object | null} body null sends nothing
 * @param {{wait?: number, live?: boolean, onProgress?: (all: Progress[], key: string) => void}} options
 * @returns {Query<Results[Op]>}
 */
export function useQuery(backend, op, body, { wait = 0, live = false, onProgress } = {}) {
  const [got, set] = useState(/** @type {Partial<Query<Results[Op]>> & {key?: string, resultKey?: string}} */ ({}));
  const [attempt, setAttempt] = useState(0);
  const running = useRef(new AbortController());
  const wanted = body ? JSON.stringify(body) : '';
  const key = live && got.busy && got.key ? got.key : wanted;
  useLayoutEffect(() => {
    set(({ result, resultKey }) => ({ result, resultKey, key, busy: key !== '' }));
    if (key === '') return undefined;
    const controller = running.current = new AbortController();
    const { signal } = controller;
    const merge = (/** @type {typeof got} */ change) => signal.aborted || set((was) => ({ ...was, ...change }));
    /** @type {Progress[]} */
    const reports = [];
    const flush = () => {
      merge({ progress: reports.at(-1) });
      const all = reports.splice(0);
      if (!signal.aborted) onProgress?.(all, key);
    };
    const send = () => backend.ask(op, JSON.parse(key), { signal, onProgress: (p) => reports.push(p) === 1 && requestAnimationFrame(flush) }).then(
      (result) => {
        merge({ busy: false, result, resultKey: key });
        window.dispatchEvent(new Event('responded'));
      },
      (error) => merge({ busy: false, error: error.field ? error : Object.assign(error, { retry: retryFailed }) }),
    );
    const timer = got.result && wait ? setTimeout(send, wait) : void send();
    return () => {
      clearTimeout(timer);
      controller.abort();
    };
  }, [backend, op, key, attempt]);
  useWindow('retry', () => got.error?.retry && setAttempt(attempt + 1));
  useWindow('responded', () => got.error?.isUnreachable && setAttempt(attempt + 1));
  return {
    ...(got.key === wanted ? got : { result: got.result }),
    busy: got.key === wanted ? Boolean(got.busy) : wanted !== '',
    stale: got.result !== undefined && got.resultKey !== wanted,
    retry() {
      setAttempt(attempt + 1);
      retryFailed();
    },
    cancel() {
      running.current.abort();
      set((was) => ({ ...was, busy: false, cancelled: true }));
    },
  };
}

/** The result of a query, unless it is stale. @template T @param {Query<T>} query */
export const fresh = (query) => (query.stale ? undefined : query.result);

/** Gives long-lived callbacks the value of the latest render. @template T @param {T} value */
export function useLatest(value) {
  const ref = useRef(value);
  ref.current = value;
  return ref;
}

/**
 * @template {keyof WindowEventMap} Name
 * @param {Name} name
 * @param {(event: WindowEventMap[Name]) => void} listener
 */
export function useWindow(name, listener) {
  const latest = useLatest(listener);
  useLayoutEffect(() => {
    const controller = new AbortController();
    window.addEventListener(name, (event) => latest.current(event), { signal: controller.signal });
    return () => controller.abort();
  }, [name]);
}

/** Renders a component again after each event, because it reads something outside its state. @param {keyof WindowEventMap} name */
export function useRerenderOn(name) {
  const [, setCount] = useState(0);
  useWindow(name, () => setCount((n) => n + 1));
}
