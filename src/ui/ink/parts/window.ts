/** The lines of the help and of the glossary. */
import { mentions } from '../../../lessons/texts/terms.ts';
import type { Health } from '../../tutor/health.ts';
import { screenContextOf } from '../../tutor/input/key-context.ts';
import { type KeyContext, keymap } from '../../tutor/input/keymap.ts';
import { cells, toWidth, wrap } from '../../tutor/line.ts';
import { holds } from '../../tutor/matching.ts';
import { wordsIn } from '../../tutor/pictures/words.ts';
import { textFor } from '../../tutor/text/language.ts';
import { wordsOf } from '../../tutor/words.ts';
import { missingSign, podSign } from '../picture/labels.ts';
import type { TerminalModel } from '../terminal-model.ts';
import { inside } from './pane.ts';

/** A name, what it means, and more text by which a filter finds it. */
type Entry = readonly [name: string, about: string, other?: string];
type Section = readonly [title: string, entries: readonly Entry[]];

const legendOrder: readonly Health[] = ['good', 'working', 'warning', 'broken', 'off', 'unknown', 'unrevealed'];
const podStages = ['waiting', 'starting', 'running', 'leaving'] as const;
const widestName = 22;

export function windowLines(model: TerminalModel): string[] {
  const { state, text, theme, window = 'help' } = model;
  const { width } = inside(state.width, 0);
  const query = state.find.filters[window] ?? '';
  const lines = (window === 'help' ? helpSections(model) : glossarySections(model)).flatMap(([title, all]) => {
    const entries = all.filter((entry) => holds(entry.join(' '), query));
    const column = Math.min(widestName, Math.floor(width / 3), Math.max(...entries.map(([name]) => cells(name)))) + 2;
    const rows = entries.flatMap(([name, about]) => {
      const head = theme.paint('key', name);
      const body = wrap(about, width - column).map((line) => ' '.repeat(column) + line);
      return cells(name) < column
        ? [toWidth(head, column) + body[0]?.slice(column), ...body.slice(1)]
        : [head, ...body];
    });
    return entries.length === 0 ? [] : [theme.paint('heading', title), ...rows, ''];
  });
  return lines.length > 0 ? lines : [theme.paint('dim', text.find.none)];
}

/** Begins with what works in the view from which the help was opened. */
export function helpSections(
  model: Omit<TerminalModel, 'theme'> & Partial<Pick<TerminalModel, 'theme'>>,
  bindings = keymap,
): Section[] {
  const { progressPath, policy, screen, state, text, theme } = model;
  const here = screenContextOf({ ...model, window: undefined });
  const keysOf = (place: KeyContext): Section => [
    text.places[place],
    bindings.filter(({ places }) => places.includes(place)).map(({ label, shown }) => [shown, text.keys[label]]),
  ];
  const about = { ...text.wordsAbout, ...(screen === 'exam' ? text.help.inExam : {}) };
  const words = wordsOf(policy).map(
    (word): Entry => [
      `${word[state.language]}${word.takes ? ` ${text.help.takes[word.takes]}` : ''}`,
      about[word.command],
    ],
  );
  const isPrompt = here === 'prompt' || here === 'exam' || here === 'improvising';
  const prompt: Section = [
    text.help.atPrompt,
    [
      ...(policy.texts === 'lesson' ? text.help.basics : screen === 'exam' ? text.help.exam : []),
      ...words,
      text.help.shell,
    ],
  ];
  if (!theme) return [prompt];
  const { missing, ...stages } = wordsIn[state.language].signs;
  const pods: Entry[] = [
    [theme.paint('warn', missingSign), missing],
    ...podStages.map((stage): Entry => [theme.paint('info', podSign({ health: 'working', stage })[0]), stages[stage]]),
  ];
  return [
    ...(isPrompt ? [prompt] : []),
    keysOf(here),
    keysOf('anywhere'),
    ...(isPrompt ? [[text.help.editor, text.editorKeys] as const] : []),
    [
      text.help.legend,
      [...legendOrder.map((health): Entry => [theme.glyph(health), text.cluster.legend[health]]), ...pods],
    ],
    [text.help.files, [[text.help.progress, progressPath]]],
  ];
}

/** The terms of the lesson's page come first. */
export function glossarySections({ lesson, text, textPage }: TerminalModel): Section[] {
  const { explanations, nameOf, onThisPage, others } = text.glossary;
  const entries = Object.entries(explanations)
    .map(([term, about]): Entry => [nameOf(term), about, `${term} ${textFor('es').glossary.nameOf(term)}`])
    .sort(([a], [b]) => a.localeCompare(b, 'en'));
  const isHere = ([name]: Entry) => mentions((lesson ?? textPage)?.text ?? '', name);
  return [
    [onThisPage, entries.filter(isHere)],
    [others, entries.filter((entry) => !isHere(entry))],
  ];
}
