// @ts-check
// What a run comes to, and at which step.

import { sentence } from './parts.js';

/** @param {Run} run */
export const lastOf = (run) => run.view.steps.length;

/** @param {Write} write */
export const toneOf = (write) => (!write.accepted ? 'fenced' : write.stale ? 'bad' : 'good');

/** @type {Params} */
export const signs = { bad: '✗', fenced: '⊘', good: '✓' };

/** A run ends at its most severe violation, so the last one counts. @param {Run} run */
export function outcomeOf({ violations, writes, view }) {
  const violation = violations.find((v) => v.step === violations.at(-1)?.step);
  if (violation) {
    const stale = writes.some((w) => w.step === violation.step && toneOf(w) === 'bad');
    return { tone: 'bad', step: violation.step, title: stale ? 'stale write accepted' : `${violation.property} violated`, text: sentence(violation.why || violation.says) };
  }
  const stale = writes.find((w) => toneOf(w) === 'bad');
  if (stale) return { tone: 'bad', step: stale.step, title: 'stale write accepted', text: sentence(stale.reason) };
  const rejected = writes.find((w) => !w.accepted);
  if (rejected) {
    return { tone: 'fenced', step: rejected.step, title: `${rejected.stale ? 'stale ' : ''}write rejected`, text: `Storage rejects ${rejected.client}'s write: ${rejected.reason}.` };
  }
  return { tone: 'good', step: writes.at(-1)?.step ?? view.steps.length, title: 'no stale write', text: 'This schedule violates no property.' };
}

/** Resolves a selected step within a run. @param {Run} run @param {State['step']} step */
export const stepIn = (run, step) => Math.max(0, Math.min(lastOf(run), step ?? outcomeOf(run).step));
