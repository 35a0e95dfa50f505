/** The lesson that `new-lesson` creates. It works as it is. */
import { TRACKS } from '../../lessons/format/lesson/lesson.ts';
import { lessonSchema } from '../../lessons/format/schema/lesson-schema.ts';

/**
 * @param track  for a built-in lesson. That one gives the symptom alone, because the course has already explained its mechanism
 * @returns      file contents by name
 */
export function lessonTemplate(id: string, track?: string): Record<string, string> {
  const isBuiltIn = track !== undefined;
  const ifGuided = (text: string) => (isBuiltIn ? '' : text);
  return {
    'lesson.yaml': `# yaml-language-server: $schema=${isBuiltIn ? '../..' : '.'}/lesson.schema.json
# This lesson passes verify as it is. Change it step by step. ✎ marks what to change.
id: ${id}
# The chapter: a name of your own, or one of ${TRACKS.join(', ')}
track: ${track ?? 'proxy'}
level: 1                  # 1 easy, 2, 3 hard
minutes: 6
concepts: [Service, EndpointSlice, labels]
# ✎ the commands and terms that it introduces, and those that earlier lessons must have taught
teaches: { commands: [], terms: [EndpointSlice] }
needs: { commands: [kubectl get, kubectl -o, kubectl exec, kubectl edit, kubectl set], terms: [kubectl, label, pod, selector, Service, Deployment] }
certs: [CKA/services]
mode: ${(isBuiltIn ? 'symptom' : 'fix').padEnd(19)} # learn: the learner builds · worked: the solution is shown · faded: except its last part · fix: guided · symptom, incident: the symptom alone
world:
  cluster: small          # single small ha big lab bare cloud pair
  seed: 1
  manifests: [web.yaml]   # applied before the lesson starts
  breaks:                 # ✎ what breaks: a command, or a fault (fault: pause, …)
    - { at: 5s, run: "kubectl patch service web -p '{\\"spec\\":{\\"selector\\":{\\"app\\":\\"wbe\\"}}}'" }
picture: [pod/client, service/web]   # ✎ what is drawn; without it, that follows from the goals
marks:                    # ✎ the place of the cause in the scene, and at most eight words about it
  - { at: service/web, en: selector says app=wbe, es: el selector dice app=wbe }
changeLog:                # ✎ recent changes, as an on-call engineer would be told: true, but not the answer
  - { en: "11:30 service manifests cleaned up", es: "11:30 limpieza en los manifiestos de los Services" }
steps:
  - { id: look, show: [cluster, shell] }
${ifGuided(`  # ✎ evidence: command output that supports the answer
  - { id: suspect, ask: { options: [dns, selector, pod], answer: selector, evidence: ["app=wbe", "<unset> <unset>"] } }
`)}  - { id: fix, goals: [reachable] }
  - { id: debrief }
goals:                    # ✎ the outcome, never the command: any fix that works counts
  reachable: { reach: { from: pod/client, to: "http://web/", status: 200 }, stableFor: 5s }
forbid: [{ deleted: service/web }]
shortCuts: { recreate: remark, impostor: refuse }   # ✎ general wrong fixes that verify tries: refuse, remark or right
hints:                    # ✎ where to look, which field, which tool; goals: not given while these hold
  - { when: { run: "rollout restart" }, say: restarted }   # shown after this command
  - { say: where }
  - { say: field, goals: [reachable] }
solutions:                # ✎ at least two, where two exist
  - ["kubectl get service web -o wide", "kubectl set selector service web app=web"]
  - ["kubectl patch service web -p '{\\"spec\\":{\\"selector\\":{\\"app\\":\\"web\\"}}}'"]
weak:                     # ✎ fixes that work but leave a problem: the remark is shown
  - say: orphans
    keepsOpen: reachable  # the goal's sentence stays false; without this line, the fix counts
    when: [{ object: { target: service/web, path: spec.selector.app, equals: wbe } }]
    run: ["kubectl label pods -l app=web app=wbe --overwrite"]
decoys:                   # ✎ what people try first, and does not help
  - ["kubectl rollout restart deployment web"]
  - ["kubectl delete pod -l app=web --wait=false"]
`,
    ...(isBuiltIn ? {} : { 'lesson.schema.json': `${JSON.stringify(lessonSchema)}\n` }),
    'web.yaml': `apiVersion: apps/v1
kind: Deployment
metadata: { name: web }
spec:
  replicas: 2
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      containers:
        - { name: web, image: "nginx:1.27", ports: [{ containerPort: 80 }] }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec:
  selector: { app: web }
  ports: [{ port: 80 }]
---
apiVersion: v1
kind: Pod
metadata: { name: client }
spec:
  containers:
    - { name: client, image: "busybox:1.36", command: ["sleep", "infinity"] }
`,
    'en.md': `# ✎ A title that makes people curious
✎ One sentence: what the learner will find out.

## subject
✎ Services and their endpoints

## look
✎ What somebody on call would notice first, in two sentences. Commands that show the pods and the EndpointSlice:

\`\`\`sh
$ kubectl get pods,services
$ kubectl get endpointslices
\`\`\`

${ifGuided(`## suspect
✎ Which part do you suspect, and what did you see?

- **dns**: the name does not resolve
- **selector**: the Service finds no pod
- **pod**: the pods are not Ready

`)}## fix
=> ✎ What the outcome should be. Not how.

## success
✎ One sentence to keep, and the command that failed before.

\`\`\`sh
$ kubectl exec client -- wget -q -T 2 -O - http://web/
\`\`\`

## debrief
**Cause.** ✎ One or two sentences. The parts below open on request.

**How it works.** ✎ The mechanism that helps the next time.

**Then and now.** ✎ What was different some years ago.

**A real case.** ✎ In your own words, with its source.

## hint restarted
You restarted the pods. The new ones have the same labels: does the Service find them?

## hint where
✎ Where to look.

## hint field
✎ Compare \`spec.selector\` of the Service with the labels of the pods. \`kubectl edit service web\` opens it.

## weak orphans
✎ It answers. But these pods belong to no Deployment any more: when they die, nobody replaces them.

## goal reachable
The Service answers, from the pods of the Deployment.
`,
    'es.md': `# ✎ Un título que dé curiosidad
✎ Una frase: qué va a descubrir quien aprende.

## subject
✎ Services y sus endpoints

## look
✎ Lo primero que notaría alguien de guardia, en dos frases. Comandos que muestran los pods y el EndpointSlice:

\`\`\`sh
$ kubectl get pods,services
$ kubectl get endpointslices
\`\`\`

${ifGuided(`## suspect
✎ ¿De qué parte sospechas, y qué has visto?

- **dns**: el nombre no se resuelve
- **selector**: el Service no encuentra ningún pod
- **pod**: los pods no están listos

`)}## fix
=> ✎ Cómo debe quedar. No cómo se hace.

## success
✎ Una frase para recordar, y el comando que antes fallaba.

\`\`\`sh
$ kubectl exec client -- wget -q -T 2 -O - http://web/
\`\`\`

## debrief
**Causa.** ✎ Una o dos frases. Las partes siguientes se abren a petición.

**Cómo funciona.** ✎ El mecanismo que ayudará la próxima vez.

**Antes y ahora.** ✎ Qué era distinto hace unos años.

**Un caso real.** ✎ Con tus palabras, y con su fuente.

## hint restarted
Reiniciaste los pods. Los nuevos llevan las mismas etiquetas: ¿los encuentra el Service?

## hint where
✎ Dónde mirar.

## hint field
✎ Compara \`spec.selector\` del Service con las etiquetas de los pods. \`kubectl edit service web\` lo abre.

## weak orphans
✎ Responde. Pero esos pods ya no pertenecen a ningún Deployment: si mueren, nadie los reemplaza.

## goal reachable
Que el Service responda, desde los pods del Deployment.
`,
  };
}
