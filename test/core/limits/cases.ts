/**
 * A command line, and a pattern for its output followed by `exit N`. Real tools' messages come from bash 5.2, the GNU
 * utilities and docker 28.2.2.
 */
export type Case = readonly [line: string, outcome: RegExp];

const A = 'a'.repeat(60);
const nested = (open: string, inner: string, close: string, depth = 20_000): string =>
	open.repeat(depth) + inner + close.repeat(depth);
/** Returns shell code that sets $a to `text` repeated 2^n times. */
const doubled = (n: number, text = 'a'): string => `a='${text}'; for i in {1..${n}}; do a=$a$a; done`;
const stack = (yaml: string, command = 'config -c c.yml'): string =>
	`cat > c.yml <<'E'\n${yaml}\nE\ndocker stack ${command}`;
const SERVICE = 'services:\n  w:\n    image: nginx\n';
const aliases = (item: (n: number) => string): string =>
	`${SERVICE}x-0: &a0 {k: x}\n${Array.from({ length: 30 }, (_, n) => `x-${n + 1}: &a${n + 1} ${item(n)}`).join('\n')}`;
const inServer = (run: string, line: string): string =>
	`docker run -dq --name db ${run} >/dev/null; sleep 40; docker exec -i db ${line}`;
const POSTGRES = '-e POSTGRES_PASSWORD=x postgres';

const limit = (words: string, code: number | string): RegExp =>
	new RegExp(
		`^(?:Error response from daemon: )?swarmlab: [^\\n]*${words}[^\\n]*\\n(?:[^\\n]*Killed[^\\n]*\\n)?exit ${code}$`
	);
const KILLED = limit('64 MB', 137);
const ENDLESS = limit('steps', 137);
const TOO_DEEP = limit('deep', '[12]');
const TOO_MANY_TASKS = /swarmlab: [^\n]*10,000 tasks[^\n]*\n(?:[^\n]*\n)?exit 1$/;
const prints = (text: string, code = 0): RegExp => new RegExp(`^${text}${text && '\\n'}exit ${code}$`);
const NO_MATCH = prints('', 1);

export const PATTERNS: readonly Case[] = [
	[`echo ${A}- | grep -E '(a+)+$'`, NO_MATCH],
	[`echo ${A}- | grep -wE '(a|aa)*b'`, NO_MATCH],
	[`echo ${A}- | grep -oP '(a*)*b'`, NO_MATCH],
	[`echo ${A} | grep '${'.*'.repeat(20)}b'`, NO_MATCH],
	[`echo ${A} | grep -cE '(a?){60}a{60}'`, prints('1')],
	[`echo ${A}- | grep -E '^(a*)*(a*)*\\1\\2b'`, limit('pattern', 2)],
	[`echo ${A}- | grep -P '^(?=(a+)+$)'`, limit('pattern', 2)],
	[`echo a | grep -E 'a{99999}'`, prints('grep: Regular expression too big', 2)],
	[`echo a | grep -E '((a{1000}){1000}){1000}'`, limit('pattern', 2)],
	[`echo a | grep -E '((((){1000}){1000}){1000}){1000}'`, limit('pattern', 2)],
	[`echo a | grep -E '${nested('(', 'a', ')')}'`, TOO_DEEP],
	[`head -c 1000000 /dev/zero | tr '\\0' a | grep -c 'a*b'`, prints('0', 1)],
	[`echo ${A}- | sed -E 's/(a+)+$/x/'`, prints(`${A}-`)],
	[`echo ${A}- | sed -n '/\\(a*\\)*b/p'`, prints('')],
	[`head -c 200000 /dev/zero | tr '\\0' a | sed -E 's/a*b|a/x/g' | wc -c`, prints('200000')],
	[`[[ ${A}- =~ (a+)+$ ]]`, NO_MATCH],
	[`echo ${A}- | awk '/(a+)+$/ { print "yes" } { print gsub(/(a|aa)+b/, "x"), match($0, "(a*)*c") }'`, prints('0 0')],
	[`echo ${A}- | awk -F '(a+)+b' -v RS='(a+)+c' '{ print NF }'`, prints('1')],
	[`[[ ${A} == ${'*a'.repeat(20)}b ]]`, NO_MATCH],
	[`[[ ${A}- == +(+(a)) ]]`, NO_MATCH],
	[`p='${'+('.repeat(5000)}a'; a=${'a'.repeat(2000)}; a=\${a##$p}; echo \${#a}`, prints('2000')],
	[`p='${'['.repeat(20_000)}\\]'; [[ a == $p ]]`, ENDLESS],
	[`touch ${A}; echo ${'*a'.repeat(20)}b | wc -w`, prints('1')],
	[`a=${A}; p='${'*a'.repeat(20)}b'; a=\${a##$p}; a=\${a%$p}; a=\${a//$p}; echo \${#a}`, prints('60')],
	[`${doubled(17)}; a=\${a#*b}; a=\${a%%b*}; a=\${a/a*b}; echo \${#a}`, prints('131072')],
	[`docker create -q --name ${A}- alpine >/dev/null; docker ps -aq -f 'name=(a+)+$'`, prints('')],
	[`docker pull -q alpine >/dev/null; docker tag alpine ${A}; docker images -q '${'*a'.repeat(20)}b'`, prints('')],
	[inServer('redis', `sh -c "redis-cli set ${A} 1; redis-cli keys '${'*a'.repeat(20)}b'"`), prints('OK\n')],
	[inServer(POSTGRES, `psql -U postgres -Atc "select '${A}' like '${'%a'.repeat(20)}b'"`), prints('f')],
	[`docker service create -d --name ${A}! nginx`, /name must be valid as a DNS name component/],
	[`awk '/${'[[:a:]]'.repeat(40)}'`, /^awk: [^\n]*\nexit 2$/],
	[`docker run ${A}_${A}! 2>&1 | head -1`, /invalid reference format/],
	[`docker create -q --name box alpine >/dev/null; docker commit -c 'ENV a="${'\\\\'.repeat(60)}' box`, /exit 1$/]
];

