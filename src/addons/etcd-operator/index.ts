/** CoreOS's etcd-operator: runs, backs up and restores etcd clusters. */

import type { Addon } from '../addon.ts';
import { etcdOperatorImages } from './images.ts';
import { ETCD_OPERATOR_EXAMPLES } from './manifest.ts';
import { etcdOperatorPrograms } from './operator.machine.ts';

export const etcdOperator: Addon = {
  name: 'etcd-operator',
  examples: ETCD_OPERATOR_EXAMPLES,
  images: etcdOperatorImages,
  programs: etcdOperatorPrograms,
};
