title: { en: Two containers on one port, es: Dos contenedores en un puerto }
certs: [CKA/container-output, CKAD/debugging, CKAD/multi-container-pods]
weight: 6
study: [last-words, silent-log]
skills: [sidecars]
draw: { port: 9001..9099 }
namespace: <ns>
settle: 20s
breaks: |
  k create deployment <app> --image=nginx:1.27 --dry-run=client -o json | jq '.spec.template.spec.containers = [
    {name: "<main>", image: "nginx:1.27"},
    {name: "<side>", image: "busybox:1.37", env: [{name: "PORT", value: "80"}], command: ["sh", "-c", "sleep 3; exec httpd -f -p $PORT"]}]' | k create -f -
text:
  en: One container of the Deployment `<app>` keeps failing.
  es: Un contenedor del Deployment `<app>` falla sin parar.
goals:
  log:
    en: Write that container’s log, and no other, to `/opt/answer`.
    es: Escribe en `/opt/answer` el log de ese contenedor, y de ningún otro.
    check:
      file: { host: laptop, path: /opt/answer }
      and:
        - succeeds: |
            grep -qi 'address.* in use' /opt/answer ||
              found '/opt/answer lacks the error of <side>; it holds %s.' 'A /opt/answer le falta el error de <side>; contiene %s.' "$(lines /opt/answer)"
            ! grep -q nginx /opt/answer ||
              found '/opt/answer also has the log of the container <main>.' '/opt/answer contiene también el log del contenedor <main>.'
  running:
    en: Change that container’s spec, so that it listens on port <port>. Both containers must be Ready.
    es: Cambia el spec de ese contenedor para que escuche en el puerto <port>. Los dos contenedores deben quedar listos.
    check:
      like: { target: deployment/<ns>/<app>, ready: true, has: { spec: { template: { spec: { containers: [{ name: <main> }, { name: <side>, $has: <port> }] } } } } }
      and:
        - succeeds: |
            kubectl -n <ns> exec deployment/<app> -c <side> -- nc -z 127.0.0.1 <port> ||
              found 'Nothing listens on port <port> in the pod of <app>.' 'Nada escucha en el puerto <port> del pod de <app>.'
    diagnosis: |
      object=$(kubectl -n <ns> get deployment <app> -o json) || exit
      read_spec() { echo "$object" | jq -er ".spec.template.spec | $1"; }
      seen=$(read_spec '.containers[] | select(.name == "<side>" and (tostring | contains("<port>") | not)) | .command + .args // [] | join(" ")') && [ -n "$seen" ] &&
        found "The container <side> runs %s, and its spec never names the port <port>." \
          "El contenedor <side> ejecuta %s, y su spec no nombra el puerto <port>." "$seen"
solutions:
  - |
    kubectl -n <ns> logs deployment/<app> -c <side> --previous > /opt/answer
    kubectl -n <ns> set env deployment/<app> -c <side> PORT=<port>
alsoWrong: { -c <side> --previous: --all-containers }
