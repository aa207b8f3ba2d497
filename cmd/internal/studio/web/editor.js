// @ts-check
// CodeMirror, set up for Murphi. It is large, so it is imported on demand.

import * as cm from './vendor/codemirror.js';

const keywords = new Set(`alias array assert assume begin boolean by case clear const cover do else elsif end enum error
  exists for forall function if invariant isundefined liveness of procedure put record return rule ruleset scalarset
  startstate switch then to type undefine var while`.split(/\s+/));

/** @param {cm.StringStream} stream @param {{comment: boolean}} state */
function token(stream, state) {
  if (state.comment || stream.match('/*')) {
    state.comment = !stream.match(/^.*?\*\//);
    if (state.comment) stream.skipToEnd();
    return 'comment';
  }
  if (stream.match(/^--!.*/)) return 'meta';
  if (stream.match(/^--.*/)) return 'comment';
  if (stream.match(/^"(?:[^"\\]|\\.)*"?/)) return 'string';
  if (stream.match(/^(?:\d\w*|true\b|false\b)/i)) return 'number';
  if (stream.match('==>')) return 'keyword';
  if (stream.match(/^\w+/)) return keywords.has(stream.current().toLowerCase().replace(/^end(?=.)/, '')) ? 'keyword' : null;
  stream.next();
  return null;
}

const murphi = cm.StreamLanguage.define({ token, startState: () => ({ comment: false }), languageData: { commentTokens: { line: '--' } } });

const colours = cm.HighlightStyle.define([
  { tag: cm.tags.keyword, color: 'var(--accent)', fontWeight: '600' },
  { tag: cm.tags.comment, color: 'var(--soft)' },
  { tag: cm.tags.meta, color: 'var(--purple)' },
  { tag: cm.tags.string, color: 'var(--green)' },
  { tag: cm.tags.number, color: 'var(--amber)' },
]);

const theme = cm.EditorView.theme({
  '&': { height: '100%', fontSize: '12.5px' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.5' },
  '.cm-content': { caretColor: 'var(--ink)' },
  '.cm-gutters, .cm-tooltip': { color: 'var(--soft)', backgroundColor: 'var(--page)', borderColor: 'var(--line)' },
});

// When typing replaces coloured text, Chrome keeps the colour as an inline style, which
// the content security policy reports as an error. So the editor makes that edit itself.
const typeOverSelection = cm.EditorView.domEventHandlers({
  beforeinput({ inputType, data }, view) {
    if (inputType !== 'insertText' || data === null || view.state.selection.main.empty) return false;
    view.dispatch(view.state.replaceSelection(data), { userEvent: 'input.type', scrollIntoView: true });
    return true;
  },
});

/** Reports whether an edit removes more than half of the text. @param {cm.EditorView['state']} before @param {{iterChangedRanges(use: (from: number, to: number) => void): void}} changes */
function replacesMost(before, changes) {
  let replaced = 0;
  changes.iterChangedRanges((from, to) => { replaced += to - from; });
  return replaced > before.doc.length / 2;
}

/** @param {HTMLElement} host @param {{onEdit: (text: string, replacesMost: boolean) => void, onCheck: () => void}} listeners */
export function createEditor(host, { onEdit, onCheck }) {
  // In a shadow root CodeMirror uses constructed style sheets, which the page's
  // content security policy allows; elsewhere it would add a <style> element.
  const root = host.attachShadow({ mode: 'open' });
  const open = (/** @type {string} */ doc) => new cm.EditorView({
    doc,
    root,
    parent: root,
    extensions: [
      murphi, theme, typeOverSelection,
      cm.syntaxHighlighting(colours), cm.lineNumbers(), cm.lintGutter(), cm.history(), cm.bracketMatching(), cm.EditorView.lineWrapping,
      cm.keymap.of([{ key: 'Mod-Enter', run: () => { onCheck(); return true; } }, ...cm.defaultKeymap, ...cm.historyKeymap]),
      cm.EditorView.contentAttributes.of({ 'aria-label': 'Spec', tabindex: '0' }),
      cm.EditorView.updateListener.of((update) => {
        if (update.docChanged) onEdit(update.state.doc.toString(), replacesMost(update.startState, update.changes));
      }),
    ],
  });
  let view = open('');
  const clamp = (/** @type {number} */ offset) => Math.min(offset, view.state.doc.length);
  return {
    /** Each opened text gets a new view, even an equal one, or Undo would turn one draft into another. @param {string} text */
    load(text) {
      view.destroy();
      view = open(text);
    },
    /** Edits the text as the user would, so that Undo takes it back. @param {Edit[]} changes */
    apply: (changes) => view.dispatch({ changes, selection: { anchor: changes[0].from }, scrollIntoView: true }),
    /** @param {Diagnostic[]} diagnostics */
    mark: (diagnostics) => view.dispatch(cm.setDiagnostics(view.state, diagnostics.map((d) => ({ ...d, from: clamp(d.from), to: clamp(d.to) })))),
    /** @param {number} offset */
    goto(offset) {
      view.dispatch({ selection: { anchor: clamp(offset) }, scrollIntoView: true });
      view.focus();
    },
    destroy: () => view.destroy(),
  };
}
