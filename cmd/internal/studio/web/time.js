// @ts-check
// Durations: as the command line takes them, as seconds, and for display.

/** @type {Record<string, number>} */
const units = { ns: 1e-9, us: 1e-6, µs: 1e-6, ms: 1e-3, s: 1, m: 60, h: 3600 };

/** Parses a duration; NaN if it is invalid. @param {string} text */
export function secondsOf(text) {
  if (text === '0') return 0;
  const found = /^(\d{1,12}(?:\.\d{1,9})?)(ns|us|µs|ms|s|m|h)$/.exec(String(text).trim());
  return found ? Number(found[1]) * units[found[2]] : NaN;
}

/** Normalises a typed duration: "10" and "10 s" become "10s". @param {string} text */
export const withUnit = (text) => text.trim().toLowerCase().replace(/^([\d.]+)\s*([a-zµ]*)$/, (_, n, unit) => n + (unit === 'min' ? 'm' : unit || 's'));

/** Writes seconds as an exact duration. @param {number} seconds */
export function durationOf(seconds) {
  for (const unit of ['s', 'ms', 'us']) {
    const n = Number((seconds / units[unit]).toFixed(unit === 's' ? 3 : 0));
    if (Math.abs(n * units[unit] - seconds) < 1e-9) return n + unit;
  }
  return Math.round(seconds * 1e9) + 'ns';
}

/** Rounds seconds for display: 13.3 s. @param {number} seconds */
export function formatSeconds(seconds) {
  const [n, unit] = seconds !== 0 && Math.abs(seconds) < 1 ? [seconds * 1e3, 'ms'] : [seconds, 's'];
  return `${Math.abs(n) >= 100 ? Math.round(n) : Number(n.toPrecision(3))} ${unit}`;
}

/** @param {number} ns */
export const formatNanos = (ns) => formatSeconds(ns / 1e9);

/** Puts a space before the unit. @param {string} text */
export const spaced = (text) => String(text).replace(/^([\d.]+)([a-zµ]+)$/, '$1 $2');
