/** Answers "How do I …?" with the form of a command if the course has taught it, and otherwise says where it is taught. */

import { commandAt } from '../../../../../sim/k8s/kubectl/grammar.lazy.ts';
import type { Bilingual, Language } from '../../../../../sim/lib/language.ts';
import { textFor } from '../../../app/text/text.ts';
import type { Remark } from '../advice.ts';
import { type Course, type Teaching, teachingOf } from './course.ts';
import { type Wish, wishIn } from './wishes.ts';

/** The part of the coach's `Situation` that an answer depends on. */
interface Asking {
  readonly course?: Course;
  readonly hasHints: boolean;
  readonly language: Language;
  readonly policy: { readonly grading: string };
}

const english = {
  form: (forms: readonly string[]) => `Use ${forms.join(', then ')}.`,
  placeholders: 'Replace the words in capitals.',
  laterHere: 'This lesson comes to that later.',
  elsewhere: (title: string) => `The lesson “${title}” teaches that.`,
  nowhere: (command: string) => `No lesson teaches that. \`${command} --help\` describes it.`,
  unknown: 'I know no single command for that.',
  hint: 'For this task, type `hint`.',
  commands: '`help commands` lists the commands.',
  step: 'The line above the prompt says what to do now.',
  placeholder: (name: string) => name,
};

const SPANISH_PLACEHOLDERS: Readonly<Record<string, string>> = {
  COMMAND: 'COMANDO', CONTAINER: 'CONTENEDOR', FIELD: 'CAMPO', FILE: 'ARCHIVO', IMAGE: 'IMAGEN', KEY: 'CLAVE', KIND: 'TIPO', NAME: 'NOMBRE', NODE: 'NODO',
  PATH: 'RUTA', PORT: 'PUERTO', SCHEDULE: 'HORARIO', TEXT: 'TEXTO', UNIT: 'UNIDAD', USER: 'USUARIO', VALUE: 'VALOR', VERB: 'VERBO',
}; // biome-ignore format: a table reads best as running text

const spanish: typeof english = {
  form: (forms) => `Usa ${forms.join(' y luego ')}.`,
  placeholders: 'Sustituye lo que va en mayúsculas.',
  laterHere: 'Esta lección llega a eso más adelante.',
  elsewhere: (title) => `Eso lo enseña la lección «${title}».`,
  nowhere: (command) => `Ninguna lección lo enseña. \`${command} --help\` lo describe.`,
  unknown: 'No conozco un solo comando que haga eso.',
  hint: 'Para esta tarea, escribe `pista`.',
  commands: 'Con `ayuda comandos` ves los comandos.',
  step: 'La línea sobre el prompt dice qué hacer ahora.',
  placeholder: (name) => SPANISH_PLACEHOLDERS[name] ?? name,
};

const wordsBy: Bilingual<typeof english> = { en: english, es: spanish };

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
  const words = wordsBy[language];
  const names = [...(wish.term === undefined ? [] : [wish.term]), ...wish.forms.flatMap(commandsOf)];
  const missing = names
    .map((name) => teachingOf(name, course, textFor(language)))
    .find(({ kind }) => kind !== 'taught');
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
  const words = wordsBy[language];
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
  const words = wordsBy[language];
  if (teaching.kind === 'elsewhere') return words.elsewhere(teaching.title);
  return teaching.kind === 'laterHere' ? words.laterHere : words.nowhere(commandsOf(forms.at(-1) ?? '').at(-1) ?? '');
}
