/**
 * Groups the pieces of a demo into steps. A heading begins a step. A step shows its text and then has a vote or commands, so whatever
 * follows those begins another step under the same heading.
 */

import { commandBlock, opensCommands } from '../../texts/commands-in.ts';
import { plainStep, type Step, type WrittenText } from '../lesson/lesson.ts';
import type { Command, FilePiece, Piece, Vote, Warn } from './pieces.ts';
import { inBoth } from './words.ts';

interface Draft {
  readonly heading: string;
  /** False if it continues the step before. */
  readonly beginsPart: boolean;
  readonly texts: string[];
  readonly notes: string[];
  readonly commands: Command[];
  readonly files: FilePiece[];
  vote?: Vote;
  picture?: readonly string[];
  slowly?: boolean;
  /** The line of the directive that says that this step answers the last vote. */
  answerLine?: number | undefined;
}

export interface DemoSteps {
  readonly steps: readonly Step[];
  readonly texts: Pick<WrittenText, 'steps' | 'options' | 'notes'>;
  /** The ids of the steps that begin with a heading. */
  readonly checkpoints: readonly string[];
  readonly commandLines: Readonly<Record<string, readonly number[]>>;
  readonly outputs: Readonly<Record<string, readonly string[]>>;
  readonly blockFiles: Readonly<Record<string, readonly FilePiece[]>>;
}

const MAX_ID_WORDS = 8;
const ANSWERS_NOTHING = inBoth((words) => words.answersNothing);

/** @param title  heads the steps before the first heading */
export function stepsOf(pieces: readonly Piece[], title: string, warn: Warn): DemoSteps {
  // Ids are keys of objects, and every object has this one.
  const taken = new Set(['constructor']);
  const drafts = draftsOf(pieces, title).map((draft) => ({ ...draft, id: freeId(draft.heading, taken) }));
  const byId = <Value>(read: (draft: Draft) => Value) =>
    Object.fromEntries(drafts.map((draft) => [draft.id, read(draft)]));
  const answering = drafts.map(({ vote }, index) => vote && answeringAmong(drafts.slice(index + 1)));
  for (const draft of drafts)
    if (draft.answerLine !== undefined && !answering.includes(draft)) warn(draft.answerLine, ANSWERS_NOTHING);
  const steps = drafts.map(({ id, beginsPart, commands, picture, slowly, texts, vote }, index): Step => {
    const observeAt = answering[index]?.id;
    const options = vote?.options.map((_, at) => optionId(at)) ?? [];
    return {
      ...plainStep(id),
      ...(vote && { ask: { options, answer: optionId(vote.answer), observeAt, evidence: [], shownBy: [], also: [] } }),
      ...(picture && { picture }),
      ...(slowly && { slowly }),
      ...(commands[0]?.isOffstage && { offstage: true }),
      ...presentationOf(commands),
      ...(!beginsPart && texts.length === 0 && { typesAtOnce: true }),
    };
  });
  const options = drafts.flatMap(
    ({ id, vote }) => vote?.options.map((text, at) => [`${id}/${optionId(at)}`, text]) ?? [],
  );
  const notes = Object.entries(byId(({ notes }) => notes.join('\n\n'))).filter(([, text]) => text !== '');
  return {
    steps,
    texts: { steps: byId(markdownOf), options: Object.fromEntries(options), notes: Object.fromEntries(notes) },
    checkpoints: drafts.filter(({ beginsPart }) => beginsPart).map(({ id }) => id),
    commandLines: byId(({ commands }) => commands.map(({ line }) => line)),
    outputs: byId(({ commands }) => commands.map(({ output = '' }) => output)),
    blockFiles: byId(({ files }) => files),
  };
}

/** @param later  the steps after a vote @returns the one that the author has marked, or else the first with commands, before the next vote */
function answeringAmong<Later extends Draft>(later: readonly Later[]): Later | undefined {
  const nextVote = later.findIndex(({ vote }) => vote);
  const open = nextVote < 0 ? later : later.slice(0, nextVote);
  return open.find(({ answerLine }) => answerLine !== undefined) ?? open.find(hasShownCommands);
}

function presentationOf(commands: readonly Command[]): Pick<Step, 'quiet' | 'words'> {
  const quiet = commands.flatMap(({ isQuiet }, at) => (isQuiet ? at : []));
  const words = commands.map(({ word = '' }) => word);
  return { ...(quiet.length > 0 && { quiet }), ...(words.some((word) => word !== '') && { words }) };
}

