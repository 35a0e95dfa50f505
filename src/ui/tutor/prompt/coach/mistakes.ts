/** Chooses the remark on a line of the learner's own. The comparisons that know most about the line come first. */

import { nearest } from '../../../../lessons/texts/nearest.ts';
import { readWord, wordsOf } from '../../core/tutor-words.ts';
import { lessonIdIn } from '../learn-command.ts';
import { HOME, LAPTOP, targetOf } from '../shell/place.ts';
import { shellWords } from '../shell/words.ts';
import { joined, type Remark, supplying } from './advice.ts';
import { code, contentOf, mayName } from './evidence.ts';
import { errorIn } from './explanations.ts';
import { aboutMissingFile, aboutUnapplied, isManifestName, similarFile } from './files.ts';
import { formsIn } from './forms.ts';
import { besideTask, nearOffered } from './kubectl/against-task.ts';
import { callsIn } from './kubectl/call.ts';
import { aboutKubectl } from './kubectl/correct.ts';
import { aboutChoosingNamespace } from './kubectl/verbs.ts';
import { aboutFailure, lastResort } from './last-resort.ts';
import { aboutManifest, aboutOtherObject } from './manifests.ts';
import { aboutNslookup } from './nslookup.ts';
import { aboutAnswer, aboutPlainWords, isSentence, meaningIn, saysDone } from './plain-speech.ts';
import type { Situation } from './situation.ts';
import { coachWords } from './words.ts';

type Rule = (situation: Situation) => Remark | undefined;

const programs = (
  'kubectl ssh exit cat nano vim curl wget grep echo sleep clear history helm kubeadm crictl etcdctl systemctl ' +
  'journalctl sudo head tail less watch openssl nslookup mkdir base64 touch'
).split(' ');
/** The programs of other systems, and what does their work here. */
const otherPrograms: ReadonlyMap<string, string> = new Map(
  Object.entries({
    clear: 'cls limpiar',
    ls: 'dir ll la sl',
    nano: 'code notepad gedit emacs subl open edit editar abrir pico',
    rm: 'del',
    cp: 'copy',
    mv: 'move ren',
    grep: 'findstr',
    'cd ..': 'cd..',
  }).flatMap(([meant, typed]) => typed.split(' ').map((name) => [name, meant])),
);
const placeholder =
  /<[\p{L}][\p{L}\d_ -]*>|(?<![$\w{-])(?:[A-Z]+[_-])?(?:NAME|NAMESPACE|POD|NODE|FILE|IMAGE|COMMAND|CONTAINER|SERVICE|KIND|TYPE|RELEASE|REVISION|CHART|VERBS?|ROLE|NOMBRE|NODO|ARCHIVO|IMAGEN|COMANDO|CONTENEDOR|TIPO|NUMBER|NÚMERO)(?![\w:=])/gu;
const missingProgram = /([^\s:]+): (?:command )?not found$/m;
const missingFile =
  /the path "([^"]+)" does not exist|can't open '([^']+)'|cannot open (\S+): No such|([^\s:'"]+)'?: No such (?:file|directory)/;
/** The learner says that they have done something, or that it has not helped. */
const expectsChange =
  /\b(arregl|correg|cambi|edit|guard|modifi|funciona|sigue|igual|nada|todav|fix|chang|sav|correct|work|still|same|nothing|now what|y ahora)/i;

/** @param isCauseAsked  a question is ahead, which the meaning of an error of the cluster may answer */
export function remarkOn(situation: Situation, isCauseAsked = false): Remark | undefined {
  const meaning: Rule = () => meaningOfError(situation, isCauseAsked);
  const manifest: Rule = () => aboutManifest(situation, situation.language);
  const kubectl: Rule = () => (isSentence(situation.line) ? undefined : aboutKubectl(situation));
  const rules = [
    aboutRealTool,
    aboutSubcommand,
    aboutNslookup,
    wrongShell,
    copiedSigns,
    unapplied,
    manifest,
    aboutOtherObject,
    kubectl,
    noCommand,
  ];
  const ofFailure = [missingPath, unknownHost, suggested, nearOffered, aboutFailure, meaning, lastResort];
  return [...rules, ...(situation.hasFailed ? ofFailure : [besideTask])].reduce<Remark | undefined>(
    (found, rule) => found ?? rule(situation),
    undefined,
  );
}

const runtimes = ['python', 'python3', 'pip', 'pip3', 'node', 'npm', 'go'];

