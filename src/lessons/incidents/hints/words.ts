/** The sentences of an incident's hints. */
import type { Language } from '../../../sim/lib/language.ts';
import { localizer } from '../../texts/localized-text.ts';

const english = {
  language: 'en' as const,
  allGone: (causes: number): string => (causes === 1 ? 'The cause is gone.' : 'All causes are gone.'),
  onlyWait: (work: string) => `You only have to wait. ${work}`,
  inTheWay: (fault: string) => `This is still in the way: ${fault}`,
  serviceBack: 'Service is back.',
  causeStays: 'But a cause is still there.',
  morningIsNext: 'What is left is the test of the next morning, which needs nothing from you.',
  morningFound: (lack: string) => `But it does not hold. ${lack}`,
  object: (object: string) => `Look closely at ${object}.`,
  machine: (name: string) => `Look at the machine \`${name}\`: in kubectl, and from inside with \`ssh ${name}\`.`,
  command: (look: string) => `This shows it: ${look}`,
  cure: (cause: string, cure: string) => `${cause} The cure: ${cure}`,
};

type Words = Omit<typeof english, 'language'> & { readonly language: Language };

const spanish: Words = {
  language: 'es',
  allGone: (causes) => (causes === 1 ? 'La causa ya no está.' : 'Ya no queda ninguna causa.'),
  onlyWait: (work) => `Solo tienes que esperar. ${work}`,
  inTheWay: (fault) => `Aún queda este obstáculo: ${fault}`,
  serviceBack: 'El servicio ha vuelto.',
  causeStays: 'Pero aún queda una causa.',
  morningIsNext: 'Solo falta la prueba de la mañana siguiente, y no tienes que hacer nada.',
  morningFound: (lack) => `Pero no aguanta. ${lack}`,
  object: (object) => `Mira con atención ${object}.`,
  machine: (name) => `Mira la máquina \`${name}\`: con kubectl, y desde dentro con \`ssh ${name}\`.`,
  command: (look) => `Esto lo muestra: ${look}`,
  cure: (cause, cure) => `${cause} El arreglo: ${cure}`,
};

export const localized = localizer<Words>({ en: english, es: spanish });
