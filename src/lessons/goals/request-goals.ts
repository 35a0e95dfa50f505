/** Checks the goals that send requests. Each function needs a gateway to a private copy of the world. */
import type { Gateway } from '../../shell/laptop/gateway/gateway.ts';
import { createShell } from '../../shell/laptop/prompt/shell.lazy.ts';
import { fileOfPod, fileOn, parseKubeconfig } from '../../sim/cluster/observe/machines.ts';
import { objectNamed, partsOfTarget } from '../../sim/cluster/observe/objects.ts';
import { type World, wallMs } from '../../sim/cluster/world.ts';
import type { HttpRequest, HttpResponse } from '../../sim/k8s/api/http.ts';
import type { Pod } from '../../sim/k8s/api/types.ts';
import { SECOND } from '../../sim/lib/units.ts';
import type { Access, PredicateOf } from '../format/task/goal.ts';
import type { Lack, RequestOutcome } from '../format/task/predicate-result.ts';
import { withinLimit } from '../start/time-limit.ts';
import { absence } from './absence.ts';
import { isTarget, podsIn, viewOf } from './cluster-view.ts';
import { type FetchResult, fetchUrl, type RequestOrigin } from './fetch-url.ts';
import { missingFile } from './file-goals.ts';
import { excerpt, explain, joined, lack, nothing, plainText, type Sentence } from './lack.ts';
import { type Named, named, nameOfTarget } from './names.ts';
import { podTrouble, serviceTrouble } from './pod-goals.ts';
import { groupsOf } from './rights.ts';
import { scriptError, statedLack, statedMissingFile, withReports } from './script-error.ts';
import type { Words } from './words-en.ts';

const ADMIN = '/root/.kube/config';
const PROBE_TIMEOUT_MS = 3_000;
const SCRIPT_TIMEOUT_SECONDS = 30;
/** Requests that measure a share, and how far it may be off, because load balancers choose at random. */
const SHARE_REQUESTS = 40;
const SHARE_TOLERANCE = 10;

export async function unmetReach(trial: Gateway, predicate: PredicateOf<'reach'>): Promise<Lack | undefined> {
  const { from, to } = predicate;
  const origin = originOf(trial.world, from);
  if (origin === undefined) return unfitSender(trial.world, from);
  const answer = await fetchUrl(trial, to, origin, PROBE_TIMEOUT_MS);
  const lacking = wrongResponse(trial.world, predicate, answer);
  return (
    lacking && { ...explain(lacking, explainResponse(predicate, answer)), outcome: outcomeOf(answer, predicate.status) }
  );
}

function outcomeOf(answer: FetchResult, wantedStatus?: number): RequestOutcome {
  if (answer.ok) return answer.status === wantedStatus ? 'wrongPage' : answer.status;
  if (answer.unresolved !== undefined) return 'unknownName';
  return answer.error.includes('refused') ? 'refused' : 'noAnswer';
}

/** A goal may send several requests, so the explanation names this one. */
function explainResponse({ from, to, status, says = '' }: PredicateOf<'reach'>, answer: FetchResult): Sentence {
  if (status === 0) return (words) => words.stillReaches(senderOf(from), to);
  const outcome: Sentence = (words) =>
    answer.ok && answer.status === status ? words.pageSays(pageOf(answer.text), says) : failureWords(words, answer);
  return joined((words) => words.requests(senderOf(from), to), outcome);
}

function senderOf(from: string): Named {
  return from.startsWith('pod/') ? nameOfTarget(from) : named('machine', from);
}

function pageOf(html: string): string {
  return excerpt(html.replace(/<style[^<]*|<[^>]*>/g, ' '));
}

function wrongResponse(
  world: World,
  { from, to, status, says = '' }: PredicateOf<'reach'>,
  answer: FetchResult,
): Lack | undefined {
  if (status === 0 && !answer.ok) return undefined;
  const symptom: Sentence = (words) => failureWords(words, answer);
  if (!answer.ok) {
    const [own, nowMs] = [partsOfTarget(from).namespace, wallMs(world.kernel.state, 'laptop')];
    const hop = serviceTrouble(viewOf(world), to, own, answer.unresolved === undefined, nowMs);
    return lack(symptom, undefined, hop);
  }
  if (status === 0) return lack(symptom, (words) => words.stillAnswers(senderOf(from), answer.status));
  if (answer.status !== status) return lack(symptom);
  return withoutAccents(answer.text).includes(withoutAccents(says)) ? undefined : otherPage(pageOf(answer.text), says);
}

/** A learner who is asked to write `Cafe` may write `Café`. */
function withoutAccents(text: string): string {
  return text.normalize('NFD').replaceAll('\u0301', '');
}

function otherPage(page: string, says: string): Lack {
  return lack(
    (words) => words.otherPage,
    (words) => words.pageSays(page),
    (words) => words.pageSays(page, plainText(says)),
  );
}

export function unfitSender(world: World, from: string): Lack {
  const cluster = viewOf(world);
  const pod = podsIn(cluster).find((each) => isTarget(each, from));
  return pod ? lack(podTrouble(pod)) : absence(cluster, from);
}

