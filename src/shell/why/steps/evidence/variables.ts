/** Tells who has set the variables that an error names, or whose values it repeats. */

import { filesOfImage } from '../../../../sim/cluster/observe/images.ts';
import { refersTo } from '../../../../sim/diagnosis/refs.ts';
import type { KubeObject, Pod, Service } from '../../../../sim/k8s/api/types.ts';
import { fact, isNear, listOf } from '../../core/facts.ts';
import type { Finding, Investigation } from '../../core/finding.ts';
import { refTo } from '../../core/object-refs.ts';
import { topOwnerOf } from '../../readers/owners.ts';
import { kubectl } from '../../readers/places.ts';
import { linkPrefixOf, variablesOf } from '../../readers/variables.ts';
import { mentions } from '../../rules/requests/settings.ts';
import { VARIABLE } from './command-lines.ts';
import { commandLineOf, type Failure, type PodContainer } from './failures.ts';
import { baseName } from './volumes.ts';

const ABOUT_VARIABLES = /variable|environment|not set|unset|specif|required|missing|undefined|KeyError|must be/i;
/** Values that occur in errors by chance. */
const COMMON = /^(.{0,2}|true|false|yes|error|info|default|root|http|tcp)$/i;
const MAX_VARIABLES = 2;

export function aboutVariables(context: Investigation, failure: Failure): readonly Finding[] {
  const { container, errors } = failure;
  const values = valuesOf(context, failure);
  const holders = holdersOf(context, failure);
  // A part of a path is no value.
  const error = errors.join('\n').replace(/\b[a-z]+\/[a-z][\w.-]*/g, '');
  const line = commandLineOf(failure);
  const [program] = baseName(container.image ?? '').split(':');
  const named = [...new Set(error.match(/\b[A-Z][A-Z\d]*_[A-Z\d_]+\b/g))];
  const isMeant = ([name, value]: readonly [string, string]) => {
    // A program names itself in its errors, and a user or a database often has that name too.
    const isQuoted =
      !COMMON.test(value) &&
      (value !== program || !/USER|PASS|DB$|DATABASE$/.test(name)) &&
      mentions(error, value.trim());
    if (named.includes(name) || (isQuoted && holders.has(name))) return true;
    return isQuoted && (mentions(line, name) || (/^tcp:/.test(value) && name.endsWith('_PORT')));
  };
  const meant = [...values].filter(isMeant).slice(0, MAX_VARIABLES);
  const wanted = [...(ABOUT_VARIABLES.test(error) ? named : []), ...readByScript(line)];
  const unset = wanted.filter((name) => !values.has(name));
  const similar = [...values.keys()].filter((name) => unset.some((each) => isNear(each, name)));
  const declared = [...values.keys()].filter((name) => holders.has(name));
  const others = listOf([...similar, ...declared]);
  const command = kubectl('describe', failure.pod);
  return [
    ...unexpandedIn(context, failure),
    ...meant.flatMap(([name, value]) => whoSet(context, failure, name, value)),
    ...(unset.length === 0
      ? []
      : [fact(command, { kind: 'notSet', container: container.name, names: listOf(unset), others })]),
    ...unset.flatMap((name) => insideValue(context, failure, name)),
    ...unset.flatMap((name) => missedLinks(context, failure, linkedService(context, failure.pod, name))),
  ];
}

/** A ConfigMap or Secret that was made with `--from-file` has the whole file in one key. */
function insideValue(context: Investigation, { pod, container }: PodContainer, name: string): readonly Finding[] {
  const assigns = (line: string) => /^(?:export )?(\w+) ?[=:]/.exec(line)?.[1] === name;
  const { from } = variablesOf(context, pod, container).find(({ value }) => value.split('\n').some(assigns)) ?? {};
  if (from === undefined) return [];
  const subject = refTo(context, from.object);
  return [fact(kubectl('describe', from.object), { kind: 'fileAsVariable', subject, key: from.key, name })];
}

/** What the container has got from its image and from the kubelet. */
function valuesOf({ spec }: Investigation, { container, stored }: PodContainer): ReadonlyMap<string, string> {
  const ofImage = filesOfImage(spec, container.image ?? '').env.map((pair) => pair.split(/=(.*)/s));
  return new Map([
    ...ofImage.map(([name = '', value = '']) => [name, value] as const),
    ...(stored?.config.env ?? []).map(({ name, value }) => [name, value] as const),
  ]);
}

