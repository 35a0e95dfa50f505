title: { en: Discover and use a custom resource, es: Descubrir y usar un recurso propio }
certs: [CKA/operators, CKAD/custom-resources]
weight: 5
study: [waiting-operator, kind-not-found]
skills: [custom-resources]
draw: { version: [v1alpha1, v1beta1, v2], field: [maxLength, maxMessages, depth], size: 100..900 }
namespace: <ns>
settle: 2s
setup: |
  define() {
    kubectl create -f - <<EOF
  apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: { name: $2.$3.example.com }
  spec:
    group: $3.example.com
    scope: Namespaced
    names: { kind: $1, plural: $2 }
    versions:
      - name: <version>
        served: true
        storage: true
        schema:
          openAPIV3Schema:
            type: object
            properties:
              spec:
                type: object
                properties:
                  <field>: { type: integer, description: How many messages it holds. }
                  ttl: { type: integer, description: How many seconds a message is kept. }
  EOF
  }
  define Queue queues <group>; define Topic topics <group>; define Stream streams <other>
text:
  en: An operator has added the API group `<group>.example.com`.
  es: Un operador ha añadido el grupo de API `<group>.example.com`.
goals:
  names:
    en: Write the full names of that group’s CustomResourceDefinitions to `/opt/answer`.
    es: Escribe en `/opt/answer` los nombres completos de las CustomResourceDefinitions de ese grupo.
    check: { answer: { names: [queues.<group>.example.com, topics.<group>.example.com] } }
  object:
    en: Create the Queue `<name>`, which holds <size> messages. Its schema tells you the field.
    es: Crea la Queue `<name>`, con capacidad para <size> mensajes. Su esquema te dice el campo.
    check: { like: { target: queue/<ns>/<name>, has: { spec: { <field>: <size> } } } }
solutions:
  - |
    kubectl get crd -o name | grep <group> > /opt/answer
    kubectl explain queue.spec
    kubectl -n <ns> apply -f - <<EOF
    apiVersion: <group>.example.com/<version>
    kind: Queue
    metadata: { name: <name> }
    spec: { <field>: <size> }
    EOF
alsoRight: { "grep <group>": "grep <group> | cut -d/ -f2 | sort -r" }
alsoWrong: { " | grep <group>": "" }
