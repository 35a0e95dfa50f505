/** Admission policies, webhooks, signing requests and the objects of priority and fairness that the API server refuses. */
import { at } from '../../../src/sim/lib/fields.ts';
import {
  type Changes,
  create,
  differs,
  says,
  signingRequest,
  type Table,
  update,
  vary,
} from '../admission/requests.ts';

const matchConstraints = {
  resourceRules: [
    { apiGroups: ['refused.example.com'], apiVersions: ['v1'], resources: ['a'], operations: ['CREATE'] },
  ],
};
const POLICY = create('validatingadmissionpolicies', 'refused', {
  spec: { matchConstraints, validations: [{ expression: 'true' }] },
});
const policy = (text: string, changes: Changes) => says(text, vary(POLICY, changes));
const MUTATING = create('mutatingadmissionpolicies', 'refused', {
  spec: {
    matchConstraints,
    reinvocationPolicy: 'Never',
    mutations: [{ patchType: 'ApplyConfiguration', applyConfiguration: { expression: 'Object{}' } }],
  },
});
const mutating = (text: string, changes: Changes) =>
  differs('1.34 has no stable mutating policies', says(text, vary(MUTATING, changes)));
const WEBHOOK = create('validatingwebhookconfigurations', 'refused', {
  webhooks: [
    {
      name: 'a.example.com',
      sideEffects: 'None',
      admissionReviewVersions: ['v1'],
      clientConfig: { url: 'https://a.example.com' },
    },
  ],
});
const webhook = (text: string, path: string, value: unknown) =>
  says(text, vary(WEBHOOK, { [`webhooks.0.${path}`]: value }));
const many = <T>(length: number, make: (name: string) => T) => Array.from({ length }, (_item, i) => make(`a${i}`));
const REQUEST = signingRequest('refused', 'developers');
const STORED = 'certificatesigningrequests/refused';
/** Self-signed, `/CN=a`. */
const CERTIFICATE =
  'LS0tLS1CRUdJTiBDRVJUSUZJQ0FURS0tLS0tCk1JRytNSElDQVFFd0JRWURLMlZ3TUF3eENqQUlCZ05WQkFNTUFXRXdIaGNOTWpZeE1qSTVNVGd6TVRNeFdoY04KTWpjd01USTRNVGd6TVRNeFdqQU1NUW93Q0FZRFZRUUREQUZoTUNvd0JRWURLMlZ3QXlFQU5TRHlGVThKVHFYZQpZTE1IeURaM3NET1pZWmI4bTQ2cjBHQ2JhekNONjRFd0JRWURLMlZ3QTBFQVVNRVIwL1RaQURIVU8vWmdRK2hCCkZRQkoxUThDdmlPdEEreHBCbDR3dHJpOHZQMFhBb0VPYytYd1RzWm0rS1I0Z3pVbHIwWVM1Qm1Ha3FkU3A1bHoKQ3c9PQotLS0tLUVORCBDRVJUSUZJQ0FURS0tLS0tCg==';
const LEVEL = create('prioritylevelconfigurations', 'refused', {
  spec: { type: 'Limited', limited: { limitResponse: { type: 'Queue' } } },
});
const queuing = (text: string, value: object) =>
  says(text, vary(LEVEL, { 'spec.limited.limitResponse.queuing': value }));

