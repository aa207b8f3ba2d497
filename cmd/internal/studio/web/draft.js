// @ts-check
// The playground's text, kept in the link and in the browser.

import { useLayoutEffect, useRef, useState } from './vendor/preact.js';
import { useLatest } from './hooks.js';
import { pack, unpack } from './link.js';
import { local } from './storage.js';

/** The saved texts, by storage key. @type {Params} */
export const drafts = { draft: 'Your latest draft', previous: 'Your previous draft' };

/**
 * Opening a link or a library spec leaves the saved draft alone. The first edit of such
 * a text keeps that draft as the previous one.
 * @param {TabProps} props
 */
export function useDraft(props) {
  const { catalog, state } = props;
  const [text, setText] = useState(/** @type {string | undefined} */ (undefined));
  const [warning, warn] = useState('');
  const latest = useLatest(props);
  const current = useRef({ text, packed: /** @type {string | undefined} */ (undefined), mounted: true }).current;
  useLayoutEffect(() => () => { current.mounted = false; }, []);

  const load = async (/** @type {string} */ next) => {
    setText(current.text = next);
    const packed = next.length > catalog.maxSource ? '' : await pack(next);
    if (current.text !== next || !current.mounted) return;
    current.packed = packed;
    latest.current.onState({ ...latest.current.state, source: packed });
  };
  const edit = (/** @type {string} */ next) => {
    const saved = local.get('draft');
    if (saved && saved !== current.text) local.set('previous', saved);
    warn(local.set('draft', next) ? '' : 'This browser cannot store your draft. Keep the link, or save the spec under Share.');
    load(next);
  };
  useLayoutEffect(() => {
    if (state.source === current.packed) return;
    current.packed = state.source;
    const loadSaved = () => load(local.get('draft') || catalog.starter);
    if (state.source === '') loadSaved();
    else {
      unpack(state.source, catalog.maxSource).then((linked) => setText(current.text = linked.replace(/\r\n?/g, '\n')), () => {
        warn('The spec in this link is truncated, damaged or too large, and was not opened.');
        loadSaved();
      });
    }
  }, [state.source]);
  return { text, warning, load, edit };
}
