title: { en: A correct manifest is refused, es: Un manifiesto correcto rechazado }
skills: [custom-resources]
study: [unknown-spec-field]
minutes: 3
find: [<group>]
draw: { count: 4..9, schema: ["retries: { type: string }", "retries: { type: integer, maximum: 3 }", "retry: { type: integer }"] }
settle: 2s
breaks: |
  kubectl create -f - <<EOF
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: { name: pipelines.<group>.example }
  spec:
    group: <group>.example
    scope: Namespaced
    names: { kind: Pipeline, plural: pipelines }
    versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec: { type: object, properties: { branch: { type: string }, <schema> } }
  EOF
  for name in <old> <new>; do
    printf 'apiVersion: <group>.example/v1\nkind: Pipeline\nmetadata:\n  name: %s\nspec:\n  branch: main\n' $name > $name.yaml
  done
  echo '  retries: <count>' >> <new>.yaml
  sleep 2
  k create -f <old>.yaml
  rm <old>.yaml
picture: [pipeline/<old>, pipeline/<new>]
text:
  en: The manifest `<new>.yaml` is correct, and works in other clusters. This cluster refuses it. Do not change the file.
  es: El manifiesto `<new>.yaml` es correcto y funciona en otros clústeres. Este clúster lo rechaza. No cambies el archivo.
goals:
  stored:
    en: The Pipeline `<new>` exists as in the file, and the Pipeline `<old>` is still there.
    es: Que el Pipeline `<new>` exista tal como está en el archivo, y el Pipeline `<old>` siga ahí.
    check:
      like: { target: pipeline/<new>, has: { spec: { branch: main, retries: <count> } } }
      and:
        - exists: pipeline/<old>
        - succeeds: kubectl get pipeline <new> -o json | jq -e '.spec.retries == <count>'
        - file: { host: laptop, path: /root/<new>.yaml, has: "retries: <count>" }
      stableFor: 1s
hints:
  - en: Apply the file, and read the error. The rules for a custom kind are in its CRD.
    es: Aplica el archivo y lee el error. Las reglas de un tipo propio están en su CRD.
  - en: With `kubectl edit crd`, make the schema accept that value in `retries`. Deleting a CRD would delete all its objects.
    es: Con `kubectl edit crd`, haz que el esquema acepte ese valor en `retries`. Borrar un CRD borraría todos sus objetos.
solutions:
  - |
    SPEC=/spec/versions/0/schema/openAPIV3Schema/properties/spec
    kubectl patch crd pipelines.<group>.example --type=json -p "[{op: add, path: $SPEC/properties/retries, value: {type: integer}}]"
    sleep 2; kubectl apply -f <new>.yaml
decoys:
  - kubectl apply -f <new>.yaml --validate=false
note:
  en: "This cluster's CRD had `<schema>`. Change a CRD in place, because deleting it deletes every object of its kind."
  es: "El CRD de este clúster tenía `<schema>`. Modifica un CRD sin borrarlo, porque al borrarlo se borran todos los objetos de su tipo."
