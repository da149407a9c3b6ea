apiVersion: v2
name: postgres
description: One PostgreSQL server with a volume and an address of its own
version: 1.0.0
