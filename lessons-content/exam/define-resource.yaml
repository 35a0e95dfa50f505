title: { en: Define a custom resource, es: Definir un recurso propio }
certs: [CKA/operators, CKAD/custom-resources]
weight: 7
study: [waiting-operator, unknown-spec-field]
skills: [custom-resources]
draw: { days: 3..30 }
namespace: <ns>
goals:
  definition:
    en: Create a CustomResourceDefinition for the namespaced kind `Backup` (plural `backups`) in the group `<group>.example.com`, version `v1`.
    es: Crea un CustomResourceDefinition para el kind `Backup` (plural `backups`), con namespace, en el grupo `<group>.example.com`, versión `v1`.
    check:
      like: { target: crd/backups.<group>.example.com, has: { spec: { scope: Namespaced, names: { kind: Backup }, versions: [{ name: v1, served: true }] } } }
  schema:
    en: The CRD’s schema has the integer field `spec.keepDays`.
    es: El esquema del CRD debe tener el campo `spec.keepDays`, de tipo entero.
    check:
      like:
        target: crd/backups.<group>.example.com
        has: { spec: { versions: [{ schema: { openAPIV3Schema: { properties: { spec: { properties: { keepDays: { type: integer } } } } } } }] } }
  object:
    en: Create the Backup `<name>` with `keepDays` set to <days>.
    es: Crea el Backup `<name>` con el valor <days> en `keepDays`.
    check: { like: { target: backups.<group>.example.com/<ns>/<name>, has: { spec: { keepDays: <days> } } } }
solutions:
  - |
    kubectl apply -f - <<EOF
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: { name: backups.<group>.example.com }
    spec:
      group: <group>.example.com
      scope: Namespaced
      names: { kind: Backup, plural: backups }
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
                  properties: { keepDays: { type: integer } }
    EOF
    kubectl wait --for=condition=Established crd/backups.<group>.example.com
    kubectl -n <ns> apply -f - <<EOF
    apiVersion: <group>.example.com/v1
    kind: Backup
    metadata: { name: <name> }
    spec: { keepDays: <days> }
    EOF
alsoWrong: { Namespaced: Cluster }
