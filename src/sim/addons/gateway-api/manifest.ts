/**
 * The custom resources of the Gateway API, with the fields and defaults of its standard channel.
 * @source kubernetes-sigs/gateway-api config/crd/standard
 */
import type { KubeObject } from '../../k8s/api/types.ts';
import {
  FILTER_FIELDS,
  FILTER_RULES,
  FILTERS_RULES,
  LISTENER_RULES,
  LISTENERS_RULES,
  PATH_CHANGE_RULES,
  PATH_RULES,
  replacesOnePrefix,
} from './rules.ts';

const GROUP = 'gateway.networking.k8s.io';
const text = { type: 'string' };
const number = { type: 'integer', format: 'int32' };
const any = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
const list = (items: object, maxItems?: number) => ({ type: 'array', items, ...(maxItems && { maxItems }) });
const filled = (schema: object) => ({ ...schema, minItems: 1 });
const object = (properties: object, required: readonly string[] = []) => ({
  type: 'object',
  properties,
  ...(required.length > 0 && { required }),
});
const standard = (schema: object, value: unknown) => ({ ...schema, default: value });
/** @param rules  message → CEL rule */
const withRules = (schema: object, rules: Readonly<Record<string, string>>) => ({
  ...schema,
  'x-kubernetes-validations': Object.entries(rules).map(([message, rule]) => ({ message, rule })),
});
const withValidation = (schema: object, rule: string, message: string) => withRules(schema, { [message]: rule });
const fixed = (schema: object) => withValidation(schema, 'self == oldSelf', 'Value is immutable');
const choice = (...values: string[]) => ({ ...text, enum: values });

const LABELS = '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*';
const dnsName = { ...text, maxLength: 253, pattern: `^${LABELS}$` };
const hostname = { ...text, maxLength: 253, pattern: `^(\\*\\.)?${LABELS}$` };
const port = { ...number, minimum: 1, maximum: 65_535 };
const objectName = { ...text, minLength: 1, maxLength: 253 };
const reference = {
  group: { ...dnsName, pattern: `^$|^${LABELS}$` },
  kind: { ...text, maxLength: 63, pattern: '^[a-zA-Z]([-a-zA-Z0-9]*[a-zA-Z0-9])?$' },
  name: objectName,
  namespace: { ...text, maxLength: 63, pattern: '^[a-z0-9]([-a-z0-9]*[a-z0-9])?$' },
};
const headerName = { ...text, maxLength: 256, pattern: "^[A-Za-z0-9!#$%&'*+\\-.^_\\x60|~]+$" };
const controllerName = { ...objectName, pattern: `^${LABELS}\\/[A-Za-z0-9\\/\\-._~%!$&'()*+,;=:]+$` };
/** The fields, if the API's version v1.`minor` has them. @param first  the minor version that added them to the standard channel */
const since = (first: number, minor: number, fields: object) => (minor < first ? {} : fields);
const NAMES_PORT = "has(self.port) || self.kind != 'Service' || self.group != ''";
const backend = (more: object = {}) =>
  withValidation(
    object(
      { ...reference, group: standard(reference.group, ''), kind: standard(reference.kind, 'Service'), port, ...more },
      ['name'],
    ),
    NAMES_PORT,
    'Must have port for Service reference',
  );
const weight = standard({ ...number, minimum: 0, maximum: 1_000_000 }, 1);
const texts = (maxProperties: number) => ({ type: 'object', additionalProperties: text, maxProperties });
const localReference = object({ group: reference.group, kind: reference.kind, name: objectName }, [
  'group',
  'kind',
  'name',
]);
const infrastructure = object({ labels: texts(8), annotations: texts(8), parametersRef: localReference });
const parent = (minor: number) =>
  object(
    {
      ...reference,
      group: standard(reference.group, GROUP),
      kind: standard(reference.kind, 'Gateway'),
      sectionName: dnsName,
      ...since(1, minor, { port }),
    },
    ['name'],
  );
const selector = object({ matchLabels: { type: 'object', additionalProperties: text }, matchExpressions: list(any) });

const listener = object(
  {
    name: dnsName,
    hostname,
    port,
    protocol: { ...text, maxLength: 255 },
    tls: object({
      mode: standard(choice('Terminate', 'Passthrough'), 'Terminate'),
      certificateRefs: list(
        object({ ...reference, group: standard(reference.group, ''), kind: standard(reference.kind, 'Secret') }, [
          'name',
        ]),
      ),
      options: texts(16),
    }),
    allowedRoutes: standard(
      object({
        namespaces: standard(object({ from: standard(choice('All', 'Selector', 'Same'), 'Same'), selector }), {
          from: 'Same',
        }),
        kinds: list(object({ group: standard(reference.group, GROUP), kind: reference.kind }, ['kind'])),
      }),
      { namespaces: { from: 'Same' } },
    ),
  },
  ['name', 'port', 'protocol'],
);

