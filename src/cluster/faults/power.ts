import { changeMachine, exists } from '../power.ts';
import { defineFault, host } from './define.ts';

export const power = defineFault({
  kind: 'power',
  fields: { host },
  words: {
    en: { what: 'a machine loses power', heals: 'it boots' },
    es: { what: 'una máquina se queda sin corriente', heals: 'arranca' },
  },
  isOfMachine: true,
  inject(kernel, told) {
    if (!exists(kernel.state.hosts.get(told.host))) return `the cloud has not created ${told.host}`;
    kernel.processes.powerOff(told.host);
    return undefined;
  },
  heal(kernel, told, spec) {
    changeMachine(kernel, spec, told.host, 'start');
    return undefined;
  },
  random: (draw) => ({ host: draw.pick(draw.machines) }),
});
