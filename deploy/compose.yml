name: quorate

services:
  quorate:
    build:
      context: ..
      dockerfile: deploy/Dockerfile
      args:
        QUORATE_COMMIT: ${QUORATE_COMMIT:-unknown}
        QUORATE_BASE_PATH: ${QUORATE_BASE_PATH:-/}
    command: [serve, '--listen=0.0.0.0:9320', --data=/var/lib/quorate/data, --config=/etc/quorate/quorate.yml]
    hostname: quorate # the monitor's name, which would change with each container
    ports: ['127.0.0.1:9320:9320']
    volumes:
      - data:/var/lib/quorate
      - ./config:/etc/quorate:ro # the folder, because editors replace the file
    tmpfs: [/tmp]
    read_only: true
    init: true
    cap_drop: [ALL]
    security_opt: ['no-new-privileges:true']
    ulimits: { nofile: 65536 }
    restart: unless-stopped

volumes:
  data:
