/** `run` and `apply`: scripts in the simulated shell. */

import { normalizeText } from '../../platform/decode-text.ts';
import type { Shell } from '../../shell/laptop/prompt/shell.ts';
import { quote } from '../../shell/laptop/text/bash-text.ts';
import { isTrue, objectsOf } from '../../sim/cluster/observe/objects.ts';
import type { CustomResourceDefinition } from '../../sim/k8s/api/kinds/cluster/customresourcedefinitions.ts';
import { findCondition } from '../../sim/k8s/api/table.ts';
import type { KubeObject } from '../../sim/k8s/api/types.ts';
import { text as textAt } from '../../sim/lib/fields.ts';
import type { JsonObject } from '../../sim/lib/is-record.ts';
import type { Us } from '../../sim/lib/units.ts';
import type { Applied, ApplyError, ApplyOptions, RunResult } from './api.ts';
import { isPlainObject, shown } from './arguments.ts';
import { type Clock, ECHO_US } from './clock.ts';
import { durationText } from './until.ts';

export interface Script {
  readonly text: string;
  readonly stdin: string | undefined;
  readonly timeoutUs: Us;
  readonly onRefusal?: (status: JsonObject) => void;
}

export const USUAL_TIMEOUT_US = 600_000_000;
/** How long new definitions may take to be served. */
const ESTABLISH_US = 10_000_000;
const LAST_OUTPUT = 500;
/** A manifest has a space or a brace. */
const PATH = /^(?=.*[./])[^\s{]+$/;

/** @throws if the script has not ended within its timeout */
export function runScript(
  clock: Clock,
  shell: Shell,
  { text, stdin, timeoutUs, onRefusal }: Script,
): Promise<RunResult> {
  return clock.drive(async (gateway) => {
    const interrupt = new AbortController();
    const stop = () => interrupt.abort();
    const cancelAlarm = gateway.alarm(gateway.world.now + timeoutUs, stop);
    const forget = clock.onClose(stop);
    const options = { signal: interrupt.signal, onRefusal, ...(stdin !== undefined && { stdin }) };
    const result = await gateway.waitOutside(shell.runScript(userText('run', text), options)).finally(() => {
      cancelAlarm();
      forget();
    });
    if (interrupt.signal.aborted && !clock.signal.aborted) throw new Error(timeoutText(text, timeoutUs, result));
    if (clock.clients.calls.ids().length > 0) await gateway.sleep(ECHO_US / 1_000, clock.signal);
    return result;
  });
}

function timeoutText(script: string, timeoutUs: Us, { stdout, stderr }: RunResult): string {
  const output = `${stdout}${stderr}`.trim().slice(-LAST_OUTPUT);
  const text = `run: ${shown(script)} has not ended after ${durationText(timeoutUs)} of the cluster's time; pass a longer timeout if it needs more.`;
  return output === '' ? text : `${text} Its last output:\n${output}`;
}

export async function applyManifests(
  clock: Clock,
  shell: Shell,
  manifests: unknown,
  { namespace, serverSide }: ApplyOptions,
): Promise<Applied> {
  const words = ['kubectl apply -f -'];
  if (namespace !== undefined) words.push(`--namespace=${quote(namespace)}`);
  if (serverSide === true) words.push('--server-side');
  const script = { text: words.join(' '), stdin: textOf(manifests), timeoutUs: USUAL_TIMEOUT_US };
  const attempt = async () => {
    const statuses: JsonObject[] = [];
    const result = await runScript(clock, shell, { ...script, onRefusal: (status) => statuses.push(status) });
    const defined = [...result.stdout.matchAll(/^customresourcedefinition\.\S+\/(\S+)/gm)].map(([, name]) => name);
    await awaitEffect(clock, defined);
    return { ...result, statuses, definesKinds: defined.length > 0 };
  };
  let result = await attempt();
  // kubectl looks up all kinds first, so it does not know those that the same manifests define.
  if (result.definesKinds && result.stderr.includes('no matches for kind')) result = await attempt();
  const lines = result.stderr.trim().split('\n');
  const isWarning = (line: string) => line.startsWith('Warning: ');
  if (result.exitCode !== 0) throw applyError(lines.filter((line) => !isWarning(line)).join('\n'), result.statuses);
  return { warnings: lines.filter(isWarning).map((line) => line.slice('Warning: '.length)) };
}

/** @param statuses  the API server's refusals */
function applyError(errors: string, statuses: readonly JsonObject[]): ApplyError {
  const status = statuses.find((each) => textAt(each, 'reason') !== '');
  const isModel = /unknown field "[^"]*\._[a-z]+"/i.test(errors);
  const hint = isModel
    ? "\napply takes the API's JSON; a client's model has renamed this field, so remove its underscore."
    : '';
  return Object.assign(
    new Error(`apply: ${errors}${hint}`),
    status && { reason: textAt(status, 'reason'), code: Number(status['code']) },
  );
}

/** Waits until these definitions are established, and then until the API servers have learnt of all changes from their watches. */
function awaitEffect({ drive, signal }: Clock, definitions: readonly (string | undefined)[]): Promise<void> {
  return drive(async (gateway) => {
    const { world } = gateway;
    const endUs = world.now + ESTABLISH_US;
    const isPending = (object: KubeObject) =>
      definitions.includes(object.metadata.name) && !isTrue(object, 'Established');
    const hasPending = () => objectsOf(world.kernel.state, 'customresourcedefinitions').some(isPending);
    while (hasPending() && world.now < endUs && !signal.aborted) await gateway.sleep(ECHO_US / 1_000, signal);
    await gateway.sleep(ECHO_US / 1_000, signal);
    for (const definition of objectsOf(world.kernel.state, 'customresourcedefinitions').filter(isPending))
      checkNamesAccepted(definition as CustomResourceDefinition);
  });
}

function checkNamesAccepted({ metadata, status }: CustomResourceDefinition): void {
  const accepted = findCondition(status?.conditions ?? [], 'NamesAccepted');
  if (accepted?.status === 'False')
    throw new Error(`apply: the CustomResourceDefinition ${metadata.name} is not served: ${accepted.message}.`);
}

/** The text may come from `readFileSync(path, 'utf8')`, which keeps a byte order mark and garbles UTF-16. */
function userText(method: string, text: string): string {
  if (/^\uFFFD{0,2}(\0[^\0]|[^\0]\0){2}/.test(text))
    throw new Error(
      `${method}: this text is UTF-16 that was read as UTF-8; read its file with the encoding 'utf16le'.`,
    );
  return normalizeText(text);
}

function textOf(manifests: unknown): string {
  if (typeof manifests === 'string' && PATH.test(manifests))
    throw new Error(`apply takes YAML text or objects, not a path; read ${shown(manifests)} with readFileSync first.`);
  if (typeof manifests === 'string') return userText('apply', manifests);
  const objects: readonly unknown[] = Array.isArray(manifests) ? manifests : [manifests];
  const wrong = objects.findIndex((object) => !isPlainObject(object));
  if (wrong >= 0) throw new Error(`apply takes YAML text or objects, not ${shown(objects[wrong])}.`);
  return objects.map((object) => `---\n${JSON.stringify(object)}\n`).join('');
}