const pathChange = withRules(
  object({ type: choice('ReplaceFullPath', 'ReplacePrefixMatch'), replaceFullPath: text, replacePrefixMatch: text }, [
    'type',
  ]),
  PATH_CHANGE_RULES,
);
const headerValue = { ...text, minLength: 1, maxLength: 4_096 };
const named = list(object({ name: headerName, value: headerValue }, ['name', 'value']), 16);
const headers = object({ set: named, add: named, remove: list(text, 16) });
const matches = list(
  object({ name: headerName, value: headerValue, type: standard(choice('Exact', 'RegularExpression'), 'Exact') }, [
    'name',
    'value',
  ]),
  16,
);
const duration = { ...text, pattern: '^([0-9]{1,5}(h|m|s|ms)){1,4}$' };
const METHODS = ['GET', 'HEAD', 'POST', 'PUT', 'DELETE', 'CONNECT', 'OPTIONS', 'TRACE', 'PATCH'];
const ORIGIN = '(^\\*$)|(^(http(s)?):\\/\\/(((\\*\\.)?([a-zA-Z0-9\\-]+\\.)*[a-zA-Z0-9-]+|\\*)(:([0-9]{1,5}))?)$)';
const cors = object({
  allowOrigins: list({ ...objectName, pattern: ORIGIN }, 64),
  allowCredentials: { type: 'boolean' },
  allowMethods: list(choice(...METHODS, '*'), 9),
  allowHeaders: list(headerName, 64),
  exposeHeaders: list(headerName, 64),
  maxAge: standard({ ...number, minimum: 1 }, 5),
});
const mirroredShare = {
  percent: { ...number, minimum: 0, maximum: 100 },
  fraction: object({ numerator: { ...number, minimum: 0 }, denominator: standard({ ...number, minimum: 1 }, 100) }, [
    'numerator',
  ]),
};
const filter = (minor: number) =>
  object(
    {
      type: choice(...Object.keys(FILTER_FIELDS).filter((type) => type !== 'CORS' || minor >= 5)),
      requestHeaderModifier: headers,
      responseHeaderModifier: headers,
      requestMirror: object({ backendRef: backend(), ...since(3, minor, mirroredShare) }, ['backendRef']),
      cors,
      requestRedirect: object({
        scheme: choice('http', 'https'),
        hostname: dnsName,
        path: pathChange,
        port,
        statusCode: standard({ type: 'integer', enum: minor < 5 ? [301, 302] : [301, 302, 303, 307, 308] }, 302),
      }),
      urlRewrite: object({ hostname: dnsName, path: pathChange }),
      extensionRef: object({ group: reference.group, kind: reference.kind, name: objectName }),
    },
    ['type'],
  );
const ANY_PATH = { type: 'PathPrefix', value: '/' };
const rule = (minor: number) =>
  object({
    ...since(4, minor, { name: dnsName }),
    matches: standard(
      {
        maxItems: 64,
        ...list(
          object({
            path: standard(
              withRules(
                object({
                  type: standard(choice('Exact', 'PathPrefix', 'RegularExpression'), 'PathPrefix'),
                  value: standard({ ...text, maxLength: 1_024 }, '/'),
                }),
                PATH_RULES,
              ),
              ANY_PATH,
            ),
            headers: matches,
            queryParams: matches,
            method: choice(...METHODS),
          }),
        ),
      },
      [{ path: ANY_PATH }],
    ),
    filters: withRules(list(withRules(filter(minor), FILTER_RULES), 16), FILTERS_RULES),
    backendRefs: list(backend({ weight, filters: list(filter(minor), 16) }), 16),
    ...since(2, minor, { timeouts: object({ request: duration, backendRequest: duration }) }),
  });
const REDIRECTS_OR_FORWARDS =
  '!has(self.backendRefs) || self.backendRefs.size() == 0 || !has(self.filters) || !self.filters.exists(f, has(f.requestRedirect))';
const route = (minor: number, rules: object) =>
  object({
    parentRefs: list(parent(minor), 32),
    hostnames: list(hostname, 16),
    rules: standard(list(rules, 16), [{ matches: [{ path: ANY_PATH }] }]),
  });

/** What an object says before any controller has looked at it. */
const pending = (...types: string[]) =>
  standard(any, {
    conditions: types.map((type) => ({
      type,
      status: 'Unknown',
      reason: 'Pending',
      message: 'Waiting for controller',
      lastTransitionTime: '1970-01-01T00:00:00Z',
    })),
  });

const column = (name: string, jsonPath: string, type = 'string') => ({ name, type, jsonPath });
const AGE = column('Age', '.metadata.creationTimestamp', 'date');
const HOSTS = column('Hostnames', '.spec.hostnames');
const accepted = (name: string, type: string) => column(name, `.status.conditions[?(@.type=="${type}")].status`);