export const MEMORY: readonly Case[] = [
	[`bash -c 'a=x; while :; do a=$a$a; done'`, KILLED],
	['a=x; while :; do a+=$a; done', KILLED],
	['a=(x); while :; do a+=("${a[@]}"); done', KILLED],
	['set -- x; while :; do set -- "$@" "$@"; done', KILLED],
	['f() { f "$1$1"; }; f x', KILLED],
	['a=x; while :; do a=${a//x/$a$a}; done', KILLED],
	[`${doubled(24)}; for i in {1..1000}; do eval "v$i=\\\${a}$i"; done`, KILLED],
	['x=$(yes)', KILLED],
	['x=$(</dev/zero)', /exit 137$|^exit 0$/],
	['read x < /dev/zero', KILLED],
	['echo {1..100000}{1..100000}', KILLED],
	[`echo ${'{a,b}'.repeat(60)}`, KILLED],
	['echo {1..99999999}', KILLED],
	['echo {1..200000} | wc -w', prints('200000')],
	['echo $(seq 200000) | wc -w', prints('200000')],
	['a=($(seq 200000)); a+=(x); echo ${#a[@]} ${a[-2]}', prints('200001 200000')],
	['for ((i=0; i<50000; i++)); do a[i]=x; done; echo ${#a[@]}', prints('50000')],
	['/bin/echo $(seq 400000)', prints('bash: /bin/echo: Argument list too long', 126)],
	[`${doubled(18)}; /bin/echo $a`, prints('bash: /bin/echo: Argument list too long', 126)],
	['seq 400000 | xargs echo | wc -w', prints('400000')],
	["printf '%999999999d' 1", KILLED],
	["printf '%.999999999d' 1", KILLED],
	["printf '%.200e %.200g' 1 1 | wc -c", prints('208')],
	["printf '%9999999s' {1..1000}", KILLED],
	['echo $((2**99999999999)) $((1<<99999999999))', prints('0 -9223372036854775808')],
	['date +%999999999d', /exit \d+$/],
	['tail /dev/zero', KILLED],
	['yes | tail -1', /exit 137$/],
	['sort /dev/zero', KILLED],
	['yes | sort', KILLED],
	['yes | head -c 60000000 | sort', KILLED],
	['yes | head -n -1 >/dev/null', /exit 137$/],
	['grep x /dev/zero', KILLED],
	['cat -n /dev/zero', KILLED],
	['uniq /dev/zero', KILLED],
	['tac /dev/zero', KILLED],
	['xargs < /dev/zero', KILLED],
	['bash < /dev/zero', KILLED],
	['sed p /dev/zero', KILLED],
	["echo a | sed ':a; s/.*/&&/; ba'", /swarmlab: [^\n]*\nexit (2|137)$|Killed\nexit 137$/],
	["echo a | sed ':a; H; G; ba'", KILLED],
	['awk 1 /dev/zero', KILLED],
	[`awk 'BEGIN { s = "x"; while (1) s = s s }'`, KILLED],
	[`awk 'BEGIN { while (1) a[i++] = i }'`, KILLED],
	[`awk 'BEGIN { s = sprintf("%9999999s", ""); while (1) a[i++] = s i }'`, KILLED],
	[`awk 'BEGIN { $999999999 = 1 }'`, KILLED],
	[`awk 'BEGIN { NF = 999999999 }'`, KILLED],
	[`awk 'BEGIN { printf "%999999999s", 1 }'`, KILLED],
	[`awk 'BEGIN { s = "xx"; while (1) gsub(/x/, s, s) }'`, KILLED],
	["echo a | tr a '[b*999999999]'", /exit \d+$/],
	['echo a | cut -c 1-9999999999', prints('a')],
	[`seq 1 1.${'0'.repeat(200)} 2 | wc -l`, prints('2')],
	['yes > f', prints('File size limit exceeded \\(core dumped\\)', 153)],
	[
		'yes | head -c 60000000 > f; for i in {1..200}; do cp f f$i || break; done; rm f*',
		/No space left on device\n[^]*exit 0$/
	],
	['mkdir -p $(printf "a/%.0s" {1..20000}) 2>&1 | tail -c 19; rm -r a', /^File name too long\n/],
	[
		'mkdir d; cd d; for i in {1..30}; do mkdir $i; cp -r $(ls | grep -vx $i) $i 2>/dev/null || [ $i = 1 ] || break; done; cd; rm -r d',
		/exit 0$/
	],
	['ln -s . a; ln -s . b; ln -s . c; echo ' + '*/'.repeat(30) + 'x', /swarmlab: /],
	['docker run -q --rm alpine tail /dev/zero', prints('', 137)],
	[`docker run -q --rm alpine sh -c 'a=x; while :; do a=$a$a; done'`, KILLED],
	['docker secret create s - < /dev/zero', KILLED],
	['docker config create c /dev/zero', /exit (1|137)$/],
	['docker load < /dev/zero', /exit (1|137)$/],
	['docker stack config -c - < /dev/zero', KILLED],
	[
		'docker login -u a --password-stdin < /dev/zero',
		/^Swarmlab only simulates registries, .*\nswarmlab: .*64 MB.*\nKilled\nexit 137$/
	],
	['docker system prune < /dev/zero', /64 MB[^]*exit 137$/],
	['curl -d @/dev/zero example.com', /exit \d+$/],
	[inServer('redis', 'redis-cli -x set a < /dev/zero'), /exit 137$/],
	[inServer('redis', 'redis-cli < /dev/zero'), /exit 137$/],
	[inServer(POSTGRES, 'psql -U postgres < /dev/zero'), /exit 137$/],
	['docker run -dq -p 80:80 nginx >/dev/null; sleep 5; nc localhost 80 < /dev/zero | head -1', /exit \d+$/],
	['docker run -dq -p 6379:6379 redis >/dev/null; sleep 5; nc localhost 6379 < /dev/zero | head -1', /exit \d+$/],
	['docker run -qi --name box alpine sleep 50 < /dev/zero', /exit \d+$/],
	[`docker version -f '{{pad "a" 99999999999 1}}'`, KILLED],
	[`docker version -f '{{printf "%99999999d" 1}}'`, prints('%!\\(NOVERB\\)%!\\(EXTRA int=1\\)')],
	[`docker version -f '{{$a := "x"}}{{range 99}}{{$a = print $a $a}}{{end}}'`, KILLED],
	[stack(aliases((n) => `[*a${n}, *a${n}]`)), prints('yaml: document contains excessive aliasing', 1)],
	[
		stack(
			aliases((n) => `{a: *a${n}, b: *a${n}}`),
			'deploy -c c.yml s'
		),
		/yaml: document contains excessive aliasing\nexit 1$/
	],
	[stack(aliases((n) => `{<<: [*a${n}, *a${n}]}`)), prints('yaml: document contains excessive aliasing', 1)],
	[stack(`${SERVICE}x-a: &a [*a]`), prints("yaml: anchor 'a' value contains itself", 1)],
	[stack(`${SERVICE}x-a: &a ${'x'.repeat(100_000)}\nx-b: [${'*a, '.repeat(20_000)}]`), KILLED],
	[
		stack(
			`${SERVICE}x-a:\n${Array.from({ length: 20_000 }, (_, n) => `  k${n}: v`).join('\n')}`,
			'config -c c.yml | wc -l'
		),
		prints('20005')
	]
];

