/** Pods that the API server refuses or warns about. */
import { namespace, pod, reworded, says, type Table, update, vary } from '../admission/requests.ts';

const POD = pod('pods', 'a');

export const PODS: Table = {
  pods: [
    ...namespace('pods'),
    says('containers[0].name: Required', vary(POD, { 'spec.containers.0.name': undefined })),
    reworded('characters', 'bytes', says('63 bytes', vary(POD, { 'spec.nodeSelector.a': 'a'.repeat(64) }))),
    POD,
    says('image: Required', update('pods:pods/a', { 'spec.containers.0.image': '' })),
  ],
};
