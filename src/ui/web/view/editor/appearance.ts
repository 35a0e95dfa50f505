/** How CodeMirror looks. The page's style sheet does not reach into its shadow root, but the page's variables do, so both themes work. */
import { HighlightStyle } from '@codemirror/language';
import { Decoration, EditorView } from '@codemirror/view';
import { tags } from '@lezer/highlight';

const tint = (colour: string, percent: number) => `color-mix(in srgb, var(--${colour}) ${percent}%, transparent)`;
const paddingPixels = 10;

export const yamlColours = HighlightStyle.define([
  { tag: tags.propertyName, color: 'var(--accent)' },
  { tag: [tags.content, tags.string], color: 'var(--good)' },
  { tag: tags.comment, color: 'var(--dim)', fontStyle: 'italic' },
  { tag: [tags.punctuation, tags.meta], color: 'var(--dim)' },
  { tag: [tags.labelName, tags.typeName, tags.keyword], color: 'var(--warning)' },
]);

export const theme = EditorView.theme({
  '&': { height: '100%' },
  '&.cm-focused': { outline: 'none' },
  '.cm-scroller': { fontFamily: 'var(--mono)', lineHeight: '1.5', scrollbarWidth: 'thin' },
  '.cm-content': { padding: '8px 0', caretColor: 'var(--ink)' },
  '.cm-line': { padding: `0 ${paddingPixels}px` },
  '.cm-gutters': { border: 'none', background: 'var(--back)', color: 'var(--dim)' },
  '.cm-lineNumbers .cm-gutterElement': { minWidth: '2.4em', padding: '0 0.6em 0 0.4em' },
  '.cm-activeLine, .cm-activeLineGutter': { background: 'none' },
  '&.cm-focused .cm-activeLine, &.cm-focused .cm-activeLineGutter': { background: tint('accent', 7) },
  '.cm-activeLineGutter': { color: 'var(--ink)' },
  '.cm-specialChar': { color: 'var(--broken)' },
  '.cm-line.refused, &.cm-focused .cm-line.refused': {
    background: tint('broken', 8),
    boxShadow: 'inset 3px 0 var(--broken)',
  },
  '.problem': {
    padding: `2px ${paddingPixels}px 6px`,
    background: tint('broken', 8),
    boxShadow: 'inset 3px 0 var(--broken)',
    color: 'var(--broken)',
    font: '600 0.85rem / 1.35 system-ui, sans-serif',
    overflowWrap: 'anywhere',
  },
  '.problem pre': { margin: '4px 0 0', color: 'var(--ink)', fontWeight: 'normal', whiteSpace: 'pre-wrap' },
});

/** The rest of a wrapped line starts deeper than the line, so that it does not look like an outer key. */
export const hangingIndent = EditorView.decorations.of(({ state: { doc }, viewport }) => {
  const lines = [];
  for (let number = doc.lineAt(viewport.from).number; number <= doc.lineAt(viewport.to).number; number++) {
    const { from, text } = doc.line(number);
    const depth = Math.min(text.search(/[^ ]|$/) + 2, 16);
    const style = `padding-left: calc(${depth}ch + ${paddingPixels}px); text-indent: -${depth}ch`;
    if (text.length > 24 && !text.includes('\t')) lines.push(Decoration.line({ attributes: { style } }).range(from));
  }
  return Decoration.set(lines);
});
