title: { en: A password that got out, es: Una contraseña que se filtró }
skills: [secrets]
study: [first-secret]
minutes: 2
find: [<first>, <second>]
draw: { code a b c: 100..999 }
setup: |
  store() { k create secret generic $1 --from-literal=$2=<word>-$3; }
  store <first> password <code>; store <second> token <code>
  store <third> password <a>; store <fourth> token <b>; store <fifth> password <c>
settle: 1s
picture: [secret/<third>, secret/<fourth>, secret/<fifth>]
text:
  en: The password `<word>-<code>` has turned up on a public website. Nobody knows in which of the five Secrets it was used. Remove every Secret that holds it.
  es: La contraseña `<word>-<code>` ha aparecido en una web pública. Nadie sabe en cuáles de los cinco Secrets se usó. Borra todos los Secrets que la contengan.
goals:
  removed:
    en: The Secrets with the leaked password are gone; the rest are unchanged.
    es: Borrar los Secrets con la contraseña filtrada, sin tocar los demás.
    check:
      objects: { kind: secrets, where: { metadata: { name: { $any: [<first>, <second>] } } }, count: 0 }
      and:
        - objects: { kind: secrets, where: { stringData: { $any: [{ password: <word>-<a> }, { token: <word>-<b> }, { password: <word>-<c> }] } }, count: 3 }
      stableFor: 1s
hints:
  - en: "`kubectl get secrets -o yaml` shows all values, in base64. The password may be under any key."
    es: "`kubectl get secrets -o yaml` muestra todos los valores, en base64. La contraseña puede estar bajo cualquier clave."
  - en: Decode each value with `echo`, `|` and `base64 -d`. If you have deleted a wrong Secret, type `undo`.
    es: Decodifica cada valor con `echo`, `|` y `base64 -d`. Si borraste un Secret que no era, escribe `deshacer`.
solutions:
  - |
    kubectl get secrets -o yaml | grep -E ' (name|password|token):'
    echo -n <word>-<code> | base64
    kubectl delete secret <first> <second>
alsoWrong: { " <second>": "" }
note:
  en: A search for the plain password finds nothing, because the values are shown in base64. The same text always has the same base64, so you can search for that.
  es: Buscar la contraseña en claro no encuentra nada, porque los valores se muestran en base64. El mismo texto siempre da el mismo base64, así que puedes buscar eso.
