/** What the learner's kubectl gets from the control plane. */
import { hasKubeconfig, kubectlConnectionError } from '../../../../sim/cluster/observe/requests/kubectl-connection.ts';
import { broken, good, type State, type Thing, unrevealed, warning } from '../thing.ts';
import { failedRequests, type Machines, partsOf } from './context.ts';
import { apiReachOf } from './network.ts';
import { componentThing } from './parts.ts';

/** @returns also the error that a request of the learner or of a goal has got */
export function kubectlOf(machines: Machines): { readonly you: Thing; readonly error?: string } {
  const { isBeingBuilt, view, words, world } = machines;
  const thingIn = (state: State) => componentThing('kubectl', 'kubectl', state);
  const servers = partsOf(machines, 'kube-apiserver');
  const isBooting = view.pods.length === 0 && servers.every(({ state }) => state === 'notStarted');
  if (isBooting || (isBeingBuilt && !hasKubeconfig(world.kernel.state))) return { you: thingIn(unrevealed) };
  const error = errorOf(machines);
  if (error !== undefined) return { you: thingIn(broken(words.fails)), error };
  if (!isBeingBuilt && !apiReachOf(view)('laptop')) return { you: thingIn(broken(words.fails)) };
  // A load balancer sends some requests to a server that only answers with errors.
  const mayFail = servers.some(({ state }) => state === 'refuses');
  return { you: thingIn(mayFail ? warning(words.mayFail) : good(words.works)) };
}

/** @returns undefined if no request has failed; empty if it fails without a message that is known here */
function errorOf(machines: Machines): string | undefined {
  const { words, world } = machines;
  const ofConnection = kubectlConnectionError(world.kernel);
  if (ofConnection) return shortened(ofConnection);
  const servers = partsOf(machines, 'kube-apiserver');
  if (servers.some(({ state }) => state === 'refuses') && servers.every(({ health }) => health !== 'good'))
    return 'Error from server';
  const failed = failedRequests(machines);
  if (failed.some((goal) => goal.kind === 'answers' && !goal.path.includes('/nodes/'))) return '';
  return failed.some(({ kind }) => kind === 'apiWritable') ? words.changesFail : undefined;
}

/** Without the dates, addresses and guesses in an error about a certificate. */
function shortened(error: string): string {
  return error
    .replace(/^.*(?=x509: )/, '')
    .replace(/(?<=is )valid for .*, not /, 'not valid for ')
    .replace(/(: current time| \(possibly| because).*/, '');
}
