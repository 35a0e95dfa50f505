/** Custom resources that the API server refuses, and the errors of their CEL rules. */
import { create, differs, type Step, says, type Table, vary } from '../admission/requests.ts';

const [OBJECT, TEXT] = [{ type: 'object' }, { type: 'string' }];
const PRESERVED = { ...OBJECT, 'x-kubernetes-preserve-unknown-fields': true };

function definition(plural: string, properties: object, subresources?: object): Step {
  const versions = [
    { name: 'v1', served: true, storage: true, subresources, schema: { openAPIV3Schema: { ...OBJECT, properties } } },
  ];
  const spec = { group: 'custom.example.com', scope: 'Cluster', names: { plural, kind: `K${plural}` }, versions };
  return create('customresourcedefinitions', `${plural}.custom.example.com`, { spec });
}

const object = (plural: string, name: string, fields: object) =>
  create(`/apis/custom.example.com/v1/${plural}`, name, {
    apiVersion: 'custom.example.com/v1',
    kind: `K${plural}`,
    ...fields,
  });
const THING = object('things', 'a', {});
const thing = (text: string, fields: object) => says(text, object('things', 'a', fields));

/** Each rule with a part of its error. A rule without one is true. `self` is the text `x`. */
const RULES: readonly (readonly [rule: string, error?: string])[] = [
  ['dyn(self) || false', 'no such overload'],
  ['dyn(1).all(a, true)', 'iterable'],
  ["{'a': 1, 'b': 2}.transformMapEntry(k, v, {'c': v}).size() > 0", 'insert failed'],
  ["!optional.none().optMap(a, a).hasValue() && {'a': {'b': 1}}.?a.b.value() == 1"],
  ['0u - 1u > 0u', 'unsigned integer overflow'],
  ['int(1.0 / 0.0) > 0', 'integer overflow'],
  ['uint(self) > 0u', 'type conversion error'],
  ['double(self) > 0.0', 'type conversion error'],
  ['bool(self)', 'type conversion error'],
  ["string(bytes(self) + b'\\xff') == self", 'invalid UTF-8'],
  ["b'a' + b'b' == b'ab' && 1.5 + 2.0 * 2.0 - 0.5 == 5.0 && !bool('f') && [0.5, 1.0].sum() == 1.5"],
  ['[1].filter(a, false).max() > 0', 'empty list'],
  ['[1, 2, 1].lastIndexOf(1) == 2 && !optional.ofNonZeroValue([]).hasValue()'],
  ["self.substring(1, 0) == ''", 'invalid substring range'],
  [
    "'AÑ'.lowerAscii() == 'aÑ' && 'ab'.split('') == ['a', 'b'] && 'a,b'.split(',', 0) == [] && 'aba'.lastIndexOf('a', 1) == 0",
  ],
  ["duration(self) > duration('1s')", 'type conversion error'],
  ["timestamp(0).getHours(self + '/y') == 0", 'unknown time zone'],
  ["timestamp(61).getMinutes('-00:01') == 0 && timestamp(61).getSeconds() == 1 && timestamp(0).getDayOfMonth() == 0"],
  ["quantity('1m').asInteger() == 0", 'cannot convert'],
  ["quantity('1').add(quantity('2')).sub(quantity('1')).sub(1) == quantity('1')"],
  ["cidr(self + '/1').prefixLength() > 0", 'unable to parse IP'],
  ["cidr('::/' + self).prefixLength() > 0", 'bad bits'],
  ["cidr('::/129' + self.substring(1)).prefixLength() > 0", 'out of range'],
  ['cidr(self).prefixLength() > 0', 'network address parse error'],
  [
    "string(cidr('192.0.2.0/24')) == '192.0.2.0/24' && url('https://a').getScheme() == 'https' && url('/a').getPort() == ''",
  ],
  ["url(self.substring(1)).getHost() == ''", 'empty url'],
  [
    "!format.dns1123LabelPrefix().validate('a-').hasValue() && !format.dns1035LabelPrefix().validate('a-').hasValue() && format.uri().validate(self).hasValue()",
  ],
  ["semver('1.0.0-99999999999999999999').major() == 1", 'out of range'],
  ["(self + '%').format([1]) == ''", 'unexpected end of string'],
  ["(self + '%d%d').format([1]) == ''", 'out of range'],
  ["(self + '%z').format([1]) == ''", 'unrecognized formatting clause'],
  ["(self + '%f').format([self]) == ''", 'fixed-point clause'],
  ["(self + '%e').format([self]) == ''", 'scientific clause'],
  ["semver('1.0-' + self, true).major() == 1", 'short version'],
  ["semver('99999999999999999999.0.0').major() == 1", 'out of range'],
  ["{'a': 1}.transformMapEntry(k, v, dyn(v)).size() > 0", 'no such overload'],
  ['dyn(self).optMap(a, a).hasValue()', 'no such overload'],
  ["(self + '%d').format([self]) == ''", 'decimal clause'],
  ["(self + '%o').format([self]) == ''", 'octal clause'],
  ["(self + '%b').format([self]) == ''", 'as binary'],
  ["(self + '%x').format([1.5]) == ''", 'as hex'],
  ["{'a': 1}['%e %.2e %e %e'.format([1052.032911275, 0.00123, -1.5, 0.0])] == 1", '1.052033×10⁰³'],
  ["{'a': 1}['%f %f %f'.format(['NaN', 'Infinity', -1.0 / 0.0])] == 1", 'NaN ∞ -∞'],
  ["{'a': 1}['%s %s'.format([[timestamp(0), duration('1m')], duration('1m')])] == 1", 'duration("60s")] 60s'],
  ["{'a': 1}['%s %s %s %s'.format([1e21, 1234567.0, int, [1.0 / 0.0]])] == 1", '1.234567e+06 int ["+Inf"]'],
  ["{'a': 1}[string(1234567.0)] == 1", '1.234567e+06'],
  ["{'a': 1}['%s %s %.14e'.format([type(null), type(timestamp(0)), 1e100])] == 1", 'null_type'],
  ["(self + '%s').format([{dyn(1.5): 1}]) == ''", 'map key'],
  ["(self + '%d').format([duration('1s')]) == ''", 'google.protobuf.Duration'],
  ["(self + '%s').format([quantity('1')]) == ''", 'string clause'],
  ["(self + '%s').format([[optional.of(1)]]) == ''", 'no formatting function'],
  ["(self + '%s').format([b'\\xff']) == ''", 'could not convert'],
  ["(self + '%.f').format([1.5]) == ''", 'precision'],
  ["(self + '%.2').format([1.5]) == ''", 'precision'],
  ["{'a': 1}[format.uuid().validate(self).value()[0]] == 1", 'UUID format'],
  ["!format.dns1123SubdomainPrefix().validate('a-').hasValue()"],
  ['dyn(self) ? true : false', 'no such overload'],
  ["'%b %s %s'.format([true, [0.5], [b'a']]) == '1 [0.500000] [b\"a\"]'"],
];

export const CUSTOM_RESOURCES: Table = {
  'custom resources': [
    definition(
      'things',
      {
        spec: PRESERVED,
        status: PRESERVED,
        inner: { ...PRESERVED, 'x-kubernetes-embedded-resource': true },
        told: {
          ...OBJECT,
          properties: { a: TEXT },
          'x-kubernetes-validations': [{ rule: 'false', messageExpression: 'self.a' }],
        },
        keyed: {
          type: 'array',
          'x-kubernetes-list-type': 'map',
          'x-kubernetes-list-map-keys': ['k'],
          items: { ...OBJECT, required: ['k'], properties: { k: TEXT } },
        },
      },
      { scale: { specReplicasPath: '.spec.n', statusReplicasPath: '.status.n', labelSelectorPath: '.spec.selector' } },
    ),
    says('does not match the expected API version', vary(THING, { apiVersion: 'custom.example.com/v2' })),
    says("Object 'Kind' is missing", vary(THING, { kind: undefined })),
    says('cannot unmarshal', vary(THING, { 'metadata.labels': 1 })),
    thing('must be an object for an array', { keyed: ['a'] }),
    ...[
      thing('Invalid value: a', { told: { a: 'a' } }),
      thing('Invalid value: failed rule', { told: { a: 'a\nb' } }),
    ].map((step) => differs('1.34 also quotes the type', step)),
    thing('accessor error', { spec: { n: 1.5, selector: true }, status: { n: [] } }),
    thing('must not be empty', { inner: { apiVersion: '', kind: 'A_' } }),
    thing('unexpected GroupVersion', { inner: { apiVersion: 'a/b/c', kind: 'A' } }),
    thing('must be a string', { inner: { apiVersion: 'v1', kind: 1 } }),
    thing('cannot unmarshal', { inner: { apiVersion: 'v1', kind: 'A', metadata: { name: 1 } } }),
    says('cannot unmarshal array', { ...THING, body: [] }),
    says("Object 'Kind' is missing", { ...THING, body: {} }),
    says('must be Kthings', vary(THING, { kind: 'Other' })),
    says('including a path', vary(THING, { 'metadata.finalizers': ['example.com'], 'metadata.other': 1 })),
  ],
  'evaluation of rules': [
    definition(
      'rules',
      Object.fromEntries(
        RULES.map(([rule], i) => [`r${i}`, { ...TEXT, maxLength: 1, 'x-kubernetes-validations': [{ rule }] }]),
      ),
    ),
    ...RULES.map(([, error = '201'], i) => says(error, object('rules', `r${i}`, { [`r${i}`]: 'x' }))),
  ],
};
