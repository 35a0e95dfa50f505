/** Looks up what was retired or renamed in command lines, objects and questions, and says what to use today. */
import type { KubeObject } from '../../../sim/k8s/api/types.ts';
import { parseTime } from '../../../sim/lib/time/time.ts';
import type { WhyWords } from '../words/words-en.ts';
import { PROGRAMS, type ProgramName, RETIRED_FLAGS } from './flags.ts';
import { RETIRED_ANNOTATIONS, RETIRED_APIS, RETIRED_FIELDS } from './objects.ts';
import { RETIRED_GATES, RETIRED_PARTS } from './projects.ts';
import type { RetiredRow } from './row.ts';

export interface Retired extends RetiredRow {
  /** Set for flags. */
  readonly program?: ProgramName;
}

const flags: readonly Retired[] = PROGRAMS.flatMap((program) =>
  RETIRED_FLAGS[program].map((row) => ({ ...row, program })),
);
const others = [...RETIRED_PARTS, ...RETIRED_GATES];

export const allRetired: readonly Retired[] = [
  ...flags,
  ...RETIRED_APIS,
  ...RETIRED_ANNOTATIONS,
  ...RETIRED_FIELDS,
  ...others,
];

/** All names by topic, for a list. */
export const retiredByTopic = {
  flags: PROGRAMS.map((program) => [program, flags.filter((flag) => flag.program === program)] as const),
  apis: RETIRED_APIS,
  annotations: RETIRED_ANNOTATIONS,
  fields: RETIRED_FIELDS,
  others,
};

/** `--network-plugin was removed in v1.24: the container runtime reads the CNI configuration.` */
export function describeRetired({ name, fate, since, advice }: Retired, words: WhyWords): string {
  return words.retired[fate](name, sinceText(since, words), advice[words.language]);
}

function sinceText(since: string, { language, version }: WhyWords): string {
  if (/^\d{4}-\d{2}$/.test(since))
    return new Intl.DateTimeFormat(language, { month: 'long', year: 'numeric', timeZone: 'UTC' }).format(
      parseTime(`${since}-01T00:00:00Z`) ?? 0,
    );
  return since.startsWith('v') ? version(since) : since;
}

/**
 * @param text  an argument such as `--network-plugin=cni`, or a log line such as `unknown flag: --network-plugin`; etcd uses one dash
 * @returns the retired flags in it, and the removed APIs that it names
 */
