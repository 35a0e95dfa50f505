/**
 * What the coach says about a mistake, in Markdown. A reason is short, because the corrected line follows it.
 * A command that a sentence gives to the learner is a parameter (see `supplying`). One that it spells out never counts as a hint.
 */
export const correctionsEnglish = {
  /** What stands in a proposed line for a value that only the learner knows. */
  holes: {
    command: 'COMMAND',
    container: 'CONTAINER',
    file: 'FILE',
    image: 'IMAGE',
    key: 'KEY',
    kind: 'KIND',
    name: 'NAME',
    namespace: 'NAMESPACE',
    number: 'NUMBER',
    pod: 'POD',
    value: 'VALUE',
  },
  /** The placeholders that only `forms.ts` uses. */
  placeholders: { new: 'NEW', node: 'NODE', old: 'OLD', path: 'PATH', port: 'PORT', text: 'TEXT' },
  didYouMean: (line: string) => `Did you mean ${line}?`,
  tryLine: (line: string) => `Try ${line}.`,
  stepHas: (line: string) => `The command of this step is ${line}.`,

  needsKubectl: 'That is a command of kubectl.',
  noDocker: 'Here kubectl does the work of Docker.',
  dockerWords: 'Here kubectl does the work of Docker: `get pods`, `run`, `logs`, `exec` and `delete`.',
  noImages: (form: string) => `You handle no images here: a node pulls the one that a pod names, as in ${form}.`,
  otherVerb: (typed: string, meant: string) => `kubectl says ${meant}, not ${typed}.`,
  noSwitch: (typed: string) => `kubectl has no ${typed}: you say how many pods should run.`,
  ownVerb: (verb: string) => `${verb} is a verb of its own.`,
  verbFirst: 'The verb comes first.',
  noVerb: 'kubectl needs one of its verbs first, such as `get`, `describe` or `apply`. `kubectl help` lists them.',
  subcommands: (command: string, names: string) => `${command} goes on with one of these: ${names}.`,
  runsPod: (verb: string) => `${verb} creates a pod.`,
  runsOnePod: '`run` creates only a single pod.',
  exposes: (verb: string) => `${verb} creates a Service for existing pods.`,
  serviceForm: (form: string) => `A Service is created for existing pods: ${form}.`,
  secretType: 'A Secret needs its type before its name.',
  createForm: (form: string) => `Say what to create: ${form}. \`kubectl create -h\` lists the kinds.`,
  onlyManifest: (kind: string, form: string) =>
    `\`create\` has no command for ${kind}. Write a manifest, then ${form}.`,
  appliesFile: (verb: string) => `${verb} sends a file to the cluster.`,
  applyForm: (form: string) => `\`apply\` takes a file, not an object: ${form}.`,
  editsFile: (line: string) => `\`kubectl edit\` changes an object in the cluster. For a file, use ${line}.`,
  editsObject: (verb: string) => `${verb} changes an object that exists.`,
  otherFields: (form: string) => `Change other fields in the manifest, or with ${form}.`,
  opensFiles: (editor: string, line: string) => `${editor} opens files. For an object in the cluster, use ${line}.`,
  explainsKinds: '`explain` is about kinds, not objects.',
  createsOnce: '`create` only makes new objects.',

  straySpace: 'A space splits an argument in two.',
  twoDashes: 'A flag that is a word takes two dashes.',
  oneDash: 'A flag that is a letter takes one dash.',
  plainName: 'The name needs no flag.',
  noFlag: (flag: string, command: string) => `${command} has no flag ${flag}.`,
  seeFlags: (line: string) => `${line} lists its flags.`,
  setsEnv: (form: string) => `Create it first, then use ${form}.`,
  hasFlag: (command: string) => `${command} has it.`,
  readsFile: (flag: string) => `${flag} reads a file, and there is none with that name.`,
  loginFlag: (flag: string, right: string) =>
    `${flag} is for kubectl's own login, so it was not stored. Delete the object, and create it with ${right}.`,
  needsValue: (flag: string) => `${flag} needs a value.`,
  needsNumber: (flag: string) => `${flag} takes a number, in digits.`,
  notNegative: '`--replicas` is the new total: 0 or more.',
  needsFlag: (value: string, flag: string) => `${value} needs ${flag} before it.`,
  missingFlag: (flag: string) => `${flag} is missing.`,
  choices: (flag: string, values: string) => `${flag} takes one of these: ${values}.`,
  onePort: '`--port` takes a single number.',
  pairs: 'Write a pair as `KEY=VALUE`.',
  spaceBetween: 'A space separates two labels.',
  overwrite: 'That key has a value already.',
  quotes: 'A value with spaces needs quotes.',
  accountForm: 'The namespace comes before the account.',

  dashes: 'The command for the container follows `--`.',
  flagAfterDashes: 'The flags of kubectl go before `--`.',
  quotedCommand: 'In quotes, it is all one program name.',
  noBash: 'That image has no bash.',
  noCd: (form: string) =>
    `Each \`exec\` runs one program, and \`cd\` is none. Give the whole path, or open a shell: ${form}.`,
  tooMany: (word: string) => `${word} is a word too many.`,
  onlyForCreate: (type: string) => `Only \`create\` takes the type ${type}; here it counts as a name.`,
  wasDeleted: (name: string) => `${name} was deleted all the same.`,
  removesLabel: (form: string) => `A dash after its key removes a label: ${form}.`,
  noDirectory: (name: string) => `${name} is a namespace, not a directory.`,
  choosesNamespace: (flag: string, form: string) => `${flag} chooses the namespace for one command, as in ${form}.`,
  becameArgument: (name: string, word: string) =>
    `The pod is called just ${name}. Its container got ${word} as an argument, and may fail.`,
  splitTag: (tag: string, line: string) =>
    `After a space, ${tag} is an argument for the container, not the tag of the image. Run ${line}, then write \`IMAGE:TAG\`.`,
  shellEnded: (line: string) => `Without \`-it\`, the shell gets no keyboard and ends at once. Try ${line}.`,
  silentCurl: (flags: string) => `The request failed, and \`-s\` hides the reason. With ${flags}, curl prints it.`,
  needsPod: 'Say which pod.',
  needsName: 'The name is missing.',
  needsKind: (example: string) => `Say which kind, such as ${example}.`,
  kindFirst: 'The kind comes before the name.',
  noKind: (verb: string) => `${verb} takes the name without the kind.`,
  slash: 'Here a slash joins the kind and the name.',
  comma: 'A comma joins the two, without a space.',
  oneName: (word: string) =>
    `The command takes one name, so ${word} is a word too many. Other values follow a flag; \`-h\` lists the flags.`,
  validName: 'A name has only lower-case letters, digits and `-`.',
  containerFirst: 'The name of the container comes before the image.',
  needsDeployment: (verb: string) => `${verb} works on a Deployment, which manages pods.`,
  noRestart: 'No command restarts a pod.',

  wholeName: 'A pod needs its whole name; Tab completes it.',
  noWildcard: (line: string) => `kubectl takes only whole names, without \`*\`. ${line} lists them.`,
  podsOf: (name: string, pod: string) => `${name} is a Deployment. Its pods have longer names, such as ${pod}.`,
  absent: (kind: string, name: string, namespace: string | undefined) =>
    `There is no ${kind} ${name}${namespace === undefined ? '' : ` in the namespace ${namespace}`}.`,
  gone: (name: string) => `The pod ${name} is not here now; a pod that replaces another has a new name.`,
  lists: (line: string) => `${line} shows what there is.`,
  createAgain: (line: string) => `Run ${line}, and create it again.`,
  createFirst: 'Create it first.',
  otherKind: (kind: string, name: string, other: string) =>
    `There is no ${kind} ${name}, only a ${other} with that name.`,
  otherNamespace: (name: string, namespace: string) => `${name} is in the namespace ${namespace}.`,
  misplaced: (kind: string, name: string, home: string, wanted: string, flag: string) =>
    `The ${kind} ${name} is in the namespace ${home}, but is needed in ${wanted}. Create it there, with ${flag}.`,
  noNamespace: (name: string) => `There is no namespace \`${name}\`. \`kubectl get namespaces\` lists them.`,
  namespaceFirst: (name: string, line: string) => `There is no namespace ${name} yet. ${line} creates it.`,
  inOtherNamespace: (flag: string) => `There are some in another namespace. Try ${flag}.`,
  inOtherNamespaces: (flag: string) => `There are some in other namespaces. ${flag} lists them all.`,
  noLabels: (line: string) => `Nothing here has those labels. ${line} shows the labels.`,
  exists: (kind: string, name: string) => `The ${kind} ${name} exists already.`,
  changeIt: 'Check the name. If you mean that one, change it instead of creating it.',
  notToCreate: 'Check the name: the task does not ask you to create that one.',
  fileWouldLose: (file: string) =>
    `${file} is not applied yet. Check it first: it would break something that the task needs.`,
  wouldLose: 'The task needs something that this line would delete or change. Check which objects you mean.',
  overwritten: (file: string) =>
    `\`>\` has replaced everything in ${file}. Type \`undo\` to get it back. \`>>\` adds to the end of a file.`,
  mustStay: 'The task needs that object, so do not delete, stop or replace it.',
  emptied: (file: string) => `The command failed, but \`>\` has emptied ${file}. First type \`undo\` to get it back.`,
  deleteFirst: (line: string) => `To create it differently, first run ${line}.`,

  podCalled: (name: string, line: string) =>
    `That pod is called ${name}: \`run\` takes the name without a kind. ${line} removes it.`,
  redirectsHere: (form: string) => `That \`>\` writes on the laptop. To write in the container: ${form}.`,
  unchanged: '`unchanged`: the cluster already has what the file says. If you edited it, check that you saved it.',
  wentTo: (used: string, wanted: string, flag: string) =>
    `That went to the namespace ${used}. The task is about ${wanted}: add ${flag}.`,
  relativePath: (file: string, wanted: string) =>
    `${file} is in the current directory, which \`pwd\` shows. The file of the task is ${wanted}.`,
  taskSays: (typed: string, wanted: string) => `You typed ${typed}, and the task says ${wanted}.`,

  noFile: (file: string) => `There is no file ${file} here. \`ls\` shows what there is.`,
  fileInPod: (file: string, form: string) => `${file} is not on the laptop. A container has its own files: ${form}.`,
  noFileInPod: (file: string) =>
    `The container has no ${file}. Its files are not those of the laptop; \`ls\` there shows them.`,
  writeFirst: (file: string, line: string) => `${file} does not exist yet. Write it first: ${line}.`,
  notApplied: (file: string, line: string) =>
    `${file} has changed, but the cluster does not read files by itself. Run ${line}.`,
  otherProgram: (typed: string, meant: string) => `This shell has no ${typed}. Try ${meant}.`,
  noProgram: (name: string) => `There is no program ${name} here. \`help commands\` lists those of the laptop.`,
  noProgramInPod: (name: string) => `This container has no ${name}. \`exit\` goes back to the laptop.`,
  yaml: {
    at: (file: string, line: number, problem: string) => `${file}, line ${line}: ${problem}`,
    otherName: (typed: string, wanted: string) => `the object is called ${typed}, and the task says ${wanted}.`,
  },

  localhost: (form: string) =>
    `\`localhost\` is the laptop here, and nothing listens on that port. Ask from a pod: ${form}.`,
  noSsh: (line: string) => `\`ssh\` leads only to nodes. For a shell in a pod, use ${line}.`,
  podHasNoName: (line: string) => `The laptop cannot reach a pod by its name. Ask from inside, as in ${line}.`,
  insideAddress: (form: string) => `The addresses of pods and Services work only inside the cluster: ${form}.`,
  serviceName: (name: string, host: string) => `From any namespace, pods reach the Service ${name} as ${host}.`,
  servicePort: (name: string, ports: string) => `The Service ${name} does not have that port. It has ${ports}.`,
  behindService: (name: string) =>
    `The Service ${name} has that port, but no pod behind it answered. \`kubectl describe service\` shows its endpoints.`,
  failures: {
    nameEverywhere: (flag: string) =>
      `\`-A\` does not go with a name. Leave out the name, or say its namespace with ${flag}.`,
    readOnly: 'That path is mounted read-only, so nothing can be written there.',
    noHost:
      'That name did not resolve. Check its spelling; `kubectl get services -A` shows the names that pods can use.',
    refused: 'The connection failed: nothing accepts it at that address and port. Check both, and what is behind them.',
    timeout: 'No answer came in time: the request was dropped on its way, or what it waits for is not ready.',
    httpError: 'The server was reached, and answered with an error. Check the path of the URL.',
    badUrl: (form: string) => `curl could not read the address. The form is ${form}.`,
    notExecutable: (form: string) =>
      `That file is not executable. Run a script with ${form}; \`cat FILE\` shows any file.`,
    directory: 'That is a directory. `ls` shows the files in it.',
    noDirectory: 'That is a file, not a directory. `cat` shows it, and `nano` edits it.',
    syntax: 'The shell could not read the line. Signs such as `( ) < > ; &` need quotes to count as text.',
    sed: (form: string) => `The form is ${form}, with three slashes. \`nano FILE\` also edits a file.`,
    base64: (form: string) => `\`base64\` reads a file or a pipe, and \`-d\` needs the whole encoded text: ${form}.`,
    helmArguments:
      'Helm takes the name of the release first. `install` and `upgrade` also take the chart: `RELEASE ./FOLDER`.',
    noRelease: 'Helm has no release with that name in this namespace. `helm list -A` shows them.',
    noField: 'That level has no such field. Leave out the last part of the path to see the fields that it has.',
    noRevision: 'There is no such revision to go back to. `kubectl rollout history` lists them.',
    waiting: 'The new pods did not become ready in time. `kubectl get pods` shows their state.',
    notSimulated: 'That exists on real machines, but not in this simulator. `help commands` lists what works here.',
  },
  answerNo: '`no` is the answer, not an error: that user lacks the permission.',
  noMatch: '`grep` found no line with that text.',
  capitalsMatter: 'Capitals matter, unless you add `-i`.',
  failedInside: 'kubectl reached the container, and the command after `--` failed there. Check that part of the line.',
  fromServer: 'kubectl understood the line. The error comes from the cluster, and its last words give the reason.',
  seeMessage: 'kubectl could not do that. Its message gives the reason.',
  form: (form: string, help: string) => `The form is ${form}. ${help} says more.`,
  usage: (program: string, help: string) => `${program} did not understand its arguments. Try ${help}.`,
  failed: (program: string) =>
    `${program} ended with an error. The up arrow brings the line back, so that you can change it.`,
};
