/** Events of the controllers that run inside the API server. */
import { formatTime } from '../../../lib/time/time.ts';
import type { KubeEvent, KubeObject } from '../../api/types.ts';
import { newEventName, referenceTo } from '../../client/event-recorder.ts';
import type { Server } from '../memory.ts';
import { requestSelf, SELF } from '../serving.ts';

export function recordWarning(
  server: Server,
  controller: string,
  about: KubeObject,
  reason: string,
  message: string,
): undefined {
  const involvedObject = referenceTo(about);
  const metadata = newEventName({ nextId: 0 }, server.io, involvedObject);
  const now = formatTime(server.io.wallMs());
  const body: KubeEvent = {
    apiVersion: 'v1',
    kind: 'Event',
    metadata,
    involvedObject,
    reason,
    message,
    source: { component: controller },
    firstTimestamp: now,
    lastTimestamp: now,
    count: 1,
    type: 'Warning',
    reportingComponent: controller,
  };
  requestSelf(server, { method: 'POST', path: `/api/v1/namespaces/${metadata.namespace}/events`, body }, SELF);
}
