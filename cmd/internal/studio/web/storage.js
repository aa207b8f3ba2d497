// @ts-check
// The storage of one browser tab, which a browser may block. Values then last until the page closes.

/** @type {Map<string, string>} */
const unsaved = new Map();

export const session = {
  /** @param {string} key */
  get(key) {
    try {
      return unsaved.get(key) ?? sessionStorage.getItem(`lockcheck.${key}`);
    } catch {
      return null;
    }
  },
  /** @param {string} key @param {string} value */
  set(key, value) {
    try {
      sessionStorage.setItem(`lockcheck.${key}`, value);
      unsaved.delete(key);
    } catch {
      unsaved.set(key, value);
    }
  },
};
