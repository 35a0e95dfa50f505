title: { en: The documentation of a custom resource, es: La documentación de un recurso propio }
certs: [CKA/operators, CKAD/custom-resources]
weight: 4
study: [kind-not-found, waiting-operator]
skills: [custom-resources]
draw: { field other: [policy, rules, lifecycle, options], needed optional: [daily, weekly, monthly] }
settle: 2s
setup: |
  kubectl create -f - <<EOF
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
                properties:
                  source: { type: string, description: The claim to copy. }
                  <field>:
                    type: object
                    description: How many old copies are kept.
                    required: [<needed>]
                    properties:
                      <needed>: { type: integer, description: The number of <needed> copies. }
                      <optional>: { type: integer, description: The number of <optional> copies. }
                  <other>:
                    type: object
                    description: How the copies are compressed.
                    required: [format]
                    properties:
                      format: { type: string, description: The name of the algorithm. }
  EOF
text:
  en: An operator has added the kind Backup. One field of its `spec` says how many old copies are kept.
  es: Un operador ha añadido el kind Backup. Un campo de su `spec` dice cuántas copias antiguas se conservan.
goals:
  saved:
    en: Save the documentation of that field, as `kubectl` prints it by default, to `/opt/<file>.txt`.
    es: Guarda en `/opt/<file>.txt` la documentación de ese campo, tal como la imprime `kubectl` por defecto.
    check:
      succeeds: |
        seen=$(cat /opt/<file>.txt) || missing /opt/<file>.txt
        text=$(kubectl explain backup.spec.<field>) ||
          found "The command kubectl explain says %s." "El comando kubectl explain dice %s."
        [ "$text" = "$seen" ] ||
          found "The file /opt/<file>.txt is not the output of kubectl explain backup.spec.<field>. They differ in %s." \
            "El archivo /opt/<file>.txt no es la salida de kubectl explain backup.spec.<field>. Difieren en %s." \
            "$(echo "$text" | grep -vxFf /opt/<file>.txt || grep -vxF "$text" /opt/<file>.txt)"
  required:
    en: Write the name of the one field that is required inside it to `/opt/answer`.
    es: Escribe en `/opt/answer` el nombre del único campo que es obligatorio dentro de él.
    check: { answer: { is: <needed> } }
solutions:
  - |
    kubectl explain backup.spec
    kubectl explain backup.spec.<field> > /opt/<file>.txt
    echo <needed> > /opt/answer
alsoRight: { "explain backup.spec.<field>": "explain backups.spec.<field> --api-version=<group>.example.com/v1" }
alsoWrong: { "backup.spec.<field>": backup.spec }
