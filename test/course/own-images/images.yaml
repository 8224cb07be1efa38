# Every key that docs/lessons/machines.md names; en.md beside it looks at what each does.
example/shop:v1,latest:
  size: 40
  port: 8080
  starts: 4s
  log: [opening, 'open on 8080']
  replies:
    /: 'hello from {container}, {version}'
    /api: { type: application/json, body: '{"ok":true}' }
    /broken: { status: 500, body: 'oh no' }
    '*': 'there is nothing at {path}'
  access: '"{method} {path}" {status}'
  stops: 3
  health: { command: 'curl -f localhost:8080', interval: 5s, timeout: 3s, retries: 2, start: 0s }
example/shop:v2:
  size: 41
  port: 8080
  replies:
    /: 'hello from {container}, {version}'
example/front:v1:
  needs: { names: [shop], says: 'host not found: {name}', code: 7 }
  log: 'found the shop'
example/job:v1:
  ends: { after: 3s, says: 'out of luck', code: 4 }
example/till:v1:
  settings: { CURRENCY: EUR }
  files: { host: /etc/hostname }
  calls: { bank: { to: 'bank:443', default: closed } }
  memory: 48
  log: '{CURRENCY}, bank {bank}, in {host}'
