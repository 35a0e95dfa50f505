/** Records which evidence the learner has seen: printed lines that support the right answer of a question. */
import type { Lesson } from '../format/lesson/lesson.ts';
import { isTableHeader, tableExcerpt } from './table-excerpt.ts';

const longestLine = 2_000;
const excerptLength = 100;
/** An excerpt begins at most this far before the text, so that a narrow screen still shows the text. */
const leadLength = 44;

/** The recorded evidence as plain data: expected text → the line that contained it, below its header if it is the row of a table. */
export interface SavedEvidence {
  readonly evidence: Readonly<Record<string, string>>;
  readonly outcomes: Readonly<Record<string, string>>;
  readonly commands: readonly string[];
  readonly deletedPods?: readonly string[];
}

export interface EvidenceRecorder {
  keep(): SavedEvidence;
  /** Receives the output of a command, in chunks. */
  hear(output: string): void;
  /** Call when a command has finished. */
  ran(line: string): void;
  hasRun(line: string): boolean;
  /** @returns the line with the first of these texts that was printed; undefined if none was */
  seen(evidence: readonly string[]): string | undefined;
  /** Like `seen`, but for the outcome of a prediction: only output since it was made counts. */
  shown(outcome: readonly string[]): string | undefined;
  /** Call when a prediction was made, with the texts and the command that will show its outcome. */
  predicted(outcome: readonly string[], command?: string): void;
  /** Pods that kubectl reported as deleted: `kube-system/etcd-cp-1`. */
  deletedPods(): readonly string[];
  /** Call after a rewind. */
  forgetDeletedPods(): void;
}

/** kubectl's message for a deleted pod; a dry run appends more words, so it does not match. */
const podDeleted = /^pod "([^"]+)" (?:force )?deleted from (\S+) namespace$/;

/** Records only lines that a question of the lesson needs, in addition to the saved lines. */
export function createEvidenceRecorder(lesson: Pick<Lesson, 'steps'>, kept?: SavedEvidence): EvidenceRecorder {
  const questions = lesson.steps.flatMap(({ ask }) => ask ?? []);
  const evidence = createMemory(
    questions.flatMap((ask) => [...ask.evidence, ...ask.also.flatMap((other) => other.evidence)]),
    kept?.evidence,
  );
  const outcomes = createMemory(
    questions.flatMap(({ shownBy }) => shownBy),
    kept?.outcomes,
  );
  const commands = new Set(kept?.commands);
  const deletedPods = new Set(kept?.deletedPods);
  let unfinished = '';
  let header = '';
  const read = (line: string) => {
    const [, name, namespace] = podDeleted.exec(line) ?? [];
    if (name !== undefined) deletedPods.add(`${namespace}/${name}`);
    if (line === '') header = '';
    const isHeader = isTableHeader(line);
    for (const memory of [evidence, outcomes]) memory.read(line, isHeader ? '' : header);
    if (isHeader) header = line;
  };
  const find = (memory: Memory, texts: readonly string[]) => {
    if (unfinished !== '') read(unfinished);
    return memory.find(texts);
  };
  return {
    keep: () => ({
      evidence: evidence.keep(),
      outcomes: outcomes.keep(),
      commands: [...commands],
      deletedPods: [...deletedPods],
    }),
    hear(output) {
      const lines = `${unfinished}${output}`.split('\n');
      unfinished = (lines.pop() ?? '').slice(0, longestLine);
      for (const line of lines) read(line);
    },
    ran(line) {
      header = '';
      commands.add(collapseSpaces(line));
    },
    hasRun: (line) => commands.has(collapseSpaces(line)),
    seen: (texts) => find(evidence, texts),
    shown: (texts) => find(outcomes, texts),
    predicted(texts, command) {
      unfinished = '';
      if (command !== undefined) commands.delete(collapseSpaces(command));
      outcomes.forget(texts);
    },
    deletedPods: () => [...deletedPods],
    forgetDeletedPods: () => deletedPods.clear(),
  };
}

