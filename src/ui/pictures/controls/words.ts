/** The labels of the controls that several pictures share. */
import type { Bilingual } from '../../../sim/lib/language.ts';

const english = {
  controls: 'Controls of the picture',
  awayFromLaptop: 'The controls run their commands on the laptop. Leave this prompt first, with `exit` or Ctrl-C.',
  delete: 'delete',
  power: (host: string) => `Power of ${host}`,
  component: (program: string, host: string) => `${program} on ${host}`,
  fewer: (name: string) => `Remove a replica of ${name}`,
  more: (name: string) => `Add a replica to ${name}`,
  deletePod: (name: string) => `Delete the pod ${name}`,
  addPod: 'add a pod',
  removePod: 'remove one',
  switchOff: { machine: 'power off', program: 'stop', link: 'cut' },
  switchOn: { machine: 'power on', program: 'start', link: 'restore' },
  onHost: (host: string) => `on ${host}`,
};

const spanish: typeof english = {
  controls: 'Controles del dibujo',
  awayFromLaptop: 'Los controles ejecutan sus comandos en la laptop. Sal antes de aquí, con `exit` o Ctrl-C.',
  delete: 'borrar',
  power: (host) => `Interruptor de ${host}`,
  component: (program, host) => `${program} en ${host}`,
  fewer: (name) => `Quitar una réplica de ${name}`,
  more: (name) => `Añadir una réplica a ${name}`,
  deletePod: (name) => `Borrar el pod ${name}`,
  addPod: 'añadir un pod',
  removePod: 'quitar uno',
  switchOff: { machine: 'apagar', program: 'parar', link: 'cortar' },
  switchOn: { machine: 'encender', program: 'iniciar', link: 'conectar' },
  onHost: (host) => `en ${host}`,
};

export const controlWords: Bilingual<typeof english> = { en: english, es: spanish };
