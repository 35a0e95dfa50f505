/** Options of `set` and `shopt`. */
import { PIPEFAIL, type ShellRun, type Task, withName, withoutName } from '../task.ts';

/** Letters of `set` and their long names, in ash's order. */
const ASH: readonly (readonly [letter: string, name: string])[] = [
  ['e', 'errexit'], ['f', 'noglob'], ['I', 'ignoreeof'], ['i', ''], ['m', 'monitor'], ['n', 'noexec'], ['s', ''], ['c', ''], ['x', 'xtrace'],
  ['v', 'verbose'], ['C', 'noclobber'], ['a', 'allexport'], ['b', 'notify'], ['u', 'nounset'], ['E', 'errtrace'], ['', 'vi'], [PIPEFAIL, 'pipefail'],
]; // biome-ignore format: a table reads best as running text

const BASH: readonly (readonly [letter: string, name: string])[] = [
  ['a', 'allexport'], ['B', 'braceexpand'], ['', 'emacs'], ['e', 'errexit'], ['E', 'errtrace'], ['T', 'functrace'], ['h', 'hashall'],
  ['H', 'histexpand'], ['', 'history'], ['', 'ignoreeof'], ['', 'interactive-comments'], ['k', 'keyword'], ['m', 'monitor'],
  ['C', 'noclobber'], ['n', 'noexec'], ['f', 'noglob'], ['', 'nolog'], ['b', 'notify'], ['u', 'nounset'], ['t', 'onecmd'], ['P', 'physical'],
  [PIPEFAIL, 'pipefail'], ['', 'posix'], ['p', 'privileged'], ['v', 'verbose'], ['', 'vi'], ['x', 'xtrace'],
]; // biome-ignore format: a table reads best as running text

export function optionTable({ isBash }: Pick<Task, 'isBash'>): readonly (readonly [letter: string, name: string])[] {
  return isBash ? BASH : ASH;
}

export function optionLetter(task: Pick<Task, 'isBash'>, name: string): string | undefined {
  return optionTable(task).find((option) => option[1] === name && name !== '')?.[0];
}

/** `$-` */
export function shownOptions(task: Task): string {
  const { options, isBash } = task;
  const usual = `${isOn(task, 'hashall') ? 'h' : ''}${isOn(task, 'braceexpand') ? 'B' : ''}`;
  if (isBash) return [...'abefhikmnptuvxBCEHPTcs'].filter((letter) => (usual + options).includes(letter)).join('');
  return ASH.flatMap(([letter]) => (letter !== PIPEFAIL && options.includes(letter) ? [letter] : [])).reverse().join(''); // biome-ignore format: one expression
}

/** Options of `shopt`. */
export const SHOPT: readonly string[] = [
  'autocd', 'assoc_expand_once', 'cdable_vars', 'cdspell', 'checkhash', 'checkjobs', 'checkwinsize', 'cmdhist', 'compat31', 'compat32', 'compat40',
  'compat41', 'compat42', 'compat43', 'compat44', 'complete_fullquote', 'direxpand', 'dirspell', 'dotglob', 'execfail', 'expand_aliases', 'extdebug',
  'extglob', 'extquote', 'failglob', 'force_fignore', 'globasciiranges', 'globskipdots', 'globstar', 'gnu_errfmt', 'histappend', 'histreedit',
  'histverify', 'hostcomplete', 'huponexit', 'inherit_errexit', 'interactive_comments', 'lastpipe', 'lithist', 'localvar_inherit', 'localvar_unset',
  'login_shell', 'mailwarn', 'no_empty_cmd_completion', 'nocaseglob', 'nocasematch', 'noexpand_translation', 'nullglob', 'patsub_replacement',
  'progcomp', 'progcomp_alias', 'promptvars', 'restricted_shell', 'shift_verbose', 'sourcepath', 'varredir_close', 'xpg_echo',
]; // biome-ignore format: a list of names reads best as running text

const ON_BY_DEFAULT: ReadonlySet<string> = new Set([
  'braceexpand', 'hashall', 'interactive-comments', 'checkwinsize', 'cmdhist', 'complete_fullquote', 'extquote', 'force_fignore', 'globasciiranges',
  'globskipdots', 'hostcomplete', 'interactive_comments', 'patsub_replacement', 'progcomp', 'promptvars', 'sourcepath',
]); // biome-ignore format: a list of names reads best as running text

/** @param name  of an option of `set -o` or `shopt` */
export function isOn(task: Task, name: string): boolean {
  if (ON_BY_DEFAULT.has(name)) return !task.shopt.has(`no-${name}`);
  const letter = optionLetter(task, name);
  return letter ? task.options.includes(letter) : task.shopt.has(name);
}

/** The options that have their effect, and those that concern only the history, the line editor, completion or messages. */
const HARMLESS: ReadonlySet<string> = new Set([
  'allexport', 'dotglob', 'errexit', 'errtrace', 'execfail', 'expand_aliases', 'extglob', 'failglob', 'functrace', 'globskipdots',
  'globstar', 'histexpand', 'inherit_errexit', 'lastpipe', 'localvar_inherit', 'monitor', 'nocaseglob', 'nocasematch', 'noclobber', 'noexec', 'noglob',
  'nounset', 'nullglob', 'physical', 'pipefail', 'xpg_echo', 'xtrace',
  'checkhash', 'checkwinsize', 'cmdhist', 'complete_fullquote', 'direxpand', 'dirspell', 'emacs', 'force_fignore', 'hashall', 'histappend', 'history',
  'histreedit', 'histverify', 'hostcomplete', 'lithist', 'mailwarn', 'no_empty_cmd_completion', 'nolog', 'notify', 'privileged', 'progcomp',
  'progcomp_alias', 'promptvars', 'vi',
]); // biome-ignore format: a list of names reads best as running text

/** Sets an option for the user, who gets a notice if it lacks its effect. */
export function chooseOption(run: ShellRun, name: string, on: boolean): void {
  if (!HARMLESS.has(name) && on !== ON_BY_DEFAULT.has(name))
    run.io.meetLimit(`not simulated: the effect of turning the shell option ${name} ${on ? 'on' : 'off'}`);
  setOption(run.task, name, on);
}

export function setOption(task: Task, name: string, on: boolean): void {
  const letter = optionLetter(task, name);
  if (ON_BY_DEFAULT.has(name)) task.shopt = (on ? withoutName : withName)(task.shopt, `no-${name}`);
  else if (letter) task.options = task.options.replaceAll(letter, '') + (on ? letter : '');
  else task.shopt = (on ? withName : withoutName)(task.shopt, name);
  // A prompt expands the history from the start, so it needs to know that the option was turned off.
  if (name === 'histexpand') task.shopt = (on ? withoutName : withName)(task.shopt, 'no-histexpand');
  if (on && (name === 'vi' || name === 'emacs')) setOption(task, name === 'vi' ? 'emacs' : 'vi', false);
  if (on && name === 'posix') task.shopt = withName(withName(task.shopt, 'inherit_errexit'), 'expand_aliases');
}
