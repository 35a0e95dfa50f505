/** Short forms of the objects, requests and answers that tables of API server rules share. */

import type { HttpRequest, HttpResponse } from '../../../../src/sim/k8s/api/http.ts';
import type { KubeObject } from '../../../../src/sim/k8s/api/types.ts';
import { attributesOf } from '../../../../src/sim/k8s/apiserver/request.ts';
import { createWorld, FLAGS, message, type World } from './world.ts';

export const CORE = '/api/v1/namespaces/default';
export const DRY = { dryRun: 'All' };
export const CONTAINER = { name: 'c', image: 'i' };

export function pod(name: string, spec: object = {}, metadata: object = {}) {
  return { metadata: { name, ...metadata }, spec: { containers: [CONTAINER], ...spec } };
}

/** `ok`, or the status and the message without its start `pods "web" is forbidden: ` or `… is invalid: `. */
export function verdict(response: HttpResponse): string {
  if (response.status >= 200 && response.status < 300) return 'ok';
  return `${response.status} ${message(response).replace(/^\S*( "[^"]*")? is (forbidden|invalid): /, '')}`;
}

/** The object of an answer. Throws if the request failed. */
export function objectOf<T = KubeObject>(response: HttpResponse): T {
  if (verdict(response) !== 'ok') throw new Error(message(response));
  return response.body as T;
}

/** Creates an object, sets its status, and waits until the watch cache has it. */
export function create(world: World, path: string, body: object, status?: object): KubeObject {
  let object = objectOf(world.post(path, body));
  if (status !== undefined) object = objectOf(world.patch(`${path}/${object.metadata.name}/status`, { status }));
  world.run(0.01);
  return object;
}

/** Creates a namespace with its default ServiceAccount. @returns the path of its core resources */
export function createNamespace(world: World, name: string, labels: object = {}): string {
  create(world, '/api/v1/namespaces', { metadata: { name, labels } });
  create(world, `/api/v1/namespaces/${name}/serviceaccounts`, { metadata: { name: 'default' } });
  return `/api/v1/namespaces/${name}`;
}

/** The usual flags. An added flag replaces one of the same name, and `-name` only removes it. */
export function flagsWith(...changes: readonly string[]): string[] {
  const nameOf = (flag: string) => flag.replace(/^-+|=.*/g, '');
  const kept = FLAGS.filter((flag) => !changes.map(nameOf).includes(nameOf(flag)));
  return [...kept, ...changes.filter((flag) => flag.startsWith('--'))];
}

/** A started world with other flags and more files, in which pods can be created in the namespace `default`. */
export function worldWith(flags: readonly string[] = [], files: Readonly<Record<string, string>> = {}): World {
  const world = createWorld(flagsWith(...flags), false);
  for (const [path, content] of Object.entries(files)) world.kernel.files.writeHost('cp-1', path, content);
  world.run(5);
  create(world, `${CORE}/serviceaccounts`, { metadata: { name: 'default' } });
  return world;
}

/** What authorizers and audit rules see of a request such as `GET /api/v1/pods` by a user such as `jane/devs`. */
export function attributes(line: string, who = 'jane/devs/system:authenticated') {
  const [method, path = ''] = line.split(' ') as [HttpRequest['method'], string];
  const [name = '', ...groups] = who.split('/');
  return { ...attributesOf({ method, path }), user: { name, uid: '', groups, extra: {} } };
}

/** Whether the authorizers allow `verb resource.group/subresource namespace/name`, or `verb /path`: `yes`, or `no` with their reason. */
export function access(world: World, who: string, question: string, more: object = {}): string {
  const [user, ...groups] = who.split('/');
  const [verb, what = '', which = ''] = question.split(' ');
  const [resource = '', subresource] = what.split('/');
  const [plural, ...group] = resource.split('.');
  const [name, namespace] = which.split('/').reverse();
  const asked = what.startsWith('/')
    ? { nonResourceAttributes: { verb, path: what } }
    : { resourceAttributes: { verb, group: group.join('.'), resource: plural, subresource, namespace, name, ...more } };
  const answer = world.post('/apis/authorization.k8s.io/v1/subjectaccessreviews', { spec: { user, groups, ...asked } });
  const { allowed, reason } = objectOf<{ status: { allowed: boolean; reason?: string } }>(answer).status;
  return allowed ? 'yes' : ['no', reason ?? []].flat().join(': ');
}
