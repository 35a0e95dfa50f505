title: { en: How many ConfigMaps?, es: ¿Cuántos ConfigMaps? }
skills: [kustomize]
study: [nothing-restarts]
draw: { count: 2..3, disabled: ["false", "false", "true"] }
settle: 1s
setup: |
  mkdir <app>
  for n in $(seq <count>); do
    cat > <app>/kustomization.yaml <<EOF
  configMapGenerator:
  - name: <config>
    literals: [LEVEL=$n]
  generatorOptions:
    disableNameSuffixHash: <disabled>
  EOF
    kubectl apply -k <app>
  done
picture: [control-plane]
text:
  en: "A kustomization generates a ConfigMap, with `disableNameSuffixHash: <disabled>`. You have applied it <count> times, each with a new value. You change the value and apply it once more. How many of its ConfigMaps exist then?"
  es: "Una kustomization genera un ConfigMap, con `disableNameSuffixHash: <disabled>`. La aplicaste <count> veces, cada una con un valor nuevo. Cambias el valor y la aplicas otra vez. ¿Cuántos ConfigMaps suyos hay entonces?"
options:
  one: { en: 1 ConfigMap, es: 1 ConfigMap, shows: "ConfigMaps: 1" }
  two: { en: 2 ConfigMaps, es: 2 ConfigMaps, shows: "ConfigMaps: 2" }
  three: { en: 3 ConfigMaps, es: 3 ConfigMaps, shows: "ConfigMaps: 3" }
  four: { en: 4 ConfigMaps, es: 4 ConfigMaps, shows: "ConfigMaps: 4" }
run:
  - sed -i s/LEVEL=<count>/LEVEL=9/ <app>/kustomization.yaml
  - kubectl apply -k <app>
  - "echo ConfigMaps: $(kubectl get configmaps | grep -c <config>)"
hints:
  - en: Does a new value change the ConfigMap's name? And does `apply` ever delete something?
    es: ¿Un valor nuevo cambia el nombre del ConfigMap? ¿Y borra algo `apply` alguna vez?
note:
  en: With the hash, each new content is a new ConfigMap. `apply` leaves the old ones, so a rollback still finds its own. Without the hash, one ConfigMap is overwritten.
  es: Con el hash, cada contenido nuevo es otro ConfigMap. `apply` deja los viejos, así que un rollback aún encuentra el suyo. Sin el hash, se sobrescribe un único ConfigMap.
