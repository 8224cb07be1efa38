http:
  routers:
    host: { rule: "Host(`a.test`) || Host(`b.test`)", service: one, entryPoints: [web] }
    longer: { rule: "Host(`a.test`) && PathPrefix(`/api`) && !Method(`POST`)", service: two, middlewares: [strip], entryPoints: [web] }
    urgent: { rule: "Path(`/port/urgent`)", priority: 1000, service: two, entryPoints: [web] }
    pattern: { rule: 'HostRegexp(`^.+\.wild\.test$`) && (Header(`X-Extra`, `1`) || Query(`q`, `1`))', service: two, entryPoints: [web] }
    pair: { rule: "Host(`pair.test`)", service: pair, entryPoints: [web] }
    sticky: { rule: "Host(`sticky.test`)", service: sticky, entryPoints: [web] }
    checked: { rule: "Host(`checked.test`)", service: checked, entryPoints: [web] }
    dead: { rule: "Host(`dead.test`)", service: dead, entryPoints: [web] }
    empty: { rule: "Host(`empty.test`)", service: empty, entryPoints: [web] }
    staff: { rule: "Host(`staff.test`)", service: one, middlewares: [both], entryPoints: [web] }
    closed: { rule: "Host(`closed.test`)", service: one, middlewares: [office], entryPoints: [web] }
    plain: { rule: "Host(`secure.test`)", service: one, middlewares: [https], entryPoints: [web] }
    www: { rule: "Host(`www.a.test`)", service: one, middlewares: [bare], entryPoints: [web] }
    added: { rule: "Host(`added.test`)", service: one, middlewares: [add], entryPoints: [web] }
    secure: { rule: "Host(`secure.test`) || Host(`a.test`)", service: one, tls: {}, entryPoints: [secure] }
    anywhere: { rule: "Host(`anywhere.test`)", service: split }
    bad-rule: { rule: "Host('a.test')", service: one, entryPoints: [web] }
    bad-matcher: { rule: "Hots(`a.test`)", service: one, entryPoints: [web] }
    bad-count: { rule: "Host(`a.test`, `b.test`)", service: one, entryPoints: [web] }
    bad-quotes: { rule: "Host(a.test)", service: one, entryPoints: [web] }
    bad-empty: { rule: "Host()", service: one, entryPoints: [web] }
    bad-path: { rule: "PathPrefix(`api`)", service: one, entryPoints: [web] }
    bad-bracket: { rule: "Host(`a.test`", service: one, entryPoints: [web] }
    bad-tick: { rule: "Host(`a.test)", service: one, entryPoints: [web] }
    bad-service: { rule: "Host(`x.test`)", service: three, entryPoints: [web] }
    bad-middleware: { rule: "Host(`y.test`)", service: one, middlewares: [none], entryPoints: [web] }
    bad-entry: { rule: "Host(`z.test`)", service: one, entryPoints: [wbe] }
    bad-users: { rule: "Host(`u.test`)", service: one, middlewares: [nobody], entryPoints: [web] }
    bad-resolver: { rule: "Host(`r.test`)", service: one, tls: { certResolver: le }, entryPoints: [secure] }
  middlewares:
    strip: { stripPrefix: { prefixes: [/api] } }
    add: { addPrefix: { prefix: /v2 } }
    https: { redirectScheme: { scheme: https, permanent: true } }
    bare: { redirectRegex: { regex: '^http://www\.(.*)', replacement: "http://${1}" } }
    office: { ipAllowList: { sourceRange: [192.168.0.0/16] } }
    auth: { basicAuth: { usersFile: /srv/users } }
    nobody: { basicAuth: { users: [ann] } }
    extra:
      headers: { customRequestHeaders: { X-Extra: added }, customResponseHeaders: { X-Answer: "42", Server: "" }, frameDeny: true, stsSeconds: 60 }
    both: { chain: { middlewares: [auth, extra] } }
  services:
    one: { loadBalancer: { servers: [{ url: "http://127.0.0.1:9001" }] } }
    two: { loadBalancer: { passHostHeader: false, servers: [{ url: "http://127.0.0.1:9002" }] } }
    pair: { loadBalancer: { servers: [{ url: "http://127.0.0.1:9001" }, { url: "http://127.0.0.1:9002" }] } }
    sticky: { loadBalancer: { sticky: { cookie: { name: seat, httpOnly: true } }, servers: [{ url: "http://127.0.0.1:9001" }, { url: "http://127.0.0.1:9002" }] } }
    checked: { loadBalancer: { healthCheck: { path: /health, interval: 2s, timeout: 1s }, servers: [{ url: "http://127.0.0.1:9001" }, { url: "http://127.0.0.1:9002" }] } }
    split: { weighted: { services: [{ name: one, weight: 3 }, { name: two }] } }
    dead: { loadBalancer: { servers: [{ url: "http://127.0.0.1:9009" }] } }
    empty: { loadBalancer: { servers: [] } }
tls:
  certificates:
    - { certFile: /srv/secure.crt, keyFile: /srv/secure.key }
    - { certFile: /srv/none.crt, keyFile: /srv/none.key }
