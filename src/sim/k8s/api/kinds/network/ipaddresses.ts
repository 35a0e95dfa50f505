import { canonicalIp } from '../../../../lib/address.ts';
import { type FieldError, required } from '../../field-error.ts';
import { defineKind } from '../../kind.ts';
import { pushComplaints } from '../../metadata.ts';
import { isDnsSubdomain, isPathSegmentName } from '../../names.ts';
import { columns } from '../../table.ts';
import type { KubeObject } from '../../types.ts';
import { IP_WRONG } from '../../validation/network/address-validation.ts';

export interface IPAddress extends KubeObject {
  readonly spec?: {
    /** The Service that holds the address. */
    readonly parentRef?: {
      readonly group?: string;
      readonly resource?: string;
      readonly namespace?: string;
      readonly name?: string;
    };
  };
}

/** @source pkg/registry/networking/ipaddress/strategy.go, pkg/apis/networking/validation/validation.go */
export const ipaddresses = defineKind<IPAddress>({
  group: 'networking.k8s.io',
  kind: 'IPAddress',
  plural: 'ipaddresses',
  shortNames: ['ip'],
  namespaced: false,
  schema: 'networking.IPAddress',
  validateName: addressNameComplaints,
  validate(address) {
    const errors: FieldError[] = [];
    const parent = address.spec?.parentRef;
    if (parent === undefined) return errors;
    const { group = '', resource = '', namespace = '', name = '' } = parent;
    if (group !== '') pushComplaints(errors, 'spec.parentRef.group', group, isDnsSubdomain(group));
    if (resource === '') errors.push(required('spec.parentRef.resource'));
    else pushComplaints(errors, 'spec.parentRef.resource', resource, isPathSegmentName(resource));
    if (name === '') errors.push(required('spec.parentRef.name'));
    else pushComplaints(errors, 'spec.parentRef.name', name, isPathSegmentName(name));
    if (namespace !== '') {
      pushComplaints(errors, 'spec.parentRef.namespace', namespace, isPathSegmentName(namespace));
    }
    return errors;
  },
  columns: columns('Name,ParentRef'),
  row: (address) => [address.metadata.name, parentText(address)],
});

/** The name of an IPAddress must be the address in canonical form. */
function addressNameComplaints(name: string): readonly string[] {
  const canonical = canonicalIp(name);
  if (canonical === undefined) return [IP_WRONG];
  return canonical === name ? [] : [`must be in canonical form ("${canonical}")`];
}

function parentText(address: IPAddress): string {
  const parent = address.spec?.parentRef;
  if (parent === undefined) return '<none>';
  const { group = '', resource = '', namespace = '', name = '' } = parent;
  const kind = (group === '' ? resource : `${resource}.${group}`).toLowerCase();
  return namespace === '' ? `${kind}/${name}` : `${kind}/${namespace}/${name}`;
}
