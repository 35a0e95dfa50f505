/** The entry point of the package. It loads the simulation only when the first cluster is created, so that importing it is fast. */
import { makeLazyFilesUsable } from '../../platform/lazy-files.ts';
import type * as api from './api.ts';
import { createCluster as cluster, createIncident as incident } from './create-cluster.lazy.ts';

/** From Node 22 on. */
interface CompileCache {
  enableCompileCache?(): unknown;
}

async function prepare(): Promise<void> {
  // The cache applies to the whole process, and V8 reports less exact coverage for cached code.
  if (!process.env['NODE_V8_COVERAGE'])
    (process.getBuiltinModule('node:module') as CompileCache).enableCompileCache?.();
  await makeLazyFilesUsable();
}

export const createCluster: typeof api.createCluster = (options) => prepare().then(() => cluster(options));

export const createIncident: typeof api.createIncident = (options) => prepare().then(() => incident(options));
