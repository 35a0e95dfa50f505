/** Finds what went wrong in a line of the learner's own. These remarks are about that line, so they are made every time. */
import { allKinds, findKind } from '../../../sim/k8s/api/kinds.ts';
import { textFor } from '../text/language.ts';
import { wordsOf } from '../words.ts';
import { nearest } from './nearest.ts';
import { LAPTOP, targetOf } from './place.ts';
import { aboutAnswer, aboutPlainWords, isSentence, meaningIn, saysDone } from './plain-words.ts';
import { coachWords, type Situation } from './situation.ts';

type Rule = (situation: Situation) => string | undefined;

const verbs = (
  'get describe logs apply create delete edit run exec expose scale rollout label annotate patch set top explain ' +
  'drain cordon uncordon taint auth config events debug port-forward replace wait api-resources cluster-info version'
).split(' ');
const programs = (
  'kubectl ssh exit cat nano vim curl wget grep echo sleep clear history helm kubeadm crictl etcdctl systemctl ' +
  'journalctl sudo head tail less watch openssl nslookup mkdir'
).split(' ');
const flags = (
  '--namespace --all-namespaces --output --image --replicas --selector --show-labels --filename --container --previous ' +
  '--follow --watch --port --target-port --type --name --env --labels --from-literal --from-file --dry-run --force ' +
  '--overwrite --all --help --restart --ignore-daemonsets --to-revision --tail'
).split(' ');
const placeholder =
  /<[\p{L}][\p{L}\d_ -]*>|(?<![$\w{-])(?:[A-Z]+[_-])?(?:NAME|NAMESPACE|POD|NODE|FILE|IMAGE|COMMAND|CONTAINER|SERVICE|KIND|TYPE|RELEASE|REVISION|CHART|VERBS?|ROLE|NOMBRE|NODO|ARCHIVO|IMAGEN|COMANDO|CONTENEDOR|TIPO)(?![\w:=])/gu;
const missingProgram = /([^\s:]+): (?:command )?not found$/m;
const missingFile =
  /the path "([^"]+)" does not exist|can't open '([^']+)'|cannot open (\S+): No such|([^\s:'"]+)'?: No such file/;
/** A longer correction is not repeated in full. */
const longestLine = 50;

export function mistakeIn(situation: Situation): string | undefined {
  const rules = [wrongShell, noCommand, copiedSigns, misspelt, elsewhere];
  return rules.reduce<string | undefined>((found, rule) => found ?? rule(situation), undefined);
}

export function code(text: string): string {
  return `\`${text.replaceAll('`', "'")}\``;
}

function corrected({ language, line }: Situation, wrong: string, right: string): string {
  // The odd parts are the separators, so only a whole word is replaced.
  const parts = line.split(/([\s=/]+)/);
  const whole = parts.map((part, at) => (at === parts.indexOf(wrong) ? right : part)).join('');
  return coachWords[language].didYouMean(code(whole.length <= longestLine && whole !== line ? whole : right));
}

