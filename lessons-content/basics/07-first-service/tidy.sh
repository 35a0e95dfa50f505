# Sam prefers longer names.
kubectl set selector service web app=website
sleep 2