export const NESTING: readonly Case[] = [
	[`touch a; for i in {1..99}; do (echo ${nested('+(', 'a|aa', ')')}b); done 2>&1 | uniq`, limit('deep', 0)],
	[nested('( ', 'echo a', ' )'), TOO_DEEP],
	[nested('{ ', 'echo a; ', '} '), TOO_DEEP],
	[`echo ${nested('$(echo ', 'a', ')')}`, TOO_DEEP],
	[`echo ${nested('"$(echo ', 'a', ')"')}`, TOO_DEEP],
	[`echo ${nested('${x:-', 'a', '}')}`, TOO_DEEP],
	[`echo $((${nested('(', '1', ')')}))`, TOO_DEEP],
	[`x='${nested('(', '1', ')')}'; echo $((x))`, TOO_DEEP],
	[`let '${'!'.repeat(20_000)}1'`, TOO_DEEP],
	[`let '${'a='.repeat(20_000)}1'`, TOO_DEEP],
	[`let '${'1**'.repeat(20_000)}1'`, TOO_DEEP],
	[`echo $(($(yes 1+ | head -20000)1))`, prints('20001')],
	[nested('if true; then ', 'echo a; ', 'fi; '), TOO_DEEP],
	[`[[ ${nested('( ', 'a', ' )')} ]]`, TOO_DEEP],
	[`[ ${nested('\\( ', 'a', ' \\)')} ]`, TOO_DEEP],
	[`[ ${'! '.repeat(20_000)}a ]`, /^exit 0$|deep/],
	[`echo ${nested('{a,', 'b', '}')}`, TOO_DEEP],
	[`echo ${'{'.repeat(20_000)}{a,b} | wc -c`, ENDLESS],
	[`echo ${'['.repeat(20_000)} | wc -c`, prints('20001')],
	[`p='${nested('+(', 'a', ')')}'; [[ a == $p ]]`, TOO_DEEP],
	[`echo '${nested('[', '', ']')}' | wc -c`, prints('40001')],
	[`${'true && '.repeat(20_000)}echo a`, prints('a')],
	[`echo a${' | cat'.repeat(20_000)}`, limit('processes', 137)],
	[`${'command '.repeat(20_000)}echo a`, /nesting level exceeded/],
	[`${'timeout 5 '.repeat(20_000)}true`, ENDLESS],
	[`${'env '.repeat(5000)}echo a`, /swarmlab: /],
	[
		`${Array.from({ length: 5000 }, () => 'echo a')
			.join('\n')
			.replace(/^/, 'f() {\n')}\n}\nf | wc -l`,
		prints('5000')
	],
	[`awk 'BEGIN { print ${nested('(', '1', ')')} }'`, TOO_DEEP],
	[`awk 'BEGIN ${nested('{', '', '}')}'`, TOO_DEEP],
	[`awk 'BEGIN { print ${'!'.repeat(20_000)}1 }'`, TOO_DEEP],
	[`awk 'BEGIN { print ${'1+'.repeat(20_000)}1 }'`, prints('20001')],
	[`echo a | sed '${nested('{', 'p', '}')}'`, prints('a\na')],
	[`docker version -f '{{${nested('(', '1', ')')}}}'`, TOO_DEEP],
	[`docker version -f '${nested('{{if 1}}', 'a', '{{end}}', 5000)}'`, TOO_DEEP],
	[`docker service create -d --hostname '{{${nested('(', '1', ')')}}}' nginx`, /swarmlab: [^\n]*deep/],
	[stack(`${SERVICE}x-a: ${nested('[', '', ']')}`), prints('yaml: line 4: exceeded max depth of 10000', 1)],
	[stack(`${SERVICE}x-a: ${nested('{a: ', '1', '}', 5000)}`), TOO_DEEP],
	[stack(`${SERVICE}x-a:\n  ${'- '.repeat(5000)}a`), TOO_DEEP],
	[stack(`${SERVICE}x-a: ${nested('[', '', ']', 150)}`), /exit 0$/],
	[stack(`${SERVICE}x-a: ${nested('${a:-', 'b', '}')}`), /exit [012]$/],
	[
		`echo '${nested('{"a":', '1', '}', 9000)}' > /etc/docker/daemon.json; systemctl restart docker; rm /etc/docker/daemon.json; systemctl reset-failed docker; systemctl restart docker; sleep 20`,
		/exit 0$/
	],
	[
		`mkdir .docker; echo '${nested('{"a":', '1', '}', 9000)}' > .docker/config.json; docker ps -q; rm -r .docker`,
		/deep/
	],
	[inServer(POSTGRES, `psql -U postgres -c 'select ${nested('(', '1', ')')}'`), /swarmlab: [^\n]*deep/],
	[inServer(POSTGRES, `psql -U postgres -Atc 'select ${'1+'.repeat(20_000)}1'`), /^20001\n|swarmlab: [^\n]*deep/],
	[inServer('mongo', `mongosh --quiet --eval 'db.a.insertOne({a: ${nested('[', '', ']')}})'`), /swarmlab: [^\n]*deep/]
];

