title: { en: Find an image in all namespaces, es: Buscar una imagen en todos los namespaces }
certs: [CKA/rollouts, CKAD/cli-monitoring, CKAD/rolling-updates]
weight: 6
study: [first-namespace, rolling-update]
skills: [namespaces, rollouts]
draw: { stage otherStage: [dev, test, prod], old: ["1.25", "1.26"] }
setup: |
  deployment() {
    echo "--- {apiVersion: apps/v1, kind: Deployment, metadata: {namespace: $1, name: $2}, spec: {replicas: $3, selector: {matchLabels: {app: $2}},
      template: {metadata: {labels: {app: $2}}, spec: {containers: [{name: main, image: '$4'}], initContainers: [$5]}}}}" | sed 's/^--- /---\n/'
  }
  {
    for team in <first> <second> <third> <fourth> <fifth>; do
      for stage in dev test prod; do printf -- '---\n{apiVersion: v1, kind: Namespace, metadata: {name: %s}}\n' $team-$stage; done
      for stage in dev test prod; do deployment $team-$stage <web> 0 nginx:1.27; deployment $team-$stage <cache> 0 redis:7.4; done
    done
    deployment <first>-<stage> <app> 1 nginx:<old>
    deployment <second>-<otherStage> <stopped> 0 nginx:<old>
    deployment <third>-<stage> <prepared> 1 nginx:1.27 "{name: check, image: 'nginx:<old>', command: [nginx, -v]}"
    deployment <fourth>-<otherStage> <similar> 0 nginx:<old>-alpine
  } | kubectl create -f -
text:
  en: The image `nginx:<old>`, with exactly that tag, must no longer be used. Many Deployments are scaled to 0; they count too.
  es: La imagen `nginx:<old>`, con ese tag exacto, ya no debe usarse. Muchos Deployments están escalados a 0; también cuentan.
goals:
  found:
    en: Write the namespaces of the Deployments that use it in any container to `/opt/answer`.
    es: Escribe en `/opt/answer` los namespaces de los Deployments que la usan en algún contenedor.
    check: { answer: { names: [<first>-<stage>, <second>-<otherStage>, <third>-<stage>] } }
  replaced:
    en: Replace it there with `nginx:1.27`. Change no other image.
    es: Sustitúyela allí por `nginx:1.27`. No cambies ninguna otra imagen.
    check:
      like: { target: deployment/<first>-<stage>/<app>, ready: true, has: { spec: { template: { spec: { containers: [{ image: "nginx:1.27" }] } } } } }
      and:
        - like: { target: deployment/<third>-<stage>/<prepared>, ready: true }
        - succeeds: |
            images=$(kubectl get deployments -A -o json | jq '[.items[] | select(.metadata.namespace | test("-(dev|test|prod)$")) |
              (.metadata.namespace + "/" + .metadata.name) as $owner | .spec.template.spec | (.containers[], (.initContainers[]? | .init = true)) |
              {owner: $owner, init, image: (.image | sub("^(docker.io/)?(library/)?"; ""))}]')
            owners() { echo "$images" | jq -r --argjson init $1 '.[] | select(.image == "nginx:<old>" and .init == $init).owner'; }
            seen=$(owners null)
            [ -z "$seen" ] ||
              found "The image nginx:<old> is still in a container of %s." "La imagen nginx:<old> sigue en un contenedor de %s." "$seen"
            seen=$(owners true)
            [ -z "$seen" ] ||
              found "The image nginx:<old> is still in an init container of %s." "La imagen nginx:<old> sigue en un init container de %s." "$seen"
            counts=$(echo "$images" | jq 'map(.image) | group_by(.) | map({(.[0]): length}) | add')
            echo "$counts" | jq -e '. == {"nginx:1.27": 19, "nginx:<old>-alpine": 1, "redis:7.4": 15}' ||
              found "The images are now %s, not 19 nginx:1.27, 1 nginx:<old>-alpine, 15 redis:7.4." \
                "Las imágenes son %s, no 19 nginx:1.27, 1 nginx:<old>-alpine, 15 redis:7.4." \
                "$(echo "$counts" | jq -r 'to_entries | map("\(.value) \(.key)") | join(", ")')"
solutions:
  - |
    kubectl get deployments -A -o custom-columns='NS:.metadata.namespace,NAME:.metadata.name,IMAGES:..image' | grep -E 'nginx:<old>(,|$)' | tee found
    cut -d' ' -f1 found > /opt/answer
    kubectl -n <first>-<stage> set image deployment <app> main=nginx:1.27
    kubectl -n <second>-<otherStage> set image deployment <stopped> main=nginx:1.27
    kubectl -n <third>-<stage> set image deployment <prepared> check=nginx:1.27
alsoWrong: { "(,|$)": "", check=nginx: main=nginx }
note:
  en: "`-o wide` leaves out init containers, and a list of pods misses what is scaled to 0. The path `..image` finds the field at any depth."
  es: "`-o wide` omite los init containers, y una lista de pods no ve lo que está escalado a 0. La ruta `..image` encuentra el campo a cualquier profundidad."
