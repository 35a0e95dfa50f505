import type { Bilingual } from '../../../../../sim/lib/language.ts';

const english = {
  end: '### End of the demo\n\nThe cluster keeps running, so you can try commands of your own. `restart` plays the demo again.',
  /** A command follows. */
  warnings: (others: number): string => (others === 0 ? 'See' : `For ${others} more, see`),
  notPresented: (command: string) => `This talk has not begun. In the other terminal: ${command}`,
};

const spanish: typeof english = {
  end: '### Fin de la demo\n\nEl clúster sigue en marcha, así que puedes probar tus propios comandos. `reiniciar` repite la demo.',
  warnings: (others) => (others === 0 ? 'Consulta' : `Hay ${others} más; consulta`),
  notPresented: (command) => `Esta charla no ha empezado. En la otra terminal: ${command}`,
};

export const demoWords: Bilingual<typeof english> = { en: english, es: spanish };
