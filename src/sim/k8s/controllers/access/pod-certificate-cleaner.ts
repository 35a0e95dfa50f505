/** Deletes each PodCertificateRequest after 15 minutes, whether it was answered or not. Models pkg/controller/certificates/cleaner. */
import { parseTime } from '../../../lib/time/time.ts';
import { defineController, NOTHING_TO_DO } from '../controller.ts';
import { objectPath } from '../resources.ts';

const MAX_AGE_MS = 900_000;

export const podCertificateCleaner = defineController({
  name: 'podcertificaterequest-cleaner-controller',
  account: 'podcertificaterequestcleaner',
  watches: ['podcertificaterequests'],
  startsOn: ({ resource }) => resource === 'podcertificaterequests',
  workers: 1,
  keysOf: ({ type, key }) => (type === 'added' ? [key] : []),
  reconcile(key, view) {
    const request = view.get('podcertificaterequests', key);
    if (request === undefined) return NOTHING_TO_DO;
    const leftMs = (parseTime(request.metadata.creationTimestamp) ?? 0) + MAX_AGE_MS - view.nowMs;
    if (leftMs > 0) return { writes: [], requeueAfterMs: leftMs };
    const body = { preconditions: { uid: request.metadata.uid } };
    const path = objectPath('podcertificaterequests', request);
    return { writes: [{ request: { method: 'DELETE', path, body }, tolerate: [404] }] };
  },
});
