import { expect, it } from 'vitest';
import { readBody } from '../../../src/shell/laptop/network/http/body.ts';
import { repeatedFields } from '../../../src/sim/k8s/api/encoding/repeated-fields.ts';

const CONFIG_MAPS = '/api/v1/namespaces/default/configmaps';

it('finds duplicate fields at any depth, and reports no others', () => {
  const containers = '[{"name":"a","args":["x","x"]},{"name":"b","name":"c","image":"{\\"name\\":1,\\"name\\":2}"}]';
  expect(repeatedFields(`{"spec":{"containers":${containers}},"a":1,"b":"a","a" : {}}`).complaints).toEqual([
    'duplicate field "spec.containers[1].name"',
    'duplicate field "a"',
  ]);
  expect(repeatedFields('[{"op":"add","op":"test"}]').complaints).toEqual(['duplicate field "[0].op"']);
  expect(repeatedFields('{"a":{"x":1},"b":{"x":1}}')).toEqual({});
});

it('keeps the last value of a duplicate field, and reports the duplicate', () => {
  const yaml = 'kind: ConfigMap\napiVersion: v1\ndata:\n  x: "1"\n  x: "2"\n';
  expect(readBody(Buffer.from(yaml), 'application/yaml', 'POST', CONFIG_MAPS)).toEqual({
    body: { kind: 'ConfigMap', apiVersion: 'v1', data: { x: '2' } },
    complaints: ['yaml: unmarshal errors:\n  line 5: key "x" already set in map'],
  });
  expect(readBody(Buffer.from('{"kind":"ConfigMap"}'), 'application/json', 'POST', CONFIG_MAPS)).toEqual({
    body: { kind: 'ConfigMap' },
  });
});
