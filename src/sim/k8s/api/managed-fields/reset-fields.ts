/**
 * The fields that a write to a resource or subresource can change; a writer only becomes manager of those.
 * @source pkg/registry: GetResetFields and GetResetFieldsFilter of the strategies
 */
import type { Schema } from '../custom/structural-schema.ts';
import type { Kind } from '../kind.ts';
import { below, type FieldPath, type FieldSet, setOf, without } from './field-set.ts';
import type { WriteContext } from './managers.ts';
import { shapeOfCustom, shapeOfType } from './shape.ts';

/** The properties of a kind needed to track managed fields: plain data, stored with the objects. */
export interface Written {
  /** Type name in `schema.ts`; empty for custom resources. */
  readonly schema: string;
  readonly custom?: Schema | undefined;
  readonly plural: string;
  readonly subresources: readonly string[];
}

const parts = new WeakMap<Kind, Written>();

export function writtenOf(kind: Kind): Written {
  let part = parts.get(kind);
  if (part === undefined) {
    const { schema, custom, plural, subresources } = kind;
    part = Object.freeze({ schema, custom, plural, subresources });
    parts.set(kind, part);
  }
  return part;
}

const known = new WeakMap<Written, Map<string, WriteContext>>();

export function writingOf(written: Written, subresource: string): WriteContext {
  let all = known.get(written);
  if (all === undefined) {
    all = new Map();
    known.set(written, all);
  }
  let writing = all.get(subresource);
  if (writing === undefined) {
    const shape = written.custom === undefined ? shapeOfType(written.schema) : shapeOfCustom(written.custom);
    writing = { shape, filter: filterOf(written, subresource) };
    all.set(subresource, writing);
  }
  return writing;
}

function filterOf(kind: Written, subresource: string): WriteContext['filter'] {
  // A custom resource can have its number of replicas anywhere in the spec.
  const only = subresource === 'scale' && kind.custom !== undefined ? [SPEC] : ONLY[subresource];
  if (only !== undefined) return (set: FieldSet) => below(set, only);
  const reset = setOf(...resetFields(kind, subresource));
  return (set) => without(set, reset);
}

const SPEC = ['f:spec'];
const STATUS = ['f:status'];
const METADATA = ['f:metadata'];

function resetFields({ plural, subresources, custom }: Written, subresource: string): readonly FieldPath[] {
  if (plural === 'certificatesigningrequests') {
    if (subresource === 'status') return [SPEC, [...STATUS, 'f:conditions']];
    return subresource === 'approval' ? [SPEC, [...STATUS, 'f:certificate']] : [SPEC, STATUS];
  }
  if (subresource === 'status')
    return custom !== undefined ? [SPEC, METADATA] : [SPEC, ...(ALSO_KEPT_BY_STATUS[plural] ?? [])];
  return subresources.includes('status') ? [STATUS] : [];
}

const ALSO_KEPT_BY_STATUS: Readonly<Record<string, readonly FieldPath[]>> = {
  apiservices: [METADATA],
  csinodes: [METADATA],
  deployments: [[...METADATA, 'f:labels']],
  devicetaintrules: [METADATA],
  flowschemas: [METADATA],
  podcertificaterequests: [METADATA],
  pods: [
    [...METADATA, 'f:deletionTimestamp'],
    [...METADATA, 'f:ownerReferences'],
  ],
  prioritylevelconfigurations: [METADATA],
  servicecidrs: [METADATA],
  storageversionmigrations: [METADATA],
  validatingadmissionpolicies: [METADATA],
  volumeattachments: [METADATA],
};

const ONLY: Readonly<Record<string, readonly FieldPath[]>> = {
  ephemeralcontainers: [[...SPEC, 'f:ephemeralContainers']],
  resize: ['f:containers', 'f:initContainers'].flatMap((list) => [
    [...SPEC, list, '*', 'f:resources'],
    [...SPEC, list, '*', 'f:resizePolicy'],
  ]),
  scale: [[...SPEC, 'f:replicas']],
};
