/**
 * A shell's start-up file may set KUBECONFIG to the user's real cluster. So the program's home has its own start-up files:
 * each runs the user's file, and then names the trial's kubeconfig again.
 */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { quote } from '../../shell/laptop/text/bash-text.ts';
import { type Environment, homeOf } from './user-environment.ts';

/** In the program's home. It has the files that a variable makes a shell read. */
export const START_UP_FOLDER = join('.kube', 'start-up');

const ZSH_FILES = ['.zshenv', '.zprofile', '.zshrc', '.zlogin'];
/** They are written even if the user has none, because the system's files in /etc run before them. */
const USUAL_FILES = ['.profile', '.bashrc'];
const SH_FILES = [...USUAL_FILES, '.bash_profile', '.bash_login', '.kshrc', ...ZSH_FILES];
const CSH_FILES = ['.cshrc', '.tcshrc', '.login'];
const FISH_FILE = join('.config', 'fish', 'config.fish');

export const START_UP_FILES = [...SH_FILES, ...CSH_FILES, FISH_FILE];

const HEADING = "# k8s-descompuesto writes this file at each start. It keeps KUBECONFIG on the trial's cluster.";

/** @returns paths, which need not exist */
export function ownStartUpFiles(user: Environment): string[] {
  const { BASH_ENV, ENV, ZDOTDIR } = user;
  return [
    ...START_UP_FILES.map((name) => join(homeOf(user), name)),
    ...(ZDOTDIR ? ZSH_FILES.map((name) => join(ZDOTDIR, name)) : []),
    ...[BASH_ENV, ENV].flatMap((path) => path || []),
  ];
}

/** The user's values of ZDOTDIR, BASH_ENV and ENV move to variables of ours, where the files in `START_UP_FOLDER` find them. */
export function startUpVariables(user: Environment, home: string): Environment {
  const folder = join(home, START_UP_FOLDER);
  return {
    ZDOTDIR: folder,
    K8SD_ZDOTDIR: user['ZDOTDIR'] ?? '',
    ...(user['BASH_ENV'] && { BASH_ENV: join(folder, 'bash-env'), K8SD_BASH_ENV: user['BASH_ENV'] }),
    // An interactive sh reads this file. Other programs use the variable for values such as `production`.
    ...(user['ENV']?.includes('/') && { ENV: join(folder, 'env'), K8SD_ENV: user['ENV'] }),
  };
}

/** @returns the texts by their paths in the program's home. They are the same at each start */
export function startUpFiles(realHome: string, home: string): Map<string, string> {
  const has = (name: string) => existsSync(join(realHome, name));
  const real = (name: string) => quote(join(realHome, name));
  const ours = (name: string) => quote(join(home, START_UP_FOLDER, name));
  const kubeconfig = quote(join(home, '.kube', 'config'));
  const runAndRestore = (file: string) => [`[ ! -r ${file} ] || . ${file}`, `. ${ours('restore')}`];
  const files = new Map<string, string>();
  const add = (name: string, ...lines: string[]) => files.set(name, `${[HEADING, ...lines].join('\n')}\n`);

  for (const name of new Set([...USUAL_FILES, ...SH_FILES.filter(has)])) add(name, ...runAndRestore(real(name)));
  for (const name of CSH_FILES.filter(has)) add(name, `source ${real(name)}`, `setenv KUBECONFIG ${kubeconfig}`);
  // fish reads this file after those of its folder conf.d.
  if (has(dirname(FISH_FILE)))
    add(FISH_FILE, `test -r ${real(FISH_FILE)}; and source ${real(FISH_FILE)}`, `set -gx KUBECONFIG ${kubeconfig}`);

  for (const name of ZSH_FILES)
    add(
      join(START_UP_FOLDER, name),
      `if [ -n "\${K8SD_ZDOTDIR-}" ]; then ZDOTDIR=$K8SD_ZDOTDIR; else unset ZDOTDIR; fi`,
      ...runAndRestore(`"\${K8SD_ZDOTDIR:-$HOME}/${name}"`),
    );
  add(join(START_UP_FOLDER, 'bash-env'), ...runAndRestore('"$K8SD_BASH_ENV"'));
  add(join(START_UP_FOLDER, 'env'), ...runAndRestore('"$K8SD_ENV"'));
  add(
    join(START_UP_FOLDER, 'restore'),
    `export HOME=${quote(home)} KUBECONFIG=${kubeconfig}`,
    `case \${ZDOTDIR-} in ${ours('')}) ;; *) export K8SD_ZDOTDIR="\${ZDOTDIR-}" ZDOTDIR=${ours('')} ;; esac`,
    `case \${BASH_ENV-} in '' | ${ours('bash-env')}) ;; *) export K8SD_BASH_ENV="$BASH_ENV" BASH_ENV=${ours('bash-env')} ;; esac`,
    `case \${ENV-} in ${ours('env')}) ;; */*) export K8SD_ENV="$ENV" ENV=${ours('env')} ;; esac`,
  );
  return files;
}