export const LOOPS: readonly Case[] = [
	['while :; do :; done', ENDLESS],
	['for ((;;)); do date >/dev/null; done', ENDLESS],
	['while :; do docker version >/dev/null; done', /still running|steps/],
	['while :; do sleep 1; done', /^still running$/],
	['while :; do :; done &', prints('')],
	["trap '' INT TERM; while :; do (:); done", ENDLESS],
	['yes >/dev/null', ENDLESS],
	['yes | grep n', ENDLESS],
	['yes | wc -l', ENDLESS],
	['wc -c /dev/zero', ENDLESS],
	['cat /dev/urandom >/dev/null', ENDLESS],
	['tr -d "\\0" < /dev/zero', ENDLESS],
	['yes | tr -d "y\\n"', ENDLESS],
	['seq 99999999999 | tail -n +99999999999', /exit 137$/],
	['seq 1e20 1e21 >/dev/null', ENDLESS],
	["awk 'BEGIN { while (1); }'", ENDLESS],
	["awk 'function f(n) { if (n) { f(n - 1); f(n - 1) } } BEGIN { f(99) }'", ENDLESS],
	["echo | sed ':a; ba'", ENDLESS],
	['f() { (($1)) && { f $(($1 - 1)); f $(($1 - 1)); }; }; f 60', ENDLESS],
	['a0=1; for i in {1..60}; do eval "a$i=a$((i - 1))+a$((i - 1))"; done; echo $((a60))', ENDLESS],
	["docker version -f '{{range 99999999999}}{{end}}'", ENDLESS],
	[
		`docker version -f '{{define "a"}}{{if .}}{{template "a" slice . 1}}{{template "a" slice . 1}}{{end}}{{end}}{{template "a" "${A}"}}'`,
		ENDLESS
	],
	["docker service create -d --hostname '{{range 99999999999}}{{end}}' nginx", /swarmlab: [^\n]*steps/],
	[':(){ :|:& };:; sleep 10', limit('processes', '\\d+')],
	['while :; do sleep 100 & done', limit('processes', 137)],
	['echo "./x; ./x" > x; chmod +x x; ./x', /swarmlab: [^\n]*processes/],
	['echo "./x &" > x; chmod +x x; ./x', prints('')],
	["docker service create -d --replicas 20 alpine sh -c 'while :; do :; done' >/dev/null; sleep 590", prints('')],
	['docker run -dq alpine yes >/dev/null; sleep 590', prints('')],
	['docker run -qt alpine yes >/dev/null', /still running|steps/],
	["docker run -dq alpine sh -c 'f() { f | f & }; f; sleep 100' >/dev/null; sleep 200", prints('')],
	[
		"docker run -dq --name box alpine sleep 9999 >/dev/null; docker exec box sh -c 'while :; do :; done'",
		/^still running$/
	],
	['ping -i 0.002 localhost >/dev/null', /still running|steps/],
	['watch -n 0 true', /still running|exit \d+/],
	['i=0; while ((i < 100000)); do ((i++)); done; echo $i', prints('100000')],
	['seq 1000000 | grep 5 | sort -r | tail -1', prints('100005')]
];

