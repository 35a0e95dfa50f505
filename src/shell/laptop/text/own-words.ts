/** Messages of our own commands. Usage lines and the output of real programs are always English. */
import type { Bilingual, Language } from '../../../sim/lib/language.ts';

const CLONE = 'git clone --depth 1 https://github.com/kubernetes/website';

const english = {
  wentBack: (seconds: number, time: string) => `Went back ${seconds} s, to ${time}`,
  share: {
    question: 'Share it anyway? [y/N] ',
    declined: 'Nothing was shared.',
    refused: 'Nothing was shared. To share it anyway: share --with-secrets',
  },
  vimrcLeftOut: (lines: string) =>
    `vi runs on your real computer, so it gets only harmless options that it knows.\nLeft out of ~/.vimrc: ${lines}`,
  savedAs: (path: string, keptAs: string) => `${path} exists already, so your text is in ${keptAs}.`,
  /** Programs that are not simulated → what to do instead. */
  instead: {
    'docker nerdctl podman':
      'The nodes run containerd. List containers with `kubectl get pods -A`, or on a node (`ssh NODE`) with `crictl ps`.',
    'kind k3d gcloud aws az eksctl kops':
      'The cluster exists already: go on with kubectl, without --context. `ssh NODE` opens a node; --cluster chooses another cluster.',
    'cfssl easyrsa': 'Make keys and certificates with `openssl genrsa`, `openssl req` and `openssl x509 -req`.',
    'mongosh mysql psql redis-cli': 'The pod of the server has this client: use `kubectl exec -it POD -- CLIENT`.',
    kustomize: 'Type `kubectl kustomize DIR` or `kubectl apply -k DIR`.',
    tcpdump: 'To follow a request from a pod, hop by hop, type `why --from POD URL`.',
  },
  editKept: (name: string, copy: string) => `${name} follows your real folder again, so your edit is kept as ${copy}.`,
  images: {
    standIns: (names: string) =>
      `these images are not simulated, so each runs as a stand-in that only answers HTTP: ${names}.`,
    placeholder: 'IMAGE',
    load: (image: string) =>
      `Skip the build: \`kind load docker-image ${image}\` or \`minikube image load ${image}\` puts a stand-in for your image on the nodes.`,
    needsFolder: 'Images are loaded only in a folder of yours: start k8s-descompuesto with --files DIR.',
    noArchive: 'Archives cannot be read. Load the image by its name instead.',
  },
  kind: {
    unreadable: (file: string) => `Cannot read a configuration of kind from ${file}.`,
    dropped: (fields: string) => `${fields} of kind's configuration. They have no effect.`,
    nodes: (names: string) => `The nodes of this cluster: ${names}.`,
    otherAddress: (mapped: string, address: string) => `Instead of ${mapped}, use ${address}.`,
    otherWays:
      'A hostPort answers only on the node of its pod: see `kubectl get pods -A -o wide`. To keep using localhost, use `kubectl port-forward`.',
  },
  examples: {
    noCheckout: (url: string) =>
      `the Internet. ${url} is not built in.
To use all examples of kubernetes.io, run this on your own computer:
  ${CLONE}
Then start k8s-descompuesto with --examples website, or set K8SD_EXAMPLES to that folder.`,
    inBrowser: (url: string, file: string) =>
      `the Internet. ${url} is not built in.
Open that address in another tab, copy its text, paste it into \`nano ${file}\`, and use that file instead.`,
    noFile: (path: string, folder: string) =>
      `the Internet. There is no file ${path} in ${folder}; check the address, or update your checkout.`,
  },
  undecided: (pod: string) =>
    `No scheduler remembers a decision about ${pod}: it was bound too long ago, named its node itself, or has not been tried yet.`,
  decided: (pod: string, node: string, attempt: number, at: string) =>
    `${pod}: ${node === '' ? 'nowhere' : `to ${node}`}, attempt ${attempt}, at ${at}`,
  allFilters: (count: number) => `all of ${count}`,
  skipped: (plugins: string) => `Skipped for this pod: ${plugins}`,
  makesRoom: (node: string, victims: string) =>
    `Room will be made on ${node}${victims === '' ? '' : `: ${victims} must go`}`,
  nothingBroken: 'No injected fault is active.',
  heals: (number: number) => `fault heal ${number} repairs it`,
  healed: (fault: string) => `healed: ${fault}`,
  explain: {
    usage: `explain pod NAME  why the scheduler chose that node, or none
explain KIND      the fields of a kind, as kubectl explain
explain kubelet   what a component does, its flags, and what stops without it
explain SUBJECT   what replaced it, and since when; the subjects are below`,
    topics: {
      components: 'components',
      apis: 'API versions and kinds',
      annotations: 'annotations',
      fields: 'fields',
      others: 'commands, programs and projects',
    },
    runsOn: (program: string, hosts: string, command: string) =>
      `Here, ${program} runs on ${hosts}.\nAll its flags: ${command}`,
    near: (names: string) => `Did you mean: ${names}? explain lists all subjects.`,
  },
};

