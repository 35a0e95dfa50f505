/** The few words in which a repair is told. */
import { type Bilingual, counted } from '../../../sim/lib/language.ts';
import { withArticle } from '../../texts/kind-gender.ts';
import type { Part, PartKind } from './parts.ts';

/** A part by itself, and the plural that stands for it in a list that is too long. */
type PartWords = Readonly<Record<PartKind, readonly [one: (part: Part) => string, many: string]>>;

const englishResource = (name: string) => (name === 'cpu' ? 'CPU' : name);
const spanishResource = (name: string) => (name === 'memory' ? 'memoria' : englishResource(name));

const englishParts: PartWords = {
  container: [({ name }) => `the container ${name}`, 'containers'],
  label: [({ name }) => `the label ${name}`, 'labels'],
  limit: [({ name }) => `the ${englishResource(name)} limit`, 'limits'],
  mount: [({ name }) => `a mount of the volume ${name}`, 'mounts'],
  probe: [({ name }) => `the ${name} probe`, 'probes'],
  request: [({ name }) => `the ${englishResource(name)} request`, 'requests'],
  source: [({ name }) => `the variable ${name}`, 'variables'],
  taint: [({ name }) => `the taint ${name}`, 'taints'],
  toleration: [({ name }) => (name ? `a toleration for ${name}` : 'a toleration'), 'tolerations'],
  variable: [({ name, source }) => `the variable ${name}${source ? ` from ${source}` : ''}`, 'variables'],
  variables: [({ source }) => `the variables of ${source}`, 'variables'],
  verb: [({ name }) => `the verb ${name}`, 'verbs'],
  volume: [({ name }) => `the volume ${name}`, 'volumes'],
};

const spanishParts: PartWords = {
  container: [({ name }) => `el contenedor ${name}`, 'contenedores'],
  label: [({ name }) => `la etiqueta ${name}`, 'etiquetas'],
  limit: [({ name }) => `el límite de ${spanishResource(name)}`, 'límites'],
  mount: [({ name }) => `un montaje del volumen ${name}`, 'montajes'],
  probe: [({ name }) => `la sonda de ${name}`, 'sondas'],
  request: [({ name }) => `el request de ${spanishResource(name)}`, 'requests'],
  source: [({ name }) => `la variable ${name}`, 'variables'],
  taint: [({ name }) => `el taint ${name}`, 'taints'],
  toleration: [({ name }) => (name ? `una toleration para ${name}` : 'una toleration'), 'tolerations'],
  variable: [({ name, source }) => `la variable ${name}${source ? ` del ${source}` : ''}`, 'variables'],
  variables: [({ source }) => `las variables del ${source}`, 'variables'],
  verb: [({ name }) => `el verbo ${name}`, 'verbos'],
  volume: [({ name }) => `el volumen ${name}`, 'volúmenes'],
};

const englishFields: ReadonlyMap<string, string> = new Map([
  ['claimName', 'claim'],
  ['env', 'variable'],
  ['limits.cpu', 'CPU limit'],
  ['limits.memory', 'memory limit'],
  ['requests.cpu', 'CPU request'],
  ['requests.memory', 'memory request'],
]);

const english = {
  verbs: {
    added: 'you added',
    removed: 'you removed',
    changed: 'you changed',
    created: 'you created',
    deleted: 'you deleted',
    started: 'you started',
  },
  parts: englishParts,
  /** The names of fields before `old → new`. Any other field keeps the name that it has in the manifest. */
  fields: englishFields,
  kind: (kind: string) => kind,
  comesFrom: (variable: string, source: string) => `${variable} now comes from ${source}`,
  and: (_next: string): string => 'and',
  more: (count: number) => `, and ${counted(count, 'other change')}`,
  temporary: ' for a while',
};

export type RepairWords = typeof english;

const spanish: RepairWords = {
  verbs: {
    added: 'añadiste',
    removed: 'quitaste',
    changed: 'cambiaste',
    created: 'creaste',
    deleted: 'borraste',
    started: 'arrancaste',
  },
  parts: spanishParts,
  fields: new Map([
    ...englishFields,
    ['image', 'imagen'],
    ['label', 'etiqueta'],
    ['limits.cpu', 'límite de CPU'],
    ['limits.memory', 'límite de memoria'],
    ['port', 'puerto'],
    ['replicas', 'réplicas'],
    ['requests.cpu', 'request de CPU'],
    ['requests.memory', 'request de memoria'],
  ]),
  kind: withArticle,
  comesFrom: (variable, source) => `${variable} ahora viene del ${source}`,
  and: (next) => (/^i/i.test(next) ? 'e' : 'y'),
  more: (count) => `, y ${counted(count, 'cambio')} más`,
  temporary: ' por un rato',
};

export const repairWords: Bilingual<RepairWords> = { en: english, es: spanish };
