/** Refusals that all kinds share, and those of the kinds with few rules. */
import { create, get, namespace, says, type Table } from '../admission/requests.ts';

const docker = (text: string, json: string) =>
  says(text, create('objects:secrets', 'a', { type: 'kubernetes.io/dockercfg', stringData: { '.dockercfg': json } }));
const FIRST = '/apis/autoscaling/v1/namespaces/objects/horizontalpodautoscalers';
const autoscaler = (name: string, key: string, json: string) =>
  create(
    FIRST,
    name,
    {
      spec: {
        scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name },
        maxReplicas: 2,
        targetCPUUtilizationPercentage: 50,
      },
    },
    { annotations: { [`autoscaling.alpha.kubernetes.io/${key}`]: json } },
  );

export const OBJECTS: Table = {
  'Secrets for registries': [
    ...namespace('objects'),
    docker('after object key', '{"a"}'),
    docker('cannot unmarshal array', '[]'),
    docker('unexpected end of JSON input', '{'),
  ],
  'annotations of autoscaling/v1': [
    says(
      'ScaleUp',
      autoscaler(
        'a',
        'behavior',
        '{"ScaleUp":{"SelectPolicy":"Min","policies":[{"Type":"Pods","Value":1,"PeriodSeconds":9}]}}',
      ),
    ),
    says('"selectPolicy":"Min"', get('objects:horizontalpodautoscalers/a')),
    says('201', autoscaler('b', 'behavior', '{"ScaleUp":1}')),
    says('201', autoscaler('c', 'metrics', '[{"type":1}]')),
  ],
};