function draftsOf(pieces: readonly Piece[], title: string): Draft[] {
  const drafts: Draft[] = [];
  const begin = (heading: string, beginsPart: boolean): Draft => {
    const slowly = !beginsPart && drafts.at(-1)?.slowly === true;
    const draft = { heading, beginsPart, texts: [], notes: [], commands: [], files: [], slowly };
    drafts.push(draft);
    return draft;
  };
  const first = begin(title, true);
  let draft = first;
  for (const piece of pieces) {
    if (piece.kind === 'heading') {
      const lead = draft === first && isEmpty(draft) ? drafts.pop() : undefined;
      draft = begin(piece.text, true);
      // Comments above the first heading belong to the first step.
      if (lead) Object.assign(draft, { ...lead, heading: draft.heading });
      continue;
    }
    if (!fits(piece, draft)) draft = begin(draft.heading, false);
    add(piece, draft);
  }
  return withoutEmpty(drafts);
}

/** Whether the piece can be part of this step. */
function fits(piece: Piece, draft: Draft): boolean {
  const { commands, vote } = draft;
  if (piece.kind === 'note' || piece.kind === 'slowly') return true;
  if (piece.kind === 'rule') return isEmpty(draft);
  if (vote) return false;
  return piece.kind === 'command'
    ? commands.every((each) => each.isOffstage === piece.isOffstage)
    : commands.length === 0;
}

function add(piece: Piece, draft: Draft): void {
  if (piece.kind === 'text') draft.texts.push(withoutCommandBlocks(piece.markdown));
  else if (piece.kind === 'note') draft.notes.push(withoutCommandBlocks(piece.text));
  else if (piece.kind === 'command') draft.commands.push(piece);
  else if (piece.kind === 'file') draft.files.push(piece);
  else if (piece.kind === 'vote') draft.vote = piece;
  else if (piece.kind === 'picture') draft.picture = piece.entries;
  else if (piece.kind === 'answer') draft.answerLine = piece.line;
  else if (piece.kind === 'slowly') draft.slowly = true;
}

/** A presenter would type the commands of an `sh` block in a text or a note. */
function withoutCommandBlocks(markdown: string): string {
  return markdown.replace(/^.*$/gm, (line) => (opensCommands(line) ? line.replace(/sh.*/, 'text') : line));
}

/** A rule or a comment just above a heading has begun a step with nothing to show. Its notes and its picture go to the next one, and an answer stays in its own. */
function withoutEmpty(drafts: readonly Draft[]): Draft[] {
  return drafts.filter((draft, index) => {
    if (draft.beginsPart || !isEmpty(draft)) return true;
    const next = drafts[index + 1];
    (next ?? drafts[index - 1])?.notes.unshift(...draft.notes);
    if (next && draft.picture) next.picture ??= draft.picture;
    const previous = drafts[index - 1];
    if (previous) previous.answerLine ??= draft.answerLine;
    return false;
  });
}

function isEmpty({ commands, texts, vote }: Draft): boolean {
  return commands.length === 0 && texts.length === 0 && !vote;
}

function hasShownCommands({ commands }: Draft): boolean {
  return commands.some(({ isOffstage }) => !isOffstage);
}

function markdownOf({ commands, heading, texts }: Draft): string {
  const block = commands.length > 0 ? [commandBlock(commands.map(({ text }) => text))] : [];
  return [...(heading === '' ? [] : [`### ${heading}`]), ...texts, ...block].join('\n\n');
}

function optionId(index: number): string {
  return String(index + 1);
}

/** Adds the id to those that are taken. */
function freeId(heading: string, taken: Set<string>): string {
  const wanted = idOf(heading) || 'step';
  let id = wanted;
  for (let number = 2; taken.has(id); number++) id = `${wanted}-${number}`;
  taken.add(id);
  return id;
}

/** `¿Qué pasa ahora?` → `que-pasa-ahora` */
export function idOf(text: string): string {
  const words =
    text
      .normalize('NFD')
      .replace(/\p{M}/gu, '')
      .toLowerCase()
      .match(/[a-z0-9]+/g) ?? [];
  return words.slice(0, MAX_ID_WORDS).join('-');
}
