spec:
  securityContext:
    # The group of the image's postgres user, which needs write access to the volume.
    fsGroup: 999
    fsGroupChangePolicy: OnRootMismatch
  containers:
    - name: worker
      env:
        - {name: TRIVET_POSTGRES_DISK, value: /disk}
      volumeMounts:
        # An empty directory shows how full the volume is, but none of PostgreSQL's files.
        - {name: data, mountPath: /disk, subPath: empty, readOnly: true}
  initContainers:
    # The restart policy makes this container a sidecar: it starts before the worker and stops after it.
    - name: postgres
      restartPolicy: Always
      image: <spec.postgres.sidecar.image>
      # Only this pod can connect.
      args: [postgres, <postgresOptions>, --listen_addresses=127.0.0.1]
      terminationMessagePolicy: FallbackToLogsOnError
      env:
        - {name: POSTGRES_USER, value: trivet}
        - name: POSTGRES_PASSWORD
          valueFrom: {secretKeyRef: {name: <passwordSecret>, key: password}}
        - {name: POSTGRES_INITDB_ARGS, value: --data-checksums}
        # A subdirectory, because the volume's root may contain lost+found.
        - {name: PGDATA, value: /var/lib/postgresql/data/pgdata}
      startupProbe:
        # TCP, because the Unix socket already accepts connections while the database is being initialized.
        exec: {command: [pg_isready, -q, -h, 127.0.0.1, -U, trivet]}
        timeoutSeconds: 4
        periodSeconds: 2
        # Crash recovery can take a long time and must not be interrupted.
        failureThreshold: 900
      resources: <spec.postgres.sidecar.resources>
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
    - {name: postgres-run, emptyDir: {sizeLimit: 1Mi}}
    - {name: postgres-tmp, emptyDir: {sizeLimit: 64Mi}}
    - {name: postgres-shm, emptyDir: {medium: Memory, sizeLimit: 64Mi}}
