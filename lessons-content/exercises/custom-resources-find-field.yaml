title: { en: A kind that you have never seen, es: Un tipo que nunca has visto }
skills: [custom-resources]
study: [unknown-spec-field]
minutes: 2
find: [<kind>, <ns>, <name>, <field>]
draw: { kind: [Archive, Dump, Export], field other: [window, horizon, span, period], days: 10..60 }
settle: 2s
setup: |
  plural=$(echo <kind>s | tr A-Z a-z)
  kubectl create -f - <<EOF
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: { name: $plural.<group>.example }
  spec:
    group: <group>.example
    scope: Namespaced
    names: { kind: <kind>, plural: $plural }
    versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              properties:
                <field>: { type: integer, description: How many days a copy is kept. }
                <other>: { type: integer, description: How many days pass between two copies. }
  EOF
  kubectl create namespace <ns>
  sleep 2
  echo '{ apiVersion: <group>.example/v1, kind: <kind>, metadata: { name: <name> }, spec: { <field>: 7, <other>: 7 } }' | kubectl -n <ns> create -f -
picture: [control-plane]
text:
  en: A backup tool has added a kind in the API group `<group>.example`. The cluster has one object of that kind, in some namespace.
  es: Una herramienta de copias añadió un tipo en el grupo de API `<group>.example`. El clúster tiene un objeto de ese tipo, en algún namespace.
goals:
  kept:
    en: The tool's object keeps each copy for <days> days, and makes copies as often as before.
    es: Que el objeto de la herramienta conserve cada copia <days> días, y haga copias con la misma frecuencia.
    check:
      succeeds: >-
        kubectl get '<kind>/<name>' -n <ns> -o jsonpath='{.spec.<field>} {.spec.<other>}' | grep -qx '<days> 7'
      stableFor: 1s
hints:
  - en: "`kubectl get crd` lists the added kinds. `get -A` and `edit` work on them as on any other."
    es: "`kubectl get crd` lista los tipos añadidos. `get -A` y `edit` funcionan con ellos como con cualquier otro."
  - en: "`kubectl explain KIND.spec` says what each field means."
    es: "`kubectl explain TIPO.spec` dice qué significa cada campo."
solutions:
  - |
    kubectl get <kind> -A
    kubectl explain <kind>.spec
    kubectl -n <ns> patch <kind> <name> --type=merge -p '{"spec":{"<field>":<days>}}'
alsoWrong: { '"<field>"': '"<other>"' }
note:
  en: A CRD carries its own documentation. The API server publishes its schema, so `kubectl explain` works for kinds that kubectl has never seen.
  es: Un CRD trae su propia documentación. El API server publica su esquema, así que `kubectl explain` sirve con tipos que kubectl nunca ha visto.
