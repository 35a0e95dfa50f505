title: { en: Run an image with another command, es: Ejecutar una imagen con otro comando }
certs: [CKAD/images]
weight: 4
study: [exit-128, who-runs-this]
skills: [pods, crashing-pods]
draw: { tag: ["1.26", "1.27", "1.28"], policy: [Always, IfNotPresent] }
namespace: <ns>
setup: kubectl -n <ns> create secret docker-registry <spare> --docker-server=old.example.com --docker-username=old --docker-password=old
settle: 0s
goals:
  secret:
    en: Create the registry Secret `<secret>` for the server `registry.example.com`, the user `<user>` and the password `<password>`.
    es: Crea el Secret de registro `<secret>` para el servidor `registry.example.com`, el usuario `<user>` y la contraseña `<password>`.
    check:
      succeeds: |
        config=$(kubectl -n <ns> get secret <secret> -o jsonpath='{.data.\.dockerconfigjson}' | base64 -d)
        echo "$config" | jq -e '.auths["registry.example.com"] | .username == "<user>" and .password == "<password>"' ||
          found "Its server, user and password are %s, not registry.example.com <user> <password>." \
            "Su servidor, usuario y contraseña son %s, no registry.example.com <user> <password>." \
            "$(echo "$config" | jq -r '.auths | to_entries[] | .key, .value.username, .value.password')"
      and: [{ like: { target: secret/<ns>/<secret>, has: { type: kubernetes.io/dockerconfigjson } } }]
  pod:
    en: Create the pod `<app>` from `nginx:<tag>`, with that pull secret and the pull policy <policy>.
    es: Crea el pod `<app>` con `nginx:<tag>`, ese pull secret y la pull policy <policy>.
    check:
      like: { target: pod/<ns>/<app>, has: { spec: { imagePullSecrets: [{ name: <secret> }], containers: [{ image: "nginx:<tag>", imagePullPolicy: <policy> }] } } }
  command:
    en: Replace the image’s entrypoint, so that the pod runs `sleep 3600`.
    es: Sustituye el entrypoint de la imagen, de modo que el pod ejecute `sleep 3600`.
    check:
      like:
        target: pod/<ns>/<app>
        ready: true
        has: { spec: { containers: [{ $any: [{ command: [{ $has: sleep }, 3600] }, { command: [{ $any: [sleep 3600, exec sleep 3600] }] }] }] } }
    diagnosis: |
      pod=$(kubectl -n <ns> get pod <app> -o json) || exit
      seen=$(echo "$pod" | jq -r '.spec.containers[0] | .command + .args // [] | join(" ")')
      echo "$pod" | jq -e '.spec.containers[0].command' ||
        found "The container has no command, so the entrypoint of the image still runs. As args, it gets %s." \
          "El contenedor no tiene command, así que sigue corriendo el entrypoint de la imagen, con los args %s." "$seen"
      [[ $seen == *'sleep 3600' ]] ||
        found "The container runs %s, not sleep 3600." \
          "El contenedor ejecuta %s, no sleep 3600." "$seen"
solutions:
  - |
    kubectl -n <ns> create secret docker-registry <secret> --docker-server=registry.example.com --docker-username=<user> --docker-password=<password>
    kubectl -n <ns> run <app> --image=nginx:<tag> --image-pull-policy=<policy> --overrides='{"spec":{"imagePullSecrets":[{"name":"<secret>"}]}}' --command -- sleep 3600
alsoRight: { sleep 3600: sh -c 'sleep 3600' }
alsoWrong: { " --command": "", sleep 3600: sleep 36000 }
note:
  en: The field `command` replaces the image’s entrypoint; `args` replaces only its arguments.
  es: El campo `command` sustituye el entrypoint de la imagen; `args` solo sustituye sus argumentos.