export function gatewayApiObjects(version: string): KubeObject[] {
  const make = (kind: string, plural: string, spec: object, columns: readonly object[], more: Partial<Resource> = {}) =>
    resource(version, {
      kind,
      plural,
      spec,
      columns,
      versions: ['v1', 'v1beta1'],
      isNamespaced: true,
      shortName: undefined,
      status: any,
      ...more,
    });
  const minor = version.startsWith('v0.') ? 0 : Number(version.split('.')[1]);
  const idle = (kind: string, first: number) =>
    minor < first ? [] : [make(kind, `${kind.toLowerCase()}s`, any, [AGE], { versions: ['v1'], isIdle: true })];
  const tls = withValidation(any, 'false', 'not simulated: certificates of clients, and for backends');
  const addresses = list(object({ type: standard(text, 'IPAddress'), value: text }), 16);
  return [
    ...(minor < 4
      ? []
      : [
          make('BackendTLSPolicy', 'backendtlspolicies', any, [AGE], {
            versions: ['v1'],
            shortName: 'btlspolicy',
            isIdle: true,
          }),
        ]),
    make(
      'GatewayClass',
      'gatewayclasses',
      object({ controllerName: fixed(controllerName), description: { ...text, maxLength: 64 }, parametersRef: any }, [
        'controllerName',
      ]),
      [column('Controller', '.spec.controllerName'), accepted('Accepted', 'Accepted'), AGE],
      { isNamespaced: false, shortName: 'gc', status: pending('Accepted') },
    ),
    make(
      'Gateway',
      'gateways',
      object(
        {
          gatewayClassName: objectName,
          listeners: withRules(filled(list(withRules(listener, LISTENER_RULES), 64)), LISTENERS_RULES),
          addresses,
          ...since(2, minor, { infrastructure }),
          ...since(5, minor, { allowedListeners: any, tls }),
        },
        ['gatewayClassName', 'listeners'],
      ),
      [
        column('Class', '.spec.gatewayClassName'),
        column('Address', '.status.addresses[*].value'),
        accepted('Programmed', 'Programmed'),
        AGE,
      ],
      { shortName: 'gtw', status: pending('Accepted', 'Programmed') },
    ),
    ...(minor < 1 ? [] : [make('GRPCRoute', 'grpcroutes', any, [HOSTS, AGE], { versions: ['v1'], isIdle: true })]),
    make(
      'HTTPRoute',
      'httproutes',
      route(
        minor,
        withRules(rule(minor), {
          'RequestRedirect filter must not be used together with backendRefs': REDIRECTS_OR_FORWARDS,
          ...replacesOnePrefix('RequestRedirect'),
          ...replacesOnePrefix('URLRewrite'),
        }),
      ),
      [HOSTS, AGE],
    ),
    ...idle('ListenerSet', 5),
    make(
      'ReferenceGrant',
      'referencegrants',
      object(
        {
          from: filled(
            list(
              object({ group: reference.group, kind: reference.kind, namespace: reference.namespace }, [
                'group',
                'kind',
                'namespace',
              ]),
              16,
            ),
          ),
          to: filled(
            list(object({ group: reference.group, kind: reference.kind, name: objectName }, ['group', 'kind']), 16),
          ),
        },
        ['from', 'to'],
      ),
      [AGE],
      { versions: minor < 5 ? ['v1beta1'] : ['v1beta1', 'v1'], shortName: 'refgrant' },
    ),
    ...idle('TCPRoute', 6),
    ...idle('TLSRoute', 5),
    ...idle('UDPRoute', 6),
  ];
}

interface Resource {
  readonly kind: string;
  readonly plural: string;
  readonly spec: object;
  readonly columns: readonly object[];
  /** The first one is stored. */
  readonly versions: readonly string[];
  readonly isNamespaced: boolean;
  readonly shortName: string | undefined;
  readonly status: object;
  /** No simulated controller reads its objects. */
  readonly isIdle?: true;
}

function resource(
  version: string,
  { kind, plural, spec, status, columns, versions, isNamespaced, shortName, isIdle }: Resource,
): KubeObject {
  const schema = object({ apiVersion: text, kind: text, metadata: { type: 'object' }, spec, status }, ['spec']);
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: {
      name: `${plural}.${GROUP}`,
      annotations: {
        'api-approved.kubernetes.io': 'https://github.com/kubernetes-sigs/gateway-api/pull/3328',
        'gateway.networking.k8s.io/bundle-version': version,
        'gateway.networking.k8s.io/channel': 'standard',
      },
    },
    spec: {
      group: GROUP,
      names: {
        categories: ['gateway-api'],
        kind,
        listKind: `${kind}List`,
        plural,
        ...(shortName !== undefined && { shortNames: [shortName] }),
        singular: kind.toLowerCase(),
      },
      scope: isNamespaced ? 'Namespaced' : 'Cluster',
      versions: versions.map((name, index) => ({
        name,
        served: true,
        storage: index === 0,
        // The only way in which a definition can make the API server warn its clients.
        ...(isIdle && { deprecated: true, deprecationWarning: `not simulated: a ${kind} has no effect` }),
        additionalPrinterColumns: columns,
        schema: { openAPIV3Schema: schema },
        ...(kind !== 'ReferenceGrant' && { subresources: { status: {} } }),
      })),
    },
  };
}
