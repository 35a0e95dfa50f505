# Sam's release of the website.
kubectl set image deployment/web site=cafe/web:3.0
sleep 15
