# ClusterPanel with PostgreSQL. Create the two secrets first. The panel runs as user 10001 and rejects a key that others can read.
# Without the first line, compose builds the image from the Dockerfile.
#   docker load --input clusterpanel-1.2.0-container-amd64.tar       # built by ./package
#   mkdir -m 700 secrets
#   openssl rand -base64 32 > secrets/master-key
#   openssl rand -hex 24 > secrets/database-password
#   chmod 600 secrets/* && sudo chown 10001 secrets/*
#   docker compose up -d && docker compose logs panel     # prints the setup code, and the SHA-256 of the panel's certificate
services:
  panel:
    image: clusterpanel
    build: .
    depends_on:
      database:
        condition: service_healthy
    environment:
      HOME: /data
      Panel__Listen: https://0.0.0.0:8443;http://localhost:8080
      Panel__DataDirectory: /data
      Panel__MasterKeyFile: /run/secrets/master-key
      Database__ConnectionString: Host=database;Database=clusterpanel;Username=clusterpanel
      Database__PasswordFile: /run/secrets/database-password
    ports:
      - "8443:8443"
    volumes:
      - panel:/data
    secrets:
      - master-key
      - database-password
    user: "10001:10001"
    read_only: true
    tmpfs:
      - /tmp
    cap_drop:
      - ALL
    security_opt:
      - no-new-privileges:true
    healthcheck:
      test: ["CMD", "bash", "-c", "exec 3<>/dev/tcp/localhost/8080; printf 'GET /healthz HTTP/1.0\r\n\r\n' >&3; grep -q 'HTTP/1.1 200' <&3"]
      interval: 10s
      timeout: 5s
      start_period: 30s
    restart: unless-stopped

  database:
    image: postgres:17@sha256:d74eeac9a635390a49bc21bd49fccd973de707e2a53a76ac49b552b8712ec46f
    environment:
      POSTGRES_DB: clusterpanel
      POSTGRES_USER: clusterpanel
      POSTGRES_PASSWORD_FILE: /run/secrets/database-password
    volumes:
      - database:/var/lib/postgresql/data
    secrets:
      - database-password
    healthcheck:
      # Over TCP, because the server that creates the database answers only on its socket, and then stops.
      test: ["CMD", "pg_isready", "-h", "localhost", "-U", "clusterpanel"]
      interval: 5s
      timeout: 3s
    restart: unless-stopped

secrets:
  master-key:
    file: ./secrets/master-key
  database-password:
    file: ./secrets/database-password

volumes:
  panel:
  database:
