title: { en: A kind without an operator, es: Un tipo sin operador }
skills: [custom-resources]
study: [unknown-spec-field]
draw: { field: ["size: 3", "size: 9", "replicas: 3"] }
settle: 2s
setup: |
  kubectl create -f - <<EOF
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: { name: caches.<group>.example }
  spec:
    group: <group>.example
    scope: Namespaced
    names: { kind: Cache, plural: caches }
    versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec: { type: object, properties: { size: { type: integer, maximum: 5 } } }
  EOF
  printf 'apiVersion: <group>.example/v1\nkind: Cache\nmetadata:\n  name: <name>\nspec:\n  <field>\n' > cache.yaml
picture: [crd/caches.<group>.example]
text:
  en: "A CRD defines the kind Cache. Its `spec` has one field, the integer `size`, of at most 5. No operator is installed. You apply a Cache whose `spec` is `<field>`. What does the API server do?"
  es: "Un CRD define el tipo Cache. Su `spec` tiene un solo campo, el entero `size`, de 5 como máximo. No hay ningún operador instalado. Aplicas un Cache cuyo `spec` es `<field>`. ¿Qué hace el API server?"
options:
  stored: { en: It stores the object, es: Guarda el objeto, shows: <name> created }
  value: { en: It refuses the value, es: Rechaza el valor, shows: Invalid value }
  field: { en: It refuses the field, es: Rechaza el campo, shows: unknown field }
  kind: { en: It refuses the kind, es: Rechaza el tipo, shows: no matches for kind }
run:
  - kubectl apply -f cache.yaml
hints:
  - en: The API server knows only the CRD. It never asks an operator.
    es: El API server solo conoce el CRD. Nunca le pregunta a un operador.
note:
  en: The API server checks fields and values against the CRD's schema, and stores what fits. Without an operator, nothing acts on the object.
  es: El API server comprueba campos y valores con el esquema del CRD, y guarda lo que encaja. Sin un operador, nadie actúa sobre el objeto.
