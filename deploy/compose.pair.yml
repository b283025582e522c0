name: quorate-pair

services:
  a:
    extends: { file: compose.yml, service: quorate }
    hostname: quorate-a
    environment: { QUORATE_REPLICA_URL: 'http://a:9320' }
    ports: !override ['127.0.0.1:9320:9320']
    volumes: ['data-a:/var/lib/quorate']
  b:
    extends: { file: compose.yml, service: quorate }
    hostname: quorate-b
    environment: { QUORATE_REPLICA_URL: 'http://b:9320' }
    ports: !override ['127.0.0.1:9321:9320']
    volumes: ['data-b:/var/lib/quorate']

volumes:
  data-a:
    name: ${QUORATE_VOLUME_A:-quorate_data} # that of compose.yml, so that a single machine keeps its data
  data-b:
