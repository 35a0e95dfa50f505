import { withFields } from '../../../../lib/map-same.ts';
import type { Schema } from '../../custom/structural-schema.ts';
import type { FieldError } from '../../field-error.ts';
import { defineKind, specChanged } from '../../kind.ts';
import { type Cell, type Column, columns, createdAtColumn, isConditionTrue } from '../../table.ts';
import type { Condition, KubeObject } from '../../types.ts';
import {
  definitionWarnings,
  validateCustomResourceDefinition,
  validateDefinitionUpdate,
  validateNames,
} from '../../validation/definitions/definition-validation.ts';
import { defaultClient, type WebhookClient } from '../../validation/webhook-client.ts';

export interface PrinterColumn {
  readonly name: string;
  readonly type: string;
  readonly format?: string;
  readonly description?: string;
  readonly priority?: number;
  readonly jsonPath: string;
}

export interface DefinedVersion {
  readonly name: string;
  readonly served: boolean;
  readonly storage: boolean;
  readonly deprecated?: boolean;
  readonly deprecationWarning?: string;
  readonly schema?: { readonly openAPIV3Schema?: Schema };
  readonly subresources?: {
    readonly status?: object;
    readonly scale?: {
      readonly specReplicasPath: string;
      readonly statusReplicasPath: string;
      readonly labelSelectorPath?: string;
    };
  };
  readonly additionalPrinterColumns?: readonly PrinterColumn[];
  readonly selectableFields?: readonly { readonly jsonPath: string }[];
}

export interface DefinedConversion {
  readonly strategy?: string;
  readonly webhook?: {
    readonly clientConfig?: WebhookClient;
    readonly conversionReviewVersions?: readonly string[];
  };
}

export interface CustomResourceDefinition extends KubeObject {
  readonly spec: {
    readonly group: string;
    readonly scope: string;
    readonly names: {
      readonly plural: string;
      readonly singular?: string;
      readonly kind: string;
      readonly listKind?: string;
      readonly shortNames?: readonly string[];
      readonly categories?: readonly string[];
    };
    readonly versions: readonly DefinedVersion[];
    readonly conversion?: DefinedConversion;
    readonly [field: string]: unknown;
  };
  readonly status?: {
    readonly conditions?: readonly Condition[] | null;
    readonly storedVersions?: readonly string[];
    readonly acceptedNames?: CustomResourceDefinition['spec']['names'];
  };
}

const DESCRIPTIONS: Readonly<Record<string, string>> = {
  Scope: 'Cluster/Namespaced',
  Versions: 'Served versions',
  Group: 'API group',
  Kind: 'CustomResource kind',
  ShortNames: 'Short names',
  Established: 'Established status',
};

/** @source staging/src/k8s.io/apiextensions-apiserver/pkg/registry/customresourcedefinition/tableconvertor */
const COLUMNS: readonly Column[] = [
  ...columns('Name,Scope,Versions'),
  createdAtColumn,
  ...columns('|Group,Kind,ShortNames,?Established'),
].map((column) => ({ ...column, description: DESCRIPTIONS[column.name] ?? '' }));

function row({ metadata, spec, status }: CustomResourceDefinition): readonly Cell[] {
  const versions = (spec?.versions ?? [])
    .filter(({ served }) => served)
    .map(({ name, storage }) => (storage ? `${name}(storage)` : name));
  return [
    metadata.name,
    spec?.scope ?? '',
    versions.sort().join(','),
    metadata.creationTimestamp ?? null,
    spec?.group ?? '',
    spec?.names?.kind ?? '',
    spec?.names?.shortNames?.join(',') ?? '',
    isConditionTrue(status?.conditions ?? undefined, 'Established'),
  ];
}

/** API servers serve the defined kind as soon as the definition is established. */
export const customresourcedefinitions = defineKind<CustomResourceDefinition>({
  group: 'apiextensions.k8s.io',
  kind: 'CustomResourceDefinition',
  plural: 'customresourcedefinitions',
  shortNames: ['crd', 'crds'],
  categories: ['api-extensions'],
  namespaced: false,
  subresources: ['status'],
  storagePrefix: '/registry/apiextensions.k8s.io/customresourcedefinitions',
  schema: 'apiextensions.CustomResourceDefinition',
  unconditionalUpdate: false,
  columns: COLUMNS,
  row,
  defaults(definition) {
    const { names } = definition.spec;
    return withFields(definition, {
      spec: withFields(definition.spec, {
        names: withFields(names, {
          singular: names?.singular ?? (names?.kind ?? '').toLowerCase(),
          listKind: names?.listKind ?? (names?.kind && `${names.kind}List`),
        }),
        conversion: defaultConversion(definition.spec.conversion),
      }),
    });
  },
  initialStatus: { conditions: null, acceptedNames: { plural: '', kind: '' } },
  prepareCreate: (definition) => ({
    ...definition,
    status: {
      conditions: null,
      acceptedNames: { plural: '', kind: '' },
      storedVersions: (definition.spec.versions ?? [])
        .filter(({ storage }) => storage)
        .slice(0, 1)
        .map(({ name }) => name),
    },
  }),
  prepareUpdate: withStoredVersion,
  prepareStatusUpdate: (definition) =>
    definition.status?.storedVersions?.length ? definition : withStoredVersion(definition),
  validateStatusUpdate({ status }) {
    const errors: FieldError[] = [];
    validateNames(errors, status?.acceptedNames, 'status.acceptedNames');
    return errors;
  },
  cleanupFinalizer: 'customresourcecleanup.apiextensions.k8s.io',
  raisesGeneration: specChanged,
  validate: validateCustomResourceDefinition,
  revalidateOnUpdate: false,
  validateUpdate: validateDefinitionUpdate,
  warnings: definitionWarnings,
});

/** Adds the storage version to status.storedVersions. Versions stay listed until an administrator has migrated their objects and removes them. */
function withStoredVersion(definition: CustomResourceDefinition): CustomResourceDefinition {
  const status = (definition['status'] ?? {}) as { readonly storedVersions?: readonly string[] };
  const storage = definition.spec.versions?.find((version) => version.storage)?.name;
  const storedVersions = status.storedVersions ?? [];
  if (storage === undefined || storedVersions.includes(storage)) return definition;
  return { ...definition, status: { ...status, storedVersions: [...storedVersions, storage] } };
}

function defaultConversion(conversion: DefinedConversion | undefined): DefinedConversion {
  const { webhook } = conversion ?? {};
  // The internal form has no place for an empty webhook.
  if (conversion && webhook && !webhook.clientConfig && !webhook.conversionReviewVersions?.length) {
    const { webhook: _empty, ...rest } = conversion;
    return rest;
  }
  if (!conversion || !webhook?.clientConfig) return conversion ?? NO_CONVERSION;
  const clientConfig = defaultClient(webhook.clientConfig);
  return withFields(conversion, { webhook: withFields(webhook, { clientConfig }) });
}

const NO_CONVERSION = { strategy: 'None' };
