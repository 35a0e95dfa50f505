import { homedir } from 'node:os';

export type Environment = Readonly<Record<string, string | undefined>>;

export const isWindows = () => process.platform === 'win32';

export function homeOf(environment: Environment): string {
  return environment[isWindows() ? 'USERPROFILE' : 'HOME'] || homedir();
}
