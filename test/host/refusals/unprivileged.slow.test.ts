/** `--allow-privileged=false` holds on every path, as in the real API server. */
import { compareServers } from '../admission/both-servers.ts';
import { changed, container, create, namespace, patch, pod, says, type Table, update } from '../admission/requests.ts';
import { LATER_GATES } from '../serve/api-parity/version-differences.ts';
import { onOtherPaths } from './other-paths.ts';

const POLICY = 'disallowed by cluster policy';
const PRIVILEGED = { securityContext: { privileged: true } };
const SPECS = [
  { containers: [container(PRIVILEGED)] },
  { containers: [container()], initContainers: [container({ name: 'i', ...PRIVILEGED })] },
  { containers: [container()], hostNetwork: true, securityContext: { windowsOptions: { hostProcess: true } } },
];
const labels = { app: 'a' };
const SELECTED = { spec: { selector: { matchLabels: labels }, template: { metadata: { labels } } } };
/** Each kind with a pod spec: a body without it, and its path. */
const WORKLOADS = [
  ['pods', {}, 'spec'],
  ['podtemplates', {}, 'template.spec'],
  ['replicationcontrollers', { spec: { template: { metadata: { labels } } } }, 'spec.template.spec'],
  ['replicasets', SELECTED, 'spec.template.spec'],
  ['deployments', SELECTED, 'spec.template.spec'],
  ['daemonsets', SELECTED, 'spec.template.spec'],
  ['statefulsets', SELECTED, 'spec.template.spec'],
  ['jobs', {}, 'spec.template.spec'],
  ['cronjobs', { spec: { schedule: '@daily' } }, 'spec.jobTemplate.spec.template.spec'],
] as const;

const CREATES: Table = {
  'a new object': [
    ...namespace('plain'),
    ...WORKLOADS.flatMap(([plural, body, path]) =>
      SPECS.map((spec) => {
        const restartPolicy = plural.endsWith('jobs') ? 'Never' : 'Always';
        const step = create(`plain:${plural}`, 'a', body);
        return says(POLICY, { ...step, body: changed(step.body, { [path]: { ...spec, restartPolicy } }) });
      }),
    ),
  ],
  'an existing pod': [
    pod('plain', 'a'),
    says(
      POLICY,
      update('plain:pods/a/ephemeralcontainers', {
        'spec.ephemeralContainers': [container({ name: 'e', ...PRIVILEGED })],
      }),
    ),
    says('200', patch('plain:pods/a/status', { spec: SPECS[0] })),
  ],
};

await compareServers([CREATES, onOtherPaths([CREATES])], {
  plugins: 'NodeRestriction',
  gates: LATER_GATES,
  allowsPrivileged: false,
});
