/** Records which evidence the learner has seen: printed lines that support the right answer of a question. */
import type { Lesson } from './lesson.ts';

const longestLine = 2_000;
const excerptLength = 100;

/** The recorded evidence as plain data: expected text → the line that contained it. */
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

/** Records only lines that a question of the lesson needs, in addition to those of an earlier session. */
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
  const read = (line: string) => {
    const [, name, namespace] = podDeleted.exec(line) ?? [];
    if (name !== undefined) deletedPods.add(`${namespace}/${name}`);
    evidence.read(line);
    outcomes.read(line);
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
    ran: (line) => commands.add(oneBlank(line)),
    hasRun: (line) => commands.has(oneBlank(line)),
    seen: (texts) => find(evidence, texts),
    shown: (texts) => find(outcomes, texts),
    predicted(texts, command) {
      unfinished = '';
      if (command !== undefined) commands.delete(oneBlank(command));
      outcomes.forget(texts);
    },
    deletedPods: () => [...deletedPods],
    forgetDeletedPods: () => deletedPods.clear(),
  };
}

interface Memory {
  keep(): Readonly<Record<string, string>>;
  read(line: string): void;
  find(texts: readonly string[]): string | undefined;
  forget(texts: readonly string[]): void;
}

/** Stores the first line with each of these texts. */
function createMemory(texts: readonly string[], kept: Readonly<Record<string, string>> = {}): Memory {
  const found = new Map(Object.entries(kept));
  const wanted = new Set(texts.filter((text) => !found.has(text)));
  return {
    keep: () => Object.fromEntries(found),
    read(line) {
      for (const text of wanted) {
        const excerpt = excerptWith(line, text);
        if (excerpt === undefined) continue;
        found.set(text, excerpt);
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
 * @returns the line, shortened around the text if very long; undefined if the text is not in it
 */
function excerptWith(line: string, text: string): string | undefined {
  const [whole, wanted] = [oneBlank(line), oneBlank(text)];
  const at = whole.indexOf(wanted);
  if (at < 0 || whole.length <= excerptLength) return at < 0 ? undefined : whole;
  const around = Math.max(0, Math.floor((excerptLength - wanted.length) / 2));
  const firstBlank = whole.indexOf(' ', at - around);
  const start = at <= around ? 0 : firstBlank < 0 ? at : firstBlank + 1;
  const lastBlank = whole.lastIndexOf(' ', at + wanted.length + around);
  const end = lastBlank > at + wanted.length ? lastBlank : at + wanted.length;
  const from = Math.min(start, at);
  return `${from > 0 ? '… ' : ''}${whole.slice(from, end)}${end < whole.length ? ' …' : ''}`;
}

export function oneBlank(text: string): string {
  return text.replace(/\s+/g, ' ').trim();
}
