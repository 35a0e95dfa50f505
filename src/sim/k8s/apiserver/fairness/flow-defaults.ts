/**
 * Once a minute, the server restores the default FlowSchemas and priority levels. An object is spared if its annotation says so.
 * @source pkg/registry/flowcontrol/rest/storage_flowcontrol.go, pkg/registry/flowcontrol/ensurer/strategy.go
 */
import { parseGoBool } from '../../../lib/flags/go-values.ts';
import { SECOND } from '../../../lib/units.ts';
import { semanticEqual } from '../../api/equal.ts';
import type { HttpRequest } from '../../api/http.ts';
import { AUTOUPDATE_SPEC, flowObjects } from '../../api/kinds/access/flow-bootstrap.ts';
import type { KubeObject } from '../../api/types.ts';
import type { ApiServer, Server } from '../memory.ts';
import { requestLater } from '../own-request.ts';
import { kindOfObject } from '../resources.ts';
import { cached } from '../watch/watch-cache.ts';

const PERIOD_US = 60 * SECOND;
const QUERY = { fieldManager: 'api-priority-and-fairness-config-producer-v1' };

/** The timer runs only while something needs a repair, so that an idle server stays idle. */
export function scheduleFlowRepair({ me, io }: Server): undefined {
  if (repairs(me).length === 0) return;
  io.setTimer('flow-defaults', PERIOD_US - ((io.now - me.startedAt) % PERIOD_US), { type: 'FLOW_DEFAULTS' });
}

export function repairFlowDefaults(server: Server): undefined {
  for (const http of repairs(server.me)) requestLater(server, http);
  scheduleFlowRepair(server);
}

function repairs(me: ApiServer): HttpRequest[] {
  return flowObjects('').flatMap(({ status: _status, ...wanted }): HttpRequest[] => {
    const kind = kindOfObject(wanted);
    if (kind === undefined) return [];
    const { name } = wanted.metadata;
    const path = `/apis/${kind.apiVersion}/${kind.plural}`;
    const found = cached(me, kind.storagePrefix, name);
    if (found === undefined) return [{ method: 'POST', path, query: QUERY, body: wanted }];
    const { spec } = kind.defaults(wanted);
    // The shares of the exempt level are the administrator's.
    if (name === 'exempt' || !isUpdatedAutomatically(found) || semanticEqual(found['spec'], spec)) return [];
    return [{ method: 'PUT', path: `${path}/${name}`, query: QUERY, body: { ...found, spec } }];
  });
}

function isUpdatedAutomatically({ metadata }: KubeObject): boolean {
  return parseGoBool(metadata.annotations?.[AUTOUPDATE_SPEC] ?? '') ?? metadata.generation === 1;
}
