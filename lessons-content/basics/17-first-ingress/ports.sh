# Sam finds two different port numbers confusing.
kubectl patch service web --type=json -p '[{"op":"replace","path":"/spec/ports/0/port","value":8080}]'
sleep 5
