/** Compares what the admission plugins of our API server and of the real one do. */
import { compareServers } from './both-servers.ts';
import { STEPS } from './steps.ts';

await compareServers([STEPS], {
  plugins: 'NodeRestriction,AlwaysPullImages,DenyServiceExternalIPs',
  gates: ['PodTopologyLabelsAdmission'],
});
