/** The words about Pod Security. Its levels and modes are not translated. */
import type { Bilingual } from '../../../sim/lib/language.ts';

const english = {
  noLevel: 'Pod Security: no level set',
  gate: 'Pod Security gate',
  newPodsOf: (workload: string, count: number) => `${count > 1 ? `${count} pods` : 'new pod'} of ${workload}`,
  asRoot: 'as root',
  asUser: (uid: number) => `as user ${uid}`,
};

const spanish: typeof english = {
  noLevel: 'Pod Security: sin nivel',
  gate: 'barrera de Pod Security',
  newPodsOf: (workload, count) => `${count > 1 ? `${count} pods` : 'pod nuevo'} de ${workload}`,
  asRoot: 'usuario root',
  asUser: (uid) => `usuario ${uid}`,
};

export const securityWords: Bilingual<typeof english> = { en: english, es: spanish };
