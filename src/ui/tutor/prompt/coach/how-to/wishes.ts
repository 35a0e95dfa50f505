/** Finds the command for what a learner wants to do, said in English or Spanish. A form has placeholders, and never a name from the sentence. */

import { findKind } from '../../../../../sim/k8s/api/kinds.ts';
import { steadyRegex } from '../../../../../sim/lib/regex/steady-regex.ts';

export interface Wish {
  /** To run one after the other. */
  readonly forms: readonly string[];
  /** The term of the glossary that a lesson must have taught, besides the commands. */
  readonly term: string | undefined;
  /** The sentence begins with a verb or a question word, as in "show the pods". */
  readonly isImperative: boolean;
}

/** A Spanish verb in the infinitive, the first and third person, or with a pronoun: `borr` → borrar, borro, borra, borrarlo. */
const verbs = (stems: string) => `(?:${stems.replaceAll(' ', '|')})(?:[aei]r|[aeo]|[ae]n)(?:me|le|l[oa]s?)?`;

const SEE = `sees? shows? lists? views? gets? look check find print display know which where whats? many status running
  ver(?:l[oa]s?)? veo ve saber cuant[oa]s cuales donde hay estado ${verbs('mir mostr muestr list consult revis busc compr(?:ob|ueb) ense[nñ] obten obteng')}`;
const READ = `${SEE} reads? ${verbs('le')}`;
const CREATE = `creates? makes? add new start run launch deploy hacer hago_una? nuev[oa] ${verbs('cre arranc lanz levant corr ejecut a[nñ]ad agreg despleg desplieg inici')}`;
const DELETE = `deletes? removes? kill stop destroy erase rid ${verbs('borr elimin quit mat deten deteng')} parar(?:l[oa]s?)? paro`;
const CHANGE = `changes? edits? modify update upgrade set ${verbs('cambi edit modific actualiz')}`;
const GIVE = `add give put set pass use mount configure dar(?:le)? doy ${verbs('a[nñ]ad agreg pon pong pas us mont configur')}`;
const POD = 'pods? containers? contenedor(?:es)?';
const FILE = 'files? yaml manifests? archivos? ficheros? manifiestos?';
const LABEL = 'labels? etiquetas? etiquetar selector';
const NAMESPACE = 'namespaces? espacios?_de_nombres';
const WORKLOAD = 'deployments? despliegues? rollouts? version(?:es)? updates? releases? apps? aplicacion pods?';
/** The sentence names its object by a pronoun, or not at all. */
const NO_OBJECT =
  /\b(it|them|this|that|something|things|algo|esto|eso|cosas|\w+[aei]rl[oa]s?|l[oa]s? \w+o)$|\b(i|to|como|quiero|puedo|se) \w+$/;
/** Stands for a kind, or for no object. */
const KIND = 'KIND';
const HELM = 'helm charts?';
const MANIFEST = ['nano FILE', 'kubectl apply -f FILE'];

/** Each need is a list of words, of which the sentence must have one. A word is a regular expression, with `_` for a space. */
type Row = readonly [needs: readonly string[], forms: string | readonly string[], term?: string];

