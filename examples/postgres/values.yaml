image: docker.io/library/postgres:18
storage: 10Gi
# Of the user postgres. It counts only at the first start.
password: ""