export async function unmetScript(
  trial: Gateway,
  script: string,
  outer?: AbortSignal,
  limitSeconds = SCRIPT_TIMEOUT_SECONDS,
): Promise<Lack | undefined> {
  const deadline = trial.world.now + limitSeconds * SECOND;
  const { exitCode, stderr } = await withinLimit(
    trial,
    limitSeconds,
    (signal) => createShell(trial).runScript(withReports(script), { signal }),
    outer,
  );
  if (exitCode === 0) return undefined;
  const file = statedMissingFile(stderr);
  if (file) return missingFile(trial.world, file.host, file.path);
  const lacking = lack(nothing, statedLack(stderr) ?? scriptError(script, stderr));
  return trial.world.now < deadline ? lacking : explain(lacking, (words) => words.noAnswerWithin(limitSeconds));
}

export async function unmetShare(
  trial: Gateway,
  { from, to, says, percent }: PredicateOf<'share'>,
): Promise<Lack | undefined> {
  const origin = originOf(trial.world, from);
  if (origin === undefined) return unfitSender(trial.world, from);
  let count = 0;
  let page = '';
  for (let i = 0; i < SHARE_REQUESTS; i++) {
    const answer = await fetchUrl(trial, to, origin, PROBE_TIMEOUT_MS);
    if (!answer.ok) {
      // The other requests may get an answer, so the sentence speaks of this one alone.
      const symptom: Sentence = (words) => failureWords(words, answer, words.oneUnanswered);
      return { ...lack(symptom), outcome: outcomeOf(answer) };
    }
    if (answer.text.includes(says)) count++;
    page = answer.text;
  }
  const seen = Math.round((count * 100) / SHARE_REQUESTS);
  if (Math.abs(seen - percent) < SHARE_TOLERANCE) return undefined;
  if (count > 0) return { ...lack((words) => words.share(seen)), outcome: 'wrongPage' };
  return { ...otherPage(excerpt(page), says), outcome: 'wrongPage' };
}

function failureWords(words: Words, answer: FetchResult, silent = words.silent): string {
  if (answer.ok) return words.answered(answer.status);
  const { error } = answer;
  if (answer.unresolved !== undefined) return words.unresolved(answer.unresolved);
  if (error.includes('refused')) return words.refused;
  return /timeout|timed out|deadline/.test(error) ? silent : words.failed;
}

/** Finds `pod/client`, `pod/shop/client` or a host by name. */
export function originOf({ kernel: { state } }: World, from: string): RequestOrigin | undefined {
  if (!from.startsWith('pod/'))
    return state.hosts.has(from) ? { host: from, read: (path) => fileOn(state, from, path) } : undefined;
  const pod = objectNamed(state, from) as Pod | undefined;
  const host = pod?.spec.nodeName;
  const ip = pod?.status?.podIP;
  if (pod === undefined || host === undefined || ip === undefined || ip === '' || !state.hosts.has(host))
    return undefined;
  return { host, ip, read: (path) => fileOfPod(state, pod, path) };
}

export async function canI(gateway: Gateway, access: Access): Promise<boolean | undefined> {
  const answer = await asAdmin(gateway, accessReview(access));
  if (answer === undefined || answer.status >= 400) return undefined;
  return (answer.body as { status?: { allowed?: boolean } }).status?.allowed === true;
}

/** The request that asks the API server whether it would allow something. */
export function accessReview(access: Access): HttpRequest {
  const [path = '', ...domain] = access.resource.split('.');
  const group = domain.join('.');
  const [resource = '', subresource = ''] = path.split('/');
  const spec = {
    user: access.as,
    groups: groupsOf(access.as),
    resourceAttributes: { verb: access.verb, resource, subresource, group, namespace: access.namespace },
  };
  const body = { apiVersion: 'authorization.k8s.io/v1', kind: 'SubjectAccessReview', metadata: { name: '' }, spec };
  return { method: 'POST', path: '/apis/authorization.k8s.io/v1/subjectaccessreviews', body };
}

/** Creates and deletes a ConfigMap. */
export async function unmetWrite(gateway: Gateway): Promise<Lack | undefined> {
  const metadata = { name: 'write-probe', namespace: 'kube-public' };
  const path = '/api/v1/namespaces/kube-public/configmaps';
  const created = await asAdmin(gateway, {
    method: 'POST',
    path,
    body: { apiVersion: 'v1', kind: 'ConfigMap', metadata },
  });
  if (created === undefined) return lack((words) => words.serverSilent);
  if (created.status >= 400 && created.status !== 409) return lack((words) => words.serverRefuses);
  // Each request opens a new connection, to detect a load balancer that still uses a dead server.
  for (const method of ['GET', 'DELETE'] as const) {
    const answer = await asAdmin(gateway, { method, path: `${path}/write-probe` });
    if (answer === undefined) return lack((words) => words.serverUnsure);
  }
  return undefined;
}

export async function unmetGet(gateway: Gateway, path: string): Promise<Lack | undefined> {
  const answer = await asAdmin(gateway, { method: 'GET', path });
  if (answer === undefined) return lack((words) => words.silent);
  if (answer.status < 400) return undefined;
  return explain(
    lack((words) => words.answered(answer.status)),
    joined(
      (words) => words.requests(senderOf('laptop'), path),
      (words) => words.answered(answer.status),
    ),
  );
}

/** Sends a request with the admin kubeconfig of the laptop; undefined without a response. */
export async function asAdmin(gateway: Gateway, request: HttpRequest): Promise<HttpResponse | undefined> {
  const config = parseKubeconfig(fileOn(gateway.world.kernel.state, 'laptop', ADMIN), ADMIN);
  if (!config.ok) return undefined;
  const { server, tls } = config;
  const answer = await gateway.call(server, request, { host: 'laptop', tls, timeoutMs: PROBE_TIMEOUT_MS });
  return answer.ok ? (answer.body as HttpResponse) : undefined;
}
