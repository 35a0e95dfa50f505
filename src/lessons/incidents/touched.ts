/** Names what commands have changed, so that the learner's changes can be compared with those of the cure. */
import { apiRequestOf } from '../../shell/why/origins/changes.ts';
import { type Input, isChange, type LoggedInput } from '../../sim/cluster/world.ts';

/** @returns for example `services/shop/api`, `node-1`, or `restart` for whatever only replaces pods */
export function touchedBy(inputs: readonly LoggedInput[]): string[] {
  return [...new Set(inputs.flatMap(({ input }) => (isChange(input) ? (subjectOf(input) ?? []) : [])))];
}

function subjectOf(input: Input): string | undefined {
  const api = apiRequestOf(input);
  if (api === undefined)
    return input.type !== 'request' && 'host' in input && input.host !== 'laptop' ? input.host : undefined;
  const { method, body } = api.request;
  // A pod that is started or entered for a test repairs nothing.
  if (api.resource === 'pods') return method === 'DELETE' && api.name.includes('-') ? 'restart' : undefined;
  const isRestart = method === 'PATCH' && JSON.stringify(body ?? '').includes('restartedAt');
  return isRestart ? 'restart' : `${api.resource}/${api.namespace}/${api.name}`;
}