export function retiredFlags(program: string, text: string): readonly Retired[] {
  const written = [...text.matchAll(/(?:^|[\s"'])--?([a-z][\w-]*)(?:=([^\s"']*))?/g)];
  // Fields of configuration files are called like the flags: `….Mode.ProxyMode: Invalid value: "userspace"`.
  const invalid = [...text.matchAll(/(\w+): Invalid value: "([^"]*)"/g)];
  const given = [...written, ...invalid].map(
    ([, name = '', value = '']) =>
      [
        `--${name
          .replace(/\B[A-Z]/g, '-$&')
          .toLowerCase()
          .replaceAll('_', '-')}`,
        value,
      ] as const,
  );
  const own = flags.filter(
    (flag) =>
      flag.program === program && given.some(([name, value]) => flag.name === name || flag.name === `${name}=${value}`),
  );
  return [...own, ...retiredNamedIn(text)];
}

/** The removed APIs, admission plugins, feature gates and provisioners that a message or a flag's value names. */
export function retiredNamedIn(text: string): readonly Retired[] {
  const words = new Set(text.split(/[\s"'=,\\]+/));
  const provisioners = others.filter(({ name }) => name.startsWith('kubernetes.io/'));
  return [...RETIRED_APIS, ...RETIRED_GATES, ...provisioners].filter(
    ({ name, fate }) => fate === 'removed' && words.has(name),
  );
}

/** The retired kind, annotations and fields of an object. */
export function retiredIn(object: KubeObject): readonly Retired[] {
  const { kind, apiVersion, spec } = object as KubeObject & { readonly spec?: unknown };
  const template = (spec as { readonly template?: { readonly metadata?: KubeObject['metadata'] } } | undefined)
    ?.template;
  const keys = Object.keys({ ...object.metadata.annotations, ...template?.metadata?.annotations });
  const paths = pathsIn(spec, 'spec');
  const isWritten = JSON.stringify(object.metadata.annotations?.[LAST_APPLIED] ?? '').includes('\\"serviceAccount\\"');
  const written = JSON.stringify(spec ?? object['provisioner'] ?? '');
  const images = [...written.matchAll(/"image":"([^"]+)"/g)].map(([, image]) => image).join(' ');
  return [
    ...others.filter(({ name }) => IMAGES[name]?.test(images)),
    // Labels in selectors and tolerations, and provisioners.
    ...others.filter(
      (row) => row.name.includes('kubernetes.io/') && written.includes(`"${row.name}"`) && !hasSuccessor(row, written),
    ),
    ...RETIRED_APIS.filter(({ name }) => name === kind || name === apiVersion),
    ...RETIRED_ANNOTATIONS.filter(({ name }) =>
      keys.some((key) => (name.endsWith('/') ? key.startsWith(name) : key === name)),
    ),
    // The API server adds serviceAccount to every pod; only what somebody wrote is worth a remark.
    ...RETIRED_FIELDS.filter(({ name }) => paths.has(name) && (name !== 'spec.serviceAccount' || isWritten)),
  ];
}

/** Manifests for several versions name the new label beside the old one. */
function hasSuccessor({ successor }: RetiredRow, written: string): boolean {
  return successor !== undefined && written.includes(`"${successor}"`);
}

/** The images of retired projects, and the retired registry. */
const IMAGES: Readonly<Record<string, RegExp>> = {
  'k8s.gcr.io': /k8s\.gcr\.io|gcr\.io\/google.containers/,
  Heapster: /heapster/,
  Tiller: /\/tiller\b/,
  hyperkube: /hyperkube/,
  'kube-dns': /k8s-dns-kube-dns/,
  'Weave Net': /weave-kube/,
  'Kubernetes Dashboard': /kubernetesui\/dashboard/,
  'ingress-nginx': /ingress-nginx\/controller/,
  'CoreOS etcd operator': /coreos\/etcd-operator/,
};

export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/** `spec.volumes.gitRepo`, …; those of a pod template are named like those of a pod. */
function pathsIn(value: unknown, path: string, found = new Set<string>()): ReadonlySet<string> {
  if (Array.isArray(value)) for (const each of value) pathsIn(each, path, found);
  else if (typeof value === 'object' && value !== null)
    for (const [key, below] of Object.entries(value)) {
      const inner = key === 'template' ? '' : path === '' ? key : `${path}.${key}`;
      if (inner !== '') found.add(inner);
      pathsIn(below, inner, found);
    }
  return found;
}

const SHORT_NAMES: Readonly<Record<string, string>> = {
  docker: 'dockershim',
  kubefed: 'federation',
  psp: 'podsecuritypolicy',
  podsecuritypolicies: 'podsecuritypolicy',
  tpr: 'thirdpartyresource',
  thirdpartyresources: 'thirdpartyresource',
};

/** What somebody who types `PodSecurityPolicy`, `network-plugin`, `cloud-provider=aws` or `dashboard` may mean. */
export function retiredCalled(query: string): readonly Retired[] {
  const word = SHORT_NAMES[normalize(query)] ?? normalize(query);
  if (word === '') return [];
  const exact = allRetired.filter(({ name }) => normalize(name) === word);
  if (exact.length > 0) return exact;
  const withoutValue = allRetired.filter(({ name }) => normalize(name) === word.replace(/=.*/, ''));
  if (withoutValue.length > 0) return withoutValue;
  return allRetired.filter(({ name }) => partsOf(name).some((part) => normalize(part) === word));
}

/** The words of a name, or the last part of a field's path. */
function partsOf(name: string): readonly string[] {
  return name.startsWith('spec.') ? name.split('.').slice(-1) : name.split(/[ =(),]+/);
}

/** `--Some_name x` → `some-name-x` */
function normalize(name: string): string {
  return name
    .toLowerCase()
    .replace(/^-+|\/$/g, '')
    .replace(/[\s_]+/g, '-');
}
