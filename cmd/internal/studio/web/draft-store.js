// @ts-check
// The list of drafts in the browser's storage, which all its tabs share. Each change reads the list
// anew and touches one draft, so it keeps what another tab has written.

/**
 * A text that the user has edited. Links have its id too, which shows whether they hold an older version.
 * time and line are those of the last edit.
 * @typedef {{id: string, text: string, time?: number, line?: string}} Draft
 */

/** The drafts that a full or blocked storage has refused, by id. They last until the page closes. @type {Map<string, Draft>} */
const refused = new Map();

window.addEventListener('beforeunload', (event) => {
  if (refused.size > 0) event.preventDefault(); // the browser then asks
});

export const newId = () => Math.random().toString(36).slice(2, 10);

/** @param {string} name */
function item(name) {
  try {
    return localStorage.getItem(`lockcheck.${name}`);
  } catch {
    return null;
  }
}

/** A damaged list becomes the text of one draft, from which the user can still copy. @param {string} json @returns {(Draft | string)[]} */
function parse(json) {
  try {
    const list = JSON.parse(json);
    return list.every((/** @type {Draft} */ draft) => typeof (draft.text ?? draft) === 'string') ? list : [json];
  } catch {
    return [json];
  }
}

/** @returns {Draft[]} */
function read() {
  const json = item('drafts');
  // Earlier releases stored only the texts, and at first two of them under keys of their own.
  const drafts = json ? parse(json) : [item('draft'), item('previous')].filter((text) => text !== null);
  return drafts.map((draft, i) => (typeof draft === 'string' ? { id: `old${i}`, text: draft } : draft));
}

/** Reports whether the browser has stored the list. @param {Draft[]} drafts */
function write(drafts) {
  try {
    localStorage.setItem('lockcheck.drafts', JSON.stringify(drafts));
    return true;
  } catch {
    return false;
  }
}

function retryRefused() {
  for (const draft of refused.values()) {
    if (write([...read(), draft])) refused.delete(draft.id);
  }
}

/** The drafts, the latest first. */
export const allDrafts = () => [...refused.values(), ...read()].sort((p, q) => (q.time ?? 0) - (p.time ?? 0));

/** @param {Draft} draft */
export const isRefused = (draft) => refused.has(draft.id);

/** Adds a draft, or replaces the one with its id. It returns the draft as it is listed. @param {Draft} draft */
export function saveDraft(draft) {
  const stored = read();
  const others = stored.filter(({ id }) => id !== draft.id);
  if (write([draft, ...others])) {
    refused.delete(draft.id);
    retryRefused();
    return draft;
  }

  // The stored version keeps the id. After a reload, it would otherwise pass for newer than the link's text.
  const kept = others.length < stored.length ? { ...draft, id: newId() } : draft;
  refused.set(kept.id, kept);
  return kept;
}

/** @param {Draft} draft */
export function deleteDraft(draft) {
  if (!refused.delete(draft.id)) write(read().filter(({ id, text }) => id !== draft.id || text !== draft.text));
  retryRefused();
}