export const NUMBERS: readonly Case[] = [
	['docker service create -d --replicas 10000000 nginx', TOO_MANY_TASKS],
	['docker service create --replicas 18446744073709551615 nginx', TOO_MANY_TASKS],
	['docker service create -d --name w nginx >/dev/null; docker service scale w=10000000', TOO_MANY_TASKS],
	['docker service create -d --name w nginx >/dev/null; docker service update --replicas 999999 w', TOO_MANY_TASKS],
	['docker service create -d --mode replicated-job --replicas 10000000 --max-concurrent 1 alpine true', TOO_MANY_TASKS],
	[stack(`${SERVICE}    deploy: {replicas: 10000000}`, 'deploy -d -c c.yml s'), TOO_MANY_TASKS],
	['docker service create -d -p 1-65535:1-65535 nginx', /swarmlab: [^\n]*ports/],
	['docker run -dq -p 1-65535:1-65535 nginx', /swarmlab: [^\n]*ports/],
	['docker run -dq -P --expose 1-65535 nginx', /swarmlab: [^\n]*ports/],
	[stack(`${SERVICE}    ports: ["1-65535:1-65535"]`, 'deploy -d -c c.yml s'), /swarmlab: [^\n]*ports/],
	[
		'docker network create -d overlay --attachable --subnet 128.0.0.0/1 n; docker run -dq --network n nginx',
		/exit \d+$/
	],
	['docker network create --ipv6 --subnet fd00::/8 n; docker run -dq --network n nginx', /exit \d+$/],
	[
		'docker swarm leave -f; docker swarm init --default-addr-pool 0.0.0.0/0 --default-addr-pool-mask-length 29; docker network create -d overlay n',
		/exit \d+$/
	],
	['docker service create -d --generic-resource gpu=99999999999 nginx', /exit 0$/],
	['docker service create -d --restart-delay 1ns alpine false; sleep 120', /exit 0$/],
	['docker run -dq --health-cmd true --health-interval 1ms nginx; sleep 120', /exit 0$/],
	[
		'docker swarm update --dispatcher-heartbeat 1ns; sleep 120; docker swarm update --dispatcher-heartbeat 5s',
		/exit 0$/
	],
	[
		'docker service create -d --name w --replicas 3 --update-parallelism 99999999999 --replicas-max-per-node 99999999999 nginx; docker service update -d --force w',
		/exit 0$/
	],
	['docker run -q --rm --shm-size 99999999t --tmpfs /a:size=99999999t alpine true', /exit \d+$/],
	['COLUMNS=999999999 docker --help | wc -l; stty cols 999999999; tput cols', /exit \d+$/],
	['timeout 1 sleep 99999999999999999999', prints('', 124)],
	['date -d @99999999999999999', /exit 1$/],
	['ping -c 1 -s 99999999999 localhost', /exit \d+$/],
	['nc -z localhost 1-65535', /exit \d+$/],
	["curl -s 'localhost:[1-999999999]'", /exit \d+$/],
	['history 99999999999; shift 99999999999; echo a | head -n 99999999999', prints('a')]
];

