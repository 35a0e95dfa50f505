/** The text that tells what a copy lacks, in English and Spanish. */
import type { Bilingual, Language } from '../../lib/language.ts';

/** Each line begins with one of these texts and goes on with names. In the order of the notice. */
const NOTES = {
  controlPlane: {
    en: 'The control plane stands in, on a machine that is no node',
    es: 'El control plane es un sustituto, en una máquina que no es un nodo',
  },
  version: {
    en: 'The Kubernetes version is the nearest simulated one',
    es: 'La versión de Kubernetes es la más cercana de las simuladas',
  },
  nodes: {
    en: 'Nodes that the dump lacks stand in, with a guessed size',
    es: 'Los nodos que faltan en el volcado son sustitutos, de tamaño estimado',
  },
  stoppedNodes: {
    en: 'Nodes that were not ready are switched off',
    es: 'Los nodos que no estaban listos están apagados',
  },
  images: { en: 'Unknown images run a stand-in', es: 'Las imágenes desconocidas ejecutan un sustituto' },
  programs: {
    en: 'Programs that fail without their data run a stand-in',
    es: 'Los programas que fallan sin sus datos ejecutan un sustituto',
  },
  network: {
    en: 'The network plugin stands in, and NetworkPolicies are not enforced',
    es: 'El plugin de red es un sustituto, y las NetworkPolicies no se aplican',
  },
  systemPods: { en: 'Added as kubeadm installs them', es: 'Se añadieron como los instala kubeadm' },
  systemPrograms: {
    en: 'System pods that run a simulated container and its configuration',
    es: 'Pods del sistema que ejecutan un contenedor simulado y su configuración',
  },
  secrets: {
    en: 'Values of Secrets are left out (--with-secrets keeps them)',
    es: 'Se omitieron los valores de los Secrets (--with-secrets los conserva)',
  },
  repeatedSecrets: {
    en: 'Those values are also replaced where other objects repeat them',
    es: 'Esos valores también se reemplazaron donde otros objetos los repiten',
  },
  volumes: { en: 'Volumes are empty', es: 'Los volúmenes están vacíos' },
  webhooks: {
    en: 'Webhooks without a program are skipped (failurePolicy: Ignore)',
    es: 'Los webhooks sin programa se omiten (failurePolicy: Ignore)',
  },
  conversions: { en: 'Conversion webhooks are left out', es: 'Se omitieron los webhooks de conversión' },
  apis: { en: 'Aggregated APIs without a program are left out', es: 'Se omitieron las API agregadas sin programa' },
  definitions: {
    en: 'Missing CustomResourceDefinitions stand in, without a schema',
    es: 'Las CustomResourceDefinitions que faltan son sustitutos, sin esquema',
  },
  owners: { en: 'Missing owners are derived from their pods', es: 'Los dueños que faltan se dedujeron de sus pods' },
  orphans: { en: 'References to missing owners are removed', es: 'Se quitaron las referencias a dueños que faltan' },
  references: { en: 'Missing objects stand in, empty', es: 'Los objetos que faltan son sustitutos vacíos' },
  staticPods: { en: 'Static pods are left out', es: 'Se omitieron los pods estáticos' },
  addresses: {
    en: 'Addresses that cannot work in the copy are replaced',
    es: 'Se reemplazaron las direcciones que no pueden funcionar en la copia',
  },
  ipv6: { en: 'IPv6 addresses are left out', es: 'Se omitieron las direcciones IPv6' },
  unknownKinds: { en: 'Kinds that are not simulated are left out', es: 'Se omitieron los tipos que no se simulan' },
  files: {
    en: 'Files that cannot be read as objects are left out',
    es: 'Se omitieron los archivos que no se pueden leer como objetos',
  },
  invalid: { en: 'Invalid objects are left out', es: 'Se omitieron los objetos no válidos' },
  failing: { en: 'Ready in the dump, but not in the copy', es: 'Listos en el volcado, pero no en la copia' },
} satisfies Record<string, Bilingual<string>>;

export type NoteKind = keyof typeof NOTES;

/** Each of them changes what the API server allows, so all are named. */
const ALWAYS_WHOLE: readonly NoteKind[] = ['webhooks'];
const MAX_NAMES = 3;

export interface Counts {
  readonly nodes: number;
  readonly pods: number;
  readonly objects: number;
}

const WORDS = {
  en: {
    title: ({ nodes, pods, objects }: Counts) =>
      `A copy of your cluster (nodes: ${nodes}, pods: ${pods}, objects: ${objects}).`,
    more: (count: number) => ` and ${count} more`,
    whole: 'All names: cat ~/copy.txt in its shell.',
  },
  es: {
    title: ({ nodes, pods, objects }: Counts) =>
      `Una copia de tu clúster (nodos: ${nodes}, pods: ${pods}, objetos: ${objects}).`,
    more: (count: number) => ` y ${count} más`,
    whole: 'Todos los nombres: cat ~/copy.txt en su shell.',
  },
};

/** @param isShort  names only the first few of each kind */
export function noticeOf(
  counts: Counts,
  notes: ReadonlyMap<NoteKind, ReadonlySet<string>>,
  language: Language,
  isShort: boolean,
): string {
  const words = WORDS[language];
  let isCut = false;
  const lines = (Object.keys(NOTES) as NoteKind[]).flatMap((kind) => {
    const names = [...(notes.get(kind) ?? [])].map((name) => name.replace(/\p{Cc}/gu, ' '));
    if (names.length === 0) return [];
    const shown =
      isShort && names.length > MAX_NAMES + 1 && !ALWAYS_WHOLE.includes(kind) ? names.slice(0, MAX_NAMES) : names;
    const rest = names.length - shown.length;
    isCut ||= rest > 0;
    return [`- ${NOTES[kind][language]}: ${shown.join(', ')}${rest > 0 ? words.more(rest) : ''}.`];
  });
  return `${[words.title(counts), ...lines, ...(isCut ? [words.whole] : [])].join('\n')}\n`;
}
