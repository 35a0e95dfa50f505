/** Answers a line that is no command: a question, a plea for help, the text of an option. Both languages are understood. */

import { nearest } from '../../../../lessons/texts/nearest.ts';
import { plainLetters } from '../../../../lessons/texts/plain-letters.ts';
import { mentions } from '../../../../lessons/texts/terms.ts';
import { findKind } from '../../../../sim/k8s/api/kinds.ts';
import type { Language } from '../../../../sim/lib/language.ts';
import { aboutWords } from '../../core/about-words.ts';
import { nameOf, type WordCommand, wordsOf } from '../../core/tutor-words.ts';
import { glossaryWords } from '../glossary-words.ts';
import type { Remark } from './advice.ts';
import { stateNamedIn } from './explanations.ts';
import { aboutUnknownWish, aboutWish } from './how-to/answer.ts';
import type { Situation } from './situation.ts';
import { coachWords } from './words.ts';

/** Words of sentences that no command line has. */
const sentenceWords =
  /^(what|whats|how|which|where|who|is|are|i|im|me|my|the|this|that|it|you|please|dont|que|como|cual|donde|quien|es|son|el|la|los|las|un|una|mi|esto|por|favor|no|estoy|want|need|can|quiero|necesito|puedo|muestrame|hola|hello|hi|thanks|gracias)$/;
