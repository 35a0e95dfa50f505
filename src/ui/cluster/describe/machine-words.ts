/** The words for the states of machines and components, and for the faults of their links. */

import type { Bilingual } from '../../../sim/lib/language.ts';
import type { NodeState, PartState } from '../parts-view.ts';

/** Kubernetes' own terms, such as Ready and leader, are not translated, and so are missing from the partial tables. */
interface MachineWords {
  readonly nodes: Readonly<Partial<Record<NodeState, string>>>;
  readonly parts: Readonly<Record<PartState, string>>;
  /** By the name of a statechart's state. */
  readonly chartStates: Readonly<Partial<Record<string, string>>>;
  readonly alone: string;
  cut(others: string): string;
  slow(other: string, ms: number): string;
  lossy(other: string, percent: number): string;
}

const english: MachineWords = {
  nodes: { off: 'powered off', unregistered: 'not registered', unrevealed: '', up: 'up' },
  parts: {
    down: 'down',
    frozen: 'frozen',
    notStarted: 'not yet',
    off: 'off',
    refuses: 'refuses',
    running: 'running',
    starting: 'starting',
    unrevealed: '',
  },
  chartStates: {},
  alone: 'cut off',
  cut: (others) => `cut: ${others}`,
  slow: (other, ms) => `+${ms} ms: ${other}`,
  lossy: (other, percent) => `${percent} % lost: ${other}`,
};

const spanish: MachineWords = {
  nodes: { off: 'sin corriente', unregistered: 'sin registrar', unrevealed: '', up: 'encendido' },
  parts: {
    down: 'caído',
    frozen: 'congelado',
    notStarted: 'sin iniciar',
    off: 'apagado',
    refuses: 'rechaza todo',
    running: 'en marcha',
    starting: 'arrancando',
    unrevealed: '',
  },
  chartStates: { idle: 'sin trabajo', running: 'en marcha', serving: 'en servicio', starting: 'arrancando' },
  alone: 'aislado',
  cut: (others) => `sin enlace: ${others}`,
  slow: (other, ms) => `+${ms} ms: ${other}`,
  lossy: (other, percent) => `pierde el ${percent} %: ${other}`,
};

export const machineWords: Bilingual<MachineWords> = { en: english, es: spanish };
