import { describe, expect, test } from 'vitest';
import { reportText } from '../../src/cli/post/report-text.ts';
import { reportOn } from '../../src/cli/post/report.ts';
import { followSuggestions, pasteFrom } from './post-suggestions.ts';

const fence = (text: string, info = 'sh'): string => `\`\`\`${info}\n${text}\n\`\`\`\n\n`;
const stack = (name: string): string => fence(`services:\n  ${name}:\n    image: nginx`, 'yaml');
const check = (post: string): string => reportText(reportOn('a.md', post));
const ONE = '<div data-swarmlab="machines a"></div>\n\n';
const TWO = '<div data-swarmlab="machines a b"></div>\n\n';
const WEB = 'docker service create --name web nginx';

describe('a post passes with what the check says to paste', () => {
	test.each([
		[
			'setup: echo &quot;x&quot; | docker secret create pw -',
			`${ONE}1. Run \`echo "x" | docker secret create pw -\`.\n2. Then:\n\n   \`\`\`sh\n   docker secret inspect pw\n   \`\`\``
		],
		[
			'file b.yml',
			`${ONE}${stack('a')}Open \`b.yml\`.\n\nIt has:\n\n${stack('b')}${fence('docker stack deploy -c a.yml a\ndocker stack deploy -c b.yml b\ndocker service ps a_a b_b')}`
		],
		['setup: docker service rm web', ONE + fence(WEB).repeat(2)],
		['setup: docker network rm n', ONE + fence('docker network create n').repeat(2)],
		['setup: docker container rm -f db', ONE + fence('docker run -d --name db nginx').repeat(2)],
		[
			'machines manager1 manager2 worker1 worker2',
			`Take two managers and two workers.\n\n${fence('docker node ls | grep Reachable')}`
		],
		['setup: docker-machine start a', ONE + fence('sudo poweroff') + fence('docker pull nginx') + fence('docker ps')],
		[
			'file index.html',
			`${ONE}The site needs this page:\n\n${fence('<h1>Hi</h1>', 'html')}${fence('docker config create page index.html')}`
		],
		['on b', TWO + fence('b$ docker run -d --name db nginx') + fence('docker stop db')],
		[
			'on a',
			fence('a$ docker swarm init\nb$ docker swarm join --token <WORKER-TOKEN> 10.1.0.5:2377') +
				fence('b$ docker node ls')
		],
		[
			'setup: for m in a b; do ssh $m mkdir -p /srv/x; done',
			TWO +
				fence('docker service create -d --name m --restart-condition none --mount type=bind,src=/srv/x,dst=/x nginx')
		],
		[
			'setup: for m in a b; do ssh a docker save app:1 | ssh $m docker load; done',
			TWO +
				fence('docker pull nginx\ndocker tag nginx app:1') +
				fence('docker service create -d --name app --restart-condition none --constraint node.hostname==b app:1')
		],
		['machines manager1 worker1 worker2 vm9', fence('docker-machine stop vm9')],
		['skip', ONE + fence('git clone https://example.com/app\ncd app') + fence('docker ps')]
	])('%s', (hint, post) => {
		const first = reportOn('a.md', post).problems.filter(({ cause }) => !cause);
		const { report, hints } = followSuggestions('a.md', post);
		expect([first.length, hints, report.problems]).toEqual([1, [hint], []]);
	});

	test('in HTML', () => {
		const page = `<ul>\n<li>Run <code>${WEB}</code></li>\n</ul>\n<pre>docker service ps web</pre>`;
		expect(reportText(reportOn('a.html', page))).toMatch(
			/line 2: docker service create[^]*Paste before the code on line 4/
		);
		expect(followSuggestions('a.html', page).report.problems).toEqual([]);
	});
});