/** The first row counts whose words the sentence has. KIND and KINDS in a form are the kind that it names. */
// biome-ignore format: a table reads best with one row a line
const ROWS: readonly Row[] = [
  [['exit leave get_out salir salgo', 'pod container contenedor node nodo ssh machine maquina'], 'exit'],
  [[HELM, DELETE], 'helm uninstall RELEASE'],
  [[HELM, 'uninstall desinstal\\w+'], 'helm uninstall RELEASE'],
  [[HELM, 'back rollback undo volver vuelvo revert\\w*'], 'helm rollback RELEASE REVISION'],
  [[HELM, CHANGE], 'helm upgrade RELEASE CHART --set KEY=VALUE'],
  [[HELM, 'install instal[ao]r?'], 'helm install RELEASE CHART'],
  [[HELM, SEE], 'helm list'],
  [['logs?', 'kubelet containerd'], ['ssh NODE', 'journalctl -u UNIT']],
  [['restart reinici\\w+', 'kubelet containerd'], ['ssh NODE', 'systemctl restart UNIT']],
  [['logs? registros?', 'previous before crashed anterior(?:es)? antes'], 'kubectl logs POD --previous'],
  [['logs? registros? printed prints imprim\\w+'], 'kubectl logs POD'],
  [['ssh into onto enter connect entr(?:ar|o|a) conect\\w+', 'nodes? nodos? machines? maquinas?'], 'ssh NODE'],
  [['shell terminal bash into enter entr(?:ar|o|a) meterme (?:get|go)_inside', POD], 'kubectl exec -it POD -- sh'],
  [['inside dentro exec (?:commands?|comandos?)_(?:in|en)', POD], 'kubectl exec POD -- COMMAND'],
  [['roll_?back undo revert\\w* back previous deshac\\w+ deshago volver vuelvo anterior', WORKLOAD], 'kubectl rollout undo deployment/NAME'],
  [['roll_?back'], 'kubectl rollout undo deployment/NAME'],
  [['restart reinici\\w+', WORKLOAD], 'kubectl rollout restart deployment/NAME'],
  [['rollouts?', SEE], 'kubectl rollout status deployment/NAME'],
  [['scales? escal\\w+ (?:more|fewer|less|mas|menos)_(?:pods|replicas|copies|copias) (?:have|run|to|haya|tener|a)_\\d+_pods'], 'kubectl scale deployment NAME --replicas=N'],
  [['replicas? copies copias number_of_pods numero_de_pods', `${CHANGE} ${GIVE} ${CREATE} have increase reduce tener want need quiero sub\\w+ baj\\w+ aument\\w+`], 'kubectl scale deployment NAME --replicas=N'],
  [['images? imagen(?:es)? version', CHANGE], 'kubectl set image deployment/NAME CONTAINER=IMAGE'],
  [['(?:ports?|puertos?)(?!.*(?:pod|cont|depl|despl|probe|sonda))', CHANGE], ['kubectl delete service NAME', 'kubectl expose deployment NAME --port=PORT --target-port=PORT']],
  [['expose expon\\w+ publish publicar reachable accesible'], 'kubectl expose deployment NAME --port=PORT'],
  [['(?:a|the|new|un|el)_(?:services?|servicios?)', CREATE], 'kubectl expose deployment NAME --port=PORT'],
  [['reach call test curl llam\\w+ probar pruebo acced\\w+', 'services? servicios?'], 'kubectl exec POD -- curl SERVICE', 'Service'],
  [[LABEL, 'by with filter select only por con filtr\\w+ solo', DELETE], 'kubectl delete KINDS -l KEY=VALUE'],
  [[LABEL, 'by with filter select only por con filtr\\w+ solo'], 'kubectl get KINDS -l KEY=VALUE'],
  [[LABEL, DELETE], 'kubectl label KIND NAME KEY-'],
  [[LABEL, CHANGE], 'kubectl label KIND NAME KEY=VALUE --overwrite'],
  [[LABEL, SEE], 'kubectl get KINDS --show-labels', 'label'],
  [[LABEL], 'kubectl label KIND NAME KEY=VALUE'],
  [['(?:all|every|todos)_(?:the_|los_)?(?:namespaces?|espacios)', 'in of across from en de'], 'kubectl get KINDS -A'],
  [[NAMESPACE, 'another other different switch change in otro cambi\\w+ en', `${SEE} switch ${CHANGE}`], 'kubectl get KINDS -n NAMESPACE'],
  [['cpu memory memoria', 'uses? using usage consum\\w+ usan? uso gasta'], 'kubectl top pods'],
  [['probes? sondas? readiness liveness', GIVE], MANIFEST, 'probe'],
  [['limits? limites? limitar limito requests? cpu memory memoria', `${GIVE} ${CHANGE} i_limit limitar limito`], MANIFEST, 'limit'],
  [['volumes? volumen(?:es)?', GIVE], MANIFEST, 'volume'],
  [['variables? env', GIVE], MANIFEST, 'ConfigMap'],
  [['permissions? allowed permisos?', SEE], 'kubectl auth can-i VERB KINDS --as=USER'],
  [['decode decodific\\w+ base64'], 'echo TEXT | base64 -d', 'Secret'],
  [['values? valor(?:es)? contents? contenido passwords? contrase[nñ]as?', 'secrets? secretos?', READ], ['kubectl get secret NAME -o yaml', 'echo TEXT | base64 -d'], 'Secret'],
  [['passwords? contrase[nñ]as?', `${GIVE} ${CREATE} store guard\\w+`], 'kubectl create secret generic NAME --from-literal=KEY=VALUE', 'Secret'],
  [['changes? cambios? file yaml archivo', 'cluster effect efecto'], 'kubectl apply -f FILE'],
  [['fields? campos?', READ], 'kubectl explain KIND.FIELD'],
  [['apply applies aplic(?:ar|o|a)(?:l[oa]s?)?'], 'kubectl apply -f FILE'],
  [[FILE, SEE, POD], 'kubectl get KIND NAME -o yaml'],
  [[FILE, SEE, 'of de del', KIND], 'kubectl get KIND NAME -o yaml'],
  [[FILE, CREATE, 'from desde partir con with'], 'kubectl apply -f FILE'],
  [[FILE, `${CHANGE} open write create fix abr\\w+ escrib\\w+ cre(?:ar|o) corr[ei][gj]\\w+`], 'nano FILE'],
  [['files archivos ficheros', SEE], 'ls'],
  [[FILE, READ], 'cat FILE'],
  [['describe\\w* describ(?:ir|o) details? detalles? information info informacion events? eventos? wrong why por_que pasa', KIND], 'kubectl describe KIND NAME'],
  [['contents? contenido what_is_in whats_in que_(?:hay_en|tiene|contiene)', KIND], 'kubectl describe KIND NAME'],
  [['events? eventos? errors? errores', SEE], 'kubectl describe KIND NAME'],
  [['ips? address direccion (?:which|what|que|cual)_(?:node|nodo)', POD], 'kubectl get pods -o wide'],
  [['drain vaci\\w+ dren\\w+ empty', 'nodes? nodos?'], 'kubectl drain NODE --ignore-daemonsets'],
  [['watch vigil\\w+', KIND], 'kubectl get KINDS --watch'],
  [[DELETE, 'all every todos todas', KIND], 'kubectl delete KINDS --all'],
  [[DELETE, KIND], 'kubectl delete KIND NAME'],
  [[CHANGE, KIND], 'kubectl edit KIND NAME'],
  [['running corriendo', SEE], 'kubectl get KINDS'],
  [[CREATE, 'deployments? despliegues? deploy desplegar despliego'], 'kubectl create deployment NAME --image=IMAGE'],
  [[CREATE, 'config_?maps?'], 'kubectl create configmap NAME --from-literal=KEY=VALUE', 'ConfigMap'],
  [[CREATE, 'secrets? secretos?'], 'kubectl create secret generic NAME --from-literal=KEY=VALUE', 'Secret'],
  [[CREATE, 'cron_?jobs?'], 'kubectl create cronjob NAME --image=IMAGE --schedule=SCHEDULE', 'CronJob'],
  [[CREATE, 'jobs?'], 'kubectl create job NAME --image=IMAGE', 'Job'],
  [[CREATE, 'ingress'], 'kubectl create ingress NAME --rule=HOST/PATH=SERVICE:PORT', 'Ingress'],
  [[CREATE, 'role_?bindings?'], 'kubectl create rolebinding NAME --role=ROLE --user=USER', 'RBAC'],
  [[CREATE, 'roles? rol'], 'kubectl create role NAME --verb=VERB --resource=KINDS', 'RBAC'],
  [[CREATE, NAMESPACE], 'kubectl create namespace NAME'],
  [[CREATE, 'pods? containers? contenedor images? imagen'], 'kubectl run NAME --image=IMAGE'],
  [[SEE, KIND], 'kubectl get KINDS'],
  [[SEE, 'everything todo'], 'kubectl get all'],
];

