/** The shell's output, the remark above its prompt, and the prompt. */

import { laptopPrompt } from '../../../shell/laptop/prompt/laptop-prompt.ts';
import { isAtShell, isOutermost } from '../../../shell/laptop/terminals/place.ts';
import { memoizeLast } from '../../../sim/lib/memoize-last.ts';
import { canCompose } from '../../tutor/app/input/compose.ts';
import { filterTarget } from '../../tutor/app/views/filtered-model.ts';
import { hidesOldOutput } from '../../tutor/app/views/new-output.ts';
import type { ViewModel } from '../../tutor/app/views/view-model.ts';
import { bigScreenLinesOf } from '../../tutor/modes/talk/big-screen/big-screen-output.ts';
import { withoutLastWord, withWord } from '../../tutor/prompt/shell/composing.ts';
import { replaceWord, searchResult } from '../../tutor/prompt/shell/line-editor.ts';
import { continuationAt } from '../../tutor/prompt/shell/long-commands.ts';
import { remarksInSight } from '../../tutor/prompt/shell/remarks.ts';
import type { Note } from '../../tutor/prompt/shell/scrollback.ts';
import type { ShellPane, TerminalState } from '../../tutor/prompt/shell/shell-pane.ts';
import { columnsOf, neutralise, withoutColours } from '../../words/line.ts';
import { holds } from '../../words/matching.ts';
import type { Button } from '../frame/controls.ts';
import type { OutputBlock, Prompt } from '../frame/frame.ts';
import { richOf } from '../frame/rich.ts';
import { filterField } from './parts.ts';

