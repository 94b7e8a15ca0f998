apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: worker
spec:
  template:
    spec:
      securityContext:
        # The group of the image's postgres user, which needs write access to the volume.
        fsGroup: 999
        fsGroupChangePolicy: OnRootMismatch
      initContainers:
        # The restart policy makes this container a sidecar: it starts before the worker and stops after it.
        - name: postgres
          restartPolicy: Always
          image: postgres:17.12-trixie
          # Only this pod can connect.
          args: [postgres, -c, listen_addresses=127.0.0.1]
          env:
            - {name: POSTGRES_USER, value: trivet}
            - name: POSTGRES_PASSWORD
              valueFrom: {secretKeyRef: {name: trivet, key: postgres-password}}
            - {name: POSTGRES_INITDB_ARGS, value: --data-checksums}
            # Use a subdirectory, because the volume's root may contain lost+found.
            - {name: PGDATA, value: /var/lib/postgresql/data/pgdata}
          startupProbe:
            # Use TCP, because the Unix socket already accepts connections while the database is being initialized.
            exec: {command: [pg_isready, -q, -h, 127.0.0.1, -U, trivet]}
            timeoutSeconds: 4
            periodSeconds: 2
            # Crash recovery can take a long time and must not be interrupted.
            failureThreshold: 900
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {cpu: "2", memory: 256Mi}
          securityContext:
            runAsUser: 999
            runAsGroup: 999
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/postgresql/data}
            - {name: postgres-run, mountPath: /var/run/postgresql}
            - {name: postgres-tmp, mountPath: /tmp}
            - {name: postgres-shm, mountPath: /dev/shm}
      volumes:
        - name: postgres-run
          emptyDir: {sizeLimit: 1Mi}
        - name: postgres-tmp
          emptyDir: {sizeLimit: 64Mi}
        - name: postgres-shm
          emptyDir: {medium: Memory, sizeLimit: 64Mi}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources: {requests: {storage: 1Gi}}