export const ACCESS: Table = {
  'admission policies': [
    policy('valid CEL identifier', { 'spec.variables.0': { name: 'namespace', expression: '1' } }),
    policy("undefined field 'a'", {
      'spec.variables.0': { name: 'a' },
      'spec.validations.0.expression': 'variables.a',
    }),
    policy('must be non-empty', { 'spec.validations.0.messageExpression': ' ', 'spec.validations.0.message': ' ' }),
    policy('line breaks', { 'spec.validations.0.message': 'a\rb' }),
    policy('at most 64', { 'spec.matchConditions': many(65, (name) => ({ name, expression: 'true' })) }),
    policy('more than 20', { 'spec.auditAnnotations': many(21, (key) => ({ key, valueExpression: 'null' })) }),
    policy('5120 bytes', { 'spec.auditAnnotations.0': { key: 'a', valueExpression: `'${'a'.repeat(5_120)}'` } }),
    policy('Duplicate value', { 'spec.auditAnnotations': many(2, () => ({ key: 'a', valueExpression: 'null' })) }),
    policy('unexpected GroupVersion', { 'spec.paramKind': { apiVersion: 'a/b/c', kind: 'A' } }),
    policy("if 'a/*' is present", { 'spec.matchConstraints.resourceRules.0.resources': ['a/*', 'a/b', '*', 'c'] }),
    says(
      'both Deny and Warn',
      create('validatingadmissionpolicybindings', 'refused', {
        spec: { policyName: 'a', validationActions: ['Deny', 'Warn'] },
      }),
    ),
    POLICY,
    says(
      'warning: Required',
      update('validatingadmissionpolicies/refused/status', {
        'status.typeChecking.expressionWarnings.0.fieldRef': 'a[',
      }),
    ),
    mutating('"*", "CONNECT", "CREATE", "UPDATE"', { 'spec.matchConstraints.resourceRules.0.operations': ['DELETE'] }),
    mutating('"IfNeeded", "Never"', { 'spec.reinvocationPolicy': 'Always' }),
    mutating('must evaluate to Object but got map(string, int)', {
      'spec.mutations.0.applyConfiguration.expression': "{'a': 1}",
    }),
    mutating('undeclared reference', { 'spec.mutations.0.applyConfiguration.expression': 'a' }),
    mutating('must evaluate to list(JSONPatch) but got list(int)', {
      'spec.mutations.0': { patchType: 'JSONPatch', jsonPatch: { expression: '[1]' } },
    }),
  ],
  webhooks: [
    webhook('url must be a valid URL', 'clientConfig.url', 'https://a b'),
    webhook('segment[0] may not be empty', 'clientConfig', { service: { name: 'a', namespace: 'a', path: '//' } }),
  ],
  'signing requests': [
    says('571 bytes', vary(REQUEST, { 'spec.signerName': `${'a.'.repeat(130)}a/${'a.'.repeat(160)}a` })),
    says('legacy signerName', vary(REQUEST, { 'spec.signerName': 'kubernetes.io/legacy-unknown' })),
    says('at least two segments', vary(REQUEST, { 'spec.signerName': 'A/B' })),
    REQUEST,
    says(
      'only CERTIFICATE PEM blocks',
      update(`${STORED}/status`, { 'status.certificate': at(REQUEST.body, 'spec', 'request') }),
    ),
    says(
      'Duplicate value',
      update(`${STORED}/status`, { 'status.conditions': many(2, () => ({ type: 'A', status: 'True' })) }),
    ),
    update(`${STORED}/status`, { 'status.certificate': CERTIFICATE }),
    says('may not modify existing', update(`${STORED}/status`, { 'status.certificate': undefined })),
  ],
  'priority and fairness': [
    queuing('must not be greater than 10000000', { queues: 10_000_001, handSize: -1 }),
    says(
      'queuing: Forbidden',
      vary(LEVEL, { 'spec.limited': { borrowingLimitPercent: -1, limitResponse: { type: 'Reject', queuing: {} } } }),
    ),
    says('queuing: Required value', LEVEL),
    says('limited: Required value', vary(LEVEL, { 'spec.limited': undefined })),
    says('if and only if', vary(LEVEL, { 'spec.type': 'Exempt' })),
    says(
      'wildcard can only do suffix matching',
      create('flowschemas', 'refused', {
        spec: {
          priorityLevelConfiguration: { name: 'a' },
          rules: [
            {
              subjects: [{ kind: 'User' }, { kind: 'ServiceAccount', serviceAccount: { name: 'a' } }],
              nonResourceRules: [{ verbs: ['get'], nonResourceURLs: ['/', '/a b', '/a//b', '/a*'] }],
            },
          ],
        },
      }),
    ),
    queuing('required entropy bits', { queues: 20, handSize: 14 }),
    says('must equal the fixed value', update('flowschemas/catch-all', { 'spec.matchingPrecedence': 9_000 })),
    says(
      'must equal the fixed value',
      update('prioritylevelconfigurations/catch-all', { 'spec.limited.lendablePercent': 1 }),
    ),
    says(
      "except the 'spec.exempt' field",
      update('prioritylevelconfigurations/exempt', { spec: at(LEVEL.body, 'spec') }),
    ),
    update('prioritylevelconfigurations/exempt', { 'spec.exempt.lendablePercent': 1 }),
    update('flowschemas/exempt', { 'metadata.labels.a': 'b' }),
  ],
};
