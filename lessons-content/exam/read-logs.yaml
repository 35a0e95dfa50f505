title: { en: Extract lines from logs, es: Extraer líneas de los logs }
certs: [CKAD/container-logs]
weight: 4
study: [inside-a-pod, last-words]
skills: [logs]
draw: { first second third fourth: 1000..9999 }
namespace: <ns>
setup: |
  k create secret generic <app> --from-literal=main.sh='echo INFO order <third>; echo ERROR order <first>; echo WARN order <fourth>; echo ERROR order <second>; sleep infinity' \
    --from-literal=side.sh='echo ERROR cache <third>; sleep infinity' --from-literal=init.sh='echo schema <fourth>'
  k run <app> --image=busybox:1.37 --dry-run=client -o json | jq '
    def run($name; $file): {name: $name, image: "busybox:1.37", command: ["sh", "/app/" + $file], volumeMounts: [{name: "app", mountPath: "/app"}]};
    .spec += {volumes: [{name: "app", secret: {secretName: "<app>"}}], initContainers: [run("<init>"; "init.sh")], containers: [run("<side>"; "side.sh"), run("<main>"; "main.sh")]}' |
    k create -f -
goals:
  errors:
    en: Write the lines with `ERROR` from the log of the container `<main>` in the pod `<app>` to `/opt/errors`.
    es: Escribe en `/opt/errors` las líneas con `ERROR` del log del contenedor `<main>` del pod `<app>`.
    check: { answer: { path: /opt/errors, is: ERROR order <first> ERROR order <second> } }
  init:
    en: Write the log of that pod’s init container to `/opt/answer`.
    es: Escribe en `/opt/answer` el log del init container de ese pod.
    check: { answer: { is: schema <fourth> } }
solutions:
  - |
    kubectl -n <ns> logs <app> -c <main> | grep ERROR > /opt/errors
    kubectl -n <ns> logs <app> -c <init> > /opt/answer
alsoWrong: { -c <main>: --all-containers }
