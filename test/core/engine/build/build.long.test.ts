// Tests the parts of `docker build` that recorded output can't cover: simulated programs, stand-in images, and newer
// BuildKit features.
import { expect, test } from 'vitest';
import { machines } from './machines.ts';

const write = (name: string, text: string): string => `cat > ${name} <<'END'\n${text}\nEND`;
const dockerfile = (text: string): string => write('Dockerfile', text);

test('a built image has the programs of its base image and those that RUN installed', () => {
	const { sh, wait, notes } = machines('29');
	sh(write('start.sh', '#!/bin/sh\necho "$GREETING" > /usr/share/nginx/html/index.html\nexec "$@"'));
	sh(
		dockerfile(`FROM nginx:alpine
RUN apk add --no-cache jq && addgroup -S team && adduser -S -G team app
COPY --chown=app:team --chmod=755 start.sh /usr/local/bin/
ARG NAME=world
ENV GREETING="hello $NAME, it's me"
ENTRYPOINT ["start.sh"]
CMD ["nginx", "-g", "daemon off;"]`)
	);
	expect(sh('docker build --build-arg NAME=you -t site . && docker run -d --name site -p 80:80 site').code).toBe(0);
	wait(1);
	expect(sh('curl -s localhost').stdout).toBe("hello you, it's me\n");
	expect(sh("docker exec site sh -c 'echo [7] | jq .[0]; ls -l /usr/local/bin/start.sh'").stdout).toMatch(
		/^7\n-rwxr-xr-x .* app +team /
	);
	expect(sh('docker images -q nginx').stdout).toBe('');
	expect(notes()).toBe('');
});

test("an image built on a lesson's image runs the base image's program", () => {
	const replies = { '/': { status: 200, type: 'text/plain', body: 'from the lesson' } };
	const image = {
		name: 'course/app',
		tags: ['1'],
		sizeMb: 5,
		port: 80,
		startsMs: 0,
		log: [],
		replies,
		access: '',
		stops: 0
	};
	const { sh, wait } = machines('28.2', 0, [image]);
	sh(dockerfile('FROM course/app:1\nRUN echo mine > /tmp/mark'));
	sh('docker run -d --name app -p 80:80 $(docker build -q .)');
	wait(1);
	expect(sh('docker exec app cat /tmp/mark; curl -s localhost').stdout).toContain('mine\nfrom the lesson');
});

test('USER has no more rights in a build than in a container', () => {
	const { sh } = machines();
	sh(
		dockerfile(
			'FROM debian\nRUN groupadd -g 2000 app && useradd -m -u 1500 -g app app\nUSER app\nRUN id > ~/id\nCMD ["cat", "/home/app/id"]'
		)
	);
	expect(sh('docker run --rm $(docker build -q .)').stdout).toMatch(/^uid=1500\(app\) gid=2000\(app\)/);
	expect(sh("echo 'RUN touch /etc/mine' >> Dockerfile; docker build .").stderr).toMatch(
		/Permission denied[^]*6 \| >>> RUN touch/
	);
});

test('here-documents and mounts', () => {
	const { sh } = machines();
	sh('echo given > input');
	sh(
		dockerfile(`FROM alpine
ARG WHO=me
COPY <<EOF <<'RAW' /text/
"$WHO"
EOF
$WHO
RAW
RUN <<EOF
echo one > /text/run
echo two >> /text/run
EOF
RUN cat <<EOF >> /text/run
three
EOF
RUN <<EOF
#!/bin/sh
echo four >> /text/run
EOF
RUN --mount=type=bind,source=input,target=/input cat /input >> /text/run`)
	);
	const { stdout } = sh("docker run --rm $(docker build -q .) sh -c 'cat /text/EOF /text/RAW /text/run /input'");
	expect(stdout).toBe('"me"\n$WHO\none\ntwo\nthree\nfour\ngiven\n');
});

const UNFINISHED: Readonly<Record<string, readonly [dockerfile: string, what: string]>> = {
	pip: [
		'FROM python:3.12-alpine\nRUN pip install flask && echo done > /mark\nCMD ["gunicorn", "app:app"]',
		'pip install'
	],
	npm: ['FROM node:22-alpine\nRUN npm ci && echo done > /mark\nCMD node dist/main.js', 'npm ci'],
	go: [
		'FROM golang:alpine AS build\nRUN go build -o /app . && echo done > /mark\nFROM alpine\nCOPY --from=build /app /mark /\nCMD /app',
		'go build'
	],
	package: [
		'FROM alpine\nRUN apk add curl lighttpd && curl -V && echo done > /mark\nCMD lighttpd -D',
		'the package lighttpd'
	]
};

