# Replaces every pod of booking, while a customer books a table every three seconds.
kubectl rollout restart deployment/booking -n shop
for i in $(seq 12); do
  sleep 3
  if curl -sf -m 2 book.cafe.example >/dev/null; then printf 'booked '; else printf 'FAIL '; fi
done
echo
