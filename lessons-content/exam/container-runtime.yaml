title: { en: Ask the container runtime, es: Consultar el runtime de contenedores }
certs: [CKA/extension-interfaces, CKA/container-output]
weight: 4
study: [kubelet-is-fine, logs-time-out]
skills: [kubelet]
draw: { node: [node-1, node-2], code: 1000..9999 }
cluster: "workers: 2"
namespace: <ns>
setup: |
  k run <app> --image=busybox:1.37 --overrides='{"spec":{"nodeName":"<node>"}}' -- sh -c 'echo started job <code>; sleep infinity'
  k run <other> --image=nginx:1.27 --overrides='{"spec":{"nodeName":"<node>"}}'
text:
  en: Find the node of the pod `<app>`, and use `crictl` there. Write both files on `laptop`.
  es: Busca el nodo del pod `<app>` y usa `crictl` allí. Escribe los dos archivos en `laptop`.
goals:
  id:
    en: Write the ID of the pod’s container, short or long, to `/opt/answer`.
    es: Escribe el ID del contenedor del pod, corto o largo, en `/opt/answer`.
    check:
      succeeds: |
        id=$(cat /opt/answer) || missing /opt/answer
        real=$(kubectl -n <ns> get pod <app> -o jsonpath='{.status.containerStatuses[0].containerID}')
        [ ${#id} -ge 12 ] && [[ $real == containerd://"${id#containerd://}"* ]] ||
          found "The file /opt/answer says %s, but the container has the ID ${real:13:13}." \
            "El archivo /opt/answer dice %s, pero el contenedor tiene el ID ${real:13:13}." \
            "$(lines /opt/answer)"
  log:
    en: Write that container’s log to `/opt/<app>.log`.
    es: Escribe el log de ese contenedor en `/opt/<app>.log`.
    check: { answer: { path: /opt/<app>.log, is: started job <code> } }
solutions:
  - |
    kubectl -n <ns> get pod <app> -o wide
    ssh <node> crictl ps -q --name <app> > /opt/answer
    ssh <node> crictl logs $(cat /opt/answer) > /opt/<app>.log
alsoWrong: { "ps -q --name <app> > /opt/answer": "ps -q > /opt/answer" }
