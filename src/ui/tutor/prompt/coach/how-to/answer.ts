/** Answers "How do I …?" with the form of a command if the course has taught it, and otherwise says where it is taught. */

import { commandAt } from '../../../../../sim/k8s/kubectl/grammar.lazy.ts';
import type { Language } from '../../../../../sim/lib/language.ts';
import type { Remark } from '../advice.ts';
import { type Course, type Teaching, teachingOf } from './course.ts';
import { type Wish, wishIn } from './wishes.ts';
import { howToWords } from './words.ts';

/** The part of the coach's `Situation` that an answer depends on. */
interface Asking {
  readonly course?: Course;
  readonly hasHints: boolean;
  readonly language: Language;
  readonly policy: { readonly grading: string };
}

const asksHow =
  /\b(how (do|can|should|would|could) (i|you|we|one)|how to)\b|^(y |pero |no se )?como (?!funciona|es\b|son\b|esta)/;
/** Without such words or a verb at its start, a sentence is a report or a complaint: "I deleted the pod and it came back". */
const wishes =
  /\b(want|need|like|can i|(what|which) command|quiero|quisiera|necesito|puedo|que comando|no se como)\b|^(please|por favor|is|are|where|donde|how many|cuant[oa]s|en que|que \w+ (hay|tengo))\b/;
/** These begin with a question word, and ask for no command. */
const asksOther = /^(what (happens|if|(do|should) i do)|where (do(?! i\b)|does)|que (pasa si|tengo que|hago))\b/;
const PLACEHOLDER = /(?<!-)\b[A-Z]+\b/g;
/** Lessons list these programs with their verbs. */
const WITH_VERB = /^(kubectl|helm|systemctl) [a-z-]+/;
/** Lessons assume these. */
const OF_ANY_SHELL = /^(ls|cat|echo|exit)\b/;

/** @param sentence  in lower case, without accents or signs. @returns undefined if it asks for nothing that a known command does */
export function aboutWish(sentence: string, situation: Asking): Remark | undefined {
  const { course, language } = situation;
  const isHow = asksHow.test(sentence);
  const wish = wishIn(sentence) ?? (isHow ? namedVerb(sentence) : undefined);
  if (!wish || !course || asksOther.test(sentence)) return undefined;
  if (!isHow && !wish.isImperative && !wishes.test(sentence)) return undefined;
  const words = howToWords[language];
  const names = [...(wish.term === undefined ? [] : [wish.term]), ...wish.forms.flatMap(commandsOf)];
  const missing = names.map((name) => teachingOf(name, course)).find(({ kind }) => kind !== 'taught');
  if (missing) {
    const where = whereTaught(missing, wish, language);
    return situation.hasHints ? { markdown: `${where} ${words.hint}`, namesHintWord: true } : where;
  }
  const forms = wish.forms.map((form) => `\`${form.replace(PLACEHOLDER, words.placeholder)}\``);
  const markdown = `${words.form(forms)} ${wish.forms.join(' ').match(PLACEHOLDER) ? words.placeholders : ''}`.trim();
  return { markdown, supplies: wish.forms, isAnswer: true };
}

/** @returns the answer to a question "How do I …?" for which no command is known */
export function aboutUnknownWish(sentence: string, { course, hasHints, language, policy }: Asking): Remark | undefined {
  const words = howToWords[language];
  if (!course || !asksHow.test(sentence)) return undefined;
  const help = policy.grading === 'none' ? 'commands' : hasHints ? 'hint' : 'step';
  return { markdown: `${words.unknown} ${words[help]}`, namesHintWord: help === 'hint' };
}

/** A verb of kubectl that `wishes.ts` does not know has its form in its own help. */
function namedVerb(sentence: string): Wish | undefined {
  const [, verb] =
    /\b(?:kubectl|i(?: use)?|to(?: use)?|us(?:o|a|ar)) (?:kubectl )?(port forward|\w+)/.exec(sentence) ?? [];
  const name = verb?.replace(' ', '-');
  // Without kubectl, these are ordinary words.
  if (
    name === undefined ||
    (/^(get|set|run|wait|create|delete|edit)$/.test(name) && !/\b(kubectl|use)\b/.test(sentence))
  )
    return undefined;
  return commandAt(name) && { forms: [`kubectl ${name} --help`], term: undefined, isImperative: false };
}

/** `kubectl get pods -l KEY=VALUE` → `kubectl -l`, `kubectl get`. Flags come first, because they are taught later. */
function commandsOf(form: string): string[] {
  if (OF_ANY_SHELL.test(form)) return [];
  const flags = form.startsWith('kubectl ') ? (form.match(/ -[lnAo]\b/g) ?? []) : [];
  return [...flags.map((flag) => `kubectl${flag}`), WITH_VERB.exec(form)?.[0] ?? form.replace(/ .*/, '')];
}

function whereTaught(teaching: Teaching, { forms }: Wish, language: Language): string {
  const words = howToWords[language];
  if (teaching.kind === 'elsewhere') return words.elsewhere(teaching.title);
  return teaching.kind === 'laterHere' ? words.laterHere : words.nowhere(commandsOf(forms.at(-1) ?? '').at(-1) ?? '');
}
