import { describe, expect, test } from 'vitest';
import { fieldDescription, typeDescription } from '../../../../src/sim/k8s/api/encoding/descriptions.ts';
import { mustTypeSchema } from '../../../../src/sim/k8s/api/schema.ts';

describe('field descriptions', () => {
  test('exist for every field of common types whose feature is on', () => {
    const common = ['core.PodSpec', 'core.Container', 'core.Probe', 'core.ServiceSpec', 'apps.DeploymentSpec'];
    for (const typeName of [...common, 'core.EphemeralContainer', 'meta.ObjectMeta', 'core.PodCondition']) {
      expect(typeDescription(typeName), typeName).toBeDefined();
      for (const { name, off } of mustTypeSchema(typeName).fields) {
        if (name === 'selfLink' || off) continue;
        expect(fieldDescription(typeName, name), `${typeName}.${name}`).toBeDefined();
      }
    }
  });

  test('have the original text and formatting of Kubernetes', () => {
    expect(fieldDescription('core.Service', 'kind')).toMatch(/^Kind is a string value representing the REST resource/);
    expect(fieldDescription('core.Container', 'imagePullPolicy')).toMatch(
      /\n\nPossible enum values:\n - `"Always"` means/,
    );
    expect(fieldDescription('rbac.PolicyRule', 'verbs')).toContain("'*' represents all verbs");
    expect(typeDescription('flowcontrol.FlowSchema')).toMatch(/^FlowSchema defines the schema of a group of flows/);
  });

  test('are undefined for unknown fields and types', () => {
    expect(fieldDescription('core.Pod', 'nonsense')).toBeUndefined();
    expect(typeDescription('core.Nonsense')).toBeUndefined();
  });
});