/** The command is right, but this machine, container or directory is not. */
export function wrongShell(situation: Situation): string | undefined {
  const { cluster, hasFailed, hasHints, language, line, output, place } = situation;
  const words = coachWords[language];
  const { command, host } = targetOf(line, place);
  const [program = ''] = command.split(' ');
  const missing = missingProgram.exec(output)?.[1] ?? '';
  if (place.kind === 'container' && /^(k|kubectl|helm|ssh|kubeadm|crictl|systemctl|journalctl)$/.test(missing))
    return words.inContainer(missing);
  if (place.kind === 'container' && /^(nano|vim?)$/.test(program) && /not (found|simulated)/.test(output))
    return words.noEditor;
  // A value that is computed, or that is a flag, is meant for the shell.
  if (hasHints && host === LAPTOP && /^(export )?(?!KUBE|ETCDCTL)[A-Z]+_[A-Z_]+=[\w"'][^\s$]*$/.test(line))
    return words.shellVariable;
  const isWorker = host !== undefined && host !== LAPTOP && !cluster.file(host, '/etc/kubernetes/admin.conf');
  if (isWorker && output.includes('localhost:8080')) return words.onWorker(host);
  const isLocalEtcd = program === 'etcdctl' && !command.includes('--endpoints') && /deadline|not found/.test(output);
  if (isLocalEtcd && (host === LAPTOP || (isWorker && !/^(cp|etcd)/.test(host)))) return words.onControlPlane;
  const isForNode =
    /^(crictl|kubeadm|kubelet)$/.test(missing) ||
    (/^(systemctl|journalctl|service) .*(kubelet|containerd)/.test(command) &&
      (hasFailed || /No entries/.test(output)));
  if (host === LAPTOP && isForNode) return words.onNode(program);

  const file = missingFile.exec(output)?.slice(1).find(Boolean);
  if (file !== undefined && command.includes(file)) {
    if (host === LAPTOP && /^\/(etc\/(kubernetes|cni)|var\/lib\/(kubelet|etcd)|var\/log\/pods)/.test(file))
      return words.fileOnNode;
    const isAtHome = host === LAPTOP && place.kind === 'machine' && place.directory === '~';
    if (!isAtHome && cluster.file(LAPTOP, `/root/${file.replace(/^\.\//, '')}`) !== undefined)
      return host === LAPTOP ? words.fileAtHome(code(file)) : words.fileOnLaptop(code(file));
  }
  const [, service] = /(?:resolve host:?|resolve host address|server can't find) ['‘]?([\w-]+)/.exec(output) ?? [];
  const isService = service !== undefined && cluster.objects('services').some(({ name }) => name === service);
  return isService && host !== undefined && /^(curl|wget|nslookup)$/.test(program) ? words.nameInPods : undefined;
}

/** The line does not begin with a command. */
const noCommand: Rule = (situation) => {
  const { hasFailed, language, line, output, policy } = situation;
  const words = coachWords[language];
  const [first = '', second = ''] = line.split(/\s+/);
  const missing = missingProgram.exec(output)?.[1];
  const isUnknown = missing !== undefined && first.includes(missing);
  if (hasFailed && /^(\S+@\S+)?[$%] /.test(line)) return words.pastedPrompt;
  if (hasFailed && /^(---|(- )?[a-z][\w./-]*:(\s|$))/.test(line) && !isSentence(line)) return words.pastedYaml;
  if (line === 'exit' && output === '' && targetOf(line, situation.place).host === LAPTOP)
    return textFor(language).shell.howToQuit;
  if (hasFailed && /^[\w./-]+\.(ya?ml|sh)$/.test(line) && /command not found|Permission denied/.test(output))
    return words.isFile(code(line), code(`${line.endsWith('.sh') ? 'sh' : 'nano'} ${line}`));
  // These are also programs or words of bash. `why` explains itself.
  const isPlea =
    hasFailed && first !== 'why' && (isSentence(line) || saysDone(line) || /^(help\b|yes$|:w?q|\?+$)/.test(line));
  const isMisread = isPlea && /^(which|help|yes|who|do|then|in|let|time|test|man|more|read|:.*|\W+)$/.test(first);
  if (!isUnknown && !isMisread && !(isPlea && /syntax error/.test(output)) && !/^:w?q!?$/.test(line)) {
    const isForKubectl = findKind(second.split('/')[0] ?? '') !== undefined || / -- |^exec -it /.test(line);
    const isVerb = hasFailed && verbs.includes(first) && isForKubectl;
    return isVerb && first !== 'explain' ? words.needsKubectl(code(`kubectl ${first} …`)) : undefined;
  }
  const answer = aboutAnswer(situation);
  if (answer !== undefined) return answer;
  if (isPlea) return aboutPlainWords(situation);
  if (verbs.includes(first.toLowerCase()) && second !== 'help')
    return words.needsKubectl(code(`kubectl ${line.length <= longestLine ? line : `${first} …`}`));
  if (/^kubectl[a-z]{3}/.test(first)) return corrected(situation, first, `kubectl ${first.slice(7)}`);
  if (/^kube([- ]ctl|[- ]?(cli|control))\b/i.test(line)) return words.didYouMean(code('kubectl'));
  const own = wordsOf(policy).filter(({ takes }) => second === '' || takes);
  const names = [...own.flatMap((word) => [word[language], word.en, word.es]), ...programs];
  const isTerm = second === '' && first.toLowerCase() !== 'kubectl' && meaningIn(first, language) !== undefined;
  const meant = isTerm ? undefined : nearest(first, names);
  return meant === undefined ? aboutPlainWords(situation) : corrected(situation, first, meant);
};

/** Signs that come with a command copied from a text. */
const copiedSigns: Rule = ({ hasFailed, language, line, output }) => {
  const words = coachWords[language];
  if (!hasFailed && !output.startsWith('No resources found')) return undefined;
  if (/[–—−]/.test(line)) return words.typographicDash;
  if (/[“”‘’«»]/.test(line)) return words.typographicQuote;
  const blamed = line.match(placeholder)?.find((name) => name.startsWith('<') || output.toUpperCase().includes(name));
  return blamed && words.placeholder(code(blamed));
};

/** A word that kubectl or ssh does not know, and that is close to one that they do. */
const misspelt: Rule = (situation) => {
  const { cluster, isSecret, language, line, output } = situation;
  const words = coachWords[language];
  const among = (pattern: RegExp, candidates: () => readonly string[]) => {
    const wrong = pattern.exec(output)?.[1];
    const right = wrong && nearest(wrong, candidates());
    return wrong && right && line.includes(wrong) ? corrected(situation, wrong, right) : undefined;
  };
  const unknownKind = /doesn't have a resource type "([^"]+)"/;
  const [, name] = unknownKind.exec(output) ?? [];
  const kind = name === undefined || isSecret ? undefined : kindWith(name, situation);
  if (name !== undefined && kind !== undefined) return words.needsKind(code(`${kind} ${name}`));
  const [, stray] = /Unexpected args: \[([^\s\]]+)/.exec(output) ?? [];
  if (stray !== undefined && /\s(-f|--filename)/.test(line)) return words.strayWord(code(stray));
  const unknownVerb = /unknown command "([^"]+)" for "kubectl"/;
  const [, verb = ''] = unknownVerb.exec(output) ?? [];
  if (findKind(verb) !== undefined) return words.needsVerb(code(`kubectl get ${verb}`));
  return (
    among(unknownKind, () => allKinds.flatMap(({ plural, singular }) => [plural, singular])) ??
    among(unknownVerb, () => verbs) ??
    among(/unknown flag: (\S+)/, () => flags) ??
    among(/ssh: Could not resolve hostname ([^\s:]+)/, () => cluster.machines())
  );
};

