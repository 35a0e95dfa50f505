/** Content negotiation: chooses the format of a response. @source staging/src/k8s.io/apiserver/pkg/endpoints/handlers/negotiation/negotiate.go */
import type { HttpRequest } from '../../../../sim/k8s/api/http.ts';

export interface AcceptedForm {
  readonly accept: NonNullable<HttpRequest['accept']>;
  /** Return only the metadata of an object or a list (`as=PartialObjectMetadata`, `as=PartialObjectMetadataList`). */
  readonly partial?: 'object' | 'list';
  /** Tables and metadata are asked for in meta.k8s.io/v1beta1. */
  readonly isBeta?: boolean;
  /** The client's If-None-Match. */
  readonly knownTag?: string;
  readonly writing: 'json' | 'openapi' | 'protobuf' | 'yaml';
}

/** What a path serves. `groups` are `/api` and `/apis`, `group` is the discovery below them, and a `review` has no table. */
export type Endpoint = 'builtIn' | 'custom' | 'review' | 'groups' | 'group' | 'other';

export const PROTOBUF_TYPE = 'application/vnd.kubernetes.protobuf';

const WRITINGS: ReadonlyMap<string, AcceptedForm['writing']> = new Map([
  ['application/json', 'json'],
  ['application/*', 'json'],
  ['*/*', 'json'],
  ['application/yaml', 'yaml'],
  [PROTOBUF_TYPE, 'protobuf'],
]);
/** Supported by OpenAPI v2 only. */
const OPENAPI_TYPE = 'application/com.github.proto-openapi.spec.v2@v1.0+protobuf';

interface MediaRange {
  readonly type: string;
  readonly parameters: ReadonlyMap<string, string>;
}

/** The best supported format in an Accept header. Whole objects are sent as protobuf only if the client accepts nothing else, because their JSON is cached. */
export function acceptedForm(
  header: string | undefined,
  endpoint: Endpoint,
): AcceptedForm | 'not acceptable' | 'unknown form' {
  const ranges = mediaRanges(header || '*/*');
  const forms = ranges.flatMap((range) => formOf(range, endpoint) ?? []);
  const best = forms.find(({ writing, partial }) => writing !== 'protobuf' || partial !== undefined) ?? forms[0];
  return best ?? (ranges.some(({ type }) => WRITINGS.has(type)) ? 'unknown form' : 'not acceptable');
}

/** By quality; among equals, wildcards come last. */
function mediaRanges(header: string): readonly MediaRange[] {
  const ranges = header.split(',').map((range): MediaRange => {
    const [type = '', ...parameters] = range.split(';').map((part) => part.trim());
    const pairs = parameters.map((parameter) => parameter.split('='));
    return { type: type.toLowerCase(), parameters: new Map(pairs.map(([name = '', value = '']) => [name, value])) };
  });
  const quality = ({ parameters }: MediaRange) => Number(parameters.get('q') ?? 1) || 0;
  const wildcards = ({ type }: MediaRange) => type.split('*').length;
  return ranges.sort((a, b) => quality(b) - quality(a) || wildcards(a) - wildcards(b));
}

function formOf({ type, parameters }: MediaRange, endpoint: Endpoint): AcceptedForm | undefined {
  if (type === OPENAPI_TYPE && endpoint === 'other') return { accept: 'json', writing: 'openapi' };
  const writing = WRITINGS.get(type);
  if (writing === undefined) return undefined;
  const isProtobuf = writing === 'protobuf';
  const [as, group, version] = ['as', 'g', 'v'].map((name) => parameters.get(name));
  if ((as ?? group ?? version) === undefined)
    return isProtobuf && (endpoint === 'custom' || endpoint === 'other') ? undefined : { accept: 'json', writing };
  if (endpoint === 'groups') {
    const isAggregated = as === 'APIGroupDiscoveryList' && group === 'apidiscovery.k8s.io' && version === 'v2';
    return isAggregated ? { accept: 'discovery', writing } : undefined;
  }
  if (endpoint === 'group' || endpoint === 'other') return undefined;
  if (group !== 'meta.k8s.io' || (version !== 'v1' && version !== 'v1beta1')) return undefined;
  const meta = { writing, isBeta: version === 'v1beta1' };
  if (as === 'Table') return endpoint === 'review' || isProtobuf ? undefined : { ...meta, accept: 'table' };
  if (as === 'PartialObjectMetadata') return { ...meta, accept: 'json', partial: 'object' };
  return as === 'PartialObjectMetadataList' ? { ...meta, accept: 'json', partial: 'list' } : undefined;
}
