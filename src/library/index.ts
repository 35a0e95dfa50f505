/** The entry point of the package. It loads the simulation only when the first cluster is created, so that importing it is fast. */
import type * as api from './api.ts';

export const createCluster: typeof api.createCluster = async (options) =>
  (await import('./create-cluster.ts')).createCluster(options);