/** The variables that a script reads without a default, and never sets. */
function readByScript(line: string): readonly string[] {
  const read = [...line.matchAll(/\$(?:([A-Z][A-Z\d_]+)|\{([A-Z][A-Z\d_]+)\})/g)].map(([, a, b]) => a ?? b ?? '');
  const isOwn = (name: string) => mentions(line.replaceAll(`$${name}`, '').replaceAll(`\${${name}}`, ''), name);
  if (/(^|[;&\s])(\.|source|eval) /.test(line)) return [];
  return read.filter((name) => !isOwn(name) && !/^(HOME|HOSTNAME|PATH|PWD|RANDOM|SECONDS|UID|PPID|NF)$/.test(name));
}

/** By name: the workload, ConfigMap or Secret that declares each variable. */
function holdersOf(context: Investigation, { pod, container }: PodContainer): ReadonlyMap<string, KubeObject> {
  const owner = topOwnerOf(context, pod);
  return new Map(variablesOf(context, pod, container).map(({ name, from }) => [name, from?.object ?? owner]));
}

function whoSet(context: Investigation, own: Failure, name: string, value: string): readonly Finding[] {
  const { pod, container, said, stored } = own;
  const holder = holdersOf(context, own).get(name);
  if (holder !== undefined) {
    const isTold = said.refs.some((ref) => refersTo(ref, holder)) && said.error.split('\n').includes(name);
    if (isTold || (holder.kind === 'Secret' && own.kind === 'endsInNewline')) return [];
    // An expanded value may contain that of a Secret.
    const written = container.env?.findLast((each) => each.name === name)?.value ?? value;
    const isSecret = holder.kind === 'Secret';
    const shown = isSecret || /PASS|TOKEN|SECRET|KEY/i.test(name) ? '' : JSON.stringify(written);
    const hasBreak = isSecret && /^[^\n]*\n$/.test(value);
    return [
      fact(kubectl('describe', holder), {
        kind: 'setBy',
        name,
        value: shown,
        holder: refTo(context, holder),
        hasBreak,
      }),
    ];
  }
  if (stored?.config.env.some((each) => each.name === name) !== true)
    return [fact(kubectl('exec', pod, '-- env'), { kind: 'setByImage', name, value, image: container.image ?? '' })];
  const service = linkedService(context, pod, name);
  return service
    ? [fact(kubectl('get', service), { kind: 'setByKubelet', name, value, service: refTo(context, service) })]
    : [];
}

/** The Service for which the kubelet sets a variable of this name. */
function linkedService(context: Investigation, { metadata }: Pod, name: string): Service | undefined {
  return context
    .objects<Service>('services')
    .filter((each) => each.metadata.namespace === metadata.namespace)
    .find((each) => ['_PORT', '_SERVICE_'].some((rest) => name.startsWith(linkPrefixOf(each) + rest)));
}

/** The kubelet sets the variables for the Services that exist when a container starts. */
export function missedLinks(context: Investigation, own: PodContainer, service: Service | undefined): Finding[] {
  const { pod, container, stored } = own;
  const hasLinks = pod.spec.enableServiceLinks !== false && /\d/.test(service?.spec.clusterIP ?? '');
  if (service === undefined || stored === undefined || !hasLinks) return [];
  const name = `${linkPrefixOf(service)}_SERVICE_HOST`;
  if (valuesOf(context, own).has(name)) return [];
  return [
    fact(kubectl('get', service), {
      kind: 'newerService',
      container: container.name,
      service: refTo(context, service),
      name,
    }),
  ];
}

/** References that reach the program as plain text. */
export function unexpandedIn(context: Investigation, own: PodContainer): readonly Finding[] {
  const { pod, container, stored } = own;
  const values = valuesOf(context, own);
  const command = kubectl('describe', pod);
  const inValues = (container.env ?? []).flatMap(({ name, value = '' }) => {
    const [reference] = /(?<!\$)\$(\([A-Z]\w*\)|\{[A-Z]\w*\}|[A-Z][A-Z\d_]+\b)/.exec(value) ?? [];
    const isLeft = reference !== undefined && values.get(name)?.includes(reference) === true;
    // `$X` may be part of a password or a script, unless there is such a variable.
    const isMeant = reference?.startsWith('$(') === true || values.has(reference?.replace(/\W/g, '') ?? '');
    return isLeft && isMeant && !value.includes('\n')
      ? fact(command, { kind: 'unexpanded', reference, place: name })
      : [];
  });
  const argv = [...(stored?.config.command ?? []), ...(stored?.config.args ?? [])];
  const hasShell = argv.some((word) => /^-\w*c$/.test(word));
  const [reference] = VARIABLE.exec(hasShell ? '' : argv.join(' ')) ?? [];
  const isWritten = reference !== undefined && commandLineOf(own).includes(reference);
  return [...inValues, ...(isWritten ? [fact(command, { kind: 'unexpanded', reference, place: 'command/args' })] : [])];
}
