/** Finds the syntax errors of a YAML file, in kubectl's words. It needs only the parser, so the page can run it while the learner types. */
import { YamlError } from '../../../sim/lib/yaml/cursor.ts';
import { parseYaml } from '../../../sim/lib/yaml/values.ts';

export interface Problem {
  readonly message: string;
  /** An index in the text, on the line that the message is about. */
  readonly at: number | undefined;
  /** A few lines as they should stand. */
  readonly example?: readonly string[] | undefined;
  /** The parser has found it, so it can be checked again without the server. */
  readonly isSyntax?: boolean | undefined;
}

export interface DocumentText {
  readonly body: string;
  /** The index at which the document starts in the file. */
  readonly start: number;
}

/** Splits a file at the lines `---`, as kubectl does. */
export function documentsOf(text: string): DocumentText[] {
  let start = 0;
  return text.split(/(?<=\n)(?=---(?:\s|$))/).map((body) => {
    start += body.length;
    return { body, start: start - body.length };
  });
}

/** @returns the first error of each document */
export function syntaxProblems(text: string): Problem[] {
  return documentsOf(text).flatMap(({ body, start }) => {
    try {
      // The scanner's line numbers depend on the final newline, which the editor adds when it saves.
      parseYaml(body.endsWith('\n') ? body : `${body}\n`);
      return [];
    } catch (error) {
      if (!(error instanceof YamlError)) throw error;
      const at = start + (syntaxErrorAt(body, `yaml: ${error.message}`) ?? 0);
      return { message: `YAML: ${error.message.replace(/^line \d+: /, '')}`, at, isSyntax: true };
    }
  });
}

/** @returns the end of the line that a message of Go's parser is about; undefined if it names none */
export function syntaxErrorAt(body: string, message: string): number | undefined {
  const [, number, complaint = ''] = /yaml: line (\d+): (.*)/.exec(message) ?? [];
  if (number === undefined) return undefined;
  // Go's YAML parser counts from 0 and its scanner from 1. The scanner misses a colon only when it reaches the next line.
  const shift = /expected (key|'-')/.test(complaint) ? 1 : complaint.includes("expected ':'") ? -1 : 0;
  const lines = body.split('\n').slice(0, Number(number) + shift);
  return lines.join('\n').trimEnd().length;
}

/** @returns the number, from 1, of the line that has this index of the text */
export function lineNumberAt(text: string, at: number): number {
  return text.slice(0, at).split('\n').length;
}

/** @returns the index in the text at which this line's indentation ends */
export function beginningOfLine(text: string, number: number): number {
  const lines = text.split('\n', number);
  return lines.join('\n').length - (lines.at(-1) ?? '').trimStart().length;
}
