title: { en: A security context, es: Un security context }
certs: [CKAD/security-contexts]
weight: 5
study: [pod-security, who-runs-this, one-node-refuses]
skills: [pod-security]
draw: { user group: 1001..1999, capability: [NET_BIND_SERVICE, NET_ADMIN, SYS_TIME] }
namespace: <ns>
setup: k create deployment <app> --image=busybox:1.37 -- sh -c 'trap exit TERM; sleep infinity & wait'
text:
  en: Change the Deployment `<app>`. Its pod must be Ready afterwards.
  es: Modifica el Deployment `<app>`. Después, su pod debe estar listo.
goals:
  user:
    en: The process runs as user <user> and group <group>.
    es: El proceso debe correr con el usuario <user> y el grupo <group>.
    check:
      succeeds: |
        seen=$(kubectl -n <ns> exec deployment/<app> -- sh -c 'echo $(id -u):$(id -g)')
        echo "$seen" | grep -qx <user>:<group> ||
          found "For user and group, the pod gives %s, not <user>:<group>." "Como usuario y grupo, el pod da %s, no <user>:<group>." "$seen"
  locked:
    en: The root file system is read-only, and the process cannot gain privileges.
    es: El sistema de archivos raíz debe ser de solo lectura, y el proceso no debe poder ganar privilegios.
    check:
      like:
        target: deployment/<ns>/<app>
        ready: true
        has: { spec: { template: { spec: { containers: [{ securityContext: { readOnlyRootFilesystem: true, allowPrivilegeEscalation: false } }] } } } }
  capabilities:
    en: Drop all capabilities, and add only `<capability>`.
    es: Quita todas las capabilities y añade solo `<capability>`.
    check:
      like:
        target: deployment/<ns>/<app>
        has: { spec: { template: { spec: { containers: [{ securityContext: { capabilities: { drop: [{ $any: [ALL, all] }], add: { $only: [<capability>] } } } }] } } } }
solutions:
  - |
    kubectl -n <ns> patch deployment <app> -p '
    spec:
      template:
        spec:
          securityContext: { runAsUser: <user>, runAsGroup: <group> }
          containers:
            - name: busybox
              securityContext:
                readOnlyRootFilesystem: true
                allowPrivilegeEscalation: false
                capabilities: { drop: [ALL], add: [<capability>] }'
alsoWrong: { runAsGroup: fsGroup }