/** A loop's variable may be such a word, as in `for i in 1 2; do`. */
const shellSyntax = /^for (\w+ in |\(\()|; *(do|then)( |$)|<</;
const asksForMeaning = /\b(whats?|means?|meaning|define|explain|que|significa|explica\w*)\b/;
const asksForDefinition =
  /^(what (is|are)|whats|que (es|son)|y que es) (an? |the |una? |el |la |los |las )?\w+( \w+)?$(?<!running)|\b(means?|significa|para que sirven?)\b|what an? \w+ is$|\bque es una? |\bdif+erenc|^(what is|whats) an? |^what does|^que hace|^(define|explain|explica\w*)\b/;
/** A question about how to do something with these terms does not ask for their definition. */
const everydayTerms =
  /\b(pods?|clusters?|containers?|contenedor(es)?|nod[eo]s?|deployments?|kubectl|images?|imagen)\b/g;
const asksForTry = /^(check|run|submit|verify|comprobar|prueba|ejecutar|verificar)\b/;

const ordinals = [/^(first|primer[ao]?)$/, /^(second|segund[ao])$/, /^(third|tercer[ao]?)$/, /^(fourth|cuart[ao])$/];

/** Other ways to say a word of the tutor. */
const synonyms: readonly (readonly [WordCommand, RegExp])[] = [
  ['quit', /^(w?q|bye|adios|chao|close|cerrar|leave)$|\b(exit|get out|salgo)\b/],
  ['solution', /\b(answer|solve|give up|respuesta|resolver|me rindo)\b/],
  ['hint', /\b(hints|clue|tip|pistas)\b/],
  ['goal', /\b(task|goals|tarea|objetivos)\b|^what (do|should) i do|^que (hago|(tengo que|debo) hacer)/],
  ['next', /^(continue|go on|done|continuar|seguir|sigue|listo|avanzar)$/],
  ['back', /^(previous|prev|anterior|volver)$/],
  ['restart', /\b(reset|start (over|again)|empezar de nuevo|empiezo de nuevo|reinicio)\b/],
  ['language', /\b(english|spanish|ingles|español|espanol)\b/],
  ['lessons', /^(menu|home|inicio)$/],
  ['word', /\b(glossary|glosario)\b/],
];

function wordsIn(line: string): string[] {
  return (
    plainLetters(line)
      .replace(/['’]/g, '')
      .match(/[\p{L}\d]+/gu) ?? []
  );
}

export function isSentence(line: string): boolean {
  if (/^(k|kubectl|ssh|echo) |\s-|[|=/]/.test(line) || shellSyntax.test(line)) return false;
  return /^¿|\?$/.test(line) || line.split(' ').some((word) => sentenceWords.test(wordsIn(word).join('')));
}

export function saysDone(line: string): boolean {
  return /^((im|i am|its) )?(done|finished)$|^(ya )?(listo|hecho|termine|esta|lo hice)$/.test(wordsIn(line).join(' '));
}

/** @returns the remark if the line is an attempt to answer the open question */
export function aboutAnswer({ language, line, options }: Situation): string | undefined {
  const words = coachWords[language];
  const typed = wordsIn(line);
  if (options.length === 0 || typed.length === 0 || line.endsWith('?')) return undefined;
  const [, digit] = /^(?:(?:option|opcion|answer|respuesta|number|numero|la|el) )?(\d)$/.exec(typed.join(' ')) ?? [];
  const fitting = options.flatMap((option, at) =>
    typed.every((word) => wordsIn(option).includes(word)) ? at + 1 : [],
  );
  const ordinal = typed.length <= 3 ? ordinals.findIndex((each) => typed.some((word) => each.test(word))) + 1 : 0;
  const number = digit === undefined ? (fitting.length === 1 ? fitting[0] : ordinal) : Number(digit);
  if (number !== undefined && number >= 1 && number <= options.length) return words.thatOption(number);
  const isAnswer = fitting.length > 0 || /^(\d+|[a-e]|y|n|yes|no|si)$|^(\d|i think|creo)\b/.test(typed.join(' '));
  return isAnswer ? words.answerByNumber(options.length) : undefined;
}

/** @returns the entry for a term, a kind or a state of a pod in the line, Markdown */
export function meaningIn(line: string, language: Language): string | undefined {
  const state = stateNamedIn(line, language);
  if (state !== undefined) return state;
  const glossary = glossaryWords[language];
  const words = wordsIn(line).filter((word) => !sentenceWords.test(word));
  const text = `${plainLetters(line)} ${words.map((word) => findKind(word)?.kind ?? '').join(' ')}`;
  const entries = { ...glossary.explanations, ...coachWords[language].terms };
  const namesOf = (term: string) => [term, glossaryWords['es'].nameOf(term)].map(plainLetters);
  const terms = Object.keys(entries).sort((a, b) => b.length - a.length);
  const misspelt = () =>
    asksForMeaning.test(plainLetters(line))
      ? words.flatMap((word) => (word.length > 5 && nearest(word, terms)) || []).at(0)
      : undefined;
  const term = terms.find((each) => namesOf(each).some((name) => mentions(text, name))) ?? misspelt();
  const about = Object.entries(entries).find(([name]) => name === term)?.[1];
  return term && `*${glossary.nameOf(term)}*: ${about}`;
}

/** There is always an answer: a command's form, a term's meaning, the tutor's word that was meant, or how to get help. */
export function aboutPlainWords(
  asking: Pick<Situation, 'course' | 'hasHints' | 'language' | 'line' | 'policy'>,
): Remark {
  const { hasHints, language, line, policy } = asking;
  const words = coachWords[language];
  const typed = wordsIn(line);
  const sentence = typed.join(' ');
  if (policy.grading === 'onTry' && (saysDone(line) || asksForTry.test(sentence)))
    return words.tutorWord(nameOf('try', language), aboutWords[language].try);
  if (hasHints && saysDone(line)) return { markdown: words.checked, namesHintWord: true };
  const unknown = aboutUnknownWish(sentence, asking);
  const meaning = meaningIn(unknown === undefined ? line : sentence.replace(everydayTerms, ''), language);
  const form = meaning !== undefined && asksForDefinition.test(sentence) ? undefined : aboutWish(sentence, asking);
  if (form !== undefined) return form;
  if (meaning !== undefined)
    return hasHints && typed.length > 2 && !asksForMeaning.test(sentence)
      ? { markdown: `${meaning} ${words.stuck}`, namesHintWord: true }
      : meaning;
  const available = wordsOf(policy);
  const synonym = synonyms.find(([, pattern]) => pattern.test(sentence))?.[0];
  // In a longer sentence, "more" or "back" is an ordinary word. A learner who asks for help in a task wants a hint.
  const isNamed = (name: string, command: WordCommand) =>
    typed.includes(plainLetters(name)) &&
    command !== 'help' &&
    (typed.length <= 3 || ['hint', 'solution', 'quit', 'undo', 'skip', 'restart'].includes(command));
  const meant =
    available.find(({ command, en, es }) => isNamed(en, command) || isNamed(es, command)) ??
    available.find(({ command }) => command === synonym);
  if (meant) {
    const markdown = words.tutorWord(meant[language], aboutWords[language][meant.command]);
    return { markdown, namesHintWord: meant.command === 'hint' };
  }
  const scope = policy.grading === 'none' ? 'sandbox' : hasHints ? 'task' : 'step';
  return unknown ?? { markdown: words.lost[scope], namesHintWord: scope === 'task' };
}
