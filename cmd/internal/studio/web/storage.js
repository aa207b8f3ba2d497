// @ts-check
// Web storage, which a browser may block. Values then last until the page closes.

/** @param {'localStorage' | 'sessionStorage'} kind */
function open(kind) {
  /** @type {Map<string, string>} */
  const unsaved = new Map();
  return {
    /** @param {string} key */
    get(key) {
      try {
        return unsaved.get(key) ?? window[kind].getItem(`lockcheck.${key}`);
      } catch {
        return null;
      }
    },
    /** Reports whether the browser stored the value. @param {string} key @param {string} value */
    set(key, value) {
      try {
        window[kind].setItem(`lockcheck.${key}`, value);
        unsaved.delete(key);
      } catch {
        unsaved.set(key, value);
      }
      return !unsaved.has(key);
    },
  };
}

export const local = open('localStorage');
export const session = open('sessionStorage');
