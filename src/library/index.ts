/** The entry point of the package. It loads the simulation only when the first cluster is created, so that importing it is fast. */
import { loadLazyFilesOnOldNode } from '../platform/lazy-files.ts';
import type * as api from './api.ts';
import { createCluster as create } from './create-cluster.lazy.ts';

export const createCluster: typeof api.createCluster = async (options) => {
  await loadLazyFilesOnOldNode();
  return create(options);
};
