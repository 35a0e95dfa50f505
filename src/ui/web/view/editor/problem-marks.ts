/** Shows the errors of the YAML parser and of the API server below their lines. A tooltip would need a mouse. */
import { StateEffect, StateField } from '@codemirror/state';
import { Decoration, EditorView, ViewPlugin, WidgetType } from '@codemirror/view';
import { type Problem, syntaxProblems } from '../../../../lessons/run/manifests/syntax.ts';

/** A line that is half typed is rarely valid, so a new error waits for a pause. The mark of a fixed error disappears sooner. */
const pauseMs = { beforeError: 1_200, afterError: 250 };
/** A longer text would keep the page busy at each pause. */
const maxCheckedLength = 200_000;

interface Mark extends Problem {
  readonly at: number;
}

const setMarks = StateEffect.define<readonly Mark[]>();
const isMark = (problem: Problem): problem is Mark => problem.at !== undefined;

class Message extends WidgetType {
  readonly text: string;
  readonly example: string;

  constructor(text: string, example: string) {
    super();
    this.text = text;
    this.example = example;
  }

  override eq(other: Message): boolean {
    return other.text === this.text && other.example === this.example;
  }

  toDOM(): HTMLElement {
    const message = Object.assign(document.createElement('div'), {
      className: 'problem',
      textContent: `✗ ${this.text}`,
    });
    if (this.example !== '')
      message.append(Object.assign(document.createElement('pre'), { textContent: this.example }));
    return message;
  }
}

/** The server's error goes when its line is changed. The parser's stays until the next check, so that the lines below do not jump at each key. */
export const problemMarks = StateField.define<readonly Mark[]>({
  create: () => [],
  update(marks, { changes, docChanged, effects, startState }) {
    for (const effect of effects) if (effect.is(setMarks)) return effect.value;
    if (!docChanged) return marks;
    return marks.flatMap((mark) => {
      const { from, to } = startState.doc.lineAt(mark.at);
      return !mark.isSyntax && changes.touchesRange(from, to) ? [] : { ...mark, at: changes.mapPos(mark.at) };
    });
  },
  provide: (field) =>
    EditorView.decorations.compute([field], (state) => {
      const decorations = state.field(field).flatMap(({ at, example = [], message }) => {
        const { from, to } = state.doc.lineAt(at);
        const below = Decoration.widget({ widget: new Message(message, example.join('\n')), block: true, side: 1 });
        return [Decoration.line({ class: 'refused' }).range(from), below.range(to)];
      });
      return Decoration.set(decorations, true);
    }),
});

export function markProblems(view: EditorView, problems: readonly Problem[]): void {
  const { doc } = view.state;
  const marks = problems.filter(isMark).map((mark) => ({ ...mark, at: Math.min(mark.at, doc.length) }));
  if (!marks[0]) return;
  const anchor = doc.lineAt(marks[0].at).to;
  view.dispatch({
    selection: { anchor },
    effects: [setMarks.of(marks), EditorView.scrollIntoView(anchor, { y: 'center' })],
  });
}

export const checkSyntax = ViewPlugin.define((view) => {
  const check = () => {
    const { doc } = view.state;
    const marks = view.state.field(problemMarks);
    const found = doc.length > maxCheckedLength ? [] : syntaxProblems(doc.toString()).filter(isMark);
    const news = found.filter(({ message }) => !marks.some((mark) => mark.message === message));
    if (found.length === 0 && !marks.some(({ isSyntax }) => isSyntax)) return;
    view.dispatch({
      effects: [
        setMarks.of([...marks.filter((mark) => !mark.isSyntax), ...found]),
        ...news.map(({ at, message }) => EditorView.announce.of(`${doc.lineAt(at).number}: ${message}`)),
      ],
    });
  };
  // A text that opens with the tutor's advice keeps it until the learner types.
  let timer = setTimeout(() => view.state.field(problemMarks).length === 0 && check());
  return {
    update({ docChanged, state }) {
      if (!docChanged) return;
      clearTimeout(timer);
      timer = setTimeout(
        check,
        pauseMs[state.field(problemMarks).some(({ isSyntax }) => isSyntax) ? 'afterError' : 'beforeError'],
      );
    },
    destroy: () => clearTimeout(timer),
  };
});
