/** Marks: where the scene shows a cause, and in which words. */
import type { Bilingual } from '../../../sim/lib/language.ts';
import { didYouMean } from '../../../sim/lib/schema/did-you-mean.ts';
import { fields, mapped, oneOrMore, optional, type Shape, text } from '../../../sim/lib/schema/shape.ts';
import type { YamlPosition } from '../../../sim/lib/schema/yaml-position.ts';
import type { LocalizedText } from '../../texts/localized-text.ts';
import { withValues } from './values.ts';

export interface Mark extends LocalizedText {
  /** The thing that is wrong: `service/shop/api`, `node/node-1`, `cp-1/kube-scheduler`, `etcd`, `kubectl` or `dns`. */
  readonly at: string;
  /** The goal that is met once this cause is gone. Without one, the cause lasts until its task is solved. */
  readonly goal?: string | undefined;
}

export const MOST_MARK_WORDS = 8;
export const MOST_MARK_CHARACTERS = 50;

export const PROGRAMS = [
  'etcd',
  'kube-apiserver',
  'kube-scheduler',
  'kube-controller-manager',
  'kubelet',
  'kube-proxy',
  'containerd',
];
const NAMES_WITHOUT_KIND = [...PROGRAMS, 'kubectl', 'dns'];

const target = mapped(
  text('The thing that is wrong: KIND/NAME, KIND/NAMESPACE/NAME, HOST/PROGRAM, PROGRAM, kubectl or dns'),
  (at, place) => {
    const isValid = NAMES_WITHOUT_KIND.includes(at) || /^[^\s/]+(\/[^\s/]+){1,2}$/.test(at);
    if (!isValid && ['string', 'number'].includes(typeof place.value))
      place.complain(
        `must be KIND/NAME, KIND/NAMESPACE/NAME, HOST/PROGRAM or one of ${NAMES_WITHOUT_KIND.join(', ')}${didYouMean(at, NAMES_WITHOUT_KIND)}`,
      );
    return at;
  },
);

const fewWords = (language: string) =>
  optional(
    mapped(text(`In ${language}, at most ${MOST_MARK_WORDS} words: quota is full`), (written, place) => {
      const words = written.trim().split(/\s+/);
      // The value of a placeholder is not known yet.
      const { length } = withValues(words.join(' '), () => 'x');
      if (words.length > MOST_MARK_WORDS) place.complain(`has ${words.length} words; at most ${MOST_MARK_WORDS} fit`);
      else if (length > MOST_MARK_CHARACTERS)
        place.complain(`has ${length} characters; at most ${MOST_MARK_CHARACTERS} fit`);
      return words.join(' ');
    }),
  );

const languages = { en: fewWords('English'), es: fewWords('Spanish') };

/** A text in one language also stands for the other. */
function inBothLanguages({ en, es }: Bilingual<string | undefined>, place: YamlPosition) {
  if (!en && !es) place.complain('needs a text in en or es');
  return { en: en || es || '', es: es || en || '' };
}

/** In a lesson, or in a step that is a task. */
export function marksField(description: string): Shape<Mark[] | undefined> {
  const goal = optional(text('The goal that is met once this cause is gone'));
  const mark = fields('A cause with its place', { at: target, goal, ...languages });
  return oneOrMore(
    description,
    mapped(mark, (read, place) => ({ ...read, ...inBothLanguages(read, place) })),
  );
}

/** In a cause of an incident. `at` is empty where the cause's subject is meant. */
export const causeMarksField: Shape<Mark[] | undefined> = oneOrMore(
  'What the scene says about it once it is no secret',
  mapped(fields('A place and a few words', { at: optional(target), ...languages }), (read, place) => ({
    at: read.at ?? '',
    ...inBothLanguages(read, place),
  })),
);
