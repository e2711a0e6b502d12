# A shop whose services exist only as images. It has a seeded bug, which fixed.yml repairs: see ../recipes/app/shop.py.
# tests/system/images_build.py builds the images. Without a registry, use `--image localhost:5000/app=app.tar`.
x-application: &application
  image: localhost:5000/app
  env_file: shop.env

x-job: &job
  <<: *application
  healthcheck: {disable: true}
  volumes: ["ledger:/ledger"]

services:
  proxy:
    image: localhost:5000/nginx
    environment: {UPSTREAM: "shop-api:8000"}
    ports: ["8080:80"]
    volumes: ["./templates:/etc/nginx/templates:ro"]
    healthcheck:
      test: curl --fail --silent http://localhost/health
      interval: 1s
    depends_on:
      shop-api: {condition: service_healthy}

  shop-api:  # its health check is the image's
    <<: *application
    restart: unless-stopped
    depends_on:
      migrate: {condition: service_completed_successfully}
      cache: {condition: service_healthy}

  db:
    image: localhost:5000/postgres
    environment: {POSTGRES_USER: shop, POSTGRES_PASSWORD: example, POSTGRES_DB: orders}
    volumes: ["data:/var/lib/postgresql/data", "./schema:/docker-entrypoint-initdb.d:ro"]
    healthcheck:
      test: [CMD-SHELL, "pg_isready -h localhost -U $$POSTGRES_USER -d orders"]
      interval: 1s

  cache:
    image: localhost:5000/redis
    command: [--appendonly, "yes"]
    healthcheck:
      test: [CMD, redis-cli, ping]
      interval: 1s

  migrate:
    <<: *job
    command: python manage.py migrate
    depends_on:
      db: {condition: service_healthy}

  load:
    <<: *job
    command: python manage.py load
    depends_on:
      proxy: {condition: service_healthy}

  audit:
    <<: *job
    command: python manage.py audit
    depends_on:
      load: {condition: service_completed_successfully}

volumes:
  data:
  ledger:
