// The lab's CodeMirror editor. `web/src/features/lab/editor.rs` drives it.

import { acceptCompletion, autocompletion, closeBrackets, closeBracketsKeymap } from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
import { javascriptLanguage, localCompletionSource } from '@codemirror/lang-javascript';
import { bracketMatching, indentOnInput } from '@codemirror/language';
import { EditorState } from '@codemirror/state';
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from '@codemirror/view';
import { completeNode } from './completion.js';
import { failure, setFailure } from './failure.js';
import { theme } from './theme.js';

const EDITING = [
  lineNumbers(),
  highlightSpecialChars(),
  history(),
  indentOnInput(),
  bracketMatching(),
  closeBrackets(),
  javascriptLanguage,
  autocompletion({ icons: false, override: [completeNode, localCompletionSource] }),
  keymap.of([
    { key: 'Tab', run: acceptCompletion },
    indentWithTab,
    ...closeBracketsKeymap,
    ...defaultKeymap,
    ...historyKeymap,
  ]),
  EditorView.lineWrapping,
  // The page imports a file that is not a program.
  EditorView.domEventHandlers({ drop: (event) => Boolean(event.dataTransfer?.files.length) }),
  failure,
  theme,
];

/**
 * Creates an empty editor.
 * @param {HTMLElement} parent
 * @param {string} label its accessible name
 * @param {(text: string) => void} onEdit
 * @param {() => void} onFailure called for a click on the number of the marked line
 */
export function mount(parent, label, onEdit, onFailure) {
  const extensions = [
    EDITING,
    EditorView.contentAttributes.of({ 'aria-label': label, 'aria-describedby': 'lab-keys', tabindex: '0' }),
    EditorView.updateListener.of((update) => update.docChanged && onEdit(update.state.doc.toString())),
    lineNumbers({
      domEventHandlers: {
        click({ state }, { from }) {
          state.field(failure).between(from, from, () => onFailure());
          return false;
        },
      },
    }),
  ];
  const view = new EditorView({ parent, extensions });
  // The page would import the text as a scenario.
  view.dom.addEventListener('paste', (event) => event.stopPropagation());
  /** @type {Map<string, EditorState>} */
  const closed = new Map();
  let open = '';
  return {
    /**
     * Shows a file. It keeps its selection and undo history if its text is unchanged.
     * @param {string} name
     * @param {string} text
     * @param {boolean} readOnly
     */
    show(name, text, readOnly) {
      const kept = closed.set(open, view.state).get(name);
      const state = kept?.doc.toString() === text && kept.readOnly === readOnly
        ? kept
        : EditorState.create({ doc: text, extensions: [extensions, EditorState.readOnly.of(readOnly)] });
      open = name;
      if (state !== view.state) view.setState(state);
    },
    /**
     * @param {number} line
     * @param {string} message
     */
    mark(line, message) {
      view.dispatch({ effects: setFailure.of({ line, message }) });
    },
    /** Moves the cursor to the marked line. */
    reveal() {
      const { value, from } = view.state.field(failure).iter();
      if (!value) return;
      view.dispatch({ selection: { anchor: from }, scrollIntoView: true });
      view.focus();
    },
    destroy: () => view.destroy(),
  };
}
