/** Serves the tutor's cluster to the learner's own kubectl. */
import { join } from 'node:path';
import type { Gateway } from '../../shell/laptop/gateway/gateway.ts';
import { scratchFolder } from '../nodejs/state-folder.ts';
import { type Served, serve } from './serve.ts';
import { shareWorld } from './shared-world.ts';

const USUAL_PORT = 16_443;

/**
 * @param directory  folder of the saved progress; the kubeconfig always has the same name in it
 * @param isShown    returns false while another cluster is on screen; requests are then refused
 * @returns an error message if the cluster cannot be served
 */
export async function attach(gateway: Gateway, directory: string, isShown: () => boolean): Promise<Served | string> {
  const options = { directory: join(scratchFolder(join(directory, 'serve')), 'tutor') };
  const served = await serve({ ...options, live: shareWorld(gateway, isShown), port: USUAL_PORT });
  return typeof served === 'string' ? serve({ ...options, live: shareWorld(gateway, isShown), port: 0 }) : served;
}
