/** The names of what the learner has not looked at yet. */
import type { Bilingual } from '../../../../sim/lib/language.ts';

const english = {
  kinds: {
    address: 'IP',
    field: 'contents',
    label: 'labels',
    mount: 'mounts',
    probe: 'probes',
    resource: 'resources',
    rule: 'rules',
    selector: 'selector',
    taint: 'taints',
    value: 'values',
  },
  /** For screen readers, which would not say a `?`. */
  detail: (kind: string) => `${kind} not looked at yet`,
  link: (from: string, to: string) => `Not looked at yet: the link from ${from} to ${to}`,
};

const spanish: typeof english = {
  kinds: {
    address: 'IP',
    field: 'contenido',
    label: 'etiquetas',
    mount: 'montajes',
    probe: 'sondas',
    resource: 'recursos',
    rule: 'reglas',
    selector: 'selector',
    taint: 'taints',
    value: 'valores',
  },
  detail: (kind) => `${kind} por averiguar`,
  link: (from, to) => `Por averiguar: el enlace de ${from} a ${to}`,
};

export const unknownWordsIn: Bilingual<typeof english> = { en: english, es: spanish };
