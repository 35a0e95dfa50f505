import { anyProcess, defineFault, process } from './define.ts';

/** Sends SIGSTOP: the process keeps its connections open but does not respond. */
export const pause = defineFault({
  kind: 'pause',
  fields: { process },
  words: {
    en: { what: 'a process freezes', heals: 'it goes on' },
    es: { what: 'un proceso se congela: sigue ahí, pero no contesta', heals: 'sigue donde estaba' },
  },
  inject(kernel, told) {
    kernel.processes.pause(told.process);
    return undefined;
  },
  heal(kernel, told) {
    kernel.processes.resume(told.process);
    return undefined;
  },
  random: anyProcess,
});
