/** Compares the refusals and warnings of our API server with the real one's. The tables share both servers, so each uses names of its own. */

import { oneIn, sweep } from '../../support/sweep.ts';
import { compareServers } from '../admission/both-servers.ts';
import { LATER_GATES } from '../serve/api-parity/version-differences.ts';
import { ACCESS } from './access.ts';
import { AUTHORIZATION } from './authorization.ts';
import { CERTIFICATES } from './certificates.ts';
import { CUSTOM_RESOURCES } from './custom-resources.ts';
import { DEFINITIONS } from './definitions.ts';
import { DEVICES } from './devices.ts';
import { NETWORK } from './network.ts';
import { OBJECTS } from './objects.ts';
import { ORDER } from './order.ts';
import { onOtherPaths } from './other-paths.ts';
import { PATCHES } from './patches.ts';
import { PODS } from './pods.ts';
import { PROTOBUF } from './protobuf.ts';
import { SERVING } from './serving.ts';
import { VOLUMES } from './volumes.ts';
import { WORKLOADS } from './workloads.ts';

const TABLES = [
  ACCESS,
  AUTHORIZATION,
  SERVING,
  DEFINITIONS,
  CUSTOM_RESOURCES,
  OBJECTS,
  PATCHES,
  PROTOBUF,
  PODS,
  WORKLOADS,
  NETWORK,
  VOLUMES,
  DEVICES,
  CERTIFICATES,
];

const otherPaths = Object.fromEntries(sweep(Object.entries(onOtherPaths(TABLES)), oneIn(4)));

await compareServers([...TABLES, ORDER, otherPaths], { plugins: 'NodeRestriction', gates: LATER_GATES });