/** In a project, the learner may type a program of their own computer into the simulated shell. */
function aboutRealTool({ course, hasFailed, language, line }: Situation): string | undefined {
  if (!hasFailed) return undefined;
  const [id, project] = [course?.open?.id, course?.project];
  const [program = ''] = line.split(' ');
  const words = coachWords[language];
  if (program === 'git' && (project?.hasCommand || project?.hasFolder)) return words.otherTerminal(program);
  if (!project?.takesCommand || !runtimes.includes(program)) return undefined;
  if (project.hasCommand) return `${words.otherTerminal(program)} ${words.tutorRunsCommand}`;
  if (program === 'go') return words.otherLanguage(`${id} --starter go`);
  return words.otherLanguage(`${id} --starter ${['node', 'npm'].includes(program) ? 'javascript' : 'python'}`);
}

function aboutSubcommand({ course, language, line }: Situation): string | undefined {
  const id = lessonIdIn(line);
  return id && course?.lessons.some((lesson) => lesson.id === id) ? coachWords[language].findLesson(id) : undefined;
}

/** Errors that are about the cluster rather than the line. */
const tellsCause = ['forbidden', 'refused', 'unauthorized', 'noServer', 'notRunning', 'immutable', 'podImmutable'];

function meaningOfError(situation: Situation, isCauseAsked: boolean): Remark | undefined {
  const error = errorIn(situation);
  return isCauseAsked && tellsCause.includes(error?.id ?? '') ? situation.corrections.fromServer : error;
}

/** Proposes the line with one whole word replaced, or only that word if the line would still fail. */
function withWord(
  { corrections, line: typed }: Situation,
  wrong: string,
  right: string,
  sentence = corrections.didYouMean,
): Remark {
  // The odd parts are the separators.
  const parts = typed.split(/([\s=|;@]+)/);
  const at = parts.indexOf(wrong);
  const line = at < 0 ? right : parts.with(at, right).join('');
  const advice = supplying(sentence, line);
  const word = readWord(line)?.word;
  // A copy of the cluster has no tutor and no editor.
  if (word) return { markdown: advice.markdown, namesHintWord: word.command === 'hint' };
  if (line === right || /^(nano|vim?) /.test(line)) return advice;
  return { ...advice, proposal: { line, ifFails: () => supplying(sentence, right), ifLoses: corrections.wouldLose } };
}

