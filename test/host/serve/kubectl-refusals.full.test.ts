import { compareKubectl } from './compare-kubectl.ts';
import { PRINTING_COMMANDS, RICH_OBJECTS } from './kubectl-described.ts';
import { COMMANDS, FILES } from './kubectl-refusals.ts';

await compareKubectl([...COMMANDS, ...PRINTING_COMMANDS], { ...FILES, 'rich.yaml': RICH_OBJECTS });
