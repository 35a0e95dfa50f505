/** `kubectl set`. It has its own file because set-env.ts imports set.ts. */

import type { Subcommand } from '../subcommand.ts';
import {
  setImageCommand,
  setResourcesCommand,
  setSelectorCommand,
  setServiceaccountCommand,
  setSubjectCommand,
} from './set.ts';
import { setEnvCommand } from './set-env.ts';

export const setCommand: Subcommand = {
  name: 'set',
  short: 'Set specific features on objects',
  usage: 'kubectl set SUBCOMMAND [options]',
  examples: [
    ['Roll out another image', 'kubectl set image deployment/web nginx=nginx:1.29'],
    ['Roll out an environment variable', 'kubectl set env deployment/web MODE=live'],
  ],
  subcommands: [
    setEnvCommand,
    setImageCommand,
    setResourcesCommand,
    setSelectorCommand,
    setServiceaccountCommand,
    setSubjectCommand,
  ],
};
