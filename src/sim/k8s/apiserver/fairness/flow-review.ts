/**
 * Tells in each FlowSchema's status whether its priority level exists.
 * @source staging/src/k8s.io/apiserver/pkg/util/flowcontrol/apf_controller.go presyncFlowSchemaStatus
 */
import { at, list, text } from '../../../lib/fields.ts';
import { formatTime } from '../../../lib/time/time.ts';
import { danglingCondition } from '../../api/kinds/access/flow-bootstrap.ts';
import type { Server } from '../memory.ts';
import { requestSelf, SELF } from '../serving.ts';
import { cached, cachedIn } from '../watch/watch-cache.ts';
import { FLOW_SCHEMAS, PRIORITY_LEVELS } from './flow-control.ts';

export function reviewFlowSchemas(server: Server): undefined {
  const { me, io } = server;
  for (const schema of cachedIn(me, FLOW_SCHEMAS, '')) {
    const level = text(schema, 'spec', 'priorityLevelConfiguration', 'name');
    const wanted = danglingCondition(level, cached(me, PRIORITY_LEVELS, level) !== undefined, formatTime(io.wallMs()));
    const known = list(schema, 'status', 'conditions').find((condition) => at(condition, 'type') === wanted.type);
    if (at(known, 'status') === wanted.status && at(known, 'message') === wanted.message) continue;
    const request = {
      method: 'PATCH',
      path: `/apis/${schema.apiVersion}/flowschemas/${schema.metadata.name}/status`,
      query: { fieldManager: 'api-priority-and-fairness-config-consumer-v1', force: 'true' },
      contentType: 'application/apply-patch+yaml',
      body: {
        apiVersion: schema.apiVersion,
        kind: schema.kind,
        metadata: { name: schema.metadata.name },
        status: { conditions: [wanted] },
      },
    } as const;
    requestSelf(server, request, SELF);
  }
}