const spanish: typeof english = {
  wentBack: (seconds, time) => `Retrocediste ${seconds} s, hasta ${time}`,
  share: {
    question: '¿Compartirla de todos modos? [s/N] ',
    declined: 'No se compartió nada.',
    refused: 'No se compartió nada. Para compartirla de todos modos: share --with-secrets',
  },
  vimrcLeftOut: (lines) =>
    `vi corre en tu equipo real, así que solo recibe opciones inocuas que conoce.\nSe omitió de ~/.vimrc: ${lines}`,
  savedAs: (path, keptAs) => `${path} ya existe, así que tu texto está en ${keptAs}.`,
  instead: {
    'docker nerdctl podman':
      'Los nodos usan containerd. Lista los contenedores con `kubectl get pods -A`, o en un nodo (`ssh NODO`) con `crictl ps`.',
    'kind k3d gcloud aws az eksctl kops':
      'El clúster ya existe: sigue con kubectl, sin --context. `ssh NODO` abre un nodo; --cluster elige otro clúster.',
    'cfssl easyrsa': 'Crea claves y certificados con `openssl genrsa`, `openssl req` y `openssl x509 -req`.',
    'mongosh mysql psql redis-cli': 'El pod del servidor trae este cliente: usa `kubectl exec -it POD -- CLIENTE`.',
    kustomize: 'Escribe `kubectl kustomize DIR` o `kubectl apply -k DIR`.',
    tcpdump: 'Para seguir una petición desde un pod, salto por salto, escribe `why --from POD URL`.',
  },
  editKept: (name, copy) => `${name} vuelve a seguir a tu carpeta real, así que tu edición se conserva como ${copy}.`,
  images: {
    standIns: (names) =>
      `estas imágenes no están simuladas, así que cada una corre como un sustituto que solo responde HTTP: ${names}.`,
    placeholder: 'IMAGEN',
    load: (image) =>
      `No hace falta construirla: \`kind load docker-image ${image}\` o \`minikube image load ${image}\` pone en los nodos un sustituto de tu imagen.`,
    needsFolder: 'Las imágenes solo se cargan en una carpeta tuya: inicia k8s-descompuesto con --files DIR.',
    noArchive: 'No se pueden leer archivos de imágenes. Carga la imagen por su nombre.',
  },
  kind: {
    unreadable: (file) => `No se puede leer una configuración de kind en ${file}.`,
    dropped: (fields) => `${fields} de la configuración de kind. No tienen efecto.`,
    nodes: (names) => `Los nodos de este clúster: ${names}.`,
    otherAddress: (mapped, address) => `En vez de ${mapped}, usa ${address}.`,
    otherWays:
      'Un hostPort solo responde en el nodo de su pod: mira `kubectl get pods -A -o wide`. Para seguir con localhost, usa `kubectl port-forward`.',
  },
  examples: {
    noCheckout: (url) =>
      `Internet. ${url} no viene incluido.
Para usar todos los ejemplos de kubernetes.io, ejecuta esto en tu propio equipo:
  ${CLONE}
Luego inicia k8s-descompuesto con --examples website, o pon esa carpeta en K8SD_EXAMPLES.`,
    inBrowser: (url, file) =>
      `Internet. ${url} no viene incluido.
Abre esa dirección en otra pestaña, copia su texto, pégalo en \`nano ${file}\` y usa ese archivo en su lugar.`,
    noFile: (path, folder) =>
      `Internet. No hay ningún archivo ${path} en ${folder}; revisa la dirección o actualiza tu copia del repositorio.`,
  },
  undecided: (pod) =>
    `Ningún scheduler recuerda una decisión sobre ${pod}: se asignó hace demasiado, eligió él mismo su nodo o todavía no le ha tocado.`,
  decided: (pod, node, attempt, at) =>
    `${pod}: ${node === '' ? 'sin nodo' : `a ${node}`}, intento ${attempt}, en ${at}`,
  allFilters: (count) => `los ${count}`,
  skipped: (plugins) => `Omitidos para este pod: ${plugins}`,
  makesRoom: (node, victims) => `Se hará espacio en ${node}${victims === '' ? '' : `: tiene que irse ${victims}`}`,
  nothingBroken: 'No hay ningún fallo inyectado activo.',
  heals: (number) => `fault heal ${number} lo repara`,
  healed: (fault) => `reparado: ${fault}`,
  explain: {
    usage: `explain pod NOMBRE  por qué el scheduler eligió ese nodo, o ninguno
explain TIPO        los campos de un tipo de objeto, como kubectl explain
explain kubelet     qué hace un componente, sus flags y qué se para sin él
explain TEMA        qué lo sustituyó y desde cuándo; los temas están abajo`,
    topics: {
      components: 'componentes',
      apis: 'versiones y tipos de la API',
      annotations: 'anotaciones',
      fields: 'campos',
      others: 'comandos, programas y proyectos',
    },
    runsOn: (program, hosts, command) => `Aquí, ${program} corre en ${hosts}.\nTodos sus flags: ${command}`,
    near: (names) => `¿Querías decir: ${names}? explain enseña todos los temas.`,
  },
};

const words: Bilingual<typeof english> = { en: english, es: spanish };

export function ownWords(language: Language): typeof english {
  return words[language];
}

/** In either language. */
export function isYes(answer: string): boolean {
  return /^(y|yes|s|s[ií])$/i.test(answer.trim());
}
