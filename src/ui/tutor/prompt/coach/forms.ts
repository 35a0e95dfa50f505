/** The forms of commands that remarks supply. Only their placeholders depend on the language. */
import type { Evidence } from './evidence.ts';

export function formsIn({ holes, placeholders }: Evidence['corrections']) {
  const { command, file, image, key, kind, name, namespace, number, pod } = holes;
  const { node, path, port, text } = placeholders;
  const writeFile = `echo ${text} > ${file}`;
  return {
    apply: `kubectl apply -f ${file}`,
    create: `kubectl create ${kind} ${name}`,
    curlInPod: `kubectl exec ${pod} -- curl …`,
    editFile: `nano ${file}`,
    exec: `kubectl exec ${pod} -- ${command}`,
    expose: `kubectl expose deployment ${name} --port=${number}`,
    listInNamespace: `kubectl get pods -n ${namespace}`,
    namespaceFlag: `-n ${namespace}`,
    removeLabel: `kubectl label ${kind} ${name} ${key}-`,
    run: `kubectl run ${name} --image=${image}`,
    shellInPod: `kubectl exec -it ${pod} -- sh`,
    ssh: `ssh ${node}`,
    writeFile,
    writeFileInPod: `-- sh -c '${writeFile}'`,
    /** By the id of the error whose explanation supplies the form. */
    ofError: {
      badUrl: `curl http://HOST:${port}/${path}`,
      base64: `echo ${text} | base64 -d`,
      nameEverywhere: '-n',
      notExecutable: `sh ${file}`,
      overwrite: '--overwrite',
      releaseExists: 'helm upgrade',
      sed: `sed -i 's/${placeholders.old}/${placeholders.new}/' ${file}`,
    },
  };
}

type Forms = ReturnType<typeof formsIn>;

export function hasForm(forms: Forms, errorId: string): errorId is keyof Forms['ofError'] {
  return errorId in forms.ofError;
}
