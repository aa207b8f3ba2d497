// @ts-check
// The playground's text, kept in the link and in the browser.

import { useLayoutEffect, useRef, useState } from './vendor/preact.js';
import { useLatest } from './hooks.js';
import { pack, unpack } from './link.js';
import { usePendingChange } from './results.js';
import { local } from './storage.js';

/**
 * A text that the user has edited. Links have its id too, which shows whether they hold an older version.
 * time and line are those of the last edit.
 * @typedef {{id: string, text: string, time?: number, line?: string}} Draft
 */

/** The drafts, the latest first. @returns {Draft[]} */
export function savedDrafts() {
  const stored = local.get('drafts');
  // Earlier releases stored only the texts, and at first two of them under keys of their own.
  /** @type {(Draft | string)[]} */
  const drafts = stored ? JSON.parse(stored) : [local.get('draft'), local.get('previous')].filter((text) => text !== null);
  return drafts.map((draft, i) => (typeof draft === 'string' ? { id: `old${i}`, text: draft } : draft));
}

const newId = () => Math.random().toString(36).slice(2, 10);

/** The first line of a text that an edit has changed. @param {string} before @param {string} after */
function changedLine(before, after) {
  const lines = before.split('\n');
  return (after.split('\n').find((line, i) => line !== lines[i]) ?? '').trim().slice(0, 80);
}

/**
 * An edit changes only the draft that it started from. So an edit of a library spec, a link or an
 * older version adds a draft, and no draft goes until the user deletes it.
 * @param {TabProps} props
 */
export function useDraft(props) {
  const { catalog, state } = props;
  const [text, setText] = useState(/** @type {string | undefined} */ (undefined));
  const [warning, warn] = useState('');
  const [isOpening, setOpening] = useState(false);
  usePendingChange(isOpening);
  const latest = useLatest(props);
  const current = useRef({ id: '', text: '', packed: /** @type {string | undefined} */ (undefined), mounted: true }).current;
  useLayoutEffect(() => () => { current.mounted = false; }, []);

  const change = (/** @type {Partial<State>} */ part, push = false) => latest.current.onState({ ...latest.current.state, ...part }, push);
  const packOf = async (/** @type {string} */ source) => (source.length > catalog.maxSource ? '' : pack(source));
  const show = (/** @type {Draft} */ draft) => {
    current.id = draft.id;
    current.text = draft.text;
    setText(draft.text);
    setOpening(false);
  };

  /** Shows another text. @param {{id?: string, text: string}} next @param {Partial<State>} [settings] they begin an entry of the history */
  const open = async ({ id = newId(), text: source }, settings) => {
    const packed = await packOf(source);
    if (!current.mounted) return;
    show({ id, text: source });
    current.packed = packed;
    change({ ...settings, source: packed, draft: id }, settings !== undefined);
  };
  const openLatest = () => open(savedDrafts()[0] ?? { text: catalog.starter });

  const store = (/** @type {Draft[]} */ drafts) => {
    const stored = local.set('drafts', JSON.stringify(drafts));
    warn(stored ? '' : 'This browser cannot store your draft. Keep the link, or save the spec under Share.');
  };

  /** @param {string} next @param {boolean} replacesAll the edit starts another text, so the old one stays */
  const edit = async (next, replacesAll) => {
    const drafts = savedDrafts();
    const own = drafts.find((draft) => draft.text === current.text);
    const isOlderVersion = !own && drafts.some((draft) => draft.id === current.id);
    const id = replacesAll || isOlderVersion ? newId() : own?.id ?? current.id;
    const edited = { id, text: next, time: Date.now(), line: changedLine(current.text, next) };
    const others = drafts.filter((draft) => draft.id !== id && draft.text !== next);
    store(next.trim() ? [edited, ...others] : others);
    show(edited);
    change({ checked: false });

    const packed = await packOf(next);
    if (current.text !== next || !current.mounted) return;
    current.packed = packed;
    change({ source: packed, draft: id });
  };
  const discard = () => {
    store(savedDrafts().filter((draft) => draft.text !== current.text));
    change({ checked: false });
    openLatest();
  };

  const openLink = async () => {
    const { source, draft } = state;
    const linked = await unpack(source, catalog.maxSource).catch(() => undefined);
    if (current.packed !== source || !current.mounted) return;
    if (linked === undefined) {
      warn('The spec in this link is truncated, damaged or too large, and was not opened.');
      openLatest();
      return;
    }
    show({ id: draft || newId(), text: linked.replace(/\r\n?/g, '\n') });
    change({ draft: current.id });
  };
  useLayoutEffect(() => {
    if (state.source === current.packed && state.draft === current.id) return;
    current.packed = state.source;
    setOpening(true);
    if (state.source === '') openLatest();
    else openLink();
  }, [state.source, state.draft]);

  const drafts = savedDrafts();
  const isSaved = drafts.some((draft) => draft.text === text);
  const newer = isSaved || isOpening ? undefined : drafts.find((draft) => draft.id === current.id);
  return { text, warning, drafts, isSaved, newer, open, edit, discard };
}
