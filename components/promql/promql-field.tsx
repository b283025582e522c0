import {
  autocompletion,
  closeBrackets,
  closeBracketsKeymap,
  completionKeymap,
} from '@codemirror/autocomplete';
import { defaultKeymap, history, historyKeymap } from '@codemirror/commands';
import { bracketMatching, HighlightStyle, syntaxHighlighting } from '@codemirror/language';
import { lintGutter, setDiagnostics } from '@codemirror/lint';
import { EditorState, Prec } from '@codemirror/state';
import { EditorView, keymap, lineNumbers, placeholder } from '@codemirror/view';
import { tags } from '@lezer/highlight';
import { PromQLExtension } from '@prometheus-io/codemirror-promql';
import { useEffect, useRef } from 'react';

import { BASE_PATH } from '#lib/model/base-path.ts';

/** An error in an expression, as reported by the server. Line and column start at 1. */
export interface ExprFault {
  readonly message: string;
  readonly line: number;
  readonly column: number;
}

const HIGHLIGHT = HighlightStyle.define([
  { tag: [tags.keyword, tags.function(tags.variableName)], fontWeight: '600', color: 'var(--ink)' },
  { tag: tags.string, color: 'var(--series-1)' },
  { tag: tags.number, color: 'color-mix(in srgb, var(--series-3) 65%, var(--ink))' },
  { tag: tags.comment, color: 'var(--ink-3)' },
  { tag: tags.invalid, color: 'var(--st-down-ink)' },
]);

const THEME = EditorView.theme({
  '&': { backgroundColor: 'var(--well)', borderRadius: 'var(--r-2)', border: '1px solid var(--control)' },
  '&.cm-focused': { outline: 'none', boxShadow: 'var(--focus-ring)' },
  '.cm-content': { font: '12px / 19px var(--font-mono)', caretColor: 'var(--ink)', minHeight: '96px' },
  '.cm-content:focus-visible': { boxShadow: 'none' },
  '.cm-gutters': { backgroundColor: 'transparent', color: 'var(--ink-3)', border: '0' },
  '.cm-placeholder': { color: 'var(--ink-3)' },
  '.cm-selectionBackground, &.cm-focused .cm-selectionBackground': { backgroundColor: 'var(--hover)' },
  '.cm-tooltip': {
    backgroundColor: 'var(--ground)',
    color: 'var(--ink)',
    border: '1px solid var(--line-2)',
    borderRadius: 'var(--r-2)',
    boxShadow: 'var(--shadow-pop)',
  },
  '.cm-tooltip-autocomplete > ul': { font: '12px / 20px var(--font-mono)' },
  '.cm-tooltip-autocomplete > ul > li[aria-selected]': {
    backgroundColor: 'var(--hover)',
    color: 'var(--ink)',
  },
});

/** One line until there are more. */
const SMALL = EditorView.theme({
  '.cm-content': { minHeight: '0', padding: '9px 0' },
  '&': { minHeight: '38px' },
});

const extensions = (
  label: string,
  hint: string,
  readOnly: boolean,
  onChange: (text: string) => void,
  onRun: (() => void) | null,
) => [
  ...(onRun === null
    ? [lineNumbers(), lintGutter()]
    : [
        SMALL,
        Prec.highest(
          keymap.of([
            {
              key: 'Mod-Enter',
              run: () => {
                onRun();
                return true;
              },
            },
          ]),
        ),
      ]),
  history(),
  bracketMatching(),
  closeBrackets(),
  autocompletion({ interactionDelay: 0 }), // fast typists expect the first suggestion
  placeholder(hint),
  // The server validates the text with Prometheus's own messages. A second linter would only disagree.
  new PromQLExtension()
    .activateLinter(false)
    .setComplete({ remote: { url: BASE_PATH } })
    .asExtension(),
  syntaxHighlighting(HIGHLIGHT),
  keymap.of([...closeBracketsKeymap, ...completionKeymap, ...historyKeymap, ...defaultKeymap]),
  EditorView.lineWrapping,
  EditorState.readOnly.of(readOnly),
  EditorView.contentAttributes.of({ 'aria-label': label }),
  EditorView.updateListener.of((update) => {
    if (update.docChanged) onChange(update.state.doc.toString());
  }),
  THEME,
];

/** The position of an error in the editor, clamped to the current text. */
const placeOf = (view: EditorView, fault: ExprFault): number => {
  const { doc } = view.state;
  const line = doc.line(Math.min(Math.max(1, fault.line), doc.lines));
  return Math.min(line.from + Math.max(0, fault.column - 1), line.to);
};

/**
 * A PromQL editor with completion for metrics, labels and functions, and inline errors from the server. Tab moves
 * the focus to the next field.
 */
const PromqlField = ({
  initial,
  onChange,
  fault,
  label,
  hint,
  readOnly = false,
  onRun,
}: {
  /** The initial text. Later changes are ignored, so that a late update can't overwrite what the user types. */
  initial: string;
  onChange: (text: string) => void;
  fault: ExprFault | null;
  label: string;
  hint: string;
  readOnly?: boolean;
  /** Called by Ctrl+Enter. The field is then as small as its text. */
  onRun?: () => void;
}) => {
  const host = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView | null>(null);
  const changed = useRef(onChange);
  const ran = useRef(onRun);
  const begins = useRef(initial);
  const isSmall = onRun !== undefined;
  useEffect(() => {
    changed.current = onChange;
    ran.current = onRun;
  });
  useEffect(() => {
    if (host.current === null) return undefined;
    const made = new EditorView({
      parent: host.current,
      state: EditorState.create({
        doc: begins.current,
        extensions: extensions(
          label,
          hint,
          readOnly,
          (text) => changed.current(text),
          isSmall ? () => ran.current?.() : null,
        ),
      }),
    });
    view.current = made;
    return () => made.destroy();
  }, [label, hint, readOnly, isSmall]);
  useEffect(() => {
    const { current } = view;
    if (current === null) return;
    const at = fault === null ? 0 : placeOf(current, fault);
    current.dispatch(
      setDiagnostics(
        current.state,
        fault === null
          ? []
          : [
              {
                from: Math.min(at, Math.max(0, current.state.doc.length - 1)),
                to: Math.min(at + 1, current.state.doc.length),
                severity: 'error',
                message: fault.message,
              },
            ],
      ),
    );
  }, [fault]);
  return <div ref={host} />;
};
export default PromqlField;
