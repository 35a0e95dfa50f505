import { semanticEqual } from '../../equal.ts';
import { duplicate, type FieldError, invalid, required } from '../../field-error.ts';
import { defineKind, withOldMetadata } from '../../kind.ts';
import { FIELD_IMMUTABLE, pushComplaints, validateNonNegative } from '../../metadata.ts';
import { isQualifiedName } from '../../names.ts';
import { age, columns } from '../../table.ts';
import type { KubeObject } from '../../types.ts';
import { validateDriverName } from '../../validation/pods/volume-source-validation.ts';

interface CSINode extends KubeObject {
  readonly spec?: {
    readonly drivers?: readonly {
      readonly name?: string;
      readonly nodeID?: string;
      readonly topologyKeys?: readonly string[] | null;
      readonly allocatable?: { readonly count?: number };
    }[];
  };
}

/** @source pkg/registry/storage/csinode/strategy.go */
export const csinodes = defineKind<CSINode>({
  group: 'storage.k8s.io',
  kind: 'CSINode',
  plural: 'csinodes',
  namespaced: false,
  subresources: ['status'],
  schema: 'storage.CSINode',
  initialStatus: {},
  prepareStatusUpdate: withOldMetadata,
  unconditionalUpdate: false,
  validate({ spec }) {
    const errors: FieldError[] = [];
    spec?.drivers?.forEach(({ name = '', nodeID, topologyKeys, allocatable }, i, drivers) => {
      const field = `spec.drivers[${i}]`;
      validateDriverName(errors, name, `${field}.name`);
      if (!nodeID) errors.push(required(`${field}.nodeID`));
      else if (nodeID.length > 256) errors.push(invalid(`${field}.nodeID`, nodeID, 'must be 256 characters or less'));
      validateNonNegative(errors, allocatable?.count, `${field}.allocatable.count`);
      if (drivers.findIndex((other) => (other.name ?? '') === name) < i) errors.push(duplicate(`${field}.name`, name));
      topologyKeys?.forEach((key, j) => {
        if (key === '') errors.push(required(field));
        if (topologyKeys.indexOf(key) < j) errors.push(duplicate(field, key));
        pushComplaints(errors, field, key, isQualifiedName(key));
      });
    });
    return errors;
  },
  validateUpdate({ spec }, old) {
    const errors: FieldError[] = [];
    for (const { name, nodeID, topologyKeys = null } of spec?.drivers ?? []) {
      const before = old.spec?.drivers?.find((driver) => driver.name === name);
      if (
        before === undefined ||
        (before.nodeID === nodeID && semanticEqual(before.topologyKeys ?? [], topologyKeys ?? []))
      )
        continue;
      const shown = { Name: name, NodeID: nodeID, TopologyKeys: topologyKeys, Allocatable: null };
      errors.push(invalid('spec.drivers', shown, FIELD_IMMUTABLE));
    }
    return errors;
  },
  columns: columns('Name,#Drivers,Age'),
  row: (node, nowMs) => [node.metadata.name, node.spec?.drivers?.length ?? 0, age(node, nowMs)],
});
