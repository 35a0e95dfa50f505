/** Recognises the parts of an object that people add and remove as a whole, such as a probe or a variable. */
import { text } from '../../../sim/lib/fields.ts';

export type PartKind =
  | 'container'
  | 'label'
  | 'limit'
  | 'mount'
  | 'probe'
  | 'request'
  | 'source'
  | 'taint'
  | 'toleration'
  | 'variable'
  | 'variables'
  | 'verb'
  | 'volume';

export interface Part {
  /** `variables` are all those of one ConfigMap or Secret. A `source` is the new origin of a variable that was there before. */
  readonly kind: PartKind;
  /** `readiness`, `cpu`, `DB_PASSWORD`; empty if it has none. */
  readonly name: string;
  /** The object from which variables get their values: `Secret db`. */
  readonly source?: string | undefined;
}

const kindsOfItems: ReadonlyMap<string, PartKind> = new Map([
  ['containers', 'container'],
  ['initContainers', 'container'],
  ['taints', 'taint'],
  ['tolerations', 'toleration'],
  ['volumeMounts', 'mount'],
  ['volumes', 'volume'],
]);

/** @param label  the field that has the value, or the list that has it as an item */
export function partOf(label: string, value: unknown): Part | undefined {
  if (Array.isArray(value)) return undefined;
  const name = text(value, 'name') || text(value, 'key');
  const kind = kindsOfItems.get(label);
  if (kind) return { kind, name };
  if (label === 'env' && name !== '') return { kind: 'variable', name, source: sourceOfVariable(value) };
  if (label === 'envFrom') {
    const source = sourceIn(text(value, 'configMapRef', 'name'), text(value, 'secretRef', 'name'));
    return source === undefined ? undefined : { kind: 'variables', name: '', source };
  }
  if (label === 'verbs') return { kind: 'verb', name: String(value) };
  const probe = /^(liveness|readiness|startup)Probe$/.exec(label)?.[1];
  return probe === undefined ? resourceOf(label) : { kind: 'probe', name: probe };
}

/** @param label  such as `limits.memory` */
export function resourceOf(label: string): Part | undefined {
  const [, kind, name] = /^(limit|request)s\.(.+)$/.exec(label) ?? [];
  return name === undefined ? undefined : { kind: kind === 'limit' ? 'limit' : 'request', name };
}

/** @param variable  an item of `env` */
export function sourceOfVariable(variable: unknown): string | undefined {
  const nameIn = (reference: string) => text(variable, 'valueFrom', reference, 'name');
  return sourceIn(nameIn('configMapKeyRef'), nameIn('secretKeyRef'));
}

function sourceIn(configMap: string, secret: string): string | undefined {
  return configMap ? `ConfigMap ${configMap}` : secret ? `Secret ${secret}` : undefined;
}
