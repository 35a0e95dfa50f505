/** The caption of a command that has picked objects by their labels. */
import type { Bilingual } from '../../../../sim/lib/language.ts';

const english = {
  and: ' and ',
  /** @param kind  as kubectl names it, in the singular or the plural as `total` needs */
  picked: (selector: string, found: number, total: number, kind: string) => `${selector}: ${found} of ${total} ${kind}`,
};

const spanish: typeof english = {
  and: ' y ',
  picked: (selector, found, total, kind) => `${selector}: ${found} de ${total} ${kind}`,
};

export const attentionWords: Bilingual<typeof english> = { en: english, es: spanish };
