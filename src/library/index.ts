/** The entry point of the package. It loads the simulation only when the first cluster is created, so that importing it is fast. */
import type * as api from './api.ts';

let loading: Promise<typeof import('./create-cluster.ts')> | undefined;

export const createCluster: typeof api.createCluster = async (options) => {
  loading ??= import('./create-cluster.ts');
  return (await loading).createCluster(options);
};