/** Cases that could confuse a lookup in a JavaScript object, using names such as "constructor" or the empty string. */
export const NAMES: readonly Case[] = [
	['getent hasOwnProperty web', /^Unknown database: hasOwnProperty\n[^]*exit 1$/],
	["umask ''", prints("bash: umask: `\\0': invalid symbolic mode operator", 1)],
	['curl --constructor localhost', /^curl: option --constructor: is unknown\n/],
	['docker run -q --rm alpine apk add constructor', /does not simulate the package constructor/],
	[
		"docker run -q --rm debian sh -c 'apt-get update; apt-get install -y constructor'",
		/does not simulate the package constructor/
	]
];

export const TOOLS: readonly Case[] = [
	["jq -n 'def f: f; f'", /Max depth exceeded\nexit 5$/],
	["jq -n '[range(1e9)] | length'", ENDLESS],
	[`jq -n '"a" * 1e10 | length'`, KILLED],
	[`jq -n '"${A}-" | test("(a+)+$")'`, prints('false')],
	["jq -n '.[999999999] = 1 | length'", /exit (5|137)$/],
	['yes [ | head -100000 | jq .', TOO_DEEP],
	['openssl rand -hex 99999999999', KILLED],
	['openssl genrsa 999999', /does not simulate keys with more than 16384 bits/],
	['dd if=/dev/zero of=big bs=1G count=100', /File size limit exceeded[^]*exit 153$/],
	['htpasswd -nbB -C 17 a b', /does not simulate a cost above 12/],
	["echo 'ssh mgr1 bash r' > r; bash r", /Connection closed by [^]*exit 255$/],
	["(echo FROM alpine; yes 'ENV A=x$A$A' | head -40) | docker build -q -", /swarmlab[^]*exit 1$/],
	[
		"echo 'include /l.conf;' > l; docker run -q --rm -v $PWD/l:/l.conf nginx nginx -t -c /l.conf",
		/swarmlab: this is nested too deeply/
	]
];

export const CASES = { PATTERNS, MEMORY, NESTING, LOOPS, NUMBERS, NAMES, TOOLS };