test('prints its guesses as hints, which state them without changing the result', () => {
	const post = [
		fence('docker swarm init --advertise-addr 10.1.0.5'),
		fence('docker swarm join --token X 10.1.0.5:2377'),
		stack('web'),
		fence('docker stack deploy -c s.yml s'),
		fence('docker ps')
	].join('');
	const before = reportOn('a.md', post);
	const pasted = pasteFrom(reportText(before), /^ {2}above line/, post);
	expect(pasted.hints.sort()).toEqual([
		'file s.yml',
		'machines manager1=10.1.0.5 worker1',
		'on manager1',
		'on worker1'
	]);
	const { machines, nodes, services } = before;
	expect(reportOn('a.md', pasted.post)).toMatchObject({ guesses: [], problems: [], machines, nodes, services });
});

test("lists what it hasn't used, and warns if no service has run", () => {
	const post = `${ONE}- See what \`docker node ls\` says\n- Deploy: \`docker stack deploy -c s.yml s\`\n\n${stack('web')}`;
	const report = reportOn('a.md', post + fence('useradd app\nsetenforce 0 && id') + fence('docker rm [OPTIONS] NAME'));
	expect(report.problems).toEqual([]);
	expect(report.unused.map(({ line, kind }) => `${line} ${kind}`)).toEqual([
		'4 inline',
		'7 file',
		'13 skipped',
		'14 shortened',
		'18 block'
	]);
	expect(reportText(report)).toMatch(
		/\(Not simulated\)[^]*0 problems found\. Warning: none of the post's services ran/
	);
});

test.each([
	['a file that it lacks', fence('docker secret create pw ./pw.txt'), /Nothing above saves .*pw.txt/],
	['an error that it knows nothing about', fence('docker ps | grep x'), /grep x fails \(exit code 1\)\n\n/],
	[
		'a hint that would not help',
		fence('docker service create --name web --network front nginx:nosuchtag'),
		/creates the network front/
	],
	['a dash', fence('docker service create — name atlas httpd') + fence('docker service scale atlas=3'), /typographic/],
	[
		"Vagrant's power switch",
		fence('vagrant halt b') + fence('sleep 60; docker node ls | grep Down'),
		/1 more failure with this cause[^]*Run poweroff on b[^]*1 problem found/
	],
	[
		'a file with two names',
		`Save this as \`draft.yml\`:\n\n${stack('web')}${fence('docker stack deploy -c shop.yml shop')}`,
		/calls this file draft.yml, but the post deploys shop.yml[^]*1 problem found/
	]
])('only says what has failed, and offers nothing to paste, for %s', (_, post, said) => {
	const text = check(TWO + post);
	expect(text).toMatch(said);
	expect(text).not.toMatch(/Paste|"fails"|echo example/);
});

test('points to its guess of the machines', () => {
	const loop = fence('for i in 1 2 3 4; do docker-machine create node$i; done');
	expect(check(loop + fence('docker node ls -q | wc -l | grep 4'))).toMatch(/edit the "machines" hint under Guesses/);
});

test('counts the blocks that fail on purpose', () => {
	const marked = (command: string): string => `<div data-swarmlab="fails"></div>\n\n${fence(command)}`;
	expect(check(ONE + marked('false') + marked('true'))).toMatch(
		/0 problems found. 1 block fails on purpose\. Warning: 1 error in your post doesn't happen\n$/
	);
});

test('names a typographic dash as the only cause', () => {
	expect(check(ONE + fence('docker service create –name web nginx\ndocker service ps web'))).toMatch(
		/typographic dash[^]*1 problem found/
	);
});

test('lists the services that a post has removed', () => {
	expect(check(ONE + fence(`${WEB}\ndocker service rm web`))).toMatch(/ran earlier:\n {2}web\n[^]*0 problems found\n$/);
});

test("says once that a tag doesn't exist", () => {
	const text = check(ONE + fence(WEB) + fence('docker service update --image nginx:new web'));
	expect(text).toMatch(/fails \(exit code 1\)\n {4}No such image: nginx:new\n {4}Swarmlab's registry doesn't have/);
	expect(text).not.toMatch(/progress|paused|more failure/);
});

test.each([
	'git clone https://example.com/a',
	'wget https://example.com/a.yml',
	'docker build https://example.com/a.git'
])('tells the author to show the files of `%s`', (command) => {
	const text = check(ONE + fence(command));
	expect(text).toContain('Show the files in your post');
	expect(text).not.toContain('this terminal');
});
