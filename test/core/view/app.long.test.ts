import { describe, expect, it } from 'vitest';
import { appNotes, appText } from '../../../src/languages/narration/app-text.ts';
import { appView, type AppLink } from '../../../src/core/view/app/app.ts';
import { managerView } from '../../../src/core/view/perspectives/manager-view.ts';
import { incidentView } from '../../../src/core/view/perspectives/incident-view.ts';
import { Story } from './story.ts';

const linksOf = ({ world }: Story): AppLink[] => appView(world.view).links;
const failing = (story: Story): string[] =>
	linksOf(story).flatMap(({ key, isFailing, failure }) => (isFailing ? `${key}: ${failure!.why}` : []));

const blog = (): Story =>
	Story.swarm(1, 0)
		.do(
			'docker network create -d overlay back; printf one | docker secret create pw_v1 -; printf two | docker secret create pw_v2 -',
			5
		)
		.do(
			'docker service create -d --name db --network back --secret pw_v1 --mount src=data,dst=/var/lib/mysql -e MARIADB_ROOT_PASSWORD_FILE=/run/secrets/pw_v1 -e MARIADB_DATABASE=wordpress mariadb:11.4'
		)
		.do(
			'docker service create -d --name blog -p 80:80 --network back --secret src=pw_v1,target=pw -e WORDPRESS_DB_HOST=db -e WORDPRESS_DB_USER=root -e WORDPRESS_DB_PASSWORD_FILE=/run/secrets/pw wordpress:6.8',
			90
		);
const ROTATE = '--secret-rm pw_v1 --secret-add src=pw_v2,target=pw';

