/** Sends the same requests to our API server and to the real one, and compares what their admission plugins do. No controller runs. */
import { setTimeout as wait } from 'node:timers/promises';
import { afterAll, describe, expect, it } from 'vitest';
import { findProgram, type RealServer, startRealApiServer } from '../../../src/host/dev/bench/real-servers.ts';
import { at, sortedEntries, text } from '../../../src/sim/lib/fields.ts';
import { isRecord } from '../../../src/sim/lib/is-record.ts';
import { createWorld, FLAGS } from '../../sim/k8s/apiserver/world.ts';
import { inOrder } from '../../support/in-order.ts';
import { ask } from '../serve/https-client.ts';
import type { Step } from './requests.ts';
import { STEPS } from './steps.ts';

interface Answer {
  readonly status: number;
  readonly body: unknown;
  readonly warnings?: readonly string[] | undefined;
}

const PLUGINS = 'NodeRestriction,AlwaysPullImages,DenyServiceExternalIPs';
/** The real server is older than this warning. */
const NEWER_WARNING = 'spec.externalIPs is deprecated';
const contentTypeOf = ({ method }: Step) => (method === 'PATCH' ? 'application/merge-patch+json' : 'application/json');

const world = createWorld([...FLAGS, `--enable-admission-plugins=${PLUGINS}`]);
const real =
  findProgram('kube-apiserver') &&
  (await startRealApiServer({
    'enable-admission-plugins': PLUGINS,
    'feature-gates': 'PodTopologyLabelsAdmission=true',
  }));
if (typeof real === 'string') throw new Error(real);
afterAll(() => real?.end());

async function askOurs(step: Step): Promise<Answer> {
  const { method, path, user } = step;
  const answer = world.ask({ method, path, body: await bodyOf(step, askOurs), contentType: contentTypeOf(step) }, user);
  world.run(0.1);
  return answer;
}

async function askReal(server: RealServer, step: Step, query = ''): Promise<Answer> {
  const [user, group] = step.user?.split('/') ?? [];
  const headers = {
    'content-type': contentTypeOf(step),
    ...(user && { 'impersonate-user': user }),
    ...(group && { 'impersonate-group': group }),
  };
  const body = JSON.stringify(await bodyOf(step, (read) => askReal(server, read)));
  const answer = await ask(server.url, step.path + query, { method: step.method, headers, body, client: server.tls });
  const warnings = [...(answer.headers.warning ?? '').matchAll(/299 - ("(?:[^"\\]|\\.)*")/g)].map(([, quoted = '']) =>
    String(JSON.parse(quoted)),
  );
  return { status: answer.status, body: answer.text.startsWith('{') ? JSON.parse(answer.text) : answer.text, warnings };
}

/** The body with the UIDs of this server. */
async function bodyOf({ body }: Step, send: (step: Step) => Promise<Answer>): Promise<unknown> {
  const json = JSON.stringify(body ?? null);
  const [placeholder, path] = /UID\((.*?)\)/.exec(json) ?? [];
  if (placeholder === undefined || path === undefined) return body;
  return JSON.parse(json.replace(placeholder, text((await send({ method: 'GET', path })).body, 'metadata', 'uid')));
}

/** The answer without what differs between two servers. Of a step that only prepares others, just the status counts. */
function shown({ says }: Step, { status, body, warnings = [] }: Answer): string {
  if (status < 300 && says === undefined) return 'succeeded';
  const metadata = ['labels', 'annotations', 'finalizers', 'generation'].map((field) => [
    field,
    at(body, 'metadata', field),
  ]);
  const fields =
    status < 300
      ? { ...Object.fromEntries(metadata), spec: at(body, 'spec'), used: at(body, 'status', 'used') }
      : at(body, 'details');
  const json = JSON.stringify(fields, (_key, value: unknown) =>
    isRecord(value) ? Object.fromEntries(sortedEntries(value)) : value,
  );
  return [status, text(body, 'message'), ...warnings.filter((warning) => !warning.startsWith(NEWER_WARNING)), json]
    .join('\n')
    .replace(/\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g, 'UID')
    .replace(/kube-api-access-\w{5}/g, 'kube-api-access');
}

/** The real plugins read caches, which lag behind the last write. So dry runs wait, for a while, until they give our answer. */
async function realAnswer(server: RealServer, step: Step, ours: string): Promise<string> {
  for (let tries = 0; tries < 30; tries++) {
    if (shown(step, await askReal(server, step, '?dryRun=All')) === ours) break;
    await wait(100);
  }
  return shown(step, await askReal(server, step));
}

const answersTo = inOrder(Object.values(STEPS).flat(), async (step) => {
  const ours = shown(step, await askOurs(step));
  return { ours, theirs: real && step.differs === undefined ? await realAnswer(real, step, ours) : ours };
});

describe.each(Object.entries(STEPS))('%s', (_plugin, steps) => {
  it.each(steps.map((step) => [step.method, step.path, step.says ?? 'succeeded', step] as const))(
    '%s %s: %s',
    async (_method, _path, expected, step) => {
      const { ours, theirs } = await answersTo(step);
      expect(ours).toBe(theirs);
      expect(ours).toContain(expected);
    },
  );
});
