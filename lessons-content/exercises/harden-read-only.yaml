title: { en: A container that cannot be changed, es: Un contenedor que no se puede cambiar }
skills: [pod-security]
study: [who-runs-this]
hardening: 4
minutes: 3
draw: { parent: [/var/cache, /var/lib, /run] }
settle: 6s
setup: |
  k create deployment <app> --image=busybox:1.37 -- sh -c 'set -e; trap exit TERM; mkdir -p <parent>/<dir>; while true; do date > <parent>/<dir>/alive; sleep 20 & wait; done'
picture: [deployment/<app>]
text:
  en: An intruder in the pod of the Deployment `<app>` could replace its programs. `readOnlyRootFilesystem` in a container's `securityContext` prevents that. The application itself writes only to `<parent>/<dir>`.
  es: Un intruso en el pod del Deployment `<app>` podría reemplazar sus programas. `readOnlyRootFilesystem`, en el `securityContext` de un contenedor, lo impide. La aplicación solo escribe en `<parent>/<dir>`.
goals:
  locked:
    en: The root file system of `<app>` is read-only, and the application still writes its file.
    es: Que el sistema de archivos raíz de `<app>` sea de solo lectura y la aplicación siga escribiendo su archivo.
    check:
      like:
        target: deployment/<app>
        ready: true
        has: { spec: { template: { spec: { containers: [{ name: busybox, securityContext: { readOnlyRootFilesystem: true } }] } } } }
      and: [{ succeeds: kubectl exec deployment/<app> -- test -s <parent>/<dir>/alive }]
      stableFor: 3s
hints:
  - en: The field belongs to the `securityContext` of the container, not to that of the pod. If the new pod crashes, read its log.
    es: El campo va en el `securityContext` del contenedor, no en el del pod. Si el pod nuevo falla, lee su log.
  - en: Volumes stay writable. Add an `emptyDir` to the pod's `volumes`, and mount it at that directory with `volumeMounts`.
    es: En los volúmenes se puede seguir escribiendo. Añade un `emptyDir` a los `volumes` del pod, y móntalo en ese directorio con `volumeMounts`.
solutions:
  - |
    kubectl patch deployment <app> -p '
    spec:
      template:
        spec:
          volumes: [{ name: scratch, emptyDir: {} }]
          containers:
            - name: busybox
              securityContext: { readOnlyRootFilesystem: true }
              volumeMounts: [{ name: scratch, mountPath: <parent>/<dir> }]'
alsoWrong: { "mountPath: <parent>/<dir>": "mountPath: /tmp" }
note:
  en: Most programs write somewhere. Make the root file system read-only, and give each such directory an `emptyDir`.
  es: Casi todos los programas escriben en algún sitio. Deja la raíz en solo lectura, y dale un `emptyDir` a cada uno de esos directorios.