/** The browser lays out only the blocks in view, so a long output is split. */
const maxLines = 150;
const maxCompletions = 60;
const typedLine = /^[\w.-]+@[\w.-]+:\S*[$#] /;
/** How `SecondTerminal.takeNews` draws the name of a command, and its lines. */
const news = { name: '┌ ', line: '│' };

const noteBlocks = new WeakMap<Note, OutputBlock>();
const noOutput: OutputBlock[] = [];
const lastOutput = memoizeLast<OutputBlock[]>();
const lastRemarks = memoizeLast<OutputBlock[]>();

export function remarksOf({ terminal }: ViewModel): OutputBlock[] {
  const notes = terminal ? remarksInSight(terminal.scrollback) : [];
  return lastRemarks([notes.length, notes[0], notes.at(-1)], () => notes.map(noteBlock));
}

/** Only the enlarged shell has the earlier remarks, between the commands to which they belong. */
export function commandsAndOutputOf(model: ViewModel): OutputBlock[] {
  const { state, terminal } = model;
  if (!terminal || hidesOldOutput(model)) return noOutput;
  const { lines, revision } = terminal.scrollback;
  const query = state.find.filters.shell ?? '';
  const inSight = remarksInSight(terminal.scrollback);
  const isShown = (line: Note | string) => typeof line === 'string' || (state.isZoomed && !inSight.includes(line));
  return lastOutput([terminal, revision, lines.length, query, state.isZoomed, inSight[0]], () =>
    blocksOf(lines.filter(isShown), query),
  );
}

/** A talk has its notes between the commands. @returns the same array until the output has changed */
export function outputOf(model: ViewModel, firstLine = 0): OutputBlock[] {
  if (hidesOldOutput(model)) return noOutput;
  const { isImprovising, policy, state, terminal } = model;
  const { lines = [], revision } = terminal?.scrollback ?? {};
  const query = state.find.filters.shell ?? '';
  // A command may have cleared the screen.
  const from = firstLine < lines.length ? firstLine : 0;
  const isOnBigScreen = policy.isScripted && !isImprovising;
  return lastOutput([terminal, revision, lines.length, from, query, isOnBigScreen], () =>
    blocksOf(isOnBigScreen ? bigScreenLinesOf(lines.slice(from)) : lines.slice(from), query),
  );
}

export function blocksOf(lines: readonly (Note | string)[], query: string): OutputBlock[] {
  const groups: (Note | string[])[] = [];
  for (const line of lines.at(-1) === '' ? lines.slice(0, -1) : lines) {
    if (query !== '' && (typeof line !== 'string' || !holds(withoutColours(line), query))) continue;
    const open = groups.at(-1);
    // The style sheet sets news apart with less than an empty row.
    if (Array.isArray(open) && open.at(-1) === '' && typeof line === 'string' && line.startsWith(news.name)) open.pop();
    if (typeof line !== 'string') groups.push(line);
    else if (Array.isArray(open) && continues(open, line)) open.push(line);
    else groups.push([line]);
  }
  return groups.map((group) => {
    if (!Array.isArray(group)) return noteBlock(group);
    const [first = '', ...rest] = group;
    if (first.startsWith(news.name)) return { text: group.join('\n'), isTable: true, isNews: true };
    if (!typedLine.test(first)) return printed(group);
    const further = continuationAt(group, 0);
    const command = withoutColours([first, ...further].join('\n')).replace(laptopPrompt, '$ ');
    return { command, ...printed(rest.slice(further.length)) };
  });
}

function continues(group: readonly string[], line: string): boolean {
  if (group[0]?.startsWith(news.name)) return line.startsWith(news.line);
  return group.length < maxLines && !typedLine.test(line) && !line.startsWith(news.name);
}

function printed(lines: readonly string[]): OutputBlock {
  return { text: lines.join('\n'), isTable: lines.some((line) => /^\s*\+-/.test(line) || columnsOf(line).length > 2) };
}

/** Lines that are all indented explain their note. They wrap, and the style sheet indents them, so that each keeps its margin. */
function printedBelow(output: readonly string[]): OutputBlock {
  const lines = output.map((line) => neutralise(line, true));
  if (lines.length === 0 || !lines.every((line) => line.startsWith('  '))) return printed(lines);
  return { text: lines.map((line) => line.slice(2)).join('\n'), isTable: false, isDetail: true };
}

function noteBlock(note: Note): OutputBlock {
  const { markdown, output = [], tone } = note;
  const block = noteBlocks.get(note) ?? { note: { tone, text: richOf(markdown) }, ...printedBelow(output) };
  noteBlocks.set(note, block);
  return block;
}

export function promptOf({ hasWaitingKeys, terminal }: ShellPane, model: ViewModel): Prompt {
  const { editor, isBusy, menu, prompt } = terminal;
  const { isImprovising, policy, state, text } = model;
  const completions = menu?.candidates.slice(0, maxCompletions).map((label, index): Button => {
    const { line, cursor } = replaceWord(editor, menu.from, label);
    return { label, action: { kind: 'setLine', line, cursor }, isPrimary: index === menu.marked };
  });
  const found = searchResult(editor) ?? '';
  const isFiltering =
    filterTarget(model) === 'shell' && (state.find.asking?.kind === 'filter' || state.find.filters.shell);
  return {
    ...(editor.search
      ? {
          label: `(${text.shell.search}) '${editor.search.query}':`,
          line: found,
          cursor: found.length,
          isSearching: true,
        }
      : { label: prompt === laptopPrompt ? '$' : neutralise(prompt).trim(), line: editor.line, cursor: editor.cursor }),
    isBusy,
    isCurrent: !hasWaitingKeys,
    completions: completions ?? [],
    canCompose:
      canCompose(model) && offersFirstWord(terminal, model) && editor.line === '' && !isBusy && !terminal.choices,
    choices: choicesOf(terminal, model),
    filter: isFiltering ? filterField(model) : undefined,
    isScripted: policy.isScripted && !isImprovising,
  };
}

/** The first word is offered for a task, and for the way out of a container or a node. So its choices do not stay beside the next question. */
function offersFirstWord({ place }: TerminalState, { step }: ViewModel): boolean {
  return isAtShell(place) && (step === 'task' || !isOutermost(place));
}

function choicesOf(terminal: TerminalState, model: ViewModel): Prompt['choices'] {
  const { choices } = terminal;
  const { line } = terminal.editor;
  if (choices?.line !== line || (line === '' && !offersFirstWord(terminal, model))) return undefined;
  return {
    words: choices.words.map((label) => ({ label, action: { kind: 'compose', line: withWord(line, label) } })),
    back: line === '' ? { kind: 'key', name: 'esc' } : { kind: 'compose', line: withoutLastWord(line) },
  };
}