/** Words for kinds that kubectl does not take. */
const KIND_WORDS: readonly (readonly [RegExp, string])[] = [
  [/^(containers?|contenedor(es)?)$/, 'pod'],
  [/^(nodos?|machines?|maquinas?)$/, 'node'],
  [/^servicios?$/, 'service'],
  [/^despliegues?$/, 'deployment'],
  [/^secretos?$/, 'secret'],
  [/^(volumes?|volumen(es)?)$/, 'pvc'],
];

/** @param sentence  in lower case, without accents or signs */
export function wishIn(sentence: string): Wish | undefined {
  const words = sentence.split(' ');
  const kinds = words.flatMap((word) => kindCalled(word) ?? []);
  const hasKind = kinds.length > 0 || NO_OBJECT.test(sentence);
  const row = ROWS.find(([needs]) => needs.every((need) => (need === KIND ? hasKind : hasOneOf(need, sentence))));
  if (!row) return undefined;
  const [needs, forms, term] = row;
  // After `-n` or `-A`, the namespace is the place and not the object.
  const kind = kinds.find(({ singular }) => singular !== 'namespace' || !/ -[nA]\b/.test(String(forms)));
  const filled = (form: string) =>
    form.replace(/\bKINDS?\b/, (word) => (word === 'KIND' ? kind?.singular : kind?.plural) ?? 'KIND');
  return {
    forms: [forms].flat().map(filled),
    term,
    isImperative: [...needs, READ, CREATE, DELETE, CHANGE, GIVE].some((need) => hasOneOf(need, words[0] ?? '')),
  };
}

function hasOneOf(words: string, sentence: string): boolean {
  return steadyRegex(` (?:${words.split(/\s+/).join('|').replaceAll('_', ' ')}) `).test(` ${sentence} `);
}

function kindCalled(word: string) {
  // These short names are also ordinary words.
  if (/^(no|ip|deploy|limits|events?)$/.test(word)) return undefined;
  return findKind(KIND_WORDS.find(([pattern]) => pattern.test(word))?.[1] ?? word);
}