test.for(Object.keys(UNFINISHED))(
	"%s: a step that we can't run gets a note and makes the image a stand-in, even after save and load",
	(name) => {
		const [text, what] = UNFINISHED[name]!;
		const { sh, wait, notes } = machines();
		sh(dockerfile(text));
		expect(
			sh('docker build -t app . && docker save app > app.tar && docker rmi app && docker load < app.tar').code
		).toBe(0);
		expect(notes()).toContain(`without ${what}, which it can't simulate`);
		sh('docker run -d --name app -p 80:8000 app');
		wait(1);
		expect(sh('curl -s localhost; docker exec app cat /mark').stdout).toMatch(
			/^Swarmlab is standing in for .*\ndone\n$/
		);
	}
);

test("the build fails on a command that the real image doesn't have either", () => {
	const { sh, notes } = machines();
	const { stderr, code } = sh("printf 'FROM alpine\\nRUN npm install' | docker build -");
	expect([stderr, code]).toEqual([expect.stringMatching(/npm: not found[^]*exit code: 127\n$/), 1]);
	expect(notes()).toBe('');
	expect(sh('docker ps -aq; docker images -q').stdout).toBe('');
});

test('the cache shows in system df, and is gone after a prune', () => {
	const { sh } = machines();
	sh(dockerfile('FROM alpine\nRUN echo a > /a'));
	sh('docker build .');
	expect(sh('docker build .').stderr).toContain('CACHED');
	expect(sh('docker system df').stdout).toMatch(/Build Cache +2 /);
	expect(sh('docker builder prune -af; docker buildx build .').stderr).not.toContain('CACHED');
});

test('the final screen has a line for each step, followed by the warnings', () => {
	const { sh } = machines();
	sh(dockerfile('FROM alpine as base\nRUN echo hidden\nCMD echo'));
	const { stderr } = sh('docker pull alpine; docker build --progress tty -t x .');
	const last = stderr
		.split('\x1b[J')
		.at(-1)!
		.replace(/\x1b\[\d+m/g, '');
	expect(last).toMatch(/^\[\+\] Building \d+\.\ds \(6\/6\) FINISHED +docker:default\n/);
	expect(last).toMatch(/\n => \[2\/2\] RUN echo hidden +0\.\ds\n => exporting to image/);
	expect(last).toMatch(
		/ 2 warnings found .*\n - FromAsCasing: .* \(line 1\)\n - JSONArgsRecommended: .* \(line 3\)\n$/
	);
});

test("unsupported features say that they aren't simulated", () => {
	const { sh, notes } = machines();
	sh(dockerfile('FROM alpine\nADD https://example.com/a /a'));
	expect(sh('docker build .').stderr).toMatch(/\nswarmlab does not simulate ADD from a URL\n$/);
	expect(sh('docker build --secret id=a .').stderr).toBe('swarmlab does not simulate --secret of docker build\n');
	expect(sh('docker buildx bake').stderr).toBe('swarmlab does not simulate docker buildx bake\n');
	sh("echo 'FROM somebody/thing' | docker build --platform linux/arm64 --cache-from x -");
	expect(notes()).toMatch(/--cache-from[^]*other platforms[^]*doesn't know the image somebody\/thing:latest/);
});

test('values and configurations that grow endlessly hit a limit', () => {
	const { sh } = machines();
	for (const name of ['ENV', 'ARG']) {
		sh(dockerfile(`FROM alpine\n${`${name} A=x$A$A\n`.repeat(40)}`));
		expect(sh('docker build -q .').stderr).toMatch(/^swarmlab: variables can add 128 kB/m);
	}
	sh(dockerfile(`FROM alpine\n${'ENV A=x$A$A\n'.repeat(16)}${'ENV B=$A\n'.repeat(40)}`));
	expect(sh('docker build -q .').stderr).toMatch(/^swarmlab: a process can use/);
});

test('a build stops when its client exits', () => {
	const { sh, wait } = machines();
	sh("printf 'FROM alpine\\nRUN sleep 1000' > Dockerfile; timeout 5 docker build .");
	wait(1);
	expect(sh('docker ps -aq').stdout).toBe('');
});
