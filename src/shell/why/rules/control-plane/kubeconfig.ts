/** Explains why kubectl fails although the cluster works. */
import { componentRef } from '../../../../sim/diagnosis/refs.ts';
import { configFromKubeconfig } from '../../../../sim/k8s/client/api-client.ts';
import { lastChangeToFile } from '../../changes/past-inputs.ts';
import { type Finding, finding, type Investigation } from '../../core/finding.ts';

const HOST = 'laptop';
const PATH = '/root/.kube/config';

export function whyKubeconfig(context: Investigation): Finding | undefined {
  const input = lastChangeToFile(context, HOST, (path) => path === PATH);
  if (input === undefined) return undefined;
  const read = configFromKubeconfig(context.state.hosts.get(HOST)?.files.get(PATH)?.content, PATH, '');
  if (!read.ok) return finding({ kind: 'says', subject: componentRef('kubectl'), error: read.error }, input);
  const { server } = read.config;
  const isAddress = /^[\d.]+:\d+$/.test(server);
  if (!isAddress || context.state.listeners.has(server)) return undefined;
  return finding({ kind: 'wrongServer', path: PATH, server }, input);
}
