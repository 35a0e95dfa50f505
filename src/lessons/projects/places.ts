/** Shows a message with the line of the learner's file that it is about. */

import type { PlacedText } from '../format/lesson/project.ts';
import { excerpt } from '../goals/lack.ts';
import { explainRefusal } from '../run/manifests/explain.ts';
import { lineOfField } from '../run/manifests/field-lines.ts';
import { applyProblems } from '../run/manifests/refusals.ts';
import { lineNumberAt } from '../run/manifests/syntax.ts';
import { asPlainSentence, type LineAdvice, worded } from '../run/manifests/words.ts';
import type { LocalizedText } from '../texts/localized-text.ts';
import { said, type TrialSentence } from './words.ts';

const MAX_SHOWN = 100;
const MAX_MESSAGE = 300;

/** The part of a file between two `---`. */
export interface YamlDocument {
  readonly file: string;
  /** The number of its first line in the file, from 1. */
  readonly firstLine: number;
  readonly text: string;
}

/** `cafe.yaml:12: THE LINE`, and the sentences below it. @param index  of the line in the document, from 0 */
export function onLine(document: YamlDocument, index: number, ...sentences: readonly TrialSentence[]): PlacedText {
  return placed(document, document.firstLine + index, onNoLine(...sentences), []);
}

export function onNoLine(...sentences: readonly TrialSentence[]): LocalizedText {
  return said((words) => sentences.map((sentence) => sentence(words)).join('\n'));
}

export function withAdvice(document: YamlDocument, { example = [], line, sentence }: LineAdvice): PlacedText {
  const message = worded((words) => asPlainSentence(sentence(words)));
  return placed(document, line, message, example);
}

/** @param error  of kubectl, for this document alone @param object  `deployment/cafe`, if the document could be read */
export function refused(document: YamlDocument, error: string, object = document.file): PlacedText {
  const text = '\n'.repeat(document.firstLine - 1) + document.text;
  const problems = applyProblems(text, error);
  const advice = explainRefusal(text, problems);
  if (advice) return withAdvice(document, advice);
  const { at, message = '' } = problems[0] ?? {};
  const index = at === undefined ? lineOfField(document.text, 'kind') : lineNumberAt(text, at) - document.firstLine;
  // The line shows the value, which the API server repeats as JSON or as a structure of Go.
  const cause = message.replace(/^.*"STDIN": |^error: |Invalid value: [\w.&]*[[{].*[\]}]: |; if you choose to.*/g, '');
  const refusal: TrialSentence = (words) => words.refused(object, excerpt(cause, MAX_MESSAGE));
  if (!/is immutable|updates may not/.test(cause)) return onLine(document, index, refusal);
  return onLine(document, index, refusal, (words) => words.immutable(object, document.file));
}

function placed(document: YamlDocument, line: number, message: LocalizedText, example: readonly string[]): PlacedText {
  const { file, firstLine, text } = document;
  const head = `${file}:${line}: ${shown(text.split('\n')[line - firstLine] ?? '')}`;
  const whole = (sentences: string) => [head, sentences, ...example.map((row) => `  ${shown(row)}`)].join('\n');
  return { en: whole(message.en), es: whole(message.es), place: { file, line, message, example } };
}

function shown(row: string): string {
  const line = row
    .trimEnd()
    .replaceAll('\t', '→')
    .replace(/\p{Cc}/gu, '?');
  return line.length > MAX_SHOWN ? `${line.slice(0, MAX_SHOWN - 1)}…` : line;
}
