/** Serves the tutor's cluster to the user's own kubectl. */
import type { Attach } from '../../ui/tutor/live-cluster/provider.ts';
import { KUBECTL } from '../serve/context-name.ts';
import { isBun } from '../serve/host.ts';
import { setPathVariable } from './user-system.ts';

export const attachOwnKubectl: Attach = async (gateway, directory, isShown) => {
  if (isBun()) return undefined;
  // Few learners need the HTTPS server.
  const { attach } = await import('../serve/attach.ts');
  const served = await attach(gateway, directory, isShown);
  if (typeof served === 'string') return served;
  const setUp = setPathVariable('KUBECONFIG', served.kubeconfig, process.env);
  return { setUp, example: `${KUBECTL} get nodes`, close: served.close };
};
