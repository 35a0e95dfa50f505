title: { en: Restart only the container, es: Reiniciar solo el contenedor }
skills: [kubelet]
study: [kubelet]
minutes: 2
settle: 10s
setup: |
  k run <app> --image=nginx:1.27
  k run <other> --image=nginx:1.27
picture: [pod/<app>, nodes]
text:
  en: The pod `<app>` on `node-1` needs a restart, but it must keep its address. It has no Deployment. Use `crictl` on its node, and leave `<other>` alone.
  es: El pod `<app>`, en `node-1`, necesita un reinicio, pero debe conservar su dirección. No tiene Deployment. Usa `crictl` en su nodo y no toques `<other>`.
goals:
  restarted:
    en: "`<app>` is Ready with a new container, in its first sandbox."
    es: "`<app>` listo con un contenedor nuevo, en su primer sandbox."
    check:
      like: { target: pod/<app>, ready: true }
      and:
        - succeeds: |
            restarts() { kubectl get pod $1 -o jsonpath='{..restartCount}'; }
            [ "$(restarts <app>)" != 0 ] || found 'The container of <app> has not restarted.' 'El contenedor de <app> no se ha reiniciado.'
            [ "$(restarts <other>)" = 0 ] || found 'The container of <other> has restarted too.' 'El contenedor de <other> también se ha reiniciado.'
            ! kubectl get events | grep -q 'SandboxChanged.*pod/<app> ' || found 'The pod <app> has a new sandbox.' 'El pod <app> tiene un sandbox nuevo.'
hints:
  - en: The sandbox holds the address, and the kubelet replaces a container that has stopped.
    es: La dirección es del sandbox, y el kubelet reemplaza un contenedor que se ha detenido.
  - en: On the node, `crictl ps` lists the containers with their ids, and `crictl stop` takes an id.
    es: En el nodo, `crictl ps` lista los contenedores con sus ids, y `crictl stop` recibe un id.
solutions:
  - ssh node-1 'crictl stop $(crictl ps -q --name "^<app>$")'
decoys:
  - ssh node-1 'crictl stopp $(crictl pods -q --name "^<app>$")'
  - kubectl delete pod <app>; kubectl run <app> --image=nginx:1.27
note:
  en: The kubelet saw that the container had stopped, and started a new one in the same sandbox. No controller took part, and the pod kept its address.
  es: El kubelet vio que el contenedor se había detenido y arrancó otro en el mismo sandbox. No intervino ningún controlador, y el pod conservó su dirección.