/** @returns the usual kind of which there is an object with this name */
function kindWith(name: string, { cluster }: Situation): string | undefined {
  const kinds = ['pod', 'deployment', 'statefulset', 'daemonset', 'job', 'service', 'configmap', 'secret', 'node'];
  return kinds.find((kind) => cluster.objects(kind).some((object) => object.name === name));
}

/** The scene leaves the hash out of a pod's name: `web-…-2jx9q`. It may be typed so, with three dots, or without the gap. */
function isShortFor(typed: string, name: string): boolean {
  const [, owner, end] = /^(.+)-[^-]+-([^-]{5})$/.exec(name) ?? [];
  return end !== undefined && typed.replace(/-?(…|\.{3})-?/, '-') === `${owner}-${end}`;
}

/** What kubectl did not find is in another namespace, or has a similar name. */
const elsewhere: Rule = (situation) => {
  const { cluster, isSecret, language, line, output } = situation;
  const words = coachWords[language];
  if (!/^(k|kubectl) /.test(line) || /--context|--kubeconfig/.test(line)) return undefined;
  const [, listedIn] = /^No resources found in (\S+) namespace/m.exec(output) ?? [];
  const [, resource, name] = /\(NotFound\): (?:.*: )?([a-z]+)[\w.]* "([^"]+)" not found/.exec(output) ?? [];
  if (listedIn === undefined && resource === undefined) return undefined;
  const asked = listedIn ?? /\s(?:-n|--namespace)[= ]*(\S+)/.exec(line)?.[1];
  const isHere = ({ namespace }: { namespace?: string | undefined }) =>
    namespace === undefined || namespace === (asked ?? 'default');
  // The end of a pod's name is random, so it gives no cause away.
  const pods = resource === 'pods' && line.includes(`${name}`) ? cluster.objects('pods').filter(isHere) : [];
  const whole = pods.find((each) => isShortFor(`${name}`, each.name))?.name;
  if (whole !== undefined) return corrected(situation, `${name}`, whole);
  const pod = pods.find((each) => each.name.startsWith(`${name}-`));
  if (isSecret) return pod && words.wholeName(code(pod.name));
  const namespaces = cluster.objects('namespaces').map((each) => each.name);
  if (asked !== undefined && namespaces.length > 0 && !namespaces.includes(asked)) {
    const meant = nearest(asked, namespaces);
    return meant === undefined ? words.noNamespace(code(asked)) : corrected(situation, asked, meant);
  }
  if (resource === undefined || name === undefined) {
    // With a selector, the list may be empty for another reason.
    if (/\s(-l|--selector|--field-selector)/.test(line)) return undefined;
    const kind = line.split(/\s+/).find((word) => findKind(word) !== undefined) ?? 'pods';
    const others = cluster.objects(kind).flatMap(({ namespace }) => (namespace === listedIn ? [] : (namespace ?? [])));
    // Every cluster has the system's own objects, and they are not what the learner is looking for.
    const own = [...new Set(others)].filter((each) => !/^kube-|-system$|^local-path/.test(each));
    return own[0] === undefined ? undefined : words.listedElsewhere(own.length === 1 ? own[0] : undefined);
  }
  const objects = cluster.objects(resource);
  const other = objects.find((object) => object.name === name && !isHere(object))?.namespace;
  if (other !== undefined) return words.inNamespace(code(name), other);
  if (!line.includes(name)) return undefined;
  const here = objects.filter(isHere).map((object) => object.name);
  const longer = here.find((each) => each.startsWith(`${name}-`));
  if (longer !== undefined && resource === 'pods') return words.wholeName(code(longer));
  const meant = nearest(name, here) ?? longer;
  if (meant !== undefined) return corrected(situation, name, meant);
  const kind = kindWith(name, situation);
  return kind === undefined || findKind(kind) === findKind(resource) ? undefined : words.otherKind(code(name), kind);
};
