title: { en: "Who uses more than it reserves?", es: "¿Quién usa más de lo que reserva?" }
skills: [resources]
study: [requests-and-limits]
minutes: 3
find: [<first>, <second>]
cluster: |
  workers: 1
  addons: { metricsServer: true }
  images:
    shop/<first>:1.0: { logs: [started], memory: 210Mi }
    shop/<second>:1.0: { logs: [started], memory: 90Mi }
    shop/<third>:1.0: { logs: [started], memory: 400Mi }
    shop/<fourth>:1.0: { logs: [started], memory: 150Mi }
    shop/<fifth>:1.0: { logs: [started], memory: 40Mi }
setup: |
  start() {
    echo "{ apiVersion: v1, kind: Pod, metadata: { name: $1 }, spec: { containers: [{ name: main, image: 'shop/$1:1.0', resources: { requests: { memory: $2 } } }] } }" | k create -f -
  }
  start <first> 128Mi; start <second> 64Mi; start <third> 512Mi; start <fourth> 256Mi; start <fifth> 64Mi
settle: 40s
picture: [node/node-1]
text:
  en: The node has less free memory than the scheduler believes. Of your five pods, some use more memory than they have reserved. Find out which.
  es: El nodo tiene menos memoria libre de lo que cree el scheduler. De tus cinco pods, algunos usan más memoria de la que tienen reservada. Averigua cuáles.
goals:
  written:
    en: "`answer.txt` names only the pods that use more than they reserved."
    es: Que `answer.txt` nombre solo los pods que usan más de lo reservado.
    check: { answer: { path: /root/answer.txt, names: [<first>, <second>] }, stableFor: 0s }
hints:
  - en: "`kubectl top` shows what pods really use. What they have reserved is their request."
    es: "`kubectl top` muestra lo que los pods usan de verdad. Lo que tienen reservado es su request."
  - en: "`kubectl describe node node-1` lists the requests of all its pods. Write the names with `echo` and `> answer.txt`."
    es: "`kubectl describe node node-1` lista los requests de todos sus pods. Escribe los nombres con `echo` y `> answer.txt`."
solutions:
  - |
    kubectl top pods
    kubectl describe pods | grep -E '^Name:|memory:'
    echo <first> <second> > answer.txt
alsoWrong: { "echo <first> <second>": "echo <third> <first>" }
note:
  en: The pod that uses most was not one of them. A request does not stop a container from using more, but the scheduler counts only the request.
  es: El pod que más usa no era uno de ellos. Un request no impide que un contenedor use más, pero el scheduler solo cuenta el request.
