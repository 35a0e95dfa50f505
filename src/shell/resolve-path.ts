export { resolvePath } from '../sim/kernel/paths.ts';
