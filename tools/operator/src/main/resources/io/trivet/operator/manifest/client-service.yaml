# Every node accepts reads and writes for any key.
apiVersion: v1
kind: Service
metadata:
  name: <name>
spec:
  selector: <selector>
  ports:
    - {name: http, port: 8000, targetPort: http}
    - <consulPort>