/** The command is right, but this machine, container or directory is not. */
export function wrongShell(situation: Situation): Remark | undefined {
  const { cluster, hasFailed, hasHints, language, line, output, place, task } = situation;
  const words = coachWords[language];
  const forms = formsIn(situation.corrections);
  const { command, host } = targetOf(line, place);
  const [program = ''] = command.split(' ');
  const missing = missingProgram.exec(output)?.[1] ?? '';
  if (place.kind === 'container' && /^(k|kubectl|helm|ssh|kubeadm|crictl|systemctl|journalctl)$/.test(missing))
    return words.inContainer(missing);
  if (place.kind === 'container' && /^(nano|vim?)$/.test(program) && /not (found|simulated)/.test(output))
    return supplying(words.noEditor, forms.writeFile);
  // A value that is computed, or that is a flag, is meant for the shell.
  const variable = /^(?:export )?(?!KUBE|ETCDCTL)([A-Z][A-Z_]*)=[\w"'][^\s$]*$/.exec(line)?.[1] ?? '';
  const isForCluster =
    variable.includes('_') || callsIn(task.solution).some(({ words }) => words.join('=').includes(`=${variable}=`));
  if (hasHints && host === LAPTOP && variable !== '' && isForCluster) return words.shellVariable;
  const isWorker = host !== undefined && host !== LAPTOP && !cluster.file(host, '/etc/kubernetes/admin.conf');
  if (isWorker && output.includes('localhost:8080')) return words.onWorker(host);
  if (/\betcdctl .*\bsnapshot (restore|status)\b/.test(command) && output.includes('Available Commands:'))
    return words.movedToEtcdutl;
  const isLocalEtcd = program === 'etcdctl' && !command.includes('--endpoints') && /deadline|not found/.test(output);
  if (isLocalEtcd && (host === LAPTOP || (isWorker && !/^(cp|etcd)/.test(host))))
    return supplying(words.onControlPlane, 'ssh');
  if (/\betcdctl /.test(command) && !command.includes('--cacert') && output.includes('error reading server preface'))
    return words.etcdCertificates;
  const isForNode =
    /^(crictl|kubeadm|kubelet)$/.test(missing) ||
    (/^(systemctl|journalctl|service) .*(kubelet|containerd)/.test(command) &&
      (hasFailed || /No entries/.test(output)));
  if (host === LAPTOP && isForNode) return supplying((form) => words.onNode(program, form), forms.ssh);

  const file = missingFile.exec(output)?.slice(1).find(Boolean);
  if (file !== undefined && command.includes(file)) {
    if (host === LAPTOP && /^\/(etc\/(kubernetes|cni)|var\/lib\/(kubelet|etcd)|var\/log\/pods)/.test(file))
      return supplying(words.fileOnNode, forms.ssh);
    const isAtHome = host === LAPTOP && place.kind === 'machine' && place.directory === HOME;
    if (!isAtHome && cluster.file(LAPTOP, `/root/${file.replace(/^\.\//, '')}`) !== undefined)
      return host === LAPTOP ? words.fileAtHome(code(file)) : words.fileOnLaptop(code(file));
  }
  const [, service] =
    /(?:resolve host:?|resolve host address|server can't find|^ping:(?= \S+ Name or service)) ['‘]?([\w.-]+)/.exec(
      output,
    ) ?? [];
  const isService =
    service !== undefined && cluster.all('services').some(({ metadata }) => metadata.name === service.split('.')[0]);
  return isService && host !== undefined && /^(curl|wget|nslookup|ping)$/.test(program)
    ? supplying(words.nameInPods, forms.exec)
    : undefined;
}

/** The learner expects the cluster to have what is only in a file. */
const unapplied: Rule = (situation) => {
  const { cluster, hasFailed, line, output, past } = situation;
  const content = cluster.file(LAPTOP, past.unapplied.at(-1) ?? '');
  if (!hasFailed || content === undefined) return undefined;
  const missing = /\(NotFound\): (?!namespaces)\S+ "(\S+)" not found/.exec(output)?.[1];
  const isInFile = missing !== undefined && content.includes(`\n  name: ${missing}\n`) && !past.seen.has(missing);
  const isSpeech = isSentence(line) || (missingProgram.test(output) && !/^\S*ctl |[-=/.]\w/.test(line));
  return isInFile || saysDone(line) || (isSpeech && expectsChange.test(line)) ? aboutUnapplied(situation) : undefined;
};

/** The line, or a part of it, does not begin with a command. */
const noCommand: Rule = (situation) => {
  const { hasFailed, language, line, output } = situation;
  const words = coachWords[language];
  const forms = formsIn(situation.corrections);
  const [first = ''] = line.split(/\s+/);
  const missing = hasFailed ? (missingProgram.exec(output) ?? /^not simulated: (\S+)$/m.exec(output))?.[1] : undefined;
  if (hasFailed && /^(\S+@\S+)?[$%] /.test(line)) return words.pastedPrompt;
  if (hasFailed && /^(---|(- )?[a-z][\w./-]*:(\s|$))/.test(line) && !isSentence(line))
    return supplying(words.pastedYaml, forms.editFile, forms.apply);
  if (line === 'exit' && output === '' && targetOf(line, situation.place).host === LAPTOP)
    return shellWords[language].howToQuit;
  if (hasFailed && /^[\w./-]+\.(ya?ml|sh)$/.test(line) && /command not found|Permission denied/.test(output))
    return aboutBareFile(situation);
  // These are also programs or words of bash. `why` explains itself.
  const isPlea =
    hasFailed && first !== 'why' && (isSentence(line) || saysDone(line) || /^(help\b|yes$|:w?q|\?+$)/.test(line));
  const isMisread = isPlea && /^(which|help|yes|who|do|then|in|let|time|test|man|more|read|:.*|\W+)$/.test(first);
  const isUnknown = missing !== undefined && first.includes(missing) && missingProgram.test(output);
  if (!isUnknown && !isMisread && !(isPlea && /syntax error/.test(output)) && !/^:w?q!?$/.test(line))
    return missing !== undefined && line.includes(missing) ? unknownProgram(missing, situation) : undefined;
  return (
    aboutAnswer(situation) ?? (isPlea ? undefined : unknownProgram(first, situation)) ?? aboutPlainWords(situation)
  );
};

/** The whole line looks like the name of a file. */
function aboutBareFile(situation: Situation): Remark {
  const { corrections, language, line, place } = situation;
  const lineFor = (file: string) => `${file.endsWith('.sh') ? 'sh' : 'nano'} ${file}`;
  if (place.kind !== 'machine' || contentOf(situation, line) !== undefined)
    return supplying(coachWords[language].isFile, line, lineFor(line));
  const similar = similarFile(line, situation);
  return similar === undefined
    ? aboutMissingFile(line, situation)
    : supplying(corrections.didYouMean, lineFor(similar));
}

function unknownProgram(name: string, situation: Situation): Remark | undefined {
  const { corrections, language, line, output, place, policy } = situation;
  const isOnMachine = place.kind === 'machine' && !/^k(ubectl)? exec /.test(line);
  const other = isOnMachine ? otherPrograms.get(name.toLowerCase()) : undefined;
  if (other !== undefined)
    return withWord(situation, name, other, (meant) => corrections.otherProgram(code(name), meant));
  if (!missingProgram.test(output)) return undefined;
  const isAlone = line === name;
  if (isAlone && name.toLowerCase() !== 'kubectl' && meaningIn(name, language) !== undefined) return undefined;
  const own = line.startsWith(name) ? wordsOf(policy).filter(({ takes }) => isAlone || takes) : [];
  const meant = nearest(name, [...own.flatMap((word) => [word[language], word.en, word.es]), ...programs, 'ls', 'cd']);
  if (meant !== undefined) return withWord(situation, name, meant);
  const glued = programs.find((each) => name.startsWith(each) && /[.-]/.test(name));
  if (glued) return withWord(situation, name, `${glued} ${name.slice(glued.length)}`);
  if (/\s-\w|[|=/]/.test(line) || isManifestName(line))
    return (isOnMachine ? corrections.noProgram : corrections.noProgramInPod)(code(name));
  return undefined;
}

/** Signs that come with a command copied from a text. */
const copiedSigns: Rule = ({ hasFailed, language, line, output }) => {
  const words = coachWords[language];
  if (!hasFailed && !output.startsWith('No resources found')) return undefined;
  if (/[–—−]/.test(line)) return words.typographicDash;
  if (/[“”‘’«»]/.test(line)) return words.typographicQuote;
  const blamed = line.match(placeholder)?.find((name) => name.startsWith('<') || output.toUpperCase().includes(name));
  return blamed && words.placeholder(code(blamed));
};

/** A program has not found a file that the line names. */
const missingPath: Rule = (situation) => {
  const { cluster, corrections, line, output, place } = situation;
  const file = missingFile.exec(output)?.slice(1).find(Boolean);
  if (file === undefined || !line.includes(file) || /^(base64|ssh) /.test(line)) return undefined;
  const forms = formsIn(corrections);
  if (line.includes(' exec ') && /> *\//.test(line) && output.startsWith('bash:'))
    return supplying(corrections.redirectsHere, forms.writeFileInPod);
  if (place.kind !== 'machine' || line.includes(' exec ')) return corrections.noFileInPod(code(file));
  if (/^(cd|ls) /.test(line) && mayName(situation, file) && cluster.named(`namespace/${file}`))
    return joined(corrections.noDirectory(code(file)), aboutChoosingNamespace(corrections));
  const similar = similarFile(file, situation);
  if (similar !== undefined) return withWord(situation, file, similar);
  const isInPod = place.host === LAPTOP && /^\/(?!root|tmp|home)/.test(file);
  return isInPod ? supplying(corrections.fileInPod, file, forms.exec) : aboutMissingFile(file, situation);
};

/** The program has named the command that was probably meant. */
const suggested: Rule = (situation) => {
  const { line, output } = situation;
  const [, wrong, right] = /unknown command "([^"]+)".*\s+Did you mean this\?\s+(\S+)/.exec(output) ?? [];
  return wrong && right && !/^k(ubectl)? /.test(line) ? withWord(situation, wrong, right) : undefined;
};

/** The name of a machine or a Service has a typo. */
const unknownHost: Rule = (situation) => {
  const { cluster, corrections, isSecret, line, output, task } = situation;
  const host = /(?:resolve host(?:name|:)|bad address|can't find) '?([\w-]+)(?![\w.-])/.exec(output)?.[1];
  if (host === undefined || !line.includes(host) || task.words.has(host)) return undefined;
  const isSsh = output.startsWith('ssh:');
  const services = isSecret ? [] : cluster.all('services').map(({ metadata }) => metadata.name);
  const names = isSsh ? cluster.machines() : services.filter((name) => mayName(situation, name));
  const meant = names.includes(host) ? undefined : nearest(host, names);
  return meant && supplying(corrections.didYouMean, line.replace(host, meant));
};
