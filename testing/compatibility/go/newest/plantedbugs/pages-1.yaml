apiVersion: example.com/v1
kind: Site
metadata: {name: web}
spec: {pages: 1}
