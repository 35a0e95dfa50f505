title: { en: An AppArmor profile, es: Un perfil de AppArmor }
skills: [pod-security]
study: [one-node-refuses]
hardening: 8
minutes: 4
find: [<profile>]
settle: 6s
setup: |
  ssh node-1 'mkdir -p /etc/apparmor.d; cat > /etc/apparmor.d/<file>' <<EOF
  #include <tunables/global>
  profile k8s-<profile> flags=(attach_disconnected) {
    #include <abstractions/base>
    file,
    signal,
    deny /etc/** w,
  }
  EOF
  k create deployment <app> --image=busybox:1.37 -- sh -c 'trap exit TERM; sleep infinity & wait'
picture: [deployment/<app>]
text:
  en: The file `/etc/apparmor.d/<file>` on `node-1` holds an AppArmor profile that forbids writing to `/etc`. `apparmor_parser` loads such a file into the kernel. A pod chooses a loaded profile with `appArmorProfile` in its `securityContext`.
  es: El archivo `/etc/apparmor.d/<file>` de `node-1` contiene un perfil de AppArmor que prohíbe escribir en `/etc`. `apparmor_parser` carga un archivo así en el kernel. Un pod elige un perfil cargado con `appArmorProfile` en su `securityContext`.
goals:
  loaded:
    en: The profile is loaded on `node-1`, and enforced.
    es: El perfil cargado en `node-1`, en modo enforce.
    check: { succeeds: "ssh node-1 cat /sys/kernel/security/apparmor/profiles | grep -qxF 'k8s-<profile> (enforce)'", stableFor: 1s }
  confined:
    en: The pod of the Deployment `<app>` is Ready, and runs with the profile.
    es: El pod del Deployment `<app>` listo, con el perfil aplicado.
    check:
      like: { target: deployment/<app>, ready: true, has: { spec: { template: { $has: k8s-<profile> } } } }
      and:
        - succeeds: kubectl exec deployment/<app> -- cat /proc/1/attr/current | grep -q k8s-<profile>
        - succeeds: "! kubectl exec deployment/<app> -- touch /etc/probe"
      stableFor: 1s
hints:
  - en: Load the file on the node, and read it. The name of the profile follows the word `profile`; `aa-status` lists the loaded ones.
    es: Carga el archivo en el nodo, y léelo. El nombre del perfil sigue a la palabra `profile`; `aa-status` lista los cargados.
  - en: "`appArmorProfile` needs `type: Localhost`, and the name of the profile in `localhostProfile`."
    es: "`appArmorProfile` necesita `type: Localhost`, y el nombre del perfil en `localhostProfile`."
solutions:
  - |
    ssh node-1 apparmor_parser /etc/apparmor.d/<file>
    ssh node-1 aa-status
    kubectl patch deployment <app> -p '
    spec:
      template:
        spec:
          securityContext:
            appArmorProfile: { type: Localhost, localhostProfile: k8s-<profile> }'
alsoWrong: { "localhostProfile: k8s-<profile>": "localhostProfile: <file>" }
note:
  en: A pod names an AppArmor profile by its name, and a seccomp profile by its file. Kubernetes copies neither to the nodes, so each node needs it beforehand.
  es: Un pod nombra un perfil de AppArmor por su nombre, y uno de seccomp por su archivo. Kubernetes no copia ninguno a los nodos, así que cada nodo debe tenerlo antes.
