/** Finds the variable, file or argument from which a container has a value. */

import type { Place, Way } from '../../../../sim/cluster/observe/requests/ways.ts';
import { latest } from '../../../../sim/diagnosis/finding.ts';
import type { Container, Pod } from '../../../../sim/k8s/api/types.ts';
import { type Finding, type Investigation, processOfContainer } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { lastChangesToPodData, lastChangeToOwner, topOwnerOf } from '../../readers/owners.ts';
import { calledName, kubectl, podOf } from '../../readers/places.ts';
import { type DataKey, dataOf, variablesOf } from '../../readers/variables.ts';
import { whyOldSettings } from '../beliefs/settings.ts';
import type { Source } from './kinds.ts';

export interface Setting {
  /** Undefined for a file or the command line. */
  readonly variable: string | undefined;
  /** What the container has. */
  readonly text: string;
  /** What a new container would get. */
  readonly wanted: string;
  /** `PGHOST in configmap/api` */
  readonly where: Source;
  readonly command: string;
}

/** Its variables, then its mounted files, then its command line. */
export function settingsOf(context: Investigation, place: Place): readonly Setting[] {
  const pod = podOf(context, place);
  const { initContainers = [], containers = [] } = pod?.spec ?? {};
  const container = [...initContainers, ...containers].find(({ name }) => name === place.pod?.container);
  if (pod === undefined || container === undefined) return [];
  const owner = topOwnerOf(context, pod);
  const text = [...(container.command ?? []), ...(container.args ?? [])].join(' ');
  const where: Source = { kind: 'inCommand', subject: refTo(context, owner) };
  const commandLine = { variable: undefined, text, wanted: text, where, command: kubectl('describe', owner) };
  return [...variableSettings(context, pod, container), ...filesOf(context, pod, container), commandLine];
}

function commandFor({ key, object }: DataKey): string {
  if (object.kind !== 'Secret') return kubectl('describe', object);
  return kubectl('get', object, `-o jsonpath='{.data.${key.replaceAll('.', '\\.')}}' | base64 -d`);
}

function variableSettings(context: Investigation, pod: Pod, container: Container): readonly Setting[] {
  const owner = topOwnerOf(context, pod);
  const status = pod.status?.containerStatuses?.find(({ name }) => name === container.name);
  const running = status && processOfContainer(context, status)?.env;
  return variablesOf(context, pod, container).map(({ name, value, from }) => ({
    variable: name,
    text: running?.[name] ?? value,
    wanted: from === undefined ? (running?.[name] ?? value) : value,
    where: { kind: 'settingIn', name, object: refTo(context, from?.object ?? owner) },
    command: from === undefined ? kubectl('set env', owner, '--list') : commandFor(from),
  }));
}

function filesOf(context: Investigation, pod: Pod, { volumeMounts = [] }: Container): readonly Setting[] {
  return (pod.spec.volumes ?? [])
    .filter(({ name }) => volumeMounts.some((mount) => mount.name === name))
    .flatMap(({ configMap, secret }) => dataOf(context, pod, configMap?.name, secret?.secretName))
    .map((entry) => ({
      variable: undefined,
      text: entry.value,
      wanted: entry.value,
      where: { kind: 'settingIn', name: entry.key, object: refTo(context, entry.object) },
      command: commandFor(entry),
    }));
}

/** Whether a text has a name, an address or a password as a whole, not as a part of another one. */
export function mentions(text: string, value: string): boolean {
  if (value === '') return false;
  const isPartOfWord = (sign = '') => /[\w-]/.test(sign);
  for (let at = text.indexOf(value); at >= 0; at = text.indexOf(value, at + 1))
    if ((!isPartOfWord(text[at - 1]) || text.startsWith(':-', at - 2)) && !isPartOfWord(text[at + value.length]))
      return true;
  return false;
}

/** A URL that the user has typed comes from no setting. */
export function callerSettings(context: Investigation, { from, asked }: Way): readonly Setting[] {
  return /\/(exec-\d+|terminal)$/.test(from.process) && !('user' in asked) ? [] : settingsOf(context, from);
}

/** The setting that names the server of a call. @param part  which is wrong, if host and port have settings of their own */
export function addressSetting(context: Investigation, way: Way, part: 'host' | 'port'): Setting | undefined {
  const settings = callerSettings(context, way);
  const [label = ''] = calledName(way).split('.');
  const hosts = way.ip === '127.0.0.1' ? ['localhost', way.ip] : [label, way.ip];
  const naming = settings.filter(({ text }) => hosts.some((host) => mentions(text, host)));
  const isAddress = ({ variable = '', text }: Setting) =>
    /HOST|URL|URI|ADDR|SERVER|ENDPOINT/i.test(variable) ||
    hosts.filter(Boolean).some((host) => text.includes(`//${host}`) || text.includes(`@${host}`));
  const port = settings.find(({ variable = '', text }) => /.PORT$/i.test(variable) && text === String(way.port));
  return (
    naming.find(({ text }) => text.includes(`:${way.port}`)) ??
    (part === 'port' ? port : undefined) ??
    naming.find(isAddress) ??
    naming.find(({ variable = '' }) => !/USER|PASS|_DB$|DATABASE$/i.test(variable))
  );
}

/** The newest change of what the processes of these places read; or the reason why the first has not read it yet. */
export function changeBehind(
  context: Investigation,
  places: readonly Place[],
  ...others: readonly (Finding | undefined)[]
): Finding | undefined {
  const pods = places.flatMap((place) => podOf(context, place) ?? []);
  const outdated = pods.map((pod) => whyOldSettings(context, pod)).find(Boolean);
  return (
    outdated ??
    latest(
      ...others,
      ...pods.flatMap((pod) => [lastChangeToOwner(context, pod), ...lastChangesToPodData(context, pod)]),
    )
  );
}
