self:
  external_url: http://localhost:9320 # the address that people open
auth:
  accounts: true # also on 127.0.0.1, which a reverse proxy may publish
