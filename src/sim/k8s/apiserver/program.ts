/** The binary `kube-apiserver`. */

import type { Program } from '../../kernel/kernel.ts';
import { apiserverMachine } from './apiserver.machine.ts';
import { createMemory } from './memory.ts';
import { requestMachine } from './request.machine.ts';
import { apiserverHelp } from './start/help.ts';
import { NO_OPTIONS } from './start/options.ts';

export const apiserverProgram: Program = {
  name: 'kube-apiserver',
  help: apiserverHelp,
  cpu: { idleMillis: 30, eventUs: 1_000 },
  machine: apiserverMachine,
  innerMachines: [requestMachine],
  init: (start) => createMemory(start, NO_OPTIONS),
};
