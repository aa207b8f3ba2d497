// @ts-check
// The playground's text, kept in the link and as a draft.

import { useLayoutEffect, useRef, useState } from './vendor/preact.js';
import { allDrafts, deleteDraft, newId, saveDraft } from './draft-store.js';
import { useLatest, useRerenderOn } from './hooks.js';
import { pack, unpack } from './link.js';
import { usePendingChange } from './results.js';
import { initial } from './state.js';

/** @typedef {import('./draft-store.js').Draft} Draft */

/** The first line of a text that an edit has changed. @param {string} before @param {string} after */
function changedLine(before, after) {
  const lines = before.split('\n');
  return (after.split('\n').find((line, i) => line !== lines[i]) ?? '').trim().slice(0, 80);
}

/**
 * Keeps an edited text. It replaces only the version that the edit started from, and otherwise becomes
 * another draft. So no edit touches a second draft, even if their texts are equal.
 * @param {Draft} before @param {string} text @param {boolean} replacesMost the edit starts another text
 * @returns {Draft}
 */
function keepEdit(before, text, replacesMost) {
  const drafts = allDrafts();
  const own = drafts.find(({ id }) => id === before.id);
  const isBlank = text.trim() === '';
  const isOlderVersion = own !== undefined && own.text !== before.text;
  const startsAnother = replacesMost || isBlank || isOlderVersion;
  const edited = { id: startsAnother ? newId() : before.id, text, time: Date.now(), line: changedLine(before.text, text) };

  // Undo, or a repeated paste, would fill the list with copies.
  const wouldAddCopy = (startsAnother || !own) && drafts.some((draft) => draft.text === text);
  return isBlank || wouldAddCopy ? edited : saveDraft(edited);
}

/** @param {TabProps} props */
export function useDraft(props) {
  const { catalog, state } = props;
  const [text, setText] = useState(/** @type {string | undefined} */ (undefined));
  const [openings, setOpenings] = useState(0);
  const [isLinkDamaged, setLinkDamaged] = useState(false);
  const [isOpening, setOpening] = useState(false);
  usePendingChange(isOpening);
  useRerenderOn('storage'); // another tab has changed the drafts
  const latest = useLatest(props);
  const current = useRef({ id: '', text: '', packed: /** @type {string | undefined} */ (undefined), mounted: true }).current;
  useLayoutEffect(() => () => { current.mounted = false; }, []);

  const change = (/** @type {Partial<State>} */ part, push = false) => latest.current.onState({ ...latest.current.state, ...part }, push);
  const packOf = async (/** @type {string} */ source) => (source.length > catalog.maxSource ? '' : pack(source));
  const setCurrent = (/** @type {Draft} */ draft) => {
    current.id = draft.id;
    current.text = draft.text;
    setText(draft.text);
    setLinkDamaged(false);
  };
  const show = (/** @type {Draft} */ draft) => {
    setCurrent(draft);
    setOpenings((n) => n + 1);
    setOpening(false);
  };

  /** Shows another text, with some settings. push begins an entry of the history. @param {{id?: string, text: string}} next @param {Partial<State>} settings */
  const open = async ({ id = newId(), text: source }, settings, push = false) => {
    const packed = await packOf(source);
    if (!current.mounted) return;
    show({ id, text: source });
    current.packed = packed;
    change({ ...settings, source: packed, draft: id }, push);
  };
  const latestText = () => allDrafts()[0] ?? { text: catalog.starter };

  /** @param {string} next @param {boolean} replacesMost */
  const edit = async (next, replacesMost) => {
    setCurrent(keepEdit(current, next, replacesMost));
    change({ checked: false });

    const packed = await packOf(next);
    if (current.text !== next || !current.mounted) return;
    current.packed = packed;
    change({ source: packed, draft: current.id });
  };
  const discard = () => {
    deleteDraft(current);
    open(latestText(), { checked: false });
  };

  // The link's settings and its check are those of a text that is missing.
  const refuseLink = async () => {
    await open(latestText(), initial(catalog, 'playground'));
    setLinkDamaged(true);
  };
  const openLinkWithText = async () => {
    const { source, draft } = state;
    const linked = await unpack(source, catalog.maxSource).catch(() => undefined);
    if (current.packed !== source || !current.mounted) return;
    if (linked === undefined) {
      await refuseLink();
      return;
    }
    show({ id: draft || newId(), text: linked.replace(/\r\n?/g, '\n') });
    change({ draft: current.id });
  };
  const openLinkWithoutText = () => {
    const named = allDrafts().find(({ id }) => id === state.draft); // it may be too large for a link
    const hasLostText = !named && (state.draft !== '' || state.checked);
    // Only the link's own check is dropped. The user may press Check before the text is shown.
    const settings = state.checked ? { checked: false } : {};
    return hasLostText ? refuseLink() : open(named ?? latestText(), settings);
  };
  useLayoutEffect(() => {
    if (state.source === current.packed && state.draft === current.id) return;
    current.packed = state.source;
    setOpening(true);
    if (state.source === '') openLinkWithoutText();
    else openLinkWithText();
  }, [state.source, state.draft]);

  const drafts = allDrafts();
  const own = isOpening ? undefined : drafts.find(({ id }) => id === current.id);
  const isSaved = own !== undefined && own.text === text;
  return {
    text, openings, isOpening, isLinkDamaged, drafts, isSaved, newer: isSaved ? undefined : own,
    open, edit, discard, forgetLink: () => setLinkDamaged(false),
  };
}