/** @returns the saved evidence as if these outcomes had not been printed, and these commands had not run */
export function forgetting(kept: SavedEvidence, outcomes: readonly string[], lines: readonly string[]): SavedEvidence {
  const commands = new Set(lines.map(collapseSpaces));
  return {
    evidence: kept.evidence,
    outcomes: Object.fromEntries(Object.entries(kept.outcomes).filter(([text]) => !outcomes.includes(text))),
    commands: kept.commands.filter((line) => !commands.has(line)),
  };
}

export function hasOneOf(output: string, texts: readonly string[]): boolean {
  return texts.some((text) => collapseSpaces(output).includes(collapseSpaces(text)));
}

interface Memory {
  keep(): Readonly<Record<string, string>>;
  read(line: string, header: string): void;
  find(texts: readonly string[]): string | undefined;
  forget(texts: readonly string[]): void;
}

/** Stores the first line with each of these texts. */
function createMemory(texts: readonly string[], kept: Readonly<Record<string, string>> = {}): Memory {
  const found = new Map(Object.entries(kept));
  const wanted = new Set(texts.filter((text) => !found.has(text)));
  return {
    keep: () => Object.fromEntries(found),
    read(line, header) {
      for (const text of wanted) {
        const excerpt = excerptWith(line, text);
        if (excerpt === undefined) continue;
        found.set(text, tableExcerpt(header, line, collapseSpaces(text)) ?? excerpt);
        wanted.delete(text);
      }
    },
    find(any) {
      const text = any.find((candidate) => found.has(candidate));
      return text === undefined ? undefined : found.get(text);
    },
    forget(all) {
      for (const text of all) {
        found.delete(text);
        wanted.add(text);
      }
    },
  };
}

/**
 * Finds a text in a line, treating any run of spaces as one, because column widths differ between clusters.
 * @returns the line, shortened to whole clauses around the text if very long; undefined if the text is not in it
 */
function excerptWith(line: string, text: string): string | undefined {
  const [whole, wanted] = [collapseSpaces(line), collapseSpaces(text)];
  const at = whole.indexOf(wanted);
  if (at < 0 || whole.length <= excerptLength) return at < 0 ? undefined : whole;
  const end = endOfClause(whole, at + wanted.length, at + excerptLength);
  const start = startOfClause(whole, at, end - excerptLength);
  return `${start > 0 ? '… ' : ''}${whole.slice(start, end)}${end < whole.length ? ' …' : ''}`;
}

/** A clause ends at a punctuation mark before a space, or with the line. */
const clauseEnd = /[.,:;"](?= |$)|\S$/g;

function clauseEnds(line: string): number[] {
  return Array.from(line.matchAll(clauseEnd), ({ index }) => index + 1);
}

/**
 * @returns the end of the sentence if it fits, else that of the last clause that does, because a message's key word tends to come last;
 *          never a colon, which announces another clause, except after a quoted name
 */
function endOfClause(line: string, from: number, limit: number): number {
  const ends = clauseEnds(line).filter(
    (end) => end >= from && end <= limit && (line[end - 1] !== ':' || line[end - 2] === '"'),
  );
  return ends.find((end) => line[end - 1] === '.') ?? ends.at(-1) ?? from;
}

/** @returns the start of the earliest clause before `at` that fits, else that of the earliest word */
function startOfClause(line: string, at: number, limit: number): number {
  const earliest = Math.max(0, limit, at - leadLength);
  if (earliest === 0) return 0;
  const clause = clauseEnds(line).find((end) => end + 1 >= earliest && end + 1 < at);
  const blank = clause ?? line.indexOf(' ', earliest - 1);
  return blank < 0 ? at : Math.min(at, blank + 1);
}

function collapseSpaces(text: string): string {
  return text.replace(/\s+/g, ' ').trim();
}
