# Deployment
