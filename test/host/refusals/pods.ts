/** Pods that the API server refuses or warns about. */
import {
  type Changes,
  create,
  differs,
  many,
  namespace,
  pod,
  says,
  type Table,
  update,
  vary,
} from '../admission/requests.ts';

const POD = pod('pods', 'a');
const spec = (fields: object, metadata: object = {}) => pod('pods', 'a', fields, metadata);
const annotated = (annotations: object, fields: object = {}) => spec(fields, { annotations });
const inContainer = (fields: object, more: Changes = {}) =>
  vary(POD, { 'spec.containers.0': { name: 'c', image: 'nginx', ...fields }, ...more });
const COST = 'controller.kubernetes.io/pod-deletion-cost';

export const PODS: Table = {
  'a new pod': [
    ...namespace('pods'),
    differs(
      '1.34 calls the list too long',
      says(
        'Too many: 256',
        inContainer({
          restartPolicy: 'Never',
          restartPolicyRules: [{ action: 'Restart', exitCodes: { operator: 'In', values: many(256, Number) } }],
        }),
      ),
    ),
    says(
      '4095 bytes',
      spec({ securityContext: { appArmorProfile: { type: 'Localhost', localhostProfile: 'a'.repeat(4096) } } }),
    ),
    says(
      "'hostNetwork' is true",
      spec({ hostNetwork: true, securityContext: { sysctls: [{ name: 'net/core/somaxconn' }] } }),
    ),
    says("'hostIPC' is true", spec({ hostIPC: true, securityContext: { sysctls: [{ name: 'kernel/sem' }] } })),
    says('32bit', annotated({ [COST]: '2147483648' })),
    says(
      '201',
      pod('pods', 'cheap', { nodeSelector: { constructor: 'a' } }, { annotations: { [COST]: '-2147483648' } }),
    ),
    says(
      'static pods',
      annotated(
        { 'kubernetes.io/config.mirror': 'a' },
        { nodeName: 'n', resourceClaims: [{ name: 'a', resourceClaimName: 'a' }] },
      ),
    ),
  ],
  "a pod's status": [
    pod('pods', 'nominated'),
    update('pods:pods/nominated/status', { 'status.nominatedNodeName': 'n' }),
    create('pods:pods/nominated/binding', 'nominated', { target: { name: 'n' } }),
    says('already bound', update('pods:pods/nominated/status', { 'status.nominatedNodeName': 'n' })),
  ],
};
