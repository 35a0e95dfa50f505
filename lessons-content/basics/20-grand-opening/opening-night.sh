# Replaces every pod of booking, while the laptop books a table every four seconds.
kubectl rollout restart deployment/booking -n shop
for i in $(seq 10); do
  sleep 4
  if curl -sf -m 2 book.cafe.example >/dev/null; then printf 'booked '; else printf 'FAIL '; fi
done
echo
