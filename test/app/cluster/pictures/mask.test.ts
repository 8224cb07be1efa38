import { describe, expect, it } from 'vitest';
import { maskFor } from '../../../../src/app/cluster/pictures/mask.ts';

const masked = (text: string, commands = [text]): string => maskFor(commands)(text).replaceAll('••••••', '#');

describe('a picture masks', () => {
	it.each([
		['docker swarm join --token SWMTKN-1-3pu6hs-7p73s1 mgr1:2377', 'docker swarm join --token SWMTKN-1-# mgr1:2377'],
		['    SWMKEY-1-4gvdVIq76M2j/PNGEFt+7pll', '    SWMKEY-1-#'],
		['swarm join token://6856663cdefdec325839a4b7e1de38e8', 'swarm join token://#'],
		['docker login -u ann -p hunter2 registry:5000', 'docker login -u ann -p # registry:5000'],
		['docker login --password=abc registry', 'docker login --password=# registry'],
		['docker login --password "two words" registry', 'docker login --password "#" registry'],
		[
			'docker service create -e DB_PASSWORD=hunter2 -p 80:80 web',
			'docker service create -e DB_PASSWORD=# -p 80:80 web'
		],
		['docker run -e "DB_PASSWORD=two words" web', 'docker run -e "DB_PASSWORD=#" web'],
		['docker service update --env-add API_TOKEN=abc web', 'docker service update --env-add API_TOKEN=# web'],
		['curl http://ann:hunter2@wrk1/', 'curl http://ann:#@wrk1/'],
		['curl -u ann:hunter2 wrk1', 'curl -u ann:# wrk1'],
		["curl -H 'Authorization: Bearer abc.def' wrk1", "curl -H 'Authorization: Bearer #' wrk1"],
		['echo two words | docker secret create db -', 'echo # | docker secret create db -'],
		["printf '%s' '#a;b' | docker secret create db -", "printf '%s' '#' | docker secret create db -"],
		['echo -n "hunter2" | docker login -u ann --password-stdin', 'echo -n "#" | docker login -u ann --password-stdin'],
		['docker secret create db - <<< hunter2', 'docker secret create db - <<< #'],
		['docker secret create db - <<EOF\nhunter2\nEOF', 'docker secret create db - <<EOF\n#\nEOF'],
		['X=swordfish; echo $X | docker secret create db -', 'X=#; echo $X | docker secret create db -']
	])('%s', (text, expected) => expect(masked(text)).toBe(expected));

	it('a password from an earlier command wherever it turns up', () => {
		const commands = ['echo swordfish | docker secret create db -'];
		expect(masked('swordfish', commands)).toBe('#');
		expect(masked('After `echo swordfish … db -`, the secret exists.', commands)).not.toContain('swordfish');
	});

	it('a password in output that no command has shown', () => {
		expect(masked('"Env": ["MYSQL_ROOT_PASSWORD=hunter2"]', [])).toBe('"Env": ["MYSQL_ROOT_PASSWORD=#"]');
	});
});

describe('a picture keeps', () => {
	it.each([
		'docker service create --name web -p 8080:80 --secret db nginx',
		'docker service create -e DB_PASSWORD_FILE=/run/secrets/db postgres',
		'docker swarm join-token worker',
		'echo hello | wc -c'
	])('%s', (text) => expect(masked(text)).toBe(text));

	it('an image that has the same name as the password', () => {
		expect(masked('docker run -e POSTGRES_PASSWORD=postgres postgres')).toBe(
			'docker run -e POSTGRES_PASSWORD=# postgres'
		);
	});
});
