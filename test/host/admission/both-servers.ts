/** Sends the same requests to our API server and to the real one, and compares the answers. No controller runs. */
import { setTimeout as wait } from 'node:timers/promises';
import { afterAll, describe, expect, it } from 'vitest';
import { type RealServer, startRealApiServer } from '../../../src/host/dev/bench/real-servers.ts';
import { findProgram } from '../../../src/host/nodejs/find-program.ts';
import { readBody } from '../../../src/shell/laptop/network/http/body.ts';
import { at, objects, sortedEntries, text } from '../../../src/sim/lib/fields.ts';
import { isRecord } from '../../../src/sim/lib/is-record.ts';
import { createWorld, FLAGS, type World } from '../../sim/k8s/apiserver/world.ts';
import { inOrder } from '../../support/in-order.ts';
import { ask } from '../serve/https-client.ts';
import { isExplainedByRelease } from './newest-release.ts';
import { changed, type Step, type Table } from './requests.ts';

interface Answer {
  readonly status: number;
  readonly body: unknown;
  readonly warnings?: readonly string[] | undefined;
}

interface Options {
  /** Admission plugins for both servers. */
  readonly plugins: string;
  /** Feature gates that the real server needs to behave as 1.37. */
  readonly gates: readonly string[];
  /** `--allow-privileged` of both servers; true by default. */
  readonly allowsPrivileged?: boolean;
}

/** Declares a test for each step. The steps of one table run in order, so a step may rely on earlier ones. */
export async function compareServers(tables: readonly Table[], options: Options): Promise<void> {
  const { plugins, gates, allowsPrivileged = true } = options;
  const world = createWorld([
    ...FLAGS,
    `--enable-admission-plugins=${plugins}`,
    `--allow-privileged=${allowsPrivileged}`,
  ]);
  const real =
    findProgram('kube-apiserver') &&
    (await startRealApiServer({
      'allow-privileged': String(allowsPrivileged),
      'enable-admission-plugins': plugins,
      'feature-gates': gates.map((gate) => `${gate}=true`).join(','),
    }));
  if (typeof real === 'string' && real !== '') throw new Error(real);
  if (real) afterAll(real.end);

  for (const table of tables) {
    const answersTo = inOrder(Object.values(table).flat(), async (step) => {
      const answer = await askOurs(world, step);
      const ours = shown(step, answer);
      return { ours, theirs: real && step.differs === undefined ? await realAnswer(real, step, answer) : ours };
    });
    describe.each(Object.entries(table))('%s', (_subject, steps) => {
      it.each(steps.map((step) => [step.method, step.path, step.says ?? 'succeeded', step] as const))(
        '%s %s: %s',
        async (_method, _path, expected, step) => {
          const { ours, theirs } = await answersTo(step);
          expect(ours).toBe(theirs);
          expect(ours).toContain(expected);
        },
      );
    });
  }
}

/** The real server is older than this warning. */
const NEWER_WARNING = 'spec.externalIPs is deprecated';
const contentTypeOf = ({ method, contentType }: Step) =>
  contentType ?? (method === 'PATCH' ? 'application/merge-patch+json' : 'application/json');

async function askOurs(world: World, step: Step): Promise<Answer> {
  const { method, path, query, user } = step;
  const read = step.bytes && readBody(step.bytes, contentTypeOf(step), method, path);
  if (read && 'problem' in read) return { status: read.problem.code ?? 0, body: read.problem };
  const body = read?.body ?? withToken(world, await bodyOf(step, (each) => askOurs(world, each)));
  const answer = world.ask({ method, path, query, body, contentType: contentTypeOf(step) }, user);
  world.run(0.1);
  keepToken(world, step, answer.body);
  return answer;
}

async function askReal(server: RealServer, step: Step): Promise<Answer> {
  const [user, group] = step.user?.split('/') ?? [];
  const headers = {
    'content-type': contentTypeOf(step),
    ...(user && { 'impersonate-user': user }),
    ...(group && { 'impersonate-group': group }),
  };
  const body = step.bytes ?? JSON.stringify(withToken(server, await bodyOf(step, (read) => askReal(server, read))));
  const length = body === undefined ? {} : { 'content-length': String(Buffer.byteLength(body)) };
  const query = new URLSearchParams(step.query).toString();
  const answer = await ask(server.url, query === '' ? step.path : `${step.path}?${query}`, {
    method: step.method,
    headers: { ...headers, ...length },
    body,
    client: server.tls,
  });
  const warnings = [...(answer.headers.warning ?? '').matchAll(/299 - ("(?:[^"\\]|\\.)*")/g)].map(([, quoted = '']) =>
    String(JSON.parse(quoted)),
  );
  const parsed: unknown = answer.text.startsWith('{') ? JSON.parse(answer.text) : answer.text;
  keepToken(server, step, parsed);
  return { status: answer.status, body: parsed, warnings };
}

const tokens = new Map<World | RealServer, Readonly<Record<string, string>>>();

