import { compareKubectl } from './compare-kubectl.ts';
import { COMMANDS, FILES } from './kubectl-refusals.ts';

await compareKubectl(COMMANDS, FILES);
