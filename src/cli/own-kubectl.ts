/** Serves the tutor's cluster to the user's own kubectl. */
import { attach } from '../serve/attach.ts';
import type { Attach } from '../tutor/cluster/provider.ts';
import { setPathVariable } from './user-system.ts';

export const attachOwnKubectl: Attach = async (gateway, directory, isShown) => {
  const served = await attach(gateway, directory, isShown);
  if (typeof served === 'string') return served;
  return { command: setPathVariable('KUBECONFIG', served.kubeconfig, process.env), close: served.close };
};
