spec:
  containers:
    - name: <role>
      env:
        - {name: TRIVET_CONSUL_PORT, value: "8500"}
      ports:
        - {name: consul, containerPort: 8500}
