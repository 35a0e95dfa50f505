/** The origins of an answer as data, for the hints of a lesson. */

import type { World } from '../../../sim/cluster/world.ts';
import type { Bilingual } from '../../../sim/lib/language.ts';
import type { Work } from '../core/question.ts';
import type { WhyLine } from '../print/lines.ts';
import { sentenceOf } from '../print/sentence.ts';
import { requestOfUrl } from '../rules/requests/url.ts';
import { whyEnglish } from '../words/words-en.ts';
import { type Answer, why, whyAnything, whyRequest } from './why.ts';

/** `command` asks the same in the shell. */
export type WhyQuestion = { readonly command: string } & (
  | { readonly about: 'cluster' }
  | { readonly about: 'subject'; readonly name: string }
  | { readonly about: 'request'; readonly url: string; readonly client: string; readonly namespace: string | undefined }
);

export interface ProvenOrigin {
  /** Its index in the world's input log. */
  readonly input: number;
  /** The sentence of the line that it has caused. */
  readonly effect: Bilingual<string>;
}

export function* originsOf(world: World, question: WhyQuestion): Work<ProvenOrigin[]> {
  const lines: WhyLine[] = [];
  const origins: ProvenOrigin[] = [];
  for (const line of answerTo(world, question) ?? []) {
    yield;
    if (line === undefined) continue;
    const effect = lines.findLast(({ depth, atUs }) => depth < line.depth && atUs === undefined)?.finding;
    const input = line.finding?.input;
    lines.push(line);
    if (line.isRoot && input !== undefined && effect !== undefined)
      origins.push({ input, effect: { en: sentenceOf(effect, 'en'), es: sentenceOf(effect, 'es') } });
  }
  return origins;
}

function answerTo(world: World, question: WhyQuestion): Answer | undefined {
  const words = { ...whyEnglish, keepsFindings: true };
  if (question.about === 'cluster') return whyAnything(world, words);
  if (question.about === 'subject') return why(world, question.name, words);
  const request = requestOfUrl(question.url, {});
  return request && whyRequest(world, question, request, words);
}