describe('the App diagram', () => {
	it('distinguishes an inferred link from one that requests have used', () => {
		const story = blog();
		const row = (): string[] => appText(appView(story.world.view), 'en').tables[1]!.rows[1]!.cells;
		expect(row()).toEqual(['blog', 'db', 'db', 'inferred from a variable', '0', '']);
		expect(appView(story.world.view).unused.map(({ name }) => name)).toEqual(['pw_v2']);
		story.do('curl 10.0.0.1; curl 10.0.0.1');
		expect(row()).toEqual(['blog', 'db', 'db:3306', 'inferred from a variable', '2', '']);
	});

	it.each([
		[ROTATE, 'service blog > service db: refused login'],
		['--network-rm back', 'service blog > service db: no common network'],
		['--env-add WORDPRESS_DB_HOST=mysql', 'service blog > ? mysql: unknown name'],
		['--env-add WORDPRESS_DB_HOST=db:3307', 'service blog > service db: not listening'],
		['--publish-rm 80', 'outside > ? :80: closed']
	])('marks the hop that fails after %s, until it works again', (change, expected) => {
		const story = blog().do('visitors 80', 5).do(`docker service update -d ${change} blog`, 45);
		expect(failing(story)).toEqual([expected]);
		expect(failing(story.do('docker service rollback -d blog', 45))).toEqual([]);
	});

	it('says below failing requests that an update is unfinished, unless the reason is withheld', () => {
		const story = Story.swarm(1, 0)
			.do('docker service create -d --name web --replicas 2 -p 80:80 --update-delay 5m nginx', 60)
			.do('visitors 80 --expect oolong', 5);
		const caption = (hidesReasons: boolean): string[] =>
			appNotes(appView(story.world.view), 'en', hidesReasons).flatMap(({ text, isCaption }) => (isCaption ? text : []));
		expect(caption(false)).toEqual([]);
		story.do('docker service update -d --env-add A=1 web', 30);
		expect(caption(false)).toEqual(['web is being updated, so some tasks may still have the old settings.']);
		expect(caption(true)).toEqual([]);
	});

	it("labels a link to a published port with its address, not with the visitor's Host header", () => {
		const story = Story.swarm(1, 0)
			.do('docker run -d -p 3306:3306 -e MARIADB_ROOT_PASSWORD=x mariadb:11.4')
			.do('docker run -d --name blog -p 80:80 -e WORDPRESS_DB_HOST=10.0.0.1 wordpress:6.8', 90)
			.do("curl -H 'Host: blog.test' 10.0.0.1", 5);
		expect(linksOf(story).flatMap(({ names }) => names)).toEqual(['10.0.0.1:3306']);
	});

	it("removes a hostname from the wrong service's link once the labels are fixed", () => {
		const port = (name: string): string => `traefik.http.services.${name}.loadbalancer.server.port`;
		const create = 'docker service create -d --network front';
		const site = (name: string): string =>
			`${create} --name ${name} -l 'traefik.http.routers.${name}.rule=Host("${name}.test")' -l ${port('shop')}=80 traefik/whoami`;
		const story = Story.swarm(1, 0)
			.do(`docker network create -d overlay front; ${site('shop')}; ${site('poll')}`)
			.do(
				`${create} --name proxy -p 80:80 --mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock traefik:v3.4 --providers.swarm`,
				60
			)
			.do("for i in 1 2; do curl -H 'Host: poll.test' localhost; done", 2);
		const names = (): unknown => linksOf(story).find(({ to }) => to === 'service shop')?.names;
		expect(names()).toEqual(['poll.test', 'shop.test']);
		story.do(`docker service update -d --label-rm ${port('shop')} --label-add ${port('poll')}=80 poll`);
		expect(names()).toEqual(['shop.test']);
	});

	it('names the machines that block a port, unless all of them do', () => {
		const drop = 'iptables -I DOCKER-USER -i eth0 -j DROP';
		const story = Story.swarm(1, 1).do('docker service create -d --name web -p 80:80 nginx').do(drop, 1);
		const ports = (view = story.world.view): unknown => appText(appView(view), 'en').tables[0]!.rows[0]!.cells[3];
		expect([ports(), ports(incidentView(story.world.view))]).toEqual(['80 (only blocked on mgr1)', '80']);
		story.do(`ssh wrk1 ${drop}`, 2);
		expect(ports()).toBe('80 (Blocked by a firewall)');
	});

	it("doesn't attribute earlier failures to the latest cause", () => {
		const story = Story.swarm(1, 0).do('docker service create -d --name web --replicas 0 -p 80:80 nginx', 5);
		const sentence = (): string => appText(appView(story.world.view), 'en').sentence;
		story.do('for i in 1 2 3; do curl 10.0.0.1; done', 5);
		expect(sentence()).toContain('(3 failed)');
		story.do('docker service scale -d web=1').do('curl 10.0.0.1/a; curl 10.0.0.1/a', 2);
		expect(sentence()).toContain('Error 404 (2 of 5 failures)');
	});

	it('forgets a mistyped name at the next try', () => {
		const ping = 'docker exec {{container web}} ping -c 1';
		const story = Story.swarm(1, 0)
			.do('docker network create -d overlay back; docker service create -d --name web --network back nginx:alpine')
			.do(`${ping} wbe`, 5)
			.do('docker service ls', 1);
		expect(failing(story)).toEqual(['service web > ? wbe: unknown name']);
		expect(linksOf(story.do(`${ping} web`, 5))).toEqual([]);
	});

	it("hides an incident's cause, and omits facts that a manager can't know", () => {
		const { view } = blog().do(`docker service update -d ${ROTATE} blog`).do('visitors 80', 5).world;
		expect(appText(appView(view), 'en').sentence).toContain('blog has the secret pw_v2. db has the secret pw_v1.');
		const hidden = appView(incidentView(view));
		expect(JSON.stringify(hidden)).not.toMatch(/pw_v|login|3306/);
		expect(hidden.links.map(({ key, failure }) => [key, failure?.status])).toEqual([['outside > service blog', 500]]);
		const volumes = (seen: typeof view): unknown[] =>
			appView(seen).boxes.flatMap(({ belongings }) => belongings.flatMap(({ volume }) => volume ?? []));
		expect([volumes(view).length, volumes(managerView(view, 'mgr1')).length]).toEqual([1, 0]);
	});
});
