/**
 * How a webhook or admission policy sees a request: in the version that its rules name, and with the type of the subresource.
 * @source staging/src/k8s.io/apiserver/pkg/admission/conversion.go
 */

import { text } from '../../../lib/fields.ts';
import { baseName } from '../../../lib/paths.ts';
import { readAs } from '../../api/custom/custom-kind.ts';
import { defineKind, type Kind } from '../../api/kind.ts';
import { bindings } from '../../api/kinds/cluster/bindings.ts';
import { generateName } from '../../api/names.ts';
import type { KubeObject } from '../../api/types.ts';
import { shown } from '../convert/served-version.ts';
import type { ApiRequest } from '../memory.ts';
import { scaleOf } from '../read/reads.ts';
import { kindOf } from '../request.ts';
import type { Admission } from './admission-plugin.ts';

/** A request as a webhook or policy sees it. */
export interface Review {
  /** The version in which it sees the objects. */
  readonly version: Kind;
  readonly object: KubeObject | undefined;
  readonly oldObject: KubeObject | undefined;
}

export function reviewOf(admission: Admission, version: Kind, object: KubeObject | undefined): Review {
  const { subresource, old } = admission;
  const seen = (each: KubeObject) =>
    subresource === 'scale' ? scaleOf(admission.kind, each) : inVersion(admission, version, each);
  return { version, object: object && seen(object), oldObject: old && seen(old) };
}

/**
 * The object as mutating admission sees it. The real server gives a new object its uid, creation time and generated name only afterwards,
 * and webhooks recognise a creation by their absence. A name that is still to be generated is empty.
 * @source staging/src/k8s.io/apiserver/pkg/registry/generic/registry/store.go
 */
export function withoutAssigned(admission: Admission, object: KubeObject): KubeObject {
  if (!isNewObject(admission)) return object;
  const { http, change } = admission.request;
  const { uid: _uid, creationTimestamp: _time, ...metadata } = object.metadata;
  // The key follows a name that a webhook has set only after mutating admission.
  const isGenerated = text(http.body, 'metadata', 'name') === '' && metadata.name === baseName(change?.key ?? '');
  return { ...object, metadata: isGenerated ? { ...metadata, name: '' } : metadata };
}

/** Puts the hidden fields of `before` back into an object that a webhook has changed. */
export function withAssigned(admission: Admission, changed: KubeObject, before: KubeObject): KubeObject {
  if (!isNewObject(admission)) return changed;
  const { uid, creationTimestamp } = before.metadata;
  const { name, generateName: prefix = '' } = changed.metadata ?? {};
  const generated = () =>
    prefix === (before.metadata.generateName ?? '')
      ? before.metadata.name
      : prefix && generateName(prefix, (n) => Math.floor(admission.server.io.random() * n));
  return { ...changed, metadata: { ...changed.metadata, name: name || generated(), uid, creationTimestamp } };
}

function isNewObject({ operation, subresource, request }: Admission): boolean {
  return operation === 'CREATE' && subresource === '' && request.change !== undefined;
}

/** Converts an object from the version of `admission.kind`. */
export function inVersion({ kind }: Admission, version: Kind, object: KubeObject): KubeObject {
  if (version.apiVersion === kind.apiVersion) return object;
  return version.custom === undefined ? shown(version, object) : readAs(version, object);
}

/** The reverse of `inVersion`. */
export function fromVersion({ kind }: Admission, version: Kind, object: KubeObject): KubeObject {
  if (version.apiVersion === kind.apiVersion) return object;
  return version.custom === undefined ? (version.conversion?.toStored(object) ?? object) : readAs(kind, object);
}

const posted = (group: string, kind: string, schema: string, version = 'v1') =>
  defineKind({ group, version, kind, schema, plural: `${kind.toLowerCase()}s`, namespaced: true, stored: false });
const EVICTION = posted('policy', 'Eviction', 'policy.Eviction');
const BETA_EVICTION = posted('policy', 'Eviction', 'policy.Eviction', 'v1beta1');
const TOKEN_REQUEST = posted('authentication.k8s.io', 'TokenRequest', 'authentication.TokenRequest');

/** The kind of the object that a client creates in a subresource; undefined for all other requests. */
export function postedKind({ attributes, http }: ApiRequest): Kind | undefined {
  switch (attributes.subresource) {
    case 'binding':
      return bindings;
    case 'eviction':
      return text(http.body, 'apiVersion') === BETA_EVICTION.apiVersion ? BETA_EVICTION : EVICTION;
    case 'token':
      return TOKEN_REQUEST;
    default:
      return undefined;
  }
}

export function isNamespace({ kind }: Admission): boolean {
  return kind.plural === 'namespaces' && kind.group === '';
}

/** A Namespace counts as being in itself. */
export function namespaceOf(admission: Admission): string {
  return isNamespace(admission) ? admission.name : admission.namespace;
}

/** The version that the client has used. */
export function requestedVersion({ server, request, kind }: Admission): Kind {
  const asked = kindOf(server, request);
  return asked?.storagePrefix === kind.storagePrefix ? asked : kind;
}
