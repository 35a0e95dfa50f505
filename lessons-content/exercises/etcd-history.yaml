title: { en: What does etcd remember?, es: ¿Qué recuerda etcd? }
skills: [etcd]
study: [etcd-full, etcd-lost-pages]
draw: { action: ["del /<key>", defrag, "compaction $NEW"] }
settle: 0s
picture: [api-server, etcd]
text:
  en: You write `red` to the key `/<key>` at revision `$OLD`, and `blue` at revision `$NEW`. Then you run `etcdctl <action>`. What do you get when you read the key at revision `$OLD`?
  es: Escribes `red` en la clave `/<key>` en la revisión `$OLD`, y `blue` en la revisión `$NEW`. Luego ejecutas `etcdctl <action>`. ¿Qué obtienes al leer la clave en la revisión `$OLD`?
options:
  old: { en: "the old value, `red`", es: "el valor antiguo, `red`", shows: "\"Value\" : \"red\"" }
  new: { en: "the new value, `blue`", es: "el valor nuevo, `blue`", shows: "\"Value\" : \"blue\"" }
  empty: { en: an empty result, es: un resultado vacío, shows: "\"Count\" : 0" }
  error: { en: an error message, es: un mensaje de error, shows: "has been compacted" }
run:
  - put() { ssh cp-1 etcdctl put /<key> $1 -w json | jq .header.revision; }; OLD=$(put red); NEW=$(put blue)
  - ssh cp-1 etcdctl <action>
  - ssh cp-1 etcdctl get /<key> --rev=$OLD -w fields 2>&1 | grep -E 'Value|Count|^Error'
hints:
  - { en: etcd overwrites nothing. Only one operation removes old versions., es: etcd no sobrescribe nada. Solo una operación elimina las versiones antiguas. }
note:
  en: Every write adds a revision, and so does a deletion. Only compaction removes old versions. Defragmentation then gives their space back to the disk.
  es: Cada escritura añade una revisión, y un borrado también. Solo la compactación elimina las versiones antiguas. Después, la desfragmentación devuelve su espacio al disco.
