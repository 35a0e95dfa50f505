/** The captions of a command that has picked objects by their labels, and of one that has reached a container. */
import type { Bilingual } from '../../../../sim/lib/language.ts';

const english = {
  /** @param kind  as kubectl names it, in the singular or the plural as the number before it needs */
  picked: (selector: string, count: string, kind: string) => `the selector ${selector} picks ${count} ${kind}`,
  shareOf: (found: number, total: number) => `${found} of ${total}`,
  kubeletOn: (node: string) => `kubelet on ${node}`,
  containerIn: (pod: string) => `container in ${pod}`,
};

const spanish: typeof english = {
  picked: (selector, count, kind) => `el selector ${selector} elige ${count} ${kind}`,
  shareOf: (found, total) => `${found} de ${total}`,
  kubeletOn: (node) => `kubelet de ${node}`,
  containerIn: (pod) => `contenedor de ${pod}`,
};

export const attentionWords: Bilingual<typeof english> = { en: english, es: spanish };
