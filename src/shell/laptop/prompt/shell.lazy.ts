/** The shell for those who may never run a command: it takes as long to load as the cluster. */
export { equalLines, haveCommonCall, kubectlSpellings } from '../canonical/compare.ts';
export { splitLine } from '../canonical/line.ts';
export { createSessionMemory, createShell, userOn } from './shell.ts';
