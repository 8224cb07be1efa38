import { expect, test } from 'vitest';
import { reportText } from '../../src/cli/post/report-text.ts';
import { planPage, reportOn, reportOnSeries, type Page, type PostReport } from '../../src/cli/post/report.ts';

/** Returns a post with one block. Its first command is on line 2. */
const post = (...commands: string[]): string => `\`\`\`\n${commands.map((one) => `$ ${one}\n`).join('')}\`\`\`\n`;
const causesIn = ({ problems }: PostReport): string =>
	problems.map(({ line, cause }) => (cause ? `${line}<${cause.line}` : line)).join(' ');

test.each([
	['equal errors', ['docker rm a', 'docker rm b', 'docker stop a'], '2 3 4<2'],
	[
		'a network and its service',
		[
			'docker network craete -d overlay back',
			'docker service create --name web --network back nginx',
			'docker service ps web',
			'docker servcie ps web'
		],
		'2 3<2 4<2 5'
	],
	[
		'a download',
		['git clone https://example.com/app', 'cd app', 'docker stack deploy -c a.yml shop', 'docker service ps shop_web'],
		'2 3<2 4<2 5<2'
	],
	[
		'a failed init, which an offer makes up for',
		['docker swarm init --advertise eth0', 'docker node ls', 'dokcer ps', 'docker service ls'],
		'2 4'
	],
	[
		'no daemon',
		['echo { > /etc/docker/daemon.json; systemctl restart docker', 'docker ps', 'dokcer ps', 'docker images'],
		'2 3<2 4 5<2'
	],
	['an image', ['docker biuld -t app .', 'docker run app'], '2 3<2'],
	['two typos', ['docker servcie create --name a nginx', 'docker service craete --name b nginx'], '2 3']
])('finds the first cause: %s', (_name, commands, expected) => {
	expect(causesIn(reportOn('a.md', post(...commands)))).toBe(expected);
});

test('suggests a hint that works, or the right spelling', () => {
	const page = post('docker service scale -d shop=2', 'docker service ps shop');
	const text = reportText(reportOn('a.md', page));
	expect(text).toMatch(/1 more failure with this cause: line 3[^]*series="[^]*1 problem found, causing 1 more failure/);
	expect(reportOn('a.md', `${/<div.*setup: docker.*/.exec(text)![0]}\n\n${page}`).problems).toEqual([]);
	// Scripts that were written for 1.7.0 take the hint from the last line of `advice`.
	expect(reportOn('a.md', page).problems[0]!.advice).toMatch(/<div data-swarmlab="setup: docker .*><\/div>$/);
	expect(reportOn('a.md', post('docker network create back', 'docker network rm bakc')).problems).toMatchObject([
		{ advice: 'Did you mean back?' }
	]);
});

test('follows a cause through a series that grows', () => {
	const pages: Page[] = [];
	const last = `<div data-swarmlab="on extra"></div>\n\n${post('docker swarm join --token X 10.0.0.1:2377')}`;
	for (const [i, text] of [
		'Welcome.',
		post('docker swarm init', 'docker volume craete v'),
		post('docker volume rm v'),
		last
	].entries())
		pages.push(planPage(`${i}.md`, text, pages, 'a'));
	const reports = reportOnSeries(pages);
	expect(reports.map(causesIn)).toEqual(['', '3', '2<3', '']);
	expect(reportText(reports[2]!)).toContain('1.md:3: this problem also affects 2.md');
	expect(reports.slice(2).map(({ machines, nodes }) => [machines.length, nodes.length])).toEqual([
		[1, 1],
		[2, 2]
	]);
});

test("lists remarks and choices, which aren't problems", () => {
	const report = reportOn(
		'a.md',
		post(
			'dnf install docker-ce',
			'docker swarm init',
			'docker swarm init',
			'docker rm a\nError: No such container: a',
			'docker service ps <SERVICE-ID>',
			'docker run -d nginx',
			'docker run -d redis',
			'docker logs <CONTAINER-ID>'
		)
	);
	expect(report.problems).toEqual([]);
	expect(reportText(report)).toMatch(
		/Not needed here[^]*Already done[^]*Failed, as in the post[^]*not run[^]*Replaced <CONTAINER-ID>.*first of 2 containers/
	);
});

test.each(['', '-d '])('quotes the log of a service whose containers exit: %s', (detach) => {
	const { problems } = reportOn('a.md', post(`docker service create ${detach}--name db postgres:16`));
	expect(problems[0]!.message).toMatch(/non-zero exit \(1\)\nIts log says: .*superuser password is not specified/);
});
