/** Sets some fields of an object's status with server-side apply, so that the conditions of others stay. */
import type { KubeObject } from '../api/types.ts';
import type { Write } from './controller.ts';
import { objectPath, type ResourceName } from './resources.ts';

export function applyStatus(resource: ResourceName, object: KubeObject, fieldManager: string, status: object): Write {
  const { apiVersion, kind, metadata } = object;
  return {
    request: {
      method: 'PATCH',
      path: `${objectPath(resource, object)}/status`,
      query: { fieldManager, force: 'true' },
      contentType: 'application/apply-patch+yaml',
      body: { apiVersion, kind, metadata: { name: metadata.name, uid: metadata.uid }, status },
    },
    tolerate: [404],
  };
}
