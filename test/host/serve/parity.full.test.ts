import { compareKubectl } from './compare-kubectl.ts';
import { COMMANDS, EXPLAINED, FILES } from './parity-commands.ts';

await compareKubectl(COMMANDS, FILES, EXPLAINED);