function keepToken(server: World | RealServer, { keepsTokenAs: name }: Step, body: unknown): void {
  if (name !== undefined) tokens.set(server, { ...tokens.get(server), [name]: text(body, 'status', 'token') });
}

function withToken(server: World | RealServer, body: unknown): unknown {
  const [, name] = /^TOKEN\((.*)\)$/.exec(text(body, 'spec', 'token')) ?? [];
  return name === undefined ? body : changed(body, { 'spec.token': tokens.get(server)?.[name] });
}

/** The body for one server: with its UIDs and resource versions, or made from its stored object. */
async function bodyOf({ body, changes, path: own }: Step, send: (step: Step) => Promise<Answer>): Promise<unknown> {
  if (changes !== undefined) return changed((await send({ method: 'GET', path: own })).body, changes);
  const json = JSON.stringify(body ?? null);
  const [placeholder, name, path] = /(UID|VERSION)\((.*?)\)/.exec(json) ?? [];
  if (placeholder === undefined || path === undefined) return body;
  const stored = (await send({ method: 'GET', path })).body;
  const filled = json.replace(placeholder, text(stored, 'metadata', name === 'UID' ? 'uid' : 'resourceVersion'));
  return bodyOf({ method: 'GET', path: own, body: JSON.parse(filled) }, send);
}

/** The answer without what differs between two servers. Of a step that only prepares others, just the status counts. */
function shown({ says, shows, showsCauses }: Step, { status, body, warnings: all = [] }: Answer): string {
  if (status < 300 && says === undefined) return 'succeeded';
  const warnings = all.filter((warning) => !warning.startsWith(NEWER_WARNING));
  if (showsCauses) return [status, ...causesOf(body), ...warnings.filter(isSimulated)].join('\n');
  if (typeof body === 'string') return `${status}\n${body}`;
  const metadata = ['labels', 'annotations', 'finalizers', 'generation'].map((field) => [
    field,
    at(body, 'metadata', field),
  ]);
  const fields =
    status < 300
      ? { ...Object.fromEntries(metadata), spec: at(body, 'spec'), used: at(body, 'status', 'used') }
      : at(body, 'details');
  const json = JSON.stringify(
    status < 300 && shows !== undefined ? at(body, ...shows.split('.')) : fields,
    (_key, value: unknown) => (isRecord(value) ? Object.fromEntries(sortedEntries(value)) : value),
  );
  return [status, text(body, 'message'), ...warnings, json]
    .join('\n')
    .replace(/\b[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/g, 'UID')
    .replace(AUTHORIZER_NAME, '')
    .replace(/kube-api-access-\w{5}/g, 'kube-api-access');
}

/** The real server is too old to put the name of each authorizer before its reason. */
const AUTHORIZER_NAME = /(?<=: |"|\n|\\n)(node|rbac|abac|alwaysdeny): /g;

const isSimulated = (warning: string) => !warning.includes('not simulated');

function causesOf(body: unknown): string[] {
  const causes = objects(body, 'details', 'causes').map((cause) => {
    const [line = ''] = text(cause, 'message').split('\n');
    return `${text(cause, 'field')}: ${line.replace(/(?<=value: )("?[[{].*[\]}]"?|null)(?=: )/, '…')}`;
  });
  return causes.length === 0 ? [text(body, 'message').split('\n')[0] ?? ''] : [...new Set(causes)].sort();
}

/** The real plugins read caches, which lag behind the last write. So dry runs wait, for a while, until they give our answer. */
async function realAnswer(server: RealServer, step: Step, ourAnswer: Answer): Promise<string> {
  const ours = shown(step, ourAnswer);
  const answerTo = async (sent: Step) => {
    const given = await askReal(server, sent);
    const answer = step.reword === undefined ? shown(step, given) : shown(step, given).replaceAll(...step.reword);
    if (answer === ours) return answer;
    return isExplainedByRelease(step, { ...given, shown: answer }, { ...ourAnswer, shown: ours }) ? ours : answer;
  };
  const isInvalid = (answer: string) => answer.startsWith('422');
  for (let tries = 0; tries < 30 && !step.hasNoDryRun; tries++) {
    const answer = await answerTo({ ...step, query: { dryRun: 'All', ...step.query } });
    if (answer === ours && step.query?.['dryRun'] === 'All') return answer;
    if (answer === ours || (!step.showsCauses && isInvalid(answer) && isInvalid(ours))) break;
    await wait(100);
  }
  // Where the real server walks a Go map, the order of its errors is random. A refused request changes nothing, so it can be repeated.
  const differsInOrder = (answer: string) => answer !== ours && sortedLetters(answer) === sortedLetters(ours);
  let answer = await answerTo(step);
  for (let tries = 0; tries < 100 && /^4\d\d/.test(answer) && differsInOrder(answer); tries++) {
    answer = await answerTo(step);
  }
  return answer;
}

const sortedLetters = (answer: string) => [...answer].sort().join('');
